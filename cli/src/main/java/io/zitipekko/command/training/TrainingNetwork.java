package io.zitipekko.command.training;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.FullPackage;
import io.zitipekko.command.Passwords;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.management.ManagementException;
import io.zitipekko.node.agent.LocalController;
import io.zitipekko.node.cluster.MemberCall;
import io.zitipekko.node.controller.ControllerInit;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.provider.NativeCryptography;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Sets up the network of the {@link Training}, and kills its processes if one of them fails. The JVM archives nothing of this process. */
@FullPackage
final class TrainingNetwork {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int ROUTERS = 3;
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(2);

    /** The controller's, the routers', the tunneler's and the commands', in this order. */
    private final List<ProcessHandle> processes;

    private final String password = Passwords.random();

    private TrainingNetwork(List<ProcessHandle> processes) {
        this.processes = processes;
    }

    static void run(List<String> pids) throws IOException, InterruptedException {
        TrainingNetwork training = new TrainingNetwork(pids.stream()
                .map(pid -> ProcessHandle.of(Long.parseLong(pid))
                        .orElseThrow(() -> new IllegalStateException("process " + pid + " did not start")))
                .toList());
        Runtime.getRuntime().addShutdownHook(new Thread(training::killUnlessDone, "kill"));
        training.run();
    }

    private void run() throws IOException, InterruptedException {
        NativeCryptography.install();
        NetworkHome home = new NetworkHome(Training.HOME, FreePorts.neighbors(NetworkHome.ports(1, ROUTERS)), ROUTERS);
        home.prepare();
        addTunneler(home.routerFile(0), "proxy");
        addTunneler(home.routerFile(1), "host");
        Milestone.CONFIGURED.reach(home.apiAddress());
        long controller = processes.getFirst().pid();
        await("the controller", () -> Training.listens(home.controllerPort(0)));
        await("its agent", () -> LocalController.running(controller).isPresent());
        LocalController.running(controller)
                .orElseThrow()
                .call(new MemberCall.Initialize(Training.USER, password, ControllerInit.DEFAULT_NAME), CALL_TIMEOUT);
        LocalNetwork network = new LocalNetwork(home);
        await("a login", () -> logsIn(network));
        Milestone.INITIALIZED.reach(password);
        for (int i = 0; i < ROUTERS; i++) {
            network.enrollRouter(i, i < 2);
        }
        Milestone.ROUTERS_ENROLLED.reach();
        createServices(network);
        int port = FreePorts.neighbors(2);
        createRoutersService(network, port);
        ManagementClient api = network.management();
        await("the links", () -> api.links().size() >= ROUTERS);
        Milestone.READY.reach(Integer.toString(port));
        await("the restart", Milestone.RESTARTED::isReached);
        await("a login after the restart", () -> logsIn(network));
        Milestone.VERIFIED.reach();
    }

    private static void addTunneler(Path file, String mode) throws IOException {
        String tunneler = "\nlisteners:\n  - { binding: tunnel, options: { mode: " + mode + " } }\n";
        Files.writeString(file, Files.readString(file).replace("\nlisteners:\n", tunneler));
    }

    /** The first router offers it at this port. The second one hosts it, for a server at the next port. */
    private static void createRoutersService(LocalNetwork network, int port) {
        ManagementClient api = network.management();
        ObjectNode proxy = JSON.objectNode().put("port", port).put("binding", "127.0.0.1");
        proxy.putArray("protocols").add("tcp");
        ObjectNode host = JSON.objectNode()
                .put("protocol", "tcp")
                .put("address", "localhost")
                .put("port", port + 1);
        ObjectNode service = JSON.objectNode().put("name", "routed").put("encryptionRequired", true);
        service.putArray("configs").add(createConfig(api, "proxy.v1", proxy)).add(createConfig(api, "host.v1", host));
        List<String> routed =
                List.of("@" + api.create("services", service).path("id").asText());
        for (int i = 0; i < 2; i++) {
            String type = i == 0 ? "Dial" : "Bind";
            List<String> router = List.of("@" + api.resolve("edge-routers", NetworkHome.routerName(i)));
            network.createPolicy("service-policies", "routed-" + type, type, router, routed);
        }
    }

    private static String createConfig(ManagementClient api, String type, ObjectNode data) {
        ObjectNode config = JSON.objectNode().put("name", type).put("configTypeId", api.resolve("config-types", type));
        return api.create("configs", config.set("data", data)).path("id").asText();
    }

    private static void createServices(LocalNetwork network) {
        List<String> all = List.of("#all");
        TrainingTraffic.SERVICES.forEach(service -> network.createService(service, true, "sdk"));
        network.createPolicy("service-edge-router-policies", "all", "", all, all);
        // Each payload between client and host crosses a link. The machines meet at the controller's own router.
        createIdentity(network, TrainingTraffic.CLIENT, "Dial", "#a");
        createIdentity(network, TrainingTraffic.HOST, "Bind", "#b");
        createIdentity(network, TrainingTraffic.LAPTOP, "Dial", "#c");
        createIdentity(network, TrainingTraffic.SERVER, "Bind", "#c");
    }

    private static void createIdentity(LocalNetwork network, String name, String permission, String router) {
        List<String> role = List.of("#" + name);
        network.createPolicy("service-policies", name, permission, role, List.of("#sdk"));
        network.createPolicy("edge-router-policies", name, "", role, List.of(router));
        network.enrollIdentity(name, name);
    }

    private boolean logsIn(LocalNetwork network) {
        try {
            network.login(Training.USER, password);
            return true;
        } catch (ManagementException notYet) {
            System.err.println(notYet.getMessage());
            return false;
        }
    }

    private void await(String what, BooleanSupplier condition) throws InterruptedException {
        Milestone.until(what, () -> {
            requireAlive(0, Milestone.VERIFIED);
            requireAlive(1, Milestone.TRAFFIC_DONE);
            requireAlive(2, Milestone.TRAFFIC_DONE);
            requireAlive(3, Milestone.COMMANDS_DONE);
            return condition.getAsBoolean();
        });
    }

    private void requireAlive(int process, Milestone last) {
        if (!processes.get(process).isAlive() && !last.isReached()) {
            throw new IllegalStateException("a process exited before " + last);
        }
    }

    /** A process that is asked to stop would first spend seconds on its archive. */
    private void killUnlessDone() {
        if (!Milestone.VERIFIED.isReached()) {
            processes.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
