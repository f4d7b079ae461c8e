package io.zitipekko.actors.model.type.holdings;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Logout;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SshCommands;
import io.zitipekko.actors.model.entity.SshKey;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.holdings.Credential.Kind;
import io.zitipekko.actors.model.type.people.Accounts;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.people.DeviceInvitations;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.PersonNames;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.type.people.TotpApps;
import io.zitipekko.actors.model.type.ssh.RunningCommands;
import io.zitipekko.actors.model.type.ssh.SshKeys;
import io.zitipekko.transport.ssh.SshPublicKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything that some people hold, or identities by themselves. A revocation, its undoing and its receipt all read this, and so do a logout, a reset and a merge. It leaves
 * nothing out for its state, because what does not work now may work again tomorrow. Pure.
 *
 * @param people empty for identities by themselves
 * @param identities all devices of these people, with those of their browsers and of their logins as administrators
 */
public record Holdings(List<Person> people, Set<IdentityId> identities) {
    private static final String EXTERNAL_ID = "external-id";

    public static Holdings of(Entities entities, List<Person> people) {
        Set<IdentityId> identities = people.stream()
                .flatMap(person -> Devices.of(entities, person.id()).stream())
                .map(Device::id)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        return new Holdings(people, identities);
    }

    public static Holdings of(IdentityId identity) {
        return new Holdings(List.of(), Set.of(identity));
    }

    /** The changes that end all logins and invitations, and the people's sessions in the portal and at their provider. */
    public List<Change> logOut(Entities entities, Instant now) {
        List<Change> changes = new ArrayList<>(endLogins(entities, now));
        // This brings the devices in step with their person, so it follows them.
        people.forEach(person -> changes.add(new Change.Put<>(People.TYPE, People.loggedOut(person, now), person)));
        return changes;
    }

    /** The changes that end the logins of all devices, browsers and administrators, and the people's unused invitations. */
    public List<Change> endLogins(Entities entities, Instant now) {
        List<Change> changes = new ArrayList<>(endInvitations(entities));
        identities.stream()
                .filter(id -> !isInvitation(entities, id))
                .flatMap(id -> entities.get(Identities.TYPE, id).stream())
                .forEach(identity -> changes.addAll(Devices.logOut(identity, Logout.Reason.ORDERED, now, entities)));
        return changes;
    }

    /** The changes that delete the people's enrollment tokens, and the devices that have only waited for those. */
    public List<Change> endInvitations(Entities entities) {
        List<Change> changes = new ArrayList<>();
        for (IdentityId id : people.isEmpty() ? Set.<IdentityId>of() : identities) {
            // These come first, and fail if a token was used meanwhile.
            entities.findAll(Enrollments.TYPE, Enrollments.BY_IDENTITY, id)
                    .forEach(token -> changes.add(new Change.Delete(Enrollments.TYPE, token.id())));
            if (isInvitation(entities, id)) {
                changes.add(new Change.Delete(Identities.TYPE, id));
            }
        }
        return changes;
    }

    /** A revoked device stays, so that its revocation does. */
    private boolean isInvitation(Entities entities, IdentityId id) {
        return !people.isEmpty()
                && !Devices.isRevoked(entities, id)
                && entities.get(Devices.TYPE, id)
                        .filter(device -> DeviceInvitations.isInvited(entities, device))
                        .isPresent();
    }

    /** Each device comes before its own credentials. The TOTP apps and SSH keys come last, because all devices may use them. */
    public List<Credential> credentials(Entities entities, Instant now) {
        List<Credential> all = new ArrayList<>();
        for (IdentityId id : identities) {
            entities.get(Identities.TYPE, id).ifPresent(identity -> all.addAll(credentials(entities, identity, now)));
        }
        for (Person person : people) {
            entities.get(Accounts.TYPE, person.id())
                    .ifPresent(account -> all.add(new Credential(
                            "account:" + person.id(),
                            Kind.ACCOUNT,
                            person.id(),
                            person.id(),
                            account.hasCredentials() ? "password and TOTP app" : "unused link",
                            account.meta().updatedAt())));
            TotpApps.of(entities, person.id()).forEach(app -> all.add(app(entities, app)));
            for (SshKey key : SshKeys.of(entities, person.id())) {
                String name = (SshPublicKey.parse(key.key()).fingerprint() + " " + key.name()).strip();
                all.add(new Credential(
                        key.id().value(),
                        Kind.SSH_KEY,
                        key.id(),
                        person.id(),
                        name,
                        key.meta().updatedAt()));
            }
        }
        return all;
    }

    private List<Credential> credentials(Entities entities, Identity identity, Instant now) {
        IdentityId id = identity.id();
        List<Credential> all = new ArrayList<>();
        List<Authenticator> further =
                new ArrayList<>(entities.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, id));
        if (!people.isEmpty()) {
            boolean browsers = BrowserDevices.isOne(entities, id);
            List<Authenticator> keys = ownKeys(identity, further, browsers);
            further.removeAll(keys);
            Instant since = browsers || keys.isEmpty()
                    ? identity.meta().createdAt()
                    : keys.getFirst().meta().createdAt();
            all.add(new Credential(id.value(), browsers ? Kind.BROWSERS : Kind.DEVICE, id, id, identity.name(), since));
        }
        for (Authenticator each : further) {
            all.add(
                    each.credential() instanceof Authenticator.Certificate certificate
                            ? stored(
                                    each,
                                    Kind.CERTIFICATE,
                                    id,
                                    certificate.fingerprint().hex())
                            : stored(each, Kind.PASSWORD, id, ((Authenticator.Password) each.credential()).username()));
        }
        entities.findAll(Enrollments.TYPE, Enrollments.BY_IDENTITY, id).stream()
                .filter(token -> token.expiresAt().isAfter(now))
                .forEach(token -> all.add(stored(token, Kind.ENROLLMENT_TOKEN, id, token.method())));
        if (people.isEmpty()) {
            TotpApps.working(entities, id).forEach(app -> all.add(app(entities, app)));
        }
        Optional.ofNullable(identity.externalId())
                .ifPresent(externalId -> all.add(new Credential(
                        people.isEmpty() ? EXTERNAL_ID : EXTERNAL_ID + ":" + id,
                        Kind.EXTERNAL_ID,
                        id,
                        id,
                        externalId,
                        identity.meta().createdAt())));
        return all;
    }

    /**
     * The certificates that a device's entry stands for: the gateways', or the only one that the network has issued to it. Of two, either
     * may be a thief's.
     */
    private static List<Authenticator> ownKeys(Identity identity, List<Authenticator> all, boolean browsers) {
        List<Authenticator> issued = all.stream()
                .filter(each -> each.credential() instanceof Authenticator.Certificate own && own.issuedByNetwork())
                .toList();
        if (browsers) {
            return issued.stream()
                    .filter(each -> each.meta().tags().containsKey(BrowserDevices.CONTROLLER_TAG))
                    .toList();
        }
        return issued.size() == 1 && !SsoAdministrators.isOne(identity) ? issued : Collections.emptyList();
    }

    /** One that is kept for its person works whatever becomes of its device. */
    private static Credential app(Entities entities, Mfa app) {
        String name = Optional.ofNullable(app.identityId())
                .flatMap(device -> entities.get(Identities.TYPE, device))
                .map(Identity::name)
                .orElse("of a deleted device");
        EntityId holder = app.personId() != null ? app.personId() : Objects.requireNonNull(app.identityId());
        return stored(app, Kind.TOTP_APP, holder, name);
    }

    private static Credential stored(Entity entity, Kind kind, EntityId holder, String name) {
        return new Credential(
                entity.id().value(),
                kind,
                entity.id(),
                holder,
                name,
                entity.meta().updatedAt());
    }

    /** The SSH hosts whose last report has a command of theirs, even if its device has been deleted since. */
    public Set<IdentityId> hostsWithCommands(Entities entities) {
        Stream<SshCommands> ofIdentities = identities.stream()
                .flatMap(client -> entities.findAll(RunningCommands.TYPE, RunningCommands.BY_CLIENT, client).stream());
        Stream<SshCommands> ofPeople = people.stream()
                .flatMap(person ->
                        Stream.concat(Stream.of(person.id().value()), PersonNames.formerIds(entities, person)))
                .flatMap(id -> entities.findAll(RunningCommands.TYPE, RunningCommands.BY_PERSON, id).stream());
        return Stream.concat(ofIdentities, ofPeople).map(SshCommands::id).collect(Collectors.toSet());
    }

    /** The SSH hosts with a command of a deleted identity that may have been a device of these people. */
    public Set<IdentityId> hostsWithUnknownCommands(Entities entities) {
        return people.isEmpty() ? Set.of() : RunningCommands.hostsWithUnknownOwners(entities);
    }
}
