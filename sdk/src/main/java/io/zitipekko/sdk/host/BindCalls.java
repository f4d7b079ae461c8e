package io.zitipekko.sdk.host;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.device.Posture;
import io.zitipekko.sdk.edge.EdgeChannel;
import io.zitipekko.sdk.edge.EdgeChannels;
import io.zitipekko.sdk.session.ServiceCatalog;
import io.zitipekko.sdk.session.ServiceSession;
import io.zitipekko.sdk.session.SessionKeeper;
import io.zitipekko.transport.secret.KeyExchange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.ActorSystem;
import org.jspecify.annotations.Nullable;

/** The calls to controllers and routers with which one service is hosted. Nothing blocks. Thread-safe. */
final class BindCalls {
    /** What a bind shows to a router. */
    record Terms(ServiceDetail detail, ServiceSession session) {}

    /** The controller has described the service, but given no session for it. */
    static final class NoSession extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final transient ServiceDetail detail;

        NoSession(ServiceDetail detail, Throwable cause) {
            super(cause);
            this.detail = detail;
        }
    }

    private final Login login;
    private final HostedService hosted;
    private final Consumer<DialRequest> onDial;

    /** It is the same for all routers and binds, so that a router recognizes a new bind as the successor of an old one. */
    private final byte[] listenerId = UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8);

    /** The service as a controller has last described it. */
    private volatile @Nullable ServiceDetail latest;

    /** The parts of one identity's context. */
    record Login(
            ActorSystem system,
            SessionKeeper sessions,
            ServiceCatalog catalog,
            EdgeChannels channels,
            Posture posture) {}

    BindCalls(Login login, HostedService hosted, Consumer<DialRequest> onDial) {
        this.login = login;
        this.hosted = hosted;
        this.onDial = onDial;
    }

    /** @param age of the oldest list of the identity's routers that is good enough */
    CompletionStage<Terms> terms(boolean needsSession, Duration age) {
        return login.catalog()
                .knownService(hosted.service())
                .thenComposeAsync(
                        detail -> {
                            latest = detail;
                            if (!detail.mayBind()) {
                                throw new ZitiException(
                                        ZitiException.Kind.NO_PERMISSION,
                                        "service '" + hosted.service() + "': no policy lets this identity bind it");
                            }
                            if (detail.encryptionRequired()) {
                                KeyExchange.prepare();
                            }
                            return login.posture()
                                    .prepare(detail)
                                    .thenCompose(_ -> needsSession
                                            ? login.catalog().session(detail, ServiceSession.Type.BIND)
                                            : login.catalog().bindSessionIfNeeded(detail, age))
                                    .handle((session, failure) -> {
                                        if (failure != null) {
                                            throw new NoSession(detail, ZitiException.unwrapped(failure));
                                        }
                                        if (detail.encryptionRequired()) {
                                            // This fails at once on a machine without libsodium.
                                            hosted.keys().get();
                                        }
                                        return new Terms(detail, session);
                                    });
                        },
                        login.system().dispatcher());
    }

    CompletionStage<RouterBinding> bind(Terms terms, EdgeRouterDetail router, BindOptions options) {
        return login.channels()
                .connect(terms.session().apiSession(), router)
                .thenCompose(channel -> login.posture()
                        .tell(channel, terms.session().apiSession())
                        .thenApply(_ -> channel))
                .thenCompose(channel -> sessionFor(channel, terms).thenCompose(session -> {
                    RouterBinding listener = channel.register(
                            id -> new RouterBinding(channel, id, terms.detail(), () -> latest, session, onDial));
                    return listener.bind(options, listenerId, hosted.keys()).thenApply(_ -> listener);
                }));
    }

    /** OpenZiti's routers need a service session. */
    private CompletionStage<ServiceSession> sessionFor(EdgeChannel channel, Terms terms) {
        ServiceSession known = terms.session();
        return known.isIssued()
                        || (channel.bindsWithoutSession() && known.apiSession().hasAccessToken())
                ? CompletableFuture.completedStage(known)
                : login.catalog().session(terms.detail(), ServiceSession.Type.BIND);
    }

    /** Whether the identity may have a wanted router. All hosted services share that list. */
    CompletionStage<Boolean> mayHaveRouter(Predicate<EdgeRouterDetail> wanted, Duration age) {
        if (login.sessions().refusal().isPresent()) {
            return CompletableFuture.completedStage(false);
        }
        return login.catalog()
                .edgeRoutersYoungerThan(age)
                .handle((listed, failure) -> failure != null
                        || listed.stream().anyMatch(router -> router.address().isPresent() && wanted.test(router)));
    }
}
