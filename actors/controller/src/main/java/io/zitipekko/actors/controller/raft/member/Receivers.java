package io.zitipekko.actors.controller.raft.member;

import io.zitipekko.actors.controller.cluster.ControllerMessage;
import io.zitipekko.actors.controller.cluster.WireName;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The receivers of messages by the {@link WireName} of their type. Only
 * registered classes are read, so another controller cannot choose the class that this one loads.
 */
final class Receivers {
    private static final Logger LOG = LoggerFactory.getLogger(Receivers.class);

    private final Map<String, Receiver<?>> byName = new ConcurrentHashMap<>();

    private record Receiver<M extends ControllerMessage>(Class<M> type, BiConsumer<String, M> action) {
        void accept(String from, byte[] body) throws IOException {
            action.accept(from, CompactForm.read(type, body));
        }
    }

    static String name(Class<? extends ControllerMessage> type) {
        WireName name = type.getAnnotation(WireName.class);
        if (name == null) {
            throw new IllegalArgumentException(type.getName() + " needs a @WireName");
        }
        return name.value();
    }

    <M extends ControllerMessage> void add(Class<M> type, BiConsumer<String, M> action) {
        Receiver<?> other = byName.putIfAbsent(name(type), new Receiver<>(type, action));
        if (other != null) {
            throw new IllegalStateException(
                    "messages '" + name(type) + "' already have a receiver, for " + other.type());
        }
    }

    /** Hands a message to its receiver. False when there is none yet. */
    boolean deliver(String from, String type, byte[] body) {
        Receiver<?> receiver = byName.get(type);
        if (receiver == null) {
            return false;
        }
        try {
            receiver.accept(from, body);
        } catch (IOException | RuntimeException e) {
            LOG.error("message '{}' from controller '{}' cannot be handled", type, from, e);
        }
        return true;
    }
}
