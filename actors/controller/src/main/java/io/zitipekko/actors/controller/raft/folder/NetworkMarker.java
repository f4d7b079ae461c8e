package io.zitipekko.actors.controller.raft.folder;

import io.zitipekko.actors.controller.raft.RaftLogException;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The file {@code network} of a data directory. It names the network, the node and the history that the folder belongs to.
 */
public final class NetworkMarker {
    public static final String FILE = "network";

    private static final String LOG = "network";
    private static final String RESTORE =
            "restore a backup with 'controller restore', or in a cluster replace this controller";
    private static final String NODE = "node";
    private static final String TRUST_DOMAIN = "trust-domain";
    private static final String ORIGIN = "origin";
    private static final String REMOVED = "removed";
    private static final String BACKUP = "backup";
    private static final String RESTORED = "restored";
    private static final String BACKUP_TIME = "backup-time";
    private static final String TIMELINE = "timeline";
    private static final String TERM = "term";
    private static final String RECOVERY = "recovery";
    /** A member takes part in far fewer elections from one repair to the next. */
    private static final long MORE_THAN_ELECTIONS = 1_000_000;

    private final Path folder;
    private final Properties values;

    private NetworkMarker(Path folder, Properties values) {
        this.folder = folder;
        this.values = values;
    }

    /**
     * Reads the marker. It is empty when the folder is new.
     *
     * @param trustDomain trust domain of the network; empty when the caller does not know it
     * @throws RaftLogException when the marker names another network or node, or this node was removed
     */
    static NetworkMarker read(Path folder, String trustDomain, String nodeId) throws IOException {
        Properties values = new Properties();
        NetworkMarker marker = new NetworkMarker(folder, values);
        try {
            values.load(new StringReader(Files.readString(folder.resolve(FILE))));
        } catch (NoSuchFileException _) {
            if (Files.exists(folder.resolve("raft"))) {
                throw new RaftLogException("data directory '" + folder
                        + "' has a Raft log but no 'network' file that identifies its network and node: restore"
                        + " that file, or choose another path");
            }
            values.setProperty(NODE, nodeId);
            if (!trustDomain.isEmpty()) {
                values.setProperty(TRUST_DOMAIN, trustDomain);
            }
            return marker;
        }
        if (values.getProperty(NODE) == null) {
            throw new RaftLogException("'" + folder.resolve(FILE) + "' is empty or truncated: " + RESTORE);
        }
        marker.requireSame(NODE, nodeId);
        // Before the log is written again.
        marker.dateBackup();
        if (values.getProperty(REMOVED) != null) {
            throw new RaftLogException("controller '" + nodeId
                    + "' was removed from the cluster: to add it again, empty the data directory '" + folder
                    + "' first");
        }
        if (!trustDomain.isEmpty()) {
            // Folders of the first release do not name it.
            marker.confirm(TRUST_DOMAIN, trustDomain);
        }
        return marker;
    }

    /** Whether the folder belongs to a controller that the others have removed. It cannot start before the folder is empty. */
    public static boolean wasRemoved(Path folder) {
        return valuesIn(folder).getProperty(REMOVED) != null;
    }

    /** Whether another controller added the one with this folder, with a vote. It may not be a member yet. */
    public static boolean joinedWithVote(Path folder) {
        return LogOrigin.JOINED.name().equals(valuesIn(folder).getProperty(ORIGIN));
    }

    private static Properties valuesIn(Path folder) {
        Properties values = new Properties();
        try {
            values.load(new StringReader(Files.readString(folder.resolve(FILE))));
        } catch (IOException | IllegalArgumentException unreadable) {
            // The start tells the reason.
        }
        return values;
    }

    /** Id of the log in this folder; empty when there is none. */
    Optional<UUID> logId() {
        return Optional.ofNullable(values.getProperty(LOG)).map(UUID::fromString);
    }

    /** Marks this new folder as that of the log {@code logId}. */
    public void begin(UUID logId, LogOrigin origin) {
        values.setProperty(LOG, logId.toString());
        values.setProperty(ORIGIN, origin.name());
        save();
    }

    public LogOrigin origin() {
        return LogOrigin.valueOf(values.getProperty(ORIGIN, LogOrigin.BEGUN_HERE.name()));
    }

    /** Whether this folder is a backup that no controller has used yet. */
    public boolean isBackup() {
        return values.getProperty(BACKUP) != null;
    }

    /** The marker for a copy of this data directory. One of several controllers must not go on with a copy. */
    public static byte[] ofBackup(Path folder) throws IOException {
        Properties values = new Properties();
        values.load(new StringReader(Files.readString(folder.resolve(FILE))));
        NetworkMarker marker = new NetworkMarker(folder, values);
        // The copy of a backup is no newer than that backup.
        marker.dateBackup();
        if (!marker.isBackup() && !marker.isRestored()) {
            values.setProperty(BACKUP_TIME, Instant.now().toString());
        }
        values.setProperty(BACKUP, "true");
        return marker.content();
    }

    /** When the backup in this folder was made; empty unless it is one that has not served yet. */
    public static Optional<Instant> timeOfBackup(Path folder) throws IOException {
        NetworkMarker marker = new NetworkMarker(folder, valuesIn(folder));
        marker.dateBackup();
        return marker.backupTime();
    }

    public Optional<Instant> backupTime() {
        return Optional.ofNullable(values.getProperty(BACKUP_TIME)).map(Instant::parse);
    }

    /** Backups of releases before 0.7.0 do not have their time. They are no older than the last write to their log. */
    private void dateBackup() throws IOException {
        if (!isBackup() || values.containsKey(BACKUP_TIME) || Files.notExists(folder.resolve("raft"))) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder.resolve("raft"))) {
            files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().lastModified())
                    .max()
                    .ifPresent(millis -> values.setProperty(
                            BACKUP_TIME, Instant.ofEpochMilli(millis).toString()));
        }
    }

    /** The copy is this controller's data from now on. */
    public void inUse() {
        if (values.remove(BACKUP) != null) {
            values.setProperty(RESTORED, "true");
            save();
        }
    }

    /** Whether the data is from a backup, and its restore is still to be finished. */
    public boolean isRestored() {
        return values.getProperty(RESTORED) != null;
    }

    public void restoreFinished() {
        if (values.remove(RESTORED) != null) {
            values.remove(BACKUP_TIME);
            save();
        }
    }

    /**
     * Id of the last time at which one controller went on alone; empty when there was none. Data from before may have changes
     * that the network has lost.
     */
    public String recovery() {
        return values.getProperty(RECOVERY, "");
    }

    public void recovered(String id) {
        if (!id.equals(recovery())) {
            values.setProperty(RECOVERY, id);
            save();
        }
    }

    /** Remembers that the other controllers removed this one, so that it does not start again with its old log. */
    public void removed() {
        values.setProperty(REMOVED, "true");
        save();
    }

    /**
     * A term in which this node has never voted. Remembers it, because the log may contain nothing of that term at the next
     * call.
     *
     * @param highest the highest term in the log
     */
    public long newTerm(long highest) {
        long term = Math.max(highest, Long.parseLong(values.getProperty(TERM, "0"))) + MORE_THAN_ELECTIONS;
        values.setProperty(TERM, Long.toString(term));
        save();
        return term;
    }

    /** The recorded history; empty when none is recorded yet. */
    public String timelineId() {
        return values.getProperty(TIMELINE, "");
    }

    /**
     * Records the history that the log contains.
     *
     * @throws RaftLogException when the folder is marked with another history, which means that its parts do not
     *     belong together
     */
    public void confirmTimeline(String timelineId) {
        confirm(TIMELINE, timelineId);
    }

    /** Adds a value, or checks it when it is there. */
    private void confirm(String key, String value) {
        if (values.getProperty(key) == null) {
            values.setProperty(key, value);
            save();
        }
        requireSame(key, value);
    }

    private void requireSame(String key, String expected) {
        String found = values.getProperty(key, "");
        if (!found.equals(expected)) {
            String owner = key.replace('-', ' ');
            throw new RaftLogException("data directory '" + folder + "' belongs to " + owner + " '" + found
                    + "', not to '" + expected + "': " + remedy(key, found));
        }
    }

    private String remedy(String key, String found) {
        return switch (key) {
            case NODE -> renewal("the common name '" + found + "'");
            case TRUST_DOMAIN -> renewal("the SPIFFE id spiffe://" + found + "/controller/" + values.getProperty(NODE));
            default -> "choose the folder of this " + key + ". If it is the right one, its log is damaged: " + RESTORE;
        };
    }

    /** Whoever chose an empty folder after a renewal would have an empty network. */
    private static String renewal(String name) {
        return "if this controller has a new certificate, reissue it with " + name
                + "; otherwise choose the controller's own folder";
    }

    private void save() {
        try {
            write();
        } catch (IOException e) {
            throw new RaftLogException("data directory '" + folder + "' cannot be written: " + Explanation.of(e), e);
        }
    }

    private void write() throws IOException {
        DurableFile.replace(folder.resolve(FILE), content());
    }

    private byte[] content() {
        StringBuilder text = new StringBuilder("# Which network's model this folder holds. Do not edit.\n");
        for (String key : values.stringPropertyNames().stream().sorted().toList()) {
            text.append(key).append('=').append(values.getProperty(key)).append('\n');
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
