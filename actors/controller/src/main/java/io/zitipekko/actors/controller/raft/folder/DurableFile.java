package io.zitipekko.actors.controller.raft.folder;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** A small file that is replaced as a whole, also if the process or the machine dies meanwhile. */
public final class DurableFile {
    private static final boolean SYNCS_FOLDERS = File.separatorChar == '/';

    private DurableFile() {}

    /** Brings a file or the list of a folder onto the disk. Windows knows no such request for folders. */
    public static void sync(Path file) throws IOException {
        boolean isFolder = Files.isDirectory(file);
        if (!isFolder || SYNCS_FOLDERS) {
            try (FileChannel open =
                    FileChannel.open(file, isFolder ? StandardOpenOption.READ : StandardOpenOption.WRITE)) {
                open.force(true);
            }
        }
    }

    /** Writes the whole file, or fails and leaves it unchanged. */
    public static void replace(Path file, byte[] content) throws IOException {
        Path unfinished = file.resolveSibling(file.getFileName() + ".unfinished");
        try (FileChannel out = FileChannel.open(
                unfinished,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE)) {
            for (ByteBuffer left = ByteBuffer.wrap(content); left.hasRemaining(); ) {
                out.write(left);
            }
            out.force(true);
        }
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
