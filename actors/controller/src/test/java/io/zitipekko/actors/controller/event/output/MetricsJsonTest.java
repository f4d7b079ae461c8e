package io.zitipekko.actors.controller.event.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.re2j.Pattern;
import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.controller.event.fabric.MetricsEvent;
import io.zitipekko.actors.controller.event.fabric.UsageEvent;
import io.zitipekko.transport.metrics.Metric;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The expected lines have the form that an OpenZiti controller wrote. */
final class MetricsJsonTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05.678Z");
    private static final String BEGIN = "\"event_src_id\":\"ctrl1\",\"timestamp\":\"2026-01-02T03:04:05.678Z\",";

    private static List<String> lines(Event event, EventSubscription wanted) {
        return new EventJson("ctrl1")
                .lines(event, wanted).stream()
                        .map(line -> new String(line, StandardCharsets.UTF_8))
                        .toList();
    }

    private static MetricsEvent metrics(boolean repeated) {
        return new MetricsEvent(
                NOW,
                "m1",
                "r1",
                List.of(
                        new Metric(
                                Metric.Type.METER,
                                "r1",
                                "l1",
                                "link.tx.bytesrate",
                                Map.of("sourceRouterId", "r1"),
                                Map.of("count", 7L, "m1_rate", 1.5)),
                        new Metric(Metric.Type.INT, "r1", "", "edge.connections", Map.of(), Map.of("value", 3L))),
                repeated);
    }

    @Test
    void aReportBecomesOneEventForEachMeasurement() {
        assertThat(lines(
                        metrics(false),
                        new EventSubscription(
                                "metrics",
                                Set.of(),
                                EventSubscription.USAGE_BY_DIRECTION,
                                Optional.empty(),
                                Optional.empty(),
                                false,
                                EventSubscription.DEFAULT_INTERVAL)))
                .containsExactly(
                        "{\"namespace\":\"metrics\"," + BEGIN
                                + "\"metric_type\":\"meter\",\"source_id\":\"r1\",\"source_entity_id\":\"l1\",\"version\":3,"
                                + "\"metric\":\"link.tx.bytesrate\",\"metrics\":{\"count\":7,\"m1_rate\":1.5},"
                                + "\"tags\":{\"sourceRouterId\":\"r1\"},\"source_event_id\":\"m1\"}",
                        "{\"namespace\":\"metrics\"," + BEGIN
                                + "\"metric_type\":\"intValue\",\"source_id\":\"r1\",\"version\":3,"
                                + "\"metric\":\"edge.connections\",\"metrics\":{\"value\":3},\"source_event_id\":\"m1\"}");
    }

    @Test
    void filtersSelectRoutersAndValues() {
        assertThat(lines(metrics(false), filtered("r1", "rate\\.m1")))
                .hasSize(1)
                .allMatch(line -> line.contains("{\"m1_rate\":1.5}"));
        assertThat(lines(metrics(false), filtered("r2", ""))).isEmpty();
    }

    private static EventSubscription filtered(String source, String metric) {
        return new EventSubscription(
                "metrics",
                Set.of(),
                2,
                Optional.of(Pattern.compile(source)),
                Optional.of(Pattern.compile(metric)),
                false,
                EventSubscription.DEFAULT_INTERVAL);
    }

    @Test
    void onlyOneControllerWritesAReport() {
        EventSubscription wanted = new EventSubscription(
                "metrics",
                Set.of(),
                EventSubscription.USAGE_BY_DIRECTION,
                Optional.empty(),
                Optional.empty(),
                false,
                EventSubscription.DEFAULT_INTERVAL);

        assertThat(wanted.wants(metrics(false))).isTrue();
        assertThat(wanted.wants(metrics(true))).isFalse();
    }

    private static final UsageEvent USAGE = new UsageEvent(
            NOW,
            "r1",
            1798044740,
            Duration.ofMinutes(1),
            List.of(new UsageEvent.Circuit(
                    "c1", Map.of("clientId", "alice"), Map.of("ingress.rx", 1000L, "egress.tx", 900L))));

    @Test
    void usageHasAnEventForEachDirectionUnderItsFormerNameToo() {
        String end = ",\"interval_start_utc\":1798044740,\"interval_length\":60,\"tags\":{\"clientId\":\"alice\"}}";

        assertThat(lines(
                        USAGE,
                        new EventSubscription(
                                "fabric.usage",
                                Set.of(),
                                EventSubscription.USAGE_BY_DIRECTION,
                                Optional.empty(),
                                Optional.empty(),
                                false,
                                EventSubscription.DEFAULT_INTERVAL)))
                .containsExactly(
                        "{\"namespace\":\"fabric.usage\"," + BEGIN
                                + "\"version\":2,\"event_type\":\"usage.egress.tx\",\"source_id\":\"r1\",\"circuit_id\":\"c1\","
                                + "\"usage\":900" + end,
                        "{\"namespace\":\"fabric.usage\"," + BEGIN
                                + "\"version\":2,\"event_type\":\"usage.ingress.rx\",\"source_id\":\"r1\",\"circuit_id\":\"c1\","
                                + "\"usage\":1000" + end);
    }

    @Test
    void usageOfVersionThreeHasOneEventForTheCircuit() {
        EventSubscription wanted = new EventSubscription(
                "usage",
                Set.of("ingress.rx"),
                3,
                Optional.empty(),
                Optional.empty(),
                false,
                EventSubscription.DEFAULT_INTERVAL);

        assertThat(wanted.wants(USAGE)).isTrue();
        assertThat(lines(USAGE, wanted))
                .containsExactly(
                        "{\"namespace\":\"usage\"," + BEGIN
                                + "\"version\":3,\"source_id\":\"r1\",\"circuit_id\":\"c1\",\"usage\":{\"ingress.rx\":1000},"
                                + "\"interval_start_utc\":1798044740,\"interval_length\":60,\"tags\":{\"clientId\":\"alice\"}}");
    }
}
