package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.status.TunnelStatus;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A loopback port that listens only while a tunneler has all its terminators. A container's readiness probe finds it in
 * {@code /proc/net/tcp}, which needs no JVM, and cannot outlive the process as a file would.
 */
final class ReadyPort {
    private static final Logger LOG = LoggerFactory.getLogger(ReadyPort.class);
    private static final String VARIABLE = "ZITI_PEKKO_READY_PORT";
    private static final Duration EVERY = Duration.ofSeconds(1);

    private final int port;
    private @Nullable ServerSocket socket;

    ReadyPort(int port) {
        this.port = port;
    }

    /** Ends with the actor system. */
    static void startIfWanted(ActorSystem<?> system, Engine engine) {
        String wanted = System.getenv().getOrDefault(VARIABLE, "");
        if (wanted.isEmpty()) {
            return;
        }
        if (!wanted.matches("[1-9][0-9]{0,4}") || Integer.parseInt(wanted) > 65_535) {
            throw new CommandFailure(VARIABLE + " is '" + wanted + "' (expected: a port from 1 to 65535)");
        }
        ReadyPort ready = new ReadyPort(Integer.parseInt(wanted));
        var unused = system.scheduler()
                .scheduleWithFixedDelay(EVERY, EVERY, () -> ready.follow(engine.status()), system.executionContext());
    }

    /** A service with an unusable config has no server. It must not hold up an upgrade. */
    synchronized void follow(TunnelStatus status) {
        boolean ready = !status.identities().isEmpty()
                && status.identities().stream()
                        .allMatch(identity -> identity.problem().isEmpty()
                                && identity.hosted().stream()
                                        .allMatch(hosted -> hosted.problem().isEmpty()
                                                || hosted.server().isEmpty()));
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
