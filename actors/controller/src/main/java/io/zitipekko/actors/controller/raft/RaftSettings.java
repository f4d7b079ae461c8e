package io.zitipekko.actors.controller.raft;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.transport.text.GoDuration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * Settings of a node's model log.
 *
 * @param dataDir folder of this node's log; created when it is missing
 * @param nodeId stable id of this controller
 * @param trustDomain trust domain of the network, by which a folder of another network is refused; may be empty
 * @param newLog id of the log that this node begins when its folder has none; empty when it then waits until another
 *     controller adds it. An existing log has its own id
 * @param members the controllers that begin a new log together, including this one. An existing log has its own list of
 *     members
 * @param alone whether this controller never has others; its log is then faster
 * @param timing time-outs of the log
 * @param snapshots when to write snapshots
 */
@RecordBuilder
public record RaftSettings(
        Path dataDir,
        String nodeId,
        String trustDomain,
        Optional<UUID> newLog,
        List<Member> members,
        boolean alone,
        Timing timing,
        SnapshotPolicy snapshots)
        implements RaftSettingsBuilder.With {

    public RaftSettings {
        Objects.requireNonNull(dataDir, "dataDir");
        Objects.requireNonNull(nodeId, "nodeId");
        Objects.requireNonNull(trustDomain, "trustDomain");
        Objects.requireNonNull(newLog, "newLog");
        Objects.requireNonNull(timing, "timing");
        Objects.requireNonNull(snapshots, "snapshots");
        members = List.copyOf(members);
        if (newLog.isPresent()
                && members.stream().noneMatch(member -> member.nodeId().equals(nodeId))) {
            throw new IllegalArgumentException(
                    "members: " + members + " (expected: to include this node, '" + nodeId + "')");
        }
    }

    /** Settings of a controller that never has others. */
    public static RaftSettings alone(Path dataDir, String nodeId, UUID newLog) {
        return new RaftSettings(
                dataDir,
                nodeId,
                "",
                Optional.of(newLog),
                List.of(new Member(nodeId, Member.NO_ADDRESS)),
                true,
                Timing.DEFAULT,
                SnapshotPolicy.DEFAULT);
    }

    /** Settings of the first of several controllers. It begins the log and adds the others later. */
    public static RaftSettings first(Path dataDir, String nodeId, UUID newLog) {
        return member(dataDir, nodeId, newLog, List.of(new Member(nodeId, Member.NO_ADDRESS)));
    }

    /**
     * Settings of one of several controllers. It continues the log in its folder. With an empty folder it waits until
     * another controller adds it.
     */
    public static RaftSettings joining(Path dataDir, String nodeId) {
        return new RaftSettings(
                dataDir, nodeId, "", Optional.empty(), List.of(), false, Timing.DEFAULT, SnapshotPolicy.DEFAULT);
    }

    /** Settings of one of several controllers that begin a log together. */
    public static RaftSettings member(Path dataDir, String nodeId, UUID newLog, List<Member> members) {
        return new RaftSettings(
                dataDir, nodeId, "", Optional.of(newLog), members, false, Timing.DEFAULT, SnapshotPolicy.DEFAULT);
    }

    /**
     * A controller that keeps a copy of the log.
     *
     * @param nodeId its stable id
     * @param address {@code host:port} of its cluster port (Artery)
     * @param voter whether its vote counts for a majority
     */
    public record Member(String nodeId, String address, boolean voter) {
        /** Address of a controller in a log that began without others. */
        public static final String NO_ADDRESS = "127.0.0.1:0";

        public Member(String nodeId, String address) {
            this(nodeId, address, true);
        }

        public Member {
            Objects.requireNonNull(nodeId, "nodeId");
            if (!address.matches(".+:\\d{1,5}")) {
                throw new IllegalArgumentException("address: '" + address + "' (expected: host:port)");
            }
        }
    }

    /**
     * Time-outs of the log.
     *
     * @param electionMin shortest time without a message of the leader after which a member calls an election
     * @param electionMax longest such time
     * @param request longest time for one message between members
     * @param proposal time that a proposal waits for a leader before it fails with {@code NO_LEADER}
     */
    public record Timing(Duration electionMin, Duration electionMax, Duration request, Duration proposal) {
        /** Shorter election times cause needless elections on a busy machine, which cost more than they gain. */
        public static final Timing DEFAULT =
                new Timing(Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofSeconds(3), Duration.ofSeconds(15));

        public Timing {
            if (electionMin.isNegative() || electionMin.isZero() || electionMax.compareTo(electionMin) <= 0) {
                throw new IllegalArgumentException("election timeout: " + GoDuration.text(electionMin) + " to "
                        + GoDuration.text(electionMax) + " (expected: 0 < min < max)");
            }
        }

        /** A leader that has lost its quorum waits for one timeout before it runs again, and then like any member. */
        public Duration longestElection() {
            return electionMax.multipliedBy(2).plus(electionMin);
        }
    }

    /**
     * When to write a snapshot: after this many change sets or this many bytes of log since the last one. That of a small
     * model is written sooner.
     *
     * @param changeSets at least 1
     * @param bytes at least 1
     */
    public record SnapshotPolicy(long changeSets, long bytes) {
        public static final SnapshotPolicy DEFAULT = new SnapshotPolicy(20_000, 32L << 20);

        /** Fewer changes are read quickly from the log. */
        private static final int FEW = 2_000;

        public SnapshotPolicy {
            if (changeSets < 1 || bytes < 1) {
                throw new IllegalArgumentException(
                        "snapshot after " + changeSets + " change sets, " + bytes + " bytes (expected: 1 or more)");
            }
        }

        /**
         * Whether a snapshot is due. At its start a controller reads an entity from a snapshot faster than from the log. So one is
         * due as soon as it costs no more than two entities for each change.
         *
         * @param changes change sets since the last snapshot
         * @param logged bytes of log since the last snapshot
         * @param entities size of the model
         */
        public boolean due(long changes, long logged, int entities) {
            return changes >= Math.min(changeSets, Math.max(FEW, entities / 2)) || logged >= bytes;
        }
    }
}
