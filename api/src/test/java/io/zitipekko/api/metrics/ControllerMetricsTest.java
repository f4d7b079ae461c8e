package io.zitipekko.api.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.access.WebRequest;
import io.zitipekko.actors.controller.event.fabric.CircuitEvent;
import io.zitipekko.actors.controller.event.fabric.UsageCopy;
import io.zitipekko.actors.controller.event.fabric.UsageEvent;
import io.zitipekko.actors.controller.history.History;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.EdgeRouterBuilder;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServiceBuilder;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.api.management.StubFabric;
import io.zitipekko.bodies.HealthBody;
import io.zitipekko.transport.identity.Fingerprint;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Each measurement that wakes somebody at night tells of a fault. */
class ControllerMetricsTest {
    private static final HealthBody HEALTH =
            new HealthBody(section(0), section(1), section(2), section(3), section(4), section(5));

    private static HealthBody.Section section(int unhealthy) {
        return new HealthBody.Section(9, unhealthy, List.of());
    }

    private final WithoutLeader model = new WithoutLeader(InMemoryModel.create());

    private String scrape(Event... happened) {
        EventBus events = new EventBus();
        ControllerSettings settings = ControllerSettings.of("ctrl-1", () -> null, "test", null, null, null, null);
        try (ControllerMetrics metrics = ControllerMetrics.start(
                new ControllerContext(
                        settings,
                        model,
                        ControllerCluster.alone("ctrl-1"),
                        new StubFabric(model),
                        null,
                        null,
                        events,
                        History.OFF,
                        Clock.systemUTC()),
                () -> HEALTH,
                () -> Duration.ofDays(90),
                () -> Duration.ofDays(900))) {
            List.of(happened).forEach(events::publish);
            return metrics.scrape(false);
        }
    }

    private void router(String name, boolean enrolled, boolean disabled) {
        EdgeRouter router = EdgeRouterBuilder.builder()
                .id(new RouterId(name))
                .meta(Entity.Meta.created(Instant.EPOCH, Map.of()))
                .name(name)
                .fingerprint(enrolled ? new Fingerprint((disabled ? "b" : "a").repeat(40)) : null)
                .disabled(disabled)
                .build();
        model.propose(new Proposal(
                        List.of(new Change.Put<>(EdgeRouters.TYPE, router, null)), Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    @Test
    void onlyAnEnrolledAndEnabledRouterCanBeOffline() {
        router("lost", true, false);
        router("planned", false, false);
        router("retired", true, true);

        assertThat(scrape().lines().filter(line -> line.startsWith("ziti_router_online{")))
                .singleElement()
                .asString()
                .contains("name=\"lost\"")
                .endsWith(" 0");
    }

    @Test
    void eachKindOfStatusHasItsCount() {
        assertThat(scrape().lines().filter(line -> line.startsWith("ziti_unhealthy{")))
                .hasSameSizeAs(HealthBody.class.getRecordComponents())
                .contains(
                        "ziti_unhealthy{kind=\"controllers\",source_id=\"ctrl-1\"} 0",
                        "ziti_unhealthy{kind=\"routers\",source_id=\"ctrl-1\"} 1",
                        "ziti_unhealthy{kind=\"services\",source_id=\"ctrl-1\"} 2",
                        "ziti_unhealthy{kind=\"certificates\",source_id=\"ctrl-1\"} 3",
                        "ziti_unhealthy{kind=\"webhooks\",source_id=\"ctrl-1\"} 4",
                        "ziti_unhealthy{kind=\"providers\",source_id=\"ctrl-1\"} 5");
    }

    @Test
    void aControllerWithoutALeaderCanStillWriteToItsDisk() {
        assertThat(scrape().lines().filter(line -> line.startsWith("ziti_log_writable{")))
                .singleElement()
                .asString()
                .containsPattern(" 1(\\.0)?$");
    }

    private Service wiki() {
        Service wiki = ServiceBuilder.builder()
                .id(new ServiceId("s1"))
                .meta(Entity.Meta.created(Instant.EPOCH, Map.of()))
                .name("wiki")
                .build();
        model.propose(new Proposal(List.of(new Change.Put<>(Services.TYPE, wiki, null)), Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
        return wiki;
    }

    @Test
    void aFailedDialAndAFailedWebRequestNameTheirService() {
        Service wiki = wiki();

        String text = scrape(new CircuitEvent(
                Instant.EPOCH,
                "failed",
                "c1",
                "alice",
                "east@s1",
                null,
                List.of(),
                List.of(),
                "NO_TERMINATORS",
                null,
                Map.of(),
                null,
                false));

        assertThat(text)
                .containsPattern("ziti_service_dial_failures_total\\{result=\"NO_TERMINATORS\",service=\"wiki\".* 1")
                .containsPattern("ziti_dials_total\\{result=\"NO_TERMINATORS\",source_id=\"ctrl-1\"} 1");
        assertThat(scrape(request(wiki, WebRequest.Cause.TLS), request(wiki, null))
                        .lines()
                        .filter(line -> line.startsWith("ziti_web_failures_total")))
                .singleElement()
                .asString()
                .containsPattern("result=\"tls\",service=\"wiki\".* 1");
    }

    private static WebRequest request(Service app, WebRequest.@Nullable Cause cause) {
        return new WebRequest(
                Instant.EPOCH, Duration.ZERO, "wiki", app, null, "", "GET", "/", 502, 0, 0, false, cause, "");
    }

    @Test
    void servicesBeyondTheLimitShareOneLabelUntilThereIsRoom() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        ServiceMeters meters = new ServiceMeters(registry);

        for (int i = 0; i < ServiceMeters.MAX_SERVICES + 7; i++) {
            meters.dialFailed("service-" + i, "NO_PATH");
        }
        meters.update(Map.of("late", 2L, "later", 3L), _ -> true);

        assertThat(labels(registry)).hasSize(ServiceMeters.MAX_SERVICES + 1);
        assertThat(registry.get("ziti.service.dial.failures")
                        .tag("service", "")
                        .counter()
                        .count())
                .isEqualTo(7);
        assertThat(registry.get("ziti.service.connections")
                        .tag("service", "")
                        .gauge()
                        .value())
                .isEqualTo(5);

        meters.update(Map.of("late", 2L), Set.of("service-1", "late")::contains);

        assertThat(labels(registry)).containsExactlyInAnyOrder("", "service-1", "late");
        assertThat(registry.get("ziti.service.connections")
                        .tag("service", "")
                        .gauge()
                        .value())
                .isZero();
    }

    private static List<String> labels(SimpleMeterRegistry registry) {
        return registry.getMeters().stream()
                .map(meter -> meter.getId().getTag("service"))
                .distinct()
                .toList();
    }

    @Test
    void theBytesOfAServiceCountOnceAndIncludeDirectPaths() {
        wiki();
        UsageEvent usage = new UsageEvent(
                Instant.EPOCH,
                "r1",
                0,
                Duration.ofMinutes(1),
                List.of(
                        new UsageEvent.Circuit(
                                "c1",
                                Map.of("serviceId", "east@s1"),
                                Map.of(
                                        "ingress.rx",
                                        1L,
                                        "ingress.tx",
                                        2L,
                                        "egress.tx",
                                        1L,
                                        "egress.rx",
                                        2L,
                                        "direct.ingress.rx",
                                        10L,
                                        "direct.ingress.tx",
                                        20L,
                                        "direct.egress.tx",
                                        10L)),
                        new UsageEvent.Circuit("c2", Map.of("serviceId", "unknown"), Map.of("ingress.rx", 5L))));

        assertThat(scrape(usage, new UsageCopy(usage))
                        .lines()
                        .filter(line -> line.startsWith("ziti_service_bytes_total")))
                .containsExactlyInAnyOrder(
                        "ziti_service_bytes_total{direction=\"to_host\",service=\"wiki\",source_id=\"ctrl-1\"} 11.0",
                        "ziti_service_bytes_total{direction=\"to_client\",service=\"wiki\",source_id=\"ctrl-1\"} 22.0");
    }

    @Test
    void eachCounterOfLogInsCanGrow() {
        assertThat(scrape())
                .contains("method=\"updb\",result=\"success\"", "method=\"totp\",result=\"fail\"")
                .doesNotContain("method=\"totp\",result=\"success\"");
    }

    private record WithoutLeader(Model store) implements Model {
        @Override
        public ModelView view() {
            return store.view();
        }

        @Override
        public CompletionStage<Commit> propose(Proposal proposal) {
            return store.propose(proposal);
        }

        @Override
        public Subscription subscribe(Consumer<Commit> listener) {
            return store.subscribe(listener);
        }

        @Override
        public Optional<String> fault() {
            return Optional.of("no Raft leader");
        }

        @Override
        public Optional<String> storeFault() {
            return store.storeFault();
        }
    }
}
