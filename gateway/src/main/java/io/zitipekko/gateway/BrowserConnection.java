package io.zitipekko.gateway;

import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.access.WebRequest;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.TrustedNames;
import io.zitipekko.actors.tunneler.proxy.Handshake;
import io.zitipekko.actors.tunneler.proxy.HttpExchange;
import io.zitipekko.actors.tunneler.proxy.ProxyStage;
import io.zitipekko.actors.tunneler.proxy.Refusal;
import io.zitipekko.actors.tunneler.proxy.Servers;
import io.zitipekko.actors.tunneler.proxy.Step;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.http.HttpHead;
import io.zitipekko.transport.memory.Backlog;
import io.zitipekko.transport.memory.SharedMemory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection of a browser. Each request is checked by itself. The circuit is kept only while the person and the app stay
 * the same, so people never share one.
 */
final class BrowserConnection implements Servers<BrowserConnection.Route> {
    private static final Logger LOG = LoggerFactory.getLogger(BrowserConnection.class);
    /** For the first request's head. {@link ProxyStage} allows twelve times as much between requests. */
    private static final Duration HEAD_TIMEOUT = Duration.ofSeconds(10);

    /** Stands wherever a browser or an app may stop reading. */
    static final Flow<ByteString, ByteString, NotUsed> BACKLOG = Backlog.in(SharedMemory.CONNECTIONS);

    /** What the connections of a gateway share. */
    record Shared(
            Model model,
            EventBus events,
            Visitors visitors,
            Strangers strangers,
            Set<BrowserConnection> admitted,
            Executor blocking,
            InstantSource clock) {}

    record Route(Visitor visitor, Site site) {}

    private final Shared shared;
    private final Entrance entrance;
    private final InetSocketAddress remote;
    private final String from;
    private final ProxyStage<Route> stage;

    /** Only the stage's thread uses it. */
    private @Nullable Visitor visitor;

    /** That of the latest request. */
    private volatile Entrance.@Nullable Admitted pass;

    /** Only the sweep uses it. */
    private Instant activeAt;

    BrowserConnection(Shared shared, Entrance entrance, InetSocketAddress remote) {
        this.shared = shared;
        this.entrance = entrance;
        this.remote = remote;
        this.from = AddressText.of(remote);
        this.activeAt = shared.clock().instant();
        this.stage = new ProxyStage<>(
                this,
                _ -> new Request(),
                HEAD_TIMEOUT,
                reason -> LOG.debug("{} of {}: {}", from, entrance.name(), reason));
        var _ = stage.stopped.thenRun(this::leave);
    }

    Flow<ByteString, ByteString, NotUsed> flow() {
        shared.strangers().add(stage, stage::abort);
        return lane();
    }

    /** Inside an HTTP/2 connection, which counts among the strangers itself. */
    Flow<ByteString, ByteString, NotUsed> lane() {
        return Flow.fromGraph(stage).via(BACKLOG);
    }

    private void leave() {
        shared.strangers().remove(stage);
        shared.admitted().remove(this);
        if (visitor != null) {
            shared.visitors().leave(visitor);
            visitor = null;
        }
    }

    /** Resets the connection if its access has ended, or if it has been idle too long. Routers know nothing of a logout. */
    void check(ModelView view, Instant now, Duration idleTimeout) {
        Entrance.Admitted admitted = pass;
        if (stage.active.getAndSet(false) || now.isBefore(activeAt)) {
            activeAt = now;
        }
        if (admitted != null && !entrance.stillAdmits(admitted, view)) {
            stage.abort(new IOException("access has ended"));
        } else if (activeAt.plus(idleTimeout).isBefore(now)) {
            stage.abort(new RequestReport.IdleException(idleTimeout));
        }
    }

    @Override
    public Flow<ByteString, ByteString, CompletionStage<?>> dial(Route route) {
        Service service = route.site().app().service();
        Optional<AppTls> tls = route.site().tls();
        CompletableFuture<ZitiContext> context = route.visitor().contextFor(service);
        Function<ZitiContext, Flow<ByteString, ByteString, CompletionStage<?>>> circuit =
                own -> BACKLOG.viaMat(own.outgoingConnection(service.name()), Keep.right())
                        .mapMaterializedValue(dialed -> dialed.exceptionally(failure -> {
                            route.visitor().failed(failure);
                            // The router's name and its codes tell a person nothing.
                            throw new ZitiException(ZitiException.reasonOf(failure));
                        }));
        if (tls.isEmpty() && context.isDone() && !context.isCompletedExceptionally()) {
            return circuit.apply(context.join());
        }
        CompletionStage<Flow<ByteString, ByteString, CompletionStage<?>>> later = context.thenApplyAsync(
                own -> {
                    tls.ifPresent(AppTls::prepare);
                    return tls.map(inside -> inside.over(circuit.apply(own))).orElseGet(() -> circuit.apply(own));
                },
                shared.blocking());
        // The flow's own failure would not name the cause.
        return Flow.completionStageFlow(later)
                .mapMaterializedValue(
                        made -> later.thenCompose(_ -> made).thenCompose(opened -> opened.thenApply(_ -> Done.done())));
    }

    private final class Request implements Handshake<Route> {
        private final HttpHead head = HttpHead.ofStrictRequest();
        private final RequestReport report = new RequestReport(shared, entrance, from);
        private String method = "GET";
        private boolean page = true;

        @Override
        public Step<Route> read(ByteString bytes) {
            try {
                Optional<ByteString> rest = head.read(bytes);
                return rest.isEmpty() ? new Step.More<>(ByteString.emptyByteString()) : decide(parsed(), rest.get());
            } catch (BadMessageException e) {
                String advice = e.status.startsWith("431") ? ": delete this site's cookies" : "";
                return new Step.End<>(refusal(e.status, e.getMessage() + advice), String.valueOf(e.getMessage()));
            }
        }

        private BrowserRequest parsed() throws BadMessageException {
            try {
                return BrowserRequest.of(head, entrance.origin());
            } catch (BadMessageException e) {
                report.read(head.requestLine());
                throw e;
            }
        }

        private Step<Route> decide(BrowserRequest request, ByteString rest) throws BadMessageException {
            report.read(request.line());
            method = request.line().method();
            page = request.wantsPage();
            ModelView view = shared.model().view();
            Entrance.Decision decision = entrance.decide(request, view, from);
            if (!(decision instanceof Entrance.Admitted admitted)) {
                Entrance.Answered answered = (Entrance.Answered) decision;
                entrance.caller(request).ifPresent(report::by);
                if (answered.foreign()) {
                    report.blame(WebRequest.Cause.ORIGIN);
                }
                return new Step.End<>(report.answered(answered.answer()).bytes(method), "");
            }
            report.by(admitted.device());
            Site site = admitted.site();
            Assertions signer = site.assertions()
                    .orElseThrow(() -> new BadMessageException(
                            "503 Service Unavailable",
                            "this web app "
                                    + entrance.sites().apps().lack().orElse("has no key yet: try again shortly")));
            Identity identity = view.get(Identities.TYPE, admitted.device())
                    .orElseThrow(() -> new BadMessageException("401 Unauthorized", "you are not logged in"));
            Visitor own = enter(admitted);
            return new Step.Connect<>(
                    new Route(own, site),
                    ByteString.emptyByteString(),
                    site.forwarding()
                            .request(
                                    request,
                                    remote.getAddress(),
                                    own.assertion(signer, () -> TrustedNames.of(view, identity), view)),
                    rest,
                    Optional.of(new HttpExchange(
                            request.line(),
                            head.isPersistent(request.line().http11()),
                            request.isWebSocket(),
                            request.body(),
                            site.forwarding()::toBrowser,
                            this::refusal)));
        }

        private Visitor enter(Entrance.Admitted admitted) throws BadMessageException {
            Visitor own = visitor;
            if (own == null || !own.device().equals(admitted.device())) {
                own = shared.visitors().enter(admitted.device(), admitted.pass());
                leave();
                visitor = own;
                shared.admitted().add(BrowserConnection.this);
            }
            pass = admitted;
            return own;
        }

        private ByteString refusal(String status, String reason) {
            return report.answered(Answer.refusal(status, reason, page)).bytes(method);
        }

        @Override
        public ByteString refused(Refusal refusal, String reason) {
            report.blame(WebRequest.Cause.DIAL);
            return report.answered(Answer.unreachable(refusal.http, reason, page))
                    .bytes(method);
        }

        @Override
        public void ended(Outcome outcome) {
            report.publish(outcome);
        }
    }
}
