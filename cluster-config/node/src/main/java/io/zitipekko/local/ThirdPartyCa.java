package io.zitipekko.local;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;

/**
 * A third party's certificate authority that is registered in a {@link LocalNetwork}, with identities that use its
 * certificates. Blocks. Not thread-safe.
 */
public final class ThirdPartyCa {
    private static final Duration VALIDITY = Duration.ofDays(1);

    private final LocalNetwork network;
    private final CertificateAuthority authority;
    private final String id;

    private ThirdPartyCa(LocalNetwork network, CertificateAuthority authority, String id) {
        this.network = network;
        this.authority = authority;
        this.id = id;
    }

    /**
     * Creates and registers a new authority, with its key verified. It may be used for log-ins and for both kinds of
     * enrollment.
     */
    public static ThirdPartyCa register(LocalNetwork network, String name) {
        CertificateAuthority authority = CertificateAuthority.selfSignedRoot(
                CertificateSubject.commonName(name), KeyPairs.p256(), "third.party", VALIDITY);
        return register(network, name, authority);
    }

    /** Registers an existing authority in the same way. */
    public static ThirdPartyCa register(LocalNetwork network, String name, CertificateAuthority authority) {
        ObjectNode body = JSON.createObjectNode()
                .put("name", name)
                .put("certPem", Pem.write(authority.certificate()))
                .put("isAuthEnabled", true)
                .put("isOttCaEnrollmentEnabled", true)
                .put("isAutoCaEnrollmentEnabled", true);
        body.putArray("identityRoles");
        String id = network.management().create("cas", body).path("id").asText();
        ThirdPartyCa registered = new ThirdPartyCa(network, authority, id);
        String token =
                network.management().get("cas/" + id).path("verificationToken").asText();
        network.management().verifyAuthority(id, Pem.write(registered.issue(token, KeyPairs.p256())));
        return registered;
    }

    /** The id of the authority in the network. */
    public String id() {
        return id;
    }

    /** The authority itself, which signs certificates. */
    public CertificateAuthority authority() {
        return authority;
    }

    /** Lets certificates of this authority contain external ids in this location, e.g. {@code COMMON_NAME}. */
    public void claim(String location) {
        ObjectNode claim = JSON.createObjectNode()
                .put("location", location)
                .put("matcher", "ALL")
                .put("matcherCriteria", "")
                .put("parser", "NONE")
                .put("parserCriteria", "")
                .put("index", 0);
        network.management().patch("cas", id, JSON.createObjectNode().set("externalIdClaim", claim));
    }

    /**
     * Creates an identity whose external id is its name. It has no authenticator, but a certificate of this authority
     * with that common name.
     */
    public ZitiIdentityFile identityByExternalId(String name, String... attributes) {
        create(body(name, attributes).put("externalId", name));
        return stranger(name);
    }

    /**
     * Creates an identity with a certificate of this authority. The certificate is registered directly, without an
     * enrollment.
     */
    public ZitiIdentityFile identity(String name, String... attributes) {
        String identityId = create(body(name, attributes));
        KeyPair keys = KeyPairs.p256();
        X509Certificate leaf = issue(name, keys);
        network.management()
                .create(
                        "authenticators",
                        JSON.createObjectNode()
                                .put("method", "cert")
                                .put("identityId", identityId)
                                .put("certPem", Pem.write(leaf)));
        return file(name, leaf, keys);
    }

    private static ObjectNode body(String name, String... attributes) {
        ObjectNode identity =
                JSON.createObjectNode().put("name", name).put("type", "Default").put("isAdmin", false);
        for (String attribute : attributes) {
            identity.withArray("roleAttributes").add(attribute);
        }
        return identity;
    }

    private String create(ObjectNode identity) {
        return network.management().create("identities", identity).path("id").asText();
    }

    /** Writes an identity file with a certificate of this authority that belongs to no identity yet. */
    public ZitiIdentityFile stranger(String name) {
        KeyPair keys = KeyPairs.p256();
        return file(name, issue(name, keys), keys);
    }

    private ZitiIdentityFile file(String name, X509Certificate leaf, KeyPair keys) {
        return network.keepIdentity(name, authority.presented(leaf), keys.getPrivate());
    }

    private X509Certificate issue(String commonName, KeyPair keys) {
        return authority.issueClient(
                CertificateSubject.of(commonName, keys.getPublic(), AlternativeNames.NONE), VALIDITY);
    }
}
