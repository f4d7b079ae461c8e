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
        Instant loggedOutAt = device.loggedOutAt();
        if (loggedOutAt != null) {
            return Optional.of(loggedOutAt.truncatedTo(ChronoUnit.SECONDS));
        }
        return provider(entities, identity)
                .map(provider -> Apps.forbiddenBy(entities, identity).isPresent()
                        ? start.truncatedTo(ChronoUnit.SECONDS)
                        : end(provider, start));
    }

    /** The end of any login at this provider. */
    public static Instant end(SsoProvider provider, Instant login) {
        // Tokens have their times in whole seconds.
        Instant start = login.truncatedTo(ChronoUnit.SECONDS);
        SsoProvider.Lapsed lapsed = provider.lapsed();
        return start.plusSeconds(
                lapsed == null || start.isAfter(lapsed.loginsUntil())
                        ? provider.loginPeriodSeconds()
                        : Math.min(provider.loginPeriodSeconds(), lapsed.periodSeconds()));
    }

    /** The changed provider, with what it must remember of its former settings. */
    static SsoProvider remembering(SsoProvider provider, SsoProvider before) {
        Instant now = provider.meta().updatedAt();
        long period = before.loginPeriodSeconds();
        SsoProvider.Lapsed lapsed = before.lapsed();
        Instant ended = now.minusSeconds(period);
        if (provider.loginPeriodSeconds() > period && (lapsed == null || ended.isAfter(lapsed.loginsUntil()))) {
            lapsed = new SsoProvider.Lapsed(ended, period);
        }
        boolean tightened = provider.loginPeriodSeconds() < period || (before.allowsApps() && !provider.allowsApps());
        return provider.withLapsed(lapsed).withTightenedAt(tightened ? now : before.tightenedAt());
    }

    /** How long before the end a person is told. */
    public static Duration notice(SsoProvider provider) {
        return Collections.min(List.of(
                Duration.ofDays(1),
                Duration.ofSeconds(provider.loginPeriodSeconds()).dividedBy(4)));
    }

    /** The provider of the device's person. */
    public static Optional<SsoProvider> provider(Entities entities, IdentityId identity) {
        return Devices.owner(entities, identity).flatMap(person -> SsoProviders.of(entities, person));
    }
}
