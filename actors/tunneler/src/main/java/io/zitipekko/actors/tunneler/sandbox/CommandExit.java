package io.zitipekko.actors.tunneler.sandbox;

/**
 * How the command of a {@link Sandbox} has ended.
 *
 * @param waitStatus as waitpid(2) has it
 */
public record CommandExit(int waitStatus) {
    static final CommandExit KILLED = new CommandExit(9);

    private static final int PR_SET_DUMPABLE = 4;
    private static final int SIG_UNBLOCK = 1;

    static CommandExit ofCode(int code) {
        return new CommandExit(code << 8);
    }

    /**
     * Kills this process with the signal that killed the command, so that a shell leaves its loop after Ctrl-C. If there
     * was none, it returns the exit code.
     */
    public int repeat() {
        int signal = waitStatus & 0x7f;
        if (signal == 0) {
            return waitStatus >> 8;
        }
        // A core dump would be the JVM's.
        SystemCalls.prctl(PR_SET_DUMPABLE, 0, 0, 0, 0);
        SystemCalls.signal(signal, SystemCalls.SIG_DFL);
        SystemCalls.sigprocmask(SIG_UNBLOCK, SystemCalls.signalSet(SystemCalls.bit(signal)), 0);
        SystemCalls.raise(signal);
        // Process 1 of a container cannot be killed from within.
        return 128 + signal;
    }
}
