package io.zitipekko.bench.tunnel;

import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.Launcher;
import java.io.IOException;

/** The servers behind the hosting tunnelers, on loopback. iperf3 is started for each transfer. */
public final class Servers implements AutoCloseable {
    final DatagramCounter counter = new DatagramCounter();
    final int echoPort;
    final int requestPort;
    /** A process of its own, so that no process has both ends of all idle connections. */
    final Agent agent;

    public Servers(Launcher launcher) throws IOException {
        agent = launcher.startAgent("echo");
        echoPort = agent.call("echo", Agent.arguments()).path("port").asInt();
        requestPort = agent.call("floor-serve", Agent.arguments()).path("port").asInt();
    }

    @Override
    public void close() throws IOException {
        agent.close();
        counter.close();
    }
}
