package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import java.util.Optional;

/**
 * The devices that cannot prove themselves to a host, because their certificate lacks the mark of {@link OwnEnds}. Most of
 * them run one of OpenZiti's apps. Pure.
 */
public final class Apps {
    private Apps() {}

    /** False for a device that has no key yet. */
    public static boolean isOne(Entities entities, IdentityId device) {
        return entities.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, device).stream()
                .anyMatch(each ->
                        each.credential() instanceof Authenticator.Certificate && !OwnEnds.has(entities, each.id()));
    }

    /** The provider that forbids this device. It then counts as expired, and cannot be renewed. */
    public static Optional<SsoProvider> forbiddenBy(Entities entities, IdentityId device) {
        return LoginPeriods.provider(entities, device)
                .filter(provider -> !provider.allowsApps() && isOne(entities, device));
    }

    /** How many devices of the provider's people are apps. */
    public static long count(Entities entities, SsoProvider provider) {
        return entities.findAll(People.TYPE, People.BY_PROVIDER, provider.id()).stream()
                .flatMap(person -> Devices.of(entities, person.id()).stream())
                .filter(device -> isOne(entities, device.id()))
                .count();
    }

    public static String refusal(SsoProvider provider) {
        return "provider '" + provider.name()
                + "' does not allow OpenZiti's tunnelers, or other programs that cannot prove"
                + " themselves to a host: join with 'ziti-pekko up URL', or ask an administrator";
    }
}
