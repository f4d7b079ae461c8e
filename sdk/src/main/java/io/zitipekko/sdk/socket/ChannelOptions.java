package io.zitipekko.sdk.socket;

import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The options of sockets and channels. They keep their values, and only SO_LINGER has an effect in the overlay network. */
final class ChannelOptions {
    private final Map<SocketOption<?>, Object> values = new ConcurrentHashMap<>(Map.of(
            StandardSocketOptions.SO_SNDBUF, BlockingEnd.MAX_COUNT,
            StandardSocketOptions.SO_RCVBUF, BlockingEnd.MAX_COUNT,
            StandardSocketOptions.SO_KEEPALIVE, true,
            StandardSocketOptions.SO_REUSEADDR, false,
            StandardSocketOptions.TCP_NODELAY, true));

    /** Those of a socket. The JDK's asynchronous channels lack some of them. */
    static ChannelOptions ofSocket() {
        ChannelOptions options = new ChannelOptions();
        options.values.put(StandardSocketOptions.SO_LINGER, -1);
        options.values.put(StandardSocketOptions.IP_TOS, 0);
        return options;
    }

    <T> void set(SocketOption<T> option, @Nullable T value) {
        demandKnown(option);
        if (value == null
                || value instanceof Integer size && size < 0 && !option.equals(StandardSocketOptions.SO_LINGER)) {
            throw new IllegalArgumentException("invalid value for " + option.name() + ": " + value);
        }
        values.put(option, option.type().cast(value));
    }

    <T> T get(SocketOption<T> option) {
        demandKnown(option);
        return option.type().cast(Objects.requireNonNull(values.get(option)));
    }

    private void demandKnown(SocketOption<?> option) {
        if (!values.containsKey(Objects.requireNonNull(option))) {
            throw new UnsupportedOperationException("'" + option + "' not supported");
        }
    }

    Set<SocketOption<?>> supported() {
        return Set.copyOf(values.keySet());
    }
}
