package io.zitipekko.api.management.identity;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SshKey;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.ssh.SshKeys;
import io.zitipekko.transport.ssh.SshPublicKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds all that lets somebody in again when their revocation is undone. */
final class Credentials {
    /**
     * @param since when it was added or last replaced, by which one can tell a thief's from the owner's
     * @param removal the changes that keep it from working
     */
    record Credential(String id, String kind, String name, Instant since, List<Change> removal) {}

    private Credentials() {}

    static List<Credential> ofIdentity(ModelView view, Identity identity, Instant now) {
        List<Credential> all = new ArrayList<>();
        for (Authenticator each : view.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, identity.id())) {
            all.add(
                    each.credential() instanceof Authenticator.Certificate certificate
                            ? deleted(
                                    Authenticators.TYPE,
                                    each,
                                    "certificate",
                                    certificate.fingerprint().hex())
                            : deleted(
                                    Authenticators.TYPE,
                                    each,
                                    "password",
                                    ((Authenticator.Password) each.credential()).username()));
        }
        view.findAll(Enrollments.TYPE, Enrollments.BY_IDENTITY, identity.id()).stream()
                .filter(token -> token.expiresAt().isAfter(now))
                .forEach(token -> all.add(deleted(Enrollments.TYPE, token, "enrollment token", token.method())));
        totpApp(view, identity).ifPresent(all::add);
        String externalId = identity.externalId();
        if (externalId != null) {
            Identity without =
                    identity.withExternalId(null).withMeta(identity.meta().touched(now));
            all.add(new Credential(
                    "external-id",
                    "external ID",
                    externalId,
                    identity.meta().createdAt(),
                    List.of(new Change.Put<>(Identities.TYPE, without, identity))));
        }
        return all;
    }

    /** A device that is left out stays revoked, with all its own credentials. */
    static List<Credential> ofPerson(ModelView view, Person person, Instant now) {
        if (!person.active()) {
            return List.of();
        }
        List<Credential> all = new ArrayList<>();
        for (Identity device : Devices.suspended(view, person.id())) {

            // The browsers have no key, and their sessions have ended.
            if (!BrowserDevices.isOne(view, device.id())) {
                all.add(new Credential(
                        device.id().value(),
                        "device",
                        device.name(),
                        device.meta().createdAt(),
                        Devices.disable(device, now, null, view)));
            }
            totpApp(view, device).ifPresent(all::add);
        }
        for (SshKey key : SshKeys.of(view, person.id())) {
            String name = SshPublicKey.parse(key.key()).fingerprint() + " " + key.name();
            all.add(deleted(SshKeys.TYPE, key, "SSH key", name.strip()));
        }
        return all;
    }

    private static Optional<Credential> totpApp(ModelView view, Identity identity) {
        return view.find(Mfas.TYPE, Mfas.BY_IDENTITY, identity.id().value())
                .filter(Mfa::verified)
                .map(app -> deleted(Mfas.TYPE, app, "TOTP app", identity.name()));
    }

    private static Credential deleted(EntityType<?> type, Entity entity, String kind, String name) {
        return new Credential(
                entity.id().value(),
                kind,
                name,
                entity.meta().updatedAt(),
                List.of(new Change.Delete(type, entity.id())));
    }
}
