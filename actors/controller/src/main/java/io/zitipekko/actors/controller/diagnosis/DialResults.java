package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.event.access.SdkEvent;
import io.zitipekko.actors.controller.event.fabric.CircuitEvent;
import io.zitipekko.actors.controller.event.fabric.TerminatorEvent;
import io.zitipekko.actors.controller.fabric.circuit.TrialDials;
import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitFailure;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.bodies.destination.DialedAddress;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.RefusalCode;
import io.zitipekko.transport.text.RefusalText;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the latest dials that this controller has routed to each terminator have ended. Thread-safe. */
final class DialResults {
    /** An older result says nothing about the present. */
    private static final Duration RECENT = Duration.ofMinutes(15);

    /** A dial that is tried again after one of these says nothing about the host's server. */
    private static final Set<String> NOT_OF_THE_SERVER = Stream.of(
                    CircuitFailure.Cause.ROUTER_RESPONSE_TIMEOUT,
                    CircuitFailure.Cause.ROUTER_ERR_INVALID_TERMINATOR,
                    CircuitFailure.Cause.ROUTER_ERR_INVALID_LINK_DESTINATION,
                    CircuitFailure.Cause.ROUTER_ERR_RESOURCES_NOT_AVAILABLE)
            .map(Enum::name)
            .collect(Collectors.toUnmodifiableSet());

    /** A host that refuses such a dial works as it should. */
    private static final List<RefusalCode> OF_THE_CLIENT =
            List.of(RefusalCode.VERIFICATION_REQUIRED, RefusalCode.NOT_SENT);

    private static final int MIN_SWEEP = 1_000;

    /**
     * @param failures since the last success
     * @param dial the one that failed last, because each of its attempts has an event
     */
    record Last(Instant succeeded, Instant failed, long failures, String reason, String dial) {
        Instant time() {
            return failures > 0 ? failed : succeeded;
        }
    }

    /** @param end {@link Instant#MAX} while it lasts */
    private record Outage(Instant begin, Instant end) {}

    private final InstantSource clock;
    private final Map<String, Last> byTerminator = new ConcurrentHashMap<>();
    /** A dial that has failed because its host was silent says nothing once the host is back. */
    private final Map<IdentityId, Outage> outages = new ConcurrentHashMap<>();

    /** The terminators with the precedence {@code failed}. */
    private final Set<String> marked = ConcurrentHashMap.newKeySet();

    private volatile int sweepAt = MIN_SWEEP;

    DialResults(InstantSource clock) {
        this.clock = clock;
    }

    void on(CircuitEvent event) {
        String terminator = event.terminatorId();
        String cause = event.failureCause();
        if (terminator == null) {
            return;
        }
        if (event.eventType().equals("created")) {
            succeeded(terminator);
        } else if (cause != null
                // The controller's own trial follows, and knows whether the failure counts.
                && !DialedAddress.isTrial(event.appData().toArray())
                && !(event.triedAgain() && NOT_OF_THE_SERVER.contains(cause))
                && OF_THE_CLIENT.stream().noneMatch(code -> code.isIn(event.failureText()))) {
            failed(terminator, words(cause), event.circuitId());
        }
    }

    void on(SdkEvent event) {
        if (event.silentSince() != null) {
            outages.put(event.identityId(), new Outage(event.silentSince(), Instant.MAX));
            forgetOld();
        } else {
            outages.computeIfPresent(
                    event.identityId(),
                    (_, last) -> last.end().equals(Instant.MAX) ? new Outage(last.begin(), event.at()) : last);
        }
    }

    /** A health check that passes again is newer than the dials that failed meanwhile. */
    void on(TerminatorEvent event) {
        String id = event.terminator().id().value();
        if (event.eventType().equals("deleted")) {
            marked.remove(id);
        } else if (event.terminator().precedence() == Precedence.FAILED) {
            marked.add(id);
        } else if (marked.remove(id)) {
            byTerminator.computeIfPresent(id, (_, last) -> last.failures() > 0 ? null : last);
        }
    }

    private boolean isOfOutage(Terminator terminator, Last last) {
        Outage outage = terminator.hostId() == null ? null : outages.get(terminator.hostId());
        return outage != null
                && last.failures() > 0
                && last.failed().isAfter(outage.begin())
                && !last.failed().isAfter(outage.end());
    }

    /** Events have only OpenZiti's name of the cause. */
    static String words(String cause) {
        return cause.replace("ROUTER_ERR_", "")
                .replace("CONN_", "CONNECTION_")
                .replace("GENERIC", "refused by its host")
                .replace('_', ' ')
                .toLowerCase(Locale.ROOT);
    }

    void tried(Terminator terminator, Optional<TrialDials.Failure> result) {
        String id = terminator.id().value();
        result.ifPresentOrElse(
                failure -> failed(id, PlainText.of(RefusalText.reason(failure.reason())), ""), () -> succeeded(id));
    }

    private void succeeded(String terminator) {
        byTerminator.put(terminator, new Last(clock.instant(), Instant.MIN, 0, "", ""));
        forgetOld();
    }

    /** @param dial empty for a trial */
    private void failed(String terminator, String reason, String dial) {
        byTerminator.merge(
                terminator,
                new Last(Instant.MIN, clock.instant(), 1, reason, dial),
                (before, now) -> new Last(
                        before.succeeded(),
                        now.failed(),
                        before.failures() + (!dial.isEmpty() && dial.equals(before.dial()) ? 0 : 1),
                        reason,
                        dial));
        forgetOld();
    }

    private void forgetOld() {
        if (byTerminator.size() + outages.size() > sweepAt) {
            outages.values().removeIf(outage -> !isRecent(outage.begin()));
            byTerminator.values().removeIf(last -> !isRecent(last.time()));
            sweepAt = Math.max(MIN_SWEEP, 2 * (byTerminator.size() + outages.size()));
        }
    }

    private boolean isRecent(Instant time) {
        return time.isAfter(clock.instant().minus(RECENT));
    }

    private Stream<Last> recent(List<Terminator> terminators) {
        return terminators.stream()
                .flatMap(each ->
                        Stream.ofNullable(byTerminator.get(each.id().value())).filter(last -> !isOfOutage(each, last)))
                .filter(last -> isRecent(last.time()));
    }

    /** @param server the terminators that lead to one server */
    Optional<Last> last(List<Terminator> server) {
        return recent(server).max(Comparator.comparing(Last::time));
    }

    boolean hasSucceeded(List<Terminator> terminators) {
        return recent(terminators).anyMatch(last -> isRecent(last.succeeded()));
    }
}
