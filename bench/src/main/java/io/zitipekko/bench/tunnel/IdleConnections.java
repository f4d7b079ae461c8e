package io.zitipekko.bench.tunnel;

import io.zitipekko.bench.Setting;
import io.zitipekko.bench.control.MemoryBench;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.bench.report.Figure;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The live heap that an idle TCP connection takes in {@code tunnel run} and in {@code tunnel host}. */
final class IdleConnections {
    static final List<String> FIGURES = List.of("tunnel.idle.run", "tunnel.idle.host");

    /** Fewer would be lost in the ups and downs of a heap. */
    private static final int MIN_COUNT = 300;

    private IdleConnections() {}

    static void measure(Setting setting, Tunnelers tunnelers) throws IOException {
        int count = Math.max(MIN_COUNT, 10 * setting.sizes().circuits());
        setting.progress().say("tunnel: %d idle connections", count);
        tunnelers.run();
        List<RunningProcess> ends = List.of(tunnelers.intercepting(), tunnelers.host());
        Queue<Socket> open = new ConcurrentLinkedQueue<>();
        try {
            // The first connections load classes and fill pools.
            connect(open, 32);
            double[] before = ends.stream().mapToDouble(MemoryBench::settled).toArray();
            connect(open, count);
            double[] after = ends.stream().mapToDouble(MemoryBench::settled).toArray();
            // A connection that was closed meanwhile would have taken no memory.
            for (Socket socket : open) {
                Echo.exchange(socket);
            }
            for (int i = 0; i < ends.size(); i++) {
                setting.report()
                        .add(Figure.of(FIGURES.get(i), "KiB", (after[i] - before[i]) / count)
                                .above(1, "a socket and a circuit take more"));
            }
        } finally {
            open.forEach(Echo::close);
        }
    }

    private static void connect(Queue<Socket> open, int count) {
        Echo.each(count, _ -> open.add(Echo.connect(Tunnelers.hostName(Tunnelers.ECHO), Tunnelers.PORT)));
    }
}
