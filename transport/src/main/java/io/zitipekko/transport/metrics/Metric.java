package io.zitipekko.transport.metrics;

import io.zitipekko.transport.control.proto.metrics.Histogram;
import io.zitipekko.transport.control.proto.metrics.Meter;
import io.zitipekko.transport.control.proto.metrics.MetricsMessage;
import io.zitipekko.transport.control.proto.metrics.Timer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * One measurement under OpenZiti's name (protocol/03 section 13).
 *
 * @param source id of the node that measured
 * @param entity id of the link or router that the measurement is about; empty for the whole node. It is a part of the
 *     name in a report, as in {@code link.<id>.latency}
 * @param name without the entity, e.g. {@code link.latency}
 * @param tags for a link the ids of its routers; see also {@link TlsCounts}
 * @param values by OpenZiti's names, e.g. {@code value}, {@code m1_rate}, {@code p95}
 */
public record Metric(
        Type type, String source, String entity, String name, Map<String, String> tags, Map<String, Number> values) {
    /** More measurements than any router has. The rest of a longer report is left out. */
    private static final int MAX_OF_REPORT = 5000;

    private static final int MAX_NAME = 200;
    private static final String LINK = "link.";

    /** OpenZiti's kinds of measurements. */
    public enum Type {
        INT("intValue"),
        FLOAT("floatValue"),
        METER("meter"),
        HISTOGRAM("histogram"),
        TIMER("timer");

        private final String json;

        Type(String json) {
            this.json = json;
        }

        /** The name in events. */
        public String json() {
            return json;
        }
    }

    /**
     * The measurements of a report, without the usage of circuits.
     *
     * @param linkTags tags for the id of a link; empty for an unknown one
     */
    public static List<Metric> of(MetricsMessage report, Function<String, Map<String, String>> linkTags) {
        List<Metric> out = new ArrayList<>();
        Reading reading = new Reading(report, linkTags, out);
        TlsCounts tls = new TlsCounts();
        report.getIntValuesMap().forEach((name, value) -> {
            if (!tls.read(name, value)) {
                reading.add(Type.INT, name, Map.of("value", value));
            }
        });
        out.addAll(tls.metrics(report.getSourceId()));
        report.getFloatValuesMap().forEach((name, value) -> reading.add(Type.FLOAT, name, Map.of("value", value)));
        report.getMetersMap().forEach((name, meter) -> reading.add(Type.METER, name, values(meter)));
        report.getHistogramsMap().forEach((name, histogram) -> reading.add(Type.HISTOGRAM, name, values(histogram)));
        report.getTimersMap().forEach((name, timer) -> reading.add(Type.TIMER, name, values(timer)));
        return List.copyOf(out);
    }

    private record Reading(MetricsMessage report, Function<String, Map<String, String>> linkTags, List<Metric> out) {
        void add(Type type, String name, Map<String, Number> values) {
            if (out.size() >= MAX_OF_REPORT || name.isEmpty() || name.length() > MAX_NAME) {
                return;
            }
            int colon = name.indexOf(':');
            int end = name.startsWith(LINK) ? name.indexOf('.', LINK.length()) : -1;
            // Names such as link.dropped_msgs and link..latency have no link's id.
            if (end > LINK.length()) {
                String link = name.substring(LINK.length(), end);
                out.add(new Metric(
                        type, report.getSourceId(), link, "link" + name.substring(end), linkTags.apply(link), values));
            } else if (colon > 0) {
                out.add(new Metric(
                        type,
                        report.getSourceId(),
                        name.substring(colon + 1),
                        name.substring(0, colon),
                        Map.of(),
                        values));
            } else {
                out.add(new Metric(type, report.getSourceId(), "", name, Map.of(), values));
            }
        }
    }

    private static Map<String, Number> values(Meter meter) {
        Map<String, Number> out = new LinkedHashMap<>();
        out.put("count", meter.getCount());
        rates(out, meter.getMeanRate(), meter.getM1Rate(), meter.getM5Rate(), meter.getM15Rate());
        return out;
    }

    private static void rates(Map<String, Number> out, double mean, double one, double five, double fifteen) {
        out.put("mean_rate", mean);
        out.put("m1_rate", one);
        out.put("m5_rate", five);
        out.put("m15_rate", fifteen);
    }

    private static Map<String, Number> values(Histogram h) {
        Map<String, Number> out = new LinkedHashMap<>();
        out.put("count", h.getCount());
        out.put("min", h.getMin());
        out.put("max", h.getMax());
        out.put("mean", h.getMean());
        out.put("std_dev", h.getStdDev());
        out.put("variance", h.getVariance());
        out.put("p50", h.getP50());
        out.put("p75", h.getP75());
        out.put("p95", h.getP95());
        out.put("p99", h.getP99());
        out.put("p999", h.getP999());
        out.put("p9999", h.getP9999());
        return out;
    }

    private static Map<String, Number> values(Timer t) {
        Map<String, Number> out = new LinkedHashMap<>(values(Histogram.newBuilder()
                .setCount(t.getCount())
                .setMin(t.getMin())
                .setMax(t.getMax())
                .setMean(t.getMean())
                .setStdDev(t.getStdDev())
                .setVariance(t.getVariance())
                .setP50(t.getP50())
                .setP75(t.getP75())
                .setP95(t.getP95())
                .setP99(t.getP99())
                .setP999(t.getP999())
                .setP9999(t.getP9999())
                .build()));
        rates(out, t.getMeanRate(), t.getM1Rate(), t.getM5Rate(), t.getM15Rate());
        return out;
    }
}
