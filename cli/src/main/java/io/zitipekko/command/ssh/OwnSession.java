package io.zitipekko.command.ssh;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.AllowedTargets;
import io.zitipekko.command.systemd.SystemProgram;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.ssh.SshNames;
import io.zitipekko.transport.system.OperatingSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a command from ending the way by which its user has reached this machine, because there may be no other. Blocks.
 *
 * @param users of the logins through {@code --allow-ssh} that may be this command's session
 * @param sshds the addresses of the machine's own sshd, in such sessions whose client is this program
 */
public record OwnSession(List<String> users, List<HostPort> sshds) {
    private static final Pattern CLIENT = Pattern.compile("(?:^|\0)SSH_CONNECTION=\\S+ (\\d+) ");
    /** A line of {@code ss}: the own end, the other end, and the first process. */
    private static final Pattern SOCKET =
            Pattern.compile("(\\S+:\\d+) +(\\S+:(\\d+)) +users:\\(\\(\"([^\"]*)\",pid=(\\d+)");

    /** In tmux or under run0, a terminal does not tell which session shows it. Each one that passes through this program counts then. */
    public static OwnSession find() throws IOException {
        if (!OperatingSystem.isLinux()) {
            return new OwnSession(List.of(), List.of());
        }
        List<Long> ancestors = Stream.iterate(
                        Optional.of(ProcessHandle.current()),
                        Optional::isPresent,
                        process -> process.flatMap(ProcessHandle::parent))
                .map(process -> process.orElseThrow().pid())
                .toList();
        boolean hasTerminal = !of(ancestors.getFirst(), "stat").matches("(?s).*\\) \\S \\d+ \\d+ \\d+ 0 .*");
        boolean unknown = hasTerminal
                && ancestors.stream().noneMatch(pid -> of(pid, "comm").strip().matches("sshd.*|login"));
        // Sudo drops the variable, so the processes above it count too.
        Optional<String> clientPort = ancestors.stream()
                .map(pid -> CLIENT.matcher(of(pid, "environ")))
                .filter(Matcher::find)
                .map(found -> found.group(1))
                .findFirst();
        return new OwnSession(
                SshHostSetup.usersOfLogins(unknown),
                unknown || clientPort.isPresent()
                        ? sshds(port -> unknown || clientPort.equals(Optional.of(port)))
                        : List.of());
    }

    private static List<HostPort> sshds(Predicate<String> clientPorts) throws IOException {
        List<Matcher> sockets = SystemProgram.run("ss", "-Htnp")
                .output()
                .replaceAll("\\[::ffff:([\\d.]+)]", "$1")
                .lines()
                .map(SOCKET::matcher)
                .filter(Matcher::find)
                .toList();
        Map<String, String> owners = sockets.stream()
                .collect(Collectors.toMap(
                        socket -> socket.group(1) + " " + socket.group(2),
                        socket -> socket.group(5),
                        (first, _) -> first));
        return sockets.stream()
                .filter(socket -> socket.group(4).startsWith("sshd") && clientPorts.test(socket.group(3)))
                .filter(socket -> of(
                                Long.parseLong(owners.getOrDefault(socket.group(2) + " " + socket.group(1), "0")),
                                "cmdline")
                        .contains("io.zitipekko."))
                .flatMap(socket -> HostPort.tryParse(socket.group(1), SshNames.PORT).stream())
                .distinct()
                .toList();
    }

    private static String of(long pid, String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), file), StandardCharsets.ISO_8859_1);
        } catch (IOException endedOrOfAnotherUser) {
            return "";
        }
    }

    public boolean passesThrough() {
        return !users.isEmpty() || !sshds.isEmpty();
    }

    /** For a command that stops the tunneler or the server for good. */
    public void requireOutside() {
        if (passesThrough()) {
            throw refusal("stop it");
        }
    }

    /**
     * For a command that restarts the tunneler.
     *
     * @param allowed the users that it allows; empty if it keeps them
     */
    public void requireKept(Optional<List<String>> allowed, AllowList limits) throws IOException {
        for (String user : users) {
            if (allowed.filter(all -> !all.contains(user)).isPresent()) {
                throw refusal("end SSH as " + user);
            }
            SshHostSetup.requireAdmitted(user);
        }
        for (HostPort sshd : sshds) {
            if (!AllowedTargets.names(limits, sshd.host(), sshd.port())) {
                throw refusal("end its hosting of " + sshd + ", unless you add --allow-target " + sshd);
            }
        }
        if (passesThrough()) {
            Invocation.out()
                    .println(
                            "This session passes through the tunneler, and ends with its restart. The command finishes without it, so log in again in a moment.");
        }
    }

    private static CommandFailure refusal(String effect) {
        return new CommandFailure(
                "this session passes through ziti-pekko, or another one that is open does, and the command would "
                        + effect
                        + ". Nothing has changed. If you have another way into this machine, use that, or put 'systemd-run' before the command");
    }
}
