package io.zitipekko.actors.controller.login.external;

import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.JoinRule;
import io.zitipekko.actors.token.ForeignSignature;
import io.zitipekko.actors.token.ForeignToken;
import io.zitipekko.transport.refusal.PlainText;
import java.security.PublicKey;
import java.text.ParseException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Checks the OIDC tokens of CI jobs against a join rule. A refusal says what is wrong with the token. It never tells the values
 * that the rule expects of claims, because anybody can get a token from a public platform. Thread-safe.
 */
public final class JobTokens {
    private final SignerKeys keys;
    private final BoundedWork verifying;
    private final InstantSource clock;

    /**
     * @param downloads runs the downloads of keys, which block
     * @param verifying bounds the work that callers without a valid token can cause
     */
    public JobTokens(KeyFetch fetch, BoundedWork downloads, BoundedWork verifying, InstantSource clock) {
        this.keys = new SignerKeys(new KeyDownload(fetch)::get, fetch.settings().timeout(), downloads, clock);
        this.verifying = verifying;
        this.clock = clock;
    }

    /** What is wrong with a token. It has no stack trace, because it is an answer and not a fault. */
    public static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Refusal(String reason) {
            super(reason, null, false, false);
        }
    }

    /** The claims of a token that satisfies the rule, with an expiry. Otherwise fails with {@link Refusal}. */
    public CompletionStage<JWTClaimsSet> verify(JoinRule rule, String token, ModelView view) {
        return verifying
                .run(() -> parse(rule, token))
                .thenCompose(jwt -> key(rule, jwt, view)
                        .thenCompose(key -> verifying.run(() -> {
                            checkSignature(rule, jwt, key);
                            checkAudienceAndTimes(rule, jwt.claims());
                            checkClaims(rule, jwt.claims());
                            return jwt.claims();
                        })));
    }

    private static ForeignToken parse(JoinRule rule, String token) {
        if (token.length() > ExternalTokens.MAX_LENGTH) {
            throw new Refusal(
                    "it has " + token.length() + " characters (expected: at most " + ExternalTokens.MAX_LENGTH + ")");
        }
        ForeignToken jwt;
        try {
            jwt = ForeignToken.parse(token);
        } catch (ParseException | IllegalArgumentException _) {
            throw new Refusal("it is not a signed JWT");
        }
        if (!rule.issuer().equals(jwt.claims().getIssuer())) {
            throw new Refusal("its issuer " + shown(jwt.claims().getIssuer()) + " is not the rule's");
        }
        if (jwt.header().getKeyID() == null) {
            throw new Refusal("it has no kid");
        }
        return jwt;
    }

    private CompletionStage<Optional<PublicKey>> key(JoinRule rule, ForeignToken jwt, ModelView view) {
        String kid = jwt.header().getKeyID();
        return rule.jwks() == null
                ? keys.key(KeySource.of(rule), kid, view)
                : CompletableFuture.completedFuture(
                        Optional.ofNullable(JoinRuleKeys.in(rule.jwks()).get(kid)));
    }

    private static void checkSignature(JoinRule rule, ForeignToken jwt, Optional<PublicKey> key) {
        if (key.isEmpty()) {
            throw new Refusal(
                    "its key " + shown(jwt.header().getKeyID())
                            + " is unknown: "
                            + (rule.jwks() == null
                                    ? "the issuer's keys have changed, or cannot be fetched (see the controller's log)"
                                    : "the rule has only the keys of its --jwks-file: if the issuer has a new one, add a new rule"));
        }
        if (!ForeignSignature.verifies(jwt, key.get())) {
            throw new Refusal("its signature is wrong");
        }
    }

    private void checkAudienceAndTimes(JoinRule rule, JWTClaimsSet claims) {
        if (!claims.getAudience().contains(rule.audience())) {
            throw new Refusal("its audience is " + shown(String.join(", ", claims.getAudience())) + " (expected: '"
                    + rule.audience() + "')");
        }
        Instant now = clock.instant();
        if (claims.getExpirationTime() == null) {
            throw new Refusal("it has no exp");
        }
        Instant end = claims.getExpirationTime().toInstant();
        if (!end.isAfter(now)) {
            throw new Refusal("it expired at " + end);
        }
        if (claims.getNotBeforeTime() != null
                && claims.getNotBeforeTime().toInstant().isAfter(now.plus(ExternalTokens.EARLY))) {
            throw new Refusal(
                    "it is not valid before " + claims.getNotBeforeTime().toInstant());
        }
    }

    private static void checkClaims(JoinRule rule, JWTClaimsSet claims) {
        for (String claim : rule.claims().keySet()) {
            List<String> values = ClaimSelector.scalars(claims, claim);
            if (values.stream().noneMatch(value -> rule.allows(claim, value))) {
                throw new Refusal(
                        values.isEmpty()
                                ? "it lacks the claim " + shown(claim)
                                : "its claim " + shown(claim) + " is " + shown(String.join(", ", values))
                                        + ", which the rule does not allow");
            }
        }
    }

    private static String shown(@Nullable String text) {
        return "'" + PlainText.of(text == null ? "" : text) + "'";
    }
}
