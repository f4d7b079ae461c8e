package io.zitipekko.actors.controller.history.store;

import static io.zitipekko.actors.model.Samples.THEN;
import static io.zitipekko.actors.model.Samples.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.event.AlertEvent;
import io.zitipekko.actors.controller.event.EntityChangeEvent;
import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.access.AccessRefused;
import io.zitipekko.actors.controller.event.access.AccessRequestEvent;
import io.zitipekko.actors.controller.event.access.AuthenticationEvent;
import io.zitipekko.actors.controller.event.access.BackupRestored;
import io.zitipekko.actors.controller.event.access.ChangeRefused;
import io.zitipekko.actors.controller.event.access.GrantEvent;
import io.zitipekko.actors.controller.event.access.SshVerdict;
import io.zitipekko.actors.controller.event.access.TokenSubject;
import io.zitipekko.actors.controller.event.fabric.CircuitEvent;
import io.zitipekko.actors.controller.event.fabric.UsageCopy;
import io.zitipekko.actors.controller.event.fabric.UsageEvent;
import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitFailure;
import io.zitipekko.actors.controller.history.Action;
import io.zitipekko.actors.controller.history.History;
import io.zitipekko.actors.controller.history.HistoryPage;
import io.zitipekko.actors.controller.history.HistoryPage.Cause;
import io.zitipekko.actors.controller.history.HistoryPage.Gap;
import io.zitipekko.actors.controller.history.HistoryQueryBuilder;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.HistoryRecord.Kind;
import io.zitipekko.actors.controller.history.HistoryRecord.Permit;
import io.zitipekko.actors.controller.history.HistoryRecord.Result;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.controller.history.RecordedDestinations;
import io.zitipekko.actors.controller.history.RecordedUse;
import io.zitipekko.actors.controller.history.Timeline;
import io.zitipekko.actors.controller.login.LoginCheck;
import io.zitipekko.actors.controller.login.LoginReports;
import io.zitipekko.actors.controller.login.external.SsoRefusal;
import io.zitipekko.actors.controller.settings.HistorySettings;
import io.zitipekko.actors.controller.status.CircuitSockets;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.AccessRequestId;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.ConfigTypeId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.HistoryPeriods;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.bodies.destination.DialedAddress;
import io.zitipekko.bodies.destination.Target;
import io.zitipekko.transport.text.Reason;
import io.zitipekko.transport.xgress.CircuitId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class RecordedHistoryTest {
    private static final Instant START = THEN.truncatedTo(ChronoUnit.MINUTES);
    private static final Person ALICE = Samples.person("alice");
    private static final Grant GRANT = Samples.grant("g1", ALICE.id(), "db");
    private static final String FIRST = "0c0ffee0-0000-4000-8000-000000000001";
    private static final long SMALL = 256 << 10;

    private final InMemoryModel model = InMemoryModel.create();
    private final EventBus events = new EventBus();
    private volatile Instant now = START;
    private volatile CompletableFuture<Long> freeSpace = CompletableFuture.completedFuture(Long.MAX_VALUE);
    /** It runs on the real clock. After half of it, a query answers without the records that still wait. */
    private Duration longestQuery = UntimedHistory.NO_DEADLINE;

    private RecordedHistory history;

    @TempDir
    Path temp;

    private Path folder;

    @BeforeEach
    void aNetwork() {
        commit(
                put(People.TYPE, ALICE),
                put(Samples.identity("bob")),
                put(Samples.identity("server")),
                put(Samples.service("db")),
                put(Samples.service("web")));
        commit(Devices.create(ALICE, new IdentityId("laptop"), "", AuthPolicies.DEFAULT, null, THEN)
                .toArray(Change[]::new));
        commit(put(Grants.TYPE, GRANT));
        folder = temp.resolve("a folder?mode=memory#%");
        start(HistorySettings.DEFAULT_SIZE);
    }

    @AfterEach
    void stop() {
        history.close().toCompletableFuture().join();
    }

    @Test
    void aConnectionHasItsGrantDurationAndBytesAndTheNamesOfItsTime() {
        open(FIRST, "laptop", "db", "verified", "true");
        commit(Samples.replace(Services.TYPE, Samples.service("db"), Samples.service("db", "renamed", List.of())));
        commit(Samples.delete(People.TYPE, "alice"));
        pass(Duration.ofSeconds(90));
        close(FIRST, "laptop", "db");
        events.publish(usage("r1", FIRST, 100, 2000));
        events.publish(new UsageCopy(usage("r1", FIRST, 1, 2)));

        HistoryRecord record = only(query());
        assertThat(record.at()).isEqualTo(START);
        assertThat(record.person()).isEqualTo(new Named("alice", ALICE.name()));
        assertThat(record.device().id()).isEqualTo("laptop");
        assertThat(record.service())
                .isEqualTo(new Named("db", Samples.service("db").name()));
        assertThat(record.host().id()).isEqualTo("server");
        assertThat(record.allowedBy()).containsExactly(new Permit("g1", "grant-g1", true, GRANT.reason()));
        assertThat(record.connectionId()).isEqualTo(FIRST);
        assertThat(record.duration()).isEqualTo(Duration.ofSeconds(90));
        assertThat(List.of(record.sent(), record.received())).containsExactly(101L, 2002L);
        assertThat(record.verified()).isTrue();
    }

    @Test
    void anAcceptedLoginIsRoutineButNeitherARefusedOneNorAConnection() {
        open(FIRST, "laptop", "db");
        events.publish(login(false, "192.0.2.7:1"));
        events.publish(login(true, "192.0.2.7:1"));

        assertThat(history.query(query().withoutRoutine(true).build())
                        .toCompletableFuture()
                        .join()
                        .records())
                .extracting(record -> record.kind() + " " + record.result())
                .containsExactly("LOGIN REFUSED", "CONNECTION OK");
    }

    @Test
    void anSshConnectionHasTheUnixUserOfItsTimeAndItsMachine() {
        Config deploy = Samples.config("ssh", "ssh-login.v1", "{\"user\": \"deploy\"}");
        commit(put(deploy), put(Samples.service("shell", "shell", List.of(deploy.id()))));
        open("first", "laptop", "shell");
        commit(Samples.replace(
                Configs.TYPE,
                deploy,
                Samples.config("ssh", "ssh-login.v1", "{\"user\": \"root\", \"perMachine\": true}")));
        open("second", "laptop", "shell");
        pass(Duration.ofMinutes(1));
        close("unseen", "laptop", "shell");
        events.publish(circuit("failed", "third", "laptop", "shell", "hostId", ""));

        assertThat(history.query(query().build()).toCompletableFuture().join().records())
                .map(HistoryRecord::detail)
                .containsExactly(
                        "Unix user root, no path",
                        "Unix user root on server.ziti, only its end was recorded",
                        "Unix user root on server.ziti",
                        "Unix user deploy");
    }

    /** As "USER SERVICE COUNT MINUTES", with the minutes from the start to the last use. */
    private List<String> uses(String... services) {
        RecordedUse use = use(services);
        return use.services().stream()
                .flatMap(service -> IntStream.range(0, service.users().size())
                        .mapToObj(i -> use.users().get(service.users().get(i)) + " " + service.id() + " "
                                + service.counts().get(i) + " "
                                + (service.lastSeconds().get(i) - START.getEpochSecond()) / 60))
                .toList();
    }

    private RecordedUse use(String... services) {
        return history.use(List.of(services)).toCompletableFuture().join();
    }

    @Test
    void theUseCountsAPersonsDialsUntilTheirEndAndAnOpenOneIsInUseNow() {
        for (int i = 0; i < Recorder.SINGLE_CONNECTIONS + 5; i++) {
            open("c" + i, "laptop", "db");
            close("c" + i, "laptop", "db");
        }
        open("long", "bob", "db");
        open("open", "server", "web");
        refuse("bob", "web", "no");
        pass(Duration.ofMinutes(10));
        close("long", "bob", "db");
        pass(Duration.ofMinutes(5));

        assertThat(uses()).containsExactlyInAnyOrder("alice db 125 0", "bob db 1 10", "server web 1 15");
        assertThat(uses("web")).containsExactly("server web 1 15");
        assertThat(use().since()).isEqualTo(START);
        assertThat(use().gaps()).isEmpty();
    }

    @Test
    void aTrialIsNoUse() {
        open("used", "laptop", "db");
        close("used", "laptop", "db");
        pass(Duration.ofMinutes(10));
        for (String dialer : List.of("laptop", "bob")) {
            events.publish(circuit("created", "trial of " + dialer, dialer, "db")
                    .withAppData(("{\"" + DialedAddress.TRIAL + "\":\"true\"}").getBytes(StandardCharsets.UTF_8)));
            close("trial of " + dialer, dialer, "db");
        }

        assertThat(uses()).containsExactly("alice db 1 0");
    }

    /** As "HOUR OPENED FAILED" for each hour that has any, and then what is missing. */
    private List<String> timeline(String person, String device, String... services) {
        Timeline all = history.timeline(new Timeline.Query(person, device, List.of(services), START))
                .toCompletableFuture()
                .join();
        return Stream.concat(
                        IntStream.range(0, Timeline.HOURS)
                                .mapToObj(hour -> hour + " " + all.opened().get(hour) + " "
                                        + all.failed().get(hour))
                                .filter(hour -> !hour.endsWith(" 0 0")),
                        all.missing().stream())
                .toList();
    }

    @Test
    void aTimelineCountsEachConnectionOnceInTheHourOfItsStart() {
        for (int i = 0; i < Recorder.SINGLE_CONNECTIONS + 5; i++) {
            open("c" + i, "laptop", "db");
        }
        pass(Duration.ofMinutes(150));
        open("own", "server", "db");
        open("other", "server", "web", "hostId", "bob");
        open("elsewhere", "laptop", "db", "hostId", "bob");
        open("moved", "bob", "db", "resumes", FIRST);
        close("adopted", "bob", "db");
        refuse("bob", "db", "no");
        restart(HistorySettings.DEFAULT_SIZE);

        assertThat(timeline("", "", "db")).containsExactly("0 125 0", "2 2 1");
        assertThat(timeline("alice", "")).containsExactly("0 125 0", "2 1 0");
        assertThat(timeline("", "bob")).containsExactly("2 0 1");
        assertThat(timeline("", "server", "db", "web")).containsExactly("0 125 0", "2 2 0");
    }

    @Test
    void aTimelineReadsOnlyTheNewestRecordsAndSaysWhatItLacks() throws SQLException, IOException {
        open(FIRST, "laptop", "db");
        stop();
        try (Sql sql = new Sql(folder.resolve(HistoryFile.NAME), false)) {
            sql.script(
                    "DROP TRIGGER added; DROP TRIGGER use_added; WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT "
                            + Timelines.MAX_RECORDS
                            + ") INSERT INTO records(position, account, kind, result, service, millis, verified, count, detail)"
                            + " SELECT position + 3600000000 + i, account, 0, 0, service, 1, 0, 1, '' FROM n, (SELECT * FROM records LIMIT 1);"
                            + " INSERT INTO gaps SELECT " + Cause.SIZE_LIMIT.ordinal()
                            + ", '', '', 'bob', 'bob', min(position), min(position), 1 FROM records");
        }
        start(HistorySettings.DEFAULT_SIZE);

        assertThat(timeline("", "", "db"))
                .containsExactly(
                        "1 200000 0",
                        "only the newest 200000 records are counted",
                        "its history has gaps in this period");
        assertThat(timeline("alice", "")).containsExactly("0 1 0");
    }

    @Test
    void theUseIsForgottenWithItsRecordsAndNamesTheGaps() {
        List.of("laptop", "bob").forEach(dialer -> {
            open(dialer, dialer, "db");
            close(dialer, dialer, "db");
        });
        pass(Duration.ofDays(2));
        open("again", "bob", "db");
        close("again", "bob", "db");
        restartAfterARunWithoutHistory();
        pass(Duration.ofDays(29));
        history.removeOld();

        assertThat(uses()).containsExactly("bob db 1 2880");
        assertThat(use().since()).isEqualTo(now.minus(HistorySettings.DEFAULT_AGE));
        assertThat(use().gaps()).containsOnlyKeys(RecordedUse.ANYBODY);
    }

    @Test
    void theUseOfTooManyPairsIsRefusedButNotThatOfOneService() throws SQLException, IOException {
        open(FIRST, "laptop", "db");
        stop();
        try (Sql sql = new Sql(folder.resolve(HistoryFile.NAME), false)) {
            sql.script("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT " + Uses.MAX_PAIRS
                    + ") INSERT INTO uses SELECT 1000 + i / 500, i % 500, 1, 0 FROM n");
        }
        start(HistorySettings.DEFAULT_SIZE);

        assertThatThrownBy(this::use).hasMessageContaining("ask for fewer services");
        assertThat(uses("db")).containsExactly("alice db 1 0");
    }

    @Test
    void theUseOfAnEarlierReleasesRecordsCounts() throws SQLException, IOException {
        open(FIRST, "laptop", "db");
        close(FIRST, "laptop", "db");
        stop();
        try (Sql sql = new Sql(folder.resolve(HistoryFile.NAME), false)) {
            sql.script("DROP TRIGGER use_added; DROP TRIGGER use_changed; DROP TRIGGER use_removed; DROP TABLE uses");
        }
        start(HistorySettings.DEFAULT_SIZE);

        assertThat(uses()).containsExactly("alice db 1 0");
    }

    @Test
    void aFileFromBeforeActionsOpensWholeAndKeepsItsFormat() throws SQLException, IOException {
        Entity token = Samples.enrollment("e1", "bob", "secret");
        events.publish(change("POST /edge/management/v1/enrollments/e1/refresh", true, token, token));
        open(FIRST, "laptop", "db");
        List<HistoryRecord> before = page(query()).records();
        stop();
        try (Sql sql = new Sql(folder.resolve(HistoryFile.NAME), false)) {
            sql.script("DROP TRIGGER action_removed; DROP TABLE actions; DROP TABLE concerned");
        }
        start(HistorySettings.DEFAULT_SIZE);

        assertThat(page(query()).records()).hasSize(2).isEqualTo(before);
        try (Sql sql = new Sql(folder.resolve(HistoryFile.NAME), true)) {
            assertThat(sql.number("PRAGMA user_version")).hasValue(2);
        }
    }

    @Test
    void anActionCountsTowardsItsAuthorsRoomAndGoesWithItsRecord() throws SQLException, IOException {
        try (HistoryFile file = HistoryFile.open(temp.resolve("other.db"), 1)) {
            Action action = new Action("a1", "", "x".repeat(900), List.of(new Named("db", "db")), List.of(), List.of());
            file.add(
                    HistoryRecord.of(Instant.EPOCH, Kind.CHANGE, Result.OK)
                            .action(action)
                            .build(),
                    "root",
                    "");
            assertThat(file.sql.number("SELECT sum(bytes) FROM names").orElseThrow())
                    .isGreaterThan(1000);

            file.sql.change("DELETE FROM records");
            assertThat(
                            file.sql.number(
                                    "SELECT sum(bytes) + (SELECT count(*) FROM actions) + (SELECT count(*) FROM concerned) FROM names"))
                    .hasValue(0);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHostThatReportsARefusalCannotHideAConnectionThatHasCarriedData(boolean meteredFirst) {
        List.of("honest", "hostile").forEach(id -> open(id, "laptop", "db"));
        Event data = usage("r1", "hostile", 100, RefusedDials.HANDSHAKE_BYTES);
        if (meteredFirst) {
            events.publish(data);
        }
        pass(Duration.ofSeconds(5));
        for (String id : List.of("honest", "hostile")) {
            events.publish(circuit("failed", id, "laptop", "db"));
            close(id, "laptop", "db");
        }
        events.publish(usage("r1", "honest", 3000, 7000));
        events.publish(usage("stolen", "honest", 1 << 20, 0));
        if (!meteredFirst) {
            events.publish(data);
        }

        HistoryRecord record = only(query().results(Set.of(HistoryRecord.Result.OK)));
        assertThat(record.connectionId()).isEqualTo("hostile");
        assertThat(record.received()).isEqualTo(RefusedDials.HANDSHAKE_BYTES);
        assertThat(record.duration()).isEqualTo(Duration.ofSeconds(5));
        assertThat(uses()).containsExactly("alice db 1 0");
    }

    @Test
    void theBytesBeforeAndAfterAHostsRefusalCountTogether() {
        open("hostile", "laptop", "db");
        events.publish(usage("r1", "hostile", 0, RefusedDials.HANDSHAKE_BYTES));
        events.publish(circuit("failed", "hostile", "laptop", "db"));
        events.publish(usage("r1", "hostile", 0, 1));

        assertThat(only(query().results(Set.of(HistoryRecord.Result.OK))).received())
                .isEqualTo(RefusedDials.HANDSHAKE_BYTES + 1);
    }

    @Test
    void aResumedConnectionIsOneRecordAlsoAcrossARestart() {
        open(FIRST, "laptop", "db");
        pass(Duration.ofSeconds(10));
        events.publish(circuit("failed", "attempt", "laptop", "db", "resumes", FIRST));
        open("second", "laptop", "db", "resumes", FIRST);
        close(FIRST, "laptop", "db");
        assertThat(only(query()).duration()).isNull();

        restart(HistorySettings.DEFAULT_SIZE);
        pass(Duration.ofHours(2));
        restart(HistorySettings.DEFAULT_SIZE);
        close("second", "laptop", "db", "resumes", FIRST);
        open("third", "laptop", "db", "resumes", FIRST);
        pass(Duration.ofSeconds(5));
        close("third", "laptop", "db", "resumes", FIRST);
        List.of(FIRST, "second", "third").forEach(id -> events.publish(usage("r1", id, 1, 10)));

        HistoryRecord record = only(query());
        assertThat(record.duration()).isEqualTo(Duration.ofHours(2).plusSeconds(15));
        assertThat(record.received()).isEqualTo(30);
    }

    @Test
    void nobodyChangesAnothersRecordByNamingItsCircuit() {
        open(FIRST, "laptop", "db");
        open("claim", "bob", "db", "resumes", FIRST);
        open("elsewhere", "laptop", "web", "resumes", FIRST);
        close("claim", "bob", "db", "resumes", FIRST);
        events.publish(usage("stolen", FIRST, 5, 5));
        events.publish(usage("r1", FIRST, -5, Long.MIN_VALUE));

        assertThat(records(query().connections(List.of(FIRST))))
                .extracting(r -> r.device().id(), r -> r.service().id(), r -> r.duration() != null, r -> r.sent())
                .containsExactly(
                        tuple("laptop", "web", false, null),
                        tuple("bob", "db", true, null),
                        tuple("laptop", "db", false, null));
    }

    @Test
    void anAdoptedCircuitIsRecordedAtItsEndWithoutGuessingItsPolicy() {
        close(FIRST, "laptop", "db");

        HistoryRecord record = only(query());
        assertThat(record.at()).isEqualTo(START.minusSeconds(7));
        assertThat(record.duration()).isEqualTo(Duration.ofSeconds(7));
        assertThat(record.allowedBy()).isEmpty();
    }

    @Test
    void selectsAndPagesNewestFirst() {
        open("1", "laptop", "db");
        open("2", "bob", "db");
        close("1", "laptop", "db");
        close("2", "bob", "db");
        pass(Duration.ofHours(1));
        open("3", "laptop", "web");
        refuse("bob", "web", "no");

        assertThat(ids(query().person(new Named("", ALICE.name())))).containsExactly("3", "1");
        assertThat(ids(query().device(new Named("bob", "")).service(new Named("db", ""))))
                .containsExactly("2");
        assertThat(ids(query().person(new Named("", "")))).isEmpty();
        assertThat(ids(query().person(new Named("", "' OR 1=1 --")))).isEmpty();
        assertThat(ids(query().until(now))).containsExactly("2", "1");
        assertThat(ids(query().since(now).results(Set.of(Result.OK)))).containsExactly("3");
        assertThat(only(query().results(Set.of(Result.REFUSED))).device().id()).isEqualTo("bob");
        assertThat(ids(query().kinds(Set.of(Kind.LOGIN)))).isEmpty();
        HistoryPage first = page(query().limit(3));
        HistoryPage second = page(query().limit(3).before(first.records().get(2).position()));
        assertThat(List.of(first.more(), second.more())).containsExactly(true, false);
        assertThat(second.records()).extracting(HistoryRecord::connectionId).containsExactly("1");
        assertThat(first.oldest()).isEqualTo(START);
    }

    @Test
    void aPeriodSelectsEachConnectionThatOverlapsIt() {
        List<Integer> seconds = List.of(1, 999, 1000, 9999, 10_000, 2_000_000);
        open("open", "bob", "db");
        seconds.forEach(length -> open("for " + length, "laptop", "db"));
        events.publish(circuit("failed", "failed", "laptop", "db"));
        for (int length : seconds) {
            now = START.plusSeconds(length);
            close("for " + length, "laptop", "db");
        }

        for (int length : seconds) {
            Instant end = START.plusSeconds(length);
            assertThat(ids(query().since(end).until(end.plusMillis(1)))).contains("open", "for " + length);
            assertThat(ids(query().since(end.plusSeconds(1))))
                    .hasSize(seconds.size() - seconds.indexOf(length))
                    .doesNotContain("for " + length);
        }
        assertThat(ids(query().since(now).person(new Named("alice", "")))).containsExactly("for 2000000");
        assertThat(ids(query().since(now).service(new Named("web", "")))).isEmpty();
        assertThat(ids(query().since(now).kinds(Set.of(Kind.LOGIN)))).isEmpty();
        assertThat(ids(query().since(START.minusSeconds(9)).until(START))).isEmpty();
        HistoryRecord newest = page(query().since(now).limit(1)).records().get(0);
        assertThat(ids(query().since(now).before(newest.position()))).containsExactly("open");
    }

    @Test
    void aRecordThatCountsSeveralEventsLastsUntilTheLastOfThem() {
        events.publish(login(true, "10.1.1.1:1"));
        pass(Duration.ofSeconds(40));
        events.publish(login(true, "10.1.1.1:2"));

        assertThat(only(query().since(now.minusSeconds(5))).count()).isEqualTo(2);
        assertThat(ids(query().since(now.plusSeconds(1)))).isEmpty();
    }

    @Test
    void aConnectionStaysUntilItsEndIsOldAndDoesNotMoveTheStartOfTheHistory() {
        open("open", "laptop", "db");
        open("long", "laptop", "db");
        pass(Duration.ofDays(1));
        open("short", "bob", "db");
        close("short", "bob", "db");
        pass(Duration.ofDays(10));
        close("long", "laptop", "db");
        refuse("bob", "db", "no");
        pass(Duration.ofDays(25));
        restart(HistorySettings.DEFAULT_SIZE);

        assertThat(ids(query().person(new Named("alice", "")))).containsExactly("long", "open");
        assertThat(ids(query())).doesNotContain("short");
        assertThat(page(query()).oldest()).isEqualTo(START.plus(Duration.ofDays(11)));

        pass(Duration.ofDays(6));
        restart(HistorySettings.DEFAULT_SIZE);
        assertThat(ids(query())).containsExactly("open");
    }

    @Test
    void aStrangersTokensShareOneRecord() {
        for (int i = 0; i < 70; i++) {
            events.publish(new AuthenticationEvent(
                    now,
                    false,
                    AuthenticationEvent.Method.EXTERNAL_TOKEN,
                    null,
                    null,
                    null,
                    "10.0.0.1:1",
                    "no enabled external JWT signer has the issuer 'https://" + "x".repeat(i) + "'",
                    false,
                    null,
                    null,
                    ""));
        }

        assertThat(only(query()).count()).isEqualTo(70);
        assertThat(page(query()).gaps()).isEmpty();
    }

    @Test
    void aStrangersRefusalsWithDifferentCodesKeepTheirOwnRecords() {
        LoginReports reports = new LoginReports(model, events, () -> now);
        for (Reason reason : List.of(
                Reason.Code.NO_TOKEN.with(),
                Reason.Code.UNKNOWN_SUBJECT.with("id", "a"),
                Reason.Code.UNKNOWN_SUBJECT.with("id", "b"))) {
            reports.failed(new LoginCheck.Failed(reason), AuthenticationEvent.Method.EXTERNAL_TOKEN, "10.0.0.1:1");
        }

        assertThat(records(query())).extracting(HistoryRecord::count).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void aConnectionWhoseEndWasMissedIsOverOnceTheControllerKnowsItsCircuits() {
        List.of(FIRST, "lost", "moved").forEach(id -> open(id, "bob", "db"));
        open("next", "bob", "db", "resumes", "moved");
        restart(HistorySettings.DEFAULT_SIZE);
        history.watch(() -> Set.of(new CircuitId(FIRST), new CircuitId("next")));
        history.removeOld();
        assertThat(records(query())).noneMatch(HistoryRecord::endUnknown);

        pass(Duration.ofHours(1));
        history.removeOld();

        assertThat(records(query().since(now)))
                .extracting(HistoryRecord::connectionId, HistoryRecord::endUnknown, HistoryRecord::duration)
                .containsExactly(tuple("moved", false, null), tuple("lost", true, null), tuple(FIRST, false, null));
        assertThat(ids(query().since(now.plusSeconds(1)))).containsExactly("moved", FIRST);
        pass(Duration.ofDays(31));
        history.removeOld();
        assertThat(ids(query())).containsExactly("moved", FIRST);
    }

    @Test
    void aVerifiedTokensRefusalCountsUnderItsSubjectWhateverStrangersDo() {
        LoginReports reports = new LoginReports(model, events, () -> now);
        for (int i = 0; i < 70; i++) {
            reports.failed(
                    new LoginCheck.Failed("no"), AuthenticationEvent.Method.EXTERNAL_TOKEN, "10.0.0." + i + ":1");
        }
        reports.refusedJoin(
                new TokenSubject(new ExternalJwtSignerId("s"), "mallory"), "10.0.0.1:1", new SsoRefusal("no"));

        assertThat(records(query().limit(1)))
                .extracting(HistoryRecord::detail)
                .containsExactly("token of 'mallory' from 10.0.0.1: no");
    }

    @Test
    void aDeletedPersonIsFoundByAShortNameAnAddressOrAnId() {
        Named erin = new Named("p1", "partner:erin@example.com-2");
        events.publish(new GrantEvent(
                now, "expired", GRANT.withPersonId(new PersonId("p1")), erin.name(), "db", Grants.EXPIRY));
        open(FIRST, "bob", "db");

        for (String text : List.of("p1", "Erin", "erin@example.com", erin.name())) {
            assertThat(page(query().person(new Named("", text))).namesakes()).containsExactly(erin);
        }
        for (String text : List.of("eri", "er_n", "%", "bob")) {
            assertThat(page(query().person(new Named("", text))).namesakes()).isEmpty();
        }
    }

    @Test
    void aLateRecordOfAnExpiryHasItsTrueTime() {
        now = GRANT.expiresAt().plusSeconds(90);
        events.publish(new GrantEvent(now, "expired", GRANT, "a", "db", Grants.EXPIRY));

        assertThat(only(query()).detail())
                .isEqualTo("expired at " + GRANT.expiresAt().truncatedTo(ChronoUnit.SECONDS));
    }

    @Test
    void aLoginSaysThatItsFirstFactorIsNotEnough() {
        commit(put(Mfas.TYPE, Samples.mfa("m1", "bob")));

        events.publish(login(true, "10.0.0.1:1"));

        assertThat(only(query()).detail()).isEqualTo("password from 10.0.0.1; a session also needs a TOTP code");
    }

    @Test
    void theLoginsOfTwoKeysOfOneIdentityShareNoRecord() {
        LoginReports reports = new LoginReports(model, events, () -> now);
        for (String key : List.of("k1", "k2")) {
            commit(put(Samples.certificate(key, "bob")));
            reports.passed(
                    new LoginCheck.Passed(
                            Samples.identity("bob"),
                            new AuthenticatorId(key),
                            Optional.empty(),
                            false,
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty()),
                    AuthenticationEvent.Method.CERTIFICATE,
                    "10.0.0.1:1");
        }

        assertThat(records(query()))
                .extracting(HistoryRecord::detail)
                .containsExactlyElementsOf(Stream.of("k2", "k1")
                        .map(key -> Samples.fingerprint("certificate " + key).hex())
                        .map(hex -> "certificate " + hex.substring(0, 12) + " from 10.0.0.1")
                        .toList());
    }

    @Test
    void recordsAfterAStepBackOfTheClockKeepTheirTimeAndReplaceNothing() {
        open("1", "bob", "db");
        pass(Duration.ofHours(1));
        open("2", "bob", "db");
        now = START;
        open("3", "bob", "db");

        assertThat(ids(query())).containsExactly("2", "3", "1");
    }

    @Test
    void manyConnectionsOfOneIdentityShareARecordWithTheirBytes() {
        for (int i = 0; i < Recorder.SINGLE_CONNECTIONS + 30; i++) {
            open("c" + i, "bob", "web");
        }
        open("resumed", "bob", "web", "resumes", "c149");
        open("hidden", "bob", "db");
        open(FIRST, "laptop", "web");
        pass(Duration.ofSeconds(3));
        IntStream.range(Recorder.SINGLE_CONNECTIONS, 150).forEach(i -> close("c" + i, "bob", "web"));
        assertThat(only(query().since(now)
                                .service(new Named("web", ""))
                                .device(new Named("bob", ""))
                                .limit(1))
                        .duration())
                .as("one of them is still open")
                .isNull();
        close("resumed", "bob", "web", "resumes", "c149");
        List.of("c140", "resumed").forEach(id -> events.publish(usage("r1", id, 4, 0)));

        List<HistoryRecord> records = records(query());
        assertThat(records).hasSize(Recorder.SINGLE_CONNECTIONS + 3);
        assertThat(records.subList(0, 3))
                .extracting(
                        r -> r.device().id(), r -> r.service().id(), r -> r.count(), r -> r.sent(), r -> r.duration())
                .containsExactly(
                        tuple("laptop", "web", 1, null, null),
                        tuple("bob", "db", 1, null, null),
                        tuple("bob", "web", 30, 8L, Duration.ofSeconds(3)));
    }

    @Test
    void theBytesOfASharedRecordAreWrittenOncePerCommit() throws Exception {
        int shared = 500;
        IntStream.range(0, Recorder.SINGLE_CONNECTIONS + shared).forEach(i -> open("c" + i, "bob", "web"));
        assertThat(only(query().limit(1)).count()).isEqualTo(shared);
        try (Sql sql = new Sql(folder.resolve(HistoryFile.NAME), false)) {
            sql.script("CREATE TABLE writes(position INT); CREATE TRIGGER counted AFTER UPDATE OF sent ON records"
                    + " BEGIN INSERT INTO writes VALUES(new.position); END");
            events.publish(new UsageEvent(
                    now,
                    "r1",
                    0,
                    Duration.ofMinutes(1),
                    IntStream.range(0, shared)
                            .mapToObj(i -> usage("r1", "c" + (Recorder.SINGLE_CONNECTIONS + i), 2, 3))
                            .flatMap(one -> one.circuits().stream())
                            .toList()));

            HistoryRecord record = only(query().limit(1));
            assertThat(List.of(record.sent(), record.received())).containsExactly(2L * shared, 3L * shared);
            assertThat(sql.number("SELECT count(*) FROM writes")).hasValue(1);
        }
    }

    @Test
    void equalRefusalsAreCountedAndTooManyDifferentOnesAreAGapOfThatIdentity() {
        for (int i = 0; i < Recorder.DIFFERENT + 5; i++) {
            refuse("bob", "made-up-" + i, "reason " + i + "x".repeat(5000));
            refuse("laptop", "db", "no");
        }

        assertThat(only(query().device(new Named("laptop", ""))).count()).isEqualTo(Recorder.DIFFERENT + 5);
        assertThat(page(query().person(new Named("alice", ""))).gaps()).isEmpty();
        HistoryPage bobs = page(query().device(new Named("bob", "")));
        assertThat(bobs.records()).hasSize(Recorder.DIFFERENT).allSatisfy(record -> {
            assertThat(record.service()).isEqualTo(Named.NONE);
            assertThat(record.detail()).hasSizeLessThanOrEqualTo(300);
        });
        assertThat(bobs.gaps()).extracting(Gap::cause, Gap::lost).containsExactly(tuple(Cause.RATE_LIMIT, 5L));
        assertThat(history.status().orElseThrow().lost()).isEqualTo(5);

        pass(Duration.ofMinutes(1));
        refuse("bob", "db", "again");
        assertThat(only(query().since(now)).detail()).isEqualTo("again");
    }

    @Test
    void whatOthersDoInAnIdentitysNameDoesNotUseItsAllowance() {
        for (int i = 0; i < 2 * Recorder.DIFFERENT; i++) {
            events.publish(login(false, "10.0.0." + i + ":1"));
            events.publish(alert("dial refused: posture checks failed: " + i));
        }
        events.publish(alert("dial refused: service has no terminators"));
        events.publish(login(true, "10.1.1.1:1"));
        events.publish(login(true, "10.1.1.1:2"));
        refuse("bob", "db", "no");

        assertThat(records(query().kinds(Set.of(Kind.LOGIN)).results(Set.of(Result.OK))))
                .extracting(HistoryRecord::detail, HistoryRecord::count)
                .containsExactly(tuple("password from 10.1.1.1", 2));
        assertThat(records(query().kinds(Set.of(Kind.CONNECTION))))
                .extracting(HistoryRecord::detail)
                .containsExactly("no", "posture checks failed (reported by router r1)");
    }

    @Test
    void whoeverFillsTheHistoryPushesOutOnlyTheirOwnRecords() throws IOException {
        restart(SMALL);
        open(FIRST, "laptop", "db");
        open("still open", "bob", "db");
        for (int i = 0; i < 5000; i++) {
            pass(Duration.ofSeconds(1));
            String id = UUID.randomUUID().toString();
            open(id, "bob", "web");
            close(id, "bob", "web");
        }
        // The size is that of the last commit, and a query does not wait long for one.
        await().until(() ->
                records(query().limit(1)).stream().anyMatch(last -> last.at().equals(now)));

        await().until(() -> history.status().orElseThrow().bytes() <= SMALL);
        HistoryPage alices = page(query().person(new Named("alice", "")).since(START));
        assertThat(alices.records()).extracting(HistoryRecord::connectionId).containsExactly(FIRST);
        assertThat(alices.gaps()).extracting(Gap::cause).doesNotContain(Cause.SIZE_LIMIT);
        HistoryPage bobs = page(query().device(new Named("bob", "")).since(START.plusSeconds(1)));
        assertThat(bobs.records().get(0).at()).isEqualTo(now);
        assertThat(ids(query().connections(List.of("still open")))).hasSize(1);
        assertThat(bobs.gaps()).singleElement().satisfies(gap -> {
            assertThat(gap.cause()).isEqualTo(Cause.SIZE_LIMIT);
            assertThat(gap.lost()).isBetween(3000L, 4500L);
        });
        stop();
        assertThat(Files.size(folder.resolve(HistoryFile.NAME))).isLessThanOrEqualTo(SMALL);
    }

    @Test
    void oldRecordsGoWithTheirNamesAndGaps() throws Exception {
        open("old", "laptop", "db");
        close("old", "laptop", "db");
        restartAfterARunWithoutHistory();
        pass(Duration.ofDays(2));
        open("young", "bob", "db");
        pass(Duration.ofDays(29));
        restartAfterARunWithoutHistory();

        assertThat(only(query()).service().id()).isEqualTo("db");
        assertThat(page(query()).gaps()).hasSize(1);
        try (Sql sql = new Sql(folder.resolve(HistoryFile.NAME), true)) {
            assertThat(sql.rows("SELECT ref FROM names", row -> row.getString(1)))
                    .contains("bob")
                    .doesNotContain("alice", "laptop");
        }
    }

    @Test
    void aStopLosesNothingAndARunWithoutTheHistoryIsAGap() {
        open(FIRST, "bob", "db");
        stop();
        new OffMark(folder).set();
        pass(Duration.ofHours(1));
        start(HistorySettings.DEFAULT_SIZE);

        assertThat(ids(query())).containsExactly(FIRST);
        assertThat(page(query()).gaps()).containsExactly(new Gap(START, now, Cause.STOPPED, Named.NONE, 0));
        assertThat(page(query().since(now.plusSeconds(1))).gaps()).isEmpty();
    }

    @Test
    void commitsWithoutBeingAskedSoThatACrashLeavesTheRecordsAndAGap() throws IOException {
        page(query());
        open(FIRST, "bob", "db");
        Path file = folder.resolve(HistoryFile.NAME);
        await().until(() -> !HistoryReader.answer(file, query().build(), List.of(), () -> false)
                .records()
                .isEmpty());
        Path crashed = Files.createDirectory(temp.resolve("crashed"));
        for (String name : List.of(HistoryFile.NAME, HistoryFile.NAME + "-wal")) {
            Files.copy(folder.resolve(name), crashed.resolve(name));
        }
        folder = crashed;
        pass(Duration.ofMinutes(5));
        restart(HistorySettings.DEFAULT_SIZE);

        assertThat(ids(query())).containsExactly(FIRST);
        assertThat(page(query()).gaps()).containsExactly(new Gap(START, now, Cause.CRASHED, Named.NONE, 0));
    }

    @Test
    void aHangingDiskDelaysNoDialAndAFloodMeanwhileCrowdsOutNobody() {
        page(query());
        freeSpace = new CompletableFuture<>();
        open("first", "bob", "web");
        await().until(() -> freeSpace.getNumberOfDependents() > 0);
        for (int i = 0; i < Backlog.CAPACITY + 1; i++) {
            refuse("bob", "db", "no");
        }
        open(FIRST, "laptop", "db");
        freeSpace.complete(Long.MAX_VALUE);

        await().untilAsserted(() -> assertThat(page(query()).gaps())
                .extracting(Gap::cause, Gap::lost)
                .containsExactly(tuple(Cause.OVERLOAD, Backlog.CAPACITY / 2 + 1L)));
        assertThat(ids(query().device(new Named("laptop", "")))).containsExactly(FIRST);
    }

    @Test
    void aQueryBeforeTheFirstCommitSaysToTryAgain() {
        stop();
        folder = temp.resolve("new");
        freeSpace = new CompletableFuture<>();
        longestQuery = Duration.ofMillis(100);
        start(HistorySettings.DEFAULT_SIZE);
        try {
            await().until(() -> freeSpace.getNumberOfDependents() > 0);

            assertThatThrownBy(() -> page(query()))
                    .hasCauseInstanceOf(History.Unavailable.class)
                    .hasMessageEndingWith("is still being created; try again");
        } finally {
            freeSpace.complete(Long.MAX_VALUE);
        }
        await().ignoreExceptions().until(() -> records(query()).isEmpty());
    }

    @Test
    void leavesTheLastDiskSpaceToTheRaftLogAndGoesOnLater() {
        page(query());
        freeSpace = CompletableFuture.completedFuture(HistoryWriter.LEAVE_FREE - 1);
        open("lost", "bob", "db");
        assertThat(page(query()).gaps()).extracting(Gap::cause).containsExactly(Cause.WRITE_FAILED);
        assertThat(history.status().orElseThrow().problem().orElseThrow()).contains("free up space");

        freeSpace = CompletableFuture.completedFuture(Long.MAX_VALUE);
        open("kept", "bob", "db");
        assertThat(ids(query())).containsExactly("kept");
        assertThat(history.status().orElseThrow().problem()).isEmpty();
        restart(HistorySettings.DEFAULT_SIZE);
        assertThat(page(query()).gaps()).extracting(Gap::cause).contains(Cause.WRITE_FAILED);
    }

    @Test
    void aDamagedFileIsSetAsideAndANewOneBeginsWithAGap() throws IOException {
        stop();
        Files.writeString(folder.resolve(HistoryFile.NAME), "garbage ".repeat(1000));
        start(HistorySettings.DEFAULT_SIZE);
        open(FIRST, "bob", "db");

        assertThat(ids(query())).containsExactly(FIRST);
        assertThat(page(query()).gaps()).extracting(Gap::cause).containsExactly(Cause.DAMAGED);
        assertThat(folder.resolve("damaged.db")).content().startsWith("garbage");
    }

    @Test
    void aFileOfANewerReleaseIsLeftAlone() throws Exception {
        stop();
        Path file = folder.resolve(HistoryFile.NAME);
        try (Sql sql = new Sql(file, false)) {
            sql.script("PRAGMA user_version = 1000");
        }
        byte[] before = Files.readAllBytes(file);
        start(HistorySettings.DEFAULT_SIZE);
        open(FIRST, "bob", "db");

        assertThat(page(query()).gaps()).extracting(Gap::cause).contains(Cause.WRITE_FAILED);
        assertThat(history.status().orElseThrow().problem().orElseThrow()).contains("a newer release wrote it");
        stop();
        assertThat(file).hasBinaryContent(before);
    }

    @Test
    void aFileThatCannotBeOpenedMakesQueriesSayWhy() throws IOException {
        folder = Files.createFile(temp.resolve("no folder"));
        restart(HistorySettings.DEFAULT_SIZE);
        open(FIRST, "bob", "db");

        assertThatThrownBy(() -> page(query()))
                .hasCauseInstanceOf(History.Unavailable.class)
                .hasMessageContaining("no folder");
    }

    @Test
    void anAdministratorsChangeNamesTheFieldsButNoValue() {
        Entity before = Samples.enrollment("e1", "bob", "old-secret");
        Entity after = Samples.enrollment("e1", "bob", "new-secret");
        events.publish(change("POST /edge/management/v1/enrollments/e1/refresh", true, before, after));
        events.publish(change("POST /edge/management/v1/enrollments/e1/refresh", false, before, after));
        events.publish(change("POST /edge/client/v1/enroll", true, before, after));

        HistoryRecord record = only(query());
        assertThat(record.device()).isEqualTo(new Named("root", "Root"));
        assertThat(record.detail())
                .startsWith("updated enrollment 'e1' of 'bob': token")
                .doesNotContain("secret");
    }

    @Test
    void grantsAndDecisionsAreInTheHistoryOfTheirPersonAndService() {
        AccessRequest denied = new AccessRequest(
                new AccessRequestId("q1"),
                Samples.META,
                new IdentityId("laptop"),
                ALICE.id(),
                true,
                GRANT.serviceId(),
                7200,
                "incident",
                THEN,
                AccessRequest.Status.DENIED,
                new AccessRequest.Decision(null, "", new IdentityId("bob"), "bob", "not today"));
        events.publish(new AccessRequestEvent(now, "denied", denied, "a", "laptop", "db", Proposal.Author.CONTROLLER));
        events.publish(new GrantEvent(now, "expired", GRANT, "a", "db", Grants.EXPIRY));

        assertThat(records(query().person(new Named("alice", "")).service(new Named("db", ""))))
                .extracting(HistoryRecord::kind, HistoryRecord::result, HistoryRecord::detail)
                .containsExactly(
                        tuple(Kind.GRANT, Result.OK, "expired"),
                        tuple(Kind.REQUEST, Result.REFUSED, "denied by bob (request q1, for 2h): not today"));
        assertThat(only(query().device(new Named("bob", ""))).detail()).startsWith("denied by bob");
    }

    @Test
    void aDialHasTheDestinationThatItsHostDialsAndCanBeFoundByIt() {
        subnet();
        dial("c1", "laptop", "\"dst_ip\":\"10.1.0.5\",\"dst_port\":\"443\"");
        dial("c2", "bob", "\"dst_hostname\":\"NAS.corp\",\"dst_ip\":\"10.1.0.6\",\"dst_port\":\"80\"");
        dial("c3", "bob", "\"dst_ip\":\"10.2.0.7\",\"dst_port\":\"80\"");
        dial("c4", "bob", "\"dst_ip\":\"::ffff:10.1.1.0\",\"dst_port\":\"+80\"");

        assertThat(destinations(query()))
                .containsExactly("10.1.1.0:80", "192.168.0.7:80", "nas.corp:80", "10.1.0.5:443");
        assertThat(destinations(query().destination("10.1.0.0/24"))).containsExactly("10.1.0.5:443");
        assertThat(destinations(query().destination("0.0.0.0/0:80"))).containsExactly("10.1.1.0:80", "192.168.0.7:80");
        assertThat(destinations(query().destination("*.corp").device(new Named("bob", ""))))
                .containsExactly("nas.corp:80");
        assertThat(destinations(query().destination("udp:10.1.0.5"))).isEmpty();
    }

    @Test
    void aConnectionForDnsQueriesIsNeitherAUsedDestinationNorAnUnknownOne() {
        subnet();
        dial("c1", "laptop", "\"connType\":\"resolver\"");

        assertThat(destinations(query())).containsExactly("udp:resolver:0");
        assertThat(used().destinations()).isEmpty();
        assertThat(used().unknown()).isZero();
    }

    @Test
    @Tag("long")
    void aScanGetsABoundedNumberOfRecordsAndLeavesThoseOfOthers() {
        subnet();
        dial("own", "laptop", "\"dst_ip\":\"10.1.0.5\",\"dst_port\":\"443\"");
        for (int i = 0; i < 1 << 16; i++) {
            dial("c" + i, "bob", "\"dst_ip\":\"10.1." + (i >> 8) + "." + (i & 255) + "\",\"dst_port\":\"22\"");
            if (i % 512 == 0) {
                records(query().limit(1));
            }
        }
        int recorded = Recorder.SINGLE_CONNECTIONS + Recorder.DESTINATIONS;

        assertThat(records(query().device(new Named("bob", ""))))
                .hasSize(recorded + 1)
                .first()
                .extracting(HistoryRecord::destination, HistoryRecord::count)
                .containsExactly(null, (1 << 16) - recorded);
        assertThat(destinations(query().person(new Named("alice", "")))).containsExactly("10.1.0.5:443");
        assertThat(used().destinations()).hasSize(recorded + 1);
        assertThat(used().unknown()).isEqualTo((1 << 16) - recorded);
    }

    @Test
    void theSumsOfDestinationsFollowTheirRecordsAndTheStoredPeriod() {
        subnet();
        commit(HistoryPeriods.set(60, model.view(), now).toArray(Change[]::new));
        for (int i = 0; i < Recorder.SINGLE_CONNECTIONS + 5; i++) {
            dial("c" + i, "bob", "\"dst_ip\":\"10.1.0.5\",\"dst_port\":\"443\"");
            close("c" + i, "bob", "office");
        }
        pass(Duration.ofDays(59));
        history.removeOld();
        assertThat(used().destinations())
                .singleElement()
                .extracting(RecordedDestinations.OfDestination::counts)
                .isEqualTo(List.of(Recorder.SINGLE_CONNECTIONS + 5L));

        pass(Duration.ofDays(2));
        history.removeOld();
        assertThat(used()).isEqualTo(new RecordedDestinations(List.of(), List.of(), false, 0));
    }

    private void subnet() {
        ObjectNode host = Target.parse("10.0.0.0/8").hostConfig();
        host.withArrayProperty("allowedAddresses").add("*.corp");
        host.putArray("forwardAddressTranslations")
                .addObject()
                .put("from", "10.2.0.0")
                .put("to", "192.168.0.0")
                .put("prefixLength", 24);
        commit(
                put(
                        Configs.TYPE,
                        new Config(new ConfigId("host"), Samples.META, "host", new ConfigTypeId("NH5p4FpGR"), host)),
                put(Samples.service("office", "office", List.of(new ConfigId("host")))));
    }

    private void dial(String id, String dialer, String fields) {
        events.publish(circuit("created", id, dialer, "office")
                .withAppData(("{\"dst_protocol\":\"tcp\"," + fields + "}").getBytes(StandardCharsets.UTF_8)));
    }

    private List<String> destinations(HistoryQueryBuilder query) {
        return records(query).stream()
                .map(record -> String.valueOf(record.destination()))
                .toList();
    }

    private RecordedDestinations used() {
        return history.destinations(new RecordedDestinations.Query("office", Instant.EPOCH, 1000))
                .toCompletableFuture()
                .join();
    }

    private void start(long maxSize) {
        history = RecordedHistory.start(
                new HistorySettings(true, folder, HistorySettings.DEFAULT_AGE, maxSize),
                events,
                model::view,
                () -> now,
                _ -> freeSpace.join(),
                longestQuery);
    }

    private void restart(long maxSize) {
        stop();
        start(maxSize);
    }

    private void pass(Duration time) {
        now = now.plus(time);
    }

    private void commit(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }

    private void open(String id, String dialer, String service, String... tag) {
        events.publish(circuit("created", id, dialer, service, tag));
    }

    private void close(String id, String dialer, String service, String... tag) {
        events.publish(circuit("deleted", id, dialer, service, tag));
    }

    @Test
    void aFailedDialHasTheWordsOfItsHost() {
        String wrapped = "failed to establish connection with terminator address t1. error: (no proof (none)\nok)";
        for (CircuitFailure failure : List.of(
                new CircuitFailure(CircuitFailure.Cause.ROUTER_ERR_GENERIC, wrapped),
                new CircuitFailure(CircuitFailure.Cause.ROUTER_ERR_CONN_REFUSED, "cannot connect to db:5432"),
                new CircuitFailure(CircuitFailure.Cause.NO_PATH, "between r1 and r2"))) {
            events.publish(new CircuitEvent(
                    now,
                    "failed",
                    "c1",
                    "session",
                    "db",
                    null,
                    List.of(),
                    List.of(),
                    failure.cause().name(),
                    null,
                    Map.of("clientId", "laptop"),
                    null,
                    false,
                    failure.reason()));
        }

        assertThat(records(query()))
                .map(HistoryRecord::detail)
                .containsExactlyInAnyOrder("no proof (none)?ok", "conn refused: cannot connect to db:5432", "no path");
    }

    private CircuitEvent circuit(String what, String id, String dialer, String service, String... tag) {
        Map<String, String> tags = new HashMap<>(Map.of("clientId", dialer, "hostId", "server"));
        if (tag.length > 0) {
            tags.put(tag[0], tag[1]);
        }
        return new CircuitEvent(
                now,
                what,
                id,
                "session",
                "instance@" + service,
                "t1",
                List.of(new RouterId("r1"), new RouterId("stolen")),
                List.of(),
                what.equals("failed") ? "NO_PATH" : null,
                null,
                tags,
                new CircuitEvent.Route("a", "b", CircuitSockets.UNKNOWN, null, Duration.ofSeconds(7)),
                false);
    }

    private void direct(String router, String end, String circuit, String dialer, long sent, long received) {
        Map<String, Long> bytes = Map.of("direct." + end + ".rx", sent, "direct." + end + ".tx", received);
        events.publish(new UsageEvent(
                now,
                router,
                0,
                Duration.ofMinutes(1),
                List.of(new UsageEvent.Circuit(circuit, Map.of("clientId", dialer), bytes))));
    }

    @Test
    void directBytesCountOnceAndNeitherEndCanHideThem() {
        open(FIRST, "laptop", "db");
        events.publish(usage("r1", FIRST, 1, 2));
        direct("r1", "ingress", FIRST, "laptop", 100, 0);
        direct("r2", "egress", FIRST, "laptop", 5000, 60);
        open("second", "laptop", "db", "resumes", FIRST);
        direct("r2", "egress", "second", "laptop", 1000, 40);
        // Neither another router's word about the client counts, nor a report about another client.
        direct("r2", "ingress", FIRST, "laptop", 1 << 20, 0);
        direct("r2", "egress", FIRST, "bob", 1 << 20, 0);
        direct("r2", "egress", FIRST, "laptop", -1, Long.MIN_VALUE);

        assertThat(only(query()))
                .extracting(r -> r.sent(), r -> r.received(), r -> r.direct())
                .containsExactly(101L, 6002L, 6100L);
    }

    @Test
    void aSharedRecordHasTheDirectBytesOfItsConnections() {
        IntStream.range(0, Recorder.SINGLE_CONNECTIONS + 2).forEach(i -> open("c" + i, "bob", "web"));
        for (int i = Recorder.SINGLE_CONNECTIONS; i < Recorder.SINGLE_CONNECTIONS + 2; i++) {
            direct("r1", "ingress", "c" + i, "bob", 10, 0);
            direct("r2", "egress", "c" + i, "bob", 700, 10);
        }

        assertThat(only(query().limit(1)))
                .extracting(r -> r.sent(), r -> r.received(), r -> r.direct())
                .containsExactly(20L, 1400L, 1420L);
    }

    private UsageEvent usage(String router, String circuit, long sent, long received) {
        Map<String, Long> bytes = Map.of("ingress.rx", sent, "ingress.tx", received, "egress.tx", 77L);
        return new UsageEvent(
                now, router, 0, Duration.ofMinutes(1), List.of(new UsageEvent.Circuit(circuit, Map.of(), bytes)));
    }

    private void refuse(String identity, String service, String reason) {
        events.publish(
                new AccessRefused(now, AccessRefused.RequestKind.CIRCUIT, "", "", "DIAL", reason, identity, service));
    }

    private Event login(boolean success, String from) {
        return new AuthenticationEvent(
                now,
                success,
                AuthenticationEvent.Method.PASSWORD,
                new IdentityId("bob"),
                null,
                null,
                from,
                "",
                false,
                null,
                null,
                "");
    }

    private Event alert(String message) {
        return new AlertEvent(
                Instant.EPOCH,
                "router",
                "r1",
                "warning",
                message,
                List.of(),
                Map.of("identity", "bob", "service", "db"));
    }

    private Event change(String call, boolean leads, Entity before, Entity after) {
        return new EntityChangeEvent(
                now,
                "updated",
                "enrollments",
                "e1",
                1,
                new Proposal.Author("identity", "root", "Root", new Proposal.Source("rest", "edge", "", "", call)),
                before,
                after,
                Set.of(),
                new EntityChangeEvent.Origin("", leads));
    }

    private static HistoryQueryBuilder query() {
        return HistoryQueryBuilder.builder();
    }

    private HistoryPage page(HistoryQueryBuilder query) {
        return history.query(query.build()).toCompletableFuture().join();
    }

    private List<HistoryRecord> records(HistoryQueryBuilder query) {
        return page(query).records();
    }

    private List<String> ids(HistoryQueryBuilder query) {
        return records(query).stream().map(HistoryRecord::connectionId).toList();
    }

    private HistoryRecord only(HistoryQueryBuilder query) {
        List<HistoryRecord> records = records(query);
        assertThat(records).hasSize(1);
        return records.get(0);
    }

    private void closeLate(String id, @Nullable Duration endedAgo) {
        CircuitEvent usual = circuit("deleted", id, "bob", "db");
        events.publish(new CircuitEvent(
                now,
                "deleted",
                id,
                usual.clientId(),
                usual.serviceId(),
                "t1",
                usual.nodes(),
                List.of(),
                null,
                null,
                usual.tags(),
                new CircuitEvent.Route("a", "b", CircuitSockets.UNKNOWN, null, Duration.ofSeconds(7), endedAgo),
                false));
    }

    @Test
    void aConnectionEndsWhenItsRouterSaysSoHoweverLateThatArrives() {
        open(FIRST, "bob", "db");
        pass(Duration.ofSeconds(355));
        closeLate(FIRST, Duration.ofSeconds(355 - 87));

        assertThat(only(query()).duration()).isEqualTo(Duration.ofSeconds(87));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCleanupGivesAConnectionNoDuration(boolean startWasRecorded) {
        if (startWasRecorded) {
            open(FIRST, "bob", "db");
        }
        pass(Duration.ofSeconds(355));
        closeLate(FIRST, null);

        assertThat(only(query()).duration()).isNull();
        assertThat(only(query()).endUnknown()).isTrue();
    }

    @Test
    void aCleanRestartLeavesNoGap() {
        open(FIRST, "bob", "db");
        stop();
        pass(Duration.ofMinutes(5));
        start(HistorySettings.DEFAULT_SIZE);

        assertThat(page(query()).gaps()).isEmpty();
    }

    @Test
    void aRestoreAndSomeOfTheRefusedChangesOfAnIdentityAreRecorded() {
        events.publish(new BackupRestored(now));
        for (int i = 0; i <= Recorder.SINGLE_CONNECTIONS; i++) {
            events.publish(new ChangeRefused(now, "bob", "POST /edge/management/v1/services"));
        }

        HistoryPage page = page(query().limit(500));
        assertThat(page.records())
                .filteredOn(record -> record.result() == Result.OK)
                .extracting(HistoryRecord::detail)
                .containsExactly("restored from a backup");
        assertThat(page.records())
                .filteredOn(record -> record.result() == Result.REFUSED)
                .hasSize(Recorder.SINGLE_CONNECTIONS)
                .allMatch(record -> record.kind() == Kind.CHANGE
                        && record.device().id().equals("bob")
                        && record.detail().equals("not permitted: POST /edge/management/v1/services"));
        assertThat(page.gaps()).extracting(Gap::cause).containsExactly(Cause.RATE_LIMIT);
    }

    @Test
    void aLoginThatSshdHasRefusedIsRefused() {
        for (boolean accepted : List.of(false, true)) {
            events.publish(new SshVerdict(
                    now,
                    new IdentityId("bob"),
                    new ServiceId("db"),
                    new IdentityId("laptop"),
                    "root",
                    accepted,
                    "SHA256:key"));
        }

        assertThat(page(query()).records())
                .allMatch(record -> record.kind() == Kind.LOGIN
                        && record.service().id().equals("db")
                        && record.device().id().equals("laptop"))
                .extracting(record -> record.result() + " " + record.detail())
                .containsExactlyInAnyOrder(
                        "REFUSED sshd has refused the login as root, key SHA256:key",
                        "OK sshd has accepted the login as root, key SHA256:key");
    }

    @Test
    void aFailedDialIsNoUseAlsoInTheTableOfAnEarlierRelease() throws SQLException, IOException {
        open(FIRST, "laptop", "db");
        open("second", "bob", "db");
        stop();
        try (Sql sql = new Sql(folder.resolve(HistoryFile.NAME), false)) {
            sql.script("UPDATE records SET result = 2 WHERE kind = 0 AND person IS NULL; DROP TRIGGER use_added;"
                    + " CREATE TRIGGER use_added AFTER INSERT ON records WHEN new.result <> 1 BEGIN SELECT 1; END");
        }
        start(HistorySettings.DEFAULT_SIZE);

        assertThat(uses()).containsExactly("alice db 1 0");
    }

    private void restartAfterARunWithoutHistory() {
        stop();
        new OffMark(folder).set();
        start(HistorySettings.DEFAULT_SIZE);
    }
}
