package io.zitipekko.api.fabric.ws;

import io.zitipekko.actors.model.Proposal;
import io.zitipekko.transport.channel.frame.FrameDecoder;
import io.zitipekko.transport.channel.frame.FrameLimits;
import io.zitipekko.transport.channel.frame.FramingException;
import io.zitipekko.transport.channel.frame.MessageFraming;
import io.zitipekko.transport.text.Cause;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.ws.BinaryMessage;
import org.apache.pekko.http.javadsl.model.ws.Message;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.StreamLimitReachedException;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One management channel. Each binary message of the websocket is one frame of the channel protocol; there is no Hello (protocol/08 section 1).
 *
 * <pre>
 *   websocket ~> frame ~> request ~> answers of up to 16 requests at once ~> frame ~> websocket
 *                                        ^ the session, checked every other second
 * </pre>
 *
 * <ul>
 *   <li>emits when a request has a reply, a result or an event, and the client reads
 *   <li>back-pressures each answer while the client does not read, and the client while 16 requests are open
 *   <li>completes when the client closes the websocket, when its session ends, and after a message that is no frame or is longer than 64 KiB
 *   <li>cancels all answers when it ends
 * </ul>
 */
final class ManagementChannel {
    private static final Logger LOG = LoggerFactory.getLogger(ManagementChannel.class);
    private static final int OPEN_REQUESTS = 16;
    /** The largest request is a filter for terminators with one for identities, 16 KiB each. */
    private static final int MAX_REQUEST_LENGTH = 64 << 10;

    private static final Duration SESSION_CHECK = Duration.ofMillis(500);

    private final Map<Integer, ManagementRequest> requests;
    private final Proposal.Author author;
    private final OperatorSession session;
    private final SharedKillSwitch end = KillSwitches.shared("management-channel");
    private final AtomicInteger sequence = new AtomicInteger();

    ManagementChannel(Map<Integer, ManagementRequest> requests, Proposal.Author author, OperatorSession session) {
        this.requests = requests;
        this.author = author;
        this.session = session;
    }

    /** The handler of the websocket, to be materialized once. */
    Flow<Message, Message, NotUsed> flow() {
        Source<io.zitipekko.transport.channel.Message, ?> sessionEnd = Source.tick(
                        SESSION_CHECK, SESSION_CHECK, NotUsed.getInstance())
                .takeWhile(_ -> session.stands())
                .mapConcat(_ -> List.of());
        return Flow.<Message>create()
                .flatMapConcat(ManagementChannel::bytes)
                .mapConcat(ManagementChannel::decode)
                .alsoTo(Sink.onComplete(_ -> end.shutdown()))
                .mapError(Throwable.class, ManagementChannel::logged)
                .onErrorComplete()
                .flatMapMerge(OPEN_REQUESTS, this::answer)
                .merge(sessionEnd, true)
                .via(end.flow())
                .map(message -> BinaryMessage.create(MessageFraming.encode(message, sequence.getAndIncrement())));
    }

    private static Throwable logged(Throwable failure) {
        LOG.info("closing a management channel because its client sent {}", Cause.text(failure));
        return failure;
    }

    private Source<io.zitipekko.transport.channel.Message, NotUsed> answer(
            io.zitipekko.transport.channel.Message request) {
        ManagementRequest handler = requests.get(request.contentType());
        return handler == null ? Source.empty() : handler.answer(request, author);
    }

    /** Collects the parts of a message. A client may split it, but may not exceed the limit. */
    private static Source<ByteString, NotUsed> bytes(Message message) {
        if (message.isText()) {
            return Source.failed(new FramingException("a text message (expected: binary messages)"));
        }
        BinaryMessage binary = message.asBinaryMessage();
        return binary.isStrict()
                ? Source.single(binary.getStrictData())
                : binary.getStreamedData()
                        .limitWeighted(MAX_REQUEST_LENGTH, part -> (long) part.size())
                        .mapError(
                                StreamLimitReachedException.class,
                                _ -> new FramingException("a message of more than " + MAX_REQUEST_LENGTH + " bytes"))
                        .fold(ByteString.emptyByteString(), ByteString::concat)
                        .mapMaterializedValue(_ -> NotUsed.getInstance());
    }

    private static List<io.zitipekko.transport.channel.Message> decode(ByteString frame) throws FramingException {
        FrameDecoder decoder = FrameDecoder.forListener(FrameLimits.ofTotal(MAX_REQUEST_LENGTH));
        decoder.feed(frame);
        io.zitipekko.transport.channel.Message message = decoder.next();
        if (message == null) {
            throw new FramingException("a websocket message of " + frame.size() + " bytes with a truncated frame");
        }
        return List.of(message);
    }
}
