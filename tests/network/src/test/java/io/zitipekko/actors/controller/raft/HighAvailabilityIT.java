package io.zitipekko.actors.controller.raft;

import static io.zitipekko.actors.model.Samples.identity;
import static io.zitipekko.actors.model.Samples.proposal;
import static io.zitipekko.actors.model.Samples.put;
import static io.zitipekko.actors.model.Samples.service;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.LeaderGate;
import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.ControllerMessage;
import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.actors.controller.cluster.WireName;
import io.zitipekko.actors.controller.raft.RaftSettings.Member;
import io.zitipekko.actors.controller.raft.folder.NetworkMarker;
import io.zitipekko.actors.controller.raft.member.MemberCluster;
import io.zitipekko.actors.controller.raft.ratis.SoleMember;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.transport.RealTime;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Members of the log come, go and talk to each other. */
@Timeout(300)
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class HighAvailabilityIT {
    @TempDir
    Path folder;

    private TestControllers controllers;

    @BeforeEach
    void open() {
        controllers = new TestControllers(folder);
    }

    @AfterEach
    void close() {
        controllers.close();
    }

    @WireName("HighAvailabilityIT$Note")
    private record Note(int number, Instant at, Optional<String> text) implements ControllerMessage {}

    private void write(String node, String name) {
        TestControllers.await(TestControllers.commit(controllers.model(node), proposal(put(service(name)))));
    }

    private void assertAllHave(int services) {
        for (String node : controllers.nodes()) {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .untilAsserted(
                            () -> assertThat(controllers.model(node).view().count(Services.TYPE))
                                    .as(node)
                                    .isEqualTo(services));
        }
    }

    private static void await(CompletableFuture<Void> change) {
        TestControllers.await(change);
    }

    private String leader() {
        return controllers.nodes().stream()
                .filter(node -> controllers.model(node).cluster().leads())
                .findFirst()
                .orElse("");
    }

    @Test
    void growsFromOneToThreeAndSurvivesItsFirst() {
        controllers.startFirst("n1");
        write("n1", "before");

        controllers.add("n2", "n1", true);
        controllers.add("n3", "n2", true);

        write("n3", "after");
        assertAllHave(2);
        assertThat(controllers.model("n2").cluster().members())
                .extracting(ClusterMember::id)
                .containsExactly("n1", "n2", "n3");
        controllers.kill("n1");
        write("n2", "survived");
        ControllerCluster survivor = controllers.model("n2").cluster();
        Awaitility.await("its machine refuses connections").until(() -> survivor.ended("n1"));
        controllers.restart("n1");
        assertAllHave(3);
        Awaitility.await().until(() -> !survivor.ended("n1"));
        assertThat(survivor.ended("n3")).isFalse();
    }

    @Test
    void aMemberWithoutVoteFollowsAndGetsItsVoteLater() {
        controllers.startFirst("n1");
        controllers.add("n2", "n1", false);
        write("n2", "one");
        assertThat(controllers.model("n1").cluster().members())
                .filteredOn(ClusterMember::id, "n2")
                .extracting(ClusterMember::voter)
                .containsExactly(false);

        controllers.stop("n2");
        write("n1", "two");
        controllers.restart("n2");
        assertAllHave(2);
        await(controllers
                .model("n1")
                .cluster()
                .add("n2", controllers.address("n2"), true)
                .toCompletableFuture());
        await(controllers
                .model("n1")
                .cluster()
                .transferLeadership(Optional.of("n2"))
                .toCompletableFuture());

        write("n1", "three");
        assertAllHave(3);
        assertThat(controllers.model("n1").cluster().leader()).contains("n2");
    }

    @Test
    void aMemberThatDoesNotRunGetsNoVote() {
        ControllerCluster cluster = controllers.startFirst("n1").cluster();
        controllers.add("n2", "n1", false);
        String address = controllers.address("n2");
        // The leader has just heard from it, and still lists it as connected.
        controllers.kill("n2");

        assertThatThrownBy(() -> await(cluster.add("n2", address, true).toCompletableFuture()))
                .hasMessageContaining("has no data or is unreachable");

        write("n1", "one");
        assertAllHave(1);
    }

    @Test
    void aRemovedControllerSaysSoNowAndAtItsNextStart() {
        controllers.startCluster("n1", "n2", "n3");
        String leader = Awaitility.await().until(this::leader, node -> !node.isEmpty());
        ReplicatedModel removed = controllers.model(leader);

        await(removed.cluster().remove(leader, Proposal.Author.CONTROLLER).toCompletableFuture());

        assertThat(removed.failure().toCompletableFuture())
                .succeedsWithin(Duration.ofSeconds(25))
                .satisfies(reason -> assertThat(reason).hasMessageContaining("was removed"));
        controllers.stop(leader);
        write(controllers.nodes().get(0), "one");
        assertAllHave(1);
        assertThatThrownBy(() -> controllers.restart(leader)).hasMessageContaining("was removed");
    }

    @Test
    void refusesChangesOfMembersThatCannotBe() {
        controllers.startFirst("n1");
        var cluster = controllers.model("n1").cluster();

        assertThatThrownBy(() ->
                        await(cluster.remove("n1", Proposal.Author.CONTROLLER).toCompletableFuture()))
                .hasRootCauseInstanceOf(ModelException.class)
                .hasMessageContaining("last voting member");
        assertThatThrownBy(() ->
                        await(cluster.remove("n7", Proposal.Author.CONTROLLER).toCompletableFuture()))
                .hasMessageContaining("not a member");
        assertThatThrownBy(() -> await(cluster.add("n1", "127.0.0.1:1", false).toCompletableFuture()))
                .hasMessageContaining("already a voting member");
        assertThatThrownBy(
                        () -> await(cluster.transferLeadership(Optional.empty()).toCompletableFuture()))
                .hasMessageContaining("no other voting member");
    }

    @Test
    void aRepeatedAdditionSucceeds() {
        controllers.startFirst("n1");
        ControllerCluster cluster = controllers.model("n1").cluster();
        List<CompletableFuture<Void>> additions = new CopyOnWriteArrayList<>();

        controllers.add("n2", address -> {
            additions.add(cluster.add("n2", address, true).toCompletableFuture());
            additions.add(cluster.add("n2", address, true).toCompletableFuture());
        });
        additions.forEach(HighAvailabilityIT::await);
        await(cluster.add("n2", controllers.address("n2"), true).toCompletableFuture());

        assertThat(cluster.members()).extracting(ClusterMember::id).containsExactly("n1", "n2");
    }

    @Test
    void aControllerWithANetworkOfItsOwnIsAddedOnlyWithoutItsData() throws IOException {
        controllers.startFirst("n1");
        controllers.startFirst("n2");
        write("n2", "own");

        assertThatThrownBy(() -> await(controllers
                        .model("n1")
                        .cluster()
                        .add("n2", controllers.address("n2"), true)
                        .toCompletableFuture()))
                .as("both logs have the same id, because their certificates have the same authority")
                .hasMessageContaining("a different Raft log");

        assertThat(controllers.model("n2").view().count(Services.TYPE)).isOne();
        write("n1", "one");
        write("n1", "two");

        // As the message says.
        String address = controllers.address("n2");
        controllers.stop("n2");
        Files.move(controllers.dataDir("n2"), folder.resolve("former"));
        // A second after its end, Artery drops messages to its address.
        Awaitility.await().during(Duration.ofMillis(1_500)).until(() -> !listens(address));
        CompletableFuture<ReplicatedModel> waiting = CompletableFuture.supplyAsync(() -> controllers.restart("n2"));
        Awaitility.await().until(() -> listens(address));
        await(controllers.model("n1").cluster().add("n2", address, true).toCompletableFuture());
        TestControllers.await(waiting);
        assertAllHave(2);
    }

    @Test
    void aMemberThatLostItsVoteOnAFullDiskTakesPartAgain() throws IOException {
        controllers.startCluster("n1", "n2", "n3");
        write("n1", "one");
        controllers.stop("n2");
        try (Stream<Path> files = Files.walk(controllers.dataDir("n2"))) {
            Files.writeString(
                    files.filter(file -> file.endsWith("raft-meta")).findFirst().orElseThrow(), "");
        }

        controllers.restart("n2");
        controllers.kill("n1");

        Awaitility.await().until(() -> !leader().isEmpty());
        write("n2", "two");
        assertAllHave(2);
    }

    @Test
    void messagesArriveInOrderAndAReturningControllerIsReachableAgain() {
        controllers.startCluster("n1", "n2");
        List<Note> notes = new CopyOnWriteArrayList<>();
        List<String> reached = new CopyOnWriteArrayList<>();
        controllers.model("n1").cluster().onReachable(reached::add);
        controllers.model("n1").cluster().onReachable(node -> {
            for (int i = 0; i < 500; i++) {
                controllers.model("n1").cluster().tell(node, new Note(i, Instant.EPOCH, Optional.of("state")));
            }
        });
        Awaitility.await().untilAsserted(() -> assertThat(reached).containsExactly("n2"));

        // If a message came before its receiver, the whole state follows again.
        controllers.model("n2").cluster().receive(Note.class, (_, note) -> notes.add(note));
        Awaitility.await().untilAsserted(() -> assertEndsWithAllInOrder(notes));

        controllers.stop("n2");
        notes.clear();
        controllers.restart("n2").cluster().receive(Note.class, (_, note) -> notes.add(note));
        Awaitility.await().untilAsserted(() -> assertEndsWithAllInOrder(notes));
        assertThat(reached).hasSizeGreaterThan(1).containsOnly("n2");
    }

    private static void assertEndsWithAllInOrder(List<Note> notes) {
        assertThat(notes.stream().map(Note::number).toList())
                .endsWith(IntStream.range(0, 500).boxed().toArray(Integer[]::new));
    }

    /** The successor is elected when the old leader has closed. It leads a moment later, after its first entry. */
    @Test
    void aStoppingLeaderHandsOver() {
        controllers.startCluster("n1", "n2", "n3");
        RealTime.untilInTime(() -> {
            String leader = Awaitility.await().until(this::leader, node -> !node.isEmpty());
            ReplicatedModel stopping = controllers.model(leader);
            List<Boolean> leads = new CopyOnWriteArrayList<>();
            stopping.cluster().onLeadership(leads::add);
            Awaitility.await().until(() -> stopping.cluster().members().stream().allMatch(ClusterMember::connected));
            long began = System.nanoTime();

            stopping.close();

            List<String> successors = controllers.nodes().stream()
                    .filter(node -> !node.equals(leader))
                    .flatMap(node -> controllers.model(node).cluster().leader().stream())
                    .filter(named -> !named.equals(leader))
                    .toList();
            boolean inTime = System.nanoTime() - began < MemberCluster.RESIGN_TIMEOUT.toNanos();
            controllers.stop(leader);
            if (successors.isEmpty() && !inTime) {
                controllers.restart(leader);
                return false;
            }
            assertThat(leads).containsExactly(true, false);
            assertThat(successors).as("a new leader is there at once").isNotEmpty();
            return true;
        });
    }

    @Test
    void aLeaderWhoseLogFailedRefusesNoChangeOfOthersAndStartsAnew() {
        controllers.startCluster("n1", "n2", "n3");
        String leader = Awaitility.await().until(this::leader, node -> !node.isEmpty());
        String other = leader.equals("n1") ? "n2" : "n1";
        ReplicatedModel failed = controllers.model(leader);

        controllers.breakLog(leader);

        Awaitility.await().until(() -> failed.failure().toCompletableFuture().isDone());
        assertThat(failed.cluster().leader()).isEmpty();
        write(other, "made by the next leader");
        assertThat(TestControllers.await(failed.newStart().toCompletableFuture()))
                .contains("rest of the cluster is making progress without it");
    }

    @Test
    void aLongRefusalArrivesAtAFollower() {
        controllers.startCluster("n1", "n2");
        String follower =
                Awaitility.await().until(this::leader, node -> !node.isEmpty()).equals("n1") ? "n2" : "n1";
        String name = "x".repeat(300_000);

        assertThatThrownBy(() -> TestControllers.await(controllers
                        .model(follower)
                        .propose(proposal(put(identity("i1", name, new String[0]))))
                        .toCompletableFuture()))
                .hasMessageContaining("xxx");
    }

    @Test
    void aMemberThatLostItsDataIsNotReportedAsAdded() throws IOException {
        controllers.startCluster("n1", "n2", "n3");
        String address = controllers.address("n3");
        controllers.stop("n3");
        Files.move(controllers.dataDir("n3"), folder.resolve("lost"));

        assertThatThrownBy(() -> await(controllers
                        .model("n1")
                        .cluster()
                        .add("n3", address, true)
                        .toCompletableFuture()))
                .hasMessageContaining("if its data directory is empty, remove it first");
    }

    @Test
    void withoutAMajorityNewChangesAreRefusedAtOnce() {
        controllers.startCluster("n1", "n2");
        write("n1", "one");
        controllers.kill("n2");
        ReplicatedModel left = controllers.model("n1");
        LeaderGate gate = new LeaderGate(left, left.cluster(), Duration.ofSeconds(3), System::nanoTime);

        Awaitility.await()
                .untilAsserted(() -> assertThat(
                                gate.propose(proposal(put(service("two")))).toCompletableFuture())
                        .failsWithin(Duration.ofMillis(500))
                        .withThrowableThat()
                        .withMessageMatching(".*no Raft leader for ([3-9]|\\d{2,}) s.*"));

        controllers.restart("n2");
        Awaitility.await().until(() -> left.leader().isPresent());
        write("n1", "three");
    }

    @Test
    void aControllerThatWasRemovedWhileItWasDownLearnsOfIt() {
        controllers.startCluster("n1", "n2", "n3");
        write("n1", "one");
        controllers.stop("n3");

        await(controllers
                .model("n1")
                .cluster()
                .remove("n3", Proposal.Author.CONTROLLER)
                .toCompletableFuture());

        assertThatThrownBy(() -> controllers.restart("n3")).hasMessageContaining("was removed");
    }

    @Test
    void aRemovedControllerThatStillRunsIsNotReachedAgain() {
        controllers.startCluster("n1", "n2", "n3");
        write("n1", "one");
        await(controllers
                .model("n1")
                .cluster()
                .remove("n3", Proposal.Author.CONTROLLER)
                .toCompletableFuture());
        List<String> reached = new CopyOnWriteArrayList<>();

        controllers.model("n1").cluster().onReachable(reached::add);

        // It sends a beat each second. The first call may still name it.
        Awaitility.await().during(Duration.ofSeconds(4)).until(() -> Collections.frequency(reached, "n3") <= 1);
    }

    @Test
    void aRemovedControllerIsRefusedUntilItIsAdmitted() throws IOException {
        controllers = TestControllers.overTls(folder);
        controllers.startCluster("n1", "n2", "n3");
        write("n1", "one");
        ControllerCluster first = controllers.model("n1").cluster();
        await(first.remove("n3", Proposal.Author.CONTROLLER).toCompletableFuture());
        String address = controllers.address("n3");
        controllers.stop("n3");
        Files.move(controllers.dataDir("n3"), folder.resolve("former"));
        CompletableFuture<ReplicatedModel> waiting = CompletableFuture.supplyAsync(() -> controllers.restart("n3"));
        Awaitility.await().until(() -> listens(address));

        assertThatThrownBy(() -> await(first.add("n3", address, true).toCompletableFuture()))
                .hasMessageContaining("'n3' was removed");

        await(first.admit("n3").toCompletableFuture());
        await(first.add("n3", address, true).toCompletableFuture());
        TestControllers.await(waiting);
        assertAllHave(1);
    }

    @Test
    void theLeaderIsRemovedByAnotherController() {
        controllers = TestControllers.overTls(folder);
        controllers.startCluster("n1", "n2", "n3");
        ControllerCluster first = controllers.model("n1").cluster();
        await(first.transferLeadership(Optional.of("n3")).toCompletableFuture());

        await(first.remove("n3", Proposal.Author.CONTROLLER).toCompletableFuture());

        assertThat(first.members()).extracting(ClusterMember::id).containsExactly("n1", "n2");
    }

    @Test
    void aLeaderThatHasJustDiedIsRemoved() {
        controllers.startCluster("n1", "n2", "n3");
        ControllerCluster first = controllers.model("n1").cluster();
        await(first.transferLeadership(Optional.of("n3")).toCompletableFuture());
        controllers.kill("n3");

        await(first.remove("n3", Proposal.Author.CONTROLLER).toCompletableFuture());

        assertThat(first.members()).extracting(ClusterMember::id).containsExactly("n1", "n2");
    }

    @Test
    void aControllerThatMissedAReadmissionFollowsTheAddedOne() throws IOException {
        controllers = TestControllers.overTls(folder);
        controllers.startFirst("n1");
        List.of("n2", "n3", "n4").forEach(node -> controllers.add(node, "n1", true));
        ControllerCluster first = controllers.model("n1").cluster();
        await(first.remove("n2", Proposal.Author.CONTROLLER).toCompletableFuture());
        write("n3", "one");
        controllers.stop("n2");
        controllers.stop("n3");
        Files.move(controllers.dataDir("n2"), folder.resolve("former"));

        await(first.admit("n2").toCompletableFuture());
        controllers.add("n2", "n1", true);
        await(first.transferLeadership(Optional.of("n2")).toCompletableFuture());
        controllers.restart("n3");

        assertAllHave(1);
    }

    @Test
    void aControllerThatLostItsDataIsRemovedAndAddedWhileItWaits() throws IOException {
        controllers.startCluster("n1", "n2", "n3");
        write("n1", "one");
        ControllerCluster first = controllers.model("n1").cluster();
        String address = controllers.address("n3");
        controllers.stop("n3");
        Files.move(controllers.dataDir("n3"), folder.resolve("lost"));
        CompletableFuture<ReplicatedModel> waiting = CompletableFuture.supplyAsync(() -> controllers.restart("n3"));
        Awaitility.await().until(() -> listens(address));

        await(first.remove("n3", Proposal.Author.CONTROLLER).toCompletableFuture());
        await(first.admit("n3").toCompletableFuture());
        CompletableFuture<Void> added = first.add("n3", address, true).toCompletableFuture();
        // A second command at the same time waits for the first.
        await(first.add("n3", address, true).toCompletableFuture());
        await(added);

        TestControllers.await(waiting);
        assertAllHave(1);
        assertThat(RemovedMembers.refusedIn(controllers.model("n1").view())).isEmpty();
    }

    @Test
    void aControllerKnowsAtItsStartWhoWasRemoved() {
        controllers.startCluster("n1", "n2", "n3");
        await(controllers
                .model("n1")
                .cluster()
                .remove("n3", Proposal.Author.CONTROLLER)
                .toCompletableFuture());
        Awaitility.await()
                .until(() -> !RemovedMembers.refusedIn(controllers.model("n2").view())
                        .isEmpty());
        controllers.stop("n1");
        controllers.kill("n2");

        CompletableFuture<ReplicatedModel> waiting = CompletableFuture.supplyAsync(() -> controllers.restart("n2"));

        // It applies the log only when it hears a leader.
        Awaitility.await().until(() -> controllers.former("n2").refusal("n3").isPresent());
        assertThat(waiting).isNotDone();
        controllers.restart("n1");
        TestControllers.await(waiting);
        assertThat(controllers.former("n2").refusal("n3")).isPresent();
    }

    @Test
    void aMemberWithOldDataDoesNotTakePart() throws IOException {
        controllers.startCluster("n1", "n2", "n3");
        write("n2", "one");
        controllers.stop("n2");
        Path old = folder.resolve("old");
        copy(controllers.dataDir("n2"), old);
        controllers.restart("n2");
        write("n2", "two");
        Awaitility.await()
                .until(() -> controllers.model("n1").cluster().members().stream()
                        .filter(member -> member.id().equals("n2"))
                        .anyMatch(member ->
                                member.index() == controllers.model("n1").view().index()));
        controllers.stop("n2");
        Files.move(controllers.dataDir("n2"), folder.resolve("newer"));
        copy(old, controllers.dataDir("n2"));

        assertThatThrownBy(() -> controllers.restart("n2"))
                .hasMessageContaining("already reached index")
                .hasMessageContaining("remove this controller from the cluster, empty the folder, and add it again");

        Path copy = controllers.dataDir("n2");
        Files.write(copy.resolve(NetworkMarker.FILE), NetworkMarker.ofBackup(copy));
        assertThatThrownBy(() -> controllers.restart("n2")).hasMessageContaining("is a backup");
        List.of("n1", "n3").forEach(controllers::stop);
        SoleMember.of(controllers.dataDir("n2"), "", new Member("n2", "127.0.0.1:1"));
        assertThat(controllers.restart("n2").view().count(Services.TYPE)).isOne();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    @Test
    void oneControllerGoesOnAloneWhenTheOthersAreLost() {
        controllers.startCluster("n1", "n2", "n3");
        write("n1", "one");
        assertAllHave(1);
        String address = controllers.address("n1");
        long change = controllers.model("n1").view().index();
        List.of("n1", "n2", "n3").forEach(controllers::stop);
        assertThat(SoleMember.end(controllers.dataDir("n1"), "", "n1").change()).isEqualTo(change);

        SoleMember.of(controllers.dataDir("n1"), "", new Member("n1", address));
        controllers.restart("n1");
        write("n1", "two");
        assertThatThrownBy(() -> controllers.add("n2", "n1", true))
                .as("n2 may have changes that the network has lost")
                .hasMessageContaining("it already has a different Raft log");
        controllers.add("n4", "n1", true);

        assertAllHave(2);
        assertThat(controllers.model("n4").cluster().members())
                .extracting(ClusterMember::id)
                .containsExactly("n1", "n4");
    }

    @Test
    void oneOfSeveralDoesNotStartWithoutAnAddressForTheOthers() {
        controllers.startCluster("n1", "n2", "n3");
        controllers.stop("n1");

        assertThatThrownBy(() -> controllers.startAlone("n1")).hasMessageContaining("cluster.pekko");
    }

    private static boolean listens(String address) {
        int colon = address.lastIndexOf(':');
        try (Socket socket = new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)))) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }
}
