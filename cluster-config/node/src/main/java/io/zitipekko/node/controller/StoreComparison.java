package io.zitipekko.node.controller;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.raft.ratis.StoredModel;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Enrollment;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.type.ApiSessionCertificates;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Outages;
import io.zitipekko.actors.model.type.PostureAnswers;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.Sessions;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.registry.EntityTypes;
import io.zitipekko.actors.model.type.ssh.RunningCommands;
import io.zitipekko.actors.model.type.trust.SpentTokens;
import io.zitipekko.node.openziti.ModelImport;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the models in two data directories, for example of a backup and of the day on which it is restored. It compares each type and each
 * field that is not listed here with a reason, so a new one needs no change. It gives names of fields, and never their values.
 */
public final class StoreComparison {
    /** What is not in the model, and so is not compared. */
    public static final String NOT_COMPARED =
            "config files, the options of 'server', the keys and certificates in files, and the history";

    private static final String LOGGED_OUT = "A restore ends every login.";

    /** The types that hold nobody's decision, each with the reason. */
    static final Map<EntityType<?>, String> SKIPPED_TYPES = Map.of(
            ApiSessions.TYPE,
            LOGGED_OUT,
            ApiSessionCertificates.TYPE,
            LOGGED_OUT,
            PostureAnswers.TYPE,
            LOGGED_OUT,
            Sessions.TYPE,
            LOGGED_OUT,
            Revocations.TYPE,
            LOGGED_OUT + " What has caused a revocation is compared.",
            RunningCommands.TYPE,
            "Hosts report them again.",
            Outages.TYPE,
            "Controllers find them again.",
            SpentTokens.TYPE,
            "Each login and each job adds one, and it expires with its token.");

    /** The same for the fields of the other types. */
    static final Map<Field, String> SKIPPED_FIELDS = Map.of(
            new Field(Identity.class, "envInfo"), "Each login reports it.",
            new Field(Identity.class, "sdkInfo"), "Each login reports it.",
            new Field(Device.class, "lastLogin"), "Each login sets it.",
            new Field(Device.class, "warnedOf"), "It only keeps a warning from being sent twice.",
            new Field(EdgeRouter.class, "ctrlChanListeners"), "The router reports them.",
            new Field(Enrollment.class, "jwt"), "It is made from the other fields.",
            new Field(Mfa.class, "lastStep"), "Each code sets it.",
            new Field(Mfa.class, "wrongCodes"), "Each code sets it.",
            new Field(Mfa.class, "pausedUntil"), "Wrong codes set it, for a short time.");

    /** The types that give their names to the entities that refer to them. */
    private static final List<EntityType<?>> NAMED =
            List.of(People.TYPE, Identities.TYPE, Services.TYPE, EdgeRouters.TYPE, SsoProviders.TYPE);

    record Field(Class<? extends Entity> entity, String name) {}

    private StoreComparison() {}

    /**
     * An entity that is not the same in both folders.
     *
     * @param change {@code deleted}, {@code changed} or {@code created}, seen from the older folder
     * @param name its own name, or those of the entities that it belongs to
     * @param fields the fields with other values; {@code tags.KEY} for a tag
     */
    public record Difference(String change, String kind, String id, String name, List<String> fields) {
        public Difference {
            fields = List.copyOf(fields);
        }
    }

    /**
     * Blocks.
     *
     * @param older a data directory, or the store of an OpenZiti controller
     */
    public static List<Difference> between(Path older, Path newer) {
        return between(
                Files.isRegularFile(older) ? ModelImport.read(older) : StoredModel.read(older),
                StoredModel.read(newer));
    }

    public static List<Difference> between(ModelView before, ModelView now) {
        List<Difference> differences = new ArrayList<>();
        for (EntityType<?> type : EntityTypes.all()) {
            if (!SKIPPED_TYPES.containsKey(type)) {
                compare(type, before, now, differences);
            }
        }
        return differences;
    }

    private static <E extends Entity> void compare(
            EntityType<E> type, ModelView before, ModelView now, List<Difference> differences) {
        Map<String, Difference> byName = new TreeMap<>();
        for (E was : before.all(type)) {
            Optional<E> is = now.get(type, was.id());
            if (is.isEmpty()) {
                add("deleted", type, was, before, List.of(), byName);
                continue;
            }
            List<String> fields = changed(was, is.get());
            if (!fields.isEmpty()) {
                add("changed", type, is.get(), now, fields, byName);
            }
        }
        for (E is : now.all(type)) {
            if (before.get(type, is.id()).isEmpty()) {
                add("created", type, is, now, List.of(), byName);
            }
        }
        differences.addAll(byName.values());
    }

    private static void add(
            String change,
            EntityType<?> type,
            Entity entity,
            ModelView view,
            List<String> fields,
            Map<String, Difference> byName) {
        Difference difference = difference(change, type, entity, view, fields);
        byName.put(difference.name() + "\n" + difference.id(), difference);
    }

    /** @param view has the entity */
    static Difference difference(
            String change, EntityType<?> type, Entity entity, ModelView view, List<String> fields) {
        return new Difference(change, type.name(), entity.id().value(), name(entity, view), fields);
    }

    private static String name(Entity entity, ModelView view) {
        Map<String, Object> fields = fields(entity);
        if (fields.get("name") instanceof String name) {
            return name;
        }
        return fields.values().stream()
                .filter(EntityId.class::isInstance)
                .map(EntityId.class::cast)
                .flatMap(id -> NAMED.stream()
                        .filter(type -> type.idOf().apply(id.value()).equals(id))
                        .flatMap(type -> view.get(type, id).stream()))
                .map(owner -> String.valueOf(fields(owner).get("name")))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** The names of the fields with other values. */
    static List<String> changed(Entity was, Entity is) {
        if (isWeak(was) && !isWeak(is) && was.meta().equals(is.meta())) {
            // A login has only given the same password a stronger hash.
            return List.of();
        }
        Map<String, Object> before = fields(was);
        Map<String, Object> now = fields(is);
        return Stream.concat(now.keySet().stream(), before.keySet().stream())
                .distinct()
                .filter(field -> !SKIPPED_FIELDS.containsKey(new Field(is.getClass(), field)))
                .filter(field -> !Objects.equals(before.get(field), now.get(field)))
                .toList();
    }

    private static boolean isWeak(Entity entity) {
        return entity instanceof Authenticator authenticator
                && authenticator.credential() instanceof Authenticator.Password password
                && !password.strong();
    }

    private static Map<String, Object> fields(Entity entity) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (RecordComponent field : entity.getClass().getRecordComponents()) {
            try {
                Object value = field.getAccessor().invoke(entity);
                if (value instanceof Entity.Meta meta) {
                    // Its times change with each write.
                    meta.tags().forEach((key, tag) -> fields.put("tags." + key, lasting(tag)));
                } else {
                    fields.put(field.getName(), lasting(value));
                }
            } catch (ReflectiveOperationException e) {
                throw new AssertionError("every entity is a public record", e);
            }
        }
        return fields;
    }

    /**
     * The value in a form that is equal by content. A credential is without its counter of wrong passwords and without a
     * renewal that is not finished.
     */
    private static Object lasting(@Nullable Object value) {
        if (value == null) {
            return Optional.empty();
        }
        if (value instanceof byte[] bytes) {
            // An array is equal only to itself.
            return ByteBuffer.wrap(bytes);
        }
        if (value instanceof JsonNode json) {
            // The same number may have another type after it was stored.
            return json.toString();
        }
        if (value instanceof Integer number) {
            return number.longValue();
        }
        if (value instanceof List<?> list) {
            return list.stream().map(StoreComparison::lasting).toList();
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> copy = new LinkedHashMap<>();
            map.forEach((key, each) -> copy.put(key, lasting(each)));
            return copy;
        }
        if (value instanceof Authenticator.Password password) {
            return password.withWrongAttempts(0).withSetBy(null);
        }
        return value instanceof Authenticator.Certificate certificate
                ? new Authenticator.Certificate(
                        certificate.fingerprint(),
                        certificate.pem(),
                        certificate.issuedByNetwork(),
                        null,
                        null,
                        certificate.extendRequest())
                : value;
    }
}
