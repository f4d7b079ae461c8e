package io.zitipekko.sdk.host;

import io.opentelemetry.api.trace.SpanKind;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.edge.CircuitConnection;
import io.zitipekko.sdk.edge.ConnId;
import io.zitipekko.sdk.edge.DataConnection;
import io.zitipekko.sdk.edge.EdgeChannel;
import io.zitipekko.sdk.edge.EdgeConnection;
import io.zitipekko.sdk.edge.EdgeConnectionFlow;
import io.zitipekko.sdk.edge.OpenConnection;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.resume.HostedResumes;
import io.zitipekko.transport.resume.Parties;
import io.zitipekko.transport.resume.ResumeRequest;
import io.zitipekko.transport.secret.SecretStreamException;
import io.zitipekko.transport.secret.SessionKeys;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.trace.Span;
import io.zitipekko.transport.trace.TraceHeader;
import io.zitipekko.transport.trace.Tracer;
import io.zitipekko.transport.verified.Admission;
import io.zitipekko.transport.verified.HostingEnd;
import io.zitipekko.transport.verified.Verification;
import io.zitipekko.transport.verified.VerifiedPeer;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** A dial that waits for its answer. It can be accepted or refused once. Thread-safe. */
final class OpenDial {
    private final DialRequest dial;
    private final HostKeys keys;
    private final Span span;
    private final Optional<HostedResumes.Agreement> resumable;
    private final AtomicBoolean answered = new AtomicBoolean();
    private volatile long sinceNanos = System.nanoTime();
    // Null until the dialer is checked.
    private volatile @Nullable Admission admission;
    private volatile Callers.@Nullable Entry caller;
    private volatile @Nullable Function<Verification, CompletionStage<?>> admitAgain;
    /** The connection, if the router was answered early for a handshake. */
    private volatile @Nullable EdgeConnection early;

    /** @param keys keys of the listener, for services that require encryption */
    OpenDial(DialRequest dial, HostKeys keys, Tracer tracer) {
        this.dial = dial;
        this.keys = keys;
        Headers headers = dial.message().headers();
        this.resumable = headers.bytes(EdgeHeader.RESUME)
                .filter(_ -> dial.endsCircuit() && headers.has(EdgeHeader.RESUME_TARGET))
                .flatMap(dial.channel().news().resumes().hosted()::agree);
        this.span = tracer.start(
                        "accept", SpanKind.SERVER, TraceHeader.of(dial.message().headers()))
                .with("ziti.service", dial.service());
    }

    DialRequest request() {
        return dial;
    }

    /** Checks the dialer, and looks up its roles. Fails with the reason to refuse it. */
    CompletionStage<Void> admit(HostingEnd dialers, Optional<Callers> callers, BindOptions options) {
        // The routers' word is nearly always right, so this lookup runs beside the verification.
        lookUpCaller(callers);
        HostingEnd.Request request = dial.toVerify(options.instance().orElse(""));
        return dialers.admit(request, verification(options), answer -> {
                    EdgeConnection opened = connection();
                    answer(opened, answer);
                    early = opened;
                    return opened.wire();
                })
                .thenCompose(admitted -> {
                    admitAgain = dialers.again(request, admitted);
                    admission = admitted;
                    if (early != null) {
                        sinceNanos = System.nanoTime();
                    }
                    return lookUpCaller(callers);
                });
    }

    private CompletionStage<Void> lookUpCaller(Optional<Callers> callers) {

        Callers.Entry entry = callers.filter(_ -> dial.detail().verifiable())
                .flatMap(known -> dialerId().map(id -> known.find(dial.detail().id(), id)))
                .orElse(null);
        caller = entry;
        return entry == null ? CompletableFuture.completedStage(null) : entry.ready();
    }

    private Optional<String> dialerId() {
        return verifiedDialer().map(VerifiedPeer::identityId).or(dial::dialerIdentityId);
    }

    /** @param opener accepts the dial, unless that has happened */
    AcceptedDial forApplication(Supplier<OpenConnection> opener, Consumer<String> refusal) {
        Optional<VerifiedPeer> verified = verifiedDialer();
        Caller named = Caller.withoutRoles(
                dialerId().orElse(""),
                verified.map(VerifiedPeer::identityName)
                        .or(dial::dialerIdentityName)
                        .orElse(""),
                verified.isPresent());
        Callers.Entry entry = caller;
        return new AcceptedDial(
                new AcceptedDial.Details(
                        dial.service(),
                        dial.channel().router(),
                        dial.circuitId(),
                        verified.map(VerifiedPeer::identityName).orElseGet(dial::callerId),
                        dial.appData(),
                        encrypted(),
                        dial.endsCircuit()),
                entry == null ? () -> named : () -> entry.describe(named),
                entry == null ? _ -> {} : entry::keepUntil,
                framing -> EdgeConnectionFlow.of(framing, opener),
                refusal);
    }

    /** Gives an open connection this dial's circuit. The application sees nothing of it. Fails with the reason to refuse. */
    CompletionStage<?> resume(ResumeRequest request, BindOptions options) {
        return dial.channel()
                .news()
                .resumes()
                .hosted()
                .resume(request, dial.detail().id(), dialer(), verification(options), (end, proof) -> {
                    if (!dial.endsCircuit()) {
                        throw new IllegalArgumentException("the host's router does not let SDKs end their circuits");
                    }
                    CircuitConnection next = new CircuitConnection(
                            dial.channel(), connId(), name(), new CircuitId(dial.circuitId()), end);
                    register(next);
                    // The dialer greets the end as soon as it has the answer.
                    next.resume(dial.message().headers());
                    succeed(next.id(), Headers.builder().bytes(EdgeHeader.RESUME, proof));
                    span.end();
                    return next;
                });
    }

    private String dialer() {
        return dial.dialerIdentityId().orElse("");
    }

    private Verification verification(BindOptions options) {
        if (options.verified() || dial.detail().requiresVerification()) {
            return Verification.REQUIRED;
        }
        return dial.detail().autoVerified() ? Verification.AUTO : Verification.PREFERRED;
    }

    /** How long somebody has waited for the answer. The router waits 5 s. */
    long ageNanos() {
        return System.nanoTime() - sinceNanos;
    }

    Optional<VerifiedPeer> verifiedDialer() {
        return admission instanceof Admission.Proved proved ? proved.dialer() : Optional.empty();
    }

    boolean encrypted() {
        return dial.detail().encryptionRequired() || admission instanceof Admission.Proved;
    }

    /** Refuses the dial. Has no effect after an answer. */
    void refuse(String reason) {
        if (answered.compareAndSet(false, true)) {
            tellRefusal(reason);
        }
    }

    private void tellRefusal(String reason) {
        span.end(reason);
        if (early != null) {
            // The controller takes the dial for a success. This comes first, because the dialer closes the circuit when
            // it reads the refusal.
            dial.channel()
                    .sendInOrder(Message.of(
                            EdgeContentType.HOST_REFUSED,
                            Headers.builder()
                                    .string(EdgeHeader.CIRCUIT_ID, dial.circuitId())
                                    .build(),
                            PlainText.of(reason)));
        }
        if (admission instanceof Admission.Proved proved) {
            proved.refuse(reason);
        }
        EdgeConnection opened = early;
        if (opened == null) {
            dial.channel().refuseDial(dial.message(), reason);
        } else {
            opened.close(reason);
        }
    }

    /**
     * Accepts an admitted dial.
     *
     * @throws ZitiException when the dial was answered before, or cannot be accepted and is therefore refused
     */
    OpenConnection accept() {
        if (!answered.compareAndSet(false, true)) {
            throw new ZitiException("the dial of service '" + dial.service() + "' was already answered");
        }
        try {
            OpenConnection open = withKeys(Objects.requireNonNull(admission));
            if (open.connection() instanceof CircuitConnection circuit) {
                resumable.ifPresent(terms -> terms.accepted(
                        circuit.end(),
                        open.keys(),
                        new Parties(dial.detail().id(), dial.service(), dialer()),
                        Objects.requireNonNull(admitAgain),
                        dial.channel().news()::hasLostAccess));
            }
            span.end();
            return open;
        } catch (IllegalArgumentException | SecretStreamException e) {
            String reason =
                    e instanceof SecretStreamException ? "public key refused: " + Cause.text(e) : Explanation.of(e);
            tellRefusal(reason);
            throw new ZitiException("a dial of service '" + dial.service() + "' was refused: " + reason, e);
        }
    }

    private OpenConnection withKeys(Admission admitted) {
        if (admitted instanceof Admission.Proved proved) {
            EdgeConnection known = early;
            if (known != null) {
                return new OpenConnection(
                        known, proved.accept(agreed -> opened(known, agreed)).keys());
            }
            Admission.Proved.Acceptance accepted = proved.accept();
            return new OpenConnection(open(accepted.keys(), accepted.answer()), accepted.keys());
        }
        SessionKeys classic = null;
        if (encrypted()) {
            // Never fall back to plain text (protocol/02 section 15.5).
            classic = keys.get()
                    .asHost(dial.dialerKey()
                            .orElseThrow(() -> new IllegalArgumentException("did not receive peer crypto key")));
        }
        return new OpenConnection(
                open(classic, ByteString.emptyByteString()), classic, ((Admission.Classic) admitted).received());
    }

    /**
     * Answers the router, unless that has happened.
     *
     * @param answer empty for the listener's own public key
     */
    private EdgeConnection open(@Nullable SessionKeys agreed, ByteString answer) {
        EdgeConnection known = early;
        EdgeConnection connection = known != null ? known : connection();
        opened(connection, agreed);
        if (known == null) {
            answer(connection, answer);
        }
        return connection;
    }

    /** This comes before the dialer has the keys, because its first payload may take a direct path. */
    private void opened(EdgeConnection connection, @Nullable SessionKeys agreed) {
        if (connection instanceof CircuitConnection circuit) {
            circuit.opened(dial.service(), agreed, verifiedDialer());
        }
    }

    private void answer(EdgeConnection opened, ByteString answer) {
        Headers.Builder headers = Headers.builder();
        if (!answer.isEmpty()) {
            headers.bytes(EdgeHeader.PUBLIC_KEY, answer.toArray());
        }
        resumable.ifPresent(terms -> headers.bytes(EdgeHeader.RESUME, terms.answer()));
        if (opened instanceof CircuitConnection circuit) {
            circuit.answerDirect(headers);
        }
        succeed(opened.id(), headers);
        if (opened instanceof CircuitConnection circuit) {
            circuit.start();
        }
    }

    /**
     * A new connection that is registered in its channel.
     *
     * @throws IllegalArgumentException when it should be the end of a circuit without a valid id
     */
    private EdgeConnection connection() {
        EdgeChannel channel = dial.channel();
        EdgeConnection connection = dial.endsCircuit()
                ? new CircuitConnection(
                        channel, connId(), name(), new CircuitId(dial.circuitId()), CircuitEnd.Side.TERMINATOR)
                : new DataConnection(channel, connId(), name());
        if (connection instanceof CircuitConnection circuit) {
            circuit.offerDirect(
                    dial.message().headers(), channel.news().direct().now());
        }
        register(connection);
        return connection;
    }

    private String name() {
        return "connection from a dialer of service '" + dial.service() + "' through router '"
                + dial.channel().router() + "'";
    }

    private ConnId connId() {
        return dial.connId()
                .orElseThrow(() ->
                        new IllegalArgumentException("no connection id (this host needs routers that assign one)"));
    }

    private void register(EdgeConnection connection) {
        if (!dial.channel().register(connection.id(), connection)) {
            throw new IllegalArgumentException("conn id " + connection.id() + " is in use");
        }
    }

    private void succeed(ConnId id, Headers.Builder headers) {
        headers.int32(
                EdgeHeader.CONN_ID,
                dial.message().headers().int32(EdgeHeader.CONN_ID).orElse(0));
        byte[] body = ByteBuffer.allocate(4)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(id.value())
                .array();
        dial.channel()
                .channel()
                .reply(Lane.HIGH, dial.message(), Message.of(EdgeContentType.DIAL_SUCCESS, headers.build(), body));
    }
}
