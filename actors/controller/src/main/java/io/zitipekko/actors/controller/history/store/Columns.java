package io.zitipekko.actors.controller.history.store;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.HistoryRecord.Permit;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The stored form of values. The writer and the reader must agree on it, in every release. */
final class Columns {
    private static final int MAX_TEXT_LENGTH = 300;
    /** Room for two lists of groups, or for all values that decide access. */
    private static final int MAX_CHANGE_LENGTH = 10_000;

    private static final int MAX_SUMMARY_LENGTH = 2000;
    private static final int UUID_LENGTH = 36;

    private Columns() {}

    static String clipped(String text) {
        return clipped(text, MAX_TEXT_LENGTH);
    }

    static String ofDetail(HistoryRecord record) {
        return clipped(
                record.detail(), record.kind() == HistoryRecord.Kind.CHANGE ? MAX_CHANGE_LENGTH : MAX_TEXT_LENGTH);
    }

    static String ofSummary(String summary) {
        return clipped(summary, MAX_SUMMARY_LENGTH);
    }

    /** Tells long texts apart. */
    static String digest(String text) {
        return eventId(text).replace("-", "").substring(0, 12);
    }

    static String clipped(String text, int longest) {
        return text.length() <= longest ? text : text.substring(0, text.offsetByCodePoints(longest, -1)) + "…";
    }

    /** Nearly all circuit ids are UUIDs, which need only 16 bytes. */
    static Object ofCircuit(String id) {
        UUID uuid = id.length() == UUID_LENGTH ? uuid(id) : null;
        return uuid == null || !uuid.toString().equals(id)
                ? clipped(id)
                : ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(uuid.getMostSignificantBits())
                        .putLong(uuid.getLeastSignificantBits())
                        .array();
    }

    private static @Nullable UUID uuid(String text) {
        try {
            return UUID.fromString(text);
        } catch (IllegalArgumentException noUuid) {
            return null;
        }
    }

    static String toCircuit(@Nullable Object column) {
        if (column instanceof byte[] bytes) {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            return new UUID(in.getLong(), in.getLong()).toString();
        }
        return column == null ? "" : column.toString();
    }

    /** A UUID, so that it takes as little room as a circuit's id. */
    static String eventId(String unique) {
        return UUID.nameUUIDFromBytes(unique.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Makes a shorter index than the id itself. */
    static int hashOfCircuit(String id) {
        return clipped(id).hashCode();
    }

    static String ofPermits(List<Permit> permits) {
        return permits.isEmpty() ? "" : JSON.valueToTree(permits).toString();
    }

    static List<Permit> toPermits(@Nullable String column) {
        try {
            return column == null ? List.of() : List.of(JSON.readValue(column, Permit[].class));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
