package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.type.Revocations;
import java.time.Instant;
import java.util.HexFormat;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a login from revocations that came before it but carry a later time, because a controller's clock was ahead. Such
 * a revocation keeps its time, or the tokens that it has ended would be valid again. Instead the id of each new API session
 * names it. All tokens of the login carry that id under a controller's signature, so controllers and routers agree.
 */
public final class EarlierRevocations {
    private EarlierRevocations() {}

    /**
     * The id for the API session of a login that begins now: a UUID, and a mark for each revocation from the future.
     *
     * @param revocable ids of the identity and of the credentials behind the login
     */
    public static ApiSessionId newSession(Entities entities, Stream<String> revocable, Instant now) {
        return new ApiSessionId(UUID.randomUUID()
                + revocable
                        .filter(EntityId::isPossible)
                        .distinct()
                        .flatMap(id -> entities
                                .get(Revocations.TYPE, new RevocationId(id))
                                .map(Revocation::issuedBefore)
                                .filter(now::isBefore)
                                .map(time -> mark(id, time))
                                .stream())
                        .collect(Collectors.joining()));
    }

    /** Whether this revocation existed when the session's login began. Each new revocation of an id changes its time. */
    public static boolean precedes(String revokedId, Instant issuedBefore, ApiSessionId session) {
        return session.value().contains(mark(revokedId, issuedBefore));
    }

    private static String mark(String revokedId, Instant issuedBefore) {
        return "." + HexFormat.of().toHexDigits(revokedId.hashCode())
                + Long.toHexString(issuedBefore.getEpochSecond())
                + HexFormat.of().toHexDigits(issuedBefore.getNano());
    }
}
