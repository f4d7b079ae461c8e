package io.zitipekko.transport.metrics;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Writes measurements in Prometheus' text format, with OpenZiti's names and labels: {@code link.latency} becomes
 * {@code ziti_link_latency_bucket{source_id="…",le="0.95"}}. There {@code le} names a percentile and the value is the
 * latency, so the type is a gauge. Not thread-safe.
 */
public final class PrometheusText {
    /** The content type of the answer. */
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private static final Map<String, String> PERCENTILES = new LinkedHashMap<>();

    static {
        // OpenZiti writes 0.50, which Prometheus 3 stores as 0.5 because the type is histogram there.
        PERCENTILES.put("p50", "0.5");
        PERCENTILES.put("p75", "0.75");
        PERCENTILES.put("p95", "0.95");
        PERCENTILES.put("p99", "0.99");
        PERCENTILES.put("p999", "0.999");
        PERCENTILES.put("p9999", "0.9999");
    }

    private static final int MAX_LABEL = 200;

    /** The lines by the name of their family, because each family may appear only once. */
    private final Map<String, StringBuilder> families = new TreeMap<>();

    /** @param at time of the measurements, if the lines shall have it */
    public void add(List<Metric> measurements, Optional<Instant> at) {
        for (Metric m : measurements) {
            Map<String, String> labels = new LinkedHashMap<>(m.tags());
            labels.put("source_id", m.source());
            if (!m.entity().isEmpty()) {
                labels.put("source_entity_id", m.entity());
            }
            String name = name(m.name());
            switch (m.type()) {
                case INT, FLOAT -> add(name, labels, m.values().get("value"), at);
                case METER -> add(name, labels, m.values().get("m1_rate"), at);
                case HISTOGRAM, TIMER -> {
                    add(name + "_count", labels, m.values().get("count"), at);
                    PERCENTILES.forEach((key, percentile) -> {
                        Map<String, String> more = new LinkedHashMap<>(labels);
                        more.put("le", percentile);
                        add(name + "_bucket", more, m.values().get(key), at);
                    });
                }
            }
        }
    }

    /** @param name complete name, of letters, digits and underscores */
    public void add(String name, Map<String, String> labels, @org.jspecify.annotations.Nullable Number value) {
        add(name, labels, value, Optional.empty());
    }

    private void add(
            String name,
            Map<String, String> labels,
            @org.jspecify.annotations.Nullable Number value,
            Optional<Instant> at) {
        if (value == null) {
            return;
        }
        StringBuilder out = families.computeIfAbsent(
                name, k -> new StringBuilder("# TYPE ").append(k).append(" gauge\n"));
        out.append(name).append('{');
        String separator = "";
        for (Map.Entry<String, String> label : labels.entrySet()) {
            out.append(separator).append(letters(label.getKey())).append("=\"");
            escape(label.getValue(), out);
            out.append('"');
            separator = ",";
        }
        out.append("} ").append(number(value));
        at.ifPresent(time -> out.append(' ').append(time.toEpochMilli()));
        out.append('\n');
    }

    /** OpenZiti's name for Prometheus. A name may not end in {@code _count}, because histograms have such a part. */
    static String name(String name) {
        String out = "ziti_" + letters(name.replace(":", ""));
        return out.endsWith("_count") ? out.substring(0, out.length() - "_count".length()) + "_c" : out;
    }

    private static String letters(String text) {
        StringBuilder out = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean allowed = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' && i > 0;
            out.append(allowed ? c : '_');
        }
        return out.toString();
    }

    private static void escape(String value, StringBuilder out) {
        int length = Math.min(value.length(), MAX_LABEL);
        for (int i = 0; i < length; i++) {
            char c = value.charAt(i);
            switch (c) {
                case '\\' -> out.append("\\\\");
                case '"' -> out.append("\\\"");
                case '\n' -> out.append("\\n");
                default -> out.append(c);
            }
        }
    }

    private static String number(Number value) {
        if (value instanceof Double d && d.isInfinite()) {
            return d > 0 ? "+Inf" : "-Inf";
        }
        return value.toString();
    }

    @Override
    public String toString() {
        StringBuilder out = new StringBuilder();
        families.values().forEach(out::append);
        return out.toString();
    }
}
