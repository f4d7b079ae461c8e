package io.zitipekko.node.agent;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;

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
