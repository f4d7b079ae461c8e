package io.zitipekko.actors.tunneler.sandbox;

import static io.zitipekko.actors.tunneler.sandbox.SystemCalls.syscall;

import com.sun.jna.LastErrorException;
import com.sun.jna.Memory;
import com.sun.jna.Pointer;
import io.zitipekko.transport.linux.LibC;

/** Keeps the calling thread and its future children from all Unix sockets with a path but their own. See landlock(7). */
final class Landlock {
    private static final int CREATE_RULESET = 444;
    private static final int ADD_RULE = 445;
    private static final int RESTRICT_SELF = 446;
    private static final int ASK_VERSION = 1;
    private static final int FIRST_VERSION = 9;
    private static final int PATH_BENEATH = 1;
    private static final long REFER = 1L << 13;
    private static final long RESOLVE_UNIX = 1L << 16;
    private static final int O_PATH = 0x200000;
    private static final int EACCES = 13;

    private Landlock() {}

    static boolean isAvailable() {
        return syscall(CREATE_RULESET, 0, 0, ASK_VERSION, 0) >= FIRST_VERSION;
    }

    /**
     * @param outside the address of a listening socket that this thread can reach until now
     * @return whether the kernel now denies that address
     */
    static boolean enter(byte[] outside) {
        if (!isAvailable()) {
            return false;
        }
        int root = SystemCalls.open("/", O_PATH | LibC.CLOEXEC);
        try (Memory argument = new Memory(2L * Long.BYTES)) {
            long at = Pointer.nativeValue(argument);
            argument.setLong(0, RESOLVE_UNIX | REFER);
            long rules = syscall(CREATE_RULESET, at, Long.BYTES, 0, 0);
            // Any ruleset forbids moving files between folders, unless a rule allows it.
            argument.setLong(0, REFER);
            argument.setInt(Long.BYTES, root);
            boolean entered =
                    syscall(ADD_RULE, rules, PATH_BENEATH, at, 0) == 0 && syscall(RESTRICT_SELF, rules, 0, 0, 0) == 0;
            LibC.close((int) rules);
            return entered && isDenied(outside);
        } finally {
            LibC.close(root);
        }
    }

    private static boolean isDenied(byte[] address) {
        int socket = LibC.socket(LibC.AF_UNIX, LibC.SOCK_STREAM | LibC.CLOEXEC, 0);
        try {
            LibC.connect(socket, address, address.length);
            return false;
        } catch (LastErrorException e) {
            return e.getErrorCode() == EACCES;
        } finally {
            LibC.close(socket);
        }
    }
}
