package io.zitipekko.transport.linux;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.channels.NetworkChannel;

/**
 * Finds the descriptor of a socket of the JDK. It asks {@code Unsafe}, as Pekko does, because {@code --add-opens} would
 * cost every command the module graph of its class archive.
 */
public final class Descriptors {
    private Descriptors() {}

    /** The number is valid until the channel is closed. */
    public static int of(NetworkChannel channel) throws IOException {
        try {
            Class<?> type = Class.forName("sun.misc.Unsafe");
            Field instance = type.getDeclaredField("theUnsafe");
            instance.setAccessible(true);
            Object unsafe = instance.get(null);
            Object offset = type.getMethod("objectFieldOffset", Field.class)
                    .invoke(unsafe, channel.getClass().getDeclaredField("fdVal"));
            return (Integer) type.getMethod("getInt", Object.class, long.class).invoke(unsafe, channel, offset);
        } catch (ReflectiveOperationException e) {
            throw new IOException(
                    "Java " + Runtime.version().feature() + " hides the descriptors of sockets: use Java 17 to 25", e);
        }
    }
}
