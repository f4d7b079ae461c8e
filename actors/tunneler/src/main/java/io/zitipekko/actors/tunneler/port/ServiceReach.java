package io.zitipekko.actors.tunneler.port;

import io.zitipekko.actors.tunneler.config.DialOptions;
import io.zitipekko.actors.tunneler.config.HostConfigs;
import io.zitipekko.actors.tunneler.config.HostTerminator;
import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.bodies.destination.Destination;
import io.zitipekko.bodies.destination.DialedAddress;
import io.zitipekko.bodies.destination.HostTarget;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.bodies.destination.Target;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.control.RouteException;
import io.zitipekko.transport.refusal.NetworkName;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a service's configs say about the connections that can work. It asks the code by which hosts decide. Where a config is missing
 * or unusable, an SDK may be the host, so that forbids nothing.
 */
public final class ServiceReach {
    private static final int MAX_SHOWN = 3;

    private final Service service;
    /** What this machine calls it. */
    private final String name;

    private final Optional<Intercept> intercept;
    private final List<HostTarget> hosts;
    /** Whether the dialed address chooses the host, as for the machines of an SSH service. */
    private final boolean addressChoosesHost;

    public ServiceReach(Service service) {
        this(service, service.name());
    }

    ServiceReach(Service service, String name) {
        this.service = service;
        this.name = name;
        this.intercept = readable(() -> Intercept.read(service.configs()), Optional.empty());
        this.hosts = readable(() -> HostConfigs.read(service.configs()), List.<HostTerminator>of()).stream()
                .map(HostTerminator::target)
                .toList();
        String instance = readable(() -> DialOptions.read(service.configs()), DialOptions.NONE)
                .instance();
        this.addressChoosesHost =
                instance.contains("$" + DialedAddress.HOST) || instance.contains("$" + DialedAddress.IP);
    }

    /** Hosting and interception report such a config. */
    private static <T> T readable(Supplier<T> config, T otherwise) {
        try {
            return config.get();
        } catch (IllegalArgumentException unusable) {
            return otherwise;
        }
    }

    /** For a forward that names this service, and perhaps one of its ports. */
    public Resolution byName(Forward forward, OptionalInt named) {
        Optional<Resolution> unfit = unfit(forward);
        if (unfit.isPresent()) {
            return unfit.get();
        }
        if (named.isEmpty() && takesOwnAddress(forward)) {
            return new Resolution.Leads(new ServicePort(name, forward.bind(), Optional.empty()));
        }
        List<String> addresses = addresses();
        boolean needsAddress = addressChoosesHost
                || (!hosts.isEmpty()
                        && hosts.stream().allMatch(host -> host.address().isEmpty()));
        Optional<String> host =
                addresses.stream().filter(ServiceReach::isOneMachine).findFirst();
        if (needsAddress && (host.isEmpty() || addresses.size() > 1)) {
            return unusable("it leads to " + some(addresses) + ", so name one machine: write HOST:PORT:"
                    + forward.local() + " in place of " + NetworkName.of(forward.toString()));
        }
        List<PortRange> ports = ports();
        boolean hasOne =
                ports.size() == 1 && ports.getFirst().low() == ports.getFirst().high();
        int port = named.orElse(hasOne ? ports.getFirst().low() : forward.bind().port());
        if (!ports.isEmpty() && ports.stream().noneMatch(range -> range.contains(port))) {
            return unusable(otherPorts(name, forward));
        }
        return byAddress(forward, new HostPort(host.orElse("127.0.0.1"), port));
    }

    /** For a forward to an address of this service. */
    Resolution byAddress(Forward forward, HostPort to) {
        return unfit(forward)
                .or(() -> refusal(forward.protocol(), to).map(this::unusable))
                .orElseGet(() -> new Resolution.Leads(new ServicePort(name, forward.bind(), Optional.of(to))));
    }

    /** For a forward to a host of this service, at a port or with a protocol that it lacks. */
    Resolution besides(Forward forward, String host) {
        return unfit(forward).orElseGet(() -> unusable(otherPorts(HostPort.bracketed(host), forward)));
    }

    private String otherPorts(String target, Forward forward) {
        return "it has only the ports " + some(ports()) + ", so name one of them, as in "
                + NetworkName.of(target + ":" + Math.max(1, ports().getFirst().low()) + ":" + forward.local());
    }

    private Optional<Resolution> unfit(Forward forward) {
        List<String> protocols = Stream.concat(
                        intercept.stream()
                                .flatMap(config -> config.protocols().stream())
                                .map(Protocol::text),
                        targets().flatMap(target -> target.protocols().stream()))
                .toList();
        return service.behindGateway()
                .map(app ->
                        "the gateway serves a web app only under its own name. Use a browser or the proxy, or forward "
                                + NetworkName.of(app + ":" + forward.local()))
                .or(() -> Optional.of(
                                forward.protocol() == Protocol.UDP
                                        ? "it carries only TCP: leave out :udp"
                                        : "it carries only UDP: add :udp")
                        .filter(_ -> !protocols.isEmpty()
                                && !protocols.contains(forward.protocol().text())))
                .map(this::unusable);
    }

    /** A host is told the address of the port itself, as by OpenZiti's tunneler, wherever that can work. */
    private boolean takesOwnAddress(Forward forward) {
        if (addressChoosesHost) {
            return false;
        }
        int port = forward.bind().port();
        if (hosts.isEmpty()
                || refusal(forward.protocol(), new HostPort("127.0.0.1", port)).isEmpty()) {
            return true;
        }
        try {
            return PortOpener.reachedAt(forward.bind().host()).stream()
                    .anyMatch(own -> refusal(forward.protocol(), new HostPort(AddressText.of(own), port))
                            .isEmpty());
        } catch (IOException noInterface) {
            // Opening the port reports that, and tries again.
            return true;
        }
    }

    /** Empty if any host would take it. */
    private Optional<String> refusal(Protocol protocol, HostPort to) {
        DialedAddress dialed = DialedAddress.of(new Destination(protocol.text(), to.host(), to.port()));
        List<String> reasons = new ArrayList<>();
        for (HostTarget host : hosts) {
            try {
                var _ = host.server(dialed);
                return Optional.empty();
            } catch (RouteException refused) {
                reasons.add(Cause.text(refused));
            }
        }
        return reasons.stream().findFirst();
    }

    private Stream<Target> targets() {
        return hosts.stream().flatMap(host -> host.targets().stream());
    }

    private List<String> addresses() {
        return intercept
                .map(Intercept::addresses)
                .orElseGet(() -> targets().map(Target::address).distinct().toList());
    }

    private List<PortRange> ports() {
        return intercept
                .map(Intercept::ports)
                .orElseGet(() -> targets()
                        .flatMap(target -> target.ports().stream())
                        .distinct()
                        .toList());
    }

    private static boolean isOneMachine(String address) {
        return !address.contains("/") && !address.startsWith("*");
    }

    private static String some(List<?> values) {
        return values.stream().limit(MAX_SHOWN).map(Object::toString).collect(Collectors.joining(", "))
                + (values.size() > MAX_SHOWN ? " and others" : "");
    }

    private Resolution unusable(String reason) {
        return new Resolution.Unusable(name, reason);
    }
}
