package io.zitipekko.config;

import io.zitipekko.actors.controller.event.output.EventOutputSettings;
import io.zitipekko.actors.controller.raft.RaftSettings.Timing;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.controller.settings.HistorySettings;
import io.zitipekko.config.section.BackupSettings;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.ListeningInterface;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.ReloadingIdentity;
import io.zitipekko.transport.tls.listener.TlsVersions;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A controller's node file after reading and checking (protocol/07 sections 3 to 9).
 *
 * @param settings settings of the controller
 * @param dataDir folder of the model log: {@code cluster.dataDir}, or the path in {@code db}
 * @param web the HTTP servers
 * @param cluster this controller's place among several
 * @param events the outputs for events
 * @param warnings one line for each key without effect
 * @param openZitiStore store of the OpenZiti controller that used this file before; empty when there is none
 * @param certificates files of the certificates of this controller and its HTTP servers
 * @param downloads directory of the client's archives; empty if downloads are off
 * @param mistakes those of the warnings that an administrator should act on
 */
public record ControllerConfig(
        ControllerSettings settings,
        Path dataDir,
        List<WebServer> web,
        Cluster cluster,
        List<EventOutputSettings> events,
        List<String> warnings,
        Optional<Path> openZitiStore,
        List<Path> certificates,
        Optional<Path> downloads,
        BackupSettings backups,
        List<String> mistakes) {

    public ControllerConfig(
            ControllerSettings settings,
            Path dataDir,
            List<WebServer> web,
            Cluster cluster,
            List<EventOutputSettings> events,
            List<String> warnings) {
        this(settings, dataDir, web, cluster, events, warnings, Optional.empty());
    }

    /** Stops watching the identity files, which may then be deleted. */
    public void stopWatching() {
        ReloadingIdentity.close(List.of(settings.identity()));
        ReloadingIdentity.close(web.stream().map(WebServer::identity).toList());
    }

    public ControllerConfig(
            ControllerSettings settings,
            Path dataDir,
            List<WebServer> web,
            Cluster cluster,
            List<EventOutputSettings> events,
            List<String> warnings,
            Optional<Path> openZitiStore) {
        this(
                settings,
                dataDir,
                web,
                cluster,
                events,
                warnings,
                openZitiStore,
                List.of(),
                Optional.empty(),
                BackupSettings.OFF,
                List.of());
    }

    /** The addresses at which it listens for routers and HTTP clients. */
    public Set<HostPort> listeners() {
        Set<HostPort> all = new HashSet<>();
        all.add(new HostPort(settings.control().bindHost(), settings.control().bindPort()));
        web.forEach(server -> server.bindPoints().forEach(at -> all.add(at.bind())));
        settings.publicName().ifPresent(name -> all.add(name.bind()));
        return all;
    }

    /** The web server whose APIs a public name serves: the first with the client API. */
    public static Optional<WebServer> ofPublicName(List<WebServer> web) {
        return web.stream()
                .filter(server -> server.bindings().contains("edge-client"))
                .findFirst();
    }

    /** For work without listeners: such a controller also has no port for a fleet. */
    public ControllerConfig withoutFleet() {
        return with(settings.withFleet(Optional.empty()));
    }

    public ControllerConfig withHistory(HistorySettings history) {
        return with(settings.withHistory(history));
    }

    private ControllerConfig with(ControllerSettings other) {
        return new ControllerConfig(
                other,
                dataDir,
                web,
                cluster,
                events,
                warnings,
                openZitiStore,
                certificates,
                downloads,
                backups,
                mistakes);
    }

    /**
     * An HTTP server: several addresses with the same APIs.
     *
     * @param identity its certificates: those of the node, unless the file names others
     * @param bindings names of its APIs, e.g. {@code edge-client}
     * @param oidc options of its OpenID provider; empty when it has none
     * @param metrics options of its endpoint for Prometheus
     */
    public record WebServer(
            String name,
            List<BindPoint> bindPoints,
            Supplier<Identity> identity,
            Set<String> bindings,
            Timeouts timeouts,
            Optional<OidcOptions> oidc,
            MetricsOptions metrics,
            List<WebPage> pages,
            TlsVersions tlsVersions) {
        public WebServer(
                String name,
                List<BindPoint> bindPoints,
                Supplier<Identity> identity,
                Set<String> bindings,
                Timeouts timeouts,
                Optional<OidcOptions> oidc,
                MetricsOptions metrics) {
            this(name, bindPoints, identity, bindings, timeouts, oidc, metrics, List.of(), TlsVersions.BOTH);
        }
    }

    /**
     * Options of the bindings {@code spa} and {@code zac}: a web application whose files the operator installs (protocol/07 section 7).
     *
     * @param path first segment of its address, e.g. {@code zac}
     * @param sharedFolders its folders that old builds of the console ask for without the path
     */
    public record WebPage(String path, Path location, String indexFile, List<String> sharedFolders) {}

    /**
     * Options of the binding {@code metrics} (protocol/07 section 7).
     *
     * @param scrapeCert the only client certificate that may read; empty lets everybody read
     * @param includeTimestamps whether routers' measurements have their time
     */
    public record MetricsOptions(Optional<X509Certificate> scrapeCert, boolean includeTimestamps) {
        public static final MetricsOptions NONE = new MetricsOptions(Optional.empty(), false);
    }

    /**
     * Options of the binding {@code edge-oidc} (protocol/07 section 7).
     *
     * @param redirectUris allowed addresses for authorization codes. When empty, only programs on the user's own
     *     machine may receive them
     * @param postLogoutUris allowed addresses for browsers after a log-out, with the same default
     * @param allowedHostnames host names of the provider that only a certificate's wildcard covers
     */
    public record OidcOptions(List<String> redirectUris, List<String> postLogoutUris, List<String> allowedHostnames) {
        public static final OidcOptions NONE = new OidcOptions(List.of(), List.of(), List.of());

        public OidcOptions {
            redirectUris = List.copyOf(redirectUris);
            postLogoutUris = List.copyOf(postLogoutUris);
            allowedHostnames = List.copyOf(allowedHostnames);
        }
    }

    /**
     * @param bindHost interface to listen on
     * @param bindPort port to listen on
     * @param address address for clients, {@code host:port}
     * @param newAddress address to which the controller will move; clients learn it and use it from then on
     */
    public record BindPoint(String bindHost, int bindPort, String address, Optional<String> newAddress) {
        public BindPoint(String bindHost, int bindPort, String address) {
            this(bindHost, bindPort, address, Optional.empty());
        }

        public HostPort bind() {
            return new HostPort(bindHost, bindPort);
        }
    }

    /** Time limits for reading a request, for a connection without requests, and for writing an answer. */
    public record Timeouts(Duration read, Duration idle, Duration write) {}

    /**
     * This controller as one of several. Without a host it stays alone.
     *
     * @param host name or address of this controller for the others; empty for a lone controller
     * @param port its port for the others
     * @param bind interface to listen on, if the file names one
     * @param preferredLeader whether a leader that is not preferred hands over to this controller
     * @param timing time-outs of the log
     * @param others control addresses of the controllers whose network this one joins by itself. Without them it waits
     *     until it is added, or until a command begins a network
     * @param ownSettings the sections in which it may differ from the others
     */
    public record Cluster(
            Optional<String> host,
            int port,
            Optional<String> bind,
            boolean preferredLeader,
            Timing timing,
            List<TransportAddress> others,
            Set<String> ownSettings) {
        public Cluster {
            others = List.copyOf(others);
            ownSettings = Set.copyOf(ownSettings);
        }

        public Cluster(Optional<String> host, int port, Optional<String> bind, boolean preferredLeader, Timing timing) {
            this(host, port, bind, preferredLeader, timing, List.of(), Set.of());
        }

        public static final Cluster LONE = new Cluster(Optional.empty(), 0, Optional.empty(), false, Timing.DEFAULT);

        /** {@code host:port} for the other controllers; empty for a lone controller. */
        public Optional<String> address() {
            return host.map(name -> new HostPort(name, port).toString());
        }

        /** The interface to listen on for the other controllers. */
        public String listensAt() {
            return bind.orElseGet(() -> ListeningInterface.of(host.orElse("")));
        }
    }
}
