package io.zitipekko.actors.router.metrics;

import io.zitipekko.transport.control.proto.metrics.MetricsMessage;
import io.zitipekko.transport.metrics.RecentValues;

/** The payloads and bytes of one place in both directions. Not thread-safe. */
final class Flow {
    private final Rate receivedBytes = new Rate();
    private final Rate receivedPayloads = new Rate();
    private final Rate sentBytes = new Rate();
    private final Rate sentPayloads = new Rate();

    private final RecentValues receivedSizes = new RecentValues();
    private final RecentValues sentSizes = new RecentValues();

    /** @param sample size of one of the payloads */
    void received(long payloads, long bytes, int sample) {
        receivedSizes.record(sample);
        receivedPayloads.add(payloads);
        receivedBytes.add(bytes);
    }

    void sent(long payloads, long bytes, int sample) {
        sentSizes.record(sample);
        sentPayloads.add(payloads);
        sentBytes.add(bytes);
    }

    void tick(double elapsed) {
        receivedBytes.tick(elapsed);
        receivedPayloads.tick(elapsed);
        sentBytes.tick(elapsed);
        sentPayloads.tick(elapsed);
    }

    void write(String name, MetricsMessage.Builder out) {
        out.putMeters(name + ".rx.bytesrate", receivedBytes.toMeter())
                .putMeters(name + ".rx.msgrate", receivedPayloads.toMeter())
                .putMeters(name + ".tx.bytesrate", sentBytes.toMeter())
                .putMeters(name + ".tx.msgrate", sentPayloads.toMeter());
        if (!receivedSizes.isEmpty()) {
            out.putHistograms(name + ".rx.msgsize", receivedSizes.toHistogram(receivedPayloads.count()));
        }
        if (!sentSizes.isEmpty()) {
            out.putHistograms(name + ".tx.msgsize", sentSizes.toHistogram(sentPayloads.count()));
        }
    }
}
