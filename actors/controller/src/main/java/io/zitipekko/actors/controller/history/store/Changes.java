package io.zitipekko.actors.controller.history.store;

import io.zitipekko.actors.controller.event.EntityChangeEvent;
import io.zitipekko.actors.controller.history.fact.Value;
import io.zitipekko.actors.controller.history.fact.Values;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.entity.Account;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Logout;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.entity.OwnEnd;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.entity.SpentToken;
import io.zitipekko.actors.model.entity.SshCommands;
import io.zitipekko.actors.model.entity.SshHost;
import io.zitipekko.actors.model.entity.SshKey;
import io.zitipekko.actors.model.entity.StrictMode;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.transport.identity.Fingerprint;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the changes of the model that the history records, and reads their entities. */
final class Changes {
    private static final Pattern ADMINISTRATIVE = Pattern.compile("\\S+ /(edge/management|fabric)/");
    private static final Pattern REVOKING = Pattern.compile("\\S+ /edge/management/v1/(revocations|api-sessions/)");
    private static final Set<String> OWNERS = Set.of("identityId", "routerId", "personId");
    private static final int MAX_LIST_LENGTH = 4000;

    /** The JVM does not cache a record's components, and one large change reads a hundred thousand fields. */
    private static final ClassValue<List<RecordComponent>> FIELDS = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
            return List.of(type.getRecordComponents());
        }
    };

    private Changes() {}

    /** Leaves out revocations that follow from a logout or another change, the marks of own ends, requests, and grants with their policies, which have records of their own. */
    static boolean isRecorded(EntityChangeEvent change) {
        Entity entity = entity(change);
        if (entity instanceof Revocation) {
            return isRevoking(change.author());
        }
        if (entity instanceof Logout logout) {
            // The change behind any other logout has a record of its own.
            return change.after() != null && logout.reason() == Logout.Reason.ORDERED;
        }
        return !(entity instanceof Grant
                        || entity instanceof AccessRequest
                        || entity instanceof OwnEnd
                        || entity instanceof SshCommands
                        || entity instanceof SpentToken
                        || (entity instanceof ServicePolicy policy && ServicePolicies.isOfGrant(policy)))
                && (isAdministrator(change.author()) || changesAccess(change));
    }

    static boolean isRevoking(Proposal.Author author) {
        Proposal.Source source = author.source();
        return source != null && REVOKING.matcher(source.method()).lookingAt();
    }

    static boolean isAdministrator(Proposal.Author author) {
        Proposal.Source source = author.source();
        return author.isCommandLine()
                || author.type().equals("scim")
                || (source != null
                        && !author.type().equals("person")
                        && ADMINISTRATIVE.matcher(source.method()).lookingAt());
    }

    /** What counts whoever has done it: a login, an enrollment, or the controller itself. */
    private static boolean changesAccess(EntityChangeEvent change) {
        Entity entity = entity(change);
        if (entity instanceof Identity) {
            // A person's login makes a device, which has a record of its own.
            return change.before() == null
                    ? !change.author().type().equals("person")
                    : differs(change, Identity.class, identity -> identity.disabledAt() != null);
        }
        if (entity instanceof Controller) {
            return change.before() == null || change.after() == null;
        }
        return entity instanceof Person
                || entity instanceof StrictMode
                || entity instanceof SshHost
                || entity instanceof SshKey
                || entity instanceof Account
                || namesDevice(change)
                || newCredential(change).isPresent()
                || (entity instanceof Mfa && differs(change, Mfa.class, mfa -> mfa.verified() ? mfa.id() : null));
    }

    static boolean namesDevice(EntityChangeEvent change) {
        return change.before() instanceof Device was
                && change.after() instanceof Device is
                && !DeviceNames.chosen(was).equals(DeviceNames.chosen(is));
    }

    /** A missing state counts as null. */
    private static <E> boolean differs(EntityChangeEvent change, Class<E> type, Function<E, @Nullable Object> part) {
        return !Optional.ofNullable(change.before())
                .map(type::cast)
                .map(part)
                .equals(Optional.ofNullable(change.after()).map(type::cast).map(part));
    }

    /** A new certificate's fingerprint, or a new password's salt. */
    static Optional<Object> newCredential(EntityChangeEvent change) {
        Object credential = credential(change.after());
        if (credential == null || credential.equals(credential(change.before()))) {
            return Optional.empty();
        }
        return Optional.of(credential);
    }

    /** A certificate's fingerprint, or a password's salt, which a stronger hash keeps. */
    private static @Nullable Object credential(@Nullable Entity entity) {
        if (entity instanceof Authenticator authenticator) {
            return authenticator.credential() instanceof Authenticator.Certificate certificate
                    ? certificate.fingerprint()
                    : ((Authenticator.Password) authenticator.credential()).salt();
        }
        return entity instanceof EdgeRouter router ? router.fingerprint() : null;
    }

    /** The same for its creation and its logins. */
    static String certificate(Fingerprint fingerprint) {
        return "certificate " + fingerprint.hex().substring(0, 12);
    }

    static Entity entity(EntityChangeEvent change) {
        return Objects.requireNonNull(change.after() == null ? change.before() : change.after());
    }

    /** The person, identity or router that the entity is, or belongs to. */
    static Optional<EntityId> subject(Entity entity) {
        EntityId id = entity instanceof Revocation revocation && revocation.type() == Revocation.Type.IDENTITY
                ? new IdentityId(entity.id().value())
                : entity.id();
        return id instanceof PersonId || id instanceof IdentityId || id instanceof RouterId
                ? Optional.of(id)
                : field(entity, OWNERS).filter(EntityId.class::isInstance).map(EntityId.class::cast);
    }

    /** The fields that an update has changed. */
    static List<String> fields(EntityChangeEvent change) {
        Entity before = change.before();
        Entity after = change.after();
        if (before == null || after == null) {
            return List.of();
        }
        return FIELDS.get(after.getClass()).stream()
                .filter(field -> field.getType() == Entity.Meta.class
                        ? !before.meta().tags().equals(after.meta().tags())
                        : !Objects.deepEquals(value(field, before), value(field, after)))
                .map(field -> field.getType() == Entity.Meta.class ? "tags" : field.getName())
                .toList();
    }

    static <T> List<T> without(List<T> all, Collection<T> others) {
        Set<T> known = new HashSet<>(others);
        return all.stream().filter(one -> !known.contains(one)).toList();
    }

    static Values list(Stream<Value> all) {
        return Values.within(MAX_LIST_LENGTH, all.toList());
    }

    static Value name(Object text) {
        return Value.name(Columns.clipped(text.toString()));
    }

    static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static String quoted(Object text) {
        return name(text).toString();
    }

    /** The first of these fields that has a value. */
    static Optional<Object> field(Object entity, Set<String> names) {
        return FIELDS.get(entity.getClass()).stream()
                .filter(field -> names.contains(field.getName()))
                .flatMap(field -> Stream.ofNullable(value(field, entity)))
                .findFirst();
    }

    private static @Nullable Object value(RecordComponent field, Object entity) {
        try {
            return field.getAccessor().invoke(entity);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + field, e);
        }
    }
}
