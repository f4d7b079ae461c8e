package io.zitipekko.api.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The meters that have a service's name as a label. A bounded number of services get their own, in the order of their first use. Thread-safe. */
final class ServiceMeters {
    static final int MAX_SERVICES = 500;

    private static final String LABEL = "service";

    /** The label of all services for which there is no room. No name is empty. */
    private static final String OTHERS = "";

    private record Series(
            String label, Counter succeeded, Counter failed, Counter toHost, Counter toClient, AtomicLong open) {}

    private final MeterRegistry registry;
    private final Map<String, Series> byLabel = new HashMap<>();

    ServiceMeters(MeterRegistry registry) {
        this.registry = registry;
    }

    synchronized void dialed(String service) {
        of(service).succeeded().increment();
    }

    /** @param result one of a bounded set */
    synchronized void dialFailed(String service, String result) {
        Series series = of(service);
        series.failed().increment();
        counter("ziti.service.dial.failures", "Failed dials by service and result", series.label(), "result", result)
                .increment();
    }

    /** @param result one of a bounded set */
    synchronized void webFailed(String service, String result) {
        counter(
                        "ziti.web.failures",
                        "Requests that got no response from their web app, by service and result",
                        of(service).label(),
                        "result",
                        result)
                .increment();
    }

    synchronized void moved(String service, long toHost, long toClient) {
        Series series = of(service);
        series.toHost().increment((double) toHost);
        series.toClient().increment((double) toClient);
    }

    /**
     * Prepares a scrape, and frees the series of services that were deleted or renamed.
     *
     * @param open the number of connections of each service that has any
     */
    synchronized void update(Map<String, Long> open, Predicate<String> exists) {
        Set<String> gone = byLabel.keySet().stream()
                .filter(label -> !label.equals(OTHERS) && !exists.test(label))
                .collect(Collectors.toSet());
        if (!gone.isEmpty()) {
            byLabel.keySet().removeAll(gone);
            registry.getMeters().stream()
                    .filter(meter -> gone.contains(meter.getId().getTag(LABEL)))
                    .forEach(registry::remove);
        }
        byLabel.values().forEach(series -> series.open().set(0));
        open.forEach((service, count) -> of(service).open().addAndGet(count));
    }

    private Series of(String service) {
        boolean hasRoom = byLabel.size() - (byLabel.containsKey(OTHERS) ? 1 : 0) < MAX_SERVICES;
        return byLabel.computeIfAbsent(hasRoom || byLabel.containsKey(service) ? service : OTHERS, this::register);
    }

    /** All at once, because a counter that appears with its first event would hide this event from Prometheus' rate(). */
    private Series register(String label) {
        AtomicLong open = new AtomicLong();
        Gauge.builder("ziti.service.connections", open::get)
                .description("Open connections in the network by service")
                .tag(LABEL, label)
                .register(registry);
        String dials = "Dials by service and result";
        String bytes = "Bytes by service and direction, over routers and direct paths";
        return new Series(
                label,
                counter("ziti.service.dials", dials, label, "result", "success"),
                counter("ziti.service.dials", dials, label, "result", "fail"),
                counter("ziti.service.bytes", bytes, label, "direction", "to_host"),
                counter("ziti.service.bytes", bytes, label, "direction", "to_client"),
                open);
    }

    private Counter counter(String name, String description, String label, String key, String value) {
        return Counter.builder(name)
                .description(description)
                .tag(LABEL, label)
                .tag(key, value)
                .register(registry);
    }
}
