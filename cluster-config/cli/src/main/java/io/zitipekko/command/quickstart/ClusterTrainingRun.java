package io.zitipekko.command.quickstart;

import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.node.agent.AgentFolder;
import io.zitipekko.node.agent.AgentSocket;
import io.zitipekko.node.cluster.MemberCall;
import io.zitipekko.node.controller.ControllerInit;
import io.zitipekko.node.controller.ControllerNode;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.address.TransportAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Forms a network of two controllers in this process. Like {@link TrainingRun}, it shows the JVM the code that nodes need: a
 * controller that is one of several loads some 2,000 classes more. Blocks.
 */
final class ClusterTrainingRun {
    private static final int CONTROLLERS = 2;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final NetworkHome home;
    /** The quickstart's own controller has the same name as the first one here. */
    private final List<AgentFolder> others = agents();

    private ClusterTrainingRun(Path folder) {
        int port = FreePorts.neighbors(NetworkHome.ports(CONTROLLERS, 1));
        this.home = new NetworkHome(folder, port, 1, port, CONTROLLERS);
    }

    /** @param folder for the controllers' files */
    static void run(Path folder, String user, String password) {
        new ClusterTrainingRun(folder).run(user, password);
    }

    private void run(String user, String password) {
        home.prepare();
        CompletionStage<ControllerNode> first = start(0);
        CompletionStage<ControllerNode> second = start(1);
        call(0, new MemberCall.Initialize(user, password, ControllerInit.DEFAULT_NAME));
        String address =
                TransportAddress.tls("localhost", home.controllerPort(1)).toString();
        call(0, new MemberCall.Add(address, true));
        VerifiedExchange.await(VerifiedExchange.await(second).stop());
        VerifiedExchange.await(VerifiedExchange.await(first).stop());
    }

    private CompletionStage<ControllerNode> start(int controller) {
        Clock clock = Clock.systemUTC();
        return ControllerNode.start(ControllerConfigReader.read(home.controllerFile(controller), clock), clock);
    }

    private void call(int controller, MemberCall call) {
        AgentSocket.call(agent(controller), call, PATIENCE);
    }

    /** Waits until the controller takes calls. */
    private AgentFolder agent(int controller) {
        String name = NetworkHome.controllerName(controller);
        List<AgentFolder> found = new ArrayList<>();
        LocalNetwork.awaitUntil(
                name + " responds",
                PATIENCE,
                () -> found.addAll(agents().stream()
                        .filter(agent -> agent.nodeId().equals(name) && !others.contains(agent))
                        .toList()));
        return found.get(0);
    }

    private static List<AgentFolder> agents() {
        return AgentFolder.ofProcess(ProcessHandle.current().pid());
    }
}
