package io.zitipekko.actors.tunneler.host;

import io.zitipekko.actors.tunneler.config.HostTerminator;
import io.zitipekko.actors.tunneler.host.WantedTerminators.Place;
import io.zitipekko.actors.tunneler.host.WantedTerminators.Unhosted;
import io.zitipekko.actors.tunneler.host.WantedTerminators.Wanted;
import io.zitipekko.actors.tunneler.overlay.Binding;
import io.zitipekko.actors.tunneler.overlay.Overlay;
import io.zitipekko.actors.tunneler.overlay.Precedence;
import io.zitipekko.actors.tunneler.overlay.Rank;
import io.zitipekko.actors.tunneler.overlay.Terminator;
import io.zitipekko.actors.tunneler.status.LastDials;
import io.zitipekko.actors.tunneler.status.TunnelStatus;
import io.zitipekko.transport.text.RefusalCode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** An engine's terminators. Only {@link TunnelHosting} changes them, and they outlive its restarts. */
public final class HostedTerminators {
    /**
     * @param wanted its config now, which dials read
     * @param rank after the health checks
     * @param failedCheck the reason of a health check that fails
     */
    record Hosted(Terminator terminator, AtomicReference<Wanted> wanted, Rank rank, Optional<String> failedCheck) {
        Wanted now() {
            return Objects.requireNonNull(wanted.get());
        }

        /** An SSH service has none on the network. */
        Stream<HostTerminator> server() {
            return now().binding().service().isSsh() ? Stream.empty() : Stream.of(now().config());
        }
    }

    final Map<Place, Hosted> all = new ConcurrentHashMap<>();
    /** Those that have health checks, and pass them. */
    final Set<Place> passing = ConcurrentHashMap.newKeySet();

    /** What is wrong with a terminator although its checks pass. */
    final Map<Place, String> warnings = new ConcurrentHashMap<>();

    volatile List<Unhosted> unhosted = List.of();

    /**
     * What this identity hosts and what it cannot, by name.
     *
     * @param connected whether the network serves the identity
     */
    public List<TunnelStatus.Hosted> status(Overlay identity, LastDials dials, boolean connected) {
        Stream<TunnelStatus.Hosted> hosted = all.entrySet().stream()
                .filter(entry -> entry.getKey().identity().equals(identity))
                .sorted(Comparator.comparingInt(entry -> entry.getKey().index()))
                .map(entry -> status(entry.getValue(), passing.contains(entry.getKey()), dials, connected));
        Stream<TunnelStatus.Hosted> others = unhosted.stream()
                .filter(service -> service.identity().equals(identity))
                .map(service -> new TunnelStatus.Hosted(service.service(), "", "", 0, "", service.reason(), "", false));
        return Stream.concat(hosted, others)
                .sorted(Comparator.comparing(TunnelStatus.Hosted::service))
                .toList();
    }

    private static TunnelStatus.Hosted status(Hosted hosted, boolean passes, LastDials dials, boolean connected) {
        Binding binding = hosted.now().binding();
        String service = binding.service().name();
        Optional<String> problem = hosted.terminator()
                .problem()
                .or(() -> dials.problem(hosted.now().key()));
        return new TunnelStatus.Hosted(
                service,
                binding.server(),
                binding.instance(),
                hosted.rank().cost(),
                hosted.rank().precedence().text(),
                problem.orElse(""),
                hosted.failedCheck().orElse(""),
                connected
                        && problem.isEmpty()
                        && hosted.failedCheck().isEmpty()
                        && (dials.confirm(hosted.now().key())
                                || passes
                                        && !dials.isCertificateInDoubt(
                                                hosted.now().key())));
    }

    /** Why this identity has no terminator for the service of this name, or lacks one of several. */
    public Optional<String> unhosted(Overlay identity, String service) {
        return unhosted.stream()
                .filter(each ->
                        each.identity().equals(identity) && each.service().equals(service))
                .map(Unhosted::reason)
                .findFirst();
    }

    /** What the last dials or the health checks say against one of this identity's servers for the service with this id. */
    public Optional<String> serverProblem(Overlay identity, String service, LastDials dials) {
        return firstProblem(of(identity, service), dials);
    }

    /** Like {@link #serverProblem}, but ignores a standby: no dial gets there while another server has a better precedence. */
    public Optional<String> dialedServerProblem(Overlay identity, String service, LastDials dials) {
        return Stream.of(Precedence.REQUIRED, Precedence.DEFAULT, Precedence.FAILED)
                .filter(precedence ->
                        of(identity, service, precedence).findAny().isPresent())
                .findFirst()
                .flatMap(best -> firstProblem(of(identity, service, best), dials));
    }

    private Stream<Map.Entry<Place, Hosted>> of(Overlay identity, String service) {
        return all.entrySet().stream()
                .filter(each -> each.getKey().identity().equals(identity)
                        && each.getKey().service().equals(service));
    }

    private Stream<Map.Entry<Place, Hosted>> of(Overlay identity, String service, Precedence precedence) {
        return of(identity, service).filter(each -> each.getValue().rank().precedence() == precedence);
    }

    private Optional<String> firstProblem(Stream<Map.Entry<Place, Hosted>> terminators, LastDials dials) {
        return terminators
                .flatMap(each -> each
                        .getValue()
                        .failedCheck()
                        .map(reason -> RefusalCode.CHECK_FAILS.phrase() + ": " + reason)
                        .or(() -> Optional.ofNullable(warnings.get(each.getKey())))
                        .or(() -> dials.problemOrDoubt(each.getValue().now().key()))
                        .stream())
                .findFirst();
    }

    /** The configs of this identity's terminators for the service with this id. */
    public List<HostTerminator> configs(Overlay identity, String service) {
        return of(identity, service).flatMap(each -> each.getValue().server()).toList();
    }

    /** The configs of all terminators. A front end that intercepts must leave their servers alone. */
    public List<HostTerminator> configs() {
        return all.values().stream().flatMap(Hosted::server).toList();
    }
}
