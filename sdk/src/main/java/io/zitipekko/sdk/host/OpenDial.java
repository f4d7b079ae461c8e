package io.zitipekko.sdk.host;

import io.opentelemetry.api.trace.SpanKind;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.edge.CircuitConnection;
import io.zitipekko.sdk.edge.ConnId;
import io.zitipekko.sdk.edge.DataConnection;
import io.zitipekko.sdk.edge.EdgeChannel;
import io.zitipekko.sdk.edge.EdgeConnection;
import io.zitipekko.sdk.edge.OpenConnection;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.secret.SecretStreamException;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.trace.Span;
import io.zitipekko.transport.trace.TraceHeader;
import io.zitipekko.transport.trace.Tracer;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicBoolean;

/** A dial that waits for its answer. It can be accepted or refused once. Thread-safe. */
final class OpenDial {
    private final DialRequest dial;
    private final HostKeys keys;
    private final Span span;
    private final AtomicBoolean answered = new AtomicBoolean();

    /** @param keys keys of the listener, for services that require encryption */
    OpenDial(DialRequest dial, HostKeys keys, Tracer tracer) {
        this.dial = dial;
        this.keys = keys;
        this.span = tracer.start(
                        "accept", SpanKind.SERVER, TraceHeader.of(dial.message().headers()))
                .with("ziti.service", dial.service());
    }

    DialRequest request() {
        return dial;
    }

    /** Refuses the dial. Has no effect after an answer. */
    void refuse(String reason) {
        if (answered.compareAndSet(false, true)) {
            span.end(reason);
            dial.channel().refuseDial(dial.message(), reason);
        }
    }

    /**
     * Accepts the dial.
     *
     * @throws ZitiException when the dial was answered before, or cannot be accepted and is therefore refused
     */
    OpenConnection accept() {
        if (!answered.compareAndSet(false, true)) {
            throw new ZitiException("the dial of service '" + dial.service() + "' was already answered");
        }
        try {
            ConnId id = dial.connId()
                    .orElseThrow(() ->
                            new IllegalArgumentException("no connection id (this host needs routers that assign one)"));
            EdgeConnection opened = connection(id);
            OpenConnection open = withKeys(opened);
            if (!dial.channel().register(id, opened)) {
                throw new IllegalArgumentException("conn id " + id + " is in use");
            }
            succeed(id);
            span.end();
            if (opened instanceof CircuitConnection circuit) {
                circuit.start();
            }
            return open;
        } catch (IllegalArgumentException e) {
            span.end(String.valueOf(e.getMessage()));
            dial.channel().refuseDial(dial.message(), Explanation.of(e));
            throw new ZitiException("a dial of service '" + dial.service() + "' was refused: " + e.getMessage(), e);
        }
    }

    /** @throws IllegalArgumentException when the connection should be the end of a circuit without a valid id */
    private EdgeConnection connection(ConnId id) {
        EdgeChannel channel = dial.channel();
        String name = "connection from a dialer of service '" + dial.service() + "' through router '" + channel.router()
                + "'";
        return dial.endsCircuit()
                ? new CircuitConnection(channel, id, name, new CircuitId(dial.circuitId()), CircuitEnd.Side.TERMINATOR)
                : new DataConnection(channel, id, name);
    }

    private OpenConnection withKeys(EdgeConnection opened) {
        if (!dial.encrypted()) {
            return new OpenConnection(opened, null);
        }
        // Never fall back to plain text (protocol/02 section 15.5).
        byte[] dialerKey =
                dial.dialerKey().orElseThrow(() -> new IllegalArgumentException("did not receive peer crypto key"));
        try {
            return new OpenConnection(opened, keys.get().asHost(dialerKey));
        } catch (SecretStreamException e) {
            throw new IllegalArgumentException("public key refused", e);
        }
    }

    private void succeed(ConnId id) {
        Headers headers = Headers.builder()
                .int32(
                        EdgeHeader.CONN_ID,
                        dial.message().headers().int32(EdgeHeader.CONN_ID).orElse(0))
                .build();
        byte[] body = ByteBuffer.allocate(4)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(id.value())
                .array();
        dial.channel()
                .channel()
                .reply(Lane.HIGH, dial.message(), Message.of(EdgeContentType.DIAL_SUCCESS, headers, body));
    }
}
