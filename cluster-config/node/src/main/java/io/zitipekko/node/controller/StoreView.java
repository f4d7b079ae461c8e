package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.event.output.WebhookFiles;
import io.zitipekko.actors.controller.raft.folder.LogTail;
import io.zitipekko.actors.controller.raft.folder.NetworkMarker;
import io.zitipekko.actors.controller.raft.folder.StoreFolder;
import io.zitipekko.actors.controller.settings.HistorySettings;
import io.zitipekko.config.section.BackupSettings;
import io.zitipekko.node.NodeException;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One state of a controller's data directory, which can be read at leisure while the controller runs. At any moment the
 * folder is in a state from which a controller can start, as after a power cut. The log's open segment is read into memory.
 * All other files are only ever replaced or deleted, so it is enough to hold them open. Log and snapshots must match, so
 * the view is taken again if a snapshot was written meanwhile, or the segment has a gap. Blocks.
 */
final class StoreView implements Closeable {
    private static final int ATTEMPTS = 10;
    /**
     * A controller that backs itself up must not open its lock files: closing any descriptor of a file ends the process's locks on
     * it. The circuits are those of the moment: after a restore, idle ones would end.
     */
    private static final Set<String> LEFT_OUT =
            Set.of("lock", "in_use.lock", "circuits.json", "client.tar.gz", "client.tar.gz.tmp", "client.tar.gz.list");

    /** The history is large, and a copy of its open file would be damaged. The others are no state of the network. */
    private static final Set<String> NOT_COPIED = Set.of(
            HistorySettings.FOLDER,
            BackupSettings.FOLDER,
            WebhookFiles.FOLDER,
            FormerData.FOLDER,
            FormerData.SUCCEEDED);

    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** @param path relative to the data directory */
    record File(Path path, FileTime modified, Content content) {}

    private final List<Path> folders = new ArrayList<>();
    private final List<File> files = new ArrayList<>();
    private final List<FileChannel> held = new ArrayList<>();

    private StoreView() {}

    /** @throws NodeException if there is nothing to copy, or no consistent state */
    static StoreView of(Path data) throws IOException {
        DataFolder.requireData(data);
        if (!StoreFolder.holdsLog(data)) {
            throw new NodeException("there is no network in the data directory " + data.toAbsolutePath()
                    + ", so there is nothing to copy: keep your earlier backups");
        }
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            StoreView view = new StoreView();
            boolean whole = false;
            try {
                whole = view.take(data.toRealPath());
            } catch (NoSuchFileException gone) {
                // The log deletes and renames files at any time.
            } finally {
                if (!whole) {
                    view.close();
                }
            }
            if (whole) {
                return view;
            }
        }
        throw new NodeException("the controller writes faster than its folder can be read: retry at a quieter time. If"
                + " the controller is stopped, its Raft log is corrupt");
    }

    private boolean take(Path data) throws IOException {
        List<Path> snapshots = paths(data, StoreView::isSnapshot);
        folders.addAll(paths(data, Files::isDirectory));
        for (Path path : paths(data, Files::isRegularFile)) {
            Path file = data.resolve(path);
            if (LEFT_OUT.contains(path.getFileName().toString())) {
                continue;
            }
            Content content;
            if (LogTail.isOpenSegment(file)) {
                byte[] segment = Files.readAllBytes(file);
                if (!LogTail.accepts(segment)) {
                    return false;
                }
                content = out -> out.write(segment);
            } else if (path.toString().equals(NetworkMarker.FILE)) {
                byte[] marker = NetworkMarker.ofBackup(data);
                content = out -> out.write(marker);
            } else {
                content = hold(file);
            }
            files.add(new File(path, Files.getLastModifiedTime(file), content));
        }
        return snapshots.equals(paths(data, StoreView::isSnapshot));
    }

    private Content hold(Path file) throws IOException {
        FileChannel channel = FileChannel.open(file);
        held.add(channel);
        long size = channel.size();
        return out -> {
            // A follower truncates entries that a new leader lacks.
            if (Channels.newInputStream(channel).transferTo(out) < size) {
                throw new IOException(file + " was truncated meanwhile: retry");
            }
        };
    }

    private static boolean isSnapshot(Path file) {
        return file.getParent() != null && file.getParent().endsWith("sm");
    }

    private static List<Path> paths(Path folder, Predicate<Path> kind) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(kind)
                    .map(folder::relativize)
                    .filter(path -> !NOT_COPIED.contains(path.getName(0).toString()))
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Relative to the data directory. Also empty ones: the log expects its snapshot folder before there is a snapshot. */
    List<Path> folders() {
        return folders;
    }

    /** The content of each can be written once. */
    List<File> files() {
        return files;
    }

    @Override
    public void close() throws IOException {
        for (FileChannel channel : held) {
            channel.close();
        }
    }
}
