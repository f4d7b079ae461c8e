package io.zitipekko.actors.tunneler.sandbox;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import com.sun.jna.Platform;
import org.jspecify.annotations.Nullable;

/** The calls of the C library that {@link SandboxInit} needs beside those for sockets. */
final class SystemCalls {
    static {
        Native.register(SystemCalls.class, Platform.C_LIBRARY_NAME);
    }

    private SystemCalls() {}

    static native int mount(String source, String target, @Nullable String type, long flags, @Nullable String options)
            throws LastErrorException;

    static native int prctl(int option, long second, long third, long fourth, long fifth) throws LastErrorException;

    static native int capset(int[] header, int[] sets) throws LastErrorException;

    static native int setsid() throws LastErrorException;

    static native int sigprocmask(int how, long[] set, long former) throws LastErrorException;

    static native long signal(int signal, long handler);

    static native int open(String path, int flags) throws LastErrorException;

    /** For calls that the C library lacks. Negative after a failure. */
    static native long syscall(long number, long first, long second, long third, long fourth);

    static native int kill(int pid, int signal);

    static native int waitid(int type, int id, int[] info, int options);
}
