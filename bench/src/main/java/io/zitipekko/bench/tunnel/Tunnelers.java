package io.zitipekko.bench.tunnel;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.Launcher;
import io.zitipekko.bench.process.Nodes;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.transport.address.FreePorts;
import java.net.InetSocketAddress;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The tunnelers of one network with their services, which are encrypted end to end. They run the network's program, unless {@link #startHost(Launcher)} chooses another. */
public final class Tunnelers implements AutoCloseable {
    /** The port that each service intercepts at its name. */
    static final int PORT = 7;

    static final String ECHO = "echo";
    private static final String REQUESTS = "requests";
    private static final String TCP = "iperf";
    private static final String UDP = "datagrams";
    private static final int SERVICES = 4;
    private static final long ASK_EVERY_NANOS = 100_000_000;

    private final Nodes nodes;
    private final String interceptType;
    private final String hostType;
    private final String echoConfig;
    private final List<RunningProcess> started = new ArrayList<>();
    private Launcher launcher;
    private RunningProcess host;
    private @Nullable RunningProcess intercepting;

    /** Creates the identities and services, and starts {@code tunnel host}. */
    public Tunnelers(Nodes nodes, Servers servers) {
        this.nodes = nodes;
        this.launcher = nodes.launcher();
        this.interceptType = management().resolve("config-types", "name:intercept.v1");
        this.hostType = management().resolve("config-types", "name:host.v1");
        this.echoConfig = hostConfig(ECHO, "tcp", servers.echoPort);
        create(ECHO, "tcp", echoConfig);
        create(REQUESTS, "tcp", hostConfig(REQUESTS, "tcp", servers.requestPort));
        create(TCP, "tcp", hostConfig(TCP, "tcp", Iperf.PORT));
        create(UDP, "udp", hostConfig(UDP, "udp", servers.counter.port()));
        nodes.setup().enrollIdentity("client", Nodes.CLIENTS);
        nodes.setup().enrollIdentity("host", Nodes.HOSTS);
        host = start("host", "host", "host");
    }

    /** Makes each look-up reach {@code tunnel run}. Call it before this JVM's first look-up. */
    public static void cacheNoLookUps() {
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
    }

    /** A restart of the nodes replaces it. */
    private ManagementClient management() {
        return nodes.setup().management();
    }

    static String hostName(String service) {
        return service + ".bench.ziti";
    }

    private String hostConfig(String service, String protocol, int port) {
        ObjectNode body = Agent.arguments().put("name", service + ".host").put("configTypeId", hostType);
        body.putObject("data")
                .put("protocol", protocol)
                .put("address", "127.0.0.1")
                .put("port", port);
        return management().create("configs", body).path("id").asText();
    }

    private void create(String service, String protocol, String hostConfig) {
        String intercept = management()
                .create("configs", intercept(service, protocol))
                .path("id")
                .asText();
        management().create("services", service(service, intercept, hostConfig));
    }

    ObjectNode intercept(String service, String protocol) {
        ObjectNode body = Agent.arguments().put("name", service + ".intercept").put("configTypeId", interceptType);
        ObjectNode data = body.putObject("data");
        data.putArray("protocols").add(protocol);
        data.putArray("addresses").add(hostName(service));
        data.putArray("portRanges").addObject().put("low", PORT).put("high", PORT);
        return body;
    }

    /** A further service that leads to the echo server. */
    ObjectNode echoService(String name, String interceptConfig) {
        return service(name, interceptConfig, echoConfig);
    }

    private static ObjectNode service(String name, String interceptConfig, String hostConfig) {
        ObjectNode body = Agent.arguments().put("name", name).put("encryptionRequired", true);
        body.putArray("roleAttributes").add(Nodes.DIALED);
        body.putArray("configs").add(interceptConfig).add(hostConfig);
        return body;
    }

    private RunningProcess start(String role, String identity, String command, String... arguments) {
        List<String> line = new ArrayList<>(List.of(
                "tunnel", command, "-i", nodes.home().identityFile(identity).toString()));
        line.addAll(List.of(arguments));
        RunningProcess process = launcher.start(role, line.toArray(String[]::new));
        started.add(process);
        return process;
    }

    /** Starts {@code tunnel proxy}, and waits until it works. */
    public Route proxy(String name) {
        int port = FreePorts.neighbors(SERVICES);
        Map<String, Integer> ports = Map.of(ECHO, port, REQUESTS, port + 1, TCP, port + 2, UDP, port + 3);
        RunningProcess client = start(
                "client",
                "client",
                "proxy",
                ports.keySet().stream()
                        .map(service -> service + ":" + ports.get(service) + (service.equals(UDP) ? ":udp" : ""))
                        .toArray(String[]::new));
        awaitHosted(0);
        awaitEcho(client, "127.0.0.1", port);
        return route(
                name,
                client,
                service -> new InetSocketAddress("127.0.0.1", Objects.requireNonNull(ports.get(service))));
    }

    /** Starts {@code tunnel run} unless it runs, and waits until it works. */
    public Route run() {
        RunningProcess client = intercepting == null ? startRun() : intercepting;
        awaitHosted(0);
        awaitEcho(client, hostName(ECHO), PORT);
        return route("run", client, service -> new InetSocketAddress(hostName(service), PORT));
    }

    private Route route(String name, RunningProcess client, Function<String, InetSocketAddress> address) {
        return new Route(
                name,
                address.apply(ECHO),
                address.apply(REQUESTS),
                address.apply(TCP),
                address.apply(UDP),
                List.of(client, nodes.router(0), nodes.router(1), host));
    }

    RunningProcess startRun() {
        intercepting = start("run", "client", "run");
        return intercepting;
    }

    void startHost() {
        host = start("host", "host", "host");
    }

    /** Starts {@code tunnel host} of this program, which later tunnelers run too. */
    public void startHost(Launcher program) {
        launcher = program;
        startHost();
    }

    /** Waits until each service has a terminator. */
    void awaitHosted(int furtherServices) {
        LocalNetwork.awaitUntil("all services are hosted", () -> {
            host.requireAlive();
            // Asking more often would slow down the controller that is being measured.
            LockSupport.parkNanos(ASK_EVERY_NANOS);
            return terminators() >= SERVICES + furtherServices;
        });
    }

    private int terminators() {
        return management()
                .list("terminators", "limit 1")
                .at("/meta/pagination/totalCount")
                .asInt();
    }

    static void awaitEcho(RunningProcess client, String host, int port) {
        LocalNetwork.awaitUntil(host + ":" + port + " answers", () -> {
            client.requireAlive();
            return Echo.answers(host, port);
        });
    }

    /** Stops all tunnelers, and waits until their terminators are gone. */
    public void stop() {
        close();
        LocalNetwork.awaitUntil("no service is hosted", () -> terminators() == 0);
    }

    public Nodes nodes() {
        return nodes;
    }

    public RunningProcess host() {
        return host;
    }

    RunningProcess intercepting() {
        return Objects.requireNonNull(intercepting);
    }

    @Override
    public void close() {
        started.forEach(RunningProcess::close);
        started.clear();
        intercepting = null;
    }
}
