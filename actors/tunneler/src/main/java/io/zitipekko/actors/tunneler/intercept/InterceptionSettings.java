package io.zitipekko.actors.tunneler.intercept;

import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.actors.tunneler.allow.PortUsers;
import io.zitipekko.actors.tunneler.dns.NameServer.Unanswerable;
import io.zitipekko.actors.tunneler.dns.NameServerSettings;
import io.zitipekko.actors.tunneler.dns.PoolRange;
import io.zitipekko.actors.tunneler.dns.Upstream;
import io.zitipekko.actors.tunneler.dns.Upstreams.Mode;
import io.zitipekko.actors.tunneler.host.HostSettings;
import io.zitipekko.actors.tunneler.port.PortSettings;
import io.zitipekko.actors.tunneler.resolver.SystemResolver.Method;
import io.zitipekko.actors.tunneler.tproxy.Wanted;
import io.zitipekko.actors.tunneler.tproxy.Wanted.OwnLan;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a machine intercepts.
 *
 * @param pools for IPv4, in the order of preference. The next one is taken if a route of the machine leads into one
 * @param lanInterfaces those whose neighbors may use this machine as their gateway to services
 * @param addressFile keeps the names' addresses across restarts
 * @param udpIdle a UDP flow ends after this time without a datagram
 */
public record InterceptionSettings(
        NameServerSettings nameServer,
        List<PoolRange> pools,
        Optional<PoolRange> ipv6Pool,
        Registration registration,
        OwnLan ownLan,
        ClientAddress clientAddress,
        List<String> lanInterfaces,
        Optional<Path> addressFile,
        Duration udpIdle) {
    /** The usual name of the address file. */
    public static final String ADDRESS_FILE = "tunnel-addresses";

    /** Reserved for benchmarks (RFC 2544), so that no provider or VPN should use it. */
    private static final String SPARE_POOL = "198.18.0.0/15";

    /** The source address of this machine's programs. */
    public enum ClientAddress {
        /** It outlives every network. */
        LOOPBACK,
        /** The one that the kernel would choose without us. */
        MACHINE
    }

    /** How the system's resolver gets to know our name server. */
    public enum Registration {
        /** By the first method that works. */
        AUTO(Method.values()),
        /** As the first name server in {@code resolv.conf}. */
        FILE(Method.FILE),
        /** As the only name server in {@code resolv.conf}, for programs that ask all servers at once. */
        EXCLUSIVE(Method.FILE),
        /** Without changing any setting of the resolver. */
        INTERCEPT(Method.INTERCEPTION),
        NONE;

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        final List<Method> methods;

        Registration(Method... methods) {
            this.methods = List.of(methods);
        }
    }

    public InterceptionSettings {
        pools = List.copyOf(pools);
        lanInterfaces = List.copyOf(lanInterfaces);
    }

    /**
     * Reads the options that commands and a router's config file share.
     *
     * @param options gives the values of an option, such as {@code lanIf}; none for its default
     * @throws IllegalArgumentException with a message that starts with the option's name
     */
    public static InterceptionSettings parse(
            Function<String, List<String>> options, Optional<Path> addressFile, Duration udpIdle) {
        List<InetSocketAddress> addresses = each(options, "resolver", InterceptionSettings::listener);
        List<Upstream> upstreams = each(options, "dnsUpstream", Upstream::parse);
        List<PoolRange> ranges = each(options, "dnsSvcIpRange", PoolRange::parse);
        List<PoolRange> ipv4 = ranges.stream().filter(PoolRange::isIpv4).toList();
        List<PoolRange> ipv6 = ranges.stream().filter(range -> !range.isIpv4()).toList();
        if (ipv4.size() > 1 || ipv6.size() > 1) {
            throw new IllegalArgumentException(
                    "dnsSvcIpRange: " + ranges + " (expected: at most one network for IPv4 and one for IPv6)");
        }
        List<String> lanInterfaces = each(options, "lanIf", Wanted::lanInterface);
        // The machines of a LAN have a route to the pool, which would not follow it.
        List<PoolRange> usual = lanInterfaces.isEmpty()
                ? List.of(PoolRange.parse(PoolRange.DEFAULT), PoolRange.parse(SPARE_POOL))
                : List.of(PoolRange.parse(PoolRange.DEFAULT));
        return new InterceptionSettings(
                new NameServerSettings(
                        addresses.isEmpty() ? NameServerSettings.DEFAULT.addresses() : addresses,
                        upstreams,
                        choice(options, "dnsUpstreamMode", Mode.values())
                                .orElse(upstreams.isEmpty() ? Mode.SERIAL : Mode.PARALLEL),
                        choice(
                                        options,
                                        "dnsUnanswerable",
                                        Unanswerable.REFUSED,
                                        Unanswerable.SERVFAIL,
                                        Unanswerable.TIMEOUT)
                                .orElse(Unanswerable.REFUSED)),
                ipv4.isEmpty() ? usual : ipv4,
                ipv6.stream().findFirst(),
                choice(options, "systemResolver", Registration.values()).orElse(Registration.AUTO),
                choice(options, "ownLan", OwnLan.values()).orElse(OwnLan.AUTO),
                choice(options, "clientAddress", ClientAddress.values()).orElse(ClientAddress.LOOPBACK),
                lanInterfaces,
                addressFile,
                udpIdle);
    }

    /**
     * Makes an engine read the services' addresses, host, and open the ports of {@code proxy.v1} on loopback, as
     * OpenZiti's mode {@code tproxy} does. The ports serve every user.
     *
     * @param who "this router", for example
     */
    public EngineSettings applyTo(EngineSettings engine, String who) {
        return engine.withIntercepts()
                .withHosting(HostSettings.BY_CONFIGS.withNameServer(nameServer))
                .withPorts(new PortSettings(List.of(), "127.0.0.1", udpIdle, who, PortUsers.ANY));
    }

    private static <T> List<T> each(Function<String, List<String>> options, String name, Function<String, T> parse) {
        List<String> values = options.apply(name);
        try {
            return values.stream()
                    .flatMap(value -> Stream.of(value.split(",")))
                    .map(String::strip)
                    .filter(value -> !value.isEmpty())
                    .map(parse)
                    .distinct()
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
        }
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    private static <T extends Enum<T>> Optional<T> choice(
            Function<String, List<String>> options, String name, T... known) {
        return each(
                        options,
                        name,
                        text -> Stream.of(known)
                                .filter(value -> value.name().equalsIgnoreCase(text))
                                .findFirst()
                                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' (expected: "
                                        + Stream.of(known)
                                                .map(value -> value.name().toLowerCase(Locale.ROOT))
                                                .collect(Collectors.joining(", "))
                                        + ")")))
                .stream()
                .findFirst();
    }

    private static InetSocketAddress listener(String text) {
        try {
            return Upstream.parse(
                            text.replaceFirst("//localhost\\b", "//127.0.0.1").replace("//:", "//0.0.0.0:"))
                    .address();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' (expected: an IP address to listen on, as in udp://127.0.0.1:53)", e);
        }
    }
}
