package io.zitipekko.actors.controller.event.output;

import static io.zitipekko.actors.model.Samples.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.actors.controller.event.EntityChangeEvent;
import io.zitipekko.actors.controller.event.EntityCountEvent;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.access.AccessRefused;
import io.zitipekko.actors.controller.event.access.ApiSessionEvent;
import io.zitipekko.actors.controller.event.access.AuthenticationEvent;
import io.zitipekko.actors.controller.event.access.SdkEvent;
import io.zitipekko.actors.controller.event.access.SessionEvent;
import io.zitipekko.actors.controller.event.fabric.ServiceEvent;
import io.zitipekko.actors.controller.event.fabric.UsageEvent;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Session;
import io.zitipekko.actors.model.id.IdentityId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventOutputTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05.678Z");
    private static final Proposal.Author ADMIN = new Proposal.Author("identity", "a1", "Admin")
            .by(new Proposal.Source(
                    "rest", "edge", "127.0.0.1:1280", "127.0.0.1:5000", "PATCH /edge/management/v1/services/s1"));

    private static final String[] NONE = {};

    @TempDir
    Path folder;

    private final EventBus bus = new EventBus();

    private EventOutput toFile(Path file, long maxBytes, int backups, EventSubscription... wanted) throws IOException {
        return EventOutput.start(
                new EventOutputSettings(
                        "test", List.of(wanted), new EventOutputSettings.LogFile(file, maxBytes, backups)),
                "ctrl1",
                folder,
                bus,
                InstantSource.fixed(NOW),
                () -> true,
                Optional::empty);
    }

    private static EventSubscription all(String type) {
        return new EventSubscription(
                type,
                Set.of(),
                EventSubscription.USAGE_BY_DIRECTION,
                Optional.empty(),
                Optional.empty(),
                false,
                EventSubscription.DEFAULT_INTERVAL);
    }

    private static EntityChangeEvent changed(Entity before, Entity after) {
        return new EntityChangeEvent(
                NOW,
                "updated",
                "identities",
                "i1",
                7,
                ADMIN,
                before,
                after,
                Set.of("identities"),
                new EntityChangeEvent.Origin("", true));
    }

    private static List<JsonNode> lines(Path file) throws IOException {
        List<JsonNode> out = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            out.add(JSON.readTree(line));
        }
        return out;
    }

    @Test
    void serviceSessionsSayWhoKeepsThem() {
        EventJson json = new EventJson("ctrl1");
        Session session = Samples.session("s1", "as1", "i1", "service");

        assertThat(json.line(new SessionEvent(NOW, "created", session, true), "session"))
                .asString(StandardCharsets.UTF_8)
                .contains("\"provider\":\"legacy\"");
        assertThat(json.line(new SessionEvent(NOW, "created", session, false), "session"))
                .asString(StandardCharsets.UTF_8)
                .contains("\"provider\":\"jwt\"");
    }

    @Test
    void writesAChangeWithAuthorSourceAndFields() throws IOException {
        Path file = folder.resolve("audit.log");
        try (EventOutput _ = toFile(file, 1 << 20, 0, all("entityChange"))) {
            bus.publish(changed(identity("i1", "before", NONE), identity("i1", "after", NONE)));
            bus.publish(new SdkEvent(NOW, "sdk-online", new IdentityId("i1")));
        }

        assertThat(lines(file)).singleElement().satisfies(line -> {
            assertThat(line.path("namespace").asText()).isEqualTo("entityChange");
            assertThat(line.path("event_src_id").asText()).isEqualTo("ctrl1");
            assertThat(line.path("timestamp").asText()).isEqualTo("2026-01-02T03:04:05.678Z");
            assertThat(line.path("eventType").asText()).isEqualTo("updated");
            assertThat(line.path("metadata").path("author").path("id").asText()).isEqualTo("a1");
            assertThat(line.path("metadata").path("source").path("remoteAddr").asText())
                    .isEqualTo("127.0.0.1:5000");
            assertThat(line.path("metadata").path("source").path("method").asText())
                    .startsWith("PATCH ");
            assertThat(line.path("initialState").path("name").asText()).isEqualTo("before");
            assertThat(line.path("finalState").path("name").asText()).isEqualTo("after");
            assertThat(line.path("changedFields")).hasSize(1).first().hasToString("\"name\"");
        });
    }

    @Test
    void selectsChangesByOpenZitisNameOfTheKind() throws IOException {
        Path file = folder.resolve("audit.log");
        EdgeRouter router = Samples.router("r1", false);
        try (EventOutput _ = toFile(file, 1 << 20, 0, changesOf("routers"))) {
            bus.publish(changed(identity("i1", "before", NONE), identity("i1", "after", NONE)));
            bus.publish(committed("identities"));
            bus.publish(new EntityChangeEvent(
                    NOW,
                    "updated",
                    "edge-routers",
                    "r1",
                    8,
                    ADMIN,
                    router,
                    router.with().cost(7).build(),
                    Set.of("edge-routers"),
                    new EntityChangeEvent.Origin("", true)));
            bus.publish(committed("edge-routers"));
        }

        List<JsonNode> lines = lines(file);
        assertThat(lines).extracting(line -> line.path("eventType").asText()).containsExactly("updated", "committed");
        assertThat(lines.get(0).path("entityType").asText()).isEqualTo("routers");
        assertThat(lines.get(0).path("finalState").path("tags").isObject()).isTrue();
        assertThat(lines.get(0).path("finalState").path("cost").asInt()).isEqualTo(7);
    }

    @Test
    void severalControllersWriteAChangeOnceUnlessAllAreWanted() throws IOException {
        Path file = folder.resolve("audit.log");
        Path every = folder.resolve("every.log");
        EventSubscription always = new EventSubscription(
                "entityChange",
                Set.of(),
                2,
                Optional.empty(),
                Optional.empty(),
                true,
                EventSubscription.DEFAULT_INTERVAL);
        try (EventOutput _ = toFile(file, 1 << 20, 0, all("entityChange"));
                EventOutput all = toFile(every, 1 << 20, 0, always)) {
            for (boolean leads : new boolean[] {true, false, false}) {
                bus.publish(new EntityChangeEvent(
                        NOW,
                        "created",
                        "identities",
                        "i1",
                        7,
                        ADMIN,
                        null,
                        identity("i1"),
                        Set.of("identities"),
                        new EntityChangeEvent.Origin("v1", leads)));
            }
        }

        assertThat(lines(file)).singleElement().satisfies(line -> {
            assertThat(line.path("metadata").path("raft_index").asLong()).isEqualTo(7);
            assertThat(line.path("metadata").path("version").asText()).isEqualTo("v1");
        });
        assertThat(lines(every)).hasSize(3);
    }

    @Test
    void countsOfEntitiesAndDialsHaveTheirFormerNames() throws IOException {
        Path file = folder.resolve("counts.log");
        try (EventOutput _ = toFile(file, 1 << 20, 0, all("edge.entityCounts"), all("services"))) {
            for (Duration every : List.of(EventSubscription.DEFAULT_INTERVAL, Duration.ofSeconds(1))) {
                bus.publish(new EntityCountEvent(NOW, every, true, Map.of("services", 3)));
                bus.publish(new EntityCountEvent(NOW, every, false, Map.of("services", 3)));
            }
            bus.publish(new ServiceEvent(NOW, "service.dial.success", "s1", "t1", 2, NOW, Duration.ofMinutes(1)));
        }

        List<JsonNode> lines = lines(file);
        assertThat(lines)
                .extracting(line -> line.path("namespace").asText())
                .containsExactly("edge.entityCounts", "service.events");
        assertThat(lines.get(0).path("counts").path("services").asInt()).isEqualTo(3);
    }

    private static EventSubscription changesOf(String kind) {
        return new EventSubscription(
                "entityChange",
                Set.of(kind),
                EventSubscription.USAGE_BY_DIRECTION,
                Optional.empty(),
                Optional.empty(),
                false,
                EventSubscription.DEFAULT_INTERVAL);
    }

    private static EntityChangeEvent committed(String kind) {
        return new EntityChangeEvent(
                NOW, "committed", "", "", 7, ADMIN, null, null, Set.of(kind), new EntityChangeEvent.Origin("", true));
    }

    @Test
    void writesRefusalsUnderTheRequestedName() throws IOException {
        Path file = folder.resolve("audit.log");
        try (EventOutput _ = toFile(
                file,
                1 << 20,
                0,
                new EventSubscription(
                        "edge.authentications",
                        Set.of("fail"),
                        EventSubscription.USAGE_BY_DIRECTION,
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        EventSubscription.DEFAULT_INTERVAL),
                all("accessRefused"))) {
            bus.publish(new AuthenticationEvent(
                    NOW,
                    true,
                    AuthenticationEvent.Method.PASSWORD,
                    null,
                    null,
                    null,
                    "127.0.0.1",
                    "",
                    false,
                    null,
                    null,
                    ""));
            bus.publish(new AuthenticationEvent(
                    NOW,
                    false,
                    AuthenticationEvent.Method.CERTIFICATE,
                    new IdentityId("i1"),
                    null,
                    null,
                    "127.0.0.1",
                    "disabled",
                    false,
                    null,
                    null,
                    ""));
            bus.publish(new AccessRefused(
                    NOW,
                    AccessRefused.RequestKind.CONTROL,
                    "router r1",
                    "127.0.0.1:1",
                    "control connection",
                    "no such router"));
        }

        List<JsonNode> lines = lines(file);
        assertThat(lines).hasSize(2);
        assertThat(lines.get(0).path("namespace").asText()).isEqualTo("authentication");
        assertThat(lines.get(0).path("event_type").asText()).isEqualTo("fail");
        assertThat(lines.get(0).path("identity_id").asText()).isEqualTo("i1");
        assertThat(lines.get(0).path("reason").asText()).isEqualTo("disabled");
        assertThat(lines.get(1).path("event_type").asText()).isEqualTo("control");
        assertThat(lines.get(1).path("remote_address").asText()).isEqualTo("127.0.0.1:1");
    }

    @Test
    void writesNoSecretOfAnyEntity() {
        EventJson json = new EventJson("ctrl1");
        String written = Stream.of(
                        Samples.password("a2", "i1", "joe"),
                        Samples.enrollment("e1", "i1", "TOP-SECRET-TOKEN"),
                        Samples.terminator("t1", "s1", "r1"),
                        Samples.mfa("m1", "i1"),
                        Samples.fleet("f1"),
                        identity("i1", "a"))
                .map(entity -> new String(
                        json.line(
                                new EntityChangeEvent(
                                        NOW,
                                        "created",
                                        "x",
                                        "x",
                                        1,
                                        ADMIN,
                                        null,
                                        entity,
                                        Set.of("x"),
                                        new EntityChangeEvent.Origin("", true)),
                                "entityChange"),
                        StandardCharsets.UTF_8))
                .reduce("", String::concat);
        String session = new String(
                json.line(
                        new ApiSessionEvent(
                                NOW, "created", Samples.apiSession("as1", "i1", "a1"), Proposal.Author.CONTROLLER),
                        "apiSession"),
                StandardCharsets.UTF_8);

        assertThat(written)
                .contains("\"username\":\"joe\"")
                .doesNotContain(
                        "TOP-SECRET-TOKEN",
                        "\"jwt\"",
                        "\"hash\"",
                        "\"salt\"",
                        "\"token\"",
                        "instanceSecret",
                        "\"secret\"",
                        "recoveryCodes");
        assertThat(session)
                .contains("\"identity_id\":\"i1\"")
                .doesNotContain(Samples.apiSession("as1", "i1", "a1").token());
    }

    @Test
    void publishersNeverWaitAndDroppedEventsAreReported() {
        CountDownLatch stuck = new CountDownLatch(1);
        List<String> written = new CopyOnWriteArrayList<>();
        EventLines slow = new EventLines() {
            @Override
            public void write(byte[] line) throws IOException {
                try {
                    stuck.await();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
                written.add(new String(line, StandardCharsets.UTF_8));
            }

            @Override
            public void close() {}
        };
        EventOutputSettings settings =
                new EventOutputSettings("test", List.of(all("sdk")), new EventOutputSettings.StandardOutput());
        try (EventOutput output =
                new EventOutput(settings, "ctrl1", bus, InstantSource.fixed(NOW), slow, 4, _ -> true)) {
            for (int i = 0; i < 100; i++) {
                bus.publish(new SdkEvent(NOW, "sdk-online", new IdentityId("i" + i)));
            }
            assertThat(output.dropped()).isBetween(95L, 96L);

            stuck.countDown();

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> written.stream().anyMatch(line -> line.contains("events.dropped")));
            assertThat(output.dropped()).isZero();
        }
        assertThat(written.stream().filter(line -> line.contains("\"sdk\"")).count())
                .isBetween(4L, 5L);
    }

    @Test
    void longEventsThatWaitAreDroppedBeforeTheyFillTheHeap() {
        CountDownLatch stuck = new CountDownLatch(1);
        EventLines slow = new EventLines() {
            @Override
            public void write(byte[] line) throws IOException {
                try {
                    stuck.await();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            }

            @Override
            public void close() {}
        };
        int circuits = (int) (Runtime.getRuntime().maxMemory() / 32 / 400);
        UsageEvent usage = new UsageEvent(
                NOW,
                "r1",
                0,
                Duration.ofMinutes(1),
                Collections.nCopies(circuits, new UsageEvent.Circuit("c1", Map.of(), Map.of())));
        EventOutputSettings settings =
                new EventOutputSettings("test", List.of(all("usage")), new EventOutputSettings.StandardOutput());

        try (EventOutput output =
                new EventOutput(settings, "ctrl1", bus, InstantSource.fixed(NOW), slow, 100, _ -> true)) {
            for (int i = 0; i < 10; i++) {
                bus.publish(usage);
            }
            assertThat(output.dropped()).isEqualTo(9);
            stuck.countDown();
        }
    }

    @Test
    void renamesAFullFileAndDeletesTheOldest() throws IOException {
        Path file = folder.resolve("audit.log");
        Files.writeString(folder.resolve("audit-other.log"), "not ours");
        try (EventOutput _ = toFile(file, 400, 2, all("sdk"))) {
            for (int i = 0; i < 30; i++) {
                bus.publish(new SdkEvent(NOW, "sdk-online", new IdentityId("i" + i)));
            }
        }

        List<String> names;
        try (Stream<Path> files = Files.list(folder)) {
            names = files.map(f -> f.getFileName().toString()).sorted().toList();
        }
        assertThat(names).hasSize(4).contains("audit.log", "audit-other.log");
        assertThat(names)
                .filteredOn(n -> n.startsWith("audit-2026-01-02T03-04-05.678"))
                .hasSize(2);
        assertThat(Files.size(file)).isLessThanOrEqualTo(400);
        List<JsonNode> last = lines(file);
        assertThat(last.get(last.size() - 1).path("identity_id").asText()).isEqualTo("i29");
    }

    private static byte[] written(int number) {
        return ("{\"number\":" + number + "}").getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void aFileThatSomebodyDeletedBeginsAnew() throws IOException {
        Path file = folder.resolve("audit.log");
        try (RotatingFile lines =
                new RotatingFile(new EventOutputSettings.LogFile(file, 100, 1), InstantSource.fixed(NOW))) {
            lines.write(written(0));
            Files.delete(file);

            for (int i = 1; i < 20; i++) {
                lines.write(written(i));
            }
        }

        List<JsonNode> last = lines(file);
        assertThat(last.get(last.size() - 1).path("number").asInt()).isEqualTo(19);
    }

    @Test
    void goesOnInTheNewFileAfterLogrotate() throws IOException {
        Path file = folder.resolve("audit.log");
        Path old = folder.resolve("audit.log.1");
        AtomicReference<Instant> now = new AtomicReference<>(NOW);
        try (RotatingFile lines = new RotatingFile(new EventOutputSettings.LogFile(file, 1000, 1), now::get)) {
            lines.write(written(1));
            Files.move(file, old);
            Files.createFile(file);
            now.set(NOW.plusSeconds(1));
            lines.write(written(2));
            assertThat(file).hasContent("{\"number\":2}\n");

            Files.delete(file);
            now.set(NOW.plusSeconds(2));
            lines.write(written(3));
            now.set(NOW.plusSeconds(3));
            lines.write(written(4));
        }

        assertThat(old).hasContent("{\"number\":1}\n");
        assertThat(file).hasContent("{\"number\":3}\n{\"number\":4}\n");
    }

    @Test
    void anEventAfterAPartOfALineHasItsOwnLine() throws IOException {
        Path file = folder.resolve("audit.log");
        Files.writeString(file, "{\"half");
        for (int i = 1; i < 3; i++) {
            try (RotatingFile lines =
                    new RotatingFile(new EventOutputSettings.LogFile(file, 1000, 1), InstantSource.fixed(NOW))) {
                lines.write(written(i));
            }
        }

        assertThat(file).hasContent("{\"half\n{\"number\":1}\n{\"number\":2}\n");
    }

    @Test
    void oneFailureOfStandardOutputDropsOneEvent() {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        AtomicInteger failures = new AtomicInteger(1);
        OutputStream fullForAMoment = new OutputStream() {
            @Override
            public void write(int one) {
                throw new UnsupportedOperationException("lines are written whole");
            }

            @Override
            public void write(byte[] bytes) throws IOException {
                if (failures.getAndDecrement() > 0) {
                    throw new IOException("No space left on device");
                }
                written.write(bytes);
            }
        };
        EventOutputSettings settings =
                new EventOutputSettings("test", List.of(all("sdk")), new EventOutputSettings.StandardOutput());
        try (EventOutput _ = new EventOutput(
                settings,
                "ctrl1",
                bus,
                InstantSource.fixed(NOW),
                new EventOutput.StreamLines(fullForAMoment),
                100,
                _ -> true)) {
            for (int i = 0; i < 3; i++) {
                bus.publish(new SdkEvent(NOW, "sdk-online", new IdentityId("i" + i)));
            }
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> written.toString(StandardCharsets.UTF_8).contains("i2"));
        }

        assertThat(written.toString(StandardCharsets.UTF_8).lines())
                .filteredOn(line -> line.contains("events.dropped"))
                .hasSize(1);
        assertThat(written.toString(StandardCharsets.UTF_8)).contains("i1").doesNotContain("i0");
    }

    @Test
    void aNewFileHasTheModeOfTheFullOne() throws IOException {
        Path file = folder.resolve("audit.log");
        Set<PosixFilePermission> mode = PosixFilePermissions.fromString("rw-r-xr-x");
        Files.createFile(file);
        Files.setPosixFilePermissions(file, mode);

        try (EventOutput _ = toFile(file, 200, 0, all("sdk"))) {
            for (int i = 0; i < 3; i++) {
                bus.publish(new SdkEvent(NOW, "sdk-online", new IdentityId("i" + i)));
            }
        }

        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).hasSizeGreaterThan(1);
        }
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(mode);
    }

    @Test
    void failsAtTheStartIfAFileCannotBeOpened() {
        assertThatThrownBy(() -> toFile(folder.resolve("no/such/folder/audit.log"), 1000, 0, all("sdk")))
                .isInstanceOf(NoSuchFileException.class);
    }
}
