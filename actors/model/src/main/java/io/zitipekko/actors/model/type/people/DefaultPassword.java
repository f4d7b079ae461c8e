package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The default administrator's password would bypass a provider and its MFA. So it is off once a provider has an admin group, unless
 * that administrator has a second factor. Pure.
 */
public final class DefaultPassword {
    /** How long its sessions go on after it is turned off, and how long it works after a reset on a controller's machine. */
    public static final Duration GRACE = Duration.ofHours(1);

    private static final String RESET_AT = "ziti-pekko-reset-at";
    private static final String ADMIN_GROUP_SINCE = "ziti-pekko-admin-group-since";

    private DefaultPassword() {}

    /** Whether this is the default administrator, and a password is all that they need. A TOTP app that is only demanded could be set up by a thief. */
    private static boolean isSoleFactor(Entities entities, Identity identity) {
        return identity.defaultAdmin()
                && !Mfas.enrolled(entities, identity.id())
                && entities.get(AuthPolicies.TYPE, identity.authPolicyId())
                        .filter(policy -> policy.secondary().requiredSigner() != null)
                        .isEmpty();
    }

    /** Whether the identity's password is off, apart from the time after a reset. */
    public static boolean isOff(Entities entities, Identity identity) {
        return offSince(entities, identity).isPresent();
    }

    /** Whether a new login with the identity's password is refused. */
    public static boolean isRefused(Entities entities, Identity identity, Instant now) {
        return isOff(entities, identity)
                && resets(entities, identity, now).noneMatch(at -> now.isBefore(at.plus(GRACE)));
    }

    /** When the identity's logins by password end; {@link Instant#MAX} if they do not. */
    public static Instant end(Entities entities, Identity identity, Instant now) {
        return offSince(entities, identity)
                .flatMap(since -> Stream.concat(Stream.of(since), resets(entities, identity, now))
                        .max(Comparator.naturalOrder()))
                .map(latest -> latest.plus(GRACE))
                .orElse(Instant.MAX);
    }

    private static Optional<Instant> offSince(Entities entities, Identity identity) {
        return isSoleFactor(entities, identity)
                ? entities.all(SsoProviders.TYPE).stream()
                        .filter(provider -> provider.adminGroup() != null)
                        .map(DefaultPassword::adminGroupSince)
                        .min(Comparator.naturalOrder())
                : Optional.empty();
    }

    private static Instant adminGroupSince(SsoProvider provider) {
        return Tags.time(provider.meta(), ADMIN_GROUP_SINCE)
                .orElse(provider.meta().createdAt());
    }

    private static Stream<Instant> resets(Entities entities, Identity identity, Instant now) {
        return entities.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, identity.id()).stream()
                .flatMap(own -> Tags.time(own.meta(), RESET_AT).stream())
                .filter(at -> !at.isAfter(now));
    }

    /** The password as a reset on a controller's machine stores it. */
    public static Authenticator afterReset(Authenticator password, Instant now) {
        return new Authenticator(
                password.id(),
                Tags.withTime(password.meta(), RESET_AT, now),
                password.identityId(),
                password.credential());
    }

    /** The changed provider, which remembers when it got an admin group, if that was after its creation. */
    public static SsoProvider remembering(SsoProvider provider, SsoProvider before) {
        Optional<Instant> since = before.adminGroup() == null
                ? Optional.of(provider.meta().updatedAt())
                : Tags.time(before.meta(), ADMIN_GROUP_SINCE);
        return provider.withMeta(since.filter(_ -> provider.adminGroup() != null)
                .map(at -> Tags.withTime(provider.meta(), ADMIN_GROUP_SINCE, at))
                .orElseGet(() -> Tags.without(provider.meta(), ADMIN_GROUP_SINCE)));
    }

    /** What an administrator must know about a provider's admin group, in whole sentences. The provider need not be stored. */
    public static Optional<String> notice(Entities entities, SsoProvider provider) {
        return provider.adminGroup() != null
                        && entities.all(Identities.TYPE).stream().anyMatch(identity -> isSoleFactor(entities, identity))
                ? Optional.of("With an admin group, the default administrator's password does not log in, and its open"
                        + " sessions end within an hour. If no administrator can log in, 'controller edge"
                        + " reset-password' lets it work for an hour.")
                : Optional.empty();
    }
}
