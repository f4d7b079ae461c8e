package io.zitipekko.sdk.enroll;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.transport.address.ControllerUrl;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.identity.RootPins;
import io.zitipekko.transport.text.PastedToken;
import java.net.URI;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.text.ParseException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An enrollment token (protocol/05 section 7.1). Do not trust its claims before {@link #verify}.
 *
 * @param issuer address of the controller, {@code https://host:port}
 * @param subject id of the identity
 * @param method {@code ott}, {@code updb}, …
 * @param secret the one-time secret {@code jti}; empty in tokens of method {@code ca} and {@code network}
 * @param roots the root CAs of the network; none in tokens of OpenZiti and of standalone controllers
 */
record EnrollmentToken(SignedJWT jwt, URI issuer, String subject, String method, String secret, RootPins roots) {
    private static final int MAX_CONTROLLERS = 20;
    private static final int MAX_LENGTH = 64 << 10;
    /** Methods whose tokens contain no secret and need no expiry. They only lead to a network. */
    private static final Set<String> STANDING = Set.of("ca", "network");

    /** @throws ZitiException when the text is not an enrollment token */
    static EnrollmentToken parse(String text) {
        String trimmed = PastedToken.clean(text);
        if (trimmed.length() > MAX_LENGTH) {
            throw new ZitiException("enrollment token of " + trimmed.length() + " characters (expected: a JWT)");
        }
        try {
            SignedJWT jwt = SignedJWT.parse(trimmed);
            JWTClaimsSet claims = jwt.getJWTClaimsSet();
            String issuer = Objects.requireNonNullElse(claims.getIssuer(), "");
            URI uri = URI.create(issuer.endsWith("/") ? issuer.substring(0, issuer.length() - 1) : issuer);
            if (!"https".equals(uri.getScheme()) || !ControllerUrl.hasHost(uri)) {
                throw new ZitiException("enrollment token with issuer '" + issuer + "' (expected: https://host:port)");
            }
            return new EnrollmentToken(
                    jwt,
                    uri,
                    Objects.requireNonNullElse(claims.getSubject(), ""),
                    Objects.requireNonNullElse(claims.getStringClaim("em"), ""),
                    Objects.requireNonNullElse(claims.getJWTID(), ""),
                    RootPins.ofClaim(claims.getClaim(RootPins.CLAIM)));
        } catch (ParseException | IllegalArgumentException e) {
            throw new ZitiException("the enrollment token is not a signed JWT (three dot-separated parts)", e);
        }
    }

    /**
     * Checks the expiry, and the signature with the certificate that the issuer presents.
     *
     * @throws ZitiException when the issuer's key did not sign the token, or the token has expired
     */
    void verify(X509Certificate leaf, Clock clock) {
        if (!isSignedBy(leaf.getPublicKey())) {
            throw new ZitiException(TokenRefusals.notSigned(jwt, issuer.getAuthority(), leaf, clock.instant()));
        }
        requireUnexpired(clock);
    }

    /** This token for each other controller that it names, if the API shares the port for routers, as it usually does. */
    List<EnrollmentToken> atOthers() {
        Object named = jwt.getPayload().toJSONObject().get("ctrls");
        return (named instanceof List<?> addresses ? addresses.stream() : Stream.empty())
                .limit(MAX_CONTROLLERS)
                .flatMap(address -> HostPort.tryParse(String.valueOf(address).replaceFirst("^tls:", "")).stream())
                .filter(address -> address.host().matches("[\\w.:-]+"))
                .map(address -> URI.create("https://" + address))
                .filter(other -> !other.equals(issuer))
                .map(other -> new EnrollmentToken(jwt, other, subject, method, secret, roots))
                .toList();
    }

    /** @throws ZitiException when the token has expired */
    void requireUnexpired(Clock clock) {
        try {
            Date expires = jwt.getJWTClaimsSet().getExpirationTime();
            if (expires == null && STANDING.contains(method)) {
                return;
            }
            Instant now = clock.instant();
            if (expires == null || !now.isBefore(expires.toInstant())) {
                throw new ZitiException("the enrollment token has expired"
                        + (expires == null
                                ? " (it has no expiry time): request a new one"
                                : " at " + expires.toInstant() + ": request a new one. But this machine's clock shows "
                                        + now.truncatedTo(ChronoUnit.SECONDS)
                                        + ": if that is wrong, correct it instead"));
            }
        } catch (ParseException e) {
            throw new IllegalStateException("the claims were read before", e);
        }
    }

    private boolean isSignedBy(PublicKey key) {
        try {
            return jwt.verify(verifier(key));
        } catch (JOSEException ofAnotherType) {
            return false;
        }
    }

    private static JWSVerifier verifier(PublicKey key) throws JOSEException {
        if (key instanceof ECPublicKey ec) {
            return new ECDSAVerifier(ec);
        }
        if (key instanceof RSAPublicKey rsa) {
            return new RSASSAVerifier(rsa);
        }
        throw new JOSEException("unexpected key " + key.getAlgorithm());
    }

    @Override
    public String toString() {
        return "EnrollmentToken[" + method + " at " + issuer + "]";
    }
}
