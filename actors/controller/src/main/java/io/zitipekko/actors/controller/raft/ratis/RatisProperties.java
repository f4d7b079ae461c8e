package io.zitipekko.actors.controller.raft.ratis;

import io.zitipekko.actors.controller.raft.RaftSettings;
import io.zitipekko.actors.controller.raft.artery.ArteryRpcType;
import io.zitipekko.actors.controller.raft.entry.LogEntry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The settings of Ratis, with their reasons. */
final class RatisProperties {
    private static final TimeDuration NEVER = TimeDuration.valueOf(10_000, TimeUnit.DAYS);

    private RatisProperties() {}

    static RaftProperties of(RaftSettings settings, Path raftDir) {
        RaftProperties properties = new RaftProperties();
        properties.set("raft.rpc.type", ArteryRpcType.class.getName());
        // Both settings default to folders below /tmp.
        RaftServerConfigKeys.setStorageDir(properties, List.of(raftDir.toFile()));
        RaftServerConfigKeys.setRemovedGroupsDir(
                properties, raftDir.resolve("removed").toFile());
        elections(properties, settings);
        log(properties);
        snapshots(properties);
        threads(properties);
        return properties;
    }

    private static void elections(RaftProperties properties, RaftSettings settings) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(
                properties, time(settings.timing().electionMin()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(
                properties, time(settings.timing().electionMax()));
        RaftServerConfigKeys.Rpc.setRequestTimeout(
                properties, time(settings.timing().request()));
        if (settings.alone()) {
            // There is no other candidate, so start the election at once.
            RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(1));
            RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(5));
        }
        // A leader that has lost its quorum waits this long before it runs again, and no member with a shorter log can
        // win meanwhile. A leader also steps down after a JVM pause of this length, which is of no use without others.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                properties, settings.alone() ? NEVER : time(settings.timing().electionMax()));
        // A laptop that sleeps or a paused virtual machine must not end the log.
        RaftServerConfigKeys.setCloseThreshold(properties, NEVER);
        // With this option a starting member learns from the leader which entries it must apply first.
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        // A new member may take long to load a big snapshot, and makes no progress meanwhile.
        RaftServerConfigKeys.setStagingTimeout(properties, TimeDuration.valueOf(1, TimeUnit.MINUTES));
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.valueOf(10, TimeUnit.SECONDS));
    }

    private static void log(RaftProperties properties) {
        SizeInBytes largest = SizeInBytes.valueOf(LogEntry.MAX_BYTES + 64 * 1024);
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("8MB"));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("1MB"));
        // All of it is always resident. Ratis needs room for the largest entry with its length and checksum.
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf(largest.getSize() + 8));
        // This is also the limit for one entry. A message must fit into Artery's frame for large messages.
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, largest);
        // With the default heap, arrays of 512 KB and more take regions of their own, and many collections.
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf("448KB"));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
        // CommitNotifier tells followers which entries are committed. Ratis would write a second entry for each.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // LogTail has already repaired the end. Any damage that Ratis still finds stops the start.
        RaftServerConfigKeys.Log.setCorruptionPolicy(properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
    }

    private static void snapshots(RaftProperties properties) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        // Ratis asks often. ModelStateMachine decides by its own policy and answers with the newest snapshot on disk.
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, 32);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 2);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 64);
    }

    /** The default pools have no bound. Those with a bound never start a second thread, whatever their size. */
    private static void threads(RaftProperties properties) {
        RaftServerConfigKeys.ThreadPool.setClientSize(properties, 1);
        RaftServerConfigKeys.ThreadPool.setServerSize(properties, 1);
        RaftServerConfigKeys.ThreadPool.setProxySize(properties, 1);
    }

    private static TimeDuration time(Duration duration) {
        return millis(duration.toMillis());
    }

    private static TimeDuration millis(long value) {
        return TimeDuration.valueOf(value, TimeUnit.MILLISECONDS);
    }
}
