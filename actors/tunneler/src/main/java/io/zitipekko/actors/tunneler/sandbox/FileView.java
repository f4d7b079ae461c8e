package io.zitipekko.actors.tunneler.sandbox;

import com.sun.jna.LastErrorException;
import io.zitipekko.transport.linux.LibC;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files of a strict sandbox. A read-only clone of all mounts becomes its root, and layers go on top, outer ones first:
 * empty folders, and clones of what is granted. A read-only mount does not protect a device, so {@code /dev} is new and has
 * only harmless ones. Part of {@link SandboxInit}.
 */
final class FileView {
    // A layer is one of these and an absolute path. Of several with one path, the last counts.
    static final String EMPTY = "e";
    static final String READ = "r";
    static final String WRITE = "w";

    private static final Path ROOT = Path.of("/");
    private static final Path DEV = Path.of("/dev");

    private static final int OPEN_TREE = 428;
    private static final int MOVE_MOUNT = 429;
    private static final int MOUNT_SETATTR = 442;
    private static final int AT_FDCWD = -100;
    private static final int AT_EMPTY_PATH = 0x1000;
    private static final int AT_RECURSIVE = 0x8000;
    private static final int OPEN_TREE_CLONE = 1;
    private static final int MOVE_MOUNT_F_EMPTY_PATH = 4;
    // The same for mount and mount_setattr.
    private static final long RDONLY = 1;
    private static final long NOSUID = 2;
    private static final long NODEV = 4;
    private static final int MNT_DETACH = 2;
    private static final int ENOSYS = 38;

    private interface Layer {
        void mountAt(Path path) throws IOException;
    }

    /** A folder comes before its content. */
    private final SortedMap<Path, Layer> layers = new TreeMap<>();

    private final Map<Path, Path> links = new HashMap<>();
    private long rest = RDONLY | NODEV;

    private FileView() {}

    /** @throws IOException if any part fails. The command must not run then */
    static void enter(List<String> layers) throws IOException {
        Path workingDirectory = Path.of("/proc/self/cwd").toRealPath();
        FileView view = new FileView();
        try {
            view.addDevices();
            for (String layer : layers) {
                view.add(layer.substring(0, 1), Path.of(layer.substring(1)));
            }
            view.mount();
            SystemCalls.chdir(workingDirectory.toString());
        } catch (LastErrorException e) {
            throw new IOException(
                    e.getErrorCode() == ENOSYS
                            ? "--strict needs the mount_setattr call of Linux 5.12, which this kernel or container lacks"
                            : "--strict cannot confine the files: " + Cause.text(e),
                    e);
        }
    }

    private void addDevices() throws IOException {
        layers.put(DEV, fresh("tmpfs", "mode=755"));
        layers.put(DEV.resolve("shm"), fresh("tmpfs", "mode=1777"));
        // The user's other terminals stay outside.
        layers.put(DEV.resolve("pts"), fresh("devpts", "newinstance,ptmxmode=666,mode=620"));
        for (String name : List.of("null", "zero", "full", "random", "urandom", "tty")) {
            if (Files.exists(DEV.resolve(name))) {
                layers.put(DEV.resolve(name), clone(DEV.resolve(name), RDONLY));
            }
        }
        links.put(DEV.resolve("ptmx"), Path.of("pts/ptmx"));
        Path descriptors = Path.of("/proc/self/fd");
        links.put(DEV.resolve("fd"), descriptors);
        List<String> streams = List.of("stdin", "stdout", "stderr");
        for (int i = 0; i < streams.size(); i++) {
            Path descriptor = descriptors.resolve(Integer.toString(i));
            links.put(DEV.resolve(streams.get(i)), descriptor);
            Path terminal = Files.readSymbolicLink(descriptor);
            // ttyname(3) looks for the command's own terminal in /dev.
            if (terminal.startsWith("/dev/pts") && Files.exists(terminal) && Files.isSameFile(terminal, descriptor)) {
                layers.put(DEV.resolve("console"), clone(terminal, RDONLY));
            }
        }
    }

    private void add(String kind, Path path) throws IOException {
        Path real = path.toRealPath();
        // The way to it may lead through an emptied folder.
        links.put(path.normalize(), real);
        long limits = (kind.equals(READ) ? RDONLY : 0) | (real.startsWith(DEV) ? 0 : NODEV);
        if (kind.equals(EMPTY)) {
            int mode = (int) Files.getAttribute(real, "unix:mode") & 0xfff;
            layers.put(real, fresh("tmpfs", "mode=" + Integer.toOctalString(mode)));
        } else if (real.equals(ROOT)) {
            rest = limits;
        } else {
            layers.put(real, clone(real, limits));
        }
    }

    private static Layer fresh(String type, String options) {
        return path -> SystemCalls.mount(type, Files.createDirectories(path).toString(), type, NOSUID, options);
    }

    /** Clones at once, while the source is still visible and writable. */
    private static Layer clone(Path source, long limits) {
        boolean folder = Files.isDirectory(source);
        int tree = cloneTree(source, limits);
        return path -> {
            if (!Files.exists(path)) {
                Files.createDirectories(folder ? path : path.resolveSibling(""));
                if (!folder) {
                    Files.createFile(path);
                }
            }
            attach(tree, path);
            LibC.close(tree);
        };
    }

    private static int cloneTree(Path source, long limits) {
        int tree = (int) SystemCalls.syscall(
                OPEN_TREE, AT_FDCWD, source.toString(), OPEN_TREE_CLONE | LibC.CLOEXEC | AT_RECURSIVE);
        long[] attributes = {limits | NOSUID, 0, 0, 0};
        SystemCalls.syscall(MOUNT_SETATTR, tree, "", AT_EMPTY_PATH | AT_RECURSIVE, attributes, attributes.length * 8L);
        return tree;
    }

    private static void attach(int tree, Path path) {
        SystemCalls.syscall(MOVE_MOUNT, tree, "", AT_FDCWD, path.toString(), MOVE_MOUNT_F_EMPTY_PATH);
    }

    /** The present mounts cannot become read-only, because JNA keeps a temporary file open for writing. */
    private void replaceRoot() {
        int root = cloneTree(ROOT, rest);
        attach(root, ROOT);
        SystemCalls.fchdir(root);
        // This leaves the former root on top of the new one.
        SystemCalls.pivot_root(".", ".");
        SystemCalls.umount2(".", MNT_DETACH);
        LibC.close(root);
    }

    private void mount() throws IOException {
        replaceRoot();
        for (Map.Entry<Path, Layer> layer : layers.entrySet()) {
            layer.getValue().mountAt(layer.getKey());
        }
        for (Map.Entry<Path, Path> link : new TreeMap<>(links).entrySet()) {
            if (!Files.exists(link.getKey(), LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectories(link.getKey().resolveSibling(""));
                Files.createSymbolicLink(link.getKey(), link.getValue());
            }
        }
    }
}
