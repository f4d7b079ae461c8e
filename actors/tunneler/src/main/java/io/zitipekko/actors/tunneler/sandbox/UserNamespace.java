package io.zitipekko.actors.tunneler.sandbox;

import io.zitipekko.actors.tunneler.tproxy.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The users of a sandbox. An ordinary user can map only itself. Root gets all users, and keeps its capabilities over them
 * and their files, which {@code tar}, {@code chown} and {@code su} need.
 */
final class UserNamespace implements AutoCloseable {
    /** CAP_CHOWN, DAC_OVERRIDE, FOWNER, FSETID, KILL, SETGID, SETUID and NET_BIND_SERVICE. */
    private static final long KEPT = 0b100_1111_1011;
    /** CAP_SETGID, SETUID and SETFCAP. */
    private static final long FOR_MAPPING = 1L << 6 | 1L << 7 | 1L << 31;

    private final List<String> command;
    private final long capabilities;
    /** Keeps a namespace with all users alive until the sandbox has entered it. */
    private final @Nullable Process holder;

    private UserNamespace(List<String> command, long capabilities, @Nullable Process holder) {
        this.command = command;
        this.capabilities = capabilities;
        this.holder = holder;
    }

    static UserNamespace create(Program unshare) throws IOException {
        String program = unshare.file().toString();
        long own = OwnProcess.mask("CapEff");
        Optional<Program> nsenter = Program.find("nsenter");
        if (OwnProcess.user() != 0 || (own & FOR_MAPPING) != FOR_MAPPING || nsenter.isEmpty()) {
            return new UserNamespace(List.of(program, "--user", "--map-current-user", "--keep-caps"), 0, null);
        }
        Process holder = unshare.start("--user", "/bin/sh", "-c", "echo; read -r _");
        try {
            String complaint = holder.inputReader().readLine();
            if (!"".equals(complaint)) {
                throw new IOException(complaint);
            }
            Path process = Path.of("/proc/" + holder.pid());
            for (String map : List.of("uid_map", "gid_map")) {
                Files.writeString(process.resolve(map), unchanged(Path.of("/proc/self", map)));
            }
            String enter = nsenter.get().file().toString();
            return new UserNamespace(
                    List.of(enter, "--user=" + process + "/ns/user", "--preserve-credentials", program),
                    own & KEPT,
                    holder);
        } catch (IOException e) {
            holder.destroyForcibly();
            throw e;
        }
    }

    /** Maps each ID that this process can name to itself. */
    private static String unchanged(Path ownMap) throws IOException {
        return Files.readAllLines(ownMap).stream()
                .map(line -> line.strip().split(" +", -1))
                .map(range -> range[0] + " " + range[0] + " " + range[2] + "\n")
                .collect(Collectors.joining());
    }

    /** Runs {@code unshare} for this namespace, with all capabilities there. Further options may follow. */
    List<String> command() {
        return command;
    }

    long capabilities() {
        return capabilities;
    }

    @Override
    public void close() {
        if (holder != null) {
            holder.destroyForcibly();
        }
    }
}
