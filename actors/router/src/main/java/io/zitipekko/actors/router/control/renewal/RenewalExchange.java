package io.zitipekko.actors.router.control.renewal;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.actors.router.CertificateFiles;
import io.zitipekko.actors.router.ControllerClient;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.actors.router.control.ControlMessages;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.proto.VerifyRouter;
import io.zitipekko.transport.control.proto.edge.EnrollmentCertsResponse;
import io.zitipekko.transport.control.proto.edge.EnrollmentExtendRouterRequest;
import io.zitipekko.transport.control.proto.edge.EnrollmentExtendRouterVerifyRequest;
import io.zitipekko.transport.control.proto.edge.Error;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.ServerChain;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.Csr;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Renews certificates over the control channel, in two phases (protocol/03 section 5.4). The controller issues them,
 * and they become valid when the router has presented them. The confirming answer may be lost. So the router saves the
 * certificates before presenting them, and repeats the request until a controller answers. The keys do not change. A
 * failed stage has a readable reason. Thread-safe.
 */
final class RenewalExchange {
    /** Controllers do not answer a request that they refuse (protocol/03 section 17, Q6). */
    private static final Duration ISSUED_WITHIN = Duration.ofSeconds(35);

    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(30);

    private static final List<String> REFUSED_FOR_GOOD =
            List.of("INVALID_CLIENT_PEM", "INVALID_ROUTER_STATE", "ROUTER_NOT_FOUND");

    private final RouterSettings settings;
    private final CertificateFiles files;
    private final ControllerClient controllers;
    private volatile CompletableFuture<EnrollmentCertsResponse> awaited = new CompletableFuture<>();

    RenewalExchange(RouterSettings settings, CertificateFiles files, ControllerClient controllers) {
        this.settings = settings;
        this.files = files;
        this.controllers = controllers;
    }

    void connect(ControlMessages messages) {
        messages.on(
                ControlContentType.ENROLLMENT_CERTS_RESPONSE,
                EnrollmentCertsResponse.parser(),
                (_, _, issued) -> awaited.complete(issued));
    }

    /**
     * Runs both phases, from the request to the new files. Fails with {@link NotIssuedException} when no controller
     * answers.
     */
    CompletionStage<Void> renew() {
        return files.writable()
                .thenCompose(_ -> issued())
                .thenCompose(issued -> {
                    requireOurs(issued);
                    return files.trust(issued.getCaCertsPem())
                            .thenCompose(_ -> files.keep(issued.getClientCertPem(), issued.getServerCertPem()));
                })
                .thenCompose(_ -> settle());
    }

    private CompletionStage<EnrollmentCertsResponse> issued() {
        Identity identity = settings.identity().get();
        ServerChain serving = identity.serverChains().getFirst();
        CompletableFuture<EnrollmentCertsResponse> answer = new CompletableFuture<>();
        awaited = answer;
        boolean sent = controllers.send(
                ControllerPreference.MAX_RESPONSIVE,
                Lane.DEFAULT,
                ControlMessages.of(
                        ControlContentType.ENROLLMENT_EXTEND_ROUTER_REQUEST,
                        EnrollmentExtendRouterRequest.newBuilder()
                                .setClientCertCsr(
                                        request(identity, identity.clientChain().getFirst(), identity.clientKey()))
                                .setServerCertCsr(request(identity, serving.leaf(), serving.key()))
                                .setRequireVerification(true)
                                .build()));
        return sent
                ? answer.orTimeout(ISSUED_WITHIN.toSeconds(), TimeUnit.SECONDS)
                        .exceptionallyCompose(_ -> CompletableFuture.failedFuture(new NotIssuedException()))
                : CompletableFuture.failedFuture(new IllegalStateException("no controller is connected"));
    }

    /** A certificate request for the key of {@code holder}. Its subject is always that of the client certificate. */
    private String request(Identity identity, X509Certificate holder, PrivateKey key) {
        RouterSettings.Csr csr = settings.csr();
        return Csr.create(
                        identity.clientChain().getFirst().getSubjectX500Principal(),
                        new AlternativeNames(csr.dnsNames(), csr.ipAddresses(), csr.uris(), csr.emails()),
                        new KeyPair(holder.getPublicKey(), key))
                .pem();
    }

    /** Refuses certificates for other keys, because the router could not use them. */
    private void requireOurs(EnrollmentCertsResponse issued) {
        Identity identity = settings.identity().get();
        X509Certificate client = Pem.certificates(issued.getClientCertPem()).getFirst();
        X509Certificate server = Pem.certificates(issued.getServerCertPem()).getFirst();
        if (!client.getPublicKey().equals(identity.clientChain().getFirst().getPublicKey())
                || !server.getPublicKey()
                        .equals(identity.serverChains().getFirst().leaf().getPublicKey())) {
            throw new IllegalStateException("the controller issued certificates that do not match this router's keys");
        }
    }

    /**
     * Presents the saved certificates. The controller's answer decides whether they are adopted or discarded. Completes
     * at once when there are none. Fails without an answer and keeps them; then call it again when a controller is
     * connected.
     */
    CompletionStage<Void> settle() {
        return files.unconfirmed()
                .map(renewed -> shown(renewed).thenCompose(refusal -> {
                    if (refusal.isEmpty()) {
                        return files.adopt();
                    }
                    // A controller that has already confirmed the certificates refuses to confirm them again.
                    return counts(renewed).thenCompose(confirmed -> confirmed ? files.adopt() : refused(refusal));
                }))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /**
     * Discards the certificates only if the controller says that it does not know them. Other problems may be
     * temporary.
     */
    private CompletionStage<Void> refused(String refusal) {
        CompletionStage<Void> done = REFUSED_FOR_GOOD.stream().anyMatch(refusal::startsWith)
                ? files.discard()
                : CompletableFuture.completedFuture(null);
        return done.thenCompose(_ -> CompletableFuture.failedFuture(new IllegalStateException(
                "the controller did not confirm the certificates that it issued: " + refusal)));
    }

    /** Presents the certificates. Returns the controller's objection, or empty text. */
    private CompletionStage<String> shown(CertificateFiles.Unconfirmed renewed) {
        return request(ControlMessages.of(
                        ControlContentType.ENROLLMENT_EXTEND_ROUTER_VERIFY,
                        EnrollmentExtendRouterVerifyRequest.newBuilder()
                                .setClientCertPem(renewed.chainPem())
                                .build()))
                .thenApply(answer -> {
                    try {
                        Error error = Error.parseFrom(answer.bodyBytes());
                        return error.getCode().isEmpty() ? "" : error.getCode() + ", " + error.getMessage();
                    } catch (InvalidProtocolBufferException e) {
                        throw new IllegalStateException("the controller's response cannot be decoded", e);
                    }
                });
    }

    private CompletionStage<Boolean> counts(CertificateFiles.Unconfirmed renewed) {
        return request(ControlMessages.of(
                        ControlContentType.VERIFY_ROUTER,
                        VerifyRouter.newBuilder()
                                .setRouterId(settings.id().value())
                                .addFingerprints(Fingerprint.of(
                                                renewed.identity().clientChain().getFirst())
                                        .hex())
                                .build()))
                .thenApply(answer -> {
                    if (Results.isBusy(answer)) {
                        throw new IllegalStateException("the controller is busy");
                    }
                    return Results.isSuccess(answer);
                });
    }

    private CompletionStage<Message> request(Message message) {
        return controllers.request(ControllerPreference.MAX_RESPONSIVE, Lane.DEFAULT, message, ANSWERED_WITHIN);
    }

    /** No controller answered the request. */
    static final class NotIssuedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NotIssuedException() {
            super("the controller did not respond within " + ISSUED_WITHIN.toSeconds()
                    + " s: see its log for the reason");
        }
    }
}
