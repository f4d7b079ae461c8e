package io.zitipekko.node.agent;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.frame.FrameDecoder;
import io.zitipekko.transport.channel.frame.FrameLimits;
import io.zitipekko.transport.channel.frame.FramingException;
import io.zitipekko.transport.channel.frame.MessageFraming;
import io.zitipekko.transport.channel.message.ChannelHeaders;
import io.zitipekko.transport.channel.message.ContentTypes;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.text.GoDuration;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** A command's connection to a {@link ProcessSocket}, for one request. Blocks, but not beyond its timeout. */
final class AgentConnection implements AutoCloseable {
    /** The routes of a busy router are long. */
    static final int MAX_ANSWER = 64 << 20;

    private final SocketChannel connection;
    private final Selector selector;
    private final Duration timeout;
    private final long deadline;
    private final FrameDecoder frames = FrameDecoder.forDialer(FrameLimits.ofTotal(MAX_ANSWER));
    private boolean answered;

    private AgentConnection(SocketChannel connection, Selector selector, Duration timeout) {
        this.connection = connection;
        this.selector = selector;
        this.timeout = timeout;
        this.deadline = System.nanoTime() + timeout.toNanos();
    }

    /** Sends a request, and reads until the process closes the connection. */
    static String text(Path socket, Duration timeout, byte... request) throws IOException {
        try (AgentConnection agent = open(socket, timeout, request)) {
            ByteString answer = ByteString.emptyByteString();
            for (ByteString part = agent.read(); part != null; part = agent.read()) {
                answer = answer.concat(part);
                if (answer.size() > MAX_ANSWER) {
                    throw new IOException("its answer is longer than " + MAX_ANSWER + " bytes");
                }
            }
            return answer.utf8String();
        }
    }

    /** False for the socket that a killed process has left, too. */
    static boolean isServed(Path socket) {
        try (AgentConnection _ = open(socket, Duration.ZERO)) {
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** Opens a channel to the process's router, and returns the reply to an empty message of this type. */
    static Message ofRouter(Path socket, Duration timeout, int contentType) throws IOException {
        try (AgentConnection agent = open(socket, timeout, ProcessSocket.CHANNEL, ProcessSocket.ROUTER)) {
            agent.exchange(Message.of(ContentTypes.HELLO, Headers.EMPTY, "agent"), -1);
            return agent.exchange(Message.of(contentType, Headers.EMPTY, ""), 1);
        } catch (FramingException e) {
            throw new IOException("it runs no router", e);
        }
    }

    private static AgentConnection open(Path socket, Duration timeout, byte... request) throws IOException {
        AgentConnection agent =
                new AgentConnection(SocketChannel.open(StandardProtocolFamily.UNIX), Selector.open(), timeout);
        try {
            agent.connection.configureBlocking(false);
            agent.connection.connect(UnixDomainSocketAddress.of(socket));
            agent.connection.finishConnect();
            ProcessSocket.write(
                    agent.connection,
                    ByteBuffer.allocate(ProcessSocket.MARK.length + request.length)
                            .put(ProcessSocket.MARK)
                            .put(request)
                            .flip());
            agent.connection.register(agent.selector, SelectionKey.OP_READ);
            return agent;
        } catch (IOException e) {
            agent.close();
            throw e;
        }
    }

    private Message exchange(Message request, int sequence) throws IOException, FramingException {
        ProcessSocket.write(
                connection,
                ByteBuffer.wrap(MessageFraming.encode(request, sequence).toArray()));
        while (true) {
            Message reply = frames.next();
            if (reply == null) {
                ByteString part = read();
                if (part == null) {
                    throw new IOException("it closed the connection");
                }
                frames.feed(part);
            } else if (reply.headers().int32(ChannelHeaders.REPLY_FOR).orElse(0) == sequence) {
                return reply;
            }
        }
    }

    /** Null at the end of the answer. A process that leaves an operand unread ends it with a reset. */
    private @Nullable ByteString read() throws IOException {
        ByteBuffer part = ByteBuffer.allocate(8192);
        try {
            while (connection.read(part) == 0) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    throw new InterruptedIOException("no answer within " + GoDuration.text(timeout));
                }
                selector.select(_ -> {}, Math.max(1, left / 1_000_000));
            }
        } catch (SocketException reset) {
            if (!answered) {
                throw new IOException("it closed the connection", reset);
            }
        }
        answered = true;
        return part.position() == 0 ? null : ByteString.fromByteBuffer(part.flip());
    }

    @Override
    public void close() throws IOException {
        try (selector) {
            connection.close();
        }
    }
}
