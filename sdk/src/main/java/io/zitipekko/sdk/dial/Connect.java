package io.zitipekko.sdk.dial;

import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.edge.CircuitConnection;
import io.zitipekko.sdk.edge.ConnId;
import io.zitipekko.sdk.edge.DataConnection;
import io.zitipekko.sdk.edge.EdgeChannel;
import io.zitipekko.sdk.edge.EdgeConnection;
import io.zitipekko.sdk.edge.OpenConnection;
import io.zitipekko.sdk.edge.Refusals;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.direct.DirectPaths;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.resume.DialedResumes;
import io.zitipekko.transport.resume.ResumeTerms;
import io.zitipekko.transport.secret.SessionKeys;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.RefusalCode;
import io.zitipekko.transport.trace.Span;
import io.zitipekko.transport.trace.TraceHeader;
import io.zitipekko.transport.trace.Tracer;
import io.zitipekko.transport.verified.DialTerms;
import io.zitipekko.transport.verified.DialingEnd;
import io.zitipekko.transport.verified.Verification;
import io.zitipekko.transport.verified.VerificationException;
import io.zitipekko.transport.verified.VerifiedPeer;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One Connect at one router, up to the agreement on keys (protocol/02 sections 8.2 and 15).
 *
 * @param redialer for a connection that may resume; gets the check of its host
 */
record Connect(
        Dialer.Route way,
        ServiceDetail service,
        DialOptions options,
        DialingEnd exchanges,
        Tracer tracer,
        Function<Supplier<? extends CompletionStage<?>>, DialedResumes.Redialer> redialer) {
    private static final SecureRandom RANDOM = new SecureRandom();

    record Dialed(OutgoingConnection connection, OpenConnection open, EdgeChannel channel) {}

    CompletionStage<Dialed> run() {
        return run(DialingEnd.ATTEMPTS);
    }

    private CompletionStage<Dialed> run(int attempts) {
        Verification verification = verification();
        if (verification == Verification.OFF && !service.encryptionRequired()) {
            return send(null);
        }
        return exchanges
                .begin(
                        new DialTerms(service.id(), options.instance().orElse(""), options.appData()),
                        verification,
                        way.channel().router())
                .thenCompose(keys -> CompletableFuture.completedStage(keys)
                        .thenCompose(this::send)
                        .whenComplete((_, _) -> keys.close()))
                .exceptionallyCompose(failure -> {
                    if (!(ZitiException.unwrapped(failure) instanceof VerificationException refusal)) {
                        return CompletableFuture.failedStage(failure);
                    }
                    return refusal.isWorthAnotherDial() && attempts > 1
                            ? run(attempts - 1)
                            : CompletableFuture.failedStage(
                                    new ZitiException(what() + ": " + refusal.getMessage(), refusal));
                });
    }

    private Verification verification() {
        if (options.verified() || options.host().isPresent() || service.requiresVerification()) {
            return Verification.REQUIRED;
        }
        if (service.autoVerified()) {
            return Verification.AUTO;
        }
        return service.encryptionRequired() && service.verifiable() ? Verification.PREFERRED : Verification.OFF;
    }

    private String what() {
        return "dial of service '" + service.name() + "' through router '"
                + way.channel().router() + "'";
    }

    private CompletionStage<Dialed> send(DialingEnd.@Nullable Exchange keys) {
        EdgeChannel channel = way.channel();
        DataConnection connection = channel.register(id -> new DataConnection(
                channel,
                id,
                "connection to service '" + service.name() + "' through router '" + channel.router() + "'"));
        Span span =
                tracer.start("dial", SpanKind.CLIENT, SpanContext.getInvalid()).with("ziti.service", service.name());
        Optional<ResumeTerms> offer = options.ownFlowControl() ? resumes().offer() : Optional.empty();
        long sentAt = direct().now();
        return channel.request(connectMessage(connection.id(), keys, offer, span), options.timeout())
                .handle((reply, failure) -> {
                    span.end(
                            failure != null
                                    ? Cause.text(failure)
                                    : reply.contentType() == EdgeContentType.STATE_CONNECTED ? null : reply.bodyText());
                    if (failure != null) {
                        connection.close("dial canceled");
                        throw unanswered(ZitiException.unwrapped(failure));
                    }
                    return established(connection, reply, keys, sentAt).thenApply(dialed -> {
                        offer.ifPresent(own -> considerResuming(own, dialed, reply.headers(), keys));
                        return dialed;
                    });
                })
                .thenCompose(stage -> stage);
    }

    private DirectPaths direct() {
        return way.channel().news().direct();
    }

    private DialedResumes resumes() {
        return way.channel().news().resumes().dialed();
    }

    private void considerResuming(
            ResumeTerms offer, Dialed dialed, Headers connected, DialingEnd.@Nullable Exchange keys) {
        if (dialed.open().connection() instanceof CircuitConnection circuit) {
            DialedResumes.Agreement.of(
                            offer, connected.bytes(EdgeHeader.RESUME), connected.string(EdgeHeader.RESUME_TARGET))
                    .ifPresent(agreed -> resumes()
                            .opened(
                                    circuit.end(),
                                    agreed,
                                    dialed.open().keys(),
                                    service.id(),
                                    service.name(),
                                    redialer.apply(keys == null ? DialingEnd.NO_CHECK : keys.again())));
        }
    }

    private ZitiException unanswered(Throwable cause) {
        // The channel was lost, perhaps before this dial, so another channel may work. A router also closes the channel
        // without a message when it does not know the API session (protocol/02 section 4.3).
        return way.channel().isClosed()
                ? ZitiException.refused(
                        what() + " failed, the router closed the connection: " + Cause.text(cause),
                        null,
                        RetryHint.START_OVER)
                : new ZitiException(what() + " failed: " + Cause.text(cause), cause);
    }

    private CompletionStage<Dialed> established(
            DataConnection dialed, Message reply, DialingEnd.@Nullable Exchange keys, long sentAt) {
        if (reply.contentType() != EdgeContentType.STATE_CONNECTED) {
            way.channel().unregister(dialed.id());
            if (reply.contentType() == EdgeContentType.STATE_CLOSED) {
                throw Refusals.of(what(), reply);
            }
            throw new ZitiException(
                    what() + ": response of type " + reply.contentType() + " (expected: StateConnected)");
        }
        Headers headers = reply.headers();
        EdgeConnection connection = connection(dialed, way.channel(), headers, sentAt, what());
        if (keys == null) {
            return CompletableFuture.completedStage(dialed(connection, headers, null, Optional.empty()));
        }
        byte[] answer = headers.bytes(EdgeHeader.PUBLIC_KEY).orElse(null);
        if (answer == null) {
            // Never continue in plain text (protocol/02 section 15.5).
            connection.close("no public key from the host");
            throw ZitiException.refused(
                    what()
                            + (verification() == Verification.REQUIRED
                                    ? ": " + RefusalCode.VERIFICATION_REQUIRED.phrase()
                                            + ", but the host sent no public key"
                                    : ": the service requires encryption, but its host sent no public key"),
                    EdgeErrorCode.ENCRYPTION_DATA_MISSING,
                    RetryHint.DEFAULT);
        }
        return keys.finish(answer, connection::wire, options.timeout())
                .thenApply(agreed -> dialed(connection, headers, pinned(agreed), agreed.host()))
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        connection.close("the host's key was refused");
                    }
                });
    }

    private SessionKeys pinned(DialingEnd.Agreement agreed) {
        Optional<String> host = agreed.host().map(VerifiedPeer::identityName);
        if (options.host().isPresent() && !options.host().equals(host)) {
            agreed.keys().close();
            throw new ZitiException(what() + ": the host is identity '" + host.orElse("") + "' (expected: '"
                    + options.host().get() + "')");
        }
        return agreed.keys();
    }

    private Dialed dialed(
            EdgeConnection connection, Headers connected, @Nullable SessionKeys keys, Optional<VerifiedPeer> host) {
        if (connection instanceof CircuitConnection circuit) {
            circuit.opened(service.name(), keys, host);
        }
        OutgoingConnection info = new OutgoingConnection(
                service.name(),
                way.channel().router(),
                connected.string(EdgeHeader.CIRCUIT_ID).orElse(""),
                keys != null,
                connection instanceof CircuitConnection,
                host);
        return new Dialed(info, new OpenConnection(connection, keys), way.channel());
    }

    /**
     * The connection of the kind that the router has chosen. It is the end of a circuit if the dial asked for this and
     * the router supports it. Otherwise it uses data mode.
     */
    private static EdgeConnection connection(
            DataConnection dialed, EdgeChannel channel, Headers connected, long sentAt, String what) {
        if (!connected.bool(EdgeHeader.USE_XGRESS_TO_SDK)) {
            return dialed;
        }
        CircuitConnection circuit;
        try {
            CircuitId id = new CircuitId(connected.string(EdgeHeader.CIRCUIT_ID).orElse(""));
            circuit = new CircuitConnection(channel, dialed.id(), dialed.name(), id, CircuitEnd.Side.INITIATOR);
        } catch (IllegalArgumentException e) {
            dialed.close("no circuit id");
            throw new ZitiException(what + ": " + e.getMessage(), e);
        }
        circuit.offerDirect(connected, sentAt);
        // If the connection has already ended, its stream gets the reason.
        return dialed.yieldTo(circuit) ? circuit : dialed;
    }

    private Message connectMessage(
            ConnId id, DialingEnd.@Nullable Exchange keys, Optional<ResumeTerms> offer, Span span) {
        Optional<String> proof = Optional.ofNullable(keys).flatMap(DialingEnd.Exchange::offer);
        Headers.Builder headers = Headers.builder()
                .string(EdgeHeader.CONNECTION_MARKER, proof.orElseGet(Connect::marker))
                .bool(EdgeHeader.USE_XGRESS_TO_SDK, options.ownFlowControl());
        if (proof.isPresent() && options.ownFlowControl()) {
            direct().name(headers);
        }
        TraceHeader.below(span, headers);
        if (keys != null) {
            headers.bytes(EdgeHeader.PUBLIC_KEY, keys.publicKey());
        }
        options.instance().ifPresent(instance -> headers.string(EdgeHeader.TERMINATOR_IDENTITY, instance));
        if (!options.appData().isEmpty()) {
            headers.bytes(EdgeHeader.APP_DATA, options.appData().toArray());
        }
        offer.ifPresent(terms -> headers.bytes(EdgeHeader.RESUME, terms.bytes()));
        return way.connect(id, service, headers);
    }

    private static String marker() {
        byte[] random = new byte[6];
        RANDOM.nextBytes(random);
        return Base64.getUrlEncoder().encodeToString(random);
    }
}
