package io.zitipekko.actors.tunneler.sandbox;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.jna.LastErrorException;
import io.zitipekko.transport.system.SystemText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The command of a {@link Sandbox}, as {@link SandboxInit} starts, signals and awaits it. */
final class RunningCommand {
    private static final int ENOENT = 2;
    private static final int EINTR = 4;
    private static final int ENOEXEC = 8;

    private final int pid;
    private final boolean ownGroup;

    /**
     * @param command raw like the environment, see {@link Caller}
     * @throws LastErrorException if it cannot be executed
     */
    RunningCommand(Plan plan, List<String> command, List<String> environment) throws IOException {
        for (int signal = 1; signal <= Long.SIZE; signal++) {
            if ((plan.caller().ignored() & SandboxInit.IGNORABLE & SystemCalls.bit(signal)) != 0) {
                SystemCalls.signal(signal, SystemCalls.SIG_IGN);
            }
        }
        // Job control needs the tunneler's process group. Without a terminal, 'kill 0' should not reach that group.
        ownGroup = !plan.terminal();
        pid = start(new Spawn(environment, plan.caller(), ownGroup), command);
    }

    private static int start(Spawn spawn, List<String> command) throws IOException {
        try {
            return spawn.start(command);
        } catch (LastErrorException e) {
            if (e.getErrorCode() != ENOEXEC) {
                throw e;
            }
            // As execvp(3) does with a script without "#!".
            List<String> script = new ArrayList<>(List.of("/bin/sh", "-c", "exec \"$0\" \"$@\""));
            script.addAll(command);
            return spawn.start(script);
        }
    }

    /** Says why a program did not start, and returns the exit code of a shell. */
    static CommandExit report(String program, LastErrorException failure, boolean strict) {
        boolean missing = failure.getErrorCode() == ENOENT;
        String reason =
                missing ? "command not found" : SystemText.inEnglish(SystemCalls.strerror(failure.getErrorCode()));
        if (missing && strict) {
            reason += ". If it is in your home or in /tmp, add --read and its directory";
        }
        System.err.writeBytes((program + ": " + Caller.raw(reason) + "\n").getBytes(ISO_8859_1));
        System.err.flush();
        return CommandExit.ofCode(missing ? 127 : 126);
    }

    /**
     * Passes on a signal that the tunneler got. If it was for its whole process group, as those of a terminal are, it is
     * pending here too.
     */
    void signal(int number) {
        long[] set = SystemCalls.signalSet(SystemCalls.bit(number));
        if (SystemCalls.sigtimedwait(set, 0, new long[2]) != number) {
            SystemCalls.kill(pid, number);
        } else if (ownGroup) {
            SystemCalls.kill(-pid, number);
        }
    }

    /** Blocks, and reaps orphans meanwhile. */
    CommandExit await() {
        int[] status = new int[1];
        while (true) {
            try {
                if (SystemCalls.waitpid(-1, status, 0) == pid) {
                    return new CommandExit(status[0]);
                }
            } catch (LastErrorException e) {
                if (e.getErrorCode() != EINTR) {
                    throw e;
                }
            }
        }
    }
}
