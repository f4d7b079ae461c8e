package io.zitipekko.actors.tunneler.sandbox;

import static io.zitipekko.actors.tunneler.sandbox.SystemCalls.prctl;

import com.sun.jna.Memory;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import io.zitipekko.transport.linux.LibC;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Takes the capabilities from the calling thread and its future children, and closes by seccomp the ways out that
 * namespaces leave open: Unix sockets with a path, sockets to a hypervisor, the kernel's keyrings, and typing into the
 * user's terminal. Where {@link Landlock} guards Unix sockets, the command may have its own.
 */
final class Confinement {
    private static final int PR_SET_DUMPABLE = 4;
    private static final int PR_SET_SECCOMP = 22;
    private static final int PR_CAPBSET_DROP = 24;
    private static final int PR_SET_NO_NEW_PRIVS = 38;
    private static final int CAPABILITY_VERSION_3 = 0x20080522;
    private static final int SECCOMP_MODE_FILTER = 2;

    // Classic BPF, and the offsets in seccomp_data.
    private static final int LOAD = 0x20;
    private static final int AND = 0x54;
    private static final int IF_EQUAL = 0x15;
    private static final int IF_AT_LEAST = 0x35;
    private static final int RETURN = 0x06;
    private static final int NUMBER = 0;
    private static final int ARCHITECTURE = 4;
    private static final int FIRST_ARGUMENT = 16;
    private static final int SECOND_ARGUMENT = 24;

    private static final int ALLOW = 0x7fff0000;
    /** EAFNOSUPPORT, which programs that probe for address families expect. */
    private static final int DENY = 0x50000 | 97;

    private static final int NOT_IMPLEMENTED = 0x50000 | 38;

    private static final boolean X86 = Platform.isIntel();
    private static final int NATIVE_ARCHITECTURE = X86 ? 0xc000003e : 0xc00000b7;
    private static final int X32_CALLS = 0x40000000;
    private static final int SOCKET = X86 ? 41 : 198;
    private static final int SOCKETPAIR = X86 ? 53 : 199;
    private static final int IOCTL = X86 ? 16 : 29;
    private static final int IO_URING_SETUP = 425;
    /** The calls request_key and keyctl follow it. */
    private static final int ADD_KEY = X86 ? 248 : 217;

    private static final int AF_NETLINK = 16;
    private static final int SOCK_SEQPACKET = 5;
    private static final int TIOCSTI = 0x5412;
    private static final int TIOCLINUX = 0x541c;

    private Confinement() {}

    /**
     * @param outside the address of a Unix socket that the command must not reach
     * @param kept the capabilities that root keeps
     */
    static void enter(byte[] outside, long kept) throws IOException {
        long bounding = OwnProcess.mask("CapBnd");
        for (int capability = 0; capability < Long.SIZE; capability++) {
            if ((bounding & ~kept & 1L << capability) != 0) {
                prctl(PR_CAPBSET_DROP, capability, 0, 0, 0);
            }
        }
        // The other threads keep their capabilities, so the command must not be able to debug this process.
        prctl(PR_SET_DUMPABLE, 0, 0, 0, 0);
        prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
        SystemCalls.capset(new int[] {CAPABILITY_VERSION_3, 0}, new int[] {(int) kept, (int) kept, 0, 0, 0, 0});
        long[] filter = filter(Landlock.enter(outside)).stream()
                .mapToLong(Long::longValue)
                .toArray();
        try (Memory program = new Memory(16 + 8L * filter.length)) {
            long at = Pointer.nativeValue(program);
            program.write(0, new long[] {filter.length, at + 16}, 0, 2);
            program.write(16, filter, 0, filter.length);
            prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, at, 0, 0);
        }
    }

    private static List<Long> filter(boolean unixSockets) {
        // Other ABIs number their calls differently, and io_uring opens sockets without a call.
        List<Long> filter = new ArrayList<>(List.of(
                step(LOAD, ARCHITECTURE),
                jump(IF_EQUAL, NATIVE_ARCHITECTURE, 1, 0),
                step(RETURN, NOT_IMPLEMENTED),
                step(LOAD, NUMBER),
                jump(IF_AT_LEAST, X32_CALLS, 1, 0),
                jump(IF_EQUAL, IO_URING_SETUP, 0, 1),
                step(RETURN, NOT_IMPLEMENTED)));
        // Keyrings hold the user's tickets, and request_key starts programs outside, such as one for DNS look-ups.
        filter.addAll(List.of(
                jump(IF_AT_LEAST, ADD_KEY, 0, 2), jump(IF_AT_LEAST, ADD_KEY + 3, 1, 0), step(RETURN, NOT_IMPLEMENTED)));
        if (unixSockets) {
            filter.addAll(
                    decide(SOCKET, FIRST_ARGUMENT, -1, ALLOW, LibC.AF_INET, LibC.AF_INET6, AF_NETLINK, LibC.AF_UNIX));
            filter.addAll(decide(SOCKETPAIR, FIRST_ARGUMENT, -1, ALLOW, LibC.AF_UNIX));
        } else {
            filter.addAll(decide(SOCKET, FIRST_ARGUMENT, -1, ALLOW, LibC.AF_INET, LibC.AF_INET6, AF_NETLINK));
            // One of a pair of datagram sockets could still send to any path.
            filter.addAll(decide(SOCKETPAIR, SECOND_ARGUMENT, 0xf, ALLOW, LibC.SOCK_STREAM, SOCK_SEQPACKET));
        }
        filter.addAll(decide(IOCTL, SECOND_ARGUMENT, -1, DENY, TIOCSTI, TIOCLINUX));
        filter.add(step(RETURN, ALLOW));
        return filter;
    }

    /** Gives this verdict for the call if the masked argument has one of the values, and the opposite one if not. */
    private static List<Long> decide(int call, int argument, int mask, int verdict, int... values) {
        List<Long> steps = new ArrayList<>(
                List.of(jump(IF_EQUAL, call, 0, values.length + 4), step(LOAD, argument), step(AND, mask)));
        for (int i = 0; i < values.length; i++) {
            steps.add(jump(IF_EQUAL, values[i], values.length - i, 0));
        }
        steps.add(step(RETURN, verdict == ALLOW ? DENY : ALLOW));
        steps.add(step(RETURN, verdict));
        return steps;
    }

    private static long step(int code, int value) {
        return jump(code, value, 0, 0);
    }

    private static long jump(int code, int value, int skipIfTrue, int skipIfFalse) {
        return code | (long) skipIfTrue << 16 | (long) skipIfFalse << 24 | (long) value << 32;
    }
}
