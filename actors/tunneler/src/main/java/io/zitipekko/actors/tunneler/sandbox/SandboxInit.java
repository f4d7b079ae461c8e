package io.zitipekko.actors.tunneler.sandbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.jna.LastErrorException;
import io.zitipekko.actors.tunneler.tproxy.IpFamily;
import io.zitipekko.actors.tunneler.tproxy.Program;
import io.zitipekko.actors.tunneler.tproxy.TransparentSockets;
import io.zitipekko.transport.identity.pem.PinnedFile;
import io.zitipekko.transport.linux.LibC;
import io.zitipekko.transport.linux.SocketMessage;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Process 1 of a {@link Sandbox}, in a small JVM of its own. It sets up the namespaces, hands the listening sockets to
 * the tunneler, and runs the command. It exits when the command or the tunneler does, and the kernel then kills all
 * other processes of the sandbox. It must load neither Pekko nor a logger.
 *
 * <p>It sends the tunneler one message: {@link #READY} with the sockets, or a failure's code and text. The tunneler sends
 * one byte to start the command, and then the number of each signal for it.
 */
final class SandboxInit {
    static final byte READY = 0;
    static final byte RULES_REFUSED = 1;
    static final byte FAILED = 2;
    /** Of the listeners. It is above the ephemeral ports. */
    static final int PORT = 61_280;

    static final String SOCKET_FILE = "socket";
    static final String RESOLVER_FILE = "resolv.conf";
    /** The prefix of variables that are meant for the command, but would affect this JVM. */
    static final String SET_ASIDE = "ZITI_PEKKO_SET_ASIDE_";

    // Programs need a source address, and look up names only for families of which they have one (RFC 7600, RFC 4193).
    private static final String OWN_V4 = "192.0.0.8";
    private static final String OWN_V6 = "fd7a:6974:6970::8";

    private static final long MS_RDONLY = 1;
    private static final long MS_BIND = 4096;
    private static final int SIG_SETMASK = 2;
    private static final int SIGINT = 2;
    private static final int SIGTERM = 15;
    private static final int P_ALL = 0;
    private static final int P_PID = 1;
    private static final int WEXITED = 4;
    private static final int WNOWAIT = 0x1000000;
    private static final int SI_PID = 4;

    /** They must stay reachable, or the JVM would close them. */
    private static final List<Closeable> PINS = new ArrayList<>();

    private SandboxInit() {}

    /** The folder to meet in, whether the tunneler is dual-stack, whether it has a terminal, hidden paths, --, the command. */
    public static void main(String[] args) throws IOException, InterruptedException {
        List<String> arguments = List.of(args);
        int separator = arguments.indexOf("--");
        Path folder = Path.of(args[0]);
        LibC.link();
        int tunneler = LibC.socket(LibC.AF_UNIX, LibC.SOCK_STREAM | LibC.CLOEXEC, 0);
        byte[] address = LibC.unixAddress(folder.resolve(SOCKET_FILE).toString().getBytes(UTF_8));
        LibC.connect(tunneler, address, address.length);
        SocketMessage message = new SocketMessage();
        byte failure = RULES_REFUSED;
        try {
            int[] sockets = openNetwork(Boolean.parseBoolean(args[1]));
            failure = FAILED;
            mount(folder, arguments.subList(3, separator));
            resetSignals(Boolean.parseBoolean(args[2]));
            Confinement.enter(address);
            message.pass(tunneler, new byte[] {READY}, sockets);
            for (int socket : sockets) {
                LibC.close(socket);
            }
        } catch (IOException | LastErrorException e) {
            message.pass(tunneler, ((char) failure + String.valueOf(e.getMessage())).getBytes(UTF_8));
            return;
        }
        byte[] first = message.receive(tunneler);
        if (first != null) {
            Process command = start(arguments.subList(separator + 1, args.length));
            int pid = (int) command.pid();
            new Thread(() -> passSignals(tunneler, message, pid)).start();
            new Thread(() -> reapOrphans(pid)).start();
            for (int i = 1; i < first.length; i++) {
                SystemCalls.kill(pid, first[i]);
            }
            Runtime.getRuntime().halt(command.waitFor());
        }
    }

    /** Makes every address local, and diverts all but the command's own loopback traffic to the listeners. */
    private static int[] openNetwork(boolean dualStack) throws IOException {
        Program ip = Program.ip();
        ip.run(routes(OWN_V4), "-4", "-batch", "-");
        boolean v6 = dualStack && enableIpv6(ip);
        Program.nft()
                .run(
                        String.join(
                                "\n",
                                "table inet ziti_pekko { chain prerouting { type filter hook prerouting priority -150;",
                                "ip daddr 127.0.0.0/8 th dport != 53 accept",
                                "ip daddr " + OWN_V4 + " accept",
                                "ip6 daddr { ::1, " + OWN_V6 + " } accept",
                                "meta l4proto { tcp, udp } " + IpFamily.V4.tproxy(PORT),
                                v6 ? "meta l4proto { tcp, udp } " + IpFamily.V6.tproxy(PORT) : "",
                                "drop; }; }\n"),
                        "-f",
                        "-");
        TransparentSockets four = TransparentSockets.create(IpFamily.V4, dualStack);
        if (!v6) {
            return new int[] {four.tcp(), four.udp(), four.raw()};
        }
        TransparentSockets six = TransparentSockets.create(IpFamily.V6, true);
        return new int[] {four.tcp(), four.udp(), four.raw(), six.tcp(), six.udp(), six.raw()};
    }

    private static boolean enableIpv6(Program ip) {
        try {
            ip.run(routes(OWN_V6), "-6", "-batch", "-");
            return true;
        } catch (IOException disabled) {
            return false;
        }
    }

    private static String routes(String own) {
        return String.join(
                "\n",
                "link set lo up",
                "address add " + own + " dev lo" + (own.equals(OWN_V6) ? " nodad" : ""),
                "route add local default dev lo src " + own,
                "");
    }

    private static void mount(Path folder, List<String> hidden) throws IOException {
        // Without this file, resolvers ask 127.0.0.1 anyway.
        if (Files.exists(Path.of("/etc/resolv.conf"))) {
            cover("/etc/resolv.conf", folder.resolve(RESOLVER_FILE).toString());
        }
        for (String path : hidden) {
            pin(Path.of(path));
            cover(path, "/dev/null");
            // An unfinished renewal has left the next key there.
            if (Files.isRegularFile(Path.of(path + ".renewed"))) {
                cover(path + ".renewed", "/dev/null");
            }
        }
    }

    private static void pin(Path file) throws IOException {
        try {
            if (Files.isRegularFile(file) && Files.isReadable(file)) {
                PINS.add(PinnedFile.pin(file));
            }
        } catch (IOException e) {
            throw new IOException(file + " cannot be hidden: " + e.getMessage(), e);
        }
    }

    private static void cover(String path, String replacement) throws IOException {
        try {
            if (Files.isDirectory(Path.of(path))) {
                SystemCalls.mount("hidden", path, "tmpfs", MS_RDONLY, "mode=555");
            } else {
                SystemCalls.mount(replacement, path, null, MS_BIND, null);
            }
        } catch (LastErrorException e) {
            throw new IOException(path + " cannot be hidden: " + e.getMessage(), e);
        }
    }

    /** The command inherits what the JVMs and {@code unshare} have blocked or ignored. */
    private static void resetSignals(boolean terminal) {
        SystemCalls.sigprocmask(SIG_SETMASK, new long[16], 0);
        SystemCalls.signal(SIGINT, 0);
        SystemCalls.signal(SIGTERM, 0);
        // Job control needs the tunneler's process group. Without a terminal, 'kill 0' should not reach that group.
        if (!terminal) {
            SystemCalls.setsid();
        }
    }

    private static Process start(List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        Map<String, String> environment = builder.environment();
        System.getenv().forEach((name, value) -> {
            if (name.startsWith(SET_ASIDE)) {
                environment.remove(name);
                environment.put(name.substring(SET_ASIDE.length()), value);
            }
        });
        try {
            return builder.start();
        } catch (IOException e) {
            // The exit codes of a shell.
            boolean missing = String.valueOf(e.getMessage()).matches("(?s).*error(=|: )2\\b.*");
            System.err.println(command.get(0) + (missing ? ": command not found" : ": cannot be executed"));
            Runtime.getRuntime().halt(missing ? 127 : 126);
            throw e;
        }
    }

    private static void passSignals(int tunneler, SocketMessage message, int command) {
        try {
            for (byte[] signals = message.receive(tunneler); signals != null; signals = message.receive(tunneler)) {
                for (byte signal : signals) {
                    SystemCalls.kill(command, signal);
                }
            }
        } catch (IOException reset) {
            // The tunneler is gone, as at the end of the stream.
        } finally {
            Runtime.getRuntime().halt(137);
        }
    }

    /** Leaves the command itself to the JDK, which reports its exit code. */
    private static void reapOrphans(int command) {
        int[] info = new int[32];
        while (SystemCalls.waitid(P_ALL, 0, info, WEXITED | WNOWAIT) == 0 && info[SI_PID] != command) {
            SystemCalls.waitid(P_PID, info[SI_PID], info, WEXITED);
        }
    }
}
