package io.zitipekko.actors.controller.history.store;

import io.zitipekko.actors.controller.event.EntityChangeEvent;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.type.access.Grants;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Describes administrators' changes. It names the changed fields and never their values, which may be secrets. */
final class Changes {
    private static final Pattern ADMINISTRATIVE = Pattern.compile("\\S+ /(edge/management|fabric)/");
    private static final Pattern WORD = Pattern.compile("(?<=[a-z])(?=[A-Z])");

    private Changes() {}

    /** Leaves out logouts, requests, and grants with their policies, which have records of their own. */
    static boolean isAdministrative(EntityChangeEvent change) {
        Proposal.Source source = change.author().source();
        if (source == null || !change.origin().leads() || change.entityId().isEmpty()) {
            return false;
        }
        Entity entity = entity(change);
        return !(entity instanceof Grant
                        || entity instanceof AccessRequest
                        || entity instanceof Revocation
                        || (entity instanceof ServicePolicy policy && Grants.owns(policy)))
                && (change.author().type().equals("scim")
                        || ADMINISTRATIVE.matcher(source.method()).lookingAt());
    }

    static Entity entity(EntityChangeEvent change) {
        return Objects.requireNonNull(change.after() == null ? change.before() : change.after());
    }

    /** For example {@code updated service policy 'db.dial': identityRoles}. */
    static String describe(EntityChangeEvent change) {
        Entity entity = entity(change);
        List<RecordComponent> fields = Arrays.asList(entity.getClass().getRecordComponents());
        String name = fields.stream()
                .filter(field -> field.getName().equals("name"))
                .findAny()
                .map(field -> value(field, entity))
                .map(Object::toString)
                .orElse(change.entityId());
        String type = WORD.matcher(entity.getClass().getSimpleName()).replaceAll(" ");
        String what = change.eventType() + " " + type.toLowerCase(Locale.ROOT) + " '" + name + "'";
        Entity before = change.before();
        if (before == null || change.after() == null) {
            return what;
        }
        List<String> changed = fields.stream()
                .filter(field -> field.getType() == Entity.Meta.class
                        ? !before.meta().tags().equals(entity.meta().tags())
                        : !Objects.deepEquals(value(field, before), value(field, entity)))
                .map(field -> field.getType() == Entity.Meta.class ? "tags" : field.getName())
                .toList();
        return changed.isEmpty() ? what : what + ": " + String.join(", ", changed);
    }

    private static @Nullable Object value(RecordComponent field, Entity entity) {
        try {
            return field.getAccessor().invoke(entity);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + field, e);
        }
    }
}
