package io.zitipekko.actors.controller.history.fact;

import com.fasterxml.jackson.annotation.JsonFormat;

/**
 * One value of a field.
 *
 * @param upTo the high end of a range; otherwise empty
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record Value(Kind kind, String text, String upTo) {
    public enum Kind {
        /** A user's text, such as a name or a role. */
        NAME,
        /** A number, a constant, or a value of several parts. It is shown as it is. */
        PLAIN,
        /** In ISO 8601. */
        TIME,
        RANGE
    }

    public static Value name(String text) {
        return new Value(Kind.NAME, text, "");
    }

    public static Value plain(String text) {
        return new Value(Kind.PLAIN, text, "");
    }

    /** As in a record's detail. */
    @Override
    public String toString() {
        return switch (kind) {
            // An apostrophe would otherwise end the name, and the rest could pose as further fields.
            case NAME -> "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
            case PLAIN, TIME -> text;
            case RANGE -> "(low " + text + ", high " + upTo + ")";
        };
    }
}
