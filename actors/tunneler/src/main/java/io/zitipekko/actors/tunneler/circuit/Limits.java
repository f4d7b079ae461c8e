package io.zitipekko.actors.tunneler.circuit;

import io.zitipekko.transport.memory.SharedMemory;

/**
 * The bounds of an engine. Beyond one, the newest is refused and counted.
 *
 * @param flows TCP connections and UDP flows together, dialed or hosted
 * @param queuedPerFlow bytes of one UDP flow that wait for its circuit; one datagram always fits
 * @param queued those bytes of all flows together
 * @param memory the budget that all waiting data draws on. No connection opens while it is full
 */
public record Limits(int flows, int queuedPerFlow, long queued, SharedMemory memory) {
    public Limits(int flows, int queuedPerFlow, long queued) {
        this(flows, queuedPerFlow, queued, SharedMemory.CONNECTIONS);
    }

    /** The limits for this JVM's heap. */
    public static Limits ofHeap() {
        long heap = Runtime.getRuntime().maxMemory();
        long flows = Math.max(Math.min(16_384, heap / (16 << 10)), heap / (32 << 10));
        return new Limits((int) Math.min(Integer.MAX_VALUE, flows), 512 << 10, heap / 16);
    }
}
