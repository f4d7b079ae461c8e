package io.zitipekko.actors.controller.fabric.circuit.dial;

import io.zitipekko.actors.controller.fabric.circuit.CircuitContext;
import io.zitipekko.actors.controller.fabric.path.Path;
import io.zitipekko.actors.controller.fabric.path.Topology;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.controller.fabric.terminator.TerminatorStrategy;
import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.policy.Vouching;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.resume.ResumeTarget;
import io.zitipekko.transport.text.RefusalCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;

/** Chooses the terminator and the path of a circuit (protocol/03 section 8.3). */
public final class TerminatorSelection {
    private static final long MAX_PATH_COST = 1L << 20;

    public sealed interface Outcome {}

    /**
     * @param peerData data from the strategy for the client
     * @param cost cost of the terminator and the path
     */
    public record Chosen(Terminator terminator, Path path, PeerData peerData, long cost) implements Outcome {}

    public record None(CircuitFailure failure) implements Outcome {}

    private TerminatorSelection() {}

    /**
     * @param avoided terminators that failed this dial; chosen only if there are no others
     * @param unable routers that did not answer this dial or were too busy for it. Their other terminators are chosen
     *     only if there are none elsewhere
     */
    public static Outcome select(
            CircuitContext state, RouterId ingress, CircuitDial dial, Set<TerminatorId> avoided, Set<RouterId> unable) {
        String service = dial.service().name();
        Optional<TerminatorStrategy> strategy =
                TerminatorStrategy.named(dial.service().terminatorStrategy());
        if (strategy.isEmpty()) {
            return none(
                    CircuitFailure.Cause.INVALID_STRATEGY,
                    "service '" + service + "' has unknown terminator strategy '"
                            + dial.service().terminatorStrategy() + "'");
        }
        ModelView view = state.model().view();
        Optional<ResumeTarget> target = dial.resume().flatMap(_ -> ResumeTarget.parse(dial.instanceId()));
        if (target.isPresent() && ResumeRouting.hasLostAccess(target.get(), dial, view, state.now())) {
            return none(CircuitFailure.Cause.NO_TERMINATORS, RefusalCode.HOST_LOST_ACCESS.phrase());
        }
        List<Terminator> known = target.isEmpty()
                ? state.terminators().ofInstance(dial.service().id(), dial.instanceId())
                : state.terminators().ofInstance(dial.service().id(), dial.instance()).stream()
                        .filter(terminator -> ResumeRouting.targetOf(terminator).equals(target))
                        .toList();
        List<Terminator> all = known.stream()
                .filter(terminator -> state.terminators().mayServe(terminator, view))
                .toList();
        if (all.isEmpty()) {
            return none(
                    CircuitFailure.Cause.NO_TERMINATORS,
                    "service '" + service + "'" + RefusalCode.NO_TERMINATORS.phrase()
                            + (target.isPresent() ? " at the host of the resuming connection" : "")
                            + (dial.instance().isEmpty() ? "" : " for instanceId '" + dial.instance() + "'")
                            // The reason names the host and its router, which the dialer need not know.
                            + (known.isEmpty() ? "" : " allowed by policy"));
        }
        List<Terminator> unprotected = all;
        all = all.stream()
                .filter(terminator -> dial.protection().mayReach(view, terminator, status(state, terminator)))
                .toList();
        if (all.isEmpty()) {
            return none(CircuitFailure.Cause.NO_TERMINATORS, unprotected(state, dial, unprotected.getFirst()));
        }
        Topology topology = state.topology();
        Predicate<RouterId> frozen = router ->
                state.routers().get(router).filter(ConnectedRouter::seemsFrozen).isPresent();
        boolean someOnline = false;
        Map<RouterId, Optional<Path>> paths = new HashMap<>();
        List<TerminatorStrategy.Candidate> candidates = new ArrayList<>();
        for (Terminator t : all) {
            if (!topology.contains(t.routerId())) {
                continue;
            }
            someOnline = true;
            Optional<Path> path = paths.computeIfAbsent(
                    t.routerId(),
                    r -> topology.shortestPath(ingress, r)
                            .map(cheapest ->
                                    cheapest.nodes().stream().anyMatch(node -> !node.equals(r) && frozen.test(node))
                                            ? topology.shortestPathAround(ingress, r, frozen)
                                                    .orElse(cheapest)
                                            : cheapest));
            path.ifPresent(p -> candidates.add(candidate(state, strategy.get(), t, p)));
        }
        if (candidates.isEmpty()) {
            return someOnline
                    ? none(CircuitFailure.Cause.NO_PATH, noPath(ingress.value(), service))
                    : none(
                            CircuitFailure.Cause.NO_ONLINE_TERMINATORS,
                            "service '" + service + "'" + RefusalCode.NO_ONLINE_TERMINATORS.phrase());
        }
        leaveOut(candidates, terminator -> avoided.contains(terminator.id()));
        leaveOut(candidates, terminator -> unable.contains(terminator.routerId()));
        leaveOut(candidates, terminator -> frozen.test(terminator.routerId()));
        leaveOut(candidates, terminator -> state.silentSince(terminator).isPresent());
        // At other routers a silence is only presumed, so the host may still be reachable there.
        leaveOut(
                candidates,
                terminator -> state.silentSince(terminator).isPresent()
                        && state.routers()
                                .get(terminator.routerId())
                                .filter(ConnectedRouter::noticesSilence)
                                .isPresent());
        if (dial.protection() == KeyProtection.TRUST) {
            // A host that can prove itself serves its other clients there.
            leaveOut(
                    candidates,
                    terminator -> terminator.hostId() instanceof IdentityId host
                            && !Vouching.isSafe(view, host, terminator.routerId())
                            && AutoVerification.isOwn(view, host));
        }
        FtpHosts ftp = state.ftpHosts();
        List<TerminatorStrategy.Candidate> atFtpHost = candidates.stream()
                .filter(each ->
                        each.precedence() != Precedence.FAILED && ftp.isAt(dial, each.terminator(), state.now()))
                .toList();
        TerminatorStrategy.Choice choice = strategy.get()
                .choose(
                        atFtpHost.isEmpty() ? candidates : atFtpHost,
                        dial.clientData().toBytes(),
                        ThreadLocalRandom.current());
        Terminator chosen = choice.candidate().terminator();
        ftp.chosen(dial, chosen, state.now());
        return new Chosen(
                chosen,
                paths.getOrDefault(chosen.routerId(), Optional.empty()).orElseThrow(),
                PeerData.ofBytes(choice.peerData()),
                choice.candidate().biasedCost());
    }

    private static Optional<RouterStatus> status(CircuitContext state, Terminator terminator) {
        return state.routers().get(terminator.routerId()).map(ConnectedRouter::status);
    }

    /** Our SDK tries another router only if the text does not say that the service has no terminators. */
    private static String unprotected(CircuitContext state, CircuitDial dial, Terminator example) {
        String service = "service '" + dial.service().name() + "'";
        if (dial.protection() != KeyProtection.TRUST && KeyProtection.dropsProof(example, status(state, example))) {
            return service
                    + " needs a proof of its host, which the host's router drops: upgrade that router to OpenZiti "
                    + KeyProtection.PASSES_ANSWERS + " or later";
        }
        return dial.protection() == KeyProtection.PROOF
                ? service + " has only hosts without proof, which a client reaches only through a trusted router"
                : service + RefusalCode.NO_TERMINATORS.phrase()
                        + " at a trusted router, which an end without proof needs";
    }

    /** Leaves out these terminators unless there are no others. Each is asked once, because a host may fall silent meanwhile. */
    private static void leaveOut(List<TerminatorStrategy.Candidate> candidates, Predicate<Terminator> worse) {
        if (candidates.size() > 1) {
            List<TerminatorStrategy.Candidate> all = List.copyOf(candidates);
            candidates.removeIf(c -> worse.test(c.terminator()));
            if (candidates.isEmpty()) {
                candidates.addAll(all);
            }
        }
    }

    private static TerminatorStrategy.Candidate candidate(
            CircuitContext state, TerminatorStrategy strategy, Terminator t, Path path) {
        long cost = t.cost()
                + (strategy.hasDynamicCosts() ? state.dialCosts().of(t.id()) : 0)
                + Math.min(path.cost(), MAX_PATH_COST);
        boolean drains = state.routers()
                .get(t.routerId())
                .filter(ConnectedRouter::drains)
                .isPresent();
        return new TerminatorStrategy.Candidate(
                t, drains ? Precedence.FAILED : state.terminators().precedence(t), cost);
    }

    public static String noPath(String router, String service) {
        return "no path from router '" + router + "' to any terminator of service '" + service + "'";
    }

    private static None none(CircuitFailure.Cause cause, String text) {
        return new None(new CircuitFailure(cause, text));
    }
}
