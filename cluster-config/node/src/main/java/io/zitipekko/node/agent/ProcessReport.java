package io.zitipekko.node.agent;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;

/** Texts about this process, for people. */
final class ProcessReport {
    private ProcessReport() {}

    static String stats() {
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        return "threads: " + ManagementFactory.getThreadMXBean().getThreadCount() + "\nprocessors: "
                + Runtime.getRuntime().availableProcessors() + "\nheap used: " + heap.getUsed() + "\nheap limit: "
                + heap.getMax() + "\nJava: " + Runtime.version() + "\n";
    }
}
