package io.zitipekko.sdk.host;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.edge.PathListener;
import io.zitipekko.sdk.host.BindCalls.Terms;
import io.zitipekko.sdk.session.ServiceSession;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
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
 * Keeps a service bound to up to {@link BindOptions#maxRouters} routers. Each round asks the controller again, because the service may have been
 * recreated with the same name, and routers and permissions may have changed. When only the path has changed, it binds first and asks afterwards.
 * Dials do not pass this actor. If it fails, it stops, and the hosting ends.
 */
final class Hosting extends AbstractBehavior<Hosting.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(Hosting.class);
    private static final Duration REVIEW_EVERY = Duration.ofMinutes(5);

    /** Time in which new policies reach the routers. */
    private static final Duration POLICY_DELAY = Duration.ofMillis(500);

    /** Services that are bound within this time share one list of routers. */
    private static final Duration ROUTER_LIST_AGE = Duration.ofMillis(250);

    sealed interface Command {}

    record Update(int cost, BindOptions.Precedence precedence) implements Command {}

    record ReportHealth(boolean passed) implements Command {}

    record Unbind() implements Command {}

    private record Prepared(Terms terms) implements Command {}

    private record NotPrepared(Throwable failure) implements Command {}

    private record PathChanged() implements Command {}

    private record NewSession(String identityId) implements Command {}

    private record Rebind(Terms last, ApiSession current) implements Command {}

    private record Bound(Terms terms, EdgeRouterDetail router, RouterBinding listener, BindOptions options)
            implements Command {}

    private record NotBound(Terms terms, EdgeRouterDetail router, Throwable failure) implements Command {}

    private record Outdated(RouterBinding listener) implements Command {}

    private record Lost(Terms terms, RouterBinding listener, Throwable reason) implements Command {}

    /** @param given whether the service wanted a one-time password, and the application has given one */
    private record CodeAsked(Throwable refusal, boolean given) implements Command {}

    private record CodeMissing(Throwable failure) implements Command {}

    private record Retry(Duration pause) implements Command {}

    private record Review(Duration pause) implements Command {}

    private record Reviewed(Duration pause, boolean moreRouters) implements Command {}

    /** Binds that are under way go on in each of these states. */
    private enum State {
        /** No retry is scheduled. */
        ACTIVE,
        /** A retry is scheduled, after a pause that grows. */
        BACKING_OFF,
        /** A retry is scheduled, because the first refusal may have come before the router had the policy. That is no failure yet. */
        AWAITING_POLICY,
        /** Nothing is hosted any more. */
        ENDED
    }

    /** @param confirmed false once these terms were used again, so that a controller must confirm them */
    private record ProvenTerms(Terms terms, boolean confirmed) {}

    private final TimerScheduler<Command> timers;
    private final BindCalls.Login login;
    private final BindCalls calls;
    private final HostedService hosted;
    private final String service;
    private final RouterListeners listeners;
    private final Backoff retries;

    /** A router that has just started refuses binds for a moment. The pauses that grew while it was away do not fit that. */
    private final Backoff refusals;

    /** The pauses between reviews while there are too few routers. Most routers that restart return soon. */
    private final Backoff searches = new Backoff(
            Backoff.Policy.doubling(Duration.ofSeconds(1), REVIEW_EVERY).with(Backoff.Jitter.SHORTEN));

    private final LogOnce retryWarning = new LogOnce();
    private final Runnable stopWatchingPaths;
    private final Set<Experience> experience = EnumSet.noneOf(Experience.class);
    private State state = State.ACTIVE;
    private BindOptions options;

    /** What the last successful bind used; null after a refusal. */
    private @Nullable ProvenTerms proven;

    /** What earlier rounds have shown. */
    private enum Experience {
        WAS_BOUND,
        WAS_DENIED,
        /** A bind without a service session was refused for a reason that a session may cure. */
        NEEDS_SESSION,
        /** The application has had no one-time password since the last successful bind. */
        LACKS_CODE
    }

    private Hosting(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            BindCalls.Login login,
            Backoff.Policy retries,
            HostedService hosted,
            BindOptions options,
            Consumer<DialRequest> onDial) {
        super(context);
        this.timers = timers;
        this.login = login;
        this.calls = new BindCalls(login, hosted, onDial);
        this.hosted = hosted;
        this.service = hosted.service();
        this.options = options;
        this.listeners = new RouterListeners(options.maxRouters());
        this.retries = new Backoff(retries);
        this.refusals = new Backoff(retries);
        ActorRef<Command> self = context.getSelf();
        this.stopWatchingPaths = login.channels().listen(new PathListener() {
            @Override
            public void onHostingAgain(String router) {
                self.tell(new PathChanged());
            }

            @Override
            public void onNewSession(String identityId) {
                self.tell(new NewSession(identityId));
            }
        });
    }

    static Behavior<Command> create(
            BindCalls.Login login,
            Backoff.Policy retries,
            HostedService hosted,
            BindOptions options,
            Consumer<DialRequest> onDial) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers ->
                new Hosting(context, timers, login, retries, hosted, options, onDial).round(ROUTER_LIST_AGE)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Prepared.class, prepared -> onPrepared(prepared.terms()))
                .onMessage(NotPrepared.class, this::onNotPrepared)
                .onMessage(PathChanged.class, _ -> onPathChanged())
                .onMessage(NewSession.class, this::onNewSession)
                .onMessage(Rebind.class, this::onRebind)
                .onMessage(Bound.class, this::onBound)
                .onMessage(NotBound.class, this::onNotBound)
                .onMessage(Outdated.class, this::onOutdated)
                .onMessage(Lost.class, this::onLost)
                .onMessage(CodeAsked.class, this::onCodeAsked)
                .onMessage(CodeMissing.class, this::onCodeMissing)
                .onMessage(Retry.class, this::onRetry)
                .onMessage(Review.class, this::onReview)
                .onMessage(Reviewed.class, this::onReviewed)
                .onMessage(Update.class, this::onUpdate)
                .onMessage(ReportHealth.class, this::onReportHealth)
                .onMessage(Unbind.class, _ -> end(null))
                .onSignal(PostStop.class, _ -> onStop())
                .build();
    }

    /** @param age of the oldest list of the identity's routers that is good enough */
    private Behavior<Command> round(Duration age) {
        listeners.beginRound();
        getContext()
                .pipeToSelf(
                        calls.terms(experience.contains(Experience.NEEDS_SESSION), age),
                        (terms, failure) -> failure == null
                                ? new Prepared(terms)
                                : new NotPrepared(ZitiException.unwrapped(failure)));
        return this;
    }

    /** A round that the application did not ask for. */
    private Behavior<Command> nextRound(Duration pause) {
        return login.sessions().refusal().map(this::failed).orElseGet(() -> round(pause.dividedBy(4)));
    }

    private Behavior<Command> onPrepared(Terms terms) {
        listeners.keepOnly(terms.detail());
        hosted.boundAt(listeners.routers());
        List<EdgeRouterDetail> routers = listeners.take(terms.session().edgeRouters(), _ -> true);
        if (routers.isEmpty() && listeners.routers().isEmpty()) {
            login.catalog().forget(terms.detail(), ServiceSession.Type.BIND);
            return failed(new ZitiException(
                    ZitiException.Kind.NO_ROUTER,
                    "service '" + service + "': no edge router with a tls address to bind to"));
        }
        return bind(terms, routers);
    }

    private Behavior<Command> onNotPrepared(NotPrepared outcome) {
        login.catalog().forget(service);
        return outcome.failure() instanceof BindCalls.NoSession refusal
                ? askForCode(refusal.detail, Objects.requireNonNull(refusal.getCause()))
                : failed(outcome.failure());
    }

    private void resetPauses() {
        retries.reset();
        refusals.reset();
    }

    private Behavior<Command> onPathChanged() {
        if (state == State.BACKING_OFF) {
            resetPauses();
            retryAfter(State.BACKING_OFF, retries.next());
        }
        return rebind();
    }

    /** Binds at once, without a pause and without a controller. */
    private Behavior<Command> rebind() {
        if (proven != null && login.sessions().refusal().isEmpty()) {
            Terms last = proven.terms();
            ActorRef<Command> self = getContext().getSelf();
            // Without an API session, the next retry or review tries again.
            login.sessions().session().thenAccept(current -> self.tell(new Rebind(last, current)));
        }
        return this;
    }

    private Behavior<Command> onRebind(Rebind rebind) {
        Terms last = rebind.last();
        if (!rebind.current().id().equals(last.session().apiSession().id())) {
            return round(ROUTER_LIST_AGE);
        }
        Terms terms = new Terms(last.detail(), last.session().with(rebind.current()));
        listeners.beginRound();
        List<EdgeRouterDetail> routers = listeners.take(
                terms.session().edgeRouters(), router -> login.channels().hostsAt(rebind.current(), router));
        if (!routers.isEmpty()) {
            proven = new ProvenTerms(last, false);
        }
        return bind(terms, routers);
    }

    private Behavior<Command> bind(Terms terms, List<EdgeRouterDetail> routers) {
        BindOptions asked = options;
        for (EdgeRouterDetail router : routers) {
            getContext()
                    .pipeToSelf(
                            calls.bind(terms, router, asked),
                            (listener, failure) -> failure == null
                                    ? new Bound(terms, router, listener, asked)
                                    : new NotBound(terms, router, ZitiException.unwrapped(failure)));
        }
        return this;
    }

    private Behavior<Command> onBound(Bound bound) {
        RouterBinding listener = bound.listener();
        String router = bound.router().name();
        boolean unconfirmed = proven != null && !proven.confirmed();
        proven = new ProvenTerms(bound.terms(), true);
        listeners.add(bound.router(), listener);
        hosted.boundAt(listeners.routers());
        if (!bound.options().equals(options)) {
            listener.update(options);
        }
        resetPauses();
        experience.remove(Experience.LACKS_CODE);
        LogLine.debug(LOG)
                .serviceName(service)
                .routerName(router)
                .log("service {} is bound at router {}", service, router);
        if (retryWarning.clear()) {
            LogLine.info(LOG)
                    .serviceName(service)
                    .routerName(router)
                    .log("service '{}' is hosted through router '{}'", service, router);
        }
        if (experience.add(Experience.WAS_BOUND)) {
            tellApplication(hosted::firstBound);
            scheduleReview();
        }
        getContext().pipeToSelf(listener.outdated(), (_, _) -> new Outdated(listener));
        getContext().pipeToSelf(listener.ended(), (reason, _) -> new Lost(bound.terms(), listener, reason));
        if (!unconfirmed) {
            return this;
        }
        login.catalog().forgetUnlessFollowed(service);
        return nextRound(ROUTER_LIST_AGE);
    }

    private Behavior<Command> onNotBound(NotBound outcome) {
        listeners.failed(outcome.router());
        // A refusal with a code is about the service or this identity, so the other routers would refuse as well.
        List<EdgeRouterDetail> others = code(outcome.failure()).isPresent()
                ? List.of()
                : listeners.takeUntried(outcome.terms().session().edgeRouters());
        if (others.isEmpty()) {
            return refused(outcome.terms(), outcome.failure());
        }
        LogLine.debug(LOG).serviceName(service).log("{}; trying another router", Cause.text(outcome.failure()));
        return bind(outcome.terms(), others);
    }

    private Behavior<Command> onOutdated(Outdated outdated) {
        if (!listeners.retire(outdated.listener())) {
            return this;
        }
        searchAnew();
        return rebind();
    }

    /** An application that has joined again has a new identity. The former one will expire, and must not take the last listener with it. */
    private Behavior<Command> onNewSession(NewSession session) {
        List<RouterBinding> former = listeners.bound().stream()
                .filter(listener -> !listener.identityId().equals(session.identityId()))
                .toList();
        if (former.isEmpty()) {
            return this;
        }
        former.forEach(listeners::retire);
        searchAnew();
        return round(ROUTER_LIST_AGE);
    }

    private Behavior<Command> onLost(Lost lost) {
        if (!listeners.forget(lost.listener())) {
            return this;
        }
        LogLine.debug(LOG).serviceName(service).log("{}; rebinding", Cause.text(lost.reason()));
        searchAnew();
        return refused(lost.terms(), lost.reason());
    }

    private Behavior<Command> refused(Terms terms, Throwable failure) {
        if (code(failure).isPresent()) {
            proven = null;
        }
        // The router may return under another address, and the session may be gone. So ask the controller again.
        login.catalog().forget(terms.detail(), ServiceSession.Type.BIND);
        login.posture().forget();
        if (has(failure, EdgeErrorCode.INVALID_API_SESSION)) {
            login.sessions().invalidate(terms.session().apiSession());
        }
        if (!terms.session().isIssued()
                && (has(failure, EdgeErrorCode.INVALID_SESSION)
                        || has(failure, EdgeErrorCode.INVALID_EDGE_ROUTER_FOR_SESSION))) {
            // The controller is OpenZiti's, or the service no longer allows all routers.
            experience.add(Experience.NEEDS_SESSION);
            return nextRound(Duration.ZERO);
        }
        return askForCode(terms.detail(), failure);
    }

    private static Optional<EdgeErrorCode> code(Throwable failure) {
        return failure instanceof ZitiException refusal ? refusal.code() : Optional.empty();
    }

    private static boolean has(Throwable failure, EdgeErrorCode code) {
        return code(failure).equals(Optional.of(code));
    }

    /** Asks the application for a one-time password if the service wants one, but not again when it has none. */
    private Behavior<Command> askForCode(ServiceDetail detail, Throwable refusal) {
        if (experience.contains(Experience.LACKS_CODE)) {
            return failed(refusal);
        }
        getContext()
                .pipeToSelf(
                        login.posture().refused(detail, refusal),
                        (given, missing) -> missing == null
                                ? new CodeAsked(refusal, given)
                                : new CodeMissing(ZitiException.unwrapped(missing)));
        return this;
    }

    private Behavior<Command> onCodeAsked(CodeAsked asked) {
        if (asked.given()) {
            return round(ROUTER_LIST_AGE);
        }
        boolean firstDenial =
                has(asked.refusal(), EdgeErrorCode.ACCESS_DENIED) && experience.add(Experience.WAS_DENIED);
        return firstDenial && state == State.ACTIVE
                ? retryAfter(State.AWAITING_POLICY, POLICY_DELAY)
                : failed(asked.refusal());
    }

    private Behavior<Command> onCodeMissing(CodeMissing missing) {
        experience.add(Experience.LACKS_CODE);
        return failed(missing.failure());
    }

    private Behavior<Command> failed(Throwable failure) {
        if (login.channels().isClosed()) {
            return end(null);
        }
        boolean hostedNowhere =
                listeners.routers().isEmpty() && !listeners.isBinding() && state != State.AWAITING_POLICY;
        if (hostedNowhere && !experience.contains(Experience.WAS_BOUND) && !options.keepsTrying()) {
            return end(failure);
        }
        if (state != State.ACTIVE) {
            return this;
        }
        if (hostedNowhere) {
            login.channels().keepRecovering();
            retryWarning.log(
                    LogLine.warn(LOG).serviceName(service)::log,
                    "service '" + service + "' is not hosted, retrying: " + Explanation.of(failure));
        }
        return retryAfter(State.BACKING_OFF, (code(failure).isPresent() ? refusals : retries).next());
    }

    private Behavior<Command> retryAfter(State waiting, Duration pause) {
        state = waiting;
        timers.startSingleTimer(Retry.class, new Retry(pause), pause);
        return this;
    }

    private Behavior<Command> onRetry(Retry retry) {
        state = State.ACTIVE;
        return nextRound(retry.pause());
    }

    private void searchAnew() {
        hosted.boundAt(listeners.routers());
        searches.reset();
        scheduleReview();
    }

    /** A review looks for changes that are not announced, such as a recreated service, or a router that is new or has returned. */
    private void scheduleReview() {
        Duration pause = listeners.areEnough()
                ? REVIEW_EVERY.plusMillis(ThreadLocalRandom.current().nextLong(REVIEW_EVERY.toMillis() / 5))
                : searches.next();
        timers.startSingleTimer(Review.class, new Review(pause), pause);
    }

    private Behavior<Command> onReview(Review review) {
        scheduleReview();
        boolean enough = listeners.areEnough();
        if (isSettled() && enough && listeners.isAtTrustedRouter()) {
            return onReviewed(new Reviewed(review.pause(), false));
        }
        if (isSettled()) {
            List<String> present = listeners.routers();
            getContext()
                    .pipeToSelf(
                            calls.mayHaveRouter(
                                    router -> !present.contains(router.name()) && (!enough || router.trusted()),
                                    review.pause().dividedBy(4)),
                            (more, _) -> new Reviewed(review.pause(), more));
        }
        return this;
    }

    private Behavior<Command> onReviewed(Reviewed reviewed) {
        if (reviewed.moreRouters()) {
            // A new session comes with a new list of routers.
            login.catalog().forgetSessions(service);
        }
        login.catalog().forgetUnlessFollowed(service);
        return isSettled() ? nextRound(reviewed.pause()) : this;
    }

    private boolean isSettled() {
        return state == State.ACTIVE && !listeners.isBinding();
    }

    private Behavior<Command> onUpdate(Update update) {
        BindOptions wanted = options.withCost(update.cost()).withPrecedence(update.precedence());
        if (!wanted.equals(options)) {
            options = wanted;
            listeners.bound().forEach(listener -> listener.update(wanted));
        }
        return this;
    }

    private Behavior<Command> onReportHealth(ReportHealth health) {
        listeners.bound().forEach(listener -> listener.reportHealth(health.passed()));
        return this;
    }

    private Behavior<Command> end(@Nullable Throwable failure) {
        release();
        tellApplication(() -> hosted.ended(failure));
        return ended();
    }

    /** The last state. It takes back the binds that were under way. */
    private Behavior<Command> ended() {
        if (!listeners.isBinding()) {
            return Behaviors.stopped();
        }
        return Behaviors.receive(Command.class)
                .onMessage(Bound.class, late -> {
                    listeners.add(late.router(), late.listener());
                    listeners.unbindAll();
                    return ended();
                })
                .onMessage(NotBound.class, late -> {
                    listeners.failed(late.router());
                    return ended();
                })
                .onAnyMessage(_ -> Behaviors.same())
                .build();
    }

    /** The actor system has stopped, or a handler has thrown. */
    private Behavior<Command> onStop() {
        if (state != State.ENDED) {
            release();
            hosted.ended(null);
        }
        return this;
    }

    private void release() {
        state = State.ENDED;
        timers.cancelAll();
        stopWatchingPaths.run();
        listeners.unbindAll();
        hosted.boundAt(List.of());
    }

    /** The application's code may block, or wait for this actor. */
    private void tellApplication(Runnable news) {
        getContext().getExecutionContext().execute(news);
    }
}
