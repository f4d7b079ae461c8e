package io.zitipekko.sdk.session;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.login.LoginException;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.thread.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;

/**
 * Gives the API session that a {@link SessionRefresher} keeps alive. That actor starts at the first use, and gets no message for a session
 * that is in force. Thread-safe; nothing blocks.
 */
@Internal
public final class SessionKeeper {
    private static final AtomicLong STARTED = new AtomicLong();

    /** Longest time for which {@link #close} waits for controllers. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final ActorSystem system;
    private final ControllerClient client;
    private final List<String> configTypes;
    private final SharedSession shared;
    private final SessionListener listener;
    private final Backoff.Policy pauses;

    // Guarded by this.
    private SessionCalls first;
    private @Nullable Consumer<SessionRefresher.Command> actor;

    private volatile @Nullable CompletionStage<Void> closing;

    /** @param onNewSession called after each login, before any caller gets the session */
    public SessionKeeper(
            ActorSystem system,
            ControllerClient client,
            Credentials credentials,
            List<String> configTypes,
            TrustAnchors anchors,
            ZitiOptions options,
            Consumer<ApiSession> onNewSession) {
        this(system, client, credentials, configTypes, anchors, options, new SessionListener() {
            @Override
            public void onNewSession(ApiSession session) {
                onNewSession.accept(session);
            }

            @Override
            public void onNewToken(ApiSession session) {
                // Users of this constructor call session() each time and so get the new token.
            }
        });
    }

    /** Creates a keeper with a listener for new sessions and for new tokens. */
    public SessionKeeper(
            ActorSystem system,
            ControllerClient client,
            Credentials credentials,
            List<String> configTypes,
            TrustAnchors anchors,
            ZitiOptions options,
            SessionListener listener) {
        this.system = system;
        this.client = client;
        this.configTypes = configTypes;
        this.shared = new SharedSession(credentials, options.clock());
        RouterCertificates certificates = new RouterCertificates(client, anchors, options.clock());
        this.first = new SessionCalls(client, credentials, configTypes, options.login(), certificates, null);
        this.listener = listener;
        this.pauses =
                Backoff.Policy.doubling(options.retryMin(), options.retryMax()).with(Backoff.Jitter.SHORTEN);
    }

    /** Takes each token from the lender instead of logging in, and never logs out. Call it before the first use. */
    public synchronized void borrow(Supplier<CompletionStage<ApiSession>> from) {
        first = first.borrowing(from);
    }

    private synchronized void tell(SessionRefresher.Command command) {
        if (actor == null) {
            actor = start();
        }
        actor.accept(command);
    }

    private Consumer<SessionRefresher.Command> start() {
        try {
            return Adapter.toTyped(system)
                    .systemActorOf(
                            SessionRefresher.create(first, shared, listener, pauses),
                            "ziti-session-" + STARTED.incrementAndGet(),
                            Props.empty())::tell;
        } catch (IllegalStateException | LinkageError e) {
            // The actor system is ending, or the application's modules of Pekko do not fit together.
            shared.stopped(e, () -> CompletableFuture.completedStage(null));
            return _ -> {};
        }
    }

    /** Timers that end with the actor system. */
    public Timers timers() {
        return Timers.of(system);
    }

    /** The config types of the login. */
    List<String> configTypes() {
        return configTypes;
    }

    /** The certificate of the last session, without a wait for a controller. */
    public Optional<Identity> certificate() {
        SharedSession.View now = shared.view();
        if (now.last() == null && now.credentials() instanceof Credentials.Certificate own) {
            return Optional.of(own.identity());
        }
        return Optional.ofNullable(now.last()).map(held -> held.session().routerIdentity());
    }

    /** The last session, which may have ended. */
    public Optional<ApiSession> last() {
        return Optional.ofNullable(shared.view().last()).map(HeldSession::session);
    }

    /** The current API session. Logs in when there is none. When the login fails, the next call tries again. */
    public CompletionStage<ApiSession> session() {
        if (closing != null) {
            return CompletableFuture.failedStage(SharedSession.closed());
        }
        SharedSession.View now = shared.view();
        if (now.last() != null && now.since() != null) {
            if (!shared.hasExpired(now.last(), now.since())) {
                return CompletableFuture.completedFuture(now.last().session());
            }
            invalidate(now.last().session());
        }
        CompletableFuture<ApiSession> caller = shared.newCaller();
        tell(new SessionRefresher.Get(caller));
        return caller.copy();
    }

    /**
     * The last refused login, while a further one would only lock the identity or ask an absent user again. Whoever acts
     * without a call of the application then does not ask for a session.
     */
    public Optional<LoginException> refusal() {
        return shared.refusal().forTimers();
    }

    /**
     * Logs in with a renewed certificate. Open connections of the old session continue. New connections use the new
     * session.
     */
    public void use(Credentials.Certificate renewed) {
        use(renewed, client);
    }

    /**
     * Like {@link #use(Credentials.Certificate)}.
     *
     * @param before client with the old certificate, because controllers accept the old session's tokens only with it
     */
    public synchronized void use(Credentials.Certificate renewed, ControllerClient before) {
        shared.use(renewed);
        tell(new SessionRefresher.Use(renewed, before));
    }

    /**
     * Call this when a controller or a router has refused the session. The next call of {@link #session} then gets
     * another one.
     */
    public synchronized void invalidate(ApiSession refused) {
        shared.hide(refused);
        tell(new SessionRefresher.Refused(refused));
    }

    /**
     * Makes a call with the current API session. When the controller refuses the session, gets another one and repeats
     * the call once.
     */
    public <T> CompletionStage<T> authenticated(Function<ApiSession, CompletionStage<T>> call) {
        return session()
                .thenCompose(session -> call.apply(session).exceptionallyCompose(failure -> {
                    if (!isUnauthorized(failure)) {
                        return CompletableFuture.failedStage(ZitiException.unwrapped(failure));
                    }
                    invalidate(session);
                    return session().thenCompose(call);
                }));
    }

    private static boolean isUnauthorized(Throwable failure) {
        return ZitiException.unwrapped(failure) instanceof ApiException api && api.isUnauthorized();
    }

    /** Replaces the session's certificate for routers at once if it is due, as it is when its CA was retired. */
    public void checkCertificate() {
        if (shared.view().last() != null) {
            tell(new SessionRefresher.CheckCertificate());
        }
    }

    /**
     * Ends the API session at the controller and stops all renewals. The session of a login that is under way ends,
     * too. Completes after two seconds at the latest; the calls then go on in the background. Idempotent.
     */
    public synchronized CompletionStage<Void> close() {
        CompletionStage<Void> ended = closing;
        if (ended == null) {
            ended = shared.logOut()
                    .completeOnTimeout(null, CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .minimalCompletionStage();
            closing = ended;
            tell(new SessionRefresher.Close());
        }
        return ended;
    }
}
