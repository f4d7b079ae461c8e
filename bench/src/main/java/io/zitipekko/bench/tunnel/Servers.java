package io.zitipekko.bench.tunnel;

import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.Launcher;
import java.io.IOException;

/** The servers behind the hosting tunnelers, on loopback. iperf3 is started for each transfer. */
final class Servers implements AutoCloseable {
    final DatagramCounter counter = new DatagramCounter();
    final int echoPort;
    /** A process of its own, so that no process has both ends of all idle connections. */
    private final Agent echo;

    Servers(Launcher launcher) throws IOException {
        echo = launcher.startAgent("echo");
        echoPort = echo.call("echo", Agent.arguments()).path("port").asInt();
    }

    @Override
    public void close() throws IOException {
        echo.close();
        counter.close();
    }
}
