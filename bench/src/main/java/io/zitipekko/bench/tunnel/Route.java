package io.zitipekko.bench.tunnel;

import io.zitipekko.bench.process.RunningProcess;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * A way to the {@link Servers} through two tunnelers.
 *
 * @param name its part of the figures' names
 * @param tcp leads to iperf3
 * @param udp leads to the {@link DatagramCounter}
 * @param processes both tunnelers and both routers
 */
record Route(String name, InetSocketAddress tcp, InetSocketAddress udp, List<RunningProcess> processes) {}
