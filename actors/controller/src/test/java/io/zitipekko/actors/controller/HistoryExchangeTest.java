package io.zitipekko.actors.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.MemoryCluster;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.history.Custody;
import io.zitipekko.actors.controller.history.History;
import io.zitipekko.actors.controller.history.HistoryPage;
import io.zitipekko.actors.controller.history.HistoryQueryBuilder;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.HistoryRecord.Kind;
import io.zitipekko.actors.controller.history.HistoryRecord.Result;
import io.zitipekko.actors.controller.history.HistoryRecordBuilder;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.controller.history.exchange.AuditCopier;
import io.zitipekko.actors.controller.history.exchange.HistoryHandover;
import io.zitipekko.actors.controller.history.fact.Fact;
import io.zitipekko.actors.controller.history.query.ClusterHistory;
import io.zitipekko.actors.controller.history.query.RemovalGaps;
import io.zitipekko.actors.controller.history.query.Shares;
import io.zitipekko.actors.controller.history.store.RecordedHistory;
import io.zitipekko.actors.controller.history.store.UntimedHistory;
import io.zitipekko.actors.controller.settings.HistorySettings;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model.Commit;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.id.ControllerId;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.type.RemovedControllers;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several controllers with real history files, on one model. */
@Tag("slow")
final class HistoryExchangeTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration MAX_AGE = Duration.ofDays(30);
    private static final Proposal.Author ROOT = Proposal.Author.commandLine("test");
    private static final ActorTestKit KIT = ActorTestKit.create();

    @TempDir
    Path folder;

    private final MemoryCluster cluster = new MemoryCluster();
    private final InMemoryModel model = InMemoryModel.create();
    private final List<Member> members = new ArrayList<>();
    private volatile Instant now = Instant.parse("2026-12-24T00:00:00Z");
    private final InstantSource clock = () -> now;

    private final class Member {
        final ControllerCluster place;
        final RecordedHistory own;
        final ModelAudit audit;
        final Shares shares;
        final ClusterHistory all;
        final HistoryHandover handover;

        /** @param late how long after the others it applies each change */
        Member(String id, Duration late) {
            place = cluster.join(id);
            EventBus events = new EventBus();
            InstantSource time = InstantSource.offset(clock, late);
            audit = new ModelAudit(events, time, place, "v1");
            model.subscribe(audit);
            own = UntimedHistory.start(
                    new HistorySettings(true, folder.resolve(id), MAX_AGE, HistorySettings.DEFAULT_SIZE),
                    events,
                    model::view,
                    time);
            shares = new Shares(own, place, PATIENCE, ForkJoinPool.commonPool());
            all = new ClusterHistory(
                    shares,
                    place,
                    new RemovalGaps(
                            model::view,
                            place,
                            new HistorySettings(true, folder, MAX_AGE, HistorySettings.DEFAULT_SIZE),
                            clock),
                    List::of);
            handover = new HistoryHandover(Optional.of(own), shares, model, place, clock);
            members.add(this);
        }

        Member copying() {
            KIT.spawn(AuditCopier.create(own, shares, model, place, clock));
            return this;
        }

        HistoryPage page() {
            return done(own.query(HistoryQueryBuilder.builder().build()));
        }

        List<String> details() {
            return page().records().stream()
                    .map(HistoryRecord::detail)
                    .filter(detail -> !detail.contains(" controller "))
                    .toList();
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
        members.forEach(member -> done(member.own.close()));
    }

    @AfterAll
    static void stopActors() {
        KIT.shutdownTestKit();
    }

    private static <T> T done(CompletionStage<T> work) {
        return work.toCompletableFuture().join();
    }

    private Member member(String id) {
        describe(id);
        return new Member(id, Duration.ZERO);
    }

    private void describe(String id) {
        done(model.propose(new Proposal(
                List.of(new Change.Put<>(
                        Controllers.TYPE,
                        Samples.controller(id),
                        model.view().get(Controllers.TYPE, new ControllerId(id)).orElse(null))),
                Proposal.Author.CONTROLLER)));
    }

    private void create(String service) {
        now = now.plusSeconds(1);
        done(model.propose(new Proposal(List.of(Samples.put(Samples.service(service))), ROOT)));
    }

    private void remove(String id) {
        done(model.propose(new Proposal(
                RemovedControllers.removal(new ControllerId(id), model.view(), now), Proposal.Author.CONTROLLER)));
    }

    private static List<HistoryRecord> allPages(Member at, HistoryQueryBuilder query) {
        List<HistoryRecord> records = new ArrayList<>();
        while (true) {
            ClusterHistory.Answer page = done(at.all.forAdministrator(query.build()));
            page.records().stream()
                    .filter(record -> !record.detail().contains(" controller "))
                    .forEach(records::add);
            if (page.next().isEmpty()) {
                return records;
            }
            query.before(page.next().getAsLong());
        }
    }

    private List<HistoryRecord> dials(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> HistoryRecord.of(now.minusMillis(i), Kind.CONNECTION, Result.OK)
                        .device(new Named("d1", "laptop"))
                        .service(new Named("s1", "db"))
                        .allowedBy(List.of(new HistoryRecord.Permit("p1", "db.dial", false, "")))
                        .connectionId(new UUID(0, i).toString())
                        .duration(Duration.ofSeconds(1))
                        .sent(7L)
                        .build())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 100})
    void everyMemberRecordsAChangeAndAnAnswerHasItOnceAtItsFirstTime(int limit) {
        Member leader = member("a");
        Member follower = member("b");
        describe("late");
        Member late = new Member("late", Duration.ofHours(1));
        Instant start = now;
        Stream.of("x", "y", "z").forEach(this::create);

        assertThat(follower.details()).hasSize(3).isEqualTo(leader.details()).isEqualTo(late.details());
        assertThat(allPages(late, HistoryQueryBuilder.builder().limit(limit)))
                .extracting(HistoryRecord::at)
                .containsExactly(start.plusSeconds(3), start.plusSeconds(2), start.plusSeconds(1));
        assertThat(allPages(late, HistoryQueryBuilder.builder().limit(limit).since(start.plusSeconds(60))))
                .isEmpty();
    }

    @Test
    void aCopyKeepsItsActionAndOneOfTheReleaseBeforeDoesNotHideIt() {
        describe("b");
        describe("old");
        Member leader = member("a");
        create("x");
        create("y");
        done(model.propose(new Proposal(
                List.of(Samples.put(Samples.servicePolicy(
                        "p", PolicyType.DIAL, Semantic.ANY_OF, List.of("#all"), List.of("#all")))),
                ROOT)));
        HistoryRecord policy = leader.page().records().get(0);
        Member heir = new Member("b", Duration.ZERO);
        Member old = new Member("old", Duration.ZERO);
        done(heir.own.take(new Custody.Parcel(List.of(policy), List.of())));
        HistoryRecord earlier = HistoryRecordBuilder.builder(policy)
                .position(policy.position() - 5000)
                .detail("created service policy 'p'")
                .action(null)
                .build();
        done(old.own.take(new Custody.Parcel(List.of(earlier), List.of())));

        assertThat(policy.action().services()).hasSize(2);
        assertThat(heir.page().records()).extracting(HistoryRecord::action).contains(policy.action());
        assertThat(allPages(old, HistoryQueryBuilder.builder().service(new Named("x", ""))))
                .extracting(HistoryRecord::detail)
                .containsExactly(policy.detail(), "created service 'x'; encryptionRequired: true");
    }

    @Test
    void copiesDoNotShortenAPage() {
        Member leader = member("a");
        member("b");
        Stream.of("x", "y", "z").forEach(this::create);

        assertThat(done(leader.all.forAdministrator(
                                HistoryQueryBuilder.builder().limit(2).build()))
                        .records())
                .hasSize(2);
    }

    @Test
    void aNewMemberCopiesTheAuditTrailOfEarlierReleasesButNoConnections() {
        Member first = member("a");
        // Such records have no id.
        List<HistoryRecord> old = IntStream.range(0, 1500)
                .mapToObj(i -> HistoryRecord.of(now.minusSeconds(i + 1), Kind.GRANT, Result.OK)
                        .detail("grant " + i)
                        .build())
                .toList();
        done(first.own.take(Custody.Parcel.of(old)));
        done(first.own.take(Custody.Parcel.of(dials(3))));
        create("x");

        Member second = member("b").copying();
        await().atMost(PATIENCE).until(() -> done(second.own.copiedUpTo("a")) > 0);
        first.copying();
        await().atMost(PATIENCE).until(() -> done(first.own.copiedUpTo("b")) > 0);

        assertThat(allPages(first, HistoryQueryBuilder.builder())).hasSize(1504);
        cluster.end("a");
        assertThat(allPages(second, HistoryQueryBuilder.builder()))
                .hasSize(1501)
                .noneMatch(record -> record.kind() == Kind.CONNECTION);
    }

    @Test
    void aMemberThatWasCutOffTakesTheRightTime() {
        member("a");
        describe("late");
        Member late = new Member("late", Duration.ofHours(1));
        create("x");

        late.copying();

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(late.page().records())
                        .filteredOn(record -> record.detail().contains("service"))
                        .extracting(HistoryRecord::at)
                        .containsExactly(now));
        assertThat(late.page().records())
                .filteredOn(record -> record.detail().contains("service"))
                .allSatisfy(moved -> {
                    assertThat(moved.action().summary()).isNotEmpty();
                    assertThat(moved.fact().read()).containsInstanceOf(Fact.Edit.class);
                });
    }

    private static HistoryRecord lastRecord(Member member) {
        return member.page().records().get(0);
    }

    private static Custody.Parcel forged(HistoryRecord real, Instant at) {
        return Custody.Parcel.of(List.of(HistoryRecordBuilder.builder(real)
                .position(HistoryRecord.positionOf(at))
                .detail("created service 'harmless'")
                .build()));
    }

    @Test
    void aStolenMembersCopyNeitherRewritesARecordNorDatesItBeforeTheTheft() {
        Member honest = member("a");
        Instant theft = now;
        done(honest.own.markCopied("stolen", HistoryRecord.positionOf(theft)));
        now = now.plusSeconds(60);
        create("backdoor");
        HistoryRecord real = lastRecord(honest);

        done(honest.own.take(forged(real, theft.minus(MAX_AGE))));
        assertThat(lastRecord(honest)).isEqualTo(real);

        done(honest.own.take(forged(real, theft.plusSeconds(1))));
        assertThat(honest.details()).containsExactly(real.detail());
    }

    @Test
    void aCopyThatWasPlantedBeforeTheChangeDoesNotHideIt() {
        Member stolen = member("stolen");
        // It hears of the change only after the copy.
        List<Commit> held = new ArrayList<>();
        model.subscribe(held::add);
        create("backdoor");
        Member honest = new Member("a", Duration.ZERO);
        done(honest.own.take(forged(lastRecord(stolen), now.minusSeconds(5))));
        cluster.end("stolen");

        held.forEach(honest.audit);

        assertThat(allPages(honest, HistoryQueryBuilder.builder()))
                .extracting(HistoryRecord::detail)
                .containsExactly(lastRecord(stolen).detail());
    }

    @Test
    void aHandoverMovesConnectionsAndGapsAndLeavesOnlyAShortGap() {
        Member leaver = member("a");
        Member heir = member("b");
        create("x");
        HistoryPage.Gap crash = new HistoryPage.Gap(now.minusSeconds(9), now, HistoryPage.Cause.CRASHED, Named.NONE, 0);
        Custody.Parcel parcel = new Custody.Parcel(dials(2500), List.of(new Custody.Loss(crash, Named.NONE)));
        done(leaver.own.take(parcel));
        // As after a reply that was lost.
        done(heir.own.take(new Custody.Parcel(parcel.records().subList(0, 10), parcel.gaps())));
        Instant handedOver = now;

        await().atMost(PATIENCE).until(() -> done(heir.handover.of("a")).done());

        assertThat(leaver.details()).containsExactly("created service 'x'; encryptionRequired: true");
        assertThat(heir.page().gaps())
                .containsExactly(new HistoryPage.Gap(crash.from(), now, HistoryPage.Cause.INHERITED, Named.NONE, 0));
        assertThat(allPages(heir, HistoryQueryBuilder.builder().kinds(Kind.LOCAL)))
                .hasSize(2500)
                .allMatch(record -> Long.valueOf(7).equals(record.sent()));
        now = now.plusSeconds(1);
        remove("a");
        assertThat(heir.page().records().get(0).detail()).isEqualTo("deleted controller 'a'");
        assertThat(gaps(Set.of())).containsExactly(handedOver + " " + now.plusSeconds(2));
        assertThat(gaps(Set.of(Kind.CHANGE))).isEmpty();
    }

    private List<String> gaps(Set<Kind> kinds) {
        return new RemovalGaps(
                        model::view,
                        members.get(0).place,
                        new HistorySettings(true, folder, MAX_AGE, HistorySettings.DEFAULT_SIZE),
                        clock)
                .apply(HistoryQueryBuilder.builder().kinds(kinds).build()).getOrDefault("a", List.of()).stream()
                        .map(gap -> gap.from() + " " + gap.to())
                        .toList();
    }

    @Test
    void aHandoverThatNobodyTakesFailsAndDeletesNothing() {
        Member leaver = member("a");
        describe("off");
        ControllerCluster off = cluster.join("off");
        HistoryHandover asker = new HistoryHandover(
                Optional.empty(), new Shares(History.OFF, off, PATIENCE, Runnable::run), model, off, clock);
        done(leaver.own.take(Custody.Parcel.of(dials(3))));

        assertThat(await().atMost(PATIENCE)
                        .until(
                                () -> done(asker.of("a")),
                                told -> told.done() || !told.problem().isEmpty()))
                .isEqualTo(
                        new HistoryHandover.Progress(false, 0, "controller 'off' cannot take it: its history is off"));
        assertThat(leaver.details()).hasSize(3);
    }

    @Test
    void theGapOfADeadMemberOutlastsANewOneWithItsNameButNotTheRecordsThatItStandsFor() {
        member("a");
        Member survivor = member("b");
        cluster.end("a");
        assertThat(survivor.place.members())
                .extracting(survivor.handover::loss)
                .satisfiesExactly(
                        dead -> assertThat(dead).startsWith("the connections and logins"),
                        running -> assertThat(running).isEmpty());

        remove("a");
        done(model.propose(Samples.proposal(Samples.delete(RemovedControllers.TYPE, "a"))));
        describe("a");

        assertThat(gaps(Set.of(Kind.CHANGE))).containsExactly(now.minus(MAX_AGE) + " " + now.plusSeconds(2));
        now = now.plus(MAX_AGE).plusSeconds(3);
        assertThat(gaps(Set.of())).isEmpty();
    }

    @Test
    void aMemberThatARecoveryHasDroppedIsAGapBeforeTheModelKnows() {
        member("b");
        describe("a");

        assertThat(gaps(Set.of())).hasSize(1);
    }
}
