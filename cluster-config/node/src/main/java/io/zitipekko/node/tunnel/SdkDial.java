package io.zitipekko.node.tunnel;

import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.overlay.IncomingDial;
import io.zitipekko.sdk.dial.Dialer;
import io.zitipekko.sdk.host.IncomingConnection;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.control.RouteException;
import io.zitipekko.transport.dial.DialException;
import io.zitipekko.transport.dial.TcpConnection;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.logging.LogSubject;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.refusal.RefusalLimiter;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A dial that has reached the SDK. It is answered after the server is connected, so that it fails when the server is unreachable. */
record SdkDial(ActorSystem<?> system, IncomingConnection client, RefusalLimiter failures) implements IncomingDial {
    private static final Logger LOG = LoggerFactory.getLogger(SdkDial.class);
    /** Shorter than the 5 s that the client's router waits for the answer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    @Override
    public ByteString appData() {
        return client.appData();
    }

    @Override
    public Optional<Dialer> dialer() {
        return client.dialerIdentityId()
                .map(id -> new Dialer(id, client.verifiedDialer().isPresent(), client.circuitId()));
    }

    @Override
    public Duration timeLeft() {
        return TIMEOUT;
    }

    @Override
    public Circuit connect(
            TransportAddress address, Flow<ByteString, ByteString, CompletionStage<TcpConnection>> server) {
        CompletableFuture<Flow<ByteString, ByteString, NotUsed>> accepted = new CompletableFuture<>();
        Circuit circuit = Circuit.of(server)
                .joinMat(Flow.completionStageFlow(accepted), Keep.left())
                .withAttributes(Circuit.RELAY)
                .run(system);
        circuit.opened().whenComplete((_, failure) -> {
            if (failure == null) {
                LogLine.debug(LOG)
                        .about(fields())
                        .log("{}: circuit {} from {}", client.service(), client.circuitId(), name());
                accepted.complete(
                        address.type().equals("udp") ? SdkOverlay.datagrams(client.datagrams()) : client.flow());
                return;
            }
            DialException reason = DialException.in(failure);
            refuse(Explanation.of(reason == null ? failure : reason));
            accepted.completeExceptionally(failure);
        });
        return circuit;
    }

    @Override
    public void refuse(RouteException reason) {
        refuse(reason.getMessage());
    }

    private void refuse(String reason) {
        // It may quote the client's app data.
        String text = PlainText.of(reason);
        failures.tell(
                client.service(),
                text,
                more -> LogLine.warn(LOG)
                        .about(fields())
                        .log("{}: connection from {} failed: {}{}", client.service(), name(), text, more));
        client.refuse(reason);
    }

    private LogSubject fields() {
        return line -> line.circuit(client.circuitId())
                .identity(client.dialerIdentityId().orElse(null))
                .identityName(client.dialerIdentityName().orElse(null))
                .serviceName(client.service());
    }

    private String name() {
        return client.dialerIdentityName().orElse("an unknown identity");
    }
}
