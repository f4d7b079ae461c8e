package io.zitipekko.node.agent;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.frame.FrameDecoder;
import io.zitipekko.transport.channel.frame.FrameLimits;
import io.zitipekko.transport.channel.frame.FramingException;
import io.zitipekko.transport.channel.frame.MessageFraming;
import io.zitipekko.transport.channel.message.ChannelHeaders;
import io.zitipekko.transport.channel.message.ContentTypes;
import io.zitipekko.transport.channel.message.Results;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.UUID;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** A channel (protocol/01) over the process's socket, without TLS. Answers one request after the other, and may block. */
final class AgentChannel {
    private static final int HELLO_SEQUENCE = -1;
    private static final FrameLimits LIMITS = FrameLimits.ofTotal(64 << 10);

    private final SocketChannel connection;
    private final String nodeId;
    private final ClusterRequests requests;
    private final FrameDecoder frames = FrameDecoder.forListener(LIMITS);
    private int sequence;

    AgentChannel(SocketChannel connection, String nodeId, ClusterRequests requests) {
        this.connection = connection;
        this.nodeId = nodeId;
        this.requests = requests;
    }

    /** Returns when the other side closes the connection. */
    void serve() throws IOException {
        Message hello = next();
        if (hello == null || hello.contentType() != ContentTypes.HELLO) {
            throw new IOException("the first message is not a Hello");
        }
        Message welcome = Results.success("");
        reply(
                hello,
                welcome.withHeaders(welcome.headers().toBuilder()
                        .string(ChannelHeaders.CONNECTION_ID, UUID.randomUUID().toString())
                        .string(ChannelHeaders.ID, nodeId)
                        .build()),
                HELLO_SEQUENCE);
        for (Message request = next(); request != null; request = next()) {
            Optional<RouterRequest> forRouter = RouterRequest.of(request.contentType());
            reply(
                    request,
                    forRouter.isPresent() ? RoutersOfProcess.answer(forRouter.get()) : requests.answer(request),
                    ++sequence);
        }
    }

    private void reply(Message request, Message answer, int number) throws IOException {
        Message reply = answer.withHeaders(answer.headers().toBuilder()
                .int32(ChannelHeaders.REPLY_FOR, request.sequence())
                .build());
        ProcessSocket.write(
                connection, ByteBuffer.wrap(MessageFraming.encode(reply, number).toArray()));
    }

    private @Nullable Message next() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(8192);
        try {
            Message message = frames.next();
            while (message == null) {
                bytes.clear();
                if (connection.read(bytes) < 0) {
                    return null;
                }
                frames.feed(ByteString.fromByteBuffer(bytes.flip()));
                message = frames.next();
            }
            return message;
        } catch (FramingException e) {
            throw new IOException(e);
        }
    }
}
