package io.zitipekko.tunneler.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dial.DialedService;
import io.zitipekko.actors.tunneler.dns.HostNames;
import io.zitipekko.actors.tunneler.network.Name;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.bodies.destination.Target;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.tunneler.protocol.Response;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Tells {@code connect} and {@code request} how their programs get to a service. */
record ConnectRequests(Tunneler tunneler, LoginProblems problems) {
    /** Refuses an address of no service, because a program would connect to that outside the network. */
    Response.Proxy proxyFor(String address) {
        if (serviceAt(address).isPresent()) {
            return tunneler.proxy();
        }
        DialTable table = tunneler.table();
        Optional<String> network = networkAt(address);
        // An identity that is cut off may be the one that has the service.
        for (ServedIdentity identity : tunneler.identitiesOf(network)) {
            Optional<String> problem = identity.catalog().problem();
            if (problem.isPresent()) {
                throw new CommandFailure("the tunneler is not connected"
                        + table.owners().in(identity.key()) + ": " + NetworkText.of(problem.get()));
            }
        }
        throw new CommandFailure(network.map(owner -> address + " " + table.lacks(owner))
                        .orElse("no service that you may use is at " + address)
                + ": '" + Launcher.typed() + " list services' shows yours, and 'request SERVICE' asks for access");
    }

    /** If no identity has the address, a refused one may have lost it. Blocks. */
    Response.Text refusal(String address) {
        List<String> files = serviceAt(address)
                .map(service -> List.of(service.identity()))
                .orElseGet(() -> tunneler.identitiesOf(networkAt(address)))
                .stream()
                .map(ServedIdentity::key)
                .toList();
        return new Response.Text(problems.refused()
                .filter(login -> files.contains(login.file()))
                .findFirst()
                .map(TunnelerStatus.Login::text)
                .orElse(""));
    }

    /** The response has only the proxy until the service can be used. An SSH service can be used once ssh's files have it. */
    Response.Way way(String name) {
        DialTable table = tunneler.table();
        Optional<DialedService> service = table.named(name)
                .filter(known -> sshFilesOf(known)
                        .map(files -> files.hasWritten(known.name()))
                        .orElse(true));
        Optional<SshFiles> ssh = service.flatMap(this::sshFilesOf);
        return new Response.Way(
                tunneler.proxy(),
                tunneler.connectCommand(),
                ssh.map(_ -> true),
                ssh.flatMap(SshFiles::configToName).map(Path::toString),
                service.flatMap(table::detour),
                service.stream()
                        .flatMap(known -> known.share().lostAddresses().stream())
                        .map(Name::toString)
                        .toList(),
                service.map(ConnectRequests::interceptConfig),
                service.flatMap(known -> known.service().webUrl()));
    }

    private Optional<SshFiles> sshFilesOf(DialedService service) {
        return service.service().isSsh() ? tunneler.up().map(Tunneler.Up::ssh) : Optional.empty();
    }

    /** An empty object for a service without addresses. */
    private static JsonNode interceptConfig(DialedService service) {
        ObjectNode config = JsonNodeFactory.instance.objectNode();
        service.intercept().ifPresent(intercept -> {
            intercept.protocols().stream().map(Protocol::text).forEach(config.putArray("protocols")::add);
            intercept.addresses().forEach(config.putArray("addresses")::add);
            config.set("portRanges", Target.json(intercept.ports()));
        });
        return config;
    }

    private Optional<DialedService> serviceAt(String address) {
        String target = target(address);
        DialTable table = tunneler.table();
        return table.services().stream()
                .flatMap(service -> service.intercept().stream())
                .flatMap(intercept -> table.find(ProgramAddress.client(target, intercept)).stream())
                .findFirst();
    }

    private Optional<String> networkAt(String address) {
        return tunneler.table().ownerOf(ProgramAddress.client(target(address), InetAddress.getLoopbackAddress()));
    }

    private static String target(String address) {
        HostPort given = HostPort.parse(address);
        return "tcp:" + new HostPort(HostNames.normalized(given.host()).orElse(given.host()), given.port());
    }
}
