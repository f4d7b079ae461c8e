package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An entity that a file asks for.
 *
 * @param section the key of its section
 * @param fields checked by the section's {@link Shape}
 * @param listed whether it is in a list, as in OpenZiti's files
 * @param exposed the service in short form that it is a part of; null if it is written out
 * @param sources for such a part, the key of the short form that each field comes from
 */
record Entry(
        String section,
        String name,
        ObjectNode fields,
        Place place,
        boolean listed,
        @Nullable String exposed,
        Map<String, String> sources) {

    /** Where the file has the value of a field. */
    Place placeOf(String field) {
        String key = exposed == null ? field : sources.get(field);
        return key == null ? place : place.key(key);
    }

    Entry with(ObjectNode other) {
        return new Entry(section, name, other, place, listed, exposed, sources);
    }
}
