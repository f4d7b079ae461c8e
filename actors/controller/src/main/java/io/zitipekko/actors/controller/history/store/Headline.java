package io.zitipekko.actors.controller.history.store;

import io.zitipekko.actors.controller.enrollment.JobEnrollments;
import io.zitipekko.actors.controller.enrollment.KeyEnrollments;
import io.zitipekko.actors.controller.event.EntityChangeEvent;
import io.zitipekko.actors.controller.history.fact.AccessChange;
import io.zitipekko.actors.controller.history.fact.Fact;
import io.zitipekko.actors.controller.history.fact.FieldChange;
import io.zitipekko.actors.controller.history.fact.Value;
import io.zitipekko.actors.controller.history.fact.Values;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.DirectMode;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Logout;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.RemovedController;
import io.zitipekko.actors.model.entity.SshHost;
import io.zitipekko.actors.model.entity.SshKey;
import io.zitipekko.actors.model.entity.StrictMode;
import io.zitipekko.actors.model.entity.VouchingMode;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.ssh.SshPublicKey;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a change of an entity is, as a fact and as the beginning of its record's detail.
 *
 * @param text for example {@code updated service policy 'db.dial': identityRoles}
 */
record Headline(Fact fact, String text) {
    private static final Pattern WORD = Pattern.compile("(?<=[a-z])(?=[A-Z])");

    /** @param subject the name of the entity's {@link Changes#subject}; empty if it has none */
    static Headline of(EntityChangeEvent change, String subject, List<FieldChange> values, AccessChange access) {
        Entity entity = Changes.entity(change);
        String owner = subject.isEmpty() ? "" : " of " + Changes.quoted(subject);
        boolean exists = change.after() != null;
        Optional<Object> credential = Changes.newCredential(change);
        if (credential.isPresent()) {
            return credential.get() instanceof Fingerprint fingerprint
                    ? new Headline(
                            new Fact.NewCredential(Fact.Credential.CERTIFICATE),
                            "new " + Changes.certificate(fingerprint) + owner)
                    : new Headline(new Fact.NewCredential(Fact.Credential.PASSWORD), "new password" + owner);
        }
        if (entity instanceof Logout) {
            return new Headline(new Fact.LoginsEnded(true), "ended all logins" + owner);
        }
        if (entity instanceof StrictMode) {
            return new Headline(
                    new Fact.ModeSet(Fact.Mode.STRICT, exists), "turned strict mode " + (exists ? "on" : "off"));
        }
        if (entity instanceof DirectMode) {
            return new Headline(
                    new Fact.ModeSet(Fact.Mode.DIRECT_PATHS, exists), "turned direct paths " + (exists ? "on" : "off"));
        }
        if (entity instanceof VouchingMode) {
            return new Headline(
                    new Fact.ModeSet(Fact.Mode.TRUSTED_ROUTERS, exists),
                    "turned trusted routers " + (exists ? "on" : "off"));
        }
        if (entity instanceof Device device && Changes.namesDevice(change)) {
            String name = DeviceNames.chosen(device);
            return new Headline(
                    new Fact.DeviceNamed(name),
                    name.isEmpty() ? "removed the name of a device" : "named a device " + Changes.quoted(name));
        }
        if (entity instanceof SshKey key) {
            return new Headline(
                    new Fact.SshKeyChanged(exists, Columns.clipped(key.name())),
                    (exists ? "added" : "removed") + " SSH key "
                            + SshPublicKey.parse(key.key()).fingerprint()
                            + (key.name().isEmpty() ? "" : " (" + Changes.quoted(key.name()) + ")") + owner);
        }
        if (entity instanceof SshHost host) {
            return new Headline(
                    new Fact.SshHostChanged(Fact.Verb.of(change.eventType())),
                    change.eventType() + " the SSH settings" + owner + ", with the host key "
                            + SshPublicKey.parse(host.key()).fingerprint());
        }
        if (entity instanceof RemovedController removed) {
            return ofMember(removed.beingAdded() ? Fact.MemberStep.ADMITTED : Fact.MemberStep.REMOVED, change);
        }
        if (entity instanceof Controller
                && change.before() != null
                && exists
                && Changes.fields(change).isEmpty()) {
            return ofMember(Fact.MemberStep.ADDED, change);
        }
        Optional<Object> name = Changes.field(entity, Set.of("name"));
        boolean hasJoined =
                entity instanceof Identity && change.before() == null && !Changes.isAdministrator(change.author());
        Fact.Edit edit = new Fact.Edit(
                Fact.Verb.of(change.eventType()),
                WORD.matcher(entity.getClass().getSimpleName()).replaceAll(" ").toLowerCase(Locale.ROOT),
                Columns.clipped(name.orElse(change.entityId()).toString()),
                Changes.fields(change),
                values,
                hasJoined ? admission(entity.meta().tags()) : Fact.Admission.NONE,
                entity instanceof Person
                        ? ofPerson((Person) change.before(), (Person) change.after())
                        : Fact.PersonChange.NONE,
                access);
        return new Headline(
                edit,
                change.eventType() + " " + edit.type() + " " + Value.name(edit.name()) + (name.isPresent() ? "" : owner)
                        + (edit.fields().isEmpty() ? "" : ": " + String.join(", ", edit.fields()))
                        + text(edit.admission()) + text(edit.person()));
    }

    private static Headline ofMember(Fact.MemberStep step, EntityChangeEvent change) {
        return new Headline(
                new Fact.MemberChanged(step, change.entityId()),
                Changes.words(step) + " controller " + Changes.quoted(change.entityId()));
    }

    /** The tags are deleted with the identity. */
    private static Fact.Admission admission(Map<String, Object> tags) {
        Function<String, String> tag = name -> Columns.clipped(Objects.toString(tags.get(name), ""));
        return new Fact.Admission(
                tag.apply(KeyEnrollments.KEY_TAG),
                tag.apply(JobEnrollments.RULE_TAG),
                tag.apply(JobEnrollments.SUBJECT_TAG));
    }

    private static String text(Fact.Admission admission) {
        if (admission.joinRule().isEmpty()) {
            return admission.enrollmentKey().isEmpty()
                    ? ""
                    : "; enrollment key " + Value.name(admission.enrollmentKey());
        }
        return "; join rule " + Value.name(admission.joinRule()) + ", subject " + Value.name(admission.subject());
    }

    private static Fact.PersonChange ofPerson(@Nullable Person before, @Nullable Person after) {
        Set<String> had = before == null ? Set.of() : before.groups();
        Set<String> has = after == null ? Set.of() : after.groups();
        Fact.PersonState was = before == null ? Fact.PersonState.ACTIVE : state(before);
        return new Fact.PersonChange(
                after == null || (state(after) == was && !isRevokedAgain(before, after))
                        ? Fact.PersonState.UNCHANGED
                        : state(after),
                groups(has, had),
                groups(had, has));
    }

    private static boolean isRevokedAgain(@Nullable Person before, Person after) {
        return before != null && !Objects.equals(before.revokedAt(), after.revokedAt());
    }

    private static Fact.PersonState state(Person person) {
        if (person.revokedAt() != null) {
            return Fact.PersonState.REVOKED;
        }
        return person.active() ? Fact.PersonState.ACTIVE : Fact.PersonState.DEACTIVATED;
    }

    private static Values groups(Set<String> in, Set<String> notIn) {
        return Changes.list(Changes.without(List.copyOf(in), notIn).stream()
                .map(Columns::clipped)
                .map(Value::plain));
    }

    private static String text(Fact.PersonChange person) {
        return (person.state() == Fact.PersonState.UNCHANGED ? "" : "; " + Changes.words(person.state()))
                + (person.groupsAdded().count() == 0 ? "" : "; groups added: " + person.groupsAdded())
                + (person.groupsRemoved().count() == 0 ? "" : "; groups removed: " + person.groupsRemoved());
    }
}
