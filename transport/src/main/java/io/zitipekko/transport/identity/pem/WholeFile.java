package io.zitipekko.transport.identity.pem;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/**
 * Replaces a file of keys or certificates as a whole: a reader finds the old text or the new text and never a part,
 * even after a power cut. When the path is a link, the file behind it is replaced. A device or pipe, such as
 * {@code /dev/stdout}, gets the text and stays. Blocks.
 */
public final class WholeFile {
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");
    private static final boolean POSIX =
            FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

    private WholeFile() {}

    /** Writes the new text of a file. */
    @FunctionalInterface
    public interface Content {
        void writeTo(Writer out) throws IOException;
    }

    /**
     * Writes {@code text}. An existing file keeps its permissions. A new file is readable by its owner only.
     */
    public static void replace(Path file, String text) throws IOException {
        replace(file, text, file);
    }

    /** Writes {@code text} with the permissions of the file {@code model}. */
    public static void replace(Path file, String text, Path model) throws IOException {
        replace(file, out -> out.write(text), permissions(model), model);
    }

    /** The permissions of an existing file; owner only when the file does not exist. */
    private static Set<PosixFilePermission> permissions(Path file) throws IOException {
        return POSIX && Files.exists(file) ? Files.getPosixFilePermissions(file) : OWNER_ONLY;
    }

    /** Writes {@code text} with these permissions. On Windows they only decide whether a new file is closed to other users. */
    public static void replace(Path file, String text, Set<PosixFilePermission> permissions) throws IOException {
        replace(file, out -> out.write(text), permissions, file);
    }

    /** Whether the path leads to something that is neither a file nor a folder. */
    public static boolean isDevice(Path file) {
        return Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
    }

    /** Writes the text that {@code content} produces, so that a long one need not fit into memory. */
    public static void replace(Path file, Content content) throws IOException {
        replace(file, content, permissions(file), file);
    }

    private static void replace(Path file, Content content, Set<PosixFilePermission> permissions, Path model)
            throws IOException {
        if (isDevice(file)) {
            try (Writer out = Files.newBufferedWriter(file, StandardOpenOption.WRITE)) {
                content.writeTo(out);
            }
            return;
        }
        Path real = real(file);
        Path folder = real.toAbsolutePath().getParent();
        if (folder == null) {
            throw new FileSystemException(file.toString(), null, "a folder, where a file was expected");
        }
        Files.createDirectories(folder);
        Path part = part(folder);
        try {
            try (FileChannel channel = FileChannel.open(part, StandardOpenOption.WRITE)) {
                // After the opening, because the old file may be read-only. Still no key is in the new one.
                if (Files.exists(model)) {
                    keepAcl(model, part);
                } else if (!permissions.contains(PosixFilePermission.OTHERS_READ)) {
                    OwnerAcl.restrict(part);
                }
                Writer out = new BufferedWriter(
                        new OutputStreamWriter(Channels.newOutputStream(channel), StandardCharsets.UTF_8));
                content.writeTo(out);
                out.flush();
                channel.force(true);
            }
            if (POSIX) {
                Files.setPosixFilePermissions(part, permissions);
            }
            move(part, real);
        } catch (FileSystemException e) {
            throw part.toString().equals(e.getFile()) ? naming(real, e) : e;
        } finally {
            discard(part);
        }
    }

    /** Deletes a new file if it has not taken the place of the old one. */
    public static void discard(Path fresh) throws IOException {
        if (Files.exists(fresh)) {
            // The permissions of the old file may not let this user delete it. But an owner may always change them.
            OwnerAcl.restrict(fresh);
        }
        Files.deleteIfExists(fresh);
    }

    private static Path part(Path folder) throws IOException {
        try {
            return POSIX
                    ? Files.createTempFile(folder, ".part", "", PosixFilePermissions.asFileAttribute(OWNER_ONLY))
                    : Files.createTempFile(folder, ".part", "");
        } catch (FileSystemException e) {
            throw naming(folder, e);
        }
    }

    /** The exception names the temporary file, which means nothing to a user and is another one each time. */
    private static FileSystemException naming(Path known, FileSystemException e) {
        String name = known.toString();
        return e instanceof AccessDeniedException
                ? new AccessDeniedException(name)
                : e instanceof NoSuchFileException
                        ? new NoSuchFileException(name)
                        : new FileSystemException(name, null, e.getReason());
    }

    /** Moves a file over another one in the same folder. The new file gets the owner of the old one. */
    public static void move(Path from, Path to) throws IOException {
        Path real = real(to);
        if (POSIX && Files.exists(real)) {
            keepOwner(real, from);
        }
        Files.move(from, real, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        if (POSIX) {
            // Without this the name may still lead to the old text after a power cut.
            try (FileChannel folder = FileChannel.open(real.toAbsolutePath().getParent(), StandardOpenOption.READ)) {
                folder.force(true);
            }
        }
    }

    /** Windows gives a new file the permissions of its folder. The old file may be open to fewer users. */
    public static void keepAcl(Path old, Path fresh) throws IOException {
        AclFileAttributeView before = Files.exists(old) ? OwnerAcl.of(old) : null;
        AclFileAttributeView now = before == null ? null : OwnerAcl.of(fresh);
        if (before != null && now != null) {
            keepAcl(before, now);
        }
    }

    static void keepAcl(AclFileAttributeView old, AclFileAttributeView fresh) throws IOException {
        List<AclEntry> before = old.getAcl();
        // Everybody may open a file without a list. An empty list would shut out everybody.
        if (!before.isEmpty() && !before.equals(fresh.getAcl())) {
            fresh.setAcl(before);
        }
    }

    /** Root may replace the file of another user, who must still be able to read it. */
    private static void keepOwner(Path old, Path fresh) throws IOException {
        PosixFileAttributes before = Files.readAttributes(old, PosixFileAttributes.class);
        PosixFileAttributeView view =
                Files.getFileAttributeView(fresh, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        PosixFileAttributes now = view.readAttributes();
        if (now.owner().equals(before.owner()) && now.group().equals(before.group())) {
            return;
        }
        try {
            view.setGroup(before.group());
            view.setOwner(before.owner());
        } catch (FileSystemException onlyRootMayDoThis) {
            // Another user who may write into the folder becomes the owner.
        }
    }

    /** The file behind a link, or {@code file} itself when it is no link. */
    public static Path real(Path file) throws IOException {
        return Files.exists(file) ? file.toRealPath() : file;
    }
}
