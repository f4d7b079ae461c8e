package io.zitipekko.api.dashboard;

import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.controller.event.fabric.DirectBytes;
import io.zitipekko.actors.controller.event.fabric.MetricsEvent;
import io.zitipekko.actors.controller.event.fabric.RouterEvent;
import io.zitipekko.actors.controller.event.fabric.UsageCopy;
import io.zitipekko.actors.controller.event.fabric.UsageEvent;
import io.zitipekko.actors.controller.status.LinkStatus;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.transport.metrics.Metric;
import io.zitipekko.transport.metrics.TlsCounts;
import io.zitipekko.transport.tls.stage.NegotiatedTls;
import io.zitipekko.transport.xgress.CircuitId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Bytes per second, averaged over a minute, and the TLS of SDKs, from the latest report of each connected router. Thread-safe. */
final class Traffic {

    /** @param links has no idle links, because a full mesh consists mostly of them */
    private record Report(long received, Map<String, Long> links, boolean tellsTls, Map<NegotiatedTls, Long> sdks) {}

    private final Map<String, Report> reports = new ConcurrentHashMap<>();

    private static final int MAX_CIRCUITS = 20_000;

    /** By circuit, the most recently used last. Guarded by itself. */
    private final Map<String, DirectBytes> direct = new LinkedHashMap<>(16, 0.75f, true);

    void on(Event event) {
        if (event instanceof MetricsEvent metrics) {
            reports.put(metrics.routerId(), read(metrics));
        } else if (event instanceof RouterEvent router && router.eventType().equals("router-offline")) {
            reports.remove(router.routerId().value());
        } else if ((event instanceof UsageCopy copy ? copy.usage() : event) instanceof UsageEvent usage) {
            usage.circuits().forEach(this::count);
        }
    }

    private void count(UsageEvent.Circuit usage) {
        DirectBytes more = DirectBytes.ofClient(usage).plus(DirectBytes.ofHost(usage));
        if (more.total() > 0) {
            synchronized (direct) {
                direct.merge(usage.id(), more, DirectBytes::plus);
                if (direct.size() > MAX_CIRCUITS) {
                    direct.remove(direct.keySet().iterator().next());
                }
            }
        }
    }

    /** The bytes of its direct path that routers have reported since this controller's start. */
    long direct(CircuitId circuit) {
        synchronized (direct) {
            return direct.getOrDefault(circuit.value(), DirectBytes.NONE).total();
        }
    }

    private static Report read(MetricsEvent metrics) {
        long received = 0;
        Map<String, Long> links = new HashMap<>();
        for (Metric metric : metrics.measurements()) {
            long rate = metric.values().getOrDefault("m1_rate", 0).longValue();
            if (rate > 0) {
                switch (metric.name()) {
                    case "ingress.rx.bytesrate", "egress.rx.bytesrate", "fabric.rx.bytesrate" -> received += rate;
                    case "link.rx.bytesrate", "link.tx.bytesrate" -> links.merge(metric.entity(), rate, Long::sum);
                    default -> {}
                }
            }
        }
        // A router that counts at all counts the control channel that its report came over.
        boolean tellsTls =
                !TlsCounts.of(TlsCounts.Kind.CONTROL, metrics.measurements()).isEmpty();
        return new Report(received, links, tellsTls, TlsCounts.of(TlsCounts.Kind.EDGE, metrics.measurements()));
    }

    /** What the router receives from clients, hosts and links. Null before its first report. */
    @Nullable
    Long of(RouterId router) {
        Report report = reports.get(router.value());
        return report == null ? null : report.received();
    }

    /** The number of SDKs with each TLS version and group. Null if the router does not report it. */
    @Nullable
    Map<String, Long> sdks(RouterId router) {
        Report report = reports.get(router.value());
        if (report == null || !report.tellsTls()) {
            return null;
        }
        Map<String, Long> sorted = new TreeMap<>();
        report.sdks().forEach((tls, count) -> sorted.put(tls.toString(), count));
        return sorted;
    }

    /** Both directions together. Null until one of the link's routers has reported. */
    @Nullable
    Long of(LinkStatus link) {
        Report report = reports.get(link.source().value());
        if (report == null) {
            report = reports.get(link.dest().value());
        }
        return report == null ? null : report.links().getOrDefault(link.id().value(), 0L);
    }
}
