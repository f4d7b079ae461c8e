package io.zitipekko.management;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.sdk.http.HttpsSocket;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.frame.FrameDecoder;
import io.zitipekko.transport.channel.frame.FrameLimits;
import io.zitipekko.transport.channel.frame.FramingException;
import io.zitipekko.transport.channel.frame.MessageFraming;
import io.zitipekko.transport.channel.message.ChannelHeaders;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.management.ManagementContentType;
import io.zitipekko.transport.management.proto.TogglePipeTracesRequest;
import io.zitipekko.transport.management.proto.ValidateResponse;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.ProgramName;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The client's side of a management channel (protocol/08), for the command line. Reads no faster than the caller takes messages. For one thread.
 */
public final class ManagementChannel implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final int MAX_MESSAGE_LENGTH = 64 << 20;
    /** A request that each controller answers and that changes nothing: no node has an empty name. */
    private static final byte[] WITHOUT_EFFECT =
            TogglePipeTracesRequest.newBuilder().setAppRegex("^$").build().toByteArray();

    /** A message, or the end of the channel with its reason. */
    private record Arrival(@Nullable Message message, String end) {}

    private final BlockingQueue<Arrival> arrivals = new ArrayBlockingQueue<>(4);
    private final Duration silence;
    private final Duration timeout;
    private final HttpsSocket socket;
    private int sequence;

    private ManagementChannel(
            HttpsCalls http, URI uri, List<Map.Entry<String, String>> credentials, Duration silence, Duration timeout)
            throws IOException, InterruptedException {
        this.silence = silence;
        this.timeout = timeout;
        List<Map.Entry<String, String>> headers = new ArrayList<>(credentials);
        // OpenZiti's controller cannot upgrade a request that accepts gzip, which the HTTP library offers by default.
        headers.add(Map.entry("Accept-Encoding", "identity"));
        socket = http.socket(uri, headers, new HttpsSocket.Receiver() {
            @Override
            public void received(byte[] message) {
                arrived(decode(message));
            }

            @Override
            public void ended(String reason) {
                arrived(new Arrival(null, "the management channel closed: " + reason));
            }
        });
    }

    /** @param url URL of the controller's API, e.g. {@code https://localhost:1280} */
    static ManagementChannel open(HttpsCalls http, String url, List<Map.Entry<String, String>> credentials) {
        return open(http, url, credentials, TIMEOUT, TIMEOUT);
    }

    /**
     * @param silence after this time without a message, asks whether the controller is still there
     * @param timeout the longest wait for an answer
     */
    static ManagementChannel open(
            HttpsCalls http,
            String url,
            List<Map.Entry<String, String>> credentials,
            Duration silence,
            Duration timeout) {
        try {
            return new ManagementChannel(http, URI.create(url + "/fabric/v1/ws-api"), credentials, silence, timeout);
        } catch (HttpsSocket.Refused refusal) {
            throw new ManagementException(
                    "the controller refused the management channel with status " + refusal.status()
                            + (refusal.status() == 401
                                    ? ": only administrators may open it, and the login must be valid (run '"
                                            + ProgramName.typed() + " edge login' again)"
                                    : ""),
                    refusal);
        } catch (IOException e) {
            throw new ManagementException("cannot reach the controller at " + url + ": " + Explanation.of(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ManagementException("interrupted", e);
        }
    }

    private static Arrival decode(byte[] frame) {
        FrameDecoder decoder = FrameDecoder.forDialer(FrameLimits.ofTotal(MAX_MESSAGE_LENGTH));
        decoder.feed(ByteString.fromArrayUnsafe(frame));
        try {
            Message message = decoder.next();
            return new Arrival(message, "the controller sent a truncated frame");
        } catch (FramingException e) {
            return new Arrival(null, "the controller sent an invalid frame: " + e.getMessage());
        }
    }

    /** Waits while the caller has not taken earlier messages. The websocket then reads no more. */
    private void arrived(Arrival arrival) {
        try {
            arrivals.put(arrival);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends a request and waits for its reply. */
    public Message request(int contentType, byte[] body) {
        int asked = send(contentType, body);
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            Message message = take(deadline - System.nanoTime()).orElseThrow(this::noAnswer);
            if (message.headers().int32(ChannelHeaders.REPLY_FOR).orElse(0) == asked) {
                return message;
            }
        }
    }

    /** Sends a request that has no reply, and returns its sequence number. */
    public int send(int contentType, byte[] body) {
        int sent = ++sequence;
        socket.send(MessageFraming.encode(Message.of(contentType, Headers.EMPTY, body), sent)
                .toArray());
        return sent;
    }

    private ManagementException noAnswer() {
        return new ManagementException("the controller did not respond within " + timeout.toMillis() / 1000.0 + " s");
    }

    /** Starts a validation. @return the number of results that follow */
    public long validate(int contentType, MessageLite wanted) {
        ValidateResponse response = read(ValidateResponse.parser(), request(contentType, wanted.toByteArray()));
        if (!response.getSuccess()) {
            throw new ManagementException("the validation cannot start: " + response.getMessage());
        }
        return response.getResultCount();
    }

    /**
     * Waits for the next message that is no reply. A controller that is gone without closing the connection looks like one without news. So after a
     * silence it must answer a question. The websocket's own pings do not suit: their answers wait behind messages that the caller has not taken.
     *
     * @throws ManagementException when the channel has ended, or the controller does not answer
     */
    public Message next() {
        boolean asked = false;
        while (true) {
            Optional<Message> message = take((asked ? timeout : silence).toNanos());
            if (message.isEmpty()) {
                if (asked) {
                    throw noAnswer();
                }
                send(ManagementContentType.TOGGLE_PIPE_TRACES_REQUEST, WITHOUT_EFFECT);
                asked = true;
            } else if (!isReply(message.get())) {
                return message.get();
            } else {
                asked = false;
            }
        }
    }

    /** Like {@link #next()}, but empty if nothing comes within this time. */
    public Optional<Message> next(Duration limit) {
        Optional<Message> message = take(limit.toNanos());
        // The answer to a question of next() may still come.
        while (message.filter(ManagementChannel::isReply).isPresent()) {
            message = take(limit.toNanos());
        }
        return message;
    }

    private static boolean isReply(Message message) {
        return message.headers().int32(ChannelHeaders.REPLY_FOR).isPresent();
    }

    /** Empty after the given time. */
    private Optional<Message> take(long nanos) {
        try {
            Arrival arrival = arrivals.poll(nanos, TimeUnit.NANOSECONDS);
            if (arrival != null && arrival.message() == null) {
                throw new ManagementException(arrival.end());
            }
            return Optional.ofNullable(arrival).map(Arrival::message);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ManagementException("interrupted", e);
        }
    }

    public static <R> R read(Parser<R> parser, Message message) {
        try {
            return parser.parseFrom(message.bodyBytes());
        } catch (InvalidProtocolBufferException e) {
            throw new ManagementException(
                    "the controller's message of type " + message.contentType() + " cannot be read: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
