package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.IdentityId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** When the devices of a provider's people lose their access, unless the person logs in there again. Pure. */
public final class LoginPeriods {
    private LoginPeriods() {}

    /** Empty for an identity that is no such device. The period of a forbidden app has no length. */
    public static Optional<Instant> end(Entities entities, IdentityId identity) {
        return end(entities, identity, Instant.MAX);
    }

    /**
     * The same for one session. Several machines share an administrator's identity, and a login on one of them must not
     * extend the sessions of the others.
     *
     * @param tokenLogin when a provider's token opened the session; {@link Instant#MAX} for other credentials
     */
    public static Optional<Instant> end(Entities entities, IdentityId identity, Instant tokenLogin) {
        Device device = entities.get(Devices.TYPE, identity).orElse(null);
        if (device == null) {
            return Optional.empty();
        }
        // An invited device has had no login yet.
        Instant last =
                Objects.requireNonNullElse(device.lastLogin(), device.meta().createdAt());
        Instant start = last.isAfter(tokenLogin) ? tokenLogin : last;
        // Tokens have their times in whole seconds.
        return provider(entities, identity).map(provider -> start.truncatedTo(ChronoUnit.SECONDS)
                .plusSeconds(Apps.forbiddenBy(entities, identity).isPresent() ? 0 : provider.loginPeriodSeconds()));
    }

    /** How long before the end a person is told. */
    public static Duration notice(SsoProvider provider) {
        return Collections.min(List.of(
                Duration.ofDays(1),
                Duration.ofSeconds(provider.loginPeriodSeconds()).dividedBy(4)));
    }

    public static boolean isOver(Entities entities, IdentityId identity, Instant now) {
        return end(entities, identity).filter(end -> !end.isAfter(now)).isPresent();
    }

    /** The provider of the device's person. */
    public static Optional<SsoProvider> provider(Entities entities, IdentityId identity) {
        return Devices.owner(entities, identity).flatMap(person -> SsoProviders.of(entities, person));
    }
}
