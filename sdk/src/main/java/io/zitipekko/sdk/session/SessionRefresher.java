package io.zitipekko.sdk.session;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.auth.ApiAnswers;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.login.LoggedIn;
import io.zitipekko.sdk.login.Login;
import io.zitipekko.sdk.login.LoginException;
import io.zitipekko.sdk.login.LoginOptions;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Timers;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an API session alive. Logs in at the first use, renews the session after about two thirds of its life, and logs in
 * again when a controller refuses the session. Repeats failed renewals with growing pauses. Thread-safe; nothing
 * blocks.
 *
 * <pre>
 *   not logged in ── log-in ──&gt; session ── two thirds of its life ──&gt; the same session, with a new token if it has tokens
 *         ^                        │
 *         └── renewal refused ─────┴── session refused: renewal at once
 * </pre>
 */
@Internal
public final class SessionRefresher {
    private static final Logger LOG = LoggerFactory.getLogger(SessionRefresher.class);

    private static final Duration LONGEST_PAUSE = Duration.ofDays(1);
    /** With a wrong clock, a certificate for routers seems to be due as soon as it was issued. */
    private static final Duration LEAST_PAUSE = Duration.ofMinutes(1);
    /** Longest time for which {@link #close} waits for controllers. */
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(2);

    private record Held(LoggedIn login, ApiSession session) {}

    private final ActorSystem system;
    private final ControllerClient client;
    private final List<String> configTypes;
    private final LoginOptions loginOptions;
    private final RouterCertificates certificates;
    private final Supplier<Backoff> pauses;
    private final Backoff backoff;
    private final SessionListener listener;
    private final Clock clock;
    private final Map<LoggedIn.Renewal, CompletableFuture<Held>> refreshes = new ConcurrentHashMap<>();
    private final LogOnce retrying = new LogOnce();
    private final RefusedLogin refusal = new RefusedLogin(System::nanoTime);
    private volatile Credentials credentials;
    private volatile @Nullable Supplier<CompletionStage<ApiSession>> lender;

    // Guarded by this. At most one log-in runs at a time.
    private @Nullable CompletableFuture<Held> current;
    private @Nullable Held last;
    private Instant heldSince = Instant.MIN;
    private @Nullable Cancellable timer;
    /** Whether a log-in has succeeded before. The first refusal goes to the application, which may try again at once. */
    private boolean wasLoggedIn;

    private final List<ReplacedSession> replaced = new ArrayList<>();
    private volatile boolean closed;

    /** @param onNewSession called after each log-in, before any caller gets the session */
    public SessionRefresher(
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
    public SessionRefresher(
            ActorSystem system,
            ControllerClient client,
            Credentials credentials,
            List<String> configTypes,
            TrustAnchors anchors,
            ZitiOptions options,
            SessionListener listener) {
        this.system = system;
        this.client = client;
        this.credentials = credentials;
        this.configTypes = configTypes;
        this.loginOptions = options.login();
        this.certificates = new RouterCertificates(client, anchors, options.clock());
        this.pauses = () -> new Backoff(
                Backoff.Policy.doubling(options.retryMin(), options.retryMax()).with(Backoff.Jitter.SHORTEN));
        this.backoff = pauses.get();
        this.listener = listener;
        this.clock = options.clock();
    }

    /** Takes each token from the lender instead of logging in, and never logs out. Call it before the first use. */
    public void borrow(Supplier<CompletionStage<ApiSession>> from) {
        lender = from;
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
    public synchronized Optional<Identity> certificate() {
        if (last == null && credentials instanceof Credentials.Certificate own) {
            return Optional.of(own.identity());
        }
        return last().map(ApiSession::routerIdentity);
    }

    /** The last session, which may have ended. */
    public synchronized Optional<ApiSession> last() {
        return Optional.ofNullable(last).map(Held::session);
    }

    /** The current API session. Logs in when there is none. When the log-in fails, the next call tries again. */
    public CompletionStage<ApiSession> session() {
        CompletableFuture<Held> fresh;
        Held before;
        synchronized (this) {
            if (closed) {
                return CompletableFuture.failedStage(new ZitiException("the ziti context is closed"));
            }
            if (current != null && !current.isCompletedExceptionally() && !hasExpired()) {
                return current.thenApply(Held::session);
            }
            Optional<LoginException> refused = refusal.inForce();
            if (refused.isPresent()) {
                return CompletableFuture.failedStage(refused.get());
            }
            fresh = new CompletableFuture<>();
            current = fresh;
            before = last;
        }
        long began = refusal.now();
        // Renew the last session if possible, because a renewal needs no one-time password and no external token.
        (before == null ? logIn() : renewedOrAnew(before)).whenComplete((held, failure) -> {
            if (failure != null) {
                Throwable cause = ZitiException.unwrapped(failure);
                synchronized (this) {
                    if (wasLoggedIn && cause instanceof LoginException refused) {
                        refusal.remember(refused, credentials, began);
                    }
                }
                fresh.completeExceptionally(cause);
                return;
            }
            refusal.forget();
            backoff.reset();
            if (retrying.clear()) {
                LOG.info("logged in again");
            }
            tell(before, held);
            synchronized (this) {
                last = held;
                heldSince = clock.instant();
                wasLoggedIn = true;
            }
            fresh.complete(held);
            scheduleRenewal(held);
        });
        return fresh.thenApply(Held::session);
    }

    /** Timers stand still while the machine sleeps, and a router takes seconds to refuse an expired token. */
    private boolean hasExpired() {
        Held now = inForce();
        return now != null
                && now.login().renewal().isPresent()
                && heldSince.plus(now.session().lifetime()).isBefore(clock.instant());
    }

    /**
     * The last refused log-in, while a further one would only lock the identity or ask an absent user again. Whoever acts
     * without a call of the application then does not ask for a session.
     */
    public Optional<LoginException> refusal() {
        return refusal.forTimers();
    }

    private void tell(@Nullable Held before, Held now) {
        if (before == null || !before.session().id().equals(now.session().id())) {
            listener.onNewSession(now.session());
        } else if (!before.session().token().equals(now.session().token())) {
            listener.onNewToken(now.session());
        }
    }

    private Login login() {
        return new Login(credentials, configTypes, loginOptions, client.seconds());
    }

    private CompletionStage<Held> logIn() {
        Supplier<CompletionStage<ApiSession>> from = lender;
        if (from != null) {
            return from.get().thenApply(lent -> new Held(LoggedIn.of(lent), lent));
        }
        Login login = login();
        Credentials used = credentials;
        return client.atOne(login::at).thenCompose(loggedIn -> {
            CompletionStage<Identity> identity = used instanceof Credentials.Certificate certificate
                    ? CompletableFuture.completedStage(certificate.identity())
                    : certificates
                            .issue(loggedIn)
                            // Nobody would use this session, and each further attempt would open another one.
                            .exceptionallyCompose(failure -> Logout.of(client, loggedIn)
                                    .thenCompose(
                                            ended -> CompletableFuture.failedStage(ZitiException.unwrapped(failure))));
            LogLine.debug(LOG)
                    .identity(loggedIn.identityId())
                    .identityName(loggedIn.identityName())
                    .log(
                            "logged in as {}, {}",
                            loggedIn.identityName(),
                            loggedIn.token().isAccessToken() ? "by OIDC" : "with a legacy session");
            return identity.thenApply(own -> new Held(loggedIn, loggedIn.session(own)));
        });
    }

    private CompletionStage<Held> renewedOrAnew(Held before) {
        return before.login().renewal().isEmpty()
                ? logIn()
                : nextTokens(before)
                        .exceptionallyCompose(failure ->
                                ApiAnswers.isRefusal(failure) ? logIn() : CompletableFuture.failedStage(failure));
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
    public void use(Credentials.Certificate renewed, ControllerClient before) {
        synchronized (this) {
            if (last != null && last.login().renewal().isPresent()) {
                replaced.removeIf(ReplacedSession::hasEnded);
                ReplacedSession old =
                        new ReplacedSession(system, before, listener, pauses.get(), last.login(), last.session());
                replaced.add(old);
                old.keep();
            }
            credentials = renewed;
            refusal.forget();
            if (timer != null) {
                timer.cancel();
            }
            current = null;
            last = null;
        }
        logInAgain();
    }

    private void logInAgain() {
        session().exceptionally(refused -> {
            LOG.warn(
                    "login with the renewed certificate failed, retrying: {}",
                    Cause.text(ZitiException.unwrapped(refused)));
            schedule(backoff.next(), this::logInAgain);
            return null;
        });
    }

    /**
     * Call this when a controller or a router has refused the session. The next call of {@link #session} then gets
     * another one.
     */
    public synchronized void invalidate(ApiSession refused) {
        Held now = inForce();
        if (now != null && now.session().token().equals(refused.token())) {
            current = null;
        }
    }

    /** The log-in in force; null during a log-in and after a failed one. */
    private synchronized @Nullable Held inForce() {
        return current == null || !current.isDone() || current.isCompletedExceptionally() ? null : current.getNow(null);
    }

    /**
     * Makes a call with the current API session. When the controller refuses the session, gets another one and repeats
     * the call once.
     */
    public <T> CompletionStage<T> authenticated(Function<ApiSession, CompletionStage<T>> call) {
        return session().thenCompose(session -> call.apply(session).exceptionallyCompose(failure -> {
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

    private void logRetry(Throwable failure) {
        retrying.log(LOG::warn, "the API session cannot be refreshed, retrying: " + Explanation.of(failure));
    }

    private void scheduleRenewal(Held held) {
        // Clients that have logged in together must not keep refreshing together.
        Duration pause = held.session()
                .lifetime()
                .dividedBy(1000)
                .multipliedBy(ThreadLocalRandom.current().nextInt(600, 700));
        if (!(credentials instanceof Credentials.Certificate)) {
            Duration untilDue = certificates.untilDue(held.session().routerIdentity());
            pause = shorter(pause, untilDue.compareTo(LEAST_PAUSE) < 0 ? LEAST_PAUSE : untilDue);
        }
        schedule(pause, () -> renew(held));
    }

    private static Duration shorter(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    private synchronized void schedule(Duration wanted, Runnable task) {
        // A session may live for years, but a timer cannot run that long.
        if (timer != null) {
            timer.cancel();
        }
        if (!closed) {
            timer = system.scheduler().scheduleOnce(shorter(wanted, LONGEST_PAUSE), task, system.dispatcher());
        }
    }

    /** Replaces the session's certificate for routers at once if it is due, as it is when its CA was retired. */
    public void checkCertificate() {
        Held now = inForce();
        if (now != null
                && !(credentials instanceof Credentials.Certificate)
                && certificates.isDue(now.session().routerIdentity())) {
            schedule(Duration.ZERO, () -> renew(now));
        }
    }

    private void renew(Held held) {
        renewed(held).whenComplete((kept, failure) -> {
            Held now = inForce();
            if (now != null && !now.equals(held)) {
                // Another log-in was faster, and its own renewal is scheduled.
                return;
            }
            if (failure == null) {
                backoff.reset();
                if (retrying.clear()) {
                    LOG.info("the API session is being refreshed again");
                }
                replace(held, kept);
                scheduleRenewal(kept);
            } else if (ApiAnswers.isRefusal(failure)) {
                LOG.debug(
                        "API session {} is no longer accepted: logging in again",
                        held.session().id());
                synchronized (this) {
                    last = null;
                }
                invalidate(held.session());
                session().exceptionally(refused -> {
                    logRetry(refused);
                    schedule(refusal.forTimers().isPresent() ? RefusedLogin.PAUSE : backoff.next(), () -> renew(held));
                    return null;
                });
            } else {
                logRetry(failure);
                schedule(backoff.next().plus(ApiAnswers.retryAfter(failure)), () -> renew(held));
            }
        });
    }

    private CompletionStage<Held> renewed(Held held) {
        if (lender != null) {
            return logIn();
        }
        if (held.login().renewal().isPresent()) {
            return nextTokens(held);
        }
        return client.get("/current-api-session", held.session().token())
                .thenCompose(touched -> withFreshCertificate(held))
                .thenCompose(kept -> client.atOne(
                                site -> login().isOutdated(site, kept.login().token()))
                        .thenCompose(
                                outdated -> outdated ? inTheNewWay(kept) : CompletableFuture.completedStage(kept)));
    }

    /** Logs in by OIDC, which the controllers offer since an update. When this fails, keeps the stored session. */
    private CompletionStage<Held> inTheNewWay(Held stored) {
        return logIn().exceptionally(failure -> {
            LOG.warn(
                    "the controllers support OIDC, but OIDC login failed, so the legacy session stays in use: {}",
                    Cause.text(ZitiException.unwrapped(failure)));
            return stored;
        });
    }

    /** The timer and a caller share one request, because a controller takes a second use of a refresh token for theft. */
    private CompletionStage<Held> nextTokens(Held held) {
        LoggedIn.Renewal renewal = held.login().renewal().orElseThrow();
        CompletableFuture<Held> own = new CompletableFuture<>();
        CompletableFuture<Held> running = refreshes.putIfAbsent(renewal, own);
        if (running != null) {
            return running;
        }
        client.atOne(site -> Login.renewed(site, renewal))
                .thenCompose(login -> withFreshCertificate(new Held(login, login.renew(held.session()))))
                .whenComplete((next, failure) -> {
                    refreshes.remove(renewal);
                    if (failure == null) {
                        own.complete(next);
                    } else {
                        own.completeExceptionally(failure);
                    }
                });
        return own;
    }

    /** Keeps the old certificate for routers if there is no new one yet. Its tokens must not be lost with the failure. */
    private CompletionStage<Held> withFreshCertificate(Held held) {
        ApiSession session = held.session();
        return credentials instanceof Credentials.Certificate || !certificates.isDue(session.routerIdentity())
                ? CompletableFuture.completedStage(held)
                : certificates
                        .issue(held.login())
                        .thenApply(own -> new Held(
                                held.login(),
                                new ApiSession(
                                        session.id(),
                                        session.token(),
                                        session.identityId(),
                                        session.identityName(),
                                        session.lifetime(),
                                        own,
                                        session.routerToken())))
                        .exceptionallyCompose(failure -> certificates.hasExpired(session.routerIdentity())
                                ? CompletableFuture.failedStage(failure)
                                : CompletableFuture.completedStage(held));
    }

    private void replace(Held old, Held kept) {
        if (!Objects.equals(old, inForce())) {
            return;
        }
        tell(old, kept);
        synchronized (this) {
            if (Objects.equals(old, inForce())) {
                current = CompletableFuture.completedFuture(kept);
                last = kept;
                heldSince = clock.instant();
            }
        }
    }

    /**
     * Ends the API session at the controller and stops all renewals. The session of a log-in that is under way ends,
     * too. Completes after two seconds at the latest; the calls then go on in the background. Idempotent.
     */
    public CompletionStage<Void> close() {
        CompletableFuture<Held> open;
        List<ReplacedSession> old;
        synchronized (this) {
            closed = true;
            if (timer != null) {
                timer.cancel();
            }
            open = current;
            current = null;
            old = List.copyOf(replaced);
            replaced.clear();
        }
        CompletableFuture<Void> ended = CompletableFuture.allOf(
                old.stream().map(session -> session.end().toCompletableFuture()).toArray(CompletableFuture[]::new));
        CompletableFuture<Void> loggedOut = open == null || lender != null
                ? CompletableFuture.completedFuture(null)
                : open.<CompletionStage<Void>>handle((held, failure) -> failure == null
                                ? Logout.of(client, held.login())
                                : CompletableFuture.completedStage(null))
                        .thenCompose(stage -> stage);
        return CompletableFuture.allOf(loggedOut, ended)
                .completeOnTimeout(null, CLOSE_PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }
}
