package io.zitipekko.actors.tunneler;

import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dial.DialedService;
import io.zitipekko.actors.tunneler.network.Name;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.actors.tunneler.status.MachineProblems;
import io.zitipekko.actors.tunneler.status.TunnelStatus;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.transport.resume.WaitingConnections;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Puts together the {@link TunnelStatus} of one moment. Each service gets the problem that a program meets first. */
final class StatusReport {
    private final EngineState state;
    private final DialTable table;
    private final Map<String, String> cutOff;
    private final MachineProblems machine;
    private final Map<String, List<String>> listening;
    private final Map<String, String> portProblems;
    private final Map<String, String> hidden;
    private final TunnelStatus.Resuming resuming;

    /** @param cutOff why the network does not serve an identity, by its key */
    StatusReport(EngineState state, DialTable table, Map<String, String> cutOff, MachineProblems machine) {
        this.state = state;
        this.table = table;
        this.cutOff = cutOff;
        this.machine = machine;
        this.listening = state.ports.listening();
        this.portProblems = state.ports.problems();
        this.hidden = table.hidden();
        this.resuming = resuming(table.identities().stream()
                .flatMap(identity -> identity.overlay().waiting().stream())
                .toList());
    }

    private TunnelStatus.Resuming resuming(List<WaitingConnections> all) {
        Map<String, Long> resumed = new TreeMap<>();
        Map<String, Long> lost = new TreeMap<>(state.counts.lost());
        all.stream().map(WaitingConnections::counts).forEach(counts -> {
            counts.resumed().forEach((reason, count) -> resumed.merge(reason.label(), count, Long::sum));
            counts.lost().forEach((reason, count) -> lost.merge(reason.label(), count, Long::sum));
        });
        return new TunnelStatus.Resuming(
                all.stream().flatMap(waiting -> waiting.reconnecting().stream()).toList(), resumed, lost);
    }

    private Optional<String> reconnecting(DialedService service) {
        return service.identity().overlay().waiting().stream()
                .filter(_ -> !resuming.reconnecting().isEmpty())
                .flatMap(all -> all.reconnecting().stream())
                .filter(waiting -> !waiting.hosted()
                        && waiting.service().equals(service.service().name()))
                .findAny()
                .map(waiting -> "reconnecting since " + waiting.since().truncatedTo(ChronoUnit.SECONDS));
    }

    TunnelStatus status() {
        Map<String, List<TunnelStatus.Dialed>> dialed = table.services().stream()
                .collect(Collectors.groupingBy(
                        service -> service.identity().key(),
                        Collectors.mapping(this::dialed, Collectors.toUnmodifiableList())));
        return new TunnelStatus(
                table.identities().stream()
                        .map(identity -> identity(identity, dialed.getOrDefault(identity.key(), List.of())))
                        .toList(),
                machine.general(),
                state.counts.counters(state.circuits.size()),
                Optional.of(state.counts.refusals()),
                resuming);
    }

    private String problem(ServedIdentity identity) {
        return cutOff.getOrDefault(identity.key(), identity.catalog().problem().orElse(""));
    }

    private TunnelStatus.Identity identity(ServedIdentity identity, List<TunnelStatus.Dialed> dialed) {
        String problem = problem(identity);
        return new TunnelStatus.Identity(
                identity.key(),
                identity.catalog().name(),
                identity.catalog().displayName(),
                problem,
                dialed,
                state.terminators.status(identity.overlay(), state.counts.incoming(), problem.isEmpty()),
                identity.catalog().services().stream()
                        .filter(Service::requiresVerification)
                        .map(Service::name)
                        .sorted()
                        .toList(),
                table.owners().toName(identity.key()).orElse(""),
                table.services().stream()
                        .filter(service -> service.identity().key().equals(identity.key()))
                        .flatMap(service -> table.detour(service).stream())
                        .toList());
    }

    private TunnelStatus.Dialed dialed(DialedService service) {
        String name = service.name();
        Optional<Intercept> intercept = service.intercept();
        List<String> ports = List.copyOf(listening.getOrDefault(name, List.of()));
        boolean unreachable = state.settings.intercepts() && intercept.isEmpty() && ports.isEmpty();
        List<Name> lost = service.share().lostAddresses();
        Optional<String> problem = service.problem()
                .or(() -> Optional.ofNullable(portProblems.get(name)))
                // An address that another network owns is no fault, unlike one that leads to none.
                .or(() -> lost.stream()
                        .filter(address ->
                                unreachable && table.owners().of(address).isEmpty())
                        .findFirst()
                        .map(address -> table.owners().whyNot(service.identity().key(), address)))
                .or(() -> Optional.of("it has no intercept.v1 config to specify its addresses")
                        .filter(_ -> unreachable && lost.isEmpty()))
                .or(() -> Optional.ofNullable(machine.byService().get(name)))
                .or(() -> Optional.ofNullable(hidden.get(name)))
                .or(() -> reconnecting(service))
                .or(() -> state.counts.outgoing().problem(name));
        return new TunnelStatus.Dialed(
                name,
                intercept.stream()
                        .flatMap(config -> config.protocols().stream())
                        .map(Protocol::text)
                        .toList(),
                intercept.map(Intercept::addresses).orElse(List.of()),
                intercept.stream()
                        .flatMap(config -> config.ports().stream())
                        .map(PortRange::toString)
                        .toList(),
                ports,
                problem.orElse(""),
                problem.isEmpty()
                        && machine.general().isEmpty()
                        && problem(service.identity()).isEmpty()
                        && state.counts.outgoing().confirm(name));
    }
}
