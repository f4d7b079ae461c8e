package io.zitipekko.command.run;

import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A loopback port that listens only while this process can do its work. A container's probe finds it in
 * {@code /proc/net/tcp}, which needs no JVM, and cannot outlive the process as a file would.
 */
public final class ReadyPort {
    private static final Logger LOG = LoggerFactory.getLogger(ReadyPort.class);
    private static final String VARIABLE = "ZITI_PEKKO_READY_PORT";

    private final int port;
    private @Nullable ServerSocket socket;

    public ReadyPort(int port) {
        this.port = port;
    }

    /** The port that the environment names. It does not listen yet. */
    public static Optional<ReadyPort> wanted() {
        String wanted = System.getenv().getOrDefault(VARIABLE, "");
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        if (!wanted.matches("[1-9][0-9]{0,4}") || Integer.parseInt(wanted) > 65_535) {
            throw new CommandFailure(VARIABLE + " is '" + wanted + "' (expected: a port from 1 to 65535)");
        }
        return Optional.of(new ReadyPort(Integer.parseInt(wanted)));
    }

    public synchronized void set(boolean ready) {
        try {
            if (ready && socket == null) {
                socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
            } else if (!ready && socket != null) {
                socket.close();
                socket = null;
            }
        } catch (IOException e) {
            LOG.warn("{} {} cannot be used: {}", VARIABLE, port, Explanation.of(e));
        }
    }
}
