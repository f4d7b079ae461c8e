package io.zitipekko.sdk.host;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.edge.ConnId;
import io.zitipekko.sdk.edge.EdgeChannel;
import io.zitipekko.sdk.edge.MessageSink;
import io.zitipekko.sdk.edge.Refusals;
import io.zitipekko.sdk.session.ServiceSession;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.text.Cause;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One listener at one router, from its Bind to its end (protocol/02 section 9). A new bind creates a new object. */
final class RouterBinding implements MessageSink {
    private static final Duration BIND_TIMEOUT = Duration.ofSeconds(10);
    private static final long CONFIRMATION_SECONDS = 60;

    private final EdgeChannel channel;
    private final ConnId id;
    private final ServiceDetail service;
    private final Supplier<@Nullable ServiceDetail> latest;
    private final ServiceSession session;
    private final Consumer<DialRequest> onDial;
    private final CompletableFuture<Void> confirmed = new CompletableFuture<>();
    private final CompletableFuture<ZitiException> ended = new CompletableFuture<>();

    private final CompletableFuture<Void> outdated = new CompletableFuture<>();

    RouterBinding(
            EdgeChannel channel,
            ConnId id,
            ServiceDetail service,
            Supplier<@Nullable ServiceDetail> latest,
            ServiceSession session,
            Consumer<DialRequest> onDial) {
        this.channel = channel;
        this.id = id;
        this.service = service;
        this.latest = latest;
        this.session = session;
        this.onDial = onDial;
    }

    /** Completes when the terminator exists, as far as the router can confirm it. */
    CompletionStage<Void> bind(BindOptions options, byte[] listenerId, HostKeys keys) {
        boolean waits = channel.confirmsBinds();
        Headers.Builder headers = Headers.builder()
                .bool(EdgeHeader.ROUTER_PROVIDED_CONN_ID, true)
                .bytes(EdgeHeader.LISTENER_ID, listenerId)
                .bool(EdgeHeader.SUPPORTS_INSPECT, true)
                .bool(EdgeHeader.SUPPORTS_BIND_SUCCESS, true)
                .bool(EdgeHeader.READY_FOR_BIND_SUCCESS, true)
                .bool(EdgeHeader.USE_XGRESS_TO_SDK, options.ownFlowControl());
        if (service.encryptionRequired()) {
            headers.bytes(EdgeHeader.PUBLIC_KEY, keys.get().publicKey());
        }
        if (options.ownFlowControl()) {
            channel.news().resumes().hosted().mark().ifPresent(mark -> headers.string(EdgeHeader.RESUME_MARK, mark));
        }
        channel.news().hostsOn(channel);
        if (options.cost() != 0) {
            headers.uint16(EdgeHeader.COST, options.cost());
        }
        if (options.precedence() != BindOptions.Precedence.DEFAULT) {
            headers.uint8(EdgeHeader.PRECEDENCE, options.precedence().wire());
        }
        options.instance().ifPresent(instance -> headers.string(EdgeHeader.TERMINATOR_IDENTITY, instance));
        channel.bind(message(EdgeContentType.BIND, headers), BIND_TIMEOUT).whenComplete((reply, failure) -> {
            if (failure != null) {
                end(new ZitiException(what() + " failed: " + Cause.text(ZitiException.unwrapped(failure)), failure));
            } else if (reply.contentType() == EdgeContentType.STATE_CLOSED) {
                end(Refusals.of(what(), reply));
            } else if (reply.contentType() != EdgeContentType.STATE_CONNECTED) {
                end(new ZitiException(
                        what() + ": response of type " + reply.contentType() + " (expected: StateConnected)"));
            } else if (!waits) {
                confirmed.complete(null);
            }
        });
        return confirmed.orTimeout(CONFIRMATION_SECONDS, TimeUnit.SECONDS).handle((_, failure) -> {
            if (failure != null) {
                ZitiException late = new ZitiException(what() + " was not confirmed in " + CONFIRMATION_SECONDS + " s");
                end(late);
                throw ended.getNow(late);
            }
            return null;
        });
    }

    private String what() {
        return "bind of service '" + service.name() + "' at router '" + channel.router() + "'";
    }

    private void end(ZitiException reason) {
        channel.unregister(id);
        if (ended.complete(reason)) {
            confirmed.completeExceptionally(reason);
        }
    }

    /** Completes with the reason when this listener has ended. Never fails. */
    CompletionStage<ZitiException> ended() {
        return ended;
    }

    /**
     * Whether this listener serves the service as it is described. Another one may have taken its name, and its
     * encryption may have been switched on or off.
     */
    boolean serves(ServiceDetail described) {
        return service.id().equals(described.id()) && service.encryptionRequired() == described.encryptionRequired();
    }

    /** A Bind says nothing of verification, so a change of that needs no new one, during which dials would fail. */
    private ServiceDetail present() {
        ServiceDetail described = latest.get();
        return described != null && serves(described) ? described : service;
    }

    String identityId() {
        return session.apiSession().identityId();
    }

    String router() {
        return channel.router();
    }

    @Override
    public void onMessage(Message message) {
        switch (message.contentType()) {
            case EdgeContentType.DIAL -> onDial.accept(new DialRequest(present(), channel, message));
            case EdgeContentType.BIND_SUCCESS -> confirmed.complete(null);
            case EdgeContentType.DRAINING -> outdated.complete(null);
            case EdgeContentType.STATE_CLOSED -> end(Refusals.of(what(), message));
            default -> {
                // Listeners receive no other messages.
            }
        }
    }

    @Override
    public void onSuperseded() {
        outdated.complete(null);
        if (!confirmed.isDone()) {
            unbind("its channel was superseded");
        }
    }

    /** Completes when another listener should take its place, because its router drains or its channel is superseded. */
    CompletionStage<Void> outdated() {
        return outdated;
    }

    @Override
    public void onChannelClosed(String reason) {
        end(new ZitiException(what() + ": " + reason));
    }

    /** Changes the terminator. A router that refuses ends this listener. */
    void update(BindOptions options) {
        send(
                EdgeContentType.UPDATE_BIND,
                Headers.builder()
                        .uint16(EdgeHeader.COST, options.cost())
                        .uint8(EdgeHeader.PRECEDENCE, options.precedence().wire()));
    }

    void reportHealth(boolean passed) {
        send(EdgeContentType.HEALTH_EVENT, Headers.builder().bool(EdgeHeader.HEALTH_STATUS, passed));
    }

    private void send(int contentType, Headers.Builder headers) {
        channel.sendInOrder(message(contentType, headers));
    }

    private Message message(int contentType, Headers.Builder headers) {
        if (!session.isIssued()) {
            headers.string(EdgeHeader.SERVICE_ID, service.id());
        }
        return Message.of(
                contentType, headers.int32(EdgeHeader.CONN_ID, id.value()).build(), session.token());
    }

    /** Removes the listener. */
    void unbind() {
        unbind("closed by this application");
    }

    private void unbind(String why) {
        if (!ended.isDone() && !channel.isClosed()) {
            send(EdgeContentType.UNBIND, Headers.builder());
            channel.sendClosed(id, "close called");
        }
        end(new ZitiException(what() + " has ended: " + why));
    }

    @Override
    public int inspectType() {
        return TYPE_BIND;
    }

    @Override
    public String toString() {
        return "listener of service '" + service.name() + "', conn id " + id;
    }
}
