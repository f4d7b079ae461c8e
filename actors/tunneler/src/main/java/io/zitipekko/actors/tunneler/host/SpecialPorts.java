package io.zitipekko.actors.tunneler.host;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.AllowList.Kind;
import io.zitipekko.actors.tunneler.allow.AllowedTargets;
import io.zitipekko.actors.tunneler.config.AppData;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.bodies.destination.Destination;
import io.zitipekko.bodies.destination.ExceptedTargets;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.dial.LocalEnd;
import io.zitipekko.transport.dial.LowPorts;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.refusal.NetworkName;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.RefusalCode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides about the ports that a protocol needs besides its server's: a low source port for NFS, and a second port for TFTP. Where the
 * owner's limits withhold one, the dial still succeeds, and only the program fails. So it keeps the cause for {@code explain}.
 * Thread-safe.
 */
public final class SpecialPorts {
    private static final Logger LOG = LoggerFactory.getLogger(SpecialPorts.class);

    private static final int NFS = 2049;
    /** Below it are the fixed source ports of protocols such as NTP, whose servers do not ask for them. */
    private static final int FIRST_CHOSEN_PORT = 512;

    private static final PortRange HIGH_PORTS = new PortRange(1024, 65_535);
    private static final Duration RECENT = Duration.ofMinutes(15);

    private record Withheld(Destination server, String reason, Instant time) {}

    private final AllowList limits;
    private final InstantSource clock;
    private final LogOnce logged;
    /** The latest of each service, by its id. */
    private final Map<String, Withheld> withheld = new ConcurrentHashMap<>();

    public SpecialPorts(AllowList limits, InstantSource clock) {
        this.limits = limits;
        this.clock = clock;
        this.logged = LogOnce.daily(clock);
    }

    /** @param excepted what is cut out of the service now */
    LocalEnd of(
            Service service,
            AppData client,
            Optional<InetSocketAddress> source,
            TransportAddress server,
            Supplier<ExceptedTargets> excepted) {
        int clientPort = client.sourcePort();
        return new LocalEnd(
                source,
                address -> LowPorts.isLow(clientPort)
                        && mayUseLowPort(service, Destination.of(server), address, clientPort),
                Optional.of(port -> mayFollow(service, server, port, excepted.get())));
    }

    private boolean mayUseLowPort(Service service, Destination server, InetAddress address, int clientPort) {
        boolean allowed = limits.allows(Kind.LOW_PORT, server.host(), address, server.port());
        if (!allowed && clientPort >= FIRST_CHOSEN_PORT) {
            withhold(service, server, lacksLowPort(server));
        }
        return allowed;
    }

    private boolean mayFollow(
            Service service, TransportAddress server, InetSocketAddress port, ExceptedTargets excepted) {
        if (!limits.allows(Kind.TARGET, server.host(), port.getAddress(), port.getPort())) {
            withhold(
                    service,
                    Destination.of(server),
                    AllowedTargets.needed(
                            Kind.TARGET, RefusalCode.TFTP_PORT.phrase() + ", which", server.host(), HIGH_PORTS));
            return false;
        }
        return excepted.targets().isEmpty()
                || !excepted.contains(Destination.of(new TransportAddress("udp", server.host(), port.getPort())));
    }

    /** Without a port, because NFSv3 also needs the changing one of mountd. */
    private static String lacksLowPort(Destination server) {
        return AllowedTargets.needed(
                Kind.LOW_PORT,
                RefusalCode.LOW_SOURCE_PORT.phrase() + ". Such a port",
                server.host(),
                new PortRange(0, 65_535));
    }

    private void withhold(Service service, Destination server, String reason) {
        withheld.values().removeIf(old -> !isRecent(old));
        withheld.put(service.id(), new Withheld(server, reason, clock.instant()));
        if (logged.isDue(service.id() + reason)) {
            LogLine.info(LOG).serviceName(service.name()).log("service {}: {}", NetworkName.of(service.name()), reason);
        }
    }

    private boolean isRecent(Withheld one) {
        return one.time().plus(RECENT).isAfter(clock.instant());
    }

    /** What a client of the service with this id has recently lacked, at any server. */
    public Optional<String> lacking(String service) {
        return recent(service).map(Withheld::reason);
    }

    /** What programs lack at this server, which has these addresses. */
    public Optional<String> lacking(String service, Destination server, List<InetAddress> addresses) {
        Optional<String> seen =
                recent(service).filter(one -> one.server().equals(server)).map(Withheld::reason);
        if (seen.isPresent() || server.port() != NFS) {
            return seen;
        }
        return addresses.stream().allMatch(address -> limits.allows(Kind.LOW_PORT, server.host(), address, NFS))
                ? LowPorts.problem().map(problem -> RefusalCode.LOW_SOURCE_PORT.phrase() + ", and " + problem)
                : Optional.of(lacksLowPort(server));
    }

    private Optional<Withheld> recent(String service) {
        return Optional.ofNullable(withheld.get(service)).filter(this::isRecent);
    }
}
