package io.zitipekko.command.run;

import io.zitipekko.config.ConfigException;

/** The smallest heap of a controller or router. In a smaller one, the fixed parts of its limits let hostile clients exhaust it. */
final class NodeHeap {
    /** Of a heap of 256 MiB, the serial collector reports a little less. */
    private static final long MIN_BYTES = 240L << 20;

    private NodeHeap() {}

    static void require(long maxBytes) {
        if (maxBytes < MIN_BYTES) {
            throw new ConfigException(
                    "the heap has only " + (maxBytes >> 20)
                            + " MiB, so clients could exhaust it: give this node at least 512 MiB of memory, or set ZITI_PEKKO_HEAP=256m");
        }
    }
}
