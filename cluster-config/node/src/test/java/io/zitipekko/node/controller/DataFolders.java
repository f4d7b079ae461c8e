package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.raft.entry.Replica;
import io.zitipekko.actors.controller.raft.entry.SnapshotFile;
import io.zitipekko.actors.controller.raft.folder.NetworkMarker;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.view.ModelState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Data directories that hold a model, without a controller. */
final class DataFolders {
    private DataFolders() {}

    static Path write(Path data, ModelView model) throws IOException {
        Files.createDirectories(data.resolve("raft/group/current"));
        Path snapshots = Files.createDirectories(data.resolve("raft/group/sm"));
        SnapshotFile.write(
                new Replica.Image((ModelState) model, List.of(), 0), snapshots.resolve("snapshot.1_" + model.index()));
        Files.writeString(data.resolve(NetworkMarker.FILE), "node=ctrl1\n");
        return data;
    }
}
