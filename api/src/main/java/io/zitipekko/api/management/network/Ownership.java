package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.type.ExposedParts;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.api.http.Json;
import io.zitipekko.transport.text.TypedText;
import org.jspecify.annotations.Nullable;

/** The two tags that tell what has created an entity. They decide what {@code --prune} and {@code unexpose} may delete. */
final class Ownership {
    /** The {@code name} of the file that has created the entity. */
    static final String FILE = "networkFile";

    /** The service in short form that the entity is a part of. */
    static final String EXPOSED = Services.EXPOSED_TAG;

    private Ownership() {}

    static @Nullable String file(Entity entity) {
        return entity.meta().tags().get(FILE) instanceof String name ? TypedText.normalized(name) : null;
    }

    static String undoneBy(String file, String what) {
        return what + " comes from the network file '" + file + "', whose next apply undoes this change";
    }

    /**
     * The tags of an entry with these two. An entity that exists keeps its owner.
     *
     * @param creator the file that owns the entity if it is new
     */
    static ObjectNode tags(Entry entry, @Nullable Entity before, @Nullable String creator) {
        ObjectNode tags = Json.object();
        entry.fields().path("tags").properties().forEach(tag -> tags.set(tag.getKey(), tag.getValue()));
        set(tags, FILE, before == null ? creator : file(before));
        if (entry.exposed() != null) {
            set(tags, EXPOSED, entry.exposed());
        } else if (before != null) {
            set(tags, EXPOSED, ExposedParts.serviceOf(before));
        }
        return tags;
    }

    private static void set(ObjectNode tags, String key, @Nullable String value) {
        if (value == null) {
            tags.remove(key);
        } else {
            tags.put(key, value);
        }
    }
}
