package io.zitipekko.bench.process;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bench.BenchException;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.management.ManagementException;
import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * A controller and two routers, each in its own process. Policies send clients to router-a and hosts to router-b, so
 * every payload crosses a link. Further routers are added and removed as needed. Each has links to all others.
 */
public sealed class Nodes implements AutoCloseable permits BenchNetwork, PeerNetwork {
    public static final String USER = "admin";
    /** Attribute of services that the client may dial and the host may bind. */
    public static final String DIALED = "dialed";
    /** Attribute of identities that may dial, through router-a. */
    public static final String CLIENTS = "clients";
    /** Attribute of identities that may bind, through router-b. */
    public static final String HOSTS = "hosts";

    /** Number of permanent routers. */
    public static final int ROUTERS = 2;

    static final String LOCALHOST = "localhost";

    private static final int MAX_ROUTERS = 12;

    private final String password = "bench-" + new SecureRandom().nextLong();
    private final Launcher launcher;
    private final NetworkHome home;
    private final LocalNetwork setup;
    private final List<RunningProcess> routers = new ArrayList<>();
    private RunningProcess controller;

    /** Starts nodes of this project. Does not wait for their link. */
    Nodes(Launcher launcher, NetworkHome home) {
        this(launcher, home, (setup, password) -> setup.init(USER, password), (_, _) -> {});
    }

    /**
     * @param beforeStart creates the administrator with this password, if the program does that offline
     * @param afterStart does the same for a program that needs a running controller
     */
    Nodes(
            Launcher launcher,
            NetworkHome home,
            BiConsumer<LocalNetwork, String> beforeStart,
            BiConsumer<RunningProcess, String> afterStart) {
        this.launcher = launcher;
        this.home = home;
        this.setup = new LocalNetwork(home);
        beforeStart.accept(setup, password);
        controller = startController();
        try {
            afterStart.accept(controller, password);
            awaitController();
            setup.login(USER, password);
            for (int i = 0; i < ROUTERS; i++) {
                setup.enrollRouter(i);
                routers.add(startRouter(i));
            }
            createPolicies();
        } catch (RuntimeException e) {
            nodes().forEach(RunningProcess::close);
            throw e;
        }
    }

    /** Starts nodes of this project on free ports, and waits until they are linked. */
    public static Nodes start(Launcher launcher, Path folder) {
        return start(launcher, folder, LOCALHOST);
    }

    /** @param address where other machines reach the nodes */
    public static Nodes start(Launcher launcher, Path folder, String address) {
        Nodes nodes = new Nodes(launcher, prepared(folder, 0, address));
        nodes.awaitMeshOrClose();
        return nodes;
    }

    /** Writes the config files and the missing certificates. */
    static NetworkHome prepared(Path folder, int portBase, String address) {
        int port = portBase == 0 ? FreePorts.neighbors(MAX_ROUTERS + 1) : portBase;
        NetworkHome home = new NetworkHome(folder, port, MAX_ROUTERS, port, 1, address);
        home.prepare();
        return home;
    }

    void awaitMeshOrClose() {
        try {
            awaitMesh();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private RunningProcess startController() {
        return launcher.start(
                "controller", "controller", "run", home.controllerFile().toString());
    }

    private RunningProcess startRouter(int i) {
        return launcher.start(
                NetworkHome.routerName(i), "router", "run", home.routerFile(i).toString());
    }

    private void createPolicies() {
        setup.createPolicy("service-policies", "bench-dial", "Dial", List.of("#" + CLIENTS), List.of("#" + DIALED));
        setup.createPolicy("service-policies", "bench-bind", "Bind", List.of("#" + HOSTS), List.of("#" + DIALED));
        setup.createPolicy(
                "edge-router-policies",
                "clients",
                "",
                List.of("#" + CLIENTS),
                List.of("#" + NetworkHome.routerAttribute(0)));
        setup.createPolicy(
                "edge-router-policies",
                "hosts",
                "",
                List.of("#" + HOSTS),
                List.of("#" + NetworkHome.routerAttribute(1)));
        setup.createPolicy("service-edge-router-policies", "all", "", List.of("#" + DIALED), List.of("#all"));
    }

    /** Kills the controller and starts it again. Returns the monotonic time of the start. */
    public long restartController() {
        controller.kill();
        long started = System.nanoTime();
        controller = startController();
        return started;
    }

    /** Kills all routers from index {@code from} on and starts them again. Returns the monotonic time of the start. */
    public long restartRouters(int from) {
        routers.subList(from, routers.size()).forEach(RunningProcess::kill);
        long started = System.nanoTime();
        for (int i = from; i < routers.size(); i++) {
            routers.set(i, startRouter(i));
        }
        return started;
    }

    /** Starts a router that has ended, and waits until it is linked. */
    public void startAgain(int router) {
        routers.set(router, startRouter(router));
        awaitMesh();
    }

    /**
     * Kills all nodes, starts the controller and then the routers, and waits until they are linked.
     *
     * @return the seconds from the controller's start to its first answer
     */
    public double restart() {
        routers.forEach(RunningProcess::kill);
        long started = restartController();
        awaitController();
        double seconds = (System.nanoTime() - started) / 1e9;
        restartRouters(0);
        // OpenZiti answers before it has a Raft leader, and may have lost the session.
        LocalNetwork.awaitUntil("the administrator is logged in", () -> succeeds(() -> setup.login(USER, password)));
        awaitMesh();
        return seconds;
    }

    /** Enrolls and starts routers until there are {@code count}, at most twelve. Waits until all accept circuits. */
    public void growTo(int count) {
        for (int i = routers.size(); i < count; i++) {
            setup.enrollRouter(i);
            routers.add(startRouter(i));
        }
        awaitMesh();
    }

    /** Stops the additional routers and deletes them at the controller. */
    public void shrink() {
        while (routers.size() > ROUTERS) {
            routers.remove(routers.size() - 1).close();
        }
        for (int i = ROUTERS; i < MAX_ROUTERS; i++) {
            setup.management()
                    .list("edge-routers", named(i))
                    .path("data")
                    .forEach(router -> setup.management()
                            .delete("edge-routers", router.path("id").asText()));
        }
    }

    private static String named(int router) {
        return "name=\"" + NetworkHome.routerName(router) + "\"";
    }

    /** Number of running routers. */
    public int routerCount() {
        return routers.size();
    }

    /** The controller's id of a router. */
    public String routerId(int i) {
        return setup.management().resolve("edge-routers", "name:" + NetworkHome.routerName(i));
    }

    private void awaitController() {
        LocalNetwork.awaitUntil(
                "the controller responds",
                () -> succeeds(() -> {
                    // Preparing TLS for each attempt would take CPU time from the start that is being measured.
                    new Socket(InetAddress.getLoopbackAddress(), home.controllerPort(0)).close();
                    return ManagementClient.fetchAuthorities(home.apiUrl());
                }));
    }

    private interface Request {
        Object send() throws IOException;
    }

    private boolean succeeds(Request request) {
        controller.requireAlive();
        try {
            request.send();
            return true;
        } catch (IOException | ManagementException notYet) {
            return false;
        }
    }

    /** Waits until all routers are online and linked with each other. */
    public void awaitMesh() {
        LocalNetwork.awaitUntil("every router is connected and linked", () -> {
            nodes().forEach(RunningProcess::requireAlive);
            Set<String> online = new HashSet<>();
            for (JsonNode router : setup.management()
                    .list("edge-routers", "limit " + MAX_ROUTERS)
                    .path("data")) {
                if (router.path("isOnline").asBoolean()) {
                    online.add(router.path("id").asText());
                }
            }
            return online.size() == routers.size() && linkedPairs(online) == online.size() * (online.size() - 1) / 2;
        });
    }

    private int linkedPairs(Set<String> online) {
        Set<Set<String>> pairs = new HashSet<>();
        for (JsonNode link : setup.management().links()) {
            String source = link.path("sourceRouter").path("id").asText();
            String dest = link.path("destRouter").path("id").asText();
            if (link.path("state").asText().equals("Connected") && online.containsAll(List.of(source, dest))) {
                pairs.add(Set.of(source, dest));
            }
        }
        return pairs.size();
    }

    /** Waits until the processes have finished earlier work, mostly compilation. Takes at most ten seconds. */
    public void settle() {
        CpuMeter.awaitIdle(processes());
    }

    /** The controller and the routers. */
    public List<RunningProcess> nodes() {
        return Stream.concat(Stream.of(controller), routers.stream()).toList();
    }

    /** The network's management, for calls of the management API. */
    public LocalNetwork setup() {
        return setup;
    }

    public NetworkHome home() {
        return home;
    }

    public RunningProcess controller() {
        return controller;
    }

    public RunningProcess router(int i) {
        return routers.get(i);
    }

    /** The administrator's password, created for this network. */
    public String password() {
        return password;
    }

    /** Starts further processes of the same program. */
    public Launcher launcher() {
        return launcher;
    }

    /** All processes of the network. */
    public List<RunningProcess> processes() {
        return nodes();
    }

    /** Waits until the controller has no circuit left. A remaining circuit means that a process has not released it. */
    public void awaitNoCircuits() {
        try {
            LocalNetwork.awaitUntil("all circuits are gone", () -> circuits() == 0);
        } catch (RuntimeException e) {
            throw new BenchException(circuits() + " circuits were left behind", e);
        }
    }

    private long circuits() {
        return setup.management()
                .circuits()
                .path("meta")
                .path("pagination")
                .path("totalCount")
                .asLong(-1);
    }

    @Override
    public void close() {
        routers.forEach(RunningProcess::close);
        controller.close();
    }
}
