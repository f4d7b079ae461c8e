package io.zitipekko.api.http.server;

import io.zitipekko.api.http.ClientConnection;
import io.zitipekko.transport.tcp.KeptConnections;
import io.zitipekko.transport.text.GoDuration;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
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

/**
 * Closes connections that are idle, whose headers are too slow or too long, or that keep sending after the last answer. Escapes {@linkplain RequestLines
 * request lines}.
 *
 * <pre>
 *   network ~&gt; received  | guard |  requests  ~&gt; HTTP
 *   network &lt;~ sent      |       |  responses &lt;~ HTTP
 * </pre>
 *
 * <p><b>Emits when</b> the input of the same direction emits. It buffers at most two bytes.
 *
 * <p><b>Back-pressures when</b> the output of the same direction does.
 *
 * <p><b>Completes when</b> the connection is idle for too long, or when the answers have ended and the peer closes. It waits one second at most
 * and drops the data that arrives meanwhile, up to 16 MiB.
 *
 * <p><b>Fails when</b> a request's headers do not arrive in time or are too long, or when a request, an answer or a websocket makes no progress.
 */
final class ConnectionGuard extends GraphStage<BidiShape<ByteString, ByteString, ByteString, ByteString>> {
    private static final Duration LINGER = Duration.ofSeconds(1);
    /** Enough for a client that sends a somewhat too large body before it reads the refusal. */
    private static final int MAX_DROPPED = 16 << 20;
    /**
     * The longest time without a byte on a websocket, and while a client reads an answer. The server sends a ping three times as often.
     */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    /** Maximum size of all headers of a request. They stay in memory until its body has arrived. */
    private static final int MAX_HEAD_LENGTH = 256 * 1024;

    private final Inlet<ByteString> received = Inlet.create("ConnectionGuard.received");
    private final Outlet<ByteString> requests = Outlet.create("ConnectionGuard.requests");
    private final Inlet<ByteString> responses = Inlet.create("ConnectionGuard.responses");
    private final Outlet<ByteString> sent = Outlet.create("ConnectionGuard.sent");
    private final BidiShape<ByteString, ByteString, ByteString, ByteString> shape =
            BidiShape.of(received, requests, responses, sent);
    private final HttpLimits limits;
    private final Exchange exchange;

    /** Tells the guard whether a request is in progress. The HTTP side writes it and the guard reads it, both in the stream of one connection. */
    static final class Exchange implements ClientConnection {
        private final Semaphore places;
        private volatile boolean serving;
        private volatile boolean wantsPlace;

        private volatile Duration extraTime = Duration.ZERO;
        private volatile boolean websocket;
        /** The number of requests so far. When it grows, the headers of a request are complete. */
        private volatile int requests;

        /** For a connection that is never kept. */
        Exchange() {
            this(new Semaphore(0));
        }

        /** @param places one is needed to stay open beyond the idle timeout */
        Exchange(Semaphore places) {
            this.places = places;
        }

        @SuppressWarnings({"NonAtomicOperationOnVolatileField", "NonAtomicVolatileUpdate"}) // only the HTTP side writes
        void begun() {
            requests++;
            extraTime = Duration.ZERO;
            serving = true;
        }

        @Override
        public void prolong(Duration extra) {
            extraTime = extra;
        }

        @Override
        public void keep() {
            wantsPlace = true;
        }

        /** @param refused whether the client had no valid session, which ends its claim to a kept connection */
        void ended(boolean refused) {
            if (refused) {
                wantsPlace = false;
            }
            ended();
        }

        void ended() {
            serving = false;
        }

        /** The connection is a websocket from now on. It counts as a request in progress until the connection ends. */
        void switched() {
            websocket = true;
        }
    }

    private ConnectionGuard(HttpLimits limits, Exchange exchange) {
        this.limits = limits;
        this.exchange = exchange;
    }

    static ConnectionGuard of(HttpLimits limits, Exchange exchange) {
        return new ConnectionGuard(limits, exchange);
    }

    @Override
    public BidiShape<ByteString, ByteString, ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private final class Logic extends TimerGraphStageLogic {
        /** Time at which the last bytes arrived here, or at which the network took them. */
        private long lastByte = System.nanoTime();
        /** Time of the first byte of a request whose headers are incomplete; 0 if there is none. */
        private long headSince;
        /** The number of bytes since then. */
        private int headBytes;
        /** The number of requests at the last check of {@link #headSince}. */
        private int requestsSeen;

        private final RequestLines lines = new RequestLines();
        /** Time at which the answers ended; 0 while more may follow. */
        private long endedAt;

        private long dropped;
        /** Whether the connection is idle beyond the timeout. It then holds a place, and its timer does not tick. */
        private boolean kept;

        Logic() {
            super(shape);
            setHandler(received, new AbstractInHandler() {
                @Override
                public void onPush() {
                    onReceived(grab(received));
                }

                @Override
                public void onUpstreamFinish() {
                    if (endedAt != 0) {
                        completeStage();
                    } else {
                        complete(requests);
                    }
                }
            });
            setHandler(requests, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    considerPull();
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    considerPull();
                }
            });
            setHandler(responses, new AbstractInHandler() {
                @Override
                public void onPush() {
                    lastByte = System.nanoTime();
                    push(sent, grab(responses));
                }

                @Override
                public void onUpstreamFinish() {
                    onAnswersEnded();
                }
            });
            setHandler(sent, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    lastByte = System.nanoTime();
                    if (!hasBeenPulled(responses) && !isClosed(responses)) {
                        pull(responses);
                    }
                }
            });
        }

        @Override
        public void preStart() {
            startTicking();
        }

        @Override
        public void postStop() {
            leavePlace();
        }

        private void leavePlace() {
            if (kept) {
                kept = false;
                exchange.places.release();
            }
        }

        private void onIdleTimeout() {
            kept = exchange.wantsPlace && exchange.places.tryAcquire();
            if (kept) {
                scheduleOnce("tick", KeptConnections.MAX_IDLE_TIME);
            } else {
                completeStage();
            }
        }

        private void startTicking() {
            Duration shortest = limits.headTimeout().compareTo(limits.idleTimeout()) < 0
                    ? limits.headTimeout()
                    : limits.idleTimeout();
            Duration tick = shortest.dividedBy(4);
            scheduleWithFixedDelay("tick", tick, tick);
        }

        private void onReceived(ByteString bytes) {
            lastByte = System.nanoTime();
            if (kept) {
                leavePlace();
                startTicking();
            }
            if (endedAt != 0 || isClosed(requests)) {
                dropped += bytes.size();
                if (endedAt != 0 && dropped > MAX_DROPPED) {
                    completeStage();
                } else {
                    considerPull();
                }
                return;
            }
            forgetCompleteHead();
            if (!exchange.serving && headSince == 0) {
                headSince = lastByte;
                headBytes = 0;
            }
            headBytes += headSince == 0 ? 0 : bytes.size();
            if (headBytes > MAX_HEAD_LENGTH) {
                failStage(new IllegalArgumentException("request headers of more than " + MAX_HEAD_LENGTH + " bytes"));
                return;
            }
            ByteString escaped = lines.escape(bytes);
            if (escaped.isEmpty()) {
                considerPull();
            } else {
                push(requests, escaped);
            }
        }

        private void forgetCompleteHead() {
            int requestsNow = exchange.requests;
            if (requestsNow != requestsSeen) {
                requestsSeen = requestsNow;
                headSince = 0;
                headBytes = 0;
            }
        }

        /** The longest time without a byte if the connection is not idle. */
        private Duration longestPause() {
            boolean working = exchange.serving && !exchange.websocket;
            return working ? limits.idleTimeout().plus(limits.handlerTimeout()).plus(exchange.extraTime) : MAX_SILENCE;
        }

        private void considerPull() {
            if (!isClosed(received) && !hasBeenPulled(received)) {
                pull(received);
            }
        }

        private void onAnswersEnded() {
            endedAt = System.nanoTime();
            complete(sent);
            if (isClosed(received)) {
                completeStage();
            } else {
                scheduleOnce("linger", LINGER);
                considerPull();
            }
        }

        /** Whether the network has taken all answers and no request is in progress. */
        private boolean isIdle() {
            return !exchange.serving && hasBeenPulled(responses);
        }

        @Override
        public void onTimer(Object timer) {
            if (kept || timer.equals("linger")) {
                completeStage();
                return;
            }
            long now = System.nanoTime();
            forgetCompleteHead();
            if (headSince != 0 && now - headSince > limits.headTimeout().toNanos()) {
                failStage(new TimeoutException(
                        "no complete request headers within " + GoDuration.text(limits.headTimeout())));
            } else if (isIdle() && now - lastByte > limits.idleTimeout().toNanos()) {
                onIdleTimeout();
            } else if (now - lastByte > longestPause().toNanos()) {
                failStage(new TimeoutException("no progress for " + GoDuration.text(longestPause())));
            }
        }
    }
}
