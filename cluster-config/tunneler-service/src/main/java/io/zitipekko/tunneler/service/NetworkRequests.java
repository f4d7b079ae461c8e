package io.zitipekko.tunneler.service;

import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dial.DialedService;
import io.zitipekko.actors.tunneler.network.Name;
import io.zitipekko.actors.tunneler.network.Network;
import io.zitipekko.actors.tunneler.network.Owners;
import io.zitipekko.actors.tunneler.status.MachineProblems;
import io.zitipekko.actors.tunneler.status.TunnelStatus;
import io.zitipekko.node.agent.TunnelerSocket;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.refusal.NetworkName;
import io.zitipekko.tunneler.protocol.NetworkRow;
import io.zitipekko.tunneler.protocol.Request;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers the requests of {@code networks}, and those that must choose among the networks. Blocks. */
record NetworkRequests(Tunneler tunneler) {

    private DialTable table() {
        return tunneler.table();
    }

    /**
     * Asks each network whether it serves its identities.
     *
     * @param service may be empty
     */
    List<NetworkRow> rows(String service) {
        List<TunnelStatus.Identity> checked = Foreground.await(
                        tunneler.engine().checked(CompletableFuture.completedStage(MachineProblems.NONE)))
                .identities();
        Set<String> connected = checked.stream()
                .filter(identity -> identity.problem().isEmpty())
                .map(TunnelStatus.Identity::key)
                .collect(Collectors.toSet());
        List<Network> all = tunneler.engine().networks().all();
        Optional<String> owner = table().ownerOf(service);
        // A network that is away may be the one that the user means.
        boolean searches = !service.isEmpty()
                && owner.isEmpty()
                && all.size() > 1
                && all.stream().noneMatch(network -> Collections.disjoint(network.identities(), connected));
        return all.stream()
                .map(network -> {
                    List<TunnelStatus.Identity> own = checked.stream()
                            .filter(identity -> network.identities().contains(identity.key()))
                            .toList();
                    List<String> working = network.identities().stream()
                            .filter(connected::contains)
                            .toList();
                    return new NetworkRow(
                            network.name(),
                            network.address(),
                            network.identities(),
                            working,
                            own.stream()
                                    .map(TunnelStatus.Identity::problem)
                                    .filter(problem -> !problem.isEmpty())
                                    .findFirst()
                                    .orElse(""),
                            own.stream()
                                    .flatMap(identity -> identity.shared().stream())
                                    .toList(),
                            searches ? mayAskFor(working, service::equals) : owner.equals(Optional.of(network.name())));
                })
                .toList();
    }

    /** Whether any identity may ask for a service with such a name, or such a {@code NAME@NETWORK}. */
    boolean mayAskFor(Predicate<String> service) {
        DialTable table = table();
        return table.identities().stream()
                .filter(identity -> identity.catalog().problem().isEmpty())
                .anyMatch(identity -> mayAskFor(
                        List.of(identity.key()),
                        name -> service.test(name)
                                || service.test(name + "@" + table.owners().networkOf(identity.key()))));
    }

    private boolean mayAskFor(List<String> identities, Predicate<String> service) {
        return identities.stream()
                .flatMap(identity -> tunneler.contexts().apply(identity).stream())
                .flatMap(ServiceRows::requestable)
                .anyMatch(row -> service.test(row.name()));
    }

    /** Returns the names that had another owner, or none. Either all move, or none. */
    List<String> move(Request.MoveNames request, TunnelerSocket.Sender sender) {
        if (sender == TunnelerSocket.Sender.OTHER) {
            throw new CommandFailure("only root and the owner of the machine's tunneler move its names: use sudo");
        }
        DialTable table = table();
        String network = request.network();
        if (!table.owners().networks().contains(network)) {
            throw new CommandFailure("this machine is in no network '" + network + "': 'networks' lists them");
        }
        List<String> given = request.names();
        List<Name> moving = table.owners().areSeveral() ? moving(table, given, network) : List.of();
        Foreground.await(tunneler.engine().move(moving, network));
        if (given.isEmpty()) {
            // Only now, or another network could take some of these names for a moment.
            tunneler.engine().networks().stopWaiting();
        }
        tunneler.networks().flush();
        return moving.stream()
                .map(name ->
                        name.kind() == Name.Kind.SERVICE ? "service " + NetworkName.of(name.text()) : name.toString())
                .toList();
    }

    /** @throws CommandFailure unless the network offers all that is given */
    static List<Name> moving(DialTable table, List<String> given, String network) {
        if (table.isAway(network)) {
            throw new CommandFailure(
                    "nothing has moved: network " + network
                            + " is not connected, so its services and their addresses are unknown. Try again when 'networks' shows it as connected");
        }
        if (!given.isEmpty() && table.owners().damaged().isPresent()) {
            throw new CommandFailure(
                    "nothing has moved, because " + table.owners().damaged().get() + " is damaged: " + Owners.REPAIR);
        }
        List<DialedService> offered = table.offered().stream()
                .filter(service -> table.isOf(service, Optional.of(network)))
                .toList();
        Stream<Name> wanted = given.isEmpty()
                ? offered.stream().flatMap(DialedService::names)
                : given.stream().flatMap(text -> meant(table, text, offered, network).stream());
        return wanted.distinct()
                .filter(name -> !network.equals(table.owners().names().get(name)))
                .toList();
    }

    /** A configured port and the name of an SSH machine are no addresses of a service, so the record must know them. */
    private static List<Name> meant(DialTable table, String text, List<DialedService> offered, String network) {
        Set<String> aliased = table.owners().aliased().getOrDefault(network, Set.of());
        String address =
                AddressRange.tryParse(text).map(AddressRange::toString).orElseGet(() -> Intercept.normalized(text));
        return Stream.of(
                        offered.stream()
                                .filter(service ->
                                        service.name().equals(text) || (service.name() + "@" + network).equals(text))
                                .flatMap(DialedService::names),
                        offered.stream()
                                .flatMap(DialedService::names)
                                .filter(name -> name.toString().equals(address)),
                        table.networks().namesMatching(address).stream()
                                .filter(name -> name.kind() == Name.Kind.PORT
                                        || (name.kind() == Name.Kind.HOST && aliased.contains(name.text()))))
                .map(Stream::toList)
                .filter(names -> !names.isEmpty())
                .findFirst()
                .orElseThrow(() -> new CommandFailure("network " + network + " has no service or address '" + text
                        + "': 'networks' shows the names that it shares with others"));
    }
}
