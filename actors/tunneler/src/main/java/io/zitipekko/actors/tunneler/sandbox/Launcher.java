package io.zitipekko.actors.tunneler.sandbox;

import com.sun.jna.Native;
import io.zitipekko.actors.tunneler.tproxy.InterceptionUnavailableException;
import io.zitipekko.actors.tunneler.tproxy.InterceptionUnavailableException.Missing;
import io.zitipekko.actors.tunneler.tproxy.Program;
import io.zitipekko.actors.tunneler.tproxy.TransparentSockets;
import io.zitipekko.transport.linux.LibC;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Starts {@link SandboxInit} in new namespaces. A JVM has threads, so it cannot enter a user namespace by itself. */
final class Launcher {
    private static final List<String> NAMESPACES = List.of(
            "--user",
            "--map-current-user",
            "--keep-caps",
            "--net",
            "--ipc",
            "--mount",
            "--pid",
            "--fork",
            "--kill-child",
            "--mount-proc");
    private static final List<String> JVM_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS");

    private final Program unshare;

    /** Fails if a program is missing, or if this user may not create the namespaces. */
    Launcher() throws IOException {
        unshare = Program.require("unshare", "util-linux", Missing.UNSHARE);
        Program.nft();
        Program.ip();
        try {
            unshare.run(
                    "",
                    Stream.concat(NAMESPACES.stream(), Stream.of("/bin/sh", "-c", ":"))
                            .toArray(String[]::new));
        } catch (IOException e) {
            throw String.valueOf(e.getMessage()).contains("unrecognized option")
                    ? new InterceptionUnavailableException(
                            Missing.UNSHARE, "the program 'unshare' is too old: install util-linux 2.35 or newer")
                    : new InterceptionUnavailableException(
                            Missing.USER_NAMESPACES,
                            "this user may not create namespaces (" + e.getMessage() + "). Check the sysctls"
                                    + " user.max_user_namespaces (above 0), kernel.unprivileged_userns_clone (1) and,"
                                    + " on Ubuntu, kernel.apparmor_restrict_unprivileged_userns (0). A Docker container"
                                    + " needs --security-opt with seccomp=unconfined, apparmor=unconfined and"
                                    + " systempaths=unconfined");
        }
    }

    Process start(Job job, Path folder, boolean terminal) throws IOException {
        List<String> command = new ArrayList<>(List.of(unshare.file().toString()));
        command.addAll(NAMESPACES);
        command.addAll(jvm());
        command.add(folder.toString());
        command.add(Boolean.toString(TransparentSockets.isJvmDualStack()));
        command.add(Boolean.toString(terminal));
        command.addAll(hidden(job));
        command.add("--");
        command.addAll(job.command());
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        Map<String, String> environment = builder.environment();
        job.hiddenVariables().forEach(environment::remove);
        for (String name : JVM_VARIABLES) {
            String value = environment.remove(name);
            if (value != null) {
                environment.put(SandboxInit.SET_ASIDE + name, value);
            }
        }
        return builder.start();
    }

    /** The innermost first, because a hidden folder has nothing left to hide. */
    private static List<String> hidden(Job job) throws IOException {
        Path workingDirectory = Path.of("").toRealPath();
        List<Path> paths = new ArrayList<>();
        for (Path path : job.hiddenPaths()) {
            Path real = path.toRealPath();
            if (workingDirectory.startsWith(real)) {
                throw new IOException(path
                        + " cannot be hidden, because it contains the working directory: run the command elsewhere");
            }
            paths.add(real);
        }
        return paths.stream()
                .distinct()
                .sorted(Comparator.reverseOrder())
                .map(Path::toString)
                .toList();
    }

    private static List<String> jvm() throws IOException {
        List<String> jvm = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx16m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-XX:+DisableAttachMechanism",
                // Process 1 ignores the signals for which it has no handler, such as those of the terminal.
                "-Xrs",
                "-Djna.nosys=true",
                // Spares JNA a run of ldconfig.
                "-Djna.platform.library.path=",
                "-Dfile.encoding=" + System.getProperty("file.encoding")));
        String nativeCode = System.getProperty("jna.tmpdir");
        if (nativeCode != null) {
            jvm.add("-Djna.tmpdir=" + nativeCode);
        }
        if (Runtime.version().feature() >= 22) {
            jvm.add("--enable-native-access=ALL-UNNAMED");
        }
        jvm.add("-cp");
        jvm.add(String.join(File.pathSeparator, home(SandboxInit.class), home(LibC.class), home(Native.class)));
        jvm.add(SandboxInit.class.getName());
        return jvm;
    }

    private static String home(Class<?> type) throws IOException {
        try {
            return Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }
}
