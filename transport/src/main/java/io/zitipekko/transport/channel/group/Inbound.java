package io.zitipekko.transport.channel.group;

import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelHandler;
import io.zitipekko.transport.channel.ChannelKind;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.ChannelHeaders;
import io.zitipekko.transport.channel.message.ContentTypes;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.channel.message.Results;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Distributes received messages, in this order (protocol/01 section 8): heartbeat headers are read from every message,
 * a reply goes to the caller of its request, the channel answers probes and pings itself, and the owner receives the
 * rest.
 */
final class Inbound {
    private final Channel channel;
    private final boolean control;
    private final boolean accepted;
    private final PendingReplies replies;
    private final @Nullable Heartbeats heartbeats;
    private final AtomicBoolean probeAnswerPending = new AtomicBoolean();

    /**
     * @param accepted whether this side listened
     * @param heartbeats {@code null} for kinds without heartbeats
     */
    Inbound(
            Channel channel,
            ChannelKind kind,
            boolean accepted,
            PendingReplies replies,
            @Nullable Heartbeats heartbeats) {
        this.channel = channel;
        this.control = kind.equals(ChannelKind.CONTROL);
        this.accepted = accepted;
        this.replies = replies;
        this.heartbeats = heartbeats;
    }

    void receive(ChannelHandler owner, Message message) {
        Headers headers = message.headers();
        if (heartbeats != null) {
            Duration roundTrip = heartbeats.received(headers);
            if (roundTrip != null) {
                owner.onLatency(roundTrip);
            }
        }
        if (headers.has(ChannelHeaders.REPLY_FOR)) {
            OptionalInt answered = headers.int32(ChannelHeaders.REPLY_FOR);
            if (answered.isPresent() && answered.getAsInt() != -1 && replies.complete(answered.getAsInt(), message)) {
                return;
            }
        }
        switch (message.contentType()) {
            case ContentTypes.HEARTBEAT -> {
                // An empty message. Its headers were read above.
            }
            case ContentTypes.LATENCY -> {
                // Control peers do not use this kind of probe, so it gets no answer.
                if (!control) {
                    owner.onProbe();
                    answerProbe(message);
                }
            }
            case ContentTypes.PING -> {
                if (control && accepted) {
                    channel.reply(Lane.DEFAULT, message, Results.success("ok"));
                } else {
                    owner.onMessage(message);
                }
            }
            default -> owner.onMessage(message);
        }
    }

    /** Answers one probe at a time, so that a peer that sends probes without reading cannot fill the queue. */
    private void answerProbe(Message probe) {
        if (probeAnswerPending.compareAndSet(false, true)) {
            offerAnswer(replyTo(probe, Results.success("")));
        }
    }

    /**
     * Sends the answer now or as soon as there is room. Without an answer the peer would take a busy channel for a dead
     * one and close it.
     */
    private void offerAnswer(Message answer) {
        if (channel.offer(Lane.HIGH, answer, () -> probeAnswerPending.set(false))) {
            return;
        }
        if (!channel.isClosed()) {
            channel.whenWritable(Lane.HIGH, () -> offerAnswer(answer));
        }
    }

    /** Turns {@code answer} into a reply: adds the request's sequence and its reflected header. */
    static Message replyTo(Message request, Message answer) {
        Headers.Builder headers = answer.headers().toBuilder().int32(ChannelHeaders.REPLY_FOR, request.sequence());
        request.headers()
                .bytes(ChannelHeaders.REFLECTED)
                .ifPresent(value -> headers.bytes(ChannelHeaders.REFLECTED, value));
        return answer.withHeaders(headers.build());
    }
}
