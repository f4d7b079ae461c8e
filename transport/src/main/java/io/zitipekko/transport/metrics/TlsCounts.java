package io.zitipekko.transport.metrics;

import io.zitipekko.transport.control.proto.metrics.MetricsMessage;
import io.zitipekko.transport.tls.stage.NegotiatedTls;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A node's open connections by kind, TLS version and group. A report has no labels, so it has these in the name, as in
 * {@code tls.connections:edge:1.3:X25519}. Not thread-safe.
 */
public final class TlsCounts {
    private static final String NAME = "tls.connections";

    public enum Kind {
        CLUSTER,
        CONTROL,
        EDGE,
        LINK;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Key(Kind kind, NegotiatedTls tls) {}

    private final Map<Key, Long> counts = new HashMap<>();

    public TlsCounts add(Kind kind, Stream<NegotiatedTls> connections) {
        connections.forEach(tls -> counts.merge(new Key(kind, tls), 1L, Long::sum));
        return this;
    }

    public void writeTo(MetricsMessage.Builder report) {
        counts.forEach((key, count) -> report.putIntValues(
                NAME + ":" + key.kind() + ":" + key.tls().version() + ":"
                        + key.tls().group(),
                count));
    }

    /** Takes a value of a report if it is such a count. Versions and groups of later releases count as unknown. */
    boolean read(String name, long count) {
        if (!name.startsWith(NAME + ":")) {
            return false;
        }
        String[] parts = name.split(":", 4);
        Arrays.stream(Kind.values())
                .filter(kind -> parts.length == 4 && kind.toString().equals(parts[1]))
                .forEach(kind -> counts.merge(new Key(kind, tls(parts[2], parts[3])), count, Long::sum));
        return true;
    }

    /** @param source id of the node that has counted */
    public List<Metric> metrics(String source) {
        return counts.entrySet().stream()
                .map(each -> new Metric(
                        Metric.Type.INT,
                        source,
                        "",
                        NAME,
                        new TreeMap<>(Map.of(
                                "kind", each.getKey().kind().toString(),
                                "version", each.getKey().tls().version().toString(),
                                "group", each.getKey().tls().group().toString())),
                        Map.of("value", each.getValue())))
                .toList();
    }

    /** The counts of one kind among a node's measurements. */
    public static Map<NegotiatedTls, Long> of(Kind kind, List<Metric> measurements) {
        Map<NegotiatedTls, Long> found = new HashMap<>();
        for (Metric metric : measurements) {
            Map<String, String> tags = metric.tags();
            if (metric.name().equals(NAME) && kind.toString().equals(tags.get("kind"))) {
                found.put(
                        tls(tags.getOrDefault("version", ""), tags.getOrDefault("group", "")),
                        metric.values().getOrDefault("value", 0).longValue());
            }
        }
        return found;
    }

    private static NegotiatedTls tls(String version, String group) {
        return NegotiatedTls.parse("TLS " + version + " " + group);
    }
}
