package io.zitipekko.transport.provider;

import com.goterl.lazysodium.utils.LibraryLoader;
import com.goterl.lazysodium.utils.LibraryLoadingException;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import io.zitipekko.transport.container.LinkedClasses;
import io.zitipekko.transport.text.Cause;
import java.io.File;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The libsodium of this process: the one in lazysodium's jar, or else the system's own, as without glibc. */
public final class SodiumLibrary {
    private static final Logger LOG = LoggerFactory.getLogger(SodiumLibrary.class);

    private static @Nullable NativeLibrary library;

    private SodiumLibrary() {}

    /**
     * Links the native methods of a class to the functions of the same names.
     *
     * @throws IOException when the library cannot be unpacked, and the system has none
     * @throws UnsatisfiedLinkError when the library cannot be loaded, and the system has none
     */
    public static synchronized void link(Class<?> functions) throws IOException {
        if (library != null) {
            LinkedClasses.link(functions, library);
            return;
        }
        try {
            linkResource(functions, "/" + LibraryLoader.getSodiumPathInResources());
        } catch (IOException | UnsatisfiedLinkError | LibraryLoadingException e) {
            LOG.debug("lazysodium's libsodium cannot be loaded, so the system's is tried: {}", Cause.text(e));
            try {
                link(functions, "sodium");
            } catch (LinkageError none) {
                // If JNA itself does not work, only the first error tells the reason.
                e.addSuppressed(none);
                throw e;
            }
        }
    }

    /** Whether the linked library has this function. */
    public static boolean has(String name) {
        try {
            address(name);
            return true;
        } catch (UnsatisfiedLinkError older) {
            LOG.debug("this libsodium has no function {}: {}", name, Cause.text(older));
            return false;
        }
    }

    /** A function of the linked library that returns an int. It takes arrays without a copy, and so holds up collections while it runs. */
    @SuppressWarnings("restricted") // The library is native code anyway.
    public static MethodHandle function(String name, MemoryLayout... parameters) {
        return Linker.nativeLinker()
                .downcallHandle(
                        address(name),
                        FunctionDescriptor.of(ValueLayout.JAVA_INT, parameters),
                        Linker.Option.critical(true));
    }

    private static synchronized MemorySegment address(String name) {
        return MemorySegment.ofAddress(
                Pointer.nativeValue(Objects.requireNonNull(library).getFunction(name)));
    }

    private static void linkResource(Class<?> functions, String name) throws IOException {
        File file = Native.extractFromResourcePath(name, SodiumLibrary.class.getClassLoader());
        try {
            link(functions, file.getAbsolutePath());
        } finally {
            // It stays loaded. After a crash nobody would delete it.
            if (isUnpacked(file) && !file.delete()) {
                deleteLater(file);
            }
        }
    }

    /** JNA unpacks nothing if the library is a file of the class path. */
    private static boolean isUnpacked(File file) {
        return file.getName().startsWith("jna");
    }

    /**
     * Windows deletes no library in use. At its next start, JNA deletes each library of its own that has a file with the
     * ending {@code .x} beside it.
     */
    static void deleteLater(File file) {
        try {
            Files.createFile(Path.of(file + ".x"));
        } catch (IOException e) {
            LOG.debug("{} will be left behind when this process exits: {}", file, Cause.text(e));
        }
    }

    private static void link(Class<?> functions, String name) {
        NativeLibrary found = NativeLibrary.getInstance(name);
        LinkedClasses.link(functions, found);
        library = found;
    }
}
