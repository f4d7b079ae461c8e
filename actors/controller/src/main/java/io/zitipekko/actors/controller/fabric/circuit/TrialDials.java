package io.zitipekko.actors.controller.fabric.circuit;

import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitDial;
import io.zitipekko.actors.controller.fabric.circuit.dial.RoutePlan;
import io.zitipekko.actors.controller.fabric.circuit.dial.TerminatorSelection;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.policy.VerifiedServices;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.RouteResult;
import io.zitipekko.transport.control.proto.Route;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.RefusalCode;
import io.zitipekko.transport.verified.Verification;
import io.zitipekko.transport.xgress.CircuitId;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Finds out whether a dial would reach its host. A trial selects and routes like a real dial, and is unrouted soon after
 * the routers have answered. It has no client end and no actor, publishes no event, and changes no terminator's cost.
 * If an answer comes too late, or this controller dies, the route is removed like any other that has no owner.
 * Thread-safe.
 */
public final class TrialDials {

    /** The router gives up before this controller does, so that its reason arrives. */
    private static final Duration DIAL_TIMEOUT = Duration.ofMillis(3500);

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(4);

    private static final String NO_RESPONSE = "no response within " + ANSWER_TIMEOUT.toSeconds() + " s";
    private static final SecureRandom RANDOM = new SecureRandom();

    /**
     * @param router the router that refused or did not answer
     * @param reason may have addresses of the host's network
     * @param silent whether the router itself has not answered
     */
    public record Failure(RouterId router, String reason, boolean silent) {
        public Failure(RouterId router, String reason) {
            this(router, reason, false);
        }

        public boolean isUnanswered() {
            return silent || RefusalCode.HOST_TIMED_OUT.isIn(reason);
        }
    }

    private final CircuitContext state;

    public TrialDials(CircuitContext state) {
        this.state = state;
    }

    /** The terminator and the path that the dial would get now. */
    public TerminatorSelection.Outcome select(RouterId ingress, CircuitDial dial, Set<TerminatorId> avoided) {
        return TerminatorSelection.select(state, ingress, dial, avoided, Set.of());
    }

    /** Whether another controller may know a terminator or path that this one lacks. */
    public boolean othersMayKnowMore() {
        return state.others().settling() || state.others().mayDoMore();
    }

    /**
     * Completes with nothing if the host has accepted. Never fails.
     *
     * @param hold how long an accepted trial stays open
     */
    public CompletionStage<Optional<Failure>> attempt(
            CircuitDial dial, TerminatorSelection.Chosen chosen, Duration hold) {
        Optional<String> stale = state.lease().refusal();
        if (stale.isPresent()) {
            return CompletableFuture.completedFuture(
                    Optional.of(new Failure(chosen.path().ingress(), stale.get())));
        }
        CircuitId id = new CircuitId(UUID.randomUUID().toString());
        PeerData sent = dial.clientData();
        boolean verified = VerifiedServices.requires(state.model().view(), dial.service());
        if (verified) {
            // The host begins a handshake, and connects to no server before its end.
            sent = Verification.offeredIn(sent);
        }
        if (verified || dial.service().encryptionRequired()) {
            // Any 32 bytes are an X25519 public key. Nobody has its private key, so nobody can read what the host
            // sends.
            byte[] key = new byte[32];
            RANDOM.nextBytes(key);
            sent = dial.vouched(
                    sent.with(EdgeHeader.PUBLIC_KEY, key), state.model().view(), chosen.terminator(), state.vouchers());
        }
        Map<RouterId, Route> routes = RoutePlan.fresh(id, chosen.path(), chosen.terminator())
                .creation(0, DIAL_TIMEOUT, sent, dial.tags(chosen.terminator()), dial.logFields(id, 0));
        CompletionStage<Optional<Failure>> first = CompletableFuture.completedFuture(Optional.empty());
        for (Map.Entry<RouterId, Route> route : routes.entrySet()) {
            RouterId router = route.getKey();
            first = first.thenCombine(
                    route(router, route.getValue())
                            .thenApply(result -> refusal(dial, chosen.terminator(), router, result)
                                    .map(reason -> new Failure(router, reason)))
                            .exceptionally(failure -> Optional.of(
                                    Cause.of(failure) instanceof TimeoutException
                                            ? new Failure(router, NO_RESPONSE, true)
                                            : new Failure(router, Explanation.of(Cause.of(failure))))),
                    (earlier, later) -> earlier.or(() -> later));
        }
        return first.thenCompose(failure -> new CompletableFuture<Optional<Failure>>()
                        .completeOnTimeout(failure, failure.isEmpty() ? hold.toMillis() : 0, TimeUnit.MILLISECONDS))
                .whenComplete((_, _) ->
                        routes.keySet().forEach(router -> state.unroutes().unroute(router, id, true)));
    }

    private CompletionStage<RouteResult> route(RouterId router, Route route) {
        Message request = Message.of(ControlContentType.ROUTE, Headers.EMPTY, route.toByteArray());
        return state.routers()
                .get(router)
                .map(connected ->
                        connected.request(Lane.HIGH, request, ANSWER_TIMEOUT).thenApply(RouteResult::from))
                .orElseGet(() -> CompletableFuture.failedFuture(new IllegalStateException("it has disconnected")));
    }

    private Optional<String> refusal(CircuitDial dial, Terminator terminator, RouterId router, RouteResult result) {
        if (!result.success()) {
            return Optional.of(result.error());
        }
        return router.equals(terminator.routerId())
                ? dial.hostProblem(
                                state.model().view(),
                                PeerData.ofBytes(terminator.peerData()).merge(result.peerData()))
                        .map(problem -> "the service " + problem)
                : Optional.empty();
    }
}
