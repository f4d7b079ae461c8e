package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.raft.folder.NetworkMarker;
import io.zitipekko.actors.controller.raft.folder.StoreFolder;
import io.zitipekko.actors.controller.raft.ratis.StoredModel;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.age.PrivateKeys;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What has changed since a backup. A comparison with the wrong home would hide revocations, so it also looks for signs of that.
 *
 * @param doubts each is a reason why the differences may not be the changes since the backup
 */
public record BackupComparison(List<StoreComparison.Difference> differences, List<String> doubts) {
    public BackupComparison {
        differences = List.copyOf(differences);
        doubts = List.copyOf(doubts);
    }

    /**
     * Blocks.
     *
     * @param backup may also be the store of an OpenZiti controller
     * @param later another backup, a home or a data directory
     */
    public static BackupComparison of(Path backup, Path later, PrivateKeys keys) {
        return NetworkRestore.withData(
                backup,
                keys,
                older -> NetworkRestore.withData(later, keys, newer -> {
                    if (!StoreFolder.holdsLog(newer)) {
                        throw noData(later);
                    }
                    List<String> doubts = new ArrayList<>(doubtsAboutHome(later, newer));
                    if (Files.isRegularFile(older)) {
                        return new BackupComparison(StoreComparison.between(older, newer), doubts);
                    }
                    if (!StoreFolder.holdsLog(older)) {
                        throw noData(backup);
                    }
                    ModelView before = StoredModel.read(older);
                    ModelView now = StoredModel.read(newer);
                    doubtAboutOrder(before, now).ifPresent(doubt -> doubts.add(later + " " + doubt));
                    return new BackupComparison(StoreComparison.between(before, now), doubts);
                }));
    }

    /** Why the second model has not grown out of the first, as the rest of a sentence about it. */
    static Optional<String> doubtAboutOrder(ModelView before, ModelView now) {
        Instant ofBackup = lastRestore(before);
        Instant ofLater = lastRestore(now);
        if (ofLater.isAfter(ofBackup)) {
            return Optional.of("was restored at " + ofLater.truncatedTo(ChronoUnit.SECONDS)
                    + ", so it lacks what that restore has reverted: pass the home that was in use until then");
        }
        if (ofLater.isBefore(ofBackup)) {
            return Optional.of("is from before the restore at " + ofBackup.truncatedTo(ChronoUnit.SECONDS)
                    + ", and so older than the backup: pass the home that was in use after it");
        }
        if (!before.timelineId().isEmpty() && !before.timelineId().equals(now.timelineId())) {
            return Optional.of("is of another network than the backup, or one of them was restored or recovered");
        }
        return now.index() < before.index()
                ? Optional.of("is older than the backup: pass the backup first, and then what is newer")
                : Optional.empty();
    }

    /** Whether the second model began with this backup or a later one of its network, although it was restored since. */
    static boolean wasRestoredFrom(ModelView backup, Instant made, ModelView now) {
        List<Restores.Restore> since = Restores.all(now).stream()
                .filter(restore -> restore.at().isAfter(lastRestore(backup)))
                .toList();
        return !since.isEmpty()
                && since.stream().noneMatch(restore -> restore.backup().isBefore(made))
                && backup.all(Identities.TYPE).stream()
                        .anyMatch(identity -> identity.defaultAdmin()
                                && now.get(Identities.TYPE, identity.id()).isPresent());
    }

    private static Instant lastRestore(ModelView view) {
        return Restores.all(view).stream()
                .map(Restores.Restore::at)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
    }

    static List<String> doubtsAboutHome(Path home, Path data) {
        List<String> doubts = new ArrayList<>(homesInside(home));
        try {
            if (isHome(home) && NetworkMarker.timeOfBackup(data).isPresent()) {
                doubts.add(home + " is a restored backup that has not run yet: pass the former home");
            }
        } catch (IOException e) {
            throw new NodeException("cannot read " + home + ": " + Explanation.of(e), e);
        }
        return doubts;
    }

    static List<String> homesInside(Path home) {
        return homesIn(home).stream()
                .map(inner ->
                        home + " has another home inside, as after 'mv' to a folder that exists. You may mean " + inner)
                .toList();
    }

    static NodeException noData(Path given) {
        return new NodeException(given + " has no controller's data (expected: a backup, a home or a data directory)"
                + homesIn(given).stream()
                        .findFirst()
                        .map(inner -> ". You may mean " + inner)
                        .orElse(""));
    }

    private static boolean isHome(Path folder) {
        return Files.exists(folder.resolve(NetworkBackup.CONTROLLER_FILE));
    }

    private static List<Path> homesIn(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> content = Files.list(folder)) {
            return content.filter(BackupComparison::isHome).sorted().toList();
        } catch (IOException e) {
            throw new NodeException("cannot read " + folder + ": " + Explanation.of(e), e);
        }
    }
}
