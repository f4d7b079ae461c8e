package io.zitipekko.api.entity;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.LongAnswers;
import io.zitipekko.transport.memory.SharedMemory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.util.ByteString;

/**
 * The JSON of a list. Writes one entity after the other, because a tree of all entities would take several times the memory. Has a maximum size,
 * because callers may request a list without a limit. All lists that are written at a time share the memory for long answers. The JSON stays in
 * pieces, because one array would have to be copied while it grows.
 */
final class ListBody extends ByteArrayOutputStream {
    private static final long SHARE_OF_HEAP = 8;
    /** The length of an answer is an int. */
    private static final long MAX_LENGTH = 1 << 30;

    private final long most;
    private final SharedMemory memory;
    private ByteString pieces = ByteString.emptyByteString();

    ListBody(long most, SharedMemory memory) {
        super(4096);
        this.most = most;
        this.memory = memory;
    }

    /** @throws ApiError 400 if the list takes more than an eighth of the heap or 1 GiB, 429 if other long answers leave no memory for it */
    static <E> ByteString write(List<E> items, Function<E, JsonNode> describe, JsonNode meta) {
        return new ListBody(Math.min(MAX_LENGTH, Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP), LongAnswers.MEMORY)
                .written(items, describe, meta);
    }

    <E> ByteString written(List<E> items, Function<E, JsonNode> describe, JsonNode meta) {
        try {
            writeJson(items, describe, meta);
            return pieces.concat(ByteString.fromArrayUnsafe(toByteArray()));
        } finally {
            // The renderer counts the answer from here on.
            memory.add(-pieces.size());
        }
    }

    private <E> void writeJson(List<E> items, Function<E, JsonNode> describe, JsonNode meta) {
        try (JsonGenerator out = Json.mapper().createGenerator(this)) {
            out.writeStartObject();
            out.writeArrayFieldStart("data");
            for (E item : items) {
                out.writeTree(describe.apply(item));
            }
            out.writeEndArray();
            out.writeFieldName("meta");
            out.writeTree(meta);
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void write(byte[] bytes, int from, int length) {
        long size = (long) pieces.size() + count + length;
        if (size > most) {
            throw ApiErrors.invalidPagination(
                    "limit",
                    "the list is larger than " + most + " bytes: request it in pages, with limit and offset",
                    null);
        }
        super.write(bytes, from, length);
        if (count >= LongAnswers.LONG) {
            if (count > memory.free()) {
                throw LongAnswers.noRoom(size);
            }
            memory.add(count);
            pieces = pieces.concat(ByteString.fromArrayUnsafe(toByteArray()));
            reset();
        }
    }
}
