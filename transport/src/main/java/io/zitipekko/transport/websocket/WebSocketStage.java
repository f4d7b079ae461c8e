package io.zitipekko.transport.websocket;

import io.zitipekko.transport.text.GoDuration;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The server's side of a websocket that carries TLS. The boundaries of the client's messages have no meaning. The
 * client decrypts one record from each message of the server, so each chunk of answers has to be one record.
 *
 * <pre>
 *   network ~> received | upgrade, then unmask | ~> data
 *   network <~ sent     | one frame per chunk  | <~ answers
 * </pre>
 *
 * <ul>
 *   <li>emits data as it arrives, and each chunk of answers as one binary message
 *   <li>back-pressures each direction when its output does. Of pings that arrive meanwhile only the last is answered
 *   <li>completes when the client closes the websocket or asks for something else than a websocket, and after the end of the answers
 *   <li>answers an invalid frame with a Close frame, and fails {@code data}
 *   <li>fails on a late upgrade, and when the client is silent for longer than {@link WebSocketOptions#pongTimeout}
 *   <li>cancels when it completes
 * </ul>
 */
public final class WebSocketStage extends GraphStage<BidiShape<ByteString, ByteString, ByteString, ByteString>> {
    private static final ByteString PING_CONTENT = ByteString.fromString("keepalive");
    private static final ByteString NORMAL_END = ByteString.fromArray(new byte[] {3, (byte) 0xe8});
    private static final ByteString PROTOCOL_ERROR = ByteString.fromArray(new byte[] {3, (byte) 0xea});

    private final Inlet<ByteString> received = Inlet.create("WebSocketStage.received");
    private final Outlet<ByteString> data = Outlet.create("WebSocketStage.data");
    private final Inlet<ByteString> answers = Inlet.create("WebSocketStage.answers");
    private final Outlet<ByteString> sent = Outlet.create("WebSocketStage.sent");
    private final BidiShape<ByteString, ByteString, ByteString, ByteString> shape =
            BidiShape.of(received, data, answers, sent);
    private final WebSocketOptions options;

    public WebSocketStage(WebSocketOptions options) {
        this.options = options;
    }

    @Override
    public BidiShape<ByteString, ByteString, ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private enum Timer {
        UPGRADE,
        CLOSE,
        PING
    }

    private final class Logic extends TimerGraphStageLogic {
        private final ClientFrames frames = new ClientFrames(this::onControl);
        private @Nullable UpgradeRequest upgrade = new UpgradeRequest();
        private boolean open;
        /** Bytes that go out before the next answer: the answer to the upgrade, a pong, a ping. */
        private ByteString first = ByteString.emptyByteString();

        private @Nullable ByteString pong;
        /** The answer to the client's close. It waits until the data that came before the close has been emitted. */
        private @Nullable ByteString close;

        private boolean ending;
        private long lastReceived = System.nanoTime();

        Logic() {
            super(shape);
            setHandler(received, new AbstractInHandler() {
                @Override
                public void onPush() {
                    lastReceived = System.nanoTime();
                    onReceived(grab(received));
                }

                @Override
                public void onUpstreamFinish() {
                    complete(data);
                    if (!open || isClosed(answers)) {
                        completeStage();
                    }
                }
            });
            setHandler(data, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    readMore();
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    // Go on reading, because the client's pongs and its close are still of interest.
                    readMore();
                }
            });
            setHandler(answers, new AbstractInHandler() {
                @Override
                public void onPush() {
                    // A ping may have taken the turn of this answer.
                    first = first.concat(ClientFrames.frame(ClientFrames.BINARY, grab(answers)));
                    write();
                }

                @Override
                public void onUpstreamFinish() {
                    end(ClientFrames.frame(ClientFrames.CLOSE, NORMAL_END));
                }
            });
            setHandler(sent, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    write();
                }
            });
        }

        @Override
        public void preStart() {
            scheduleOnce(Timer.UPGRADE, options.handshakeTimeout());
            pull(received);
        }

        private void readMore() {
            if (open && !isClosed(received) && !hasBeenPulled(received)) {
                pull(received);
            }
        }

        private void onReceived(ByteString bytes) {
            ByteString content = bytes;
            if (upgrade != null) {
                UpgradeRequest.Answer answer = upgrade.read(bytes).orElse(null);
                if (answer == null) {
                    pull(received);
                    return;
                }
                cancelTimer(Timer.UPGRADE);
                if (!answer.accepted()) {
                    end(answer.bytes());
                    return;
                }
                open = true;
                first = answer.bytes();
                scheduleWithFixedDelay(Timer.PING, options.pingInterval(), options.pingInterval());
                content = answer.rest();
                upgrade = null;
            }
            try {
                content = frames.read(content);
            } catch (WebSocketException e) {
                refuse(e);
                return;
            }
            if (!content.isEmpty() && !isClosed(data)) {
                emit(data, content);
            } else if (isClosed(data) || isAvailable(data)) {
                readMore();
            }
            if (close != null) {
                end(close);
            }
            write();
        }

        /** Tells the client why (RFC 6455 section 7.1.7). Failing the network's side would drop that frame. */
        private void refuse(WebSocketException reason) {
            cancel(answers);
            if (!isClosed(data)) {
                fail(data, reason);
            }
            scheduleOnce(Timer.CLOSE, options.handshakeTimeout());
            end(ClientFrames.frame(ClientFrames.CLOSE, PROTOCOL_ERROR));
        }

        private void onControl(int type, byte[] content) {
            if (type == ClientFrames.PING) {
                pong = ClientFrames.frame(ClientFrames.PONG, ByteString.fromArray(content));
            } else if (type == ClientFrames.CLOSE) {
                close = ClientFrames.frame(ClientFrames.CLOSE, ByteString.fromArray(content));
            }
        }

        /** Writes what is due, or asks for an answer. */
        private void write() {
            if (isClosed(sent) || !isAvailable(sent)) {
                return;
            }
            ByteString due = pong == null ? first : first.concat(pong);
            if (!due.isEmpty()) {
                first = ByteString.emptyByteString();
                pong = null;
                push(sent, due);
                if (ending) {
                    completeStage();
                }
            } else if (open && !ending && !isClosed(answers) && !hasBeenPulled(answers)) {
                pull(answers);
            }
        }

        /** Sends these last bytes, then completes. */
        private void end(ByteString last) {
            if (!ending) {
                ending = true;
                first = first.concat(last);
                write();
            }
        }

        @Override
        public void onTimer(Object timer) {
            if (timer == Timer.UPGRADE) {
                failStage(new WebSocketException(
                        "no upgrade request within " + GoDuration.text(options.handshakeTimeout())));
            } else if (timer == Timer.CLOSE) {
                failStage(new WebSocketException("the client sent an invalid frame, and is not reading"));
            } else if (!hasBeenPulled(received)) {
                // The listener does not read, so it cannot see the client's pongs.
                lastReceived = System.nanoTime();
            } else if (System.nanoTime() - lastReceived > options.pongTimeout().toNanos()) {
                failStage(new WebSocketException(
                        "the client has been silent for " + GoDuration.text(options.pongTimeout())));
            } else if (first.isEmpty()) {
                first = ClientFrames.frame(ClientFrames.PING, PING_CONTENT);
                write();
            }
        }
    }
}
