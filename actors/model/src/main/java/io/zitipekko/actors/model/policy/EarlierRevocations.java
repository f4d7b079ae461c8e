package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Logout;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.type.Logouts;
import io.zitipekko.actors.model.type.Revocations;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a login from revocations and logouts that came before it but carry a later time, for example because a controller's clock was
 * ahead. They keep their time, or the logins that they have ended would be valid again. Instead the id of each new API session has a
 * mark for each of them. All tokens of the login carry that id under a controller's signature, so controllers and routers agree.
 */
public final class EarlierRevocations {
    /** Marks an id that has the mark of its identity's revocation, whatever that one's time. Those of 0.7.0 have version 4. */
    private static final char UUID_VERSION = '8';

    private static final int VERSION_AT = 14;

    /** Until every controller has a revocation, a login may miss it. */
    private static final Duration MAX_LAG = Duration.ofMinutes(1);

    private EarlierRevocations() {}

    /**
     * The id for the API session of tokens whose login begins now.
     *
     * @param revocable ids of the identity and of the credentials behind the login
     */
    public static ApiSessionId newSession(Entities entities, Stream<String> revocable, Instant now) {
        StringBuilder id = new StringBuilder(UUID.randomUUID().toString());
        id.setCharAt(VERSION_AT, UUID_VERSION);
        List<String> ids = revocable.toList();
        Stream<String> ofIdentity = ids.stream()
                .flatMap(each -> Revocations.find(entities, Revocation.Type.IDENTITY, each).stream())
                .flatMap(known -> Stream.ofNullable(known.issuedBefore())
                        .filter(time -> !time.isAfter(now))
                        .map(time -> mark(known.id().value(), time)));
        return new ApiSessionId(
                id + marks(entities, ids.stream(), now.plusNanos(1)) + ofIdentity.collect(Collectors.joining()));
    }

    /**
     * Whether a login claims to be from well after its identity's revocation, but did not know it. So it came first, at a clock
     * that was ahead.
     */
    public static boolean missed(Revocation revocation, String session, Instant since) {
        Instant time = revocation.issuedBefore();
        return revocation.type() == Revocation.Type.IDENTITY
                && time != null
                && since.isAfter(time.plus(MAX_LAG))
                && session.startsWith("-" + UUID_VERSION, VERSION_AT - 1)
                && !spares(revocation, session);
    }

    /** The marks of the revocations and logouts of these ids, from this time on. */
    public static String marks(Entities entities, Stream<String> revocable, Instant from) {
        return revocable
                .filter(EntityId::isPossible)
                .flatMap(id -> Stream.concat(
                                entities
                                        .get(Revocations.TYPE, new RevocationId(id))
                                        .map(Revocation::issuedBefore)
                                        .stream(),
                                entities.get(Logouts.TYPE, new IdentityId(id)).map(Logout::at).stream())
                        .filter(time -> !time.isBefore(from))
                        .map(time -> mark(id, time)))
                .distinct()
                .collect(Collectors.joining());
    }

    /**
     * Whether the login knew this revocation when it began, or has caused it.
     *
     * @param session the id of its API session, or other text with its marks
     */
    public static boolean spares(Revocation revocation, String session) {
        Instant time = revocation.issuedBefore();
        ApiSessionId spared = revocation.spared();
        return time != null
                && (precedes(revocation.id().value(), time, session)
                        || (spared != null && spared.value().equals(session)));
    }

    /** Whether this revocation existed when the session's login began. Each new revocation of an id changes its time. */
    public static boolean precedes(String revokedId, Instant issuedBefore, String session) {
        return session.contains(mark(revokedId, issuedBefore));
    }

    private static String mark(String revokedId, Instant issuedBefore) {
        return "." + HexFormat.of().toHexDigits(revokedId.hashCode())
                + Long.toHexString(issuedBefore.getEpochSecond())
                + HexFormat.of().toHexDigits(issuedBefore.getNano());
    }
}
