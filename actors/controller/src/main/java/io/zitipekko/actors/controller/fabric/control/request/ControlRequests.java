package io.zitipekko.actors.controller.fabric.control.request;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.transport.channel.Message;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The handlers for routers' messages, by content type. All routers share them. They keep no state of a router and must
 * not block. The channel decides which router a message comes from.
 */
public final class ControlRequests {
    /**
     * Handles a message. If a parser cannot decode it, it throws, and the message gets no answer (protocol/03 section
     * 17, Q6).
     */
    @FunctionalInterface
    public interface Handler {
        void handle(ConnectedRouter router, Message message) throws InvalidProtocolBufferException;
    }

    /** The handlers of one subject. */
    public interface Subject {
        void register(ControlRequests handlers);
    }

    /** Not changed after {@link #of}. */
    private final Map<Integer, Handler> handlers = new HashMap<>();

    private ControlRequests() {}

    /** All handlers of these subjects. */
    public static ControlRequests of(Subject... subjects) {
        ControlRequests requests = new ControlRequests();
        for (Subject subject : subjects) {
            subject.register(requests);
        }
        return requests;
    }

    /** Empty for a content type without a handler. */
    public Optional<Handler> handler(int contentType) {
        return Optional.ofNullable(handlers.get(contentType));
    }

    /** @throws IllegalStateException if the content type already has a handler */
    ControlRequests on(int contentType, Handler handler) {
        if (handlers.putIfAbsent(contentType, handler) != null) {
            throw new IllegalStateException("content type " + contentType + " has two handlers");
        }
        return this;
    }
}
