package io.zitipekko.command.request;

import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.command.local.LocalTunneler;
import io.zitipekko.node.NodeException;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.tunneler.protocol.Request;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The local ports that the tunneler opens for one command. It also closes them if this process is killed. Blocks. */
final class CommandPorts implements CommandWay.Ports, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CommandPorts.class);
    private static final String USUAL = "127.0.0.1";

    /** There the port keeps its number, and programs that mean this machine's own server miss it. macOS lacks this address. */
    private static final String APART = "127.0.0.2";

    private final List<Request.RemoveForward> removals = new ArrayList<>();

    @Override
    public HostPort open(HostPort target, Protocol protocol, boolean anyNumber) {
        HostPort local = free(APART, target.port(), protocol)
                .or(() -> free(USUAL, anyNumber ? 0 : target.port(), protocol))
                .orElseThrow(
                        () -> new CommandFailure(
                                "port " + target.port()
                                        + " of this machine is taken or needs root. Name the port in the command, so that it can get another"));
        String forward = target + ":" + local.port() + ":" + protocol.text();
        Optional<Long> pid = Optional.of(ProcessHandle.current().pid());
        LocalTunneler.require(new Request.AddForward(forward, false, pid, Optional.of(local.host())));
        removals.add(new Request.RemoveForward(forward, pid));
        return local;
    }

    private static Optional<HostPort> free(String host, int port, Protocol protocol) {
        InetSocketAddress at = new InetSocketAddress(host, port);
        try {
            if (protocol == Protocol.UDP) {
                try (DatagramSocket trial = new DatagramSocket(at)) {
                    return Optional.of(new HostPort(host, trial.getLocalPort()));
                }
            }
            try (ServerSocket trial = new ServerSocket(port, 1, at.getAddress())) {
                return Optional.of(new HostPort(host, trial.getLocalPort()));
            }
        } catch (IOException takenOrPrivileged) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        for (Request.RemoveForward request : removals) {
            try {
                LocalTunneler.require(request);
            } catch (CommandFailure | NodeException e) {
                // The port is gone already, or ends with this process.
                LOG.debug("the command's port was not removed", e);
            }
        }
    }
}
