package io.zitipekko.sdk.auth;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** What a JWT says about itself. The signature is not checked, so this never decides about access. */
@Internal
public final class TokenClaims {
    /** Later times would overflow when they are counted in milliseconds. */
    private static final long LAST_SECOND = Long.MAX_VALUE / 1000;

    private final JsonNode claims;

    private TokenClaims(JsonNode claims) {
        this.claims = claims;
    }

    /** Empty when the text is no JWT. */
    public static Optional<TokenClaims> of(String jwt) {
        String[] parts = jwt.split("\\.", 4);
        if (parts.length != 3) {
            return Optional.empty();
        }
        byte[] payload;
        try {
            // This decoder skips line breaks.
            payload = Base64.getMimeDecoder().decode(parts[1].replace('-', '+').replace('_', '/'));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
        JsonNode claims = JsonText.orMissing(new String(payload, StandardCharsets.UTF_8));
        return claims.isObject() ? Optional.of(new TokenClaims(claims)) : Optional.empty();
    }

    /** A claim that is a text, or a number as some providers' {@code sub}. */
    public Optional<String> text(String name) {
        JsonNode claim = claims.path(name);
        return claim.isTextual() || claim.isNumber() ? Optional.of(claim.asText()) : Optional.empty();
    }

    public Optional<Instant> expiry() {
        JsonNode seconds = claims.path("exp");
        return seconds.isNumber()
                ? Optional.of(Instant.ofEpochSecond(Math.max(0, Math.min((long) seconds.asDouble(), LAST_SECOND))))
                : Optional.empty();
    }

    public List<String> audiences() {
        JsonNode claim = claims.path("aud");
        List<String> audiences = new ArrayList<>();
        for (JsonNode audience : claim.isArray() ? claim : List.of(claim)) {
            if (audience.isTextual()) {
                audiences.add(audience.asText());
            }
        }
        return audiences;
    }
}
