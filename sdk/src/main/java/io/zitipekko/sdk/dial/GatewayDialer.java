package io.zitipekko.sdk.dial;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.device.PostureReporter;
import io.zitipekko.sdk.session.ControllerClient;
import io.zitipekko.sdk.session.ServiceCatalog;
import io.zitipekko.sdk.session.SessionKeeper;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import io.zitipekko.transport.identity.ControllerCheck;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.GatewayTunnel;
import io.zitipekko.transport.tls.TlsDialer;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** Opens {@linkplain GatewayTunnel tunnels} to the web gateway of any controller. Thread-safe; nothing blocks. */
@Internal
public final class GatewayDialer {
    /** For each controller. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A frozen server accepts connections, so the next one is asked after this time. */
    private static final Duration HEAD_START = Duration.ofMillis(500);

    private static final int MAX_REPLY_LENGTH = 500;

    private final ActorSystem system;
    private final ControllerClient client;
    private final ControllerCheck check;
    private final SessionKeeper keeper;
    private final ServiceCatalog catalog;
    private final PostureReporter posture;
    private volatile @Nullable URI lastUsed;

    public GatewayDialer(
            ActorSystem system,
            ControllerClient client,
            ControllerCheck check,
            SessionKeeper keeper,
            ServiceCatalog catalog,
            PostureReporter posture) {
        this.system = system;
        this.client = client;
        this.check = check;
        this.keeper = keeper;
        this.catalog = catalog;
        this.posture = posture;
    }

    /** Completes when a gateway has granted the tunnel. Materialize its flow once, and at once. */
    public CompletionStage<Flow<ByteString, ByteString, NotUsed>> open(String service, HostPort app) {
        return catalog.knownService(service)
                .thenCompose(posture::prepareForGateway)
                .thenCompose(_ -> keeper.session())
                // The router's token is always bound to a certificate.
                .thenCompose(session ->
                        atAny(session.routerIdentity(), app, "Authorization: Bearer " + session.routerToken() + "\r\n"))
                .exceptionally(failure -> {
                    throw new ZitiException("no web gateway takes the connection: " + Explanation.of(failure), failure);
                });
    }

    /** Like {@link #open}. If the device's login has ended, the tunnel still serves browsers, which have their own. */
    public CompletionStage<Flow<ByteString, ByteString, NotUsed>> openAtLeastForBrowsers(String service, HostPort app) {
        return open(service, app)
                .exceptionallyCompose(failure ->
                        openForBrowsers(app).exceptionallyCompose(_ -> CompletableFuture.failedStage(failure)));
    }

    /** A tunnel without the device's login, so its clients need their own. */
    public CompletionStage<Flow<ByteString, ByteString, NotUsed>> openForBrowsers(HostPort app) {
        return keeper.certificate()
                .map(own -> atAny(own, app, ""))
                .orElseGet(() -> CompletableFuture.failedStage(new ZitiException(
                        "a tunnel to a web gateway needs a certificate, and this identity has none")));
    }

    private CompletionStage<Flow<ByteString, ByteString, NotUsed>> atAny(Identity own, HostPort app, String headers) {
        URI first = lastUsed;
        List<URI> controllers = client.inTurn().stream()
                .sorted(Comparator.comparing(controller -> !controller.equals(first)))
                .toList();
        return atFirstOf(controllers, own, "CONNECT " + app + " HTTP/1.1\r\n" + headers + "\r\n");
    }

    /** Fails with the first one's reason. */
    private CompletionStage<Flow<ByteString, ByteString, NotUsed>> atFirstOf(
            List<URI> controllers, Identity own, String request) {
        URI controller = controllers.getFirst();
        CompletableFuture<Flow<ByteString, ByteString, NotUsed>> first = new CompletableFuture<>();

        CompletableFuture<Void> here = at(controller, own, request)
                .thenAccept(tunnel -> {
                    if (take(first, tunnel)) {
                        lastUsed = controller;
                    }
                })
                .toCompletableFuture();
        CompletableFuture<Void> elsewhere = here.copy()
                .completeOnTimeout(null, HEAD_START.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(_ -> null)
                .thenCompose(_ -> first.isDone() || controllers.size() == 1
                        ? CompletableFuture.completedStage(null)
                        : atFirstOf(controllers.subList(1, controllers.size()), own, request)
                                .thenAccept(tunnel -> take(first, tunnel)));
        var _ = elsewhere.exceptionally(_ -> null).thenCompose(_ -> here).exceptionally(failure -> {
            first.completeExceptionally(failure);
            return null;
        });
        return first;
    }

    /** Closes the tunnel if another one was first. */
    private boolean take(
            CompletableFuture<Flow<ByteString, ByteString, NotUsed>> first,
            Flow<ByteString, ByteString, NotUsed> tunnel) {
        if (first.complete(tunnel)) {
            return true;
        }
        Source.<ByteString>empty().via(tunnel).runWith(Sink.cancelled(), system);
        return false;
    }

    private CompletionStage<Flow<ByteString, ByteString, NotUsed>> at(URI controller, Identity own, String request) {
        HostPort address = HostPort.parse(controller.getAuthority(), 443);
        var run = Source.single(ByteString.fromString(request))
                .concatMat(Source.<ByteString>asSubscriber(), Keep.right())
                .viaMat(
                        TlsDialer.dial(
                                system,
                                TransportAddress.tls(address.host(), address.port()),
                                () -> own.dialingControllers(check),
                                List.of(GatewayTunnel.ALPN),
                                TIMEOUT),
                        Keep.both())
                .initialTimeout(TIMEOUT.multipliedBy(2))
                .prefixAndTail(1)
                .toMat(Sink.head(), Keep.both())
                .withAttributes(ActorAttributes.dispatcher(EventLoopConfigurator.DISPATCHER)
                        .and(Attributes.inputBuffer(2, 2)))
                .run(system);
        Sink<ByteString, NotUsed> sends = Sink.fromSubscriber(run.first().first());
        return run.first().second().thenCompose(_ -> run.second()).thenApply(received -> {
            String reply = received.first().isEmpty()
                    ? "no reply"
                    : received.first().getFirst().take(MAX_REPLY_LENGTH).utf8String();
            if (!reply.equals(GatewayTunnel.GRANTED)) {
                Source.<ByteString>empty().runWith(sends, system);
                received.second().runWith(Sink.cancelled(), system);
                throw new ZitiException(
                        address + ": " + PlainText.of(reply.strip().replaceFirst("^HTTP/1.1 \\d+ ", "")));
            }
            return Flow.fromSinkAndSource(sends, received.second());
        });
    }
}
