package io.zitipekko.actors.model.type.holdings;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Ca;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Logout;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Cas;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.people.Accounts;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.TotpApps;
import io.zitipekko.actors.model.type.ssh.SshKeys;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Something with which its holder gets in.
 *
 * @param id as {@code --without} takes it
 * @param entity the one that stores it
 * @param holder the identity that it belongs to, or else its person
 * @param since when it was added or last replaced, by which one can tell a thief's from the owner's
 */
public record Credential(String id, Kind kind, EntityId entity, EntityId holder, String name, Instant since) {
    public enum Kind {
        /** With the certificate that its enrollment gave it. An administrator's logins count as one, too. */
        DEVICE("device"),
        /** All sessions in web apps and in the portal. */
        BROWSERS("browsers"),
        CERTIFICATE("certificate"),
        PASSWORD("password"),
        ENROLLMENT_TOKEN("enrollment token"),
        EXTERNAL_ID("external ID"),
        TOTP_APP("TOTP app"),
        SSH_KEY("SSH key"),
        /** The password and TOTP app at the built-in provider, or the link that sets them. */
        ACCOUNT("account");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /** The changes that keep it from working, whatever else is undone later. A device stays, so that its revocation does. */
    public List<Change> removal(Entities entities, Instant now) {
        return switch (kind) {
            case DEVICE -> Devices.disable(identity(entities), now, null, entities);
            case BROWSERS ->
                Stream.concat(
                                Devices.logOut(identity(entities), Logout.Reason.ORDERED, now, entities).stream(),
                                Devices.owner(entities, identity(entities).id()).stream()
                                        .map(person -> People.endPortalSessions(person, now)))
                        .toList();
            case CERTIFICATE, PASSWORD -> List.of(new Change.Delete(Authenticators.TYPE, entity));
            case ENROLLMENT_TOKEN -> List.of(new Change.Delete(Enrollments.TYPE, entity));
            case EXTERNAL_ID -> {
                Identity before = identity(entities);
                Identity after =
                        before.withExternalId(null).withMeta(before.meta().touched(now));
                yield List.of(new Change.Put<>(Identities.TYPE, after, before));
            }
            case TOTP_APP ->
                TotpApps.reset(
                        entities, entities.get(Mfas.TYPE, entity).stream().toList(), now);
            // Whoever had its password may have joined with it.
            case ACCOUNT ->
                Stream.concat(
                                Stream.of(new Change.Delete(Accounts.TYPE, entity)),
                                Holdings.of(
                                        entities,
                                        entities.get(People.TYPE, entity).stream()
                                                .toList())
                                        .endLogins(entities, now)
                                        .stream())
                        .toList();
            case SSH_KEY -> List.of(new Change.Delete(SshKeys.TYPE, entity));
        };
    }

    /** The third-party CAs that may enroll it as a new identity, once its own identity no longer has it. */
    public List<Ca> enrollingCas(Entities entities) {
        boolean foreign = kind == Kind.CERTIFICATE
                && entities.get(Authenticators.TYPE, entity)
                        .filter(stored ->
                                stored.credential() instanceof Authenticator.Certificate own && !own.issuedByNetwork())
                        .isPresent();
        if (!foreign && kind != Kind.EXTERNAL_ID) {
            return List.of();
        }
        return entities.all(Cas.TYPE).stream()
                .filter(ca -> ca.verified() && ca.autoEnrollmentEnabled() && (foreign || ca.externalIdClaim() != null))
                .toList();
    }

    private Identity identity(Entities entities) {
        return entities.get(Identities.TYPE, (IdentityId) holder).orElseThrow();
    }
}
