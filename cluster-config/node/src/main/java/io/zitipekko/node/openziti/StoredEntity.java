package io.zitipekko.node.openziti;

import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.transport.identity.Fingerprint;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads fields that several kinds of stored entities share. */
final class StoredEntity {
    private StoredEntity() {}

    static Entity.Meta meta(BoltBucket entity) {
        Instant created = entity.time("createdAt").orElse(Instant.EPOCH);
        return new Entity.Meta(
                created, entity.time("updatedAt").orElse(created), entity.map("tags"), entity.bool("isSystem", false));
    }

    static String name(BoltBucket entity) {
        return entity.requiredText("name");
    }

    static Set<String> attributes(BoltBucket entity) {
        return attributes(entity, "roleAttributes");
    }

    /** OpenZiti's command line stores an empty attribute for {@code -a "a,,b"}. No policy can select it. */
    static Set<String> attributes(BoltBucket entity, String field) {
        return entity.texts(field).stream().filter(text -> !text.isBlank()).collect(Collectors.toSet());
    }

    static Semantic semantic(BoltBucket entity) {
        return entity.text("semantic").orElse("AllOf").equalsIgnoreCase("AnyOf") ? Semantic.ANY_OF : Semantic.ALL_OF;
    }

    /** Identities store it as a number, terminators as a word. */
    static Precedence precedence(Object stored) {
        if (stored instanceof Long number) {
            return number == 1 ? Precedence.REQUIRED : number == 2 ? Precedence.FAILED : Precedence.DEFAULT;
        }
        return switch (String.valueOf(stored).toLowerCase(Locale.ROOT)) {
            case "required" -> Precedence.REQUIRED;
            case "failed" -> Precedence.FAILED;
            default -> Precedence.DEFAULT;
        };
    }

    static Optional<Fingerprint> fingerprint(BoltBucket entity, String field) {
        return present(entity, field)
                .map(text -> new Fingerprint(text.replace(":", "").toLowerCase(Locale.ROOT)));
    }

    /** A text field, if it is present and not empty. */
    static Optional<String> present(BoltBucket entity, String field) {
        return entity.text(field).filter(text -> !text.isBlank());
    }

    /** The non-empty fields, under their names in the API. */
    static Map<String, Object> info(BoltBucket entity, String prefix, List<String> fields, List<String> names) {
        Map<String, Object> info = new LinkedHashMap<>();
        for (int i = 0; i < fields.size(); i++) {
            String name = names.get(i);
            present(entity, prefix + fields.get(i)).ifPresent(value -> info.put(name, value));
        }
        return info;
    }
}
