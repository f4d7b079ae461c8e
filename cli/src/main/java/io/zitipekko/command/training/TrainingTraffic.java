package io.zitipekko.command.training;

import io.zitipekko.actors.tunneler.tproxy.InterceptionUnavailableException;
import io.zitipekko.actors.tunneler.tproxy.Preflight;
import io.zitipekko.command.application.Applications;
import io.zitipekko.command.logging.ProcessLog;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The clients and hosts of the {@link Training}: first the routers' tunnelers, {@code proxy} and {@code host}, then applications that behave as
 * OpenZiti's Go SDK does. They log in by OIDC, dial without a service session, and leave the host's flow control to its
 * router. The nodes' method profiles come from this traffic. Blocks.
 */
final class TrainingTraffic {
    static final String CLIENT = "client";
    static final String HOST = "host";
    static final String LAPTOP = "laptop";
    static final String SERVER = "server";
    private static final String EMBEDDED = "embedded";
    private static final String TUNNELED = "tunneled";
    static final List<String> SERVICES = List.of(EMBEDDED, TUNNELED);

    private static final int ROUNDS = 5;

    private static final int DIALS_PER_ROUND = 80;
    private static final int DIALS_AT_ONCE = 8;
    private static final int ROUND_TRIPS_PER_ROUND = 60;
    /** The second compiler then gets the path of a payload, but not that of a dial, which few machines repeat so often. */
    private static final int ROUND_TRIPS_OF_TUNNELERS = ROUNDS > 1 ? 800 : ROUND_TRIPS_PER_ROUND;

    private static final int CHUNKS_PER_ROUND = 60;
    private static final int CHUNK = 32 * 1024;
    private static final int MESSAGE = 64;
    private static final int TIMEOUT_MILLIS = 60_000;

    private TrainingTraffic() {}

    static void run() throws IOException, InterruptedException, ExecutionException, TimeoutException {
        // This loads most classes while the network starts.
        ProcessLog.start();
        ActorSystem<Void> system = Applications.newSystem();
        int routersPort = Integer.parseInt(Milestone.READY.await());
        useRoutersTunnelers(routersPort);
        useTunnelers();
        useUp();
        ZitiContext host = await(ZitiContext.connect(system, ZitiIdentityFile.read(identity(HOST))));
        await(host.bind(EMBEDDED, BindOptions.DEFAULTS.withOwnFlowControl(false))
                .to(Sink.foreach(connection -> connection.handleWith(Flow.create(), system)))
                .run(system));
        for (int round = 0; round < ROUNDS; round++) {
            ZitiContext client = await(ZitiContext.connect(system, ZitiIdentityFile.read(identity(CLIENT))));
            await(client.services());
            await(Source.range(1, DIALS_PER_ROUND)
                    .mapAsyncUnordered(DIALS_AT_ONCE, _ -> echo(system, client, 1, MESSAGE))
                    .run(system));
            await(echo(system, client, CHUNKS_PER_ROUND, CHUNK));
            await(client.close());
        }
        Milestone.TRAFFIC_DONE.reach();
    }

    private static CompletionStage<?> echo(ActorSystem<?> system, ZitiContext client, int count, int size) {
        return Source.repeat(ByteString.fromArrayUnsafe(new byte[size]))
                .take(count)
                .via(client.outgoingConnection(EMBEDDED))
                .run(system);
    }

    private static void useTunnelers() throws IOException, InterruptedException {
        InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        try (ServerSocket server = new ServerSocket(0, 0, loopback)) {
            server.setSoTimeout(TIMEOUT_MILLIS);
            int port = FreePorts.neighbors(1);
            Training.start("host " + TUNNELED + " 127.0.0.1:" + server.getLocalPort() + " -i " + identity(SERVER));
            Training.start("proxy " + TUNNELED + ":" + port + " -i " + identity(LAPTOP));
            Thread echo = new Thread(() -> serve(server), "echo");
            echo.start();
            Milestone.until("the proxy and its host", () -> echoes(loopback, port));
            for (int round = 0; round < ROUNDS; round++) {
                for (int dial = 0; dial < DIALS_PER_ROUND; dial++) {
                    try (Socket socket = new Socket(loopback, port)) {
                        exchange(socket, 1, MESSAGE);
                    }
                }
                try (Socket socket = new Socket(loopback, port)) {
                    exchange(socket, ROUND_TRIPS_OF_TUNNELERS, MESSAGE);
                    exchange(socket, CHUNKS_PER_ROUND, CHUNK);
                }
            }
        }
    }

    /** Most machines run {@code up}. It runs here only if it cannot intercept, because it must not change this machine's firewall. */
    private static void useUp() throws IOException, InterruptedException {
        try {
            Preflight.check();
        } catch (InterceptionUnavailableException onlyAsProxy) {
            Path identities = Files.createDirectories(Path.of("up", "identities"));
            Files.copy(identity(LAPTOP), identities.resolve(LAPTOP + ".json"));
            int port = FreePorts.neighbors(1);
            Training.start("up --home up --port " + port);
            Milestone.until("the proxy of 'up'", () -> Training.listens(port));
        }
    }

    /** A router would otherwise load their classes while its first client waits. */
    private static void useRoutersTunnelers(int port) throws IOException, InterruptedException {
        InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        try (ServerSocket server = new ServerSocket(port + 1, 0, loopback)) {
            server.setSoTimeout(TIMEOUT_MILLIS);
            new Thread(() -> serve(server), "echo").start();
            Milestone.until("the routers' tunnelers", () -> echoes(loopback, port));
            try (Socket socket = new Socket(loopback, port)) {
                exchange(socket, ROUND_TRIPS_PER_ROUND, MESSAGE);
                exchange(socket, CHUNKS_PER_ROUND, CHUNK);
            }
        }
    }

    private static boolean echoes(InetAddress address, int port) {
        try (Socket socket = new Socket(address, port)) {
            exchange(socket, 1, MESSAGE);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private static void exchange(Socket socket, int count, int size) throws IOException {
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        byte[] data = new byte[size];
        for (int i = 0; i < count; i++) {
            socket.getOutputStream().write(data);
            if (socket.getInputStream().readNBytes(data, 0, size) < size) {
                throw new IOException("the proxy closed the connection");
            }
        }
    }

    /** Echoes one connection after another, until the server is closed. */
    private static void serve(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                socket.setTcpNoDelay(true);
                socket.getInputStream().transferTo(socket.getOutputStream());
            } catch (IOException e) {
                if (!server.isClosed()) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    private static Path identity(String name) {
        return Training.HOME.resolve("identities").resolve(name + ".json");
    }

    private static <T> T await(CompletionStage<T> work)
            throws InterruptedException, ExecutionException, TimeoutException {
        return work.toCompletableFuture().get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }
}
