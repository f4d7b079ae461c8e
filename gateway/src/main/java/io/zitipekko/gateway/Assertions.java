package io.zitipekko.gateway;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.util.JSONArrayUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.zitipekko.actors.model.entity.WebKey;
import io.zitipekko.actors.model.type.people.TrustedNames;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.KeyPairs;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.interfaces.ECPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Signs the JWTs that tell one app who is there. No other app has this key, so one that forgets to check the audience still
 * accepts no other's. Thread-safe.
 */
final class Assertions {
    /** An assertion is used for this long, so an app always gets one with minutes left. */
    static final Duration REUSED = Duration.ofMinutes(1);

    private static final Duration LIFETIME = Duration.ofMinutes(5);
    /** Libraries refuse a token from the future, and an app's clock may be behind. */
    private static final Duration BACKDATED = Duration.ofMinutes(1);
    /** Servers commonly take 8 KiB for a header. */
    private static final int MAX_GROUP_BYTES = 4 << 10;

    private final WebKey key;
    private final String issuer;
    private final String audience;
    private final boolean withGroups;
    /** Made at the first use, because a controller may have thousands of apps. */
    private volatile @Nullable ECKey jwk;

    Assertions(WebKey key, String issuer, String audience, boolean withGroups) {
        this.key = key;
        this.issuer = issuer;
        this.audience = audience;
        this.withGroups = withGroups;
    }

    WebKey key() {
        return key;
    }

    private ECKey jwk() throws JOSEException {
        ECKey made = jwk;
        if (made == null) {
            KeyPair keys = KeyPairs.of(Pem.privateKey(key.secret()));
            made = new ECKey.Builder(Curve.P_256, (ECPublicKey) keys.getPublic())
                    .privateKey(keys.getPrivate())
                    .keyUse(KeyUse.SIGNATURE)
                    .algorithm(JWSAlgorithm.ES256)
                    .keyIDFromThumbprint()
                    .build();
            jwk = made;
        }
        return made;
    }

    String jwks() {
        try {
            return new JWKSet(jwk().toPublicJWK()).toString();
        } catch (JOSEException e) {
            throw unusable(e);
        }
    }

    String sign(TrustedNames person, Instant now) {
        Instant issued = now.minus(BACKDATED);
        JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder()
                .issuer(issuer)
                .audience(audience)
                .subject(person.id().value())
                .issueTime(Date.from(issued))
                .expirationTime(Date.from(issued.plus(LIFETIME)))
                .claim("preferred_username", person.username())
                .claim("name", person.fullName())
                .claim("email", person.email().orElse(null));
        List<String> groups = person.groups();
        // All or none, because a missing group can lift an app's ban.
        if (withGroups
                && JSONArrayUtils.toJSONString(groups).getBytes(StandardCharsets.UTF_8).length <= MAX_GROUP_BYTES) {
            claims.claim("groups", groups);
        } else {
            claims.claim("groups_omitted", true);
        }
        try {
            SignedJWT token = new SignedJWT(
                    new JWSHeader.Builder(JWSAlgorithm.ES256)
                            .type(JOSEObjectType.JWT)
                            .keyID(jwk().getKeyID())
                            .build(),
                    claims.build());
            token.sign(new ECDSASigner(jwk()));
            return token.serialize();
        } catch (JOSEException e) {
            throw unusable(e);
        }
    }

    private IllegalStateException unusable(JOSEException cause) {
        return new IllegalStateException("the key of " + audience + " is unusable: " + cause.getMessage(), cause);
    }
}
