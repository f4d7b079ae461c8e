package io.zitipekko.actors.model.type.trust;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.entity.SpentToken;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.SpentTokenId;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.transport.text.Cause;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lets a JWT work once in the whole cluster. The proposal that acts on a token also {@linkplain #spend spends} it, and the
 * writer refuses a second such proposal as a whole.
 */
public final class SpentTokens {
    private static final int MAX_FOR_ONE = 100_000;
    private static final String PREFIX = "jwt-";
    private static final String KEY = "key";
    private static final String MIGRATION = "migration";
    static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");
    public static final Key<SpentToken> BY_USE = new Key<>("spentFor", token -> List.of(token.spentFor()));

    public static final EntityType<SpentToken> TYPE = EntityType.named(
                    "spent-tokens", SpentToken.class, SpentTokenId::new)
            .key(BY_USE)
            .crowded(BY_USE, MAX_FOR_ONE)
            .build();

    private SpentTokens() {}

    /**
     * @param jwt a verified token
     * @param spentFor what accepts it. Each has a limit of records, so that none can use up the room of the others
     */
    public static Change spend(String jwt, EntityId spentFor, Instant expiresAt, Instant now) {
        return new Change.Put<>(
                TYPE, new SpentToken(id(jwt), Meta.created(now, Map.of()), spentFor.value(), expiresAt), null);
    }

    /**
     * Spends the right of a session's bearer tokens to choose a key for its certificates.
     *
     * @param key the hash of the chosen key
     */
    public static Change spend(ApiSessionId session, IdentityId owner, String key, Instant expiresAt, Instant now) {
        return new Change.Put<>(
                TYPE, new SpentToken(id(session), Meta.created(now, Map.of(KEY, key)), owner.value(), expiresAt), null);
    }

    /** The hash of the key that a session has chosen. */
    public static Optional<String> sessionKey(Entities entities, ApiSessionId session) {
        return entities.get(TYPE, id(session))
                .map(spent -> String.valueOf(spent.meta().tags().get(KEY)));
    }

    /** Records for good that a migration has run. A type of its own would stop the members of the release before. */
    public static Change migrated(String name, Instant now) {
        return new Change.Put<>(
                TYPE, new SpentToken(migration(name), Meta.created(now, Map.of()), MIGRATION, NEVER), null);
    }

    public static boolean isMigrated(Entities entities, String name) {
        return entities.get(TYPE, migration(name)).isPresent();
    }

    private static SpentTokenId migration(String name) {
        return new SpentTokenId(MIGRATION + "-" + name);
    }

    /** Saves the work for a proposal that the writer would refuse. */
    public static boolean has(Entities entities, String jwt) {
        return entities.get(TYPE, id(jwt)).isPresent();
    }

    /** A backup lacks the tokens that were spent after it. Its restore shows in a revocation of each auth policy. */
    public static boolean mayBeForgotten(Entities entities, AuthPolicyId policy, Instant issuedAt) {
        return Revocations.find(entities, Revocation.Type.CREDENTIAL, policy.value())
                .filter(restore -> restore.ends(issuedAt))
                .isPresent();
    }

    /** Whether the writer has refused a proposal because its token was spent already. */
    public static boolean isReplay(Throwable failure) {
        return ModelException.isTaken(failure, "id")
                && ((ModelException) Cause.of(failure))
                        .value()
                        .filter(id -> id.toString().startsWith(PREFIX))
                        .isPresent();
    }

    private static SpentTokenId id(ApiSessionId session) {
        return new SpentTokenId(PREFIX + session.value());
    }

    /** Leaves out the signature, which anybody can turn into another valid one, and the space that parsers skip. */
    private static SpentTokenId id(String jwt) {
        String signed = jwt.substring(0, jwt.lastIndexOf('.')).trim();
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(signed.getBytes(StandardCharsets.UTF_8));
            return new SpentTokenId(PREFIX + HexFormat.of().formatHex(digest));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }
}
