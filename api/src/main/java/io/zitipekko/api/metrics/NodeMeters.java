package io.zitipekko.api.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.zitipekko.actors.model.QuorumLease;
import io.zitipekko.transport.metrics.PrometheusText;
import java.util.function.Supplier;

/**
 * The meters of one node, with those of Java: memory, garbage collection, threads, processor, files. All have the
 * node's id as the label {@code source_id}, like OpenZiti's. Thread-safe.
 */
public final class NodeMeters implements AutoCloseable {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final JvmGcMetrics collections = new JvmGcMetrics();

    public NodeMeters(String nodeId) {
        registry.config().commonTags(Tags.of("source_id", nodeId));
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ClassLoaderMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        collections.bindTo(registry);
    }

    MeterRegistry registry() {
        return registry;
    }

    /** Adds a value that is read at each scrape. Must not block. */
    public NodeMeters gauge(String name, String description, Supplier<Number> value) {
        Gauge.builder(name, value).description(description).register(registry);
        return this;
    }

    /** All meters in Prometheus' text format. */
    public String scrape() {
        return registry.scrape(PrometheusText.CONTENT_TYPE);
    }

    /** Adds the gauges of {@code maxStaleness}, if the node has that setting. */
    public NodeMeters lease(QuorumLease lease) {
        return !lease.isLimited()
                ? this
                : gauge(
                                "ziti.stale",
                                "1 if this node refuses connections because of maxStaleness",
                                () -> lease.refusal().isPresent() ? 1 : 0)
                        .gauge(
                                "ziti.staleness.seconds",
                                "Seconds since a quorum last confirmed this node's state",
                                () -> lease.age().toSeconds());
    }

    @Override
    public void close() {
        collections.close();
        registry.close();
    }
}
