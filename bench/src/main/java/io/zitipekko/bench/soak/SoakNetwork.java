package io.zitipekko.bench.soak;

import io.zitipekko.bench.cluster.ClusterNetwork;
import io.zitipekko.bench.path.Ends;
import io.zitipekko.bench.path.Machine;
import io.zitipekko.bench.process.Launcher;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The network of the soak test, and what events do to it. No event ends ctrl3, router-c or a tunneler, so that their
 * growth shows. The clients find direct paths to host-2, and search in vain for one to host-1.
 *
 * <pre>
 *   client-1 --+-- router-a --+-- host-1: "plain"
 *   client-2 --+-- router-b --+
 *                  router-c ----- host-2: "verified"      ctrl1, ctrl2, ctrl3
 *                  "routed"
 * </pre>
 */
final class SoakNetwork implements AutoCloseable {
    private static final int ROUTERS = 3;
    private static final int SPARED = 2;
    private static final int PORT_BASE = 1280;
    private static final int SERVER_PORT = 7000;
    private static final Duration START = Duration.ofMinutes(4);
    private static final int WATCHED_SECONDS = 5;

    /** A connection that began before its service was intercepted would have the machine's address. */
    private static final Duration ONE_SYN = Duration.ofMillis(900);

    private final List<Machine> clients = List.of(new Machine("client-1", 1), new Machine("client-2", 2));
    private final List<Machine> hosts = List.of(new Machine("host-1", 3), new Machine("host-2", 4));
    private final List<RunningProcess> routers = new ArrayList<>();
    private final Launcher launcher;
    private final Judge judge;
    private final Traffic traffic;
    private final ClusterNetwork cluster;
    private final LocalNetwork setup;
    private final Ends ends;

    /** Starts the controllers. */
    SoakNetwork(Launcher launcher, Path folder, Judge judge, Traffic traffic) {
        this.launcher = launcher;
        this.judge = judge;
        this.traffic = traffic;
        NetworkHome home =
                new NetworkHome(folder, PORT_BASE, ROUTERS, PORT_BASE, ClusterNetwork.CONTROLLERS, Machine.HUB);
        cluster = new ClusterNetwork(launcher, home, "", false);
        setup = cluster.setup();
        ends = Ends.intercepting(setup, launcher);
    }

    /** Starts the routers, the tunnelers and the traffic. */
    void start() throws IOException {
        Path hosting = setup.home().routerFile(SPARED);
        Files.writeString(
                hosting,
                Files.readString(hosting)
                        .replace("\nlisteners:\n", "\nlisteners:\n  - {binding: tunnel, options: {mode: host}}\n"));
        for (int i = 0; i < ROUTERS; i++) {
            setup.enrollRouter(i, i == SPARED);
            routers.add(startRouter(i));
        }
        InetSocketAddress server = new InetSocketAddress("127.0.0.1", SERVER_PORT);
        for (Machine host : hosts) {
            traffic.serve(host.open(() -> new ServerSocket(SERVER_PORT)));
            traffic.serve(host.open(() -> new DatagramSocket(server)));
        }
        traffic.serve(new ServerSocket(SERVER_PORT));
        traffic.serve(new DatagramSocket(server));
        expose("plain", "host-1");
        expose("verified", "host-2");
        expose("routed", NetworkHome.routerName(SPARED));
        ends.mayBind(NetworkHome.routerName(SPARED));
        setup.turnDirectPaths(true);
        List.of(clients.get(0), clients.get(1), hosts.get(1)).forEach(Machine::becomeNeighbor);
        awaitRouters();
        ends.startHost("host-1", hosts.get(0).within(), "#a", "#b");
        ends.startHost("host-2", hosts.get(1).within(), "#c");
        clients.forEach(client -> ends.startClient(client, "#a", "#b"));
    }

    private void expose(String service, String host) {
        boolean verified = service.equals("verified");
        InetSocketAddress tcp = ends.expose(service, host, "tcp", SERVER_PORT, verified);
        InetSocketAddress udp = ends.expose(service + "-udp", host, "udp", SERVER_PORT, verified);
        for (Machine client : clients) {
            // Each client has one service on a local port, and the others through interception.
            boolean local = service.equals(clients.indexOf(client) == 0 ? "plain" : "verified");
            traffic.dial(
                    new Route(client.name(), service, host),
                    () -> connect(client, local ? tcp : Ends.intercepted(tcp)));
            traffic.send(
                    new Route(client.name(), service + "-udp", host),
                    client.open(DatagramSocket::new),
                    local ? udp : Ends.intercepted(udp));
        }
    }

    private static Socket connect(Machine client, InetSocketAddress address) throws IOException {
        Socket socket = client.connect(address, ONE_SYN);
        socket.setSoTimeout(0);
        return socket;
    }

    private RunningProcess startRouter(int i) {
        return launcher.start(
                NetworkHome.routerName(i),
                "router",
                "run",
                setup.home().routerFile(i).toString());
    }

    private void awaitRouters() {
        ClusterNetwork.await("every router is online", START, () -> {
            routers.forEach(RunningProcess::requireAlive);
            return setup.management().list("edge-routers", "").path("data").findValuesAsText("isOnline").stream()
                    .allMatch("true"::equals);
        });
    }

    /** Returns when the event is over, and all nodes run. */
    void suffer(Event event) throws InterruptedException {
        int victim = event.victim();
        int seconds = event.seconds();
        Machine client = clients.get(victim);
        Machine host = hosts.get(victim);
        switch (event.kind()) {
            case KILL_ROUTER -> restartRouter(victim, RunningProcess::kill, seconds);
            case STOP_ROUTER -> restartRouter(victim, RunningProcess::close, seconds);
            case KILL_LEADER -> {
                ClusterNetwork.await("the victim leads", START, () -> {
                    cluster.lead(victim);
                    return true;
                });
                restartController(victim, RunningProcess::kill, seconds);
            }
            case STOP_CONTROLLER -> restartController(victim, RunningProcess::close, seconds);
            case CLIENT_OUTAGE -> client.outage(seconds);
            case HOST_OUTAGE -> host.outage(seconds);
            case CLIENT_ADDRESS -> client.changeAddress();
            case HOST_ADDRESS -> host.changeAddress();
            case CLIENT_SLEEP -> client.sleep(seconds, List.of(ends.tunneler(client.name())));
            case HARMLESS_POLICY -> {
                String id = setup.createPolicy(
                        "service-policies", "harmless", "Dial", List.of("#dialers"), List.of("#all"));
                TimeUnit.SECONDS.sleep(seconds);
                setup.management().delete("service-policies", id);
            }
            case DISABLE_CLIENT -> revoke(client, given -> ends.setEnabled(client.name(), given), false);
            case DISABLE_ABSENT_CLIENT -> {
                client.line(Machine.ROUND_TRIP, 1);
                TimeUnit.SECONDS.sleep(seconds);
                revoke(client, given -> ends.setEnabled(client.name(), given), true);
            }
            case WITHDRAW_DIAL -> revoke(client, given -> ends.setAllowed(client.name(), given), false);
            case WITHDRAW_BIND -> revoke(host, given -> ends.setAllowed(host.name(), given), false);
        }
    }

    private void restartRouter(int i, Consumer<RunningProcess> end, int seconds) throws InterruptedException {
        end.accept(routers.get(i));
        TimeUnit.SECONDS.sleep(seconds);
        routers.set(i, startRouter(i));
        awaitRouters();
    }

    private void restartController(int i, Consumer<RunningProcess> end, int seconds) throws InterruptedException {
        end.accept(cluster.controller(i));
        TimeUnit.SECONDS.sleep(seconds);
        cluster.start(i);
        ClusterNetwork.await("the controllers are in sync", START, () -> {
            setup.login(ClusterNetwork.USER, cluster.password());
            return cluster.equal();
        });
    }

    private void revoke(Machine machine, Consumer<Boolean> access, boolean absent) throws InterruptedException {
        Runnable lift = judge.revoke(machine.name(), () -> access.accept(false));
        machine.line(Machine.ROUND_TRIP, 0);
        TimeUnit.SECONDS.sleep(Judge.GRACE.toSeconds() + WATCHED_SECONDS);
        traffic.awaitClosed(machine.name(), !absent);
        lift.run();
        access.accept(true);
    }

    /** The processes that live as long as the network. */
    List<RunningProcess> spared() {
        List<RunningProcess> spared = new ArrayList<>(ends.tunnelers());
        spared.addAll(List.of(cluster.controller(SPARED), routers.get(SPARED)));
        return spared;
    }

    void requireAlive() {
        ends.tunnelers().forEach(RunningProcess::requireAlive);
        routers.forEach(RunningProcess::requireAlive);
        cluster.controllers().forEach(RunningProcess::requireAlive);
    }

    @Override
    public void close() {
        ends.close();
        routers.forEach(RunningProcess::kill);
        cluster.close();
    }
}
