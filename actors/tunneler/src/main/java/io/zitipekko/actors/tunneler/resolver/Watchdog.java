package io.zitipekko.actors.tunneler.resolver;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A shell that cleans up after SIGKILL. It waits for the end of a pipe, which the kernel closes when we die. */
final class Watchdog {
    private final Optional<Process> shell;

    /** Does nothing on a system without a shell. The script gets the arguments as {@code $1} and so on. */
    Watchdog(Machine machine, String script, String... arguments) throws IOException {
        Optional<String> sh = machine.program("sh").map(Object::toString);
        if (sh.isEmpty()) {
            shell = Optional.empty();
            return;
        }
        // A terminal and systemd signal the whole group, but the shell must outlive us.
        List<String> command = new ArrayList<>(
                List.of(sh.get(), "-c", "trap '' HUP INT QUIT TERM; read -r line; " + script, "ziti-pekko-watchdog"));
        command.addAll(List.of(arguments));
        // No trap helps against a SIGKILL to the group, as from 'timeout -s KILL'.
        machine.program("setsid").ifPresent(setsid -> command.add(0, setsid.toString()));
        shell = Optional.of(new ProcessBuilder(command)
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD)
                .start());
    }

    /** We have cleaned up ourselves. */
    void dismiss() {
        shell.ifPresent(Process::destroyForcibly);
    }

    /** Closes the pipe, as our death would. */
    void release() throws IOException {
        if (shell.isPresent()) {
            shell.get().getOutputStream().close();
        }
    }
}
