package io.zitipekko.node.controller;

import io.zitipekko.node.NodeException;
import io.zitipekko.node.age.PrivateKeys;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Explanation;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/** Reads the archive of a {@link NetworkBackup} into a folder. It creates only folders and regular files. Blocks. */
final class Unpacking {
    private static final int MAX_ENTRIES = 100_000;

    private final WorkFolder folder;
    private final Predicate<String> wanted;
    private long room;
    private int entries;
    private boolean hasConfig;

    private Unpacking(WorkFolder folder, Predicate<String> wanted) throws IOException {
        this.folder = folder;
        this.wanted = wanted;
        this.room = Files.getFileStore(folder.path()).getUsableSpace();
    }

    /** @param wanted chooses entries by their names */
    static void run(Path archive, PrivateKeys keys, WorkFolder folder, Predicate<String> wanted) throws IOException {
        Unpacking unpacking = new Unpacking(folder, wanted);
        try {
            if (PrivateKeys.isEncrypted(archive)) {
                unpacking.readStream(keys.open(archive));
            } else {
                unpacking.readFile(archive);
            }
            if (!unpacking.hasConfig) {
                throw new ZipException("it has no " + NetworkBackup.CONTROLLER_FILE);
            }
        } catch (ZipException | EOFException | IllegalArgumentException e) {
            throw new NodeException(
                    archive + " is not an intact archive from 'controller backup': " + Explanation.of(e), e);
        }
    }

    private void readFile(Path archive) throws IOException {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            // Another kind of archive is refused before any of it is unpacked.
            if (zip.getEntry(NetworkBackup.CONTROLLER_FILE) != null) {
                for (ZipEntry entry : zip.stream().toList()) {
                    try (InputStream content = zip.getInputStream(entry)) {
                        add(entry, content);
                    }
                }
            }
        }
    }

    /** {@link ZipFile} would need a clear copy of the whole archive. */
    private void readStream(InputStream archive) throws IOException {
        try (Entries zip = new Entries(archive)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                add(entry, zip);
            }
            // The central directory follows the last entry.
            if (zip.skipRest() == 0) {
                throw new ZipException("it is truncated");
            }
        }
    }

    private static final class Entries extends ZipInputStream {
        Entries(InputStream archive) {
            super(archive);
        }

        /** Reading to the end also authenticates the last chunk. */
        long skipRest() throws IOException {
            return in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private void add(ZipEntry entry, InputStream content) throws IOException {
        if (++entries > MAX_ENTRIES) {
            throw new ZipException("it has more than " + MAX_ENTRIES + " files");
        }
        hasConfig |= entry.getName().equals(NetworkBackup.CONTROLLER_FILE);
        Path path = inside(folder.path(), entry.getName());
        if (!wanted.test(entry.getName())) {
            return;
        }
        if (entry.isDirectory()) {
            folder.createFolders(path);
        } else {
            copy(content, entry, path);
        }
    }

    /** Refuses what would leave the folder on any system. */
    private static Path inside(Path folder, String name) throws ZipException {
        if (name.chars().anyMatch(c -> c < ' ' || c == '\\')
                || List.of(name.split("/")).contains("..")
                || !folder.resolve(name).startsWith(folder)) {
            throw new ZipException("'" + PlainText.of(name) + "' leads outside the target folder");
        }
        return folder.resolve(name);
    }

    /** {@link ZipFile} checks neither sizes nor checksums. In a stream, both are known only after the content. */
    private void copy(InputStream content, ZipEntry entry, Path file) throws IOException {
        requireRoom(entry.getSize());
        long most = entry.getSize() < 0 ? Long.MAX_VALUE : entry.getSize();
        CRC32 checksum = new CRC32();
        byte[] buffer = new byte[1 << 16];
        long size = 0;
        try (FileChannel channel = folder.create(file)) {
            OutputStream out = Channels.newOutputStream(channel);
            for (int read = content.read(buffer); read >= 0 && size <= most; read = content.read(buffer)) {
                size += read;
                requireRoom(size);
                checksum.update(buffer, 0, read);
                out.write(buffer, 0, read);
            }
            channel.force(true);
        }
        room -= size;
        if (size != entry.getSize() || checksum.getValue() != entry.getCrc()) {
            throw new ZipException("'" + PlainText.of(entry.getName()) + "' is corrupt");
        }
        // The controller reads from a file's time when its signing key changed.
        Files.setLastModifiedTime(file, entry.getLastModifiedTime());
    }

    private void requireRoom(long size) throws IOException {
        if (size > room) {
            throw new IOException("the disk has too little free space for it");
        }
    }
}
