package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Reference;
import io.zitipekko.actors.model.entity.Account;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.FieldRules;
import io.zitipekko.transport.text.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entity type of the accounts at the built-in provider. Only an administrator creates one. Pure. */
public final class Accounts {
    /** No URL, because the provider answers under each name of each controller, and those change. A network has one such provider. */
    public static final String ISSUER = "urn:ziti-pekko:built-in";

    public static final String CLIENT_ID = "ziti";
    public static final String ADMIN_GROUP = "admins";
    public static final Duration LINK_LIFETIME = Duration.ofDays(3);

    private static final EntityType.Key<Account> BY_PERSON =
            new EntityType.Key<>("id", account -> List.of(account.id().value()));

    public static final EntityType.Key<Account> BY_LINK =
            new EntityType.Key<>("linkHash", account -> FieldRules.optional(account.linkHash()));

    public static final EntityType<Account> TYPE = EntityType.named("accounts", Account.class, PersonId::new)
            .unique(BY_LINK)
            .reference(Reference.cascade(BY_PERSON, () -> People.TYPE))
            .build();

    private Accounts() {}

    public static Optional<SsoProvider> provider(Entities entities) {
        return entities.all(SsoProviders.TYPE).stream()
                .filter(SsoProvider::hasAccounts)
                .findFirst();
    }

    /** Whether the person logs in at the built-in provider. */
    public static boolean serves(Entities entities, Person person) {
        return SsoProviders.of(entities, person)
                .filter(SsoProvider::hasAccounts)
                .isPresent();
    }

    public static boolean isSetUp(Entities entities, Person person) {
        return entities.get(TYPE, person.id()).filter(Account::hasCredentials).isPresent();
    }

    /** The built-in provider asserts nothing but its subjects, so the settings for other claims would never admit anybody. */
    static void check(SsoProvider provider, Entities entities) {
        boolean usual = provider.issuer().equals(ISSUER)
                && provider.clientId().equals(CLIENT_ID)
                && provider.anyone()
                && provider.boundOnly()
                && !provider.deviceCodes()
                && provider.groupsClaim() == null
                && provider.clientSecret() == null
                && provider.adminGroup() != null;
        if (!usual) {
            throw FieldRules.invalid(
                    "preset",
                    provider.preset().word(),
                    "everybody with an account may join, by a bound login. So it takes no issuer, client, domain, group, claim or device code,"
                            + " and keeps its admin group");
        }
    }

    /**
     * The changes that give a person a new link. A password and a TOTP app that they had stop working.
     *
     * @param wanted a new person, one who was invited, or one of the provider's, with the groups that they are to have
     */
    public static List<Change> link(
            Entities entities, SsoProvider provider, Person wanted, String linkHash, Instant now) {
        Person stored = entities.get(People.TYPE, wanted.id()).orElse(null);
        Account before = entities.get(TYPE, wanted.id()).orElse(null);
        if (wanted.providerId() != null && !serves(entities, wanted)) {
            throw FieldRules.invalid(
                    "name", wanted.name(), "this person logs in at another provider: choose another name");
        }
        if (wanted.blocked()) {
            throw new ModelException(
                    ModelException.Kind.INVALID,
                    Reason.Code.NO_ACCOUNT_WHILE_REVOKED.with(
                            wanted.name(),
                            before == null
                                    ? ""
                                    : ". With '--without account:" + wanted.id() + "', their old password stays dead"),
                    "name",
                    wanted.name());
        }
        List<Change> changes = new ArrayList<>();
        if (stored != null && stored.providerId() == null) {
            changes.addAll(firstPeriod(entities, stored, provider, now));
        }
        Person person = wanted.withProviderId(provider.id().value())
                .withSubject(wanted.id().value());
        changes.add(new Change.Put<>(People.TYPE, person, stored));
        changes.add(new Change.Put<>(
                TYPE,
                new Account(person.id(), changed(before, now), null, null, linkHash, now.plus(LINK_LIFETIME)),
                before));
        return changes;
    }

    /** The changes that end all unused links. A backup does not know which of them have been used since. */
    public static Stream<Change> endLinks(Entities entities) {
        return entities.all(TYPE).stream()
                .filter(account -> !account.hasCredentials())
                .map(account -> new Change.Delete(TYPE, account.id()));
    }

    /** The devices of somebody who was invited get one login period, and then need a login like any other. */
    private static List<Change> firstPeriod(Entities entities, Person person, SsoProvider provider, Instant now) {
        List<Change> changes = new ArrayList<>();
        for (Device device : Devices.of(entities, person.id())) {
            if (!provider.allowsApps() && Apps.isOne(entities, device.id())) {
                throw FieldRules.invalid(
                        "name",
                        person.name(),
                        "a device of theirs runs OpenZiti's tunneler, and would be locked out: run 'sso update "
                                + provider.name() + " --apps' first");
            }
            changes.addAll(Twins.underPolicyOf(provider, device, entities, now));
            if (!DeviceInvitations.isInvited(entities, device)) {
                changes.add(new Change.Put<>(
                        Devices.TYPE,
                        device.withLastLogin(now).withMeta(device.meta().touched(now)),
                        device));
            }
        }
        return changes;
    }

    /** The change that stores new credentials. */
    public static Change set(Account before, Authenticator.Password password, String totpSecret, Instant now) {
        return new Change.Put<>(
                TYPE, new Account(before.id(), changed(before, now), password, totpSecret, null, null), before);
    }

    /** The time always moves on
     * +import io.zitipekko.transport.text.Reason, whatever the clock shows. */
    private static Entity.Meta changed(@Nullable Account before, Instant now) {
        return before == null
                ? Entity.Meta.created(now, Map.of())
                : before.meta()
                        .touched(Collections.max(
                                List.of(now, before.meta().updatedAt().plusMillis(1))));
    }
}
