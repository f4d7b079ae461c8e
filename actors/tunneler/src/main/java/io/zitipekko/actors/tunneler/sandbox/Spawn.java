package io.zitipekko.actors.tunneler.sandbox;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.jna.LastErrorException;
import com.sun.jna.Memory;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.util.List;

/**
 * Starts a program by {@code posix_spawnp}. {@link ProcessBuilder} would close descriptors, and recode arguments.
 *
 * @param environment raw, see {@link Caller}
 * @param state for the program. Its limit also becomes this process's. It ignores only signals that this process ignores
 * @param ownGroup whether it leads a new process group
 */
record Spawn(List<String> environment, Caller state, boolean ownGroup) {
    private static final short SET_GROUP = 2;
    private static final short SET_DEFAULTS = 4;
    private static final short SET_MASK = 8;
    private static final int RLIMIT_NOFILE = 7;
    /** More than any C library needs for each of the two structures. */
    private static final int STRUCTURE = 1024;

    /**
     * Returns the process ID.
     *
     * @param command raw
     * @throws LastErrorException if the program cannot be executed
     */
    int start(List<String> command) throws IOException {
        try (Memory actions = new Memory(STRUCTURE);
                Memory attributes = new Memory(STRUCTURE);
                Memory arguments = vector(command);
                Memory variables = vector(environment)) {
            SystemCalls.posix_spawn_file_actions_init(actions);
            for (int descriptor : OwnProcess.descriptors()) {
                if (!state.descriptors().contains(descriptor)) {
                    SystemCalls.posix_spawn_file_actions_addclose(actions, descriptor);
                }
            }
            SystemCalls.posix_spawnattr_init(attributes);
            SystemCalls.posix_spawnattr_setsigmask(attributes, SystemCalls.signalSet(state.blocked()));
            SystemCalls.posix_spawnattr_setsigdefault(attributes, SystemCalls.signalSet(~state.ignored()));
            SystemCalls.posix_spawnattr_setflags(
                    attributes, (short) (SET_MASK | SET_DEFAULTS | (ownGroup ? SET_GROUP : 0)));
            if (state.openFiles() >= 0) {
                long[] limit = new long[2];
                SystemCalls.getrlimit(RLIMIT_NOFILE, limit);
                SystemCalls.setrlimit(RLIMIT_NOFILE, new long[] {state.openFiles(), limit[1]});
            }
            int[] pid = new int[1];
            int error =
                    SystemCalls.posix_spawnp(pid, arguments.getPointer(0), actions, attributes, arguments, variables);
            SystemCalls.posix_spawn_file_actions_destroy(actions);
            if (error != 0) {
                throw new LastErrorException(error);
            }
            return pid[0];
        }
    }

    /** Pointers that end with null, and then the strings that they point to. */
    private static Memory vector(List<String> strings) {
        long at = (strings.size() + 1L) * Long.BYTES;
        Memory vector = new Memory(
                at + strings.stream().mapToLong(text -> text.length() + 1L).sum());
        vector.clear();
        for (int i = 0; i < strings.size(); i++) {
            byte[] bytes = strings.get(i).getBytes(ISO_8859_1);
            vector.setLong((long) i * Long.BYTES, Pointer.nativeValue(vector) + at);
            vector.write(at, bytes, 0, bytes.length);
            at += bytes.length + 1;
        }
        return vector;
    }

    @Override
    public String toString() {
        return "Spawn[" + state + "]";
    }
}
