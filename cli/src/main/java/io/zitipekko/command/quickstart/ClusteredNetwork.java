package io.zitipekko.command.quickstart;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.local.NetworkNodes;
import io.zitipekko.management.ManagementException;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.agent.LocalController;
import io.zitipekko.node.cluster.MemberCall;
import io.zitipekko.node.controller.ControllerInit;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.text.Cause;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * A network of several controllers and routers, each a process of its own. The steps are those of an administrator:
 * start all, begin the network at the first controller, add the others. Blocks.
 */
final class ClusteredNetwork implements AutoCloseable, NetworkNodes {
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(3);
    /** Many processes start at once. On a busy machine each of them needs a minute. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final NetworkHome home;
    private final NodeProcesses processes;
    private final LocalNetwork api;

    /** @param api the management API at the first controller */
    ClusteredNetwork(LocalNetwork api) {
        this(api, NodeProcesses.ownProgram());
    }

    /** @param program the words that start this program */
    ClusteredNetwork(LocalNetwork api, List<String> program) {
        this.home = api.home();
        this.processes = new NodeProcesses(home.folder().resolve("logs"), program);
        this.api = api;
    }

    NetworkHome home() {
        return home;
    }

    NodeProcesses processes() {
        return processes;
    }

    @Override
    public void startNew(String user, String password) {
        startControllers();
        form(user, password);
        awaitControllers();
        // A log-in is a change, too, so it needs a leader.
        await("the administrator can log in", () -> {
            api.login(user, password);
            return true;
        });
    }

    @Override
    public boolean startAgain(String user, String password) {
        startControllers();
        awaitControllers();
        try {
            api.login(user, password);
            return true;
        } catch (ManagementException e) {
            // The user may have changed the password, or turned it off with a provider's admin group.
            if (e.status() != HttpURLConnection.HTTP_UNAUTHORIZED) {
                throw e;
            }
            return false;
        }
    }

    private void startControllers() {
        for (int i = 0; i < home.controllers(); i++) {
            startController(i);
        }
    }

    void startController(int i) {
        processes.start(
                NetworkHome.controllerName(i),
                "controller",
                "run",
                home.controllerFile(i).toString());
    }

    /** Begins the network at the first controller, and adds the others to it. */
    private void form(String user, String password) {
        call(0, new MemberCall.Initialize(user, password, ControllerInit.DEFAULT_NAME));
        for (int i = 1; i < home.controllers(); i++) {
            agent(i);
            MemberCall add = new MemberCall.Add(
                    TransportAddress.tls("localhost", home.controllerPort(i)).toString(), true);
            // While everything starts, a busy machine may lose its leader for a moment, or take too long for a
            // handshake.
            await(NetworkHome.controllerName(i) + " is added", () -> {
                call(0, add);
                return true;
            });
        }
    }

    /** Waits until all controllers have the model. */
    private void awaitControllers() {
        await("all controllers follow the leader", () -> {
            JsonNode members = members();
            return members.size() == home.controllers()
                    && all(members, "connected")
                    && IntStream.range(0, members.size())
                            .anyMatch(i -> members.get(i).path("leader").asBoolean());
        });
    }

    private static boolean all(JsonNode list, String field) {
        return IntStream.range(0, list.size())
                .allMatch(i -> list.get(i).path(field).asBoolean());
    }

    /** The controllers, as the first one that answers sees them. */
    JsonNode members() {
        NodeException last = new NodeException("no controller is running");
        for (int i = 0; i < home.controllers(); i++) {
            try {
                Optional<LocalController> agent = running(i);
                if (agent.isPresent()) {
                    return agent.get().call(new MemberCall.ListMembers(), CALL_TIMEOUT);
                }
            } catch (NodeException e) {
                last = e;
            }
        }
        throw last;
    }

    String leader() {
        for (JsonNode member : members()) {
            if (member.path("leader").asBoolean()) {
                return member.path("id").asText();
            }
        }
        throw new NodeException("the cluster has no leader");
    }

    private JsonNode call(int controller, MemberCall call) {
        return agent(controller).call(call, CALL_TIMEOUT);
    }

    /** The socket of a controller's process, as soon as it has one. */
    private LocalController agent(int controller) {
        List<LocalController> found = new ArrayList<>();
        await(NetworkHome.controllerName(controller) + " responds", () -> {
            running(controller).ifPresent(found::add);
            return !found.isEmpty();
        });
        return found.getFirst();
    }

    private Optional<LocalController> running(int controller) {
        return LocalController.running(processes.pid(NetworkHome.controllerName(controller)));
    }

    @Override
    public void runRouter(int i) {
        processes.start(
                NetworkHome.routerName(i), "router", "run", home.routerFile(i).toString());
    }

    @Override
    public void awaitMesh() {
        int links = home.routers() * (home.routers() - 1) / 2;
        await("every router is connected and linked", () -> {
            JsonNode routers =
                    api.management().list("edge-routers", "limit 100").path("data");
            return routers.size() >= home.routers()
                    && all(routers, "isOnline")
                    && Collections.frequency(api.management().links().findValuesAsText("state"), "Connected") >= links;
        });
    }

    private void await(String what, BooleanSupplier condition) {
        AtomicReference<String> obstacle = new AtomicReference<>("");
        try {
            LocalNetwork.awaitUntil(what, TIMEOUT, () -> {
                processes.requireAlive();
                try {
                    obstacle.set("");
                    return condition.getAsBoolean();
                } catch (NodeException | ManagementException notYet) {
                    obstacle.set(": " + Cause.text(notYet));
                    return false;
                }
            });
        } catch (NodeException e) {
            throw new NodeException(e.getMessage() + obstacle.get(), e);
        }
    }

    @Override
    public void close() {
        processes.close();
    }
}
