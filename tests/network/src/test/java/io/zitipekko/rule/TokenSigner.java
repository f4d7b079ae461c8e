package io.zitipekko.rule;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.overlay.SdkByHand;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;

/** An identity provider that a network believes, and the identities that log in by its tokens. */
final class TokenSigner implements RuleScene.Enroller {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final MiniOverlay overlay;
    private final String name;
    private final KeyPair keys = KeyPairs.p256();
    private final String id;
    private String subject = "";

    TokenSigner(MiniOverlay overlay, String name) {
        this.overlay = overlay;
        this.name = name;
        this.id = overlay.management()
                .create(
                        "external-jwt-signers",
                        JSON.createObjectNode()
                                .put("name", name)
                                .put("enabled", true)
                                .put("issuer", name)
                                .put("audience", "ziti")
                                .put("kid", name)
                                .put("useExternalId", true)
                                .put("certPem", certificate()))
                .path("id")
                .asText();
    }

    private String certificate() {
        return Pem.write(CertificateAuthority.selfSignedRoot(
                        CertificateSubject.commonName("signer"), keys, "third.party", Duration.ofDays(1))
                .certificate());
    }

    /** Changes the signer in the network. */
    void change(ObjectNode patch) {
        overlay.management().patch("external-jwt-signers", id, patch);
    }

    void delete() {
        overlay.management().delete("external-jwt-signers", id);
    }

    /** An identity without any authenticator; its name is its external id. */
    @Override
    public ZitiIdentityFile enroll(String identity, String role) {
        ObjectNode body = JSON.createObjectNode()
                .put("name", identity)
                .put("type", "Default")
                .put("isAdmin", false)
                .put("externalId", identity);
        body.putArray("roleAttributes").add(role);
        overlay.management().create("identities", body);
        subject = identity;
        Path authorities = overlay.network().home().authorities();
        try {
            return new ZitiIdentityFile(
                    List.of(URI.create(overlay.network().home().apiUrl())),
                    List.of(),
                    null,
                    null,
                    "pem:" + Files.readString(authorities));
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Override
    public SdkByHand connect(MiniOverlay network, ZitiIdentityFile file, int router) {
        return SdkByHand.connectByExternalToken(network, file, token(), router);
    }

    private String token() {
        try {
            SignedJWT token = new SignedJWT(
                    new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(name).build(),
                    new JWTClaimsSet.Builder()
                            .issuer(name)
                            .audience("ziti")
                            .subject(subject)
                            .expirationTime(Date.from(Instant.now().plusSeconds(600)))
                            .build());
            token.sign(new ECDSASigner((ECPrivateKey) keys.getPrivate()));
            return token.serialize();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }
}
