package io.zitipekko.actors.controller.raft.member;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Writes records as CBOR by the names of their fields. A reader ignores unknown fields, so later releases may add some. */
final class CompactForm {
    private static final ObjectMapper MAPPER = CBORMapper.builder()
            .addModule(new Jdk8Module())
            .addModule(new JavaTimeModule())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private CompactForm() {}

    static byte[] write(Object message) {
        try {
            return MAPPER.writeValueAsBytes(message);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "no wire format for " + message.getClass().getName(), e);
        }
    }

    /** @throws IOException when the bytes are no message of this type */
    static <T> T read(Class<T> type, byte[] bytes) throws IOException {
        T message = MAPPER.readValue(bytes, type);
        if (message == null) {
            throw new IOException("null instead of a message");
        }
        return message;
    }
}
