package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.raft.RaftLogException;
import io.zitipekko.actors.controller.raft.RestorePlan;
import io.zitipekko.actors.controller.raft.entry.Replica;
import io.zitipekko.actors.controller.raft.entry.SnapshotFile;
import io.zitipekko.actors.controller.raft.folder.NetworkMarker;
import io.zitipekko.actors.controller.raft.folder.StoreFolder;
import io.zitipekko.actors.controller.raft.ratis.StoredModel;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.view.ModelState;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.age.PrivateKeys;
import io.zitipekko.node.controller.StoreComparison.Difference;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a restored data directory knows of the data that was in use until the restore. It keeps that in a folder of its own until
 * its first start, because a service may not be able to read the former home. Blocks.
 *
 * @param data the restored data directory
 */
public record FormerData(Path data) {
    static final String FOLDER = "former";

    /** In a former data directory. Unless that has run since, another one has taken its place. */
    static final String SUCCEEDED = "succeeded";

    private static final Logger LOG = LoggerFactory.getLogger(FormerData.class);

    /** An older folder may be a copy, while the network went on with the original. */
    private static final Duration MAX_IDLE = Duration.ofHours(1);

    private static final String MODEL = "model";
    private static final String DOUBTS = "doubts";
    private static final String REVOKED = "revoked";

    /**
     * What the first start will do.
     *
     * @param reasons why an administrator must confirm; empty if nobody must
     * @param view the model after it
     */
    public record Outlook(List<Difference> carried, List<String> reasons, ModelView view) {}

    /** Where the manual leaves the former home or data directory; empty if nothing is there. */
    public static Optional<Path> beside(Path restored) {
        Path path = restored.toAbsolutePath().normalize();
        return Optional.of(path.resolveSibling(path.getFileName() + ".old")).filter(Files::isDirectory);
    }

    private Path file(String name) {
        return data.resolve(FOLDER).resolve(name);
    }

    /**
     * @param former a home, a data directory or a later backup
     * @param revoked names of identities and people, who are revoked in any case
     * @throws NodeException if the backup lacks one of those
     */
    Outlook keep(Optional<Path> former, PrivateKeys keys, List<String> revoked, Instant now) throws IOException {
        ModelView backup = StoredModel.read(data);
        Files.createDirectories(data.resolve(FOLDER), WorkFolder.mode("rwx------"));
        Files.write(file(REVOKED), revoked);
        // A wrong name must leave the former data unmarked.
        for (String who : revoked) {
            if (!new CarryOver(backup).revoke(who, now)) {
                throw new NodeException(
                        "the backup has no identity or person '" + PlainText.of(who) + "'. Its administrators are: "
                                + PlainText.of(String.join(", ", SsoAdministrators.withOthers(backup))));
            }
        }
        keep(backup, former, keys, now);
        CarryOver carry = new CarryOver(backup);
        List<String> reasons = run(carry, now);
        return new Outlook(carry.carried(), reasons, carry.view());
    }

    private void keep(ModelView backup, Optional<Path> former, PrivateKeys keys, Instant now) throws IOException {
        Files.createDirectories(data.resolve(FOLDER), WorkFolder.mode("rwx------"));
        List<String> doubts = former.map(path -> read(path, backup, keys, now))
                .orElse(List.of("the restore had no former data, which alone knows what has ended"));
        // It comes last, and so tells that the folder is complete.
        WholeFile.replace(file(DOUBTS), String.join("\n", doubts));
    }

    /** Keeps the model, if it has grown out of the backup. Returns why it may lack the last changes. */
    private List<String> read(Path former, ModelView backup, PrivateKeys keys, Instant now) {
        try {
            return NetworkRestore.withData(former, keys, folder -> {
                if (!StoreFolder.holdsLog(folder)) {
                    throw BackupComparison.noData(former);
                }
                ModelView model = StoredModel.read(folder);
                Optional<String> order = BackupComparison.doubtAboutOrder(backup, model);
                if (order.isPresent() && !isRestoredFromThis(backup, model)) {
                    return List.of("nothing is carried over, because " + former + " " + order.get());
                }
                try {
                    SnapshotFile.write(new Replica.Image((ModelState) model, List.of(), 0), file(MODEL));
                    List<String> doubts = new ArrayList<>(BackupComparison.homesInside(former));
                    order.ifPresent(_ ->
                            doubts.add(former + " was restored itself, so it may lack what had ended before that"));
                    doubtAboutEnd(folder, model, now)
                            .ifPresent(doubt -> doubts.add(former + " may lack the last changes: " + doubt));
                    return doubts;
                } catch (IOException e) {
                    throw new NodeException(Explanation.of(e), e);
                }
            });
        } catch (NodeException | RaftLogException e) {
            return List.of("the former data cannot be read: " + Cause.text(e));
        }
    }

    private boolean isRestoredFromThis(ModelView backup, ModelView former) {
        try {
            return NetworkMarker.timeOfBackup(data)
                    .filter(made -> BackupComparison.wasRestoredFrom(backup, made, former))
                    .isPresent();
        } catch (IOException e) {
            throw new NodeException(Explanation.of(e), e);
        }
    }

    private static Optional<String> doubtAboutEnd(Path folder, ModelView model, Instant now) throws IOException {
        if (NetworkMarker.timeOfBackup(folder).isPresent()) {
            return Optional.of("it is a backup itself");
        }
        if (StoreFolder.isInUse(folder)) {
            return Optional.of("its controller still runs");
        }
        if (model.count(Controllers.TYPE) > 1) {
            return Optional.of("the other members of its cluster may have gone on without it");
        }
        if (StoredModel.endsEarly(folder)) {
            return Optional.of("its Raft log is damaged");
        }
        Path mark = folder.resolve(SUCCEEDED);
        Instant used = lastUse(folder);
        if (Files.exists(mark) && !Files.getLastModifiedTime(mark).toInstant().isBefore(used)) {
            return Optional.of("an earlier restore has replaced it already");
        }
        if (used.plus(MAX_IDLE).isBefore(now)) {
            return Optional.of("it was last used at " + used.truncatedTo(ChronoUnit.SECONDS));
        }
        try {
            Files.writeString(mark, now + "\n");
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    "it cannot be marked as replaced, so it may have been before (" + Explanation.of(e) + ")");
        }
    }

    private static Instant lastUse(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return Instant.ofEpochMilli(files.filter(file -> Files.isRegularFile(file) && !file.endsWith(SUCCEEDED))
                    .mapToLong(file -> file.toFile().lastModified())
                    .max()
                    .orElse(0));
        }
    }

    /** For the first start. A backup that is a folder was put in place by hand, so it looks for its former data now. */
    RestorePlan plan(ModelView backup, Instant now) {
        try {
            if (Files.notExists(file(DOUBTS))) {
                keep(backup, beside(data), PrivateKeys.NONE, now);
            }
            CarryOver carry = new CarryOver(backup);
            List<String> reasons = run(carry, now);
            LOG.info(
                    "finishing the restore of a backup: {} changes are carried over from the former data",
                    carry.carried().size());
            return new RestorePlan(carry.proposals(), reasons);
        } catch (IOException e) {
            throw new NodeException("cannot finish the restore in " + data + ": " + Explanation.of(e), e);
        }
    }

    private List<String> run(CarryOver carry, Instant now) throws IOException {
        List<String> reasons = new ArrayList<>(Files.readAllLines(file(DOUBTS)));
        for (String who : Files.exists(file(REVOKED)) ? Files.readAllLines(file(REVOKED)) : List.<String>of()) {
            // An interrupted first start may have deleted them.
            var _ = carry.revoke(who, now);
        }
        if (Files.exists(file(MODEL))) {
            carry.from(SnapshotFile.read(file(MODEL)).state()).forEach(open -> reasons.add(reason(open)));
        }
        return reasons;
    }

    private static String reason(Difference open) {
        return "the restore undoes that '" + (open.name().isEmpty() ? open.id() : open.name()) + "' of " + open.kind()
                + " was " + open.change()
                + (open.fields().isEmpty() ? "" : " (" + String.join(", ", open.fields()) + ")");
    }

    /** The model has secrets, and is of no use after the first start. */
    void discard() {
        try {
            StoreCopy.delete(data.resolve(FOLDER));
        } catch (IOException e) {
            LOG.warn("delete {}, which has the former data's secrets: {}", data.resolve(FOLDER), Explanation.of(e));
        }
    }
}
