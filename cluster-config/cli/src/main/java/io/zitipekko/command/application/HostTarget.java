package io.zitipekko.command.application;

import io.zitipekko.actors.tunneler.config.AppData;
import io.zitipekko.transport.control.RouteException;
import io.zitipekko.sdk.host.IncomingConnection;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.dial.DialException;
import io.zitipekko.transport.dial.TcpDialer;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.logging.LogSubject;
import io.zitipekko.transport.refusal.RefusalLimiter;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server behind {@code host}. Connects to the server before it answers the client's dial, so that the dial fails when the server cannot be
 * reached.
 */
record HostTarget(ActorSystem<?> system, TransportAddress address) {
    private static final Logger LOG = LoggerFactory.getLogger(HostTarget.class);
    /** A client may try again at once, for as long as the server is down. */
    private static final RefusalLimiter FAILURES = RefusalLimiter.everyMinute();
    /** Shorter than the 5 s that the client's router waits for the answer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    void serve(IncomingConnection client) {
        if (sendsDatagrams(client)) {
            refuse(
                    client,
                    "'host' forwards TCP only, but the client sends UDP: host this service with a router's tunneler");
            return;
        }
        CompletableFuture<Flow<ByteString, ByteString, NotUsed>> accepted = new CompletableFuture<>();
        TcpDialer.get(system)
                .dial(address.host(), address.port(), TIMEOUT)
                .joinMat(Flow.completionStageFlow(accepted), Keep.left())
                .run(system)
                .whenComplete((connection, failure) -> {
                    if (failure == null) {
                        LogLine.debug(LOG)
                                .about(fields(client))
                                .log("{}: circuit {} from {}", client.service(), client.circuitId(), name(client));
                        accepted.complete(client.flow());
                        return;
                    }
                    DialException reason = DialException.in(failure);
                    refuse(client, Explanation.of(reason == null ? failure : reason));
                    accepted.completeExceptionally(failure);
                });
    }

    /** Tunnelers name the protocol. Applications send any data, or none, and are served. */
    private static boolean sendsDatagrams(IncomingConnection client) {
        try {
            AppData sent = AppData.read(Optional.of(client.appData().toArray()));
            return "udp".equals(sent.values().get("dst_protocol"));
        } catch (RouteException dataOfAnApplication) {
            return false;
        }
    }

    private static void refuse(IncomingConnection client, String reason) {
        FAILURES.tell(client.service(), reason, more -> LogLine.warn(LOG)
                .about(fields(client))
                .log("{}: connection from {} failed: {}{}", client.service(), name(client), reason, more));
        client.refuse(reason);
    }

    private static LogSubject fields(IncomingConnection client) {
        return line -> line.circuit(client.circuitId())
                .identity(client.dialerIdentityId().orElse(null))
                .identityName(client.dialerIdentityName().orElse(null))
                .serviceName(client.service());
    }

    private static String name(IncomingConnection client) {
        return client.dialerIdentityName().orElse("an unknown identity");
    }
}
