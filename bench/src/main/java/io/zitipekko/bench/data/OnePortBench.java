package io.zitipekko.bench.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bench.Bench;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.CpuMeter;
import io.zitipekko.bench.process.Launcher;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/**
 * What it costs that a server's controller and router share a port. Two servers, with one port and with two, take turns
 * in carrying one circuit from a client to a host.
 */
public final class OnePortBench implements Bench {
    private static final String SERVICE = "bench";

    @Override
    public String name() {
        return "port";
    }

    @Override
    public String description() {
        return "one circuit through a server with one port, and through one with two";
    }

    @Override
    public List<String> figures(Setting setting) {
        return List.of("port.one", "port.one.cpu", "port.two", "port.two.cpu");
    }

    @Override
    public void run(Setting setting) {
        Deque<Runnable> stops = new ArrayDeque<>();
        try {
            int port = FreePorts.neighbors(3);
            List<Server> servers = List.of(
                    new Server(setting, "port.one", port, port, stops),
                    new Server(setting, "port.two", port + 1, port + 2, stops));
            servers.forEach(server -> setting.warmUp(server.figure, "MB/s", () -> server.move(new Rounds())));
            Rounds rounds = new Rounds();
            for (int i = 0; i < setting.sizes().rounds(); i++) {
                servers.forEach(server -> server.move(rounds));
            }
            figures(setting).forEach(name -> setting.report().add(rounds.figure(name)));
        } finally {
            stops.forEach(Runnable::run);
        }
    }

    private static final class Server {
        private final String figure;
        private final long bytes;
        private final Path folder;
        private final Launcher launcher;
        private final RunningProcess process;
        private final Agent client;

        Server(Setting setting, String figure, int port, int routerPort, Deque<Runnable> stops) {
            this.figure = figure;
            this.bytes = setting.sizes().bytes();
            this.folder = setting.folder().resolve(figure);
            Launcher all = setting.launcher();
            this.launcher = new Launcher(all.script(), folder, all.javaOptions(), all.wrappers(), all.environment())
                    .with(Map.of("ZITI_CONFIG_DIR", folder.resolve("login").toString()));
            this.process = launcher.start(
                    "server",
                    "server",
                    "--home=" + folder.resolve("home"),
                    "--address=localhost:" + port,
                    "--router-port=" + routerPort);
            stops.push(process::close);
            LocalNetwork.awaitUntil("the server runs", this::isRunning);
            command("direct", "off");
            enroll("client");
            enroll("host");
            command("expose", SERVICE, "--on", "host", "--to", "1", "--allow", "client");
            connect("host", stops).call("host", withService());
            this.client = connect("client", stops);
        }

        private boolean isRunning() {
            process.requireAlive();
            try {
                return Files.readString(folder.resolve("server.log")).contains("The server is running");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void enroll(String name) {
            command("edge", "create", "identity", name, "-o", file(name + ".jwt"));
            command("enroll", file(name + ".jwt"), "-o", file(name + ".json"));
        }

        private Agent connect(String name, Deque<Runnable> stops) {
            Agent agent = launcher.startAgent(name);
            stops.push(agent::close);
            agent.call("connect", Agent.arguments().put("identity", file(name + ".json")));
            return agent;
        }

        private void command(String... words) {
            launcher.start("commands", words).awaitSuccess();
        }

        private String file(String name) {
            return folder.resolve(name).toString();
        }

        private static ObjectNode withService() {
            ObjectNode arguments = Agent.arguments();
            arguments.putArray("services").add(SERVICE);
            return arguments;
        }

        /** Returns the rate. */
        double move(Rounds rounds) {
            client.call(
                    "open", withService().put("circuits", 1).put("bytes", bytes).put("up", true));
            CpuMeter cpu = CpuMeter.start(process);
            double seconds =
                    client.call("move", Agent.arguments()).path("seconds").asDouble();
            rounds.addCpu(figure + ".cpu", "ms/MB", cpu.spentMillis(), bytes / 1e6);
            rounds.add(figure, "MB/s", bytes / 1e6 / seconds);
            return bytes / 1e6 / seconds;
        }
    }
}
