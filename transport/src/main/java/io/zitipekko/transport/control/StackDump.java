package io.zitipekko.transport.control;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;

/** The inspection {@code stackdump}, and the answer to {@code agent stack}. */
public final class StackDump {
    private StackDump() {}

    /** The stack of each thread. */
    public static String ofProcess() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        StringBuilder text = new StringBuilder();
        for (ThreadInfo thread : threads.dumpAllThreads(false, false)) {
            text.append('"').append(thread.getThreadName()).append("\" ").append(thread.getThreadState());
            for (StackTraceElement call : thread.getStackTrace()) {
                text.append("\n    at ").append(call);
            }
            text.append("\n\n");
        }
        return text.toString();
    }
}
