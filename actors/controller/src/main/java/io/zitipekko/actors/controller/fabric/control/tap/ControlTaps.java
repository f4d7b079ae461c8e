package io.zitipekko.actors.controller.fabric.control.tap;

import com.google.protobuf.ByteString;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.controller.fabric.router.RouterView;
import io.zitipekko.actors.model.pattern.LinearPattern;
import io.zitipekko.transport.channel.ChannelTap;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.ChannelHeaders;
import io.zitipekko.transport.channel.message.ContentTypes;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.management.proto.ChannelMessage;
import io.zitipekko.transport.management.proto.TogglePipeTracesRequest;
import io.zitipekko.transport.management.proto.TraceToggleVerbosity;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Shows the messages of this controller's control channels. Each channel has the id of its router as name. An administrator switches the traces of
 * channels on and off, and others may watch. The content of messages is not shown, because it may have secrets. Thread-safe.
 */
public final class ControlTaps {
    private static final int HEARTBEAT = 5;
    private static final Map<Integer, String> NAMES = names();

    private final String controllerId;
    private final RouterView routers;
    private final InstantSource clock;
    private final List<Consumer<ChannelMessage>> watchers = new CopyOnWriteArrayList<>();

    public ControlTaps(String controllerId, RouterView routers, InstantSource clock) {
        this.controllerId = controllerId;
        this.routers = routers;
        this.clock = clock;
    }

    /** Ends a watch. */
    public interface Watch extends AutoCloseable {
        @Override
        void close();
    }

    /** Passes each traced message to {@code watcher}, which must be fast. */
    public Watch watch(Consumer<ChannelMessage> watcher) {
        Consumer<ChannelMessage> own = message -> watcher.accept(message);
        watchers.add(own);
        return () -> watchers.remove(own);
    }

    /**
     * Switches traces of the channels that are open now.
     *
     * @return what happened, one line for each channel that the request wants to hear of
     * @throws IllegalArgumentException names the wrong value
     */
    public String toggle(TogglePipeTracesRequest wanted) {
        TraceToggleVerbosity verbosity = wanted.getVerbosity();
        if (verbosity == TraceToggleVerbosity.UNRECOGNIZED) {
            throw new IllegalArgumentException(
                    "unknown verbosity " + wanted.getVerbosityValue() + " (expected: 0 to 3)");
        }
        boolean own = LinearPattern.compile(wanted.getAppRegex()).isFoundIn(controllerId);
        LinearPattern channels = LinearPattern.compile(wanted.getPipeRegex());
        StringBuilder told = new StringBuilder();
        tell(told, verbosity, own, "App " + controllerId + " matched? " + own);
        if (own) {
            for (ConnectedRouter router : routers.all()) {
                String name = router.id().value();
                boolean matched = channels.isFoundIn(name);
                if (matched) {
                    router.tap(wanted.getEnable() ? tap(name) : null);
                }
                tell(
                        told,
                        verbosity,
                        matched,
                        "Link " + controllerId + "." + name + " matched? " + matched
                                + (matched ? ". New trace state: " + wanted.getEnable() : ""));
            }
        }
        return told.toString();
    }

    private static void tell(StringBuilder told, TraceToggleVerbosity verbosity, boolean matched, String line) {
        if (verbosity == TraceToggleVerbosity.REPORT_ALL
                || verbosity == (matched ? TraceToggleVerbosity.REPORT_MATCHES : TraceToggleVerbosity.REPORT_MISSES)) {
            told.append(line).append('\n');
        }
    }

    private ChannelTap tap(String channel) {
        return (received, message, sequence) -> {
            if (!watchers.isEmpty()) {
                ChannelMessage traced = traced(channel, received, message, sequence);
                watchers.forEach(watcher -> watcher.accept(traced));
            }
        };
    }

    private ChannelMessage traced(String channel, boolean received, Message message, int sequence) {
        String name = NAMES.getOrDefault(message.contentType(), Integer.toString(message.contentType()));
        Instant now = clock.instant();
        long nanos = now.getEpochSecond() * 1_000_000_000L + now.getNano();
        return ChannelMessage.newBuilder()
                .setTimestamp(nanos)
                .setIdentity(controllerId)
                .setChannel(channel)
                .setIsRx(received)
                .setContentType(message.contentType())
                .setSequence(sequence)
                .setReplyFor(message.headers().int32(ChannelHeaders.REPLY_FOR).orElse(-1))
                .setLength(message.body().size())
                .setDecode(ByteString.copyFromUtf8("{\"__decoder__\":\"CTRL\",\"__message__\":\"" + name + "\"}"))
                .build();
    }

    private static Map<Integer, String> names() {
        Map<Integer, String> names = new HashMap<>();
        names.put(ContentTypes.RESULT, "RESULT");
        names.put(HEARTBEAT, "HEARTBEAT");
        for (Field field : ControlContentType.class.getFields()) {
            try {
                if (Modifier.isStatic(field.getModifiers()) && field.getType() == int.class) {
                    names.put(field.getInt(null), field.getName());
                }
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("a public constant is always readable", e);
            }
        }
        return Map.copyOf(names);
    }
}
