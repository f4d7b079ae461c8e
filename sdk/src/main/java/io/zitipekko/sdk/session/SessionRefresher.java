package io.zitipekko.sdk.session;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiAnswers;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.login.LoginException;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Background;
import io.zitipekko.transport.thread.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an API session alive. Logs in at the first use, renews the session after about two thirds of its life, and logs in again when a
 * controller refuses it. Repeats failed renewals with growing pauses. Callers use {@link SessionKeeper}, so dials do not pass this actor.
 * If it fails, it stops, and the context counts as closed.
 *
 * <pre>
 *                 Get                success               Due
 *   NoSession ----------&gt; LoggingIn ---------&gt; InForce &lt;---------&gt; Renewing
 *     ^  ^      failure     |   ^                 |       success     |
 *     |  '------------------'   | Get             | Refused           | Refused
 *     '-------------------------|-----------------'                   v
 *                               '--------------------------------- Doubted
 * </pre>
 *
 * New credentials lead from each state to {@code LoggingIn}. Only the call that the present state names counts, so a late one changes nothing.
 */
final class SessionRefresher extends AbstractBehavior<SessionRefresher.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(SessionRefresher.class);

    /** A session may live for years, but Pekko's timers cannot run that long. */
    private static final Duration MAX_PAUSE = Duration.ofDays(1);
    /** With a wrong clock, a certificate for routers seems to be due as soon as it was issued. */
    private static final Duration MIN_PAUSE = Duration.ofMinutes(1);

    sealed interface Command extends DeadLetterSuppression {}

    /** A caller has found no session in force. */
    record Get(CompletableFuture<ApiSession> caller) implements Command {}

    /** A controller or a router has refused this session, or its token has expired. */
    record Refused(ApiSession session) implements Command {}

    /** @param before has the old certificate */
    record Use(Credentials.Certificate renewed, ControllerClient before) implements Command {}

    record CheckCertificate() implements Command {}

    record Close() implements Command {}

    private record Due() implements Command {}

    private record Succeeded(CompletionStage<HeldSession> call, HeldSession result) implements Command {}

    private record Failed(CompletionStage<HeldSession> call, Throwable failure) implements Command {}

    private sealed interface State {
        /** The last session, which may have ended. */
        @Nullable
        HeldSession last();

        /** The call that is under way. */
        default @Nullable CompletionStage<HeldSession> call() {
            return null;
        }
    }

    private record NoSession(@Nullable HeldSession last) implements State {}

    /** @param began {@link RefusedLogin#now} at its beginning */
    private record LoggingIn(@Nullable HeldSession last, CompletionStage<HeldSession> call, long began)
            implements State {}

    private record InForce(HeldSession last) implements State {}

    /** The session stays in force meanwhile. */
    private record Renewing(HeldSession last, CompletionStage<HeldSession> call) implements State {}

    /** A session that was refused is being renewed, and nobody waits for that yet. */
    private record Doubted(HeldSession last, CompletionStage<HeldSession> call) implements State {}

    private final TimerScheduler<Command> timers;
    private final SharedSession shared;
    private final SessionListener listener;
    private final Backoff.Policy pauses;
    private final Backoff backoff;
    private final LogOnce retrying = new LogOnce();
    private final List<CompletableFuture<ApiSession>> callers = new ArrayList<>();
    private final List<ReplacedSession> replaced = new ArrayList<>();
    private SessionCalls calls;
    private State state = new NoSession(null);

    /** The first failure goes only to the application, which may try again at once. Later ones are remembered, and tried again. */
    private boolean established;

    private SessionRefresher(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            SessionCalls calls,
            SharedSession shared,
            SessionListener listener,
            Backoff.Policy pauses) {
        super(context);
        this.timers = timers;
        this.calls = calls;
        this.shared = shared;
        this.listener = listener;
        this.pauses = pauses;
        this.backoff = new Backoff(pauses);
    }

    static Behavior<Command> create(
            SessionCalls calls, SharedSession shared, SessionListener listener, Backoff.Policy pauses) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new SessionRefresher(context, timers, calls, shared, listener, pauses)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Get.class, this::onGet)
                .onMessage(Refused.class, this::onRefused)
                .onMessage(Use.class, this::onUse)
                .onMessage(CheckCertificate.class, this::onCheckCertificate)
                .onMessage(Due.class, _ -> onDue())
                .onMessage(Succeeded.class, this::onSucceeded)
                .onMessage(Failed.class, this::onFailed)
                .onMessage(Close.class, _ -> Behaviors.stopped())
                .onSignal(PostStop.class, _ -> onStop())
                .build();
    }

    private Behavior<Command> onGet(Get get) {
        callers.add(get.caller());
        HeldSession held = inForce();
        if (held != null) {
            answer(caller -> caller.complete(held.session()));
        } else if (!(state instanceof LoggingIn)) {
            logIn();
        }
        return this;
    }

    private @Nullable HeldSession inForce() {
        return state instanceof InForce || state instanceof Renewing ? state.last() : null;
    }

    /** Renews the last session if possible, because a renewal needs no TOTP code and no external token. */
    private void logIn() {
        Optional<LoginException> refused = shared.refusal().inForce();
        if (refused.isPresent()) {
            notLoggedIn(refused.get());
            return;
        }
        SessionCalls now = calls;
        HeldSession last = state.last();
        // A controller takes a second use of a refresh token for theft, so a renewal that is under way is shared.
        CompletionStage<HeldSession> running = state.call();
        CompletionStage<HeldSession> call = start(() -> last == null || !last.hasTokens()
                ? now.logIn()
                : now.orAnew(running == null ? now.renewed(last) : running));
        enter(new LoggingIn(last, call, shared.refusal().now()));
    }

    /** The beginning of a call may load a TLS library, or run the application's code. */
    private CompletionStage<HeldSession> start(Supplier<CompletionStage<HeldSession>> begin) {
        CompletionStage<HeldSession> call =
                CompletableFuture.completedFuture(begin).thenComposeAsync(Supplier::get, Background.THREADS);
        getContext()
                .pipeToSelf(
                        call,
                        (result, failure) -> failure == null
                                ? new Succeeded(call, result)
                                : new Failed(call, ZitiException.unwrapped(failure)));
        return call;
    }

    private Behavior<Command> onRefused(Refused refused) {
        HeldSession held = inForce();
        if (held != null && held.session().token().equals(refused.session().token())) {
            enter(state instanceof Renewing renewing ? new Doubted(held, renewing.call()) : new NoSession(held));
        }
        return this;
    }

    /** A call that is under way makes the timer needless, because its outcome sets the next one. */
    private Behavior<Command> onDue() {
        if (state.call() != null) {
            return this;
        }
        SessionCalls now = calls;
        HeldSession last = state.last();
        if (last == null) {
            logIn();
        } else {
            CompletionStage<HeldSession> call = start(() -> now.renewed(last));
            enter(state instanceof InForce ? new Renewing(last, call) : new Doubted(last, call));
        }
        return this;
    }

    private Behavior<Command> onCheckCertificate(CheckCertificate check) {
        if (state instanceof Renewing) {
            // That renewal may have looked at the certificate already.
            timers.startSingleTimer(CheckCertificate.class, check, Duration.ofSeconds(1));
        }
        return state instanceof InForce now && calls.isCertificateDue(now.last()) ? onDue() : this;
    }

    private Behavior<Command> onSucceeded(Succeeded outcome) {
        if (!outcome.call().equals(state.call())) {
            return this;
        }
        HeldSession held = outcome.result();
        established = true;
        shared.refusal().forget();
        backoff.reset();
        if (retrying.clear()) {
            LOG.info(state instanceof LoggingIn ? "logged in again" : "the API session is being refreshed again");
        }
        HeldSession before = state.last();
        if (before == null || !held.isSameSession(before)) {
            listener.onNewSession(held.session());
        } else if (!before.session().token().equals(held.session().token())) {
            listener.onNewToken(held.session());
        }
        state = new InForce(held);
        shared.showFresh(calls.credentials(), held);
        answer(caller -> caller.complete(held.session()));
        dueAfter(untilRenewal(held));
        return this;
    }

    private Duration untilRenewal(HeldSession held) {
        // Clients that have logged in together must not keep refreshing together.
        Duration pause = held.session()
                .lifetime()
                .dividedBy(1000)
                .multipliedBy(ThreadLocalRandom.current().nextInt(600, 700));
        return calls.untilCertificateIsDue(held)
                .map(due -> shorter(pause, due.compareTo(MIN_PAUSE) < 0 ? MIN_PAUSE : due))
                .orElse(pause);
    }

    private Behavior<Command> onFailed(Failed outcome) {
        if (!outcome.call().equals(state.call())) {
            return this;
        }
        Throwable failure = outcome.failure();
        HeldSession last = state.last();
        if (state instanceof LoggingIn login) {
            if (established && failure instanceof LoginException refused) {
                shared.refusal().remember(refused, calls.credentials(), login.began());
            }
            enter(new NoSession(last));
            notLoggedIn(failure);
        } else if (ApiAnswers.isRefusal(failure)) {
            LOG.debug(
                    "API session {} is no longer accepted: logging in again",
                    Objects.requireNonNull(last).session().id());
            enter(new NoSession(null));
            logIn();
        } else {
            enter(state instanceof Renewing renewing ? new InForce(renewing.last()) : new NoSession(last));
            retryAfter(backoff.next().plus(ApiAnswers.retryAfter(failure)), failure);
        }
        return this;
    }

    private void notLoggedIn(Throwable failure) {
        answer(caller -> caller.completeExceptionally(failure));
        if (established && !timers.isTimerActive(Due.class)) {
            retryAfter(
                    shared.refusal().forTimers().isPresent()
                            ? RefusedLogin.PAUSE
                            : backoff.next().plus(ApiAnswers.retryAfter(failure)),
                    failure);
        }
    }

    private void retryAfter(Duration pause, Throwable failure) {
        retrying.log(LOG::warn, "the API session cannot be refreshed, retrying: " + Explanation.of(failure));
        dueAfter(pause);
    }

    private void dueAfter(Duration pause) {
        timers.startSingleTimer(Due.class, new Due(), shorter(pause, MAX_PAUSE));
    }

    private static Duration shorter(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    /** Whoever waits for a login with the old credentials gets the session of the new ones. */
    private Behavior<Command> onUse(Use use) {
        HeldSession last = state.last();
        CompletionStage<HeldSession> running = state.call();
        if (last != null && last.hasTokens()) {
            replaced.removeIf(ReplacedSession::hasEnded);
            ReplacedSession old =
                    new ReplacedSession(backgroundTimers(), use.before(), listener, new Backoff(pauses), last);
            replaced.add(old);
            old.keepAfter(running == null ? CompletableFuture.completedStage(last) : running);
        }
        if (running != null && calls.lender() == null) {
            // Nobody will get a session that this call opens.
            running.thenCompose(late -> late.isSameSession(last)
                    ? CompletableFuture.completedStage(null)
                    : Logout.of(use.before(), late.login()));
        }
        calls = calls.with(use.renewed());
        established = true;
        shared.refusal().forget();
        timers.cancel(Due.class);
        enter(new NoSession(null));
        logIn();
        return this;
    }

    private void enter(State next) {
        state = next;
        if (inForce() == null) {
            shared.showEnded(calls.credentials(), next.last());
        }
    }

    /** The application's code may block, or wait for this actor. */
    private void answer(Consumer<CompletableFuture<ApiSession>> outcome) {
        if (!callers.isEmpty()) {
            List<CompletableFuture<ApiSession>> waiting = List.copyOf(callers);
            callers.clear();
            backgroundTimers().once(Duration.ZERO, () -> waiting.forEach(outcome));
        }
    }

    private Timers backgroundTimers() {
        return Timers.of(getContext().getSystem());
    }

    /** The logout needs no actor system, so it works even if an application closes its context while that system ends. */
    private Behavior<Command> onStop() {
        HeldSession held = inForce();
        CompletionStage<HeldSession> running = state.call();
        // A renewal may hang, and the session in force can be ended without it.
        Optional<CompletionStage<HeldSession>> open =
                held == null ? Optional.ofNullable(running) : Optional.of(CompletableFuture.completedStage(held));
        shared.stopped(
                SharedSession.closed(),
                () -> CompletableFuture.allOf(
                        Stream.concat(replaced.stream().map(ReplacedSession::end), open.map(calls::logOut).stream())
                                .map(CompletionStage::toCompletableFuture)
                                .toArray(CompletableFuture[]::new)));
        return this;
    }
}
