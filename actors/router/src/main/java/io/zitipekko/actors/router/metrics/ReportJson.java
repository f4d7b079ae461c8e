package io.zitipekko.actors.router.metrics;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.transport.control.proto.metrics.Histogram;
import io.zitipekko.transport.control.proto.metrics.Meter;
import io.zitipekko.transport.control.proto.metrics.MetricsMessage;

/**
 * The answer to the inspection {@code metrics}. OpenZiti's controllers ask for it when Prometheus reads them, and for
 * {@code ziti fabric inspect metrics}.
 */
final class ReportJson {
    private ReportJson() {}

    static String of(MetricsMessage report) {
        ObjectNode out = JsonNodeFactory.instance
                .objectNode()
                .put("eventId", report.getEventId())
                .put("sourceId", report.getSourceId());
        out.putObject("timestamp")
                .put("seconds", report.getTimestamp().getSeconds())
                .put("nanos", report.getTimestamp().getNanos());
        report.getIntValuesMap().forEach(out.putObject("intValues")::put);
        ObjectNode meters = out.putObject("meters");
        report.getMetersMap().forEach((name, meter) -> write(meter, meters.putObject(name)));
        ObjectNode histograms = out.putObject("histograms");
        report.getHistogramsMap().forEach((name, histogram) -> write(histogram, histograms.putObject(name)));
        return out.toString();
    }

    private static void write(Meter meter, ObjectNode out) {
        out.put("count", meter.getCount())
                .put("m1Rate", meter.getM1Rate())
                .put("m5Rate", meter.getM5Rate())
                .put("m15Rate", meter.getM15Rate())
                .put("meanRate", meter.getMeanRate());
    }

    private static void write(Histogram histogram, ObjectNode out) {
        out.put("count", histogram.getCount())
                .put("max", histogram.getMax())
                .put("mean", histogram.getMean())
                .put("min", histogram.getMin())
                .put("stdDev", histogram.getStdDev())
                .put("variance", histogram.getVariance())
                .put("p50", histogram.getP50())
                .put("p75", histogram.getP75())
                .put("p95", histogram.getP95())
                .put("p99", histogram.getP99())
                .put("p999", histogram.getP999())
                .put("p9999", histogram.getP9999());
    }
}
