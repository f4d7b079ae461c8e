package io.zitipekko.actors.router.edge.host;

import io.zitipekko.actors.router.circuit.CircuitEnds;
import io.zitipekko.actors.router.circuit.SdkConnection;
import io.zitipekko.actors.router.circuit.SdkEnd;
import io.zitipekko.actors.router.circuit.SdkMessages;
import io.zitipekko.actors.router.circuit.SdkRelay;
import io.zitipekko.actors.router.dial.DialFailures;
import io.zitipekko.actors.router.dial.EgressDial;
import io.zitipekko.actors.router.dial.EgressDialer;
import io.zitipekko.actors.router.dial.TerminatorState;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.control.RouteException;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.RefusalCode;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import java.nio.ByteOrder;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.IntPredicate;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Dials terminators that SDKs host here. Sends a Dial over the SDK's channel and handles the answer (protocol/02
 * section 10).
 */
public final class HostDialer implements EgressDialer {
    private static final String PREFIX = "hosted:";
    private static final String TRACE_TYPE = "xgress/edge";

    private final CircuitEnds ends;
    private final Clock clock;
    private final TerminatorTable terminators;

    public HostDialer(CircuitEnds ends, TerminatorTable terminators, Clock clock) {
        this.ends = ends;
        this.clock = clock;
        this.terminators = terminators;
    }

    @Override
    public String binding() {
        return "edge";
    }

    @Override
    public CompletionStage<PeerData> dial(EgressDial dial) {
        String id = dial.destination().startsWith(PREFIX)
                ? dial.destination().substring(PREFIX.length())
                : dial.destination();
        Optional<HostedTerminator> found = terminators.find(id);
        if (found.isEmpty() || found.get().connection().channel().isClosed()) {
            return failed(
                    RouteErrorCode.INVALID_TERMINATOR, "terminator address " + id + " is not hosted at this router");
        }
        HostedTerminator t = found.get();
        Duration left = dial.left(clock.instant());
        Duration limit = t.connection().settings().dialTimeout();
        Duration timeout = left.compareTo(limit) < 0 ? left : limit;
        if (timeout.isZero()) {
            return failed(RouteErrorCode.DIAL_TIMED_OUT, "no time left to dial terminator address " + id);
        }
        try {
            return t.routerProvidedIds() ? dialWithOurId(t, dial, timeout) : dialWithTheirId(t, dial, timeout);
        } catch (RouteException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Prepares the connection before the SDK learns of it, because data may follow its answer immediately. */
    private CompletionStage<PeerData> dialWithOurId(HostedTerminator t, EgressDial dial, Duration timeout) {
        HostChannel connection = t.connection();
        Placeholder placeholder = new Placeholder();
        int child = connection.reserveChild(placeholder, t.grant());
        Opened opened;
        try {
            opened = open(t, dial, child);
        } catch (RouteException e) {
            connection.release(child, placeholder);
            throw e;
        }
        if (!connection.occupy(child, placeholder, opened.sdkEnd, t.grant())) {
            opened.discard("the SDK's channel is closed");
            return failed(RouteErrorCode.GENERIC, "the channel of terminator address " + t.id() + " is closed");
        }
        return request(t, dial, child, timeout).handle((answer, failure) -> {
            try {
                return withDirect(accepted(t, answer, failure), dial, opened.sdkEnd, answer.headers());
            } catch (RouteException e) {
                connection.release(child, opened.sdkEnd);
                opened.discard(e.getMessage());
                throw new CompletionException(e);
            }
        });
    }

    /** Only a dial that has named its process has passed a router that counts the first lease. */
    private static boolean namesProcess(EgressDial dial) {
        return dial.peerData().allowsDirectPath() && dial.peerData().has(EdgeHeader.DIRECT_PROCESS);
    }

    /** Adds the host's process and its first lease to the data for the dialer (protocol/02 section 20.2). */
    private static PeerData withDirect(PeerData data, EgressDial dial, SdkEnd end, Headers answer) {
        byte[] process = answer.bytes(EdgeHeader.DIRECT_PROCESS).orElse(null);
        if (process == null || !namesProcess(dial) || !(end instanceof SdkRelay relay)) {
            return data;
        }
        PeerData named = data.with(EdgeHeader.DIRECT_PROCESS, process);
        if (!answer.bool(EdgeHeader.FIRST_LEASE)) {
            return named;
        }
        relay.firstLease(dial.tags());
        return named.with(EdgeHeader.FIRST_LEASE, new byte[] {1});
    }

    /** Some SDKs choose the id themselves. They name it in their answer and then wait for a signal to start. */
    private CompletionStage<PeerData> dialWithTheirId(HostedTerminator t, EgressDial dial, Duration timeout) {
        return request(t, dial, null, timeout).handle((answer, failure) -> {
            try {
                PeerData peerData = accepted(t, answer, failure);
                int child = connectionId(answer);
                HostChannel connection = t.connection();
                Placeholder placeholder = new Placeholder();
                if (!connection.reserve(child, placeholder, t.grant())) {
                    throw new RouteException(
                            RouteErrorCode.GENERIC,
                            "the host of terminator address " + t.id() + " chose connection id "
                                    + Integer.toUnsignedString(child) + ", which is in use");
                }
                Opened opened = open(t, dial, child);
                if (!connection.occupy(child, placeholder, opened.sdkEnd, t.grant())) {
                    opened.discard("the SDK's channel is closed");
                    throw new RouteException(RouteErrorCode.GENERIC, "the host's channel is closed");
                }
                connection.channel().reply(Lane.HIGH, answer, startSignal(t));
                return peerData;
            } catch (RouteException e) {
                if (answer != null && answer.contentType() == EdgeContentType.DIAL_SUCCESS) {
                    // Without an id, because the host's id may belong to another connection.
                    Message refusal =
                            Message.of(EdgeContentType.STATE_CLOSED, Headers.EMPTY, String.valueOf(e.getMessage()));
                    t.connection().channel().reply(Lane.HIGH, answer, refusal);
                }
                throw new CompletionException(e);
            }
        });
    }

    /** The connection id in a DialSuccess. */
    private static int connectionId(Message accepted) {
        return accepted.body().asByteBuffer().order(ByteOrder.LITTLE_ENDIAN).getInt();
    }

    /**
     * Ends a connection that the host has accepted after the dial's time-out. Otherwise it would wait for ever, and with
     * it the host's own connection to a server. A host that has chosen the id waits for a reply, and OpenZiti's Java SDK
     * accepts no further dial until then.
     *
     * @param accepted a DialSuccess for which no dial waits
     * @param isOpen whether a connection id is in use
     */
    public static void acceptedTooLate(Channel channel, Message accepted, IntPredicate isOpen) {
        if (accepted.body().size() != Integer.BYTES || isOpen.test(connectionId(accepted))) {
            return;
        }
        int child = connectionId(accepted);
        Message closed = SdkMessages.closed(child, "the dial deadline has passed");
        // Unlike a message that waits for room, these are bounded: an SDK may send any number of acceptances.
        if (Integer.compareUnsigned(child, HostChannel.FIRST_CHILD) < 0) {
            channel.reply(Lane.DEFAULT, accepted, closed);
        } else {
            channel.send(Lane.DEFAULT, closed);
        }
    }

    private static Message startSignal(HostedTerminator t) {
        return Message.of(
                EdgeContentType.STATE_CONNECTED,
                Headers.builder()
                        .int32(EdgeHeader.CONN_ID, t.connId())
                        .int32(EdgeHeader.SEQ, 1)
                        .build(),
                ByteString.emptyByteString());
    }

    private Opened open(HostedTerminator t, EgressDial dial, int child) {
        HostChannel connection = t.connection();
        Channel channel = connection.channel();
        if (t.relayed()) {
            SdkRelay relay = new SdkRelay(
                    child,
                    dial.circuit(),
                    dial.address(),
                    false,
                    channel,
                    ends,
                    connection.transit(),
                    gone -> connection.release(child, gone));
            if (dial.peerData().has(EdgeHeader.RESUME_TARGET)) {
                relay.markResumable();
            }
            if (dial.peerData().allowsDirectPath()) {
                relay.allowDirect(dial.tags());
            }
            ends.forwarder().attachEgress(dial.address(), relay);
            return new Opened(relay, null);
        }
        SdkConnection local = new SdkConnection(child, channel, gone -> connection.release(child, gone));
        if (!t.routerProvidedIds() && t.publicKey() != null && dial.peerData().has(EdgeHeader.PUBLIC_KEY)) {
            // OpenZiti's Java SDK drops data that follows the start signal closely. Its stream header shows that it is
            // ready.
            local.holdUntilSdkSends();
        }
        CircuitEnd end = ends.egress(
                dial.circuit(), dial.address(), connection.settings().xgress(), TRACE_TYPE, local);
        end.start();
        return new Opened(local, end);
    }

    private CompletionStage<Message> request(
            HostedTerminator t, EgressDial dial, @Nullable Integer child, Duration timeout) {
        Headers.Builder headers = Headers.builder()
                .int32(EdgeHeader.CONN_ID, t.connId())
                .string(EdgeHeader.CIRCUIT_ID, dial.circuit().value());
        if (child != null) {
            headers.int32(EdgeHeader.ROUTER_PROVIDED_CONN_ID, child);
        }
        copy(dial.peerData(), EdgeHeader.PUBLIC_KEY, headers, EdgeHeader.PUBLIC_KEY);
        // OpenZiti's tunnelers and its Node.js SDK crash on a Dial without this header. Many dialers give no caller id.
        headers.bytes(
                EdgeHeader.CALLER_ID,
                dial.peerData()
                        .bytes(EdgeHeader.CALLER_ID)
                        .or(() -> dial.peerData().bytes(ControlHeader.DIALER_IDENTITY_NAME))
                        .orElseGet(() -> new byte[0]));
        copy(dial.peerData(), EdgeHeader.APP_DATA, headers, EdgeHeader.APP_DATA);
        copy(dial.peerData(), EdgeHeader.CONNECTION_MARKER, headers, EdgeHeader.CONNECTION_MARKER);
        copy(dial.peerData(), EdgeHeader.TERMINATOR_IDENTITY, headers, EdgeHeader.TERMINATOR_IDENTITY);
        copy(dial.peerData(), ControlHeader.DIALER_IDENTITY_ID, headers, EdgeHeader.DIALER_IDENTITY_ID);
        copy(dial.peerData(), ControlHeader.DIALER_IDENTITY_NAME, headers, EdgeHeader.DIALER_IDENTITY_NAME);
        copy(dial.peerData(), EdgeHeader.TRACE_CONTEXT, headers, EdgeHeader.TRACE_CONTEXT);
        if (t.relayed()) {
            copy(dial.peerData(), EdgeHeader.RESUME, headers, EdgeHeader.RESUME);
            copy(dial.peerData(), EdgeHeader.RESUME_TARGET, headers, EdgeHeader.RESUME_TARGET);
            copy(dial.peerData(), EdgeHeader.DIRECT, headers, EdgeHeader.DIRECT);
            if (namesProcess(dial)) {
                copy(dial.peerData(), EdgeHeader.DIRECT_PROCESS, headers, EdgeHeader.DIRECT_PROCESS);
            }
            headers.bool(EdgeHeader.USE_XGRESS_TO_SDK, true)
                    .string(EdgeHeader.XGRESS_CTRL_ID, dial.owner().value())
                    .string(EdgeHeader.XGRESS_ADDRESS, dial.address().value());
        }
        Message request = Message.of(EdgeContentType.DIAL, headers.build(), t.bindToken());
        return terminators.unlessAbandoned(t, () -> t.connection().channel().request(Lane.HIGH, request, timeout));
    }

    private static void copy(PeerData from, int id, Headers.Builder to, int shown) {
        from.bytes(id).ifPresent(value -> to.bytes(shown, value));
    }

    private static PeerData accepted(HostedTerminator t, @Nullable Message answer, @Nullable Throwable failure) {
        if (failure != null || answer == null) {
            Throwable cause = failure == null ? null : Cause.of(failure);
            boolean late = cause instanceof TimeoutException;
            throw new RouteException(
                    late ? RouteErrorCode.DIAL_TIMED_OUT : RouteErrorCode.GENERIC,
                    text(
                            t,
                            late
                                    ? RefusalCode.HOST_TIMED_OUT.phrase()
                                    : cause == null ? "it did not respond" : Explanation.of(cause)));
        }
        if (answer.contentType() != EdgeContentType.DIAL_SUCCESS) {
            String reason = answer.bodyText();
            throw new RouteException(DialFailures.ofHost(reason), text(t, reason));
        }
        if (answer.body().size() != Integer.BYTES) {
            throw new RouteException(
                    RouteErrorCode.GENERIC,
                    text(t, "its DialSuccess has a body of " + answer.body().size() + " bytes (expected: 4)"));
        }
        Map<Integer, byte[]> values = new HashMap<>();
        for (int id : new int[] {EdgeHeader.PUBLIC_KEY, EdgeHeader.RESUME}) {
            answer.headers().bytes(id).ifPresent(value -> values.put(id, value));
        }
        return PeerData.ofBytes(values);
    }

    /** Uses OpenZiti's text, because the dialing SDK gets it. */
    private static String text(HostedTerminator t, String reason) {
        return "failed to establish connection with terminator address " + t.id() + ". error: (" + reason + ")";
    }

    private static CompletionStage<PeerData> failed(RouteErrorCode code, String text) {
        return CompletableFuture.failedFuture(new RouteException(code, text));
    }

    @Override
    public CompletionStage<TerminatorState> validate(String terminatorId, String destination) {
        Optional<HostedTerminator> found = terminators.find(terminatorId);
        if (found.isEmpty()) {
            return CompletableFuture.completedFuture(new TerminatorState.Invalid(
                    TerminatorState.Reason.UNKNOWN_TERMINATOR, "terminator " + terminatorId + " is not hosted here"));
        }
        HostedTerminator t = found.get();
        if (!t.supportsInspect()) {
            return CompletableFuture.completedFuture(new TerminatorState.Valid("valid"));
        }
        return ListenerInspection.ask(t)
                .handle((verdict, failure) -> failure != null
                        ? new TerminatorState.Undecided()
                        : verdict == ListenerInspection.Verdict.PRESENT
                                ? new TerminatorState.Valid("valid")
                                : new TerminatorState.Invalid(
                                        TerminatorState.Reason.BAD_STATE, "its SDK has no such listener"));
    }

    /** Holds the id until the connection exists. */
    private static final class Placeholder implements SdkEnd {
        @Override
        public void onMessage(Message message) {}

        @Override
        public void onChannelClosed() {}

        @Override
        public void revoke(String text) {}
    }

    /** @param circuitEnd null if the SDK itself is the end */
    private record Opened(SdkEnd sdkEnd, @Nullable CircuitEnd circuitEnd) {
        void discard(String reason) {
            sdkEnd.onChannelClosed();
            if (circuitEnd != null) {
                circuitEnd.close(reason);
            }
        }
    }
}
