package io.zitipekko.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One input as a series of messages: each is a type, a body, then headers as pairs of id and value, all chosen from known ones. */
public final class Messages {
    private final int[] types;
    private final int[] headers;

    /** The arguments are classes with constants. */
    public Messages(Class<?> types, Class<?>... headers) {
        this.types = constants(types).toArray();
        this.headers =
                Stream.of(headers).flatMapToInt(Messages::constants).distinct().toArray();
    }

    private static IntStream constants(Class<?> holder) {
        return Stream.of(holder.getFields())
                .filter(f -> Modifier.isStatic(f.getModifiers()) && f.getType() == int.class)
                .mapToInt(Messages::value);
    }

    private static int value(Field constant) {
        try {
            return constant.getInt(null);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    public byte[] seed(Message... messages) {
        return Cuts.join(Stream.of(messages).map(this::encode).toArray(byte[][]::new));
    }

    private byte[] encode(Message message) {
        List<byte[]> parts = new ArrayList<>();
        for (int i = 0; i < types.length && parts.isEmpty(); i++) {
            if (types[i] == message.contentType()) {
                parts.add(new byte[] {(byte) i});
            }
        }
        assertThat(parts).as("type %d is known", message.contentType()).isNotEmpty();
        parts.add(message.bodyBytes());
        for (int i = 0; i < headers.length; i++) {
            byte[] id = {(byte) i};
            message.headers().bytes(headers[i]).ifPresent(value -> parts.addAll(List.of(id, value)));
        }
        return Cuts.join(parts.toArray(byte[][]::new));
    }

    /** Any bytes are some messages. */
    public List<Message> of(byte[] bytes) {
        return Cuts.apart(bytes).stream()
                .map(Cuts::apart)
                .filter(parts -> parts.size() >= 2)
                .map(this::decode)
                .toList();
    }

    private Message decode(List<byte[]> parts) {
        Headers.Builder all = Headers.builder();
        for (int i = 2; i + 1 < parts.size(); i += 2) {
            all.bytes(one(headers, parts.get(i)), parts.get(i + 1));
        }
        return Message.of(one(types, parts.get(0)), all.build(), parts.get(1));
    }

    private static int one(int[] of, byte[] by) {
        return of[by.length == 0 ? 0 : Byte.toUnsignedInt(by[0]) % of.length];
    }
}
