package io.zitipekko.actors.controller.fabric.control.request;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.text.Cause;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The handlers for routers' messages, by content type. All routers share them. They keep no state of a router and must
 * not block. The channel decides which router a message comes from.
 */
public final class ControlRequests {
    private static final Logger LOG = LoggerFactory.getLogger(ControlRequests.class);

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

    /** A longer body may name hundreds of circuits. */
    private static final int SHORT_BODY = 1024;

    /** Not changed after {@link #of}. */
    private final Map<Integer, Handler> handlers = new HashMap<>();

    private final Set<Integer> quick = new HashSet<>();

    private ControlRequests() {}

    /** All handlers of these subjects. */
    public static ControlRequests of(Subject... subjects) {
        ControlRequests requests = new ControlRequests();
        for (Subject subject : subjects) {
            subject.register(requests);
        }
        return requests;
    }

    /** Ignores a message that has no handler or cannot be decoded. */
    public void handle(ConnectedRouter router, Message message) {
        Handler handler = handlers.get(message.contentType());
        if (handler == null) {
            LogLine.debug(LOG)
                    .router(router.id())
                    .log("{}: content type {} is not handled", router, message.contentType());
            return;
        }
        try {
            handler.handle(router, message);
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            LogLine.debug(LOG).router(router.id()).log("{}: {} cannot be decoded: {}", router, message, Cause.text(e));
        }
    }

    /** Whether handling this message takes too little time to hold up a socket. */
    public boolean isQuick(Message message) {
        return message.body().size() <= SHORT_BODY && quick.contains(message.contentType());
    }

    /** The same as {@link #on}, for a handler that only passes its message on. It may run on the channel's thread. */
    ControlRequests onQuick(int contentType, Handler handler) {
        quick.add(contentType);
        return on(contentType, handler);
    }

    /** @throws IllegalStateException if the content type already has a handler */
    ControlRequests on(int contentType, Handler handler) {
        if (handlers.putIfAbsent(contentType, handler) != null) {
            throw new IllegalStateException("content type " + contentType + " has two handlers");
        }
        return this;
    }
}
