package io.zitipekko.tunneler.service;

import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dial.DialedService;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.port.ForwardState;
import io.zitipekko.actors.tunneler.status.MachineProblems;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.tunneler.diagnosis.Steps;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The steps of {@code explain} from a program of this machine to the tunneler. Blocks. */
record MachineSteps(Tunneler tunneler) {
    static final String WIDENS = " The network then gets all that this machine's programs send there.";

    /** All these steps. */
    Steps check(DialedService service, String address) {
        Steps steps = checkAddress(service, address);
        addMachineChecks(service, steps);
        return steps;
    }

    /** Whether a program that dials this address, or else the service's first one, gets to this service. */
    Steps checkAddress(DialedService service, String address) {
        DialTable table = tunneler.table();
        Steps steps = Steps.none(service.identity().catalog(), service.name());
        String detour =
                table.detour(service).map(text -> "; " + NetworkText.of(text)).orElse("");
        table.owners()
                .toName(service.identity().key())
                .ifPresent(network -> steps.ok("name", "it is a service of network " + network + detour));
        if (service.intercept().isEmpty() && !service.share().lostAddresses().isEmpty()) {
            return withoutAddresses(service, steps);
        }
        Optional<String> blocked = service.blockedBy(tunneler.engine().allowed());
        // The limits may leave some of its addresses.
        if (blocked.isPresent()
                && (address.isEmpty()
                        || service.intercept()
                                .flatMap(left -> table.find(ProgramAddress.client(address, left)))
                                .isEmpty())) {
            return steps.failed(
                    "address", blocked.get(), "If you want that, restart the tunneler with this option." + WIDENS);
        }
        if (service.intercept().isEmpty()) {
            return steps.failed(
                    "address",
                    service.problem()
                            .map(NetworkText::of)
                            .orElse("it has no intercept.v1 config to specify its addresses"),
                    "An administrator can correct its config.");
        }
        Intercept intercept = service.intercept().get();
        return address.isEmpty()
                ? firstAddress(service, intercept, steps)
                : givenAddress(service, ProgramAddress.client(address, intercept), steps);
    }

    /** Other networks have taken all its addresses. */
    private Steps withoutAddresses(DialedService service, Steps steps) {
        if (tunneler.engine().forwards().stream()
                .anyMatch(port ->
                        port.kind() == ForwardState.Kind.OPEN && port.service().equals(service.name()))) {
            return steps.ok("address", "programs dial it at a local port, which 'forward' shows");
        }
        return steps.failed(
                "address",
                "none of its addresses leads to it",
                "Add a local port with 'forward', or move its names: " + Launcher.typed() + " networks "
                        + Launcher.quoted(service.service().name()) + " --move-to "
                        + tunneler.table().owners().networkOf(service.identity().key()));
    }

    private Steps firstAddress(DialedService service, Intercept intercept, Steps steps) {
        String hidden = tunneler.table().hidden().get(service.name());
        return hidden != null
                ? steps.failed("address", hidden, "An administrator can give one of them another name or port.")
                : steps.ok(
                        "address",
                        "programs dial it at " + intercept.addresses().getFirst() + ", port "
                                + intercept.ports().getFirst());
    }

    private Steps givenAddress(DialedService service, Client client, Steps steps) {
        DialTable table = tunneler.table();
        Optional<String> winner = table.find(client).map(DialedService::name);
        if (winner.equals(Optional.of(service.name()))) {
            return steps.ok("address", "it has " + client.target());
        }
        return steps.failed(
                "address",
                client.target() + " belongs to "
                        + winner.map(other -> "'" + other + "'").orElse("no service")
                        + table.ownerOf(client)
                                .map(owner -> " in network " + owner)
                                .orElse(""),
                "'" + Launcher.typed() + " list services' shows the addresses.");
    }

    /** Adds whether this machine brings a program's connection to the tunneler. */
    void addMachineChecks(DialedService service, Steps steps) {
        tunneler.engine()
                .portUsers(service.name()::equals)
                .ifPresent(users -> steps.ok("port", "its local port serves " + users));
        if (!tunneler.status().intercepts()) {
            // 'forward' refuses a web app's URL.
            String orPort = service.service().behindGateway().isEmpty() ? ", or a local port from 'forward'" : "";
            steps.ok("machine", "programs must use the proxy, whose address 'status' shows" + orPort);
            return;
        }
        MachineProblems found = Foreground.await(tunneler.status().machine(service.name()));
        List<String> problems = Stream.concat(
                        Stream.ofNullable(found.byService().get(service.name())), found.general().stream())
                .distinct()
                .toList();
        problems.forEach(problem -> steps.failed("machine", problem, "The cause is on this machine."));
        found.notices().forEach(notice -> steps.ok("machine", notice));
        if (problems.isEmpty() && found.passed().contains(service.name())) {
            steps.ok("machine", "a lookup and a connection get to the tunneler");
        } else if (problems.isEmpty()) {
            steps.unchecked("this machine's resolver and firewall");
        }
    }
}
