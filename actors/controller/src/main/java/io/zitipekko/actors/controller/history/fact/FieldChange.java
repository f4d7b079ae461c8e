package io.zitipekko.actors.controller.history.fact;

import com.fasterxml.jackson.annotation.JsonFormat;

/**
 * @param path such as {@code data.port}
 * @param before empty unless the field is {@link How#REPLACED} and had a value
 * @param values empty if a replaced field has no value now
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record FieldChange(String path, How how, Values before, Values values) {
    public enum How {
        /** The entity was created or deleted with these values. */
        SET,
        ADDED,
        REMOVED,
        REPLACED
    }

    /** As in a record's detail. */
    @Override
    public String toString() {
        return switch (how) {
            case SET -> path + ": " + values;
            case ADDED -> path + " added: " + values;
            case REMOVED -> path + " removed: " + values;
            case REPLACED -> path + ": " + orNone(before) + " -> " + orNone(values);
        };
    }

    private static String orNone(Values side) {
        return side.count() == 0 ? "none" : side.toString();
    }
}
