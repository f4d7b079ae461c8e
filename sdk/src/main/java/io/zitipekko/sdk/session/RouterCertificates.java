package io.zitipekko.sdk.session;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.login.LoggedIn;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.thread.Background;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Gets certificates for connections to routers, for identities that log in without a certificate
 * (protocol/05 section 5.6).
 */
record RouterCertificates(ControllerClient client, TrustAnchors anchors, Clock clock) {
    /** Controllers accept a session certificate in verified connections for twice as long. */
    private static final Duration MAX_USE_TIME = Duration.ofHours(12);

    /** Gets the first certificate of this API session. With its refresh token, it also counts in verified connections. */
    CompletionStage<Identity> issue(LoggedIn login) {
        return issue(login, KeyPairs::p256);
    }

    /** Keeps the key, because a token that routers have seen gets no certificate for another one. */
    CompletionStage<Identity> renew(LoggedIn login, Identity former) {
        return issue(login, () -> new KeyPair(former.clientChain().getFirst().getPublicKey(), former.clientKey()));
    }

    private CompletionStage<Identity> issue(LoggedIn login, Supplier<KeyPair> keyPair) {
        return CompletableFuture.supplyAsync(keyPair, Background.THREADS).thenCompose(keys -> {
            Csr csr = Csr.create(CertificateSubject.commonName("api-session"), AlternativeNames.NONE, keys);
            ObjectNode body = JsonNodeFactory.instance.objectNode().put("csr", csr.pem());
            login.renewal().ifPresent(renewal -> body.put("refreshToken", renewal.token()));
            return client.post(
                            "/current-api-session/certificates",
                            body,
                            login.token().value())
                    .thenApply(data -> identity(keys, data));
        });
    }

    private Identity identity(KeyPair keys, JsonNode data) {
        List<X509Certificate> chain = Pem.certificates(data.path("certificate").asText(""));
        if (!chain.getFirst().getPublicKey().equals(keys.getPublic())) {
            throw new ZitiException("the session certificate from the controller does not match our key");
        }
        return Identity.of(chain, keys.getPrivate(), List.of(), anchors);
    }

    /** Whether the certificate must be replaced within 5 s: after two thirds of its life, or 12 hours. */
    boolean isDue(Identity identity) {
        return untilDue(identity).compareTo(Duration.ofSeconds(5)) <= 0;
    }

    boolean hasExpired(Identity identity) {
        return !clock.instant()
                .isBefore(identity.clientChain().getFirst().getNotAfter().toInstant());
    }

    /** The time until the certificate must be replaced; negative when that time has passed. */
    Duration untilDue(Identity identity) {
        if (anchors.retiredIn(identity.clientChain()).isPresent()) {
            return Duration.ZERO;
        }
        X509Certificate leaf = identity.clientChain().getFirst();
        Instant from = leaf.getNotBefore().toInstant();
        Duration life = Duration.between(from, leaf.getNotAfter().toInstant());
        Duration use = life.multipliedBy(2).dividedBy(3);
        return Duration.between(clock.instant(), from.plus(use.compareTo(MAX_USE_TIME) < 0 ? use : MAX_USE_TIME));
    }
}
