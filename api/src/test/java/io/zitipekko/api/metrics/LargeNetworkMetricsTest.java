package io.zitipekko.api.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.event.fabric.MetricsEvent;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.transport.metrics.Metric;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LargeNetworkMetricsTest {
    private static Metric measurement(String entity, String name) {
        return new Metric(Metric.Type.INT, "r1", entity, name, Map.of(), Map.of("value", 1));
    }

    private static MetricsEvent report(int links) {
        return new MetricsEvent(
                Instant.EPOCH,
                "id",
                "r1",
                Stream.concat(
                                Stream.of(measurement("", "ingress.rx.bytesrate")),
                                IntStream.range(0, links).mapToObj(i -> measurement("l" + i, "link.latency")))
                        .toList(),
                false);
    }

    @Test
    void aRouterWithVeryManyLinksShowsThemItself() {
        assertThat(ControllerMetrics.withoutManyLinks(report(50)).measurements())
                .hasSize(51);
        assertThat(ControllerMetrics.withoutManyLinks(report(51)).measurements())
                .extracting(Metric::name)
                .containsExactly("ingress.rx.bytesrate");
    }

    @Test
    void scrapesAtTheSameTimeShareOneText() {
        AtomicReference<CompletableFuture<ApiResponse>> running = new AtomicReference<>();
        AtomicReference<CompletionStage<ApiResponse>> second = new AtomicReference<>();

        CompletionStage<ApiResponse> first = MetricsRoutes.scrape(
                () -> {
                    second.set(MetricsRoutes.scrape(
                            () -> {
                                throw new AssertionError("a second text");
                            },
                            running));
                    return "text";
                },
                running);

        assertThat(second.get()).isSameAs(first).isCompleted();
        assertThat(running).hasValue(null);
    }
}
