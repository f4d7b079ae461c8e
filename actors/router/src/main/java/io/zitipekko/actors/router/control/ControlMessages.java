package io.zitipekko.actors.router.control;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The handlers for the messages of controllers, one per type. They are registered at start and do not change
 * afterwards. Handlers run on the control channel's thread and must not block. A message that cannot be decoded is
 * logged and dropped, as other implementations do (protocol/03 section 17, Q6).
 */
public final class ControlMessages {
    private static final Logger LOG = LoggerFactory.getLogger(ControlMessages.class);

    /** Handles a message. */
    @FunctionalInterface
    public interface Handler {
        void handle(From from, Message message);
    }

    /** Handles a message with a protobuf body. */
    @FunctionalInterface
    public interface BodyHandler<T> {
        void handle(From from, Message message, T body);
    }

    /** The sending controller, and the channel for answers. */
    public record From(ControllerId controller, Channel channel) {}

    private final Map<Integer, Handler> handlers = new HashMap<>();

    /** @throws IllegalStateException when the type has a handler already */
    public ControlMessages on(int contentType, Handler handler) {
        if (handlers.putIfAbsent(contentType, handler) != null) {
            throw new IllegalStateException("content type " + contentType + " already has a handler");
        }
        return this;
    }

    public <T extends MessageLite> ControlMessages on(int contentType, Parser<T> parser, BodyHandler<T> handler) {
        return on(contentType, (from, message) -> {
            T body;
            try {
                body = parser.parseFrom(message.bodyBytes());
            } catch (InvalidProtocolBufferException e) {
                LOG.warn(
                        "controller {} sent an undecodable message of type {}; ignoring it: {}",
                        from.controller(),
                        contentType,
                        e.getMessage());
                return;
            }
            handler.handle(from, message, body);
        });
    }

    public void dispatch(From from, Message message) {
        Handler handler = handlers.get(message.contentType());
        if (handler == null) {
            LOG.debug(
                    "controller {} sent a message of type {}, which this router does not use",
                    from.controller(),
                    message.contentType());
            return;
        }
        handler.handle(from, message);
    }

    /** Creates a message with a protobuf body. */
    public static Message of(int contentType, MessageLite body) {
        return Message.of(contentType, Headers.EMPTY, body.toByteArray());
    }

    /** Creates a message with headers and a protobuf body. */
    public static Message of(int contentType, Headers headers, MessageLite body) {
        return Message.of(contentType, headers, body.toByteArray());
    }
}
