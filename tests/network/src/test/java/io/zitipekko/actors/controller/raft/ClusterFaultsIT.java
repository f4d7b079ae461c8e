package io.zitipekko.actors.controller.raft;

import static io.zitipekko.actors.model.Samples.proposal;
import static io.zitipekko.actors.model.Samples.put;
import static io.zitipekko.actors.model.Samples.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.raft.RaftSettings.SnapshotPolicy;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.type.Services;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** After each fault all members are equal, and have every acknowledged change. */
@Timeout(300)
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
@Tag("long")
class ClusterFaultsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private final CuttableNetwork network = new CuttableNetwork();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private TestControllers controllers;
    private int written;

    @BeforeEach
    void open() {
        controllers = TestControllers.over(network, folder, new SnapshotPolicy(100, 1L << 30));
        controllers.elections(Duration.ofMillis(400), Duration.ofMillis(800));
        controllers.startCluster("n1", "n2", "n3");
    }

    @AfterEach
    void close() {
        network.close();
        controllers.close();
    }

    /** Writes at one controller without waiting for the answers. */
    private List<CompletableFuture<Void>> write(String node, int count) {
        List<CompletableFuture<Void>> writes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String name = "s" + written++;
            writes.add(TestControllers.commit(controllers.model(node), proposal(put(service(name))))
                    .thenAccept(_ -> acknowledged.add(name)));
        }
        return writes;
    }

    private void writeAll(String node, int count) {
        write(node, count).forEach(TestControllers::await);
    }

    private String leaderAmong(List<String> nodes) {
        return Awaitility.await()
                .atMost(PATIENCE)
                .until(
                        () -> nodes.stream()
                                .filter(node ->
                                        controllers.model(node).cluster().leads())
                                .findFirst()
                                .orElse(""),
                        node -> !node.isEmpty());
    }

    private List<String> without(String... nodes) {
        return controllers.nodes().stream()
                .filter(node -> !List.of(nodes).contains(node))
                .toList();
    }

    private void assertEqual(String fault) {
        writeAll(controllers.nodes().get(0), 1);
        Awaitility.await().atMost(PATIENCE).untilAsserted(() -> {
            List<ClusterMember> members = controllers.model("n1").cluster().members();
            assertThat(members).as(fault).hasSize(3).allMatch(ClusterMember::connected);
            assertThat(members).as(fault).noneMatch(ClusterMember::differs);
            assertThat(controllers.nodes())
                    .as(fault)
                    .extracting(node -> controllers.model(node).checksum())
                    .containsOnly(controllers.model("n1").checksum());
        });
        for (String node : controllers.nodes()) {
            // A change that waited for a leader may be acknowledged only now.
            Awaitility.await()
                    .atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(controllers.model(node).view().all(Services.TYPE))
                                    .as(fault)
                                    .extracting(Service::name)
                                    .containsAll(acknowledged));
        }
    }

    /** Each fault hits while changes are under way. Every second one lets the others purge their log. */
    @Test
    void everyFaultLeavesEqualMembers() {
        Random random = new Random(7);
        for (int round = 0; round < 6; round++) {
            String leader = leaderAmong(controllers.nodes());
            String hit = round % 3 == 2 ? without(leader).get(random.nextInt(2)) : leader;
            boolean kill = random.nextBoolean();
            int during = round % 2 == 0 ? 300 : 5;
            String fault = "round " + round + ": " + (kill ? "killed " : "cut off ") + hit + ", led by " + leader;
            writeAll(leader, 5);

            write(hit, 5);
            if (kill) {
                controllers.kill(hit);
            } else {
                network.cut(hit);
            }
            leaderAmong(without(hit));
            for (int i = 0; i < during; i += 5) {
                writeAll(without(hit).get(0), 5);
            }
            if (kill) {
                controllers.restart(hit);
            } else {
                network.heal(hit);
            }

            assertEqual(fault);
        }
    }

    private boolean isCurrent(String node) {
        return controllers
                .model(node)
                .cluster()
                .confirmCurrent()
                .toCompletableFuture()
                .join();
    }

    /** The second question comes while the old leader still believes that it leads. */
    @Test
    void onlyMembersWithAQuorumAndAllItsChangesAreConfirmedAsCurrent() {
        String old = leaderAmong(controllers.nodes());
        writeAll(old, 1);
        Awaitility.await().atMost(PATIENCE).until(() -> isCurrent(old));

        network.cut(old);

        assertThat(isCurrent(old)).isFalse();
        String next = leaderAmong(without(old));
        writeAll(next, 50);
        long committed = controllers.model(next).view().index();
        network.heal(old);
        for (String node : List.of(old, without(old, next).get(0))) {
            Awaitility.await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(() -> isCurrent(node));
            assertThat(controllers.model(node).view().index()).isGreaterThanOrEqualTo(committed);
        }
    }

    /** The old leader has entries that nobody else has, and hears of the new one before it is asked for them. */
    @Test
    void aShortCutDuringAnElectionLosesNoAcknowledgedChange() {
        String old = leaderAmong(controllers.nodes());
        writeAll(old, 1);
        network.cut(old);
        write(old, 6);
        String next = leaderAmong(without(old));
        network.heal(old);
        String third = without(old, next).get(0);
        network.cut(third);

        writeAll(next, 1);

        network.heal(third);
        network.cut(next);
        String last = leaderAmong(without(next));
        writeAll(last, 1);
        network.heal(next);
        assertEqual("three cuts");
    }

    /** The log of the others then begins exactly where the old leader's ends. */
    @Test
    void aLeaderThatStoppedWhereThePurgedLogBeginsIsServedAgain() {
        String old = leaderAmong(controllers.nodes());
        writeAll(old, 20);
        controllers.kill(old);
        String next = leaderAmong(controllers.nodes());
        for (int i = 0; i < 400; i += 4) {
            writeAll(next, 4);
        }
        controllers.stop(next);
        controllers.restart(next);

        controllers.restart(old);

        assertEqual("a leader that was away");
    }

    @Test
    void aMemberThatIsCutOffKnowsThatItIsStaleUntilItIsBack() {
        writeAll("n1", 1);
        network.cut("n3");

        Awaitility.await()
                .pollInterval(Duration.ofMillis(5))
                .atMost(PATIENCE)
                .until(
                        () -> controllers.model("n3").cluster().staleness(),
                        Optional.of("misses Raft heartbeats")::equals);
        Awaitility.await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(controllers.model("n3").cluster().staleness()).contains("has no Raft leader");
            assertThat(controllers.model("n1").cluster().staleness()).isEmpty();
            assertThat(controllers.model("n2").cluster().staleness()).isEmpty();
        });

        network.heal("n3");
        Awaitility.await()
                .atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(controllers.model("n3").cluster().staleness())
                                .isEmpty());
    }
}
