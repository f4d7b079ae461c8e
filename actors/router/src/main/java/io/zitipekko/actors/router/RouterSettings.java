package io.zitipekko.actors.router;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.fleet.FleetPort;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.intercept.InterceptionSettings;
import io.zitipekko.actors.tunneler.port.Forward;
import io.zitipekko.actors.tunneler.port.PortSettings;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.ChannelOptions;
import io.zitipekko.transport.dial.HttpProxy;
import io.zitipekko.transport.dial.LocalInterface;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.resume.WaitingConnections;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.tls.listener.ListenerLimits;
import io.zitipekko.transport.tls.listener.TlsVersions;
import io.zitipekko.transport.websocket.WebSocketOptions;
import io.zitipekko.transport.xgress.XgressOptions;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The checked settings of a router (protocol/07 sections 10 to 14).
 *
 * @param id the router's id, which is the common name of its client certificate
 * @param identity its current certificates and keys; read it at each use, so that a renewed certificate takes effect
 * @param version the reported version as in protocol/01 section 5, at least 1.6.6 so that peers use several underlays
 *     for a link
 * @param controllers addresses of its controllers
 * @param link settings of its links
 * @param edge settings of its side for SDKs; absent for a router that only forwards
 * @param transport settings for dials of {@code transport} terminators
 * @param forwarder times and limits of the data plane
 * @param csr contents of its requests for renewed certificates
 * @param dataDir folder for data that survives restarts: controllers' addresses, data model
 * @param metricsInterval time between two reports to the controllers
 * @param watching its web servers, for health checks and measurements
 * @param fleet its port for the actor cluster of a fleet, if it joins that
 * @param tunnel settings of its tunneler, if it hosts or dials services itself
 * @param allowed the limits that its owner has set, for its tunneler and its terminators
 * @param listenerLimits limits of its TLS listeners
 * @param mistakes those of its config file, which it tells its controllers
 */
@RecordBuilder
public record RouterSettings(
        RouterId id,
        Supplier<Identity> identity,
        String version,
        Controllers controllers,
        Links link,
        Optional<Edge> edge,
        TransportDial transport,
        Forwarding forwarder,
        Csr csr,
        Path dataDir,
        Duration metricsInterval,
        Monitoring watching,
        Optional<FleetPort> fleet,
        Optional<Tunnel> tunnel,
        AllowList allowed,
        ListenerLimits listenerLimits,
        List<String> mistakes) {
    public RouterSettings {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(identity, "identity");
        Objects.requireNonNull(edge, "edge");
    }

    /** A router without a tunneler. */
    public RouterSettings(
            RouterId id,
            Supplier<Identity> identity,
            String version,
            Controllers controllers,
            Links link,
            Optional<Edge> edge,
            TransportDial transport,
            Forwarding forwarder,
            Csr csr,
            Path dataDir,
            Duration metricsInterval,
            Monitoring watching,
            Optional<FleetPort> fleet) {
        this(
                id,
                identity,
                version,
                controllers,
                link,
                edge,
                transport,
                forwarder,
                csr,
                dataDir,
                metricsInterval,
                watching,
                fleet,
                Optional.empty(),
                AllowList.OPEN,
                ListenerLimits.DEFAULT,
                List.of());
    }

    /** The same, with these limits in place of those of the same kind. */
    public RouterSettings allowing(AllowList other) {
        return RouterSettingsBuilder.builder(this).allowed(other.over(allowed)).build();
    }

    public RouterSettings withMistakes(List<String> found) {
        return RouterSettingsBuilder.builder(this).mistakes(List.copyOf(found)).build();
    }

    /** A router without web servers that joins no actor cluster. */
    public RouterSettings(
            RouterId id,
            Supplier<Identity> identity,
            String version,
            Controllers controllers,
            Links link,
            Optional<Edge> edge,
            TransportDial transport,
            Forwarding forwarder,
            Csr csr,
            Path dataDir,
            Duration metricsInterval) {
        this(
                id,
                identity,
                version,
                controllers,
                link,
                edge,
                transport,
                forwarder,
                csr,
                dataDir,
                metricsInterval,
                Monitoring.NONE,
                Optional.empty());
    }

    /**
     * @param endpoints first addresses; the endpoints file replaces them once it has some
     * @param endpointsFile file for addresses that controllers announce
     * @param options options of the control channels
     * @param requestTimeout default time-out of requests
     * @param startupTimeout time after which the router stops if it has found no controller since its start; zero means
     *     never
     * @param proxy the way to controllers and other routers; empty for direct connections
     * @param from the interface for control channels; empty if the operating system chooses
     * @param maxStaleness how long the router may decide without confirmation from a quorum; empty for no limit
     */
    public record Controllers(
            List<TransportAddress> endpoints,
            Path endpointsFile,
            ChannelOptions options,
            Duration requestTimeout,
            Duration startupTimeout,
            Optional<HttpProxy> proxy,
            Optional<LocalInterface> from,
            Optional<Duration> maxStaleness) {
        public Controllers {
            endpoints = List.copyOf(endpoints);
        }

        /** Without a proxy, from any interface, and without a limit on staleness. */
        public Controllers(
                List<TransportAddress> endpoints,
                Path endpointsFile,
                ChannelOptions options,
                Duration requestTimeout,
                Duration startupTimeout) {
            this(
                    endpoints,
                    endpointsFile,
                    options,
                    requestTimeout,
                    startupTimeout,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /**
     * The addresses for other routers' links, and the settings for links to others. Without listeners other routers
     * cannot dial this one, and without dialers it dials none.
     */
    public record Links(List<LinkListener> listeners, List<LinkDialer> dialers) {
        public Links {
            listeners = List.copyOf(listeners);
            dialers = List.copyOf(dialers);
        }
    }

    /**
     * @param bind address to listen at
     * @param advertise address for other routers
     * @param localBinding interface name, a part of link keys; may be empty
     * @param groups a dialer uses only listeners with a common group
     */
    public record LinkListener(
            TransportAddress bind,
            TransportAddress advertise,
            String localBinding,
            List<String> groups,
            ChannelOptions options) {
        public LinkListener {
            groups = List.copyOf(groups);
        }
    }

    /**
     * @param localBinding interface name, a part of link keys; may be empty
     * @param maxDefaultConnections 1 to 100
     * @param maxAckConnections 0 to 100
     * @param healthy pauses between dials of a router that is connected to a controller
     * @param unhealthy pauses between dials of a router that is reported as disconnected
     * @param from the interface to use; empty if the operating system chooses
     */
    public record LinkDialer(
            String localBinding,
            List<String> groups,
            int maxDefaultConnections,
            int maxAckConnections,
            Backoff.Policy healthy,
            Backoff.Policy unhealthy,
            ChannelOptions options,
            Optional<LocalInterface> from) {
        /** The values of protocol/04 section 1.11. */
        public static final LinkDialer DEFAULT = new LinkDialer(
                "",
                List.of("default"),
                3,
                1,
                new Backoff.Policy(Duration.ofSeconds(5), Duration.ofMinutes(5), 1.5, Backoff.Jitter.FACTOR),
                new Backoff.Policy(Duration.ofMinutes(1), Duration.ofHours(1), 10, Backoff.Jitter.FACTOR),
                ChannelOptions.LINK);

        public LinkDialer {
            groups = List.copyOf(groups);
        }

        /** The operating system chooses the interface. */
        public LinkDialer(
                String localBinding,
                List<String> groups,
                int maxDefaultConnections,
                int maxAckConnections,
                Backoff.Policy healthy,
                Backoff.Policy unhealthy,
                ChannelOptions options) {
            this(
                    localBinding,
                    groups,
                    maxDefaultConnections,
                    maxAckConnections,
                    healthy,
                    unhealthy,
                    options,
                    Optional.empty());
        }
    }

    /**
     * @param listeners at least one
     * @param apiSessionHeartbeat interval for reports of legacy API sessions in use, 10 to 60 s
     * @param sessionValidation settings for checking service sessions after a reconnect
     */
    public record Edge(
            List<EdgeListener> listeners, Duration apiSessionHeartbeat, SessionValidation sessionValidation) {
        public Edge {
            listeners = List.copyOf(listeners);
        }
    }

    /**
     * @param bind address to listen at
     * @param advertise address for SDKs
     * @param options options of the edge channels
     * @param lookupApiSessionTimeout time to wait for an unknown token in a Hello before the channel closes
     * @param dialTimeout time for a hosting SDK to answer a Dial
     * @param xgress options of circuits that end in these connections
     * @param browsers for a listener of type {@code wss}, which serves SDKs in browsers; empty for others
     */
    public record EdgeListener(
            TransportAddress bind,
            TransportAddress advertise,
            ChannelOptions options,
            Duration lookupApiSessionTimeout,
            Duration dialTimeout,
            XgressOptions xgress,
            Optional<BrowserAccess> browsers) {
        /** A listener without websockets. */
        public EdgeListener(
                TransportAddress bind,
                TransportAddress advertise,
                ChannelOptions options,
                Duration lookupApiSessionTimeout,
                Duration dialTimeout,
                XgressOptions xgress) {
            this(bind, advertise, options, lookupApiSessionTimeout, dialTimeout, xgress, Optional.empty());
        }

        /** A listener with the times of protocol/02. */
        public static EdgeListener of(TransportAddress bind, TransportAddress advertise) {
            return new EdgeListener(
                    bind,
                    advertise,
                    ChannelOptions.EDGE_LISTENER,
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(5),
                    XgressOptions.DEFAULTS);
        }
    }

    /**
     * @param identity has a certificate that browsers trust
     * @param options times of the websockets
     */
    public record BrowserAccess(Supplier<Identity> identity, WebSocketOptions options) {}

    /** Checks {@code chunkSize} sessions at a time, with random pauses within these limits. */
    public record SessionValidation(int chunkSize, Duration minPause, Duration maxPause) {
        public static final SessionValidation DEFAULT =
                new SessionValidation(1000, Duration.ofMillis(250), Duration.ofMillis(1500));
    }

    /**
     * The router's own tunneler. It hosts the services that the router's identity may bind.
     *
     * @param offersServices whether it opens ports that lead to services: these, and those of configs {@code proxy.v1}
     * @param bind the IP address of those ports
     * @param xgress options of its circuits
     * @param udpIdle time without datagrams after which a client's circuit ends
     * @param interception present in the mode {@code tproxy}
     */
    public record Tunnel(
            boolean offersServices,
            List<Forward> ports,
            String bind,
            XgressOptions xgress,
            Duration udpIdle,
            Optional<InterceptionSettings> interception) {
        public Tunnel {
            ports = List.copyOf(ports);
        }

        /** A tunneler that only hosts. */
        public static final Tunnel HOST = new Tunnel(
                false, List.of(), "127.0.0.1", XgressOptions.DEFAULTS, PortSettings.UDP_IDLE, Optional.empty());
    }

    /**
     * @param connectTimeout time-out of a TCP connection; the deadline of the route also limits it
     * @param xgress options of circuits that end in TCP connections
     */
    public record TransportDial(Duration connectTimeout, XgressOptions xgress) {
        public static final TransportDial DEFAULT = new TransportDial(Duration.ofSeconds(10), XgressOptions.DEFAULTS);
    }

    /**
     * @param faultInterval shortest time between two reports of faults; the first one is sent at once
     * @param idleInterval time between two searches for idle circuits
     * @param idleCircuitTimeout idle time after which the router asks the controller about a circuit
     * @param closeCheckInterval time between two checks of an unrouted circuit, and idle time after which it is removed
     * @param circuitTimeout time for a controller to create a circuit
     * @param maxDials number of terminators of one service that may be dialed at once; further dials are refused. All
     *     services together have twice as many
     * @param resumeTimeout how long a connection whose end is this router outlives its circuit
     * @param drainTimeout longest time for which a router that is told to stop waits for its circuits to leave
     */
    public record Forwarding(
            Duration faultInterval,
            Duration idleInterval,
            Duration idleCircuitTimeout,
            Duration closeCheckInterval,
            Duration circuitTimeout,
            int maxDials,
            Duration resumeTimeout,
            Duration drainTimeout) {
        public static final Forwarding DEFAULT = new Forwarding(
                Duration.ofSeconds(1),
                Duration.ofSeconds(60),
                Duration.ofSeconds(60),
                Duration.ofSeconds(5),
                Duration.ofSeconds(30),
                1128,
                WaitingConnections.USUAL_TIMEOUT,
                Duration.ofSeconds(8));
    }

    /** @param minLinks a router with fewer links is not ready */
    public record Monitoring(List<WebServer> web, int minLinks) {
        public static final Monitoring NONE = new Monitoring(List.of(), 0);

        public Monitoring {
            web = List.copyOf(web);
        }
    }

    /**
     * A web server of the router.
     *
     * @param identity its certificates
     * @param health whether it answers health checks
     * @param metrics whether it offers measurements
     * @param scrapeCert the only client certificate that may read measurements; empty lets everybody read
     */
    public record WebServer(
            String name,
            List<TransportAddress> bind,
            Supplier<Identity> identity,
            boolean health,
            boolean metrics,
            Optional<X509Certificate> scrapeCert,
            TlsVersions tlsVersions) {
        public WebServer {
            bind = List.copyOf(bind);
        }
    }

    /** Subject and alternative names in the router's certificate requests. The common name is the router's id. */
    public record Csr(
            String country,
            String province,
            String locality,
            String organization,
            String organizationalUnit,
            List<String> dnsNames,
            List<String> ipAddresses,
            List<String> emails,
            List<String> uris) {
        public Csr {
            dnsNames = List.copyOf(dnsNames);
            ipAddresses = List.copyOf(ipAddresses);
            emails = List.copyOf(emails);
            uris = List.copyOf(uris);
        }
    }

    /** Whether this router decides about SDKs, its tunneler or other members of its fleet. Others do not get the data model. */
    public boolean followsDataModel() {
        return edge.isPresent() || tunnel.isPresent() || fleet.isPresent();
    }
}
