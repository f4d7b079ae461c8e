package io.zitipekko.actors.token;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObject;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.zitipekko.actors.token.InvalidTokenException.Reason;
import io.zitipekko.transport.identity.Fingerprint;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.text.ParseException;
import java.time.Clock;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Signs tokens and verifies them. Returns the claims of a token only if a controller's key signed it with the algorithm
 * of that key. {@link #verify} also requires that the token has not expired. Thread-safe.
 */
public final class SignedTokens {
    /** Maximum number of characters. Longer texts are refused before they are parsed. */
    static final int MAX_LENGTH = 16 * 1024;

    private static final int REMEMBERED = 10_000;

    private static final String MODEL_INDEX = "z_mi";

    private final Supplier<SigningKey> signing;
    private final TrustedKeys trusted;
    private final Clock clock;
    private final @Nullable LongSupplier modelIndex;
    private final VerifiedTokens verified = new VerifiedTokens(REMEMBERED);

    /**
     * @param signing supplies this controller's key for each signature, so that a reloaded certificate is used at once
     * @param trusted the keys whose signatures are accepted
     * @param clock the source of the current time
     */
    public SignedTokens(Supplier<SigningKey> signing, TrustedKeys trusted, Clock clock) {
        this(signing, trusted, clock, null);
    }

    /**
     * @param modelIndex the newest change of the model that this controller knows. Each signed token contains it, so
     *     that another controller can wait until it knows as much; null: the tokens do not contain it
     */
    public SignedTokens(
            Supplier<SigningKey> signing, TrustedKeys trusted, Clock clock, @Nullable LongSupplier modelIndex) {
        this.signing = signing;
        this.trusted = trusted;
        this.clock = clock;
        this.modelIndex = modelIndex;
    }

    /** The certificate of the key that signs at this time. */
    public X509Certificate certificate() {
        return signing.get().certificate();
    }

    /** Returns a token with these claims in compact form, signed by this controller. */
    public String sign(JWTClaimsSet claims) {
        return signed(claims, signing.get()).serialize();
    }

    /**
     * Signs a token that comes back to this controller with the next requests. Its signature needs no check then. The key
     * still has to be accepted at that time.
     */
    public String signForUseHere(JWTClaimsSet claims) {
        SigningKey key = signing.get();
        JWSObject signed = signed(claims, key);
        String token = signed.serialize();
        try {
            verified.put(
                    VerifiedTokens.digest(token),
                    token.length(),
                    new VerifiedTokens.Entry(
                            key.kid(),
                            key.publicKey(),
                            JWTClaimsSet.parse(signed.getPayload().toString())),
                    clock.instant());
        } catch (ParseException e) {
            throw new IllegalStateException("a signed token cannot be read", e);
        }
        return token;
    }

    private JWSObject signed(JWTClaimsSet claims, SigningKey key) {
        JWSObject token = new JWSObject(
                new JWSHeader.Builder(key.jwsAlgorithm())
                        .keyID(key.kid().hex())
                        .type(com.nimbusds.jose.JOSEObjectType.JWT)
                        .build(),
                payload(claims));
        try {
            token.sign(key.signer());
        } catch (JOSEException e) {
            throw new IllegalStateException(
                    "cannot sign with the key of " + key.certificate().getSubjectX500Principal() + ": "
                            + e.getMessage(),
                    e);
        }
        return token;
    }

    /** The claims in OpenZiti's form: {@code aud} is a list even if it has only one name. */
    private Payload payload(JWTClaimsSet claims) {
        Map<String, Object> json = new LinkedHashMap<>(claims.toJSONObject());
        if (json.containsKey("aud")) {
            json.put("aud", claims.getAudience());
        }
        if (modelIndex != null) {
            json.put(MODEL_INDEX, modelIndex.getAsLong());
        }
        return new Payload(json);
    }

    /**
     * @return the claims; their {@code exp} is in the future
     * @throws InvalidTokenException for all other tokens
     */
    public JWTClaimsSet verify(String token) throws InvalidTokenException {
        JWTClaimsSet claims = verifyLasting(token);
        Date now = Date.from(clock.instant());
        if (claims.getExpirationTime() == null) {
            throw invalid("token has no exp");
        }
        if (!claims.getExpirationTime().after(now)) {
            verified.remove(VerifiedTokens.digest(token));
            throw new InvalidTokenException(
                    Reason.EXPIRED,
                    "the token expired at " + claims.getExpirationTime().toInstant(),
                    claims.getSubject());
        }
        // Do not check nbf. A token is valid at once, even if this clock is behind the clock of the controller that
        // signed it.
        return claims;
    }

    /**
     * Returns the claims of a token without a check of its times. For tokens that prove a past event, or that name a
     * session to end.
     *
     * @throws InvalidTokenException if no controller of this network has signed it
     */
    public JWTClaimsSet verifyLasting(String token) throws InvalidTokenException {
        if (token.length() > MAX_LENGTH) {
            throw invalid("a token of " + token.length() + " characters (expected: at most " + MAX_LENGTH + ")");
        }
        try {
            return signed(token, VerifiedTokens.digest(token));
        } catch (ParseException | JOSEException | IllegalArgumentException _) {
            throw invalid("not a valid signed JWT");
        }
    }

    /**
     * The newest change of the model that the signing controller knew; -1 for tokens without it and for texts that no
     * controller of this network has signed.
     */
    public long modelIndex(String token) {
        try {
            Long index = verifyLasting(token).getLongClaim(MODEL_INDEX);
            return index == null ? -1 : index;
        } catch (InvalidTokenException | ParseException _) {
            return -1;
        }
    }

    /** Whether the signature of this token was verified recently. Says nothing about its validity now. */
    public boolean remembers(String token) {
        return token.length() <= MAX_LENGTH && verified.get(VerifiedTokens.digest(token)) != null;
    }

    /** Reads a token, and verifies nothing. */
    public static SignedJWT parse(String token) throws ParseException {
        // Nimbus throws a NullPointerException for a header that is 'null'.
        ForeignToken.header(JOSEObject.split(token)[0]);
        return SignedJWT.parse(token);
    }

    /** The {@code kid} that a token names; nothing is verified. Empty if the token cannot be read. */
    public static Optional<String> keyOf(String token) {
        try {
            return Optional.ofNullable(parse(token).getHeader().getKeyID());
        } catch (ParseException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Whether the key that signs at this time has signed this token, even if the key had another certificate then. */
    public boolean isBySigningKey(String token) {
        SigningKey key = signing.get();
        try {
            SignedJWT jwt = parse(token);
            return key.kid().hex().equals(jwt.getHeader().getKeyID())
                    || key.jwsAlgorithm().equals(jwt.getHeader().getAlgorithm())
                            && verifies(jwt, key.publicKey(), key.jwsAlgorithm());
        } catch (ParseException | JOSEException | IllegalArgumentException _) {
            return false;
        }
    }

    /** Returns the claims if a key that is accepted at this time has signed them. */
    private JWTClaimsSet signed(String token, String digest)
            throws InvalidTokenException, ParseException, JOSEException {
        VerifiedTokens.Entry known = verified.get(digest);
        if (known != null
                && trusted.key(known.kid()).filter(known.key()::equals).isPresent()) {
            return known.claims();
        }
        SignedJWT jwt = parse(token);
        PublicKey key = checkSignature(jwt);
        JWTClaimsSet claims = jwt.getJWTClaimsSet();
        if (claims == null) {
            throw invalid("token has no claims");
        }
        verified.put(
                digest,
                token.length(),
                new VerifiedTokens.Entry(new Fingerprint(jwt.getHeader().getKeyID()), key, claims),
                clock.instant());
        return claims;
    }

    /** Returns the key that signed the token. */
    private PublicKey checkSignature(SignedJWT jwt) throws InvalidTokenException, JOSEException {
        JWSHeader header = jwt.getHeader();
        if (header.getKeyID() == null) {
            throw invalid("token has no kid");
        }
        if (header.getCriticalParams() != null && !header.getCriticalParams().isEmpty()) {
            throw invalid("token has critical header parameters");
        }
        Optional<PublicKey> key = trusted.key(new Fingerprint(header.getKeyID()));
        if (key.isEmpty()) {
            throw invalid("token is signed by a key that no controller in this network has");
        }
        JWSAlgorithm expected = SigningKey.algorithmOf(key.get());
        if (!expected.equals(header.getAlgorithm())) {
            throw invalid("token algorithm is " + header.getAlgorithm() + " (expected: " + expected + ")");
        }
        if (!verifies(jwt, key.get(), expected)) {
            throw invalid("token signature is invalid");
        }
        return key.get();
    }

    private static boolean verifies(SignedJWT jwt, PublicKey key, JWSAlgorithm algorithm) throws JOSEException {
        byte[] signature = jwt.getSignature().decode();
        // The decoder skips foreign characters, so any number of texts would pass for one token.
        if (!Base64URL.encode(signature).equals(jwt.getSignature())) {
            return false;
        }
        if (key instanceof ECPublicKey ec) {
            return EcdsaSignature.verifies(ec, algorithm, jwt.getSigningInput(), signature);
        }
        return jwt.verify(new RSASSAVerifier((RSAPublicKey) key));
    }

    private static InvalidTokenException invalid(String message) {
        return new InvalidTokenException(Reason.INVALID, message);
    }
}
