package io.zitipekko.config;

import io.zitipekko.transport.address.TransportAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Creates the smallest working node files. Each node needs one port, because ALPN separates the protocols. Paths are
 * relative to the folder in which the node starts.
 */
public final class MinimalConfigs {
    private MinimalConfigs() {}

    /**
     * The file of a controller with the certificates that {@code pki create} creates under its default names.
     *
     * @param name common name of its certificate
     * @param address address for routers, SDKs and administrators; the certificate must name its host
     */
    public static String controller(Path pki, String name, TransportAddress address) {
        return controller(pki, name, address, Optional.empty());
    }

    /**
     * The file of a controller that is one of several.
     *
     * @param others its address for the other controllers; empty for a lone one
     */
    public static String controller(
            Path pki, String name, TransportAddress address, Optional<TransportAddress> others) {
        return controller(
                pki,
                name,
                Path.of(name + "-data"),
                address,
                others.map(to -> member(to, List.of())).orElse(""));
    }

    /** @param member the result of {@link #member}; empty for a standalone controller */
    public static String controller(Path pki, String name, Path dataDir, TransportAddress address, String member) {
        return String.format(
                Locale.ROOT,
                """
                v: 3
                cluster:
                  dataDir: %1$s
                %9$sidentity:
                  cert: %2$s
                  key: %3$s
                  ca: %4$s
                ctrl:
                  listener: tls:%5$s
                  options:
                    advertiseAddress: tls:%6$s
                edge:
                  api:
                    address: %10$s
                  enrollment:
                    signingCert:
                      cert: %7$s
                      key: %8$s
                web:
                  - name: apis
                    bindPoints:
                      - interface: %5$s
                        address: %10$s
                    apis:
                      - binding: edge-client
                      - binding: edge-management
                      - binding: fabric
                      - binding: health-checks
                      # Metrics for Prometheus. They name routers and services, so only the
                      # client with the certificate in scrapeCert may read them.
                      # - binding: metrics
                      #   options: {scrapeCert: prometheus.pem}
                """,
                quoted(dataDir.toString()),
                quoted(pki.resolve("intermediate-ca/certs/" + name + ".chain.pem")
                        .toString()),
                quoted(pki.resolve("intermediate-ca/keys/" + name + ".key").toString()),
                quoted(pki.resolve("root-ca/certs/root-ca.chain.pem").toString()),
                listening(address),
                address.hostAndPort(),
                quoted(pki.resolve("intermediate-ca/certs/intermediate-ca.chain.pem")
                        .toString()),
                quoted(pki.resolve("intermediate-ca/keys/intermediate-ca.key").toString()),
                member.isEmpty() ? "" : "  " + member + "\n",
                value(address));
    }

    /**
     * The line in the section {@code cluster} that makes a controller one of several.
     *
     * @param own its address for the other controllers
     * @param peers control addresses of the controllers that it asks to add it
     */
    public static String member(TransportAddress own, List<TransportAddress> peers) {
        return "pekko: {host: " + quoted(own.host()) + ", port: " + own.port()
                + (peers.isEmpty() ? "" : ", peers: " + list(peers)) + "}";
    }

    /**
     * The file of a router. {@code router enroll} writes its certificates.
     *
     * @param name name of the folder for its certificates
     * @param address address for SDKs and other routers
     * @param controller address of its controller
     * @param hosts whether the router hosts services itself
     */
    public static String router(String name, TransportAddress address, TransportAddress controller, boolean hosts) {
        return router(name, address, controller, new RouterRoles(true, true, hosts ? "host" : "", ""));
    }

    /**
     * What a router does besides dialing links.
     *
     * @param acceptsLinks whether other routers dial it
     * @param acceptsSdks whether it has an edge listener
     * @param tunnelMode mode of its tunneler; empty for none
     * @param lanInterface where a tunneler in the mode tproxy intercepts for other machines; may be empty
     */
    public record RouterRoles(boolean acceptsLinks, boolean acceptsSdks, String tunnelMode, String lanInterface) {}

    /** Like the other method, for a router with these roles. */
    public static String router(String name, TransportAddress address, TransportAddress controller, RouterRoles roles) {
        String links = """
                  listeners:
                    - binding: transport
                      bind: tls:%s
                      advertise: tls:%s
                """.formatted(listening(address), address.hostAndPort());
        String edge = """
                  - binding: edge
                    address: tls:%s
                    options:
                      advertise: %s
                """.formatted(listening(address), value(address));
        String tunnel = "  - binding: tunnel\n    options:\n      mode: " + roles.tunnelMode() + "\n"
                + (roles.lanInterface().isEmpty() ? "" : "      lanIf: " + quoted(roles.lanInterface()) + "\n");
        String listeners =
                (roles.acceptsSdks() ? edge : "") + (roles.tunnelMode().isEmpty() ? "" : tunnel);
        String csr =
                "csr:\n  sans:\n    " + (isIp(address.host()) ? "ip" : "dns") + ": [" + quoted(address.host()) + "]\n";
        return """
                v: 3
                identity:
                  cert: %s
                  server_cert: %s
                  key: %s
                  ca: %s
                ctrl:
                  endpoint: tls:%s
                  endpointsFile: %s
                link:
                  dialers:
                    - binding: transport
                """.formatted(
                                quoted(name + "/client.cert"),
                                quoted(name + "/server.cert"),
                                quoted(name + "/key"),
                                quoted(name + "/ca"),
                                controller.hostAndPort(),
                                quoted(name + "/endpoints.yml"))
                + (roles.acceptsLinks() ? links : "")
                + (listeners.isEmpty() ? "" : "listeners:\n" + listeners)
                + (roles.acceptsSdks() ? "edge:\n" + csr.indent(2) : csr);
    }

    /**
     * The file of a router that nobody can connect to, such as one behind NAT. It has no listener, so it advertises no
     * address, and nobody checks the name in its server certificate.
     */
    public static String dialOnlyRouter(String name, TransportAddress controller, boolean hosts) {
        return router(
                name,
                TransportAddress.tls("localhost", 0),
                controller,
                new RouterRoles(false, false, hosts ? "host" : "", ""));
    }

    /** The warning for a router that advertises a loopback address to controllers on other machines. */
    public static Optional<String> unreachable(TransportAddress advertised, List<TransportAddress> controllers) {
        if (!advertised.isLoopback()
                || controllers.isEmpty()
                || controllers.stream().anyMatch(TransportAddress::isLoopback)) {
            return Optional.empty();
        }
        return Optional.of("this router advertises " + advertised.hostAndPort() + " to a remote controller, so clients"
                + " and routers on other machines would dial themselves: advertise a name that they can reach, or"
                + " generate a config file without listeners with 'create config router NAME --dial-only'");
    }

    static String list(List<TransportAddress> addresses) {
        return addresses.stream()
                .map(address -> quoted(address.toString()))
                .collect(Collectors.joining(", ", "[", "]"));
    }

    /** The bind address. A node named localhost can be reached only from this machine, so it listens only here. */
    private static String listening(TransportAddress address) {
        return (address.host().equalsIgnoreCase("localhost") ? "127.0.0.1:" : "0.0.0.0:") + address.port();
    }

    /** An address without a type. In YAML a bracket at its beginning would begin a list. */
    private static String value(TransportAddress address) {
        String text = address.hostAndPort();
        return text.startsWith("[") ? quoted(text) : text;
    }

    private static boolean isIp(String host) {
        return host.indexOf(':') >= 0 || host.matches("[0-9.]+");
    }

    /** @throws ConfigException if a generated config file cannot name this folder */
    public static void requireUsable(Path folder) {
        if (folder.toString().indexOf('$') >= 0) {
            throw new ConfigException(folder + ": in a config file '$' starts a variable: choose a folder without it");
        }
    }

    static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
