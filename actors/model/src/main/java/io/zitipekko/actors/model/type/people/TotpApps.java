package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Logout;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Logouts;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.Revocations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whose TOTP codes count, and who may set up an app. A login at a provider makes a new device, so the apps of a
 * provider's person belong to the person: each device takes the codes of all of them, and a further app needs a code. An app
 * goes with its device, unless the person would be left without one. Any other identity has only its own app, because an
 * administrator has let it in. Pure.
 */
public final class TotpApps {
    /** How long a code entitles its session to set up a further app. */
    public static final Duration FURTHER_APP_WITHIN = Duration.ofMinutes(10);

    private TotpApps() {}

    public static boolean areShared(Entities entities, Person person) {
        return !person.isPrepared() && SsoProviders.of(entities, person).isPresent();
    }

    /** The person whose apps this identity shares; empty if it has only its own. */
    public static Optional<Person> sharedBy(Entities entities, IdentityId identity) {
        return Devices.owner(entities, identity).filter(person -> areShared(entities, person));
    }

    /** All verified apps of the person, also those of revoked devices and those that have outlived their device. */
    public static List<Mfa> of(Entities entities, PersonId person) {
        return Stream.concat(
                        entities.findAll(Mfas.TYPE, Mfas.BY_PERSON, person).stream(),
                        Devices.of(entities, person).stream().flatMap(device -> own(entities, device.id()).stream()))
                .distinct()
                .toList();
    }

    /** The verified apps that the identity has or shares, with its own first. */
    public static List<Mfa> of(Entities entities, IdentityId identity) {
        return Stream.concat(
                        own(entities, identity).stream(),
                        sharedBy(entities, identity).stream().flatMap(person -> of(entities, person.id()).stream()))
                .distinct()
                .toList();
    }

    /** Those whose codes count. The app of a revoked device may be a thief's. */
    public static List<Mfa> working(Entities entities, PersonId person) {
        return of(entities, person).stream().filter(app -> works(entities, app)).toList();
    }

    /** Those whose codes the identity takes, with its own first. */
    public static List<Mfa> working(Entities entities, IdentityId identity) {
        return of(entities, identity).stream()
                .filter(app -> identity.equals(app.identityId()) || works(entities, app))
                .toList();
    }

    private static boolean works(Entities entities, Mfa app) {
        IdentityId device = app.identityId();
        return device == null || app.personId() != null || !Devices.isRevoked(entities, device);
    }

    /** Whether the identity is asked for a code instead of being offered an app. */
    public static boolean has(Entities entities, IdentityId identity) {
        return !of(entities, identity).isEmpty();
    }

    /** The same for a person in the portal. */
    public static boolean has(Entities entities, Person person) {
        return !(areShared(entities, person) ? of(entities, person.id()) : working(entities, person.id())).isEmpty();
    }

    /**
     * Whether a session may begin to set up an app, read its secret, and verify it. Each of these steps must ask, because the
     * person's first app may come between them.
     *
     * @param codeAt when the session last gave a code; null if it never has
     */
    public static boolean mayAdd(Entities entities, IdentityId identity, @Nullable Instant codeAt, Instant now) {
        return !has(entities, identity)
                || (own(entities, identity).isEmpty()
                        && codeAt != null
                        && stillCounts(entities, identity, codeAt)
                        && now.isBefore(codeAt.plus(FURTHER_APP_WITHIN)));
    }

    /** Whether a code from that time can be of an app that the identity still takes. Tokens have their times in whole seconds. */
    public static boolean stillCounts(Entities entities, IdentityId identity, Instant codeAt) {
        return working(entities, identity).stream()
                .anyMatch(app -> app.meta().createdAt().getEpochSecond() <= codeAt.getEpochSecond());
    }

    /** The identities that may have logged in with a code of this app. */
    public static List<IdentityId> users(Entities entities, Mfa app) {
        Optional<IdentityId> own = Optional.ofNullable(app.identityId());
        Optional<PersonId> person = Optional.ofNullable(app.personId())
                .or(() -> own.flatMap(id -> sharedBy(entities, id)).map(Person::id));
        return Stream.concat(
                        own.stream(),
                        person.stream()
                                .flatMap(id -> Devices.of(entities, id).stream())
                                .map(Device::id))
                .distinct()
                .toList();
    }

    /** Whether the person can neither give a code nor set up an app, because each of their apps is of a revoked device. */
    public static boolean needsReset(Entities entities, Person person) {
        return areShared(entities, person)
                && !of(entities, person.id()).isEmpty()
                && working(entities, person.id()).isEmpty();
    }

    /** What to tell somebody who has lost their apps. */
    public static String resetAdvice(Person person) {
        return "an administrator can reset the second factor with 'ziti-pekko api DELETE people/" + person.id()
                + "/mfa'";
    }

    /**
     * Keeps a person's only app working when its device is revoked, because their other devices log in with it. An app that an
     * earlier revocation has ended stays so.
     */
    public static List<Change> onDisabled(Identity identity, Identity before, Entities entities) {
        return sharedBy(entities, identity.id()).stream()
                .filter(_ -> Devices.isRevoked(entities, identity.id()) && !Devices.isRevoked(entities, before))
                .flatMap(person -> own(entities, identity.id()).stream()
                        .filter(app -> of(entities, person.id()).equals(List.of(app)))
                        .<Change>map(app -> new Change.Put<>(Mfas.TYPE, app.withPersonId(person.id()), app)))
                .toList();
    }

    /** Keeps a person's last working app when its device is deleted. Otherwise the next login could set up a first one. */
    public static List<Change> onDelete(Identity identity, Entities entities) {
        return sharedBy(entities, identity.id()).stream()
                .flatMap(person -> own(entities, identity.id()).stream()
                        .filter(app -> working(entities, person.id()).equals(List.of(app)))
                        .<Change>map(app -> new Change.Put<>(
                                Mfas.TYPE, app.withPersonId(person.id()).withIdentityId(null), app)))
                .toList();
    }

    /** Deletes these apps, and ends the logins that may rest on their codes, because an app may be reset for being stolen. */
    public static List<Change> reset(Entities entities, List<Mfa> apps, Instant now) {
        List<Identity> users = users(entities, apps);
        List<Change> changes = new ArrayList<>();
        apps.forEach(app -> changes.add(new Change.Delete(Mfas.TYPE, app.id())));
        users.forEach(user -> changes.addAll(endLogins(entities, user, now)));
        Stream.concat(
                        apps.stream()
                                .flatMap(app -> Stream.ofNullable(app.personId()))
                                .flatMap(id -> entities.get(People.TYPE, id).stream()),
                        users.stream().flatMap(user -> Devices.owner(entities, user.id()).stream()))
                .distinct()
                .filter(person -> person.providerId() != null)
                .forEach(person -> changes.add(People.endPortalSessions(person, now)));
        return changes;
    }

    private static List<Identity> users(Entities entities, List<Mfa> apps) {
        return apps.stream()
                .flatMap(app -> users(entities, app).stream())
                .distinct()
                .flatMap(id -> entities.get(Identities.TYPE, id).stream())
                .toList();
    }

    /** Tokens end in any case, because routers would go on taking them. A legacy login that only waits for a code can go on. */
    private static List<Change> endLogins(Entities entities, Identity user, Instant now) {
        boolean mayRestOnACode = BrowserDevices.isOne(entities, user.id())
                || entities.findAll(ApiSessions.TYPE, ApiSessions.BY_IDENTITY, user.id()).stream()
                        .anyMatch(session -> session.totpAt() != null);
        return mayRestOnACode
                ? Logouts.of(user, Logout.Reason.ORDERED, now, entities)
                : Revocations.ofIdentity(user, now, entities);
    }

    private static Optional<Mfa> own(Entities entities, IdentityId identity) {
        return entities.find(Mfas.TYPE, Mfas.BY_IDENTITY, identity.value()).filter(Mfa::verified);
    }
}
