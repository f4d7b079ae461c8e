package io.zitipekko.bench.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bench.BenchException;
import io.zitipekko.local.NetworkHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The measured network. Each part runs in its own process.
 *
 * <pre>
 *                  controller
 *                 /          \
 *   client -- router-a ==== router-b -- host
 * </pre>
 *
 * Client and host use different routers, so every payload crosses a link. The services {@link #ENCRYPTED} and
 * {@link #PLAIN} are hosted.
 */
public final class BenchNetwork extends Nodes {
    public static final String ENCRYPTED = "bench-encrypted";
    public static final String PLAIN = "bench-plain";

    private final Agent client;
    private final Agent host;

    private BenchNetwork(Launcher launcher, NetworkHome home) {
        super(launcher, home);
        List<Agent> started = new ArrayList<>();
        try {
            setup().createService(ENCRYPTED, true, DIALED);
            setup().createService(PLAIN, false, DIALED);
            client = launcher.startAgent("client");
            started.add(client);
            host = launcher.startAgent("host");
            started.add(host);
            awaitMesh();
            connect(client, "client", CLIENTS);
            connect(host, "host", HOSTS);
            host(List.of(ENCRYPTED, PLAIN));
        } catch (RuntimeException e) {
            started.forEach(Agent::close);
            super.close();
            throw e;
        }
    }

    /**
     * Creates the network and waits until it works.
     *
     * @param portBase 0 for any free ports
     */
    public static BenchNetwork start(Launcher launcher, Path folder, int portBase) {
        return new BenchNetwork(launcher, prepared(folder, portBase, LOCALHOST));
    }

    public static BenchNetwork startWithoutHistory(Launcher launcher, Path folder) throws IOException {
        NetworkHome home = prepared(folder, 0, LOCALHOST);
        Path file = home.controllerFile();
        Files.writeString(
                file,
                replaced(file, Files.readString(file), "history:\n  enabled: true", "history:\n  enabled: false"));
        return new BenchNetwork(launcher, home);
    }

    /**
     * Creates a network whose router-b and host are at the far end of a path.
     *
     * @param launcher starts those processes at the far end
     * @param near address of this side
     * @param far address of the far end
     */
    public static BenchNetwork startApart(Launcher launcher, Path folder, String near, String far) throws IOException {
        NetworkHome home = prepared(folder, 0, near);
        for (int i = 0; i < ROUTERS; i++) {
            Path file = home.routerFile(i);
            String text = replaced(file, Files.readString(file), "tls:localhost:", "tls:" + near + ":");
            if (i == 1) {
                String port = ":" + home.routerPort(i);
                text = replaced(file, text, near + port, far + port);
                text = replaced(file, text, "ip: [", "ip: [" + far + ", ");
            }
            Files.writeString(file, text);
        }
        return new BenchNetwork(launcher, home);
    }

    private static String replaced(Path file, String text, String former, String now) {
        if (!text.contains(former)) {
            throw new BenchException(file + " has no '" + former + "', which the bench must replace by '" + now + "'");
        }
        return text.replace(former, now);
    }

    private void connect(Agent agent, String name, String attribute) {
        setup().enrollIdentity(name, attribute);
        agent.call(
                "connect",
                Agent.arguments().put("identity", home().identityFile(name).toString()));
    }

    /**
     * Lets the host's process host these services. Answers the {@code nanos} of each and the {@code seconds} of all.
     */
    public JsonNode host(List<String> services) {
        ObjectNode arguments = Agent.arguments();
        services.forEach(arguments.putArray("services")::add);
        return host.call("host", arguments);
    }

    /** Stops hosting all additional services. */
    public void unhost() {
        host.call("unbind", Agent.arguments().put("keep", 2));
    }

    public Agent client() {
        return client;
    }

    public Agent host() {
        return host;
    }

    @Override
    public List<RunningProcess> processes() {
        return Stream.concat(nodes().stream(), Stream.of(host.process(), client.process()))
                .toList();
    }

    /**
     * Lets the client dial circuits that will move {@code bytes} each. {@code move} then starts the transfer.
     *
     * @param services target services, used in turn
     * @param up whether the client sends and the host receives
     */
    public void open(List<String> services, int circuits, long bytes, boolean up) {
        ObjectNode arguments =
                Agent.arguments().put("circuits", circuits).put("bytes", bytes).put("up", up);
        ArrayNode names = arguments.putArray("services");
        services.forEach(names::add);
        client.call("open", arguments);
    }

    @Override
    public void close() {
        client.close();
        host.close();
        super.close();
    }
}
