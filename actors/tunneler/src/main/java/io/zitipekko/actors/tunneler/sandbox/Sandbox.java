package io.zitipekko.actors.tunneler.sandbox;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.zitipekko.actors.tunneler.tproxy.IpFamily;
import io.zitipekko.actors.tunneler.tproxy.Preflight;
import io.zitipekko.actors.tunneler.tproxy.TransparentListeners;
import io.zitipekko.actors.tunneler.tproxy.TransparentListeners.Sinks;
import io.zitipekko.actors.tunneler.tproxy.TransparentSockets;
import io.zitipekko.transport.linux.Descriptors;
import io.zitipekko.transport.linux.SocketMessage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A command in its own user, network, mount, IPC and PID namespaces. It has this process's user, working directory,
 * environment and standard streams. All its TCP and UDP traffic arrives at the sinks, which must refuse what belongs to
 * no service. Only its loopback addresses are its own. It and all its children end with this process.
 *
 * <p>It reaches no Unix socket of another program, and sees no other process. It can read and write all files
 * that the user can, except the hidden ones. With a terminal, it shares this process's process group.
 */
public final class Sandbox implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Sandbox.class);

    // Fields of /proc/self/stat, counted from the one after the program's name.
    private static final int PROCESS_GROUP = 2;
    private static final int TERMINAL = 4;
    private static final int FOREGROUND_GROUP = 5;

    private final Process process;
    private final SocketChannel init;
    private final TransparentListeners listeners;

    private Sandbox(Process process, SocketChannel init, TransparentListeners listeners) {
        this.process = process;
        this.init = init;
        this.listeners = listeners;
    }

    /** Whether traffic to this destination is for the name server that the command's {@code resolv.conf} names. */
    public static boolean isNameServer(InetSocketAddress destination) {
        return destination.getPort() == 53 && destination.getAddress().isLoopbackAddress();
    }

    /** Whether the keys of a terminal send their signals to this process. The command then gets them by itself. */
    public static boolean isInForeground() throws IOException {
        return status(PROCESS_GROUP).equals(status(FOREGROUND_GROUP));
    }

    /**
     * Sets up the namespaces and listens in them; {@link #run} then starts the command. Blocks.
     *
     * @throws io.zitipekko.actors.tunneler.tproxy.InterceptionUnavailableException if this machine lacks something
     */
    public static Sandbox prepare(ClassicActorSystemProvider system, Job job, Sinks sinks) throws IOException {
        Preflight.requireLinux();
        Launcher launcher = new Launcher();
        if (Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0)) {
            LOG.warn("the command runs as root, so it can change the system's files: run it as an ordinary user");
        }
        Path folder = Files.createTempDirectory("ziti-pekko-exec").toAbsolutePath();
        Path socket = folder.resolve(SandboxInit.SOCKET_FILE);
        Path resolver = folder.resolve(SandboxInit.RESOLVER_FILE);
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            Files.writeString(resolver, "nameserver 127.0.0.1\n");
            server.bind(UnixDomainSocketAddress.of(socket));
            Process process = launcher.start(job, folder, !status(TERMINAL).equals("0"));
            var unused = process.onExit().thenRun(() -> close(server));
            SocketChannel init = null;
            try {
                init = server.accept();
                return new Sandbox(
                        process, init, TransparentListeners.open(system, sockets(init), SandboxInit.PORT, sinks));
            } catch (IOException | RuntimeException e) {
                process.destroyForcibly();
                if (init != null) {
                    close(init);
                }
                if (e instanceof ClosedChannelException) {
                    throw exited();
                }
                throw e;
            }
        } finally {
            for (Path made : List.of(socket, resolver, folder)) {
                Files.deleteIfExists(made);
            }
        }
    }

    private static List<TransparentSockets> sockets(SocketChannel init) throws IOException {
        try (SocketMessage message = new SocketMessage()) {
            byte[] answer = message.receive(Descriptors.of(init));
            if (answer == null) {
                throw exited();
            }
            if (answer[0] != SandboxInit.READY) {
                String reason = new String(answer, 1, answer.length - 1, UTF_8);
                throw answer[0] == SandboxInit.RULES_REFUSED
                        ? Preflight.refused(reason)
                        : new IOException("the sandbox cannot be set up: " + reason);
            }
            int[] passed = message.descriptors();
            List<TransparentSockets> sockets = new ArrayList<>();
            for (int i = 0; i < passed.length; i += 3) {
                sockets.add(new TransparentSockets(
                        i == 0 ? IpFamily.V4 : IpFamily.V6, passed[i], passed[i + 1], passed[i + 2]));
            }
            return sockets;
        }
    }

    private static IOException exited() {
        return new IOException("the sandbox exited during its setup: its output above tells why");
    }

    private static String status(int field) throws IOException {
        String status = Files.readString(Path.of("/proc/self/stat"), ISO_8859_1);
        return status.substring(status.lastIndexOf(')') + 2).split(" ", -1)[field];
    }

    private static void close(Channel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("a socket to the sandbox did not close cleanly", e);
        }
    }

    /**
     * Starts the command. Call it once.
     *
     * @return its exit code as a shell has it: 128 plus the number of a fatal signal, 127 if there is no such program
     */
    public CompletionStage<Integer> run() {
        signal(0);
        return process.onExit().thenApply(Process::exitValue);
    }

    /** Sends the running command a signal, such as 15 for SIGTERM. */
    public void signal(int number) {
        try {
            init.write(ByteBuffer.wrap(new byte[] {(byte) number}));
        } catch (IOException e) {
            LOG.debug("the sandbox has already exited", e);
        }
    }

    /** Datagrams that were dropped because the sink was too slow. */
    public long droppedDatagrams() {
        return listeners.droppedDatagrams();
    }

    /** Kills what still runs in the sandbox. Accepted connections stay, so that the command's last bytes can be read. */
    @Override
    public void close() {
        close(init);
        process.destroyForcibly();
        listeners.close();
    }
}
