package io.zitipekko.actors.controller.fabric.circuit;

import com.google.protobuf.InvalidProtocolBufferException;
import io.opentelemetry.api.trace.SpanKind;
import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitAdmission;
import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitDial;
import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitFailure;
import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitReply;
import io.zitipekko.actors.controller.fabric.circuit.dial.DialRequest;
import io.zitipekko.actors.controller.fabric.circuit.dial.DirectVerdict;
import io.zitipekko.actors.controller.fabric.circuit.dial.ResumeRouting;
import io.zitipekko.actors.controller.fabric.circuit.dial.RoutePlan;
import io.zitipekko.actors.controller.fabric.circuit.dial.TerminatorSelection;
import io.zitipekko.actors.controller.fabric.path.Path;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.controller.status.CircuitSockets;
import io.zitipekko.actors.controller.status.CircuitStatus;
import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.policy.verdict.SessionOrigin;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.control.RouteResult;
import io.zitipekko.transport.control.proto.Route;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.trace.Span;
import io.zitipekko.transport.trace.TraceHeader;
import io.zitipekko.transport.verified.Verification;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.PathNotice;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A circuit, from its request to its removal. {@link CircuitStarter} starts this actor for each request. It checks the
 * dialer's rights, routes over all hops in parallel, if necessary again, and answers. Then {@link OpenCircuit} takes
 * over. A dial writes nothing to disk. If this actor fails, it stops and {@link Circuits} unroutes the circuit. If the node
 * stops, circuits stay routed and continue without a controller.
 */
public final class CircuitActor extends AbstractBehavior<CircuitActor.Command> {
    // The context's own logger is searched for each actor, and there is one for each circuit.
    private static final Logger LOG = LoggerFactory.getLogger(CircuitActor.class);

    /** The events of a circuit. */
    public sealed interface Command {}

    /** A router's answer to a Route. */
    public record Routed(RouterId from, RouteResult result) implements Command {}

    /** A link is no longer usable. */
    public record LinkLost(LinkId link) implements Command {}

    /** A router on the path cannot forward. */
    public record ForwardFault(RouterId from) implements Command {}

    /**
     * A router reports that its end of the circuit has closed.
     *
     * @param lifetime how long the router had the circuit until then; zero if it does not tell
     */
    public record EndClosed(RouterId from, Duration lifetime) implements Command {}

    /** A router reports that the host has refused the dial inside the handshake of a verified connection. */
    public record HostRefused(RouterId from, String reason) implements Command {}

    /** An inspection shows that a router has lost the circuit or one of its ends. It does not show when. */
    record FoundClosed(String reason, boolean now) implements Command {}

    /** A router reports how long the circuit has been idle there. */
    public record Idle(RouterId from, Duration idle) implements Command {}

    /**
     * Ends the circuit.
     *
     * @param now drops buffered data
     * @param notice why its connection must not resume; null if it may
     */
    public record Remove(
            boolean now, String reason, @Nullable PathNotice notice, Optional<ActorRef<Done>> replyTo)
            implements Command {
        /** Ends its connection too. */
        public Remove(boolean now, String reason, Optional<ActorRef<Done>> replyTo) {
            this(now, reason, PathNotice.ENDED, replyTo);
        }

        /** Its connection may resume over other routers. */
        static Remove ofPath(String reason) {
            return new Remove(true, reason, null, Optional.empty());
        }

        static Remove ofAccess(CircuitAccess.Loss loss) {
            return loss.ofRouter()
                    ? ofPath(loss.reason())
                    : new Remove(true, loss.reason(), PathNotice.ACCESS_LOST, Optional.empty());
        }
    }

    /** Moves the circuit to a cheaper path. */
    record Move(Path path) implements Command {}

    /** Sends the routes of an adopted circuit, so that its routers report to this controller. */
    record TakeOver() implements Command {}

    /** Another controller has adopted the circuit. */
    record Forget() implements Command {}

    /** Tries again to find a path around a lost link. */
    record RetryReroute() implements Command {}

    record TimedOut(int attempt) implements Command {}

    /** An attempt takes long, so its routers may be frozen. */
    record Slow(int attempt, Duration after) implements Command {}

    /** Retries the admission, or the search for a terminator and a path. */
    private record Retry() implements Command {}

    private static final String TIMER = "attempt";

    /** A service may have thousands of stale terminators, and one dial must not try them all. */
    private static final int MAX_EXTRA_ATTEMPTS = 8;

    private final CircuitContext state;
    private final OpeningCircuits opening;
    private final TimerScheduler<Command> timers;
    private final DialRequest request;
    private final CircuitDial dial;
    private final CircuitId id;
    private final CircuitTable.Entry entry;
    private final ActorRef<CircuitStarter.Command> parent;
    private final Span span;

    /** The state of the model that has last allowed the dialer. */
    private final ModelView checkedBy;
    /** Routers that have, or may have, routes of an abandoned attempt. */
    private final Set<RouterId> staleRoutes = new HashSet<>();
    /** Terminators that their routers did not know, or whose routers were silent or too busy. */
    private final Set<TerminatorId> avoided = new HashSet<>();
    /** Routers of hosts that did not answer, or were too busy to dial. */
    private final Set<RouterId> unable = new HashSet<>();

    private int attempt;
    private int extraAttempts;
    private @Nullable RoutePlan plan;
    private Optional<SessionOrigin> hostedBy = Optional.empty();
    private PeerData strategyData = PeerData.EMPTY;
    private PeerData egressData = PeerData.EMPTY;
    private CircuitSockets sockets = CircuitSockets.UNKNOWN;
    private Map<String, String> tags;
    private long cost;
    private final Set<RouterId> awaited = new HashSet<>();
    private final Set<RouterId> routed = new HashSet<>();

    static Behavior<Command> create(
            CircuitContext state,
            OpeningCircuits opening,
            ActorRef<CircuitStarter.Command> parent,
            DialRequest request) {
        ConnectedRouter ingress = request.router();
        return Behaviors.setup(context -> {
            CircuitAdmission.Verdict verdict;
            ModelView admittedBy = state.model().view();
            try {
                verdict = opening.admit(context.getSelf().unsafeUpcast(), ingress.id(), request.message());
            } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
                LogLine.debug(LOG)
                        .router(ingress.id())
                        .log("circuit request of {} cannot be decoded: {}", ingress, Cause.text(e));
                return Behaviors.stopped();
            }
            if (verdict instanceof CircuitAdmission.Refused refused) {
                Optional<Duration> delay = request.retryAdmission(refused);
                if (delay.isPresent()) {
                    return Behaviors.withTimers(timers -> {
                        timers.startSingleTimer(new Retry(), delay.get());
                        return Behaviors.receiveMessage(_ -> create(state, opening, parent, request));
                    });
                }
                LogLine.debug(LOG)
                        .about(refused.parties())
                        .router(ingress.id())
                        .log("circuit request from {} refused: {}", ingress, refused.text());
                request.refuse(refused);
                state.events()
                        .publish(ingress.refusal(state.now(), PolicyType.DIAL, refused.parties(), refused.text()));
                return Behaviors.stopped();
            }
            CircuitDial dial = ((CircuitAdmission.Admitted) verdict).dial();
            CircuitId id = dial.requestedId()
                    .orElseGet(() -> new CircuitId(UUID.randomUUID().toString()));
            CircuitTable.Entry entry = new CircuitTable.Entry(context.getSelf(), ingress.id(), dial, 0);
            if (!state.circuits().reserve(id, entry)) {
                request.refuse(EdgeErrorCode.INTERNAL, RetryHint.DEFAULT, "circuit id " + id + " is in use");
                return Behaviors.stopped();
            }
            // Check again: the right may have been revoked before this circuit was registered. Dials without a session
            // always need this check, because their admission ignores whether the router's identity is disabled.
            ModelView now = state.model().view();
            Optional<String> lost = now == admittedBy && dial.access().isPresent()
                    ? Optional.empty()
                    : CircuitAccess.lost(entry, now, state.now()).map(CircuitAccess.Loss::reason);
            if (lost.isPresent()) {
                state.circuits().release(id, entry);
                state.events().publish(ingress.refusal(state.now(), PolicyType.DIAL, dial.parties(), lost.get()));
                request.refuse(EdgeErrorCode.ACCESS_DENIED, RetryHint.START_OVER, lost.get());
                return Behaviors.stopped();
            }
            return Behaviors.withTimers(timers ->
                    new CircuitActor(context, timers, state, opening, parent, request, dial, id, entry, now).begin());
        });
    }

    private CircuitActor(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            CircuitContext state,
            OpeningCircuits opening,
            ActorRef<CircuitStarter.Command> parent,
            DialRequest request,
            CircuitDial dial,
            CircuitId id,
            CircuitTable.Entry entry,
            ModelView checkedBy) {
        super(context);
        this.checkedBy = checkedBy;
        this.state = state;
        this.opening = opening;
        this.timers = timers;
        this.parent = parent;
        this.request = request;
        this.dial = dial;
        this.id = id;
        this.entry = entry;
        this.tags = dial.tags();
        this.span = state.tracer()
                .start("create circuit", SpanKind.SERVER, TraceHeader.of(dial.clientData()))
                .with("ziti.circuit", id.value())
                .with("ziti.service", dial.service().name());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Routed.class, this::routed)
                .onMessage(TimedOut.class, this::timedOut)
                .onMessage(Slow.class, this::slow)
                .onMessage(Retry.class, _ -> attempt(attempt))
                .onMessage(LinkLost.class, this::linkLost)
                .onMessage(Remove.class, this::remove)
                .onMessage(EndClosed.class, this::endClosed)
                // A circuit that is not open yet carries no data, so there is nothing to reroute.
                .onMessage(ForwardFault.class, _ -> this)
                .onMessage(Idle.class, _ -> this)
                .onMessage(HostRefused.class, _ -> this)
                .onMessage(Move.class, _ -> this)
                .onMessage(Forget.class, _ -> this)
                .build();
    }

    private Behavior<Command> begin() {
        if (state.settings().network().createCircuitRetries() == 0) {
            return fail(new CircuitFailure(CircuitFailure.Cause.NO_PATH, "createCircuitRetries is 0"));
        }
        return attempt(0);
    }

    private Behavior<Command> attempt(int number) {
        attempt = number;
        awaited.clear();
        routed.clear();
        egressData = PeerData.EMPTY;
        plan = null;
        tags = dial.tags();
        TerminatorSelection.Outcome outcome = select();
        if (outcome instanceof TerminatorSelection.None none) {
            Optional<Duration> delay = request.retrySelection();
            if (delay.isPresent()) {
                timers.startSingleTimer(TIMER, new Retry(), delay.get());
                return this;
            }
            return fail(none.failure());
        }
        TerminatorSelection.Chosen chosen = (TerminatorSelection.Chosen) outcome;
        plan = RoutePlan.fresh(id, chosen.path(), chosen.terminator());
        strategyData = chosen.peerData();
        cost = chosen.cost();
        Terminator terminator = plan.terminator();
        // The terminator may be gone when the circuit is open. Its host's sessions must still count then.
        hostedBy = state.terminators().hostedBy(terminator.id());
        tags = dial.tags(terminator);
        // Each attempt has its own time. Otherwise a silent router would use up that of the next one.
        Duration timeout = state.settings().network().routeTimeout();
        ModelView view = state.model().view();
        Optional<RouterStatus> last = state.routers().get(terminator.routerId()).map(ConnectedRouter::status);
        PeerData toHost = dial.protection().vouches(view, dial.identity(), terminator, last)
                ? dial.vouched(dial.clientData(), view, terminator, state.vouchers())
                : dial.toHost(view, terminator);
        Map<RouterId, Route> routes = plan.creation(
                attempt,
                timeout,
                TraceHeader.below(span, withOwnWords(toHost)),
                dial.routeTags(terminator, view),
                dial.logFields(id, attempt));
        awaited.addAll(routes.keySet());
        Duration slowAfter = beyondIngress()
                .map(ConnectedRouter::askForSignOfLife)
                .max(Comparator.naturalOrder())
                .orElse(timeout);
        if (timeout.compareTo(slowAfter) > 0) {
            timers.startSingleTimer(TIMER, new Slow(attempt, slowAfter), slowAfter);
        } else {
            timers.startSingleTimer(TIMER, new TimedOut(attempt), timeout);
        }
        for (Map.Entry<RouterId, Route> route : routes.entrySet()) {
            boolean sent = state.routers()
                    .get(route.getKey())
                    .map(r -> r.send(Lane.HIGH, ControlContentType.ROUTE, route.getValue()))
                    .orElse(false);
            if (!sent) {
                return attemptFailed(
                        route.getKey(),
                        new CircuitFailure(CircuitFailure.Cause.ROUTER_ERR_GENERIC, "router is no longer connected"));
            }
        }
        return this;
    }

    /** Adds what only a controller may tell an end. */
    private PeerData withOwnWords(PeerData ofOtherEnd) {
        ModelView view = state.model().view();
        PeerData resumable = ResumeRouting.withTarget(ofOtherEnd, dial, plan().terminator());
        return DirectVerdict.in(resumable, view, state.routers(), dial, plan());
    }

    private Behavior<Command> routed(Routed message) {
        RouteResult result = message.result();
        if (result.attempt() != attempt) {
            // This late answer belongs to an abandoned attempt. Its routes are removed when the result is known.
            if (result.success()) {
                staleRoutes.add(message.from());
            }
            return this;
        }
        if (!awaited.remove(message.from())) {
            return this;
        }
        if (!result.success()) {
            invalidTerminator(message.from(), result);
            CircuitFailure.Cause cause = CircuitFailure.Cause.of(result.errorCode());
            return attemptFailed(message.from(), new CircuitFailure(cause, result.error()));
        }
        routed.add(message.from());
        if (message.from().equals(plan().path().egress())) {
            sockets = CircuitSockets.of(dial.clientData(), result.peerData());
            egressData = result.peerData()
                    .without(
                            ControlHeader.TERMINATOR_LOCAL_ADDRESS,
                            ControlHeader.TERMINATOR_REMOTE_ADDRESS,
                            ControlHeader.INITIATOR_LOCAL_ADDRESS,
                            ControlHeader.INITIATOR_REMOTE_ADDRESS);
        }
        return awaited.isEmpty() ? opened() : this;
    }

    private RoutePlan plan() {
        return Objects.requireNonNull(plan);
    }

    private void invalidTerminator(RouterId from, RouteResult result) {
        Terminator terminator = plan().terminator();
        if (from.equals(terminator.routerId()) && result.errorCode() == RouteErrorCode.INVALID_TERMINATOR) {
            avoided.add(terminator.id());
            parent.tell(new CircuitStarter.TerminatorInvalid(terminator.id()));
            // A host unbinds at all its routers at once, so its terminators could use up the attempts.
            if (extraAttempts < MAX_EXTRA_ATTEMPTS
                    && select() instanceof TerminatorSelection.Chosen other
                    && !avoided.contains(other.terminator().id())) {
                extraAttempts++;
            }
        }
    }

    private TerminatorSelection.Outcome select() {
        return TerminatorSelection.select(state, entry.ingress(), dial, avoided, unable);
    }

    private boolean hasAnotherAttempt() {
        return attempt + 1 < state.settings().network().createCircuitRetries() + extraAttempts;
    }

    private Stream<ConnectedRouter> beyondIngress() {
        return plan().path().nodes().stream().skip(1).flatMap(router -> state.routers().get(router).stream());
    }

    /** Gives up a frozen router early, if the host can be reached without it. */
    private Behavior<Command> slow(Slow slow) {
        if (slow.attempt() != attempt || plan == null) {
            return this;
        }
        List<RouterId> frozen = beyondIngress()
                .filter(router -> router.isQuietFor(slow.after()))
                .map(ConnectedRouter::id)
                .toList();
        if (hasAnotherAttempt()
                && !frozen.isEmpty()
                && select() instanceof TerminatorSelection.Chosen other
                && Collections.disjoint(other.path().nodes(), frozen)) {
            return timedOut(new TimedOut(attempt));
        }
        timers.startSingleTimer(
                TIMER,
                new TimedOut(attempt),
                state.settings().network().routeTimeout().minus(slow.after()));
        return this;
    }

    private Behavior<Command> timedOut(TimedOut timeout) {
        if (timeout.attempt() != attempt || plan == null) {
            return this;
        }
        RouterId late = awaited.contains(plan().path().egress())
                ? plan().path().egress()
                : awaited.iterator().next();
        return attemptFailed(
                late, new CircuitFailure(CircuitFailure.Cause.ROUTER_RESPONSE_TIMEOUT, "timeout waiting for router"));
    }

    private Behavior<Command> linkLost(LinkLost lost) {
        return plan != null && plan.path().uses(lost.link())
                ? attemptFailed(
                        plan().path().ingress(),
                        new CircuitFailure(
                                CircuitFailure.Cause.ROUTER_ERR_INVALID_LINK_DESTINATION,
                                "link " + lost.link() + " was lost"))
                : this;
    }

    private Behavior<Command> attemptFailed(RouterId router, CircuitFailure failure) {
        Terminator terminator = plan().terminator();
        boolean timedOut = failure.cause() == CircuitFailure.Cause.ROUTER_RESPONSE_TIMEOUT;
        if (timedOut || router.equals(terminator.routerId())) {
            state.dialCosts().dialFailed(terminator.id());
        }
        boolean busy = failure.cause() == CircuitFailure.Cause.ROUTER_ERR_RESOURCES_NOT_AVAILABLE;
        // The host may be out of this router's reach only.
        boolean silentHost = failure.cause() == CircuitFailure.Cause.ROUTER_ERR_DIAL_TIMED_OUT;
        if (silentHost) {
            avoided.add(terminator.id());
        }
        if ((timedOut || busy) && router.equals(terminator.routerId())) {
            avoided.add(terminator.id());
            unable.add(router);
        }
        abandonAttempt();
        if (hasAnotherAttempt()) {
            publish(failure, true);
            return attempt(attempt + 1);
        }
        int attempts = state.settings().network().createCircuitRetries();
        return fail(new CircuitFailure(
                failure.cause(),
                "exceeded maximum [" + attempts + "] retries creating circuit [c/" + id
                        + "] (error creating route for [s/" + dial.service().id() + "] on [r/" + router + "] ("
                        + failure.text() + "))"));
    }

    /**
     * Includes routers that have not answered yet. Their answers could arrive after this actor has stopped, and their
     * routes would stay.
     */
    private void abandonAttempt() {
        staleRoutes.addAll(routed);
        staleRoutes.addAll(awaited);
    }

    private Behavior<Command> fail(CircuitFailure failure) {
        return fail(EdgeErrorCode.INTERNAL, RetryHint.DEFAULT, failure);
    }

    private Behavior<Command> fail(EdgeErrorCode code, RetryHint hint, CircuitFailure failure) {
        abandonAttempt();
        span.end(failure.text());
        staleRoutes.forEach(r -> state.unroutes().unroute(r, id, true));
        state.circuits().release(id, entry);
        request.fail(id, code, hint, failure);
        publish(failure, false);
        LogLine.debug(LOG)
                .circuit(id)
                .about(dial)
                .router(request.router().id())
                .log("circuit {} failed: {}", id, failure.text());
        return Behaviors.stopped();
    }

    /** Each attempt has an event, because the next one may fail for another reason or reach another host. */
    private void publish(CircuitFailure failure, boolean triedAgain) {
        state.events()
                .publish(CircuitEvents.failed(
                        state.now(), id, dial, plan, failure, tags, cost, request.elapsed(), triedAgain));
    }

    private Behavior<Command> opened() {
        timers.cancel(TIMER);
        Terminator terminator = plan().terminator();
        ModelView decidedBy = state.model().view();
        PeerData peerData = withOwnWords(
                PeerData.ofBytes(terminator.peerData()).merge(strategyData).merge(egressData));
        Optional<String> problem =
                dial.hostProblem(decidedBy, peerData).or(() -> dial.missingProof(decidedBy, terminator, peerData));
        if (problem.isPresent()) {
            return fail(
                    EdgeErrorCode.ENCRYPTION_DATA_MISSING,
                    RetryHint.START_OVER,
                    new CircuitFailure(
                            CircuitFailure.Cause.ENCRYPTION_DATA_MISSING,
                            "service '" + dial.service().name() + "' " + problem.get()));
        }
        Message answer;
        try {
            answer = CircuitReply.success(
                    request.message(), id.value(), plan().ingressAddress(), dial.toDialer(peerData), tags);
        } catch (IllegalArgumentException e) {
            return fail(new CircuitFailure(
                    CircuitFailure.Cause.ROUTER_ERR_GENERIC,
                    "the host's peer data cannot be forwarded: " + e.getMessage()));
        }
        staleRoutes.removeAll(plan().path().nodes());
        staleRoutes.forEach(r -> state.unroutes().unroute(r, id, true));
        Instant now = state.now();
        tags = new HashMap<>(tags);
        ResumeRouting.tag(tags, dial, peerData);
        if (Verification.isOffered(dial.clientData()) && Verification.isAnswered(peerData)) {
            tags.put(CircuitStatus.VERIFIED, "true");
        }
        if (tags.containsKey(CircuitStatus.VERIFIED) && peerData.allowsDirectPath()) {
            tags.put(CircuitStatus.MAY_GO_DIRECT, "true");
        }
        CircuitStatus status = new CircuitStatus(
                id,
                dial.clientId(),
                dial.service().id(),
                terminator.id(),
                plan().path().nodes(),
                plan().path().links(),
                now,
                now,
                tags,
                sockets);
        state.circuits().opened(entry, status, new CircuitTable.Ends(plan(), hostedBy));
        state.dialCosts().dialSucceeded(terminator.id());
        state.dialCosts().circuitOpened(terminator.id());
        parent.tell(new CircuitStarter.Opened(getContext().getSelf()));
        span.end();
        Behavior<Command> open = new OpenCircuit(getContext(), state, timers, entry, dial, plan(), status);
        LogLine.debug(LOG)
                .circuit(id)
                .about(dial)
                .router(request.router().id())
                .log("circuit {} created over routers {}", id, status.nodes());
        state.events().publish(CircuitEvents.created(now, status, dial, plan(), cost, request.elapsed()));
        ModelView view = state.model().view();
        (view == checkedBy ? CircuitAccess.hostLost(entry, view, now) : CircuitAccess.lost(entry, view, now))
                .ifPresent(reason -> getContext().getSelf().tell(Remove.ofAccess(reason)));
        if (!request.reply(answer)) {
            // The requesting router has disconnected, so nobody would ever close the circuit.
            getContext().getSelf().tell(Remove.ofPath("the requesting router disconnected"));
        }
        if (view != decidedBy) {
            new DirectWithdrawals(state, view).check(status);
        }
        return open;
    }

    private Behavior<Command> remove(Remove remove) {
        remove.replyTo().ifPresent(r -> r.tell(Done.getInstance()));
        if (plan != null) {
            staleRoutes.addAll(plan.path().nodes());
        }
        CircuitFailure failure = new CircuitFailure(CircuitFailure.Cause.ROUTER_ERR_GENERIC, remove.reason());
        // SDKs retry by the code, so a dial that has lost its session or its right gets the code of a later dial.
        return opening.refusalNow(entry.ingress(), request.message())
                .map(refused -> fail(refused.code(), refused.hint(), failure))
                .orElseGet(() -> fail(failure));
    }

    private Behavior<Command> endClosed(EndClosed closed) {
        if (plan == null) {
            return this;
        }
        // An end of this attempt closed before the last hop answered, so the circuit is useless.
        boolean itsEnd = closed.from().equals(plan().path().egress())
                || closed.from().equals(plan().path().ingress());
        if (itsEnd && routed.contains(closed.from())) {
            staleRoutes.addAll(plan().path().nodes());
            return fail(new CircuitFailure(
                    CircuitFailure.Cause.ROUTER_ERR_GENERIC, "one end closed while the circuit was being created"));
        }
        return this;
    }
}
