package io.zitipekko.actors.tunneler.sandbox;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import org.jspecify.annotations.Nullable;

/** The calls of the C library that a {@link Sandbox} needs beside those for sockets. */
final class SystemCalls {
    static final long SIG_DFL = 0;
    static final long SIG_IGN = 1;

    static {
        Native.register(SystemCalls.class, Platform.C_LIBRARY_NAME);
    }

    private SystemCalls() {}

    static native int mount(String source, String target, @Nullable String type, long flags, @Nullable String options)
            throws LastErrorException;

    static native int prctl(int option, long second, long third, long fourth, long fifth) throws LastErrorException;

    static native int capset(int[] header, int[] sets) throws LastErrorException;

    static native int sigprocmask(int how, long[] set, long former) throws LastErrorException;

    static native long signal(int signal, long handler);

    static native int open(String path, int flags) throws LastErrorException;

    /** For calls that the C library lacks. Negative after a failure. */
    static native long syscall(long number, long first, long second, long third, long fourth);

    /** As open_tree(2). */
    static native long syscall(long number, long folder, String path, long flags) throws LastErrorException;

    /** As move_mount(2). */
    static native long syscall(long number, long folder, String path, long toFolder, String toPath, long flags)
            throws LastErrorException;

    /** As mount_setattr(2). */
    static native long syscall(long number, long folder, String path, long flags, long[] attributes, long size)
            throws LastErrorException;

    static native int pivot_root(String root, String former) throws LastErrorException;

    static native int umount2(String path, int flags) throws LastErrorException;

    static native int fchdir(int folder) throws LastErrorException;

    static native int chdir(String path) throws LastErrorException;

    static native int kill(int pid, int signal);

    static native int raise(int signal);

    static native int sigwait(long[] set, int[] signal);

    static native int sigtimedwait(long[] set, long info, long[] timeout);

    static native int waitpid(int pid, int[] status, int options) throws LastErrorException;

    static native int getpgrp();

    static native int tcgetpgrp(int terminal);

    static native int tcsetpgrp(int terminal, int group);

    static native int getrlimit(int resource, long[] limits) throws LastErrorException;

    static native int setrlimit(int resource, long[] limits) throws LastErrorException;

    static native String strerror(int error);

    static native int posix_spawnp(
            int[] pid, Pointer file, Pointer actions, Pointer attributes, Pointer arguments, Pointer environment);

    static native int posix_spawn_file_actions_init(Pointer actions);

    static native int posix_spawn_file_actions_addclose(Pointer actions, int descriptor);

    static native int posix_spawn_file_actions_destroy(Pointer actions);

    static native int posix_spawnattr_init(Pointer attributes);

    static native int posix_spawnattr_setflags(Pointer attributes, short flags);

    static native int posix_spawnattr_setsigmask(Pointer attributes, long[] set);

    static native int posix_spawnattr_setsigdefault(Pointer attributes, long[] set);

    static long bit(int signal) {
        return 1L << (signal - 1);
    }

    /** A sigset_t. */
    static long[] signalSet(long mask) {
        long[] set = new long[16];
        set[0] = mask;
        return set;
    }
}
