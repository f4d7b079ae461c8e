package io.zitipekko.gateway.http2;

import io.zitipekko.gateway.Destinations;
import io.zitipekko.transport.http.BadMessageException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.http.impl.engine.http2.FrameEvent;
import org.apache.pekko.http.impl.engine.http2.FrameEvent.DataFrame;
import org.apache.pekko.http.impl.engine.http2.FrameEvent.GoAwayFrame;
import org.apache.pekko.http.impl.engine.http2.FrameEvent.ParsedHeadersFrame;
import org.apache.pekko.http.impl.engine.http2.FrameEvent.RstStreamFrame;
import org.apache.pekko.http.impl.engine.http2.FrameEvent.Setting;
import org.apache.pekko.http.impl.engine.http2.FrameEvent.SettingsFrame;
import org.apache.pekko.http.impl.engine.http2.FrameEvent.StreamFrameEvent;
import org.apache.pekko.http.impl.engine.http2.FrameEvent.WindowUpdateFrame;
import org.apache.pekko.http.impl.engine.http2.Http2Compliance.Http2ProtocolException;
import org.apache.pekko.http.impl.engine.http2.Http2SubStream;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.InHandler;
import org.apache.pekko.stream.stage.OutHandler;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.collection.immutable.Map$;
import scala.collection.immutable.Vector$;
import scala.jdk.javaapi.CollectionConverters;
import scala.util.Either;
import scala.util.Left;
import scala.util.Right;

/**
 * One HTTP/2 connection. Each stream borrows a lane: an HTTP/1.1 connection in this process, for the stream's own name.
 * Materialize it once, by {@link Http2Server}.
 *
 * <pre>
 *   from the client --+--> control frames --> Pekko's multiplexer --> to the client
 *                     |                              ^
 *                     +--> requests --> lanes --> responses
 * </pre>
 *
 * <p>Request bodies go past the multiplexer, because it loses the connection's window when an upload is reset.
 *
 * <p><b>Emits</b> the multiplexer's frames, and its own resets, window updates and interim responses.
 *
 * <p><b>Back-pressures</b> each stream by its window, and the whole connection while the client reads no frames.
 *
 * <p><b>Completes</b> after a GOAWAY. Then it still drains its input, because a reset could destroy the last frames.
 *
 * <p><b>Cancels</b> ten seconds after that.
 */
final class Http2Connection extends GraphStage<BidiShape<FrameEvent, FrameEvent, FrameEvent, FrameEvent>> {
    static final int MAX_STREAMS = 100;
    static final Duration PERIOD = Duration.ofSeconds(10);
    static final int RESETS_IN_PERIOD = 500;
    private static final int IDLE_PERIODS = 12;
    /** What the headers of a stranger's requests may add up to. Each request counts as at least a 32nd of it. */
    private static final int STRANGERS_HEADERS = 64 << 10;
    /** A burst of quick requests waits for the lanes that it has, instead of dialing a circuit for each. */
    private static final Duration PACE = Duration.ofMillis(50);

    private static final int NEW_LANES_IN_PACE = 8;
    private static final int MAX_IDLE_LANES = 16;
    private static final int FIRST_WINDOW = 65_535;
    private static final int STREAM_WINDOW = 512 << 10;
    private static final int WINDOW = 2 << 20;
    private static final int MAX_UNSENT_FRAMES = 64;
    private static final ByteString NOTHING = ByteString.emptyByteString();

    final CompletableFuture<BoundedSourceQueue<Http2SubStream>> responses = new CompletableFuture<>();
    final FrameInput input = new FrameInput();

    private final Inlet<FrameEvent> fromPekko = Inlet.create("Http2Connection.fromPekko");
    private final Outlet<FrameEvent> toClient = Outlet.create("Http2Connection.toClient");
    private final Inlet<FrameEvent> fromClient = Inlet.create("Http2Connection.fromClient");
    private final Outlet<FrameEvent> toPekko = Outlet.create("Http2Connection.toPekko");
    private final Destinations destinations;

    Http2Connection(Destinations destinations) {
        this.destinations = destinations;
    }

    @Override
    public BidiShape<FrameEvent, FrameEvent, FrameEvent, FrameEvent> shape() {
        return BidiShape.of(fromPekko, toClient, fromClient, toPekko);
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private final class Logic extends TimerGraphStageLogic {
        private final Map<Integer, Stream> streams = new HashMap<>();
        private final Deque<Stream> waiting = new ArrayDeque<>();
        /** The one that was used last is first. */
        private final Deque<Lane> idle = new ArrayDeque<>();

        private final Deque<FrameEvent> forClient = new ArrayDeque<>();
        private final Deque<FrameEvent> forPekko = new ArrayDeque<>();
        private final Credit window = new Credit(0);
        private int lastSeen;
        private int lastServed;
        private int allowance = STRANGERS_HEADERS;
        private int periodsLeft = 1;
        private int newLanes;
        private boolean known;
        /** It takes no new streams. */
        private boolean leaving;
        /** It only sends what is in {@link #forClient}. */
        private boolean closing;

        // Within this period.
        private int resets;
        private boolean sessionShown;
        private boolean moved;

        Logic() {
            super(shape());
            setHandler(toClient, this::pump);
            setHandler(toPekko, this::pump);
            setHandler(fromPekko, () -> {
                send(grab(fromPekko));
                pump();
            });
            setHandler(fromClient, new AbstractInHandler() {
                @Override
                public void onPush() {
                    try {
                        FrameEvent frame = grab(fromClient);
                        receive(closing ? null : input.read(frame));
                        Code.ENHANCE_YOUR_CALM.unless(resets <= RESETS_IN_PERIOD, "too many streams were reset");
                    } catch (Http2ProtocolException e) {
                        close(e);
                    }
                    pump();
                }

                @Override
                public void onUpstreamFailure(Throwable failure) {
                    // Pekko's parser wraps what it finds.
                    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
                    close(
                            cause instanceof Http2ProtocolException e
                                    ? e
                                    : new Http2ProtocolException("a frame is malformed"));
                    pump();
                }
            });
        }

        @Override
        public void preStart() {
            destinations.opened(this.<Throwable>createAsyncCallback(this::failStage)::invoke);
            scheduleWithFixedDelay(PERIOD, PERIOD, PERIOD);
            pump();
        }

        @Override
        public void postStop() {
            destinations.closed();
        }

        @Override
        public void onTimer(Object key) {
            if (key.equals(PACE)) {
                newLanes = 0;
            } else {
                boolean busy = streams.values().stream().anyMatch(stream -> stream.lane != null);
                if (closing || (leaving && !busy && !moved)) {
                    failStage(new IOException("the client has not closed the connection"));
                    return;
                }
                moved = false;
                sessionShown = false;
                resets = 0;
                if (!busy && --periodsLeft <= 0) {
                    leave();
                }
            }
            pump();
        }

        private void pump() {
            if (!forPekko.isEmpty() && isAvailable(toPekko)) {
                push(toPekko, forPekko.remove());
            }
            // The multiplexer must know a stream before it gets the response.
            if (forPekko.isEmpty() && !closing) {
                lend();
            }
            if (leaving && streams.isEmpty()) {
                close();
            }
            if (!forClient.isEmpty() && isAvailable(toClient)) {
                push(toClient, forClient.remove());
            }
            if (forClient.isEmpty() && closing) {
                complete(toClient);
            } else if (forClient.isEmpty() && !hasBeenPulled(fromPekko)) {
                pull(fromPekko);
            }
            if (forPekko.isEmpty() && forClient.size() < MAX_UNSENT_FRAMES && !hasBeenPulled(fromClient)) {
                tryPull(fromClient);
            }
        }

        private void leave() {
            if (!leaving) {
                forClient.add(new GoAwayFrame(lastServed, Code.NO_ERROR.pekko(), NOTHING));
                leaving = true;
                moved = true;
            }
        }

        private void close(Http2ProtocolException error) {
            send(new GoAwayFrame(
                    lastServed, error.errorCode(), ByteString.fromString(String.valueOf(error.getMessage()))));
        }

        private void close() {
            if (!closing) {
                closing = true;
                List.copyOf(streams.values()).forEach(Stream::end);
                List.copyOf(idle).forEach(Lane::close);
                scheduleOnce(PERIOD, PERIOD);
            }
        }

        private void receive(@Nullable Object frame) {
            if (frame instanceof FrameInput.Headers headers) {
                receive(headers);
            } else if (frame instanceof SettingsFrame settings) {
                forPekko.add(new SettingsFrame(
                        CollectionConverters.asScala(CollectionConverters.asJava(settings.settings()).stream()
                                        .filter(Logic::isAffordable)
                                        .toList())
                                .toList()));
            } else if (frame instanceof StreamFrameEvent event
                    && event.streamId() != 0
                    && event.streamId() <= lastSeen) {
                Stream stream = streams.get(event.streamId());
                if (frame instanceof DataFrame data) {
                    receive(data, stream);
                } else if (stream != null) {
                    forPekko.add(event);
                    if (frame instanceof RstStreamFrame) {
                        resets++;
                        stream.end();
                    }
                }
            } else if (frame instanceof FrameEvent other) {
                Code.PROTOCOL_ERROR.unless(!(frame instanceof DataFrame), "the stream is not open");
                forPekko.add(other);
            }
        }

        /** Pekko sizes its buffers and its HPACK table as the client says, and a server may use less. */
        private static boolean isAffordable(Setting setting) {
            String name = setting.identifier().productPrefix();
            int value = setting.value();
            boolean ofFrames = name.equals("SETTINGS_MAX_FRAME_SIZE");
            Code.PROTOCOL_ERROR.unless(
                    ofFrames
                            ? value >= FrameInput.MAX_FRAME && value < 1 << 24
                            : !name.equals("SETTINGS_ENABLE_PUSH") || value >>> 1 == 0,
                    "a setting is out of range");
            return !ofFrames
                    && (!name.equals("SETTINGS_HEADER_TABLE_SIZE") || (value >= 0 && value <= FrameInput.TABLE));
        }

        private void receive(DataFrame data, @Nullable Stream stream) {
            window.held += data.payload().size();
            Code.FLOW_CONTROL_ERROR.unless(window.held <= (known ? WINDOW : FIRST_WINDOW), "the window is exceeded");
            if (stream == null) {
                forClient.add(new RstStreamFrame(data.streamId(), Code.STREAM_CLOSED.pekko()));
            }
            if (stream == null || !stream.takes(data.payload(), data.endStream())) {
                window.free(data.payload().size());
            }
        }

        private void receive(FrameInput.Headers headers) {
            int id = headers.stream();
            Stream open = streams.get(id);
            if (open != null && (headers.last() || open.request.ended)) {
                // Trailers reach no app, as in HTTP/1.1.
                open.takes(NOTHING, true);
                return;
            }
            Code.PROTOCOL_ERROR.unless(id > lastSeen && id % 2 == 1, "the stream's number is out of order");
            lastSeen = id;
            StreamRequest request = new StreamRequest(headers);
            if (request.wellFormed && !sessionShown && destinations.hasSession(request.authority, request.cookies)) {
                if (!known) {
                    forClient.add(new WindowUpdateFrame(0, WINDOW - FIRST_WINDOW));
                }
                known = true;
                sessionShown = true;
                periodsLeft = IDLE_PERIODS + 1;
            }
            if (!known && allowance <= 0) {
                leave();
            }
            allowance -= known ? 0 : Math.max(headers.size(), STRANGERS_HEADERS / 32);
            if (!request.wellFormed || leaving || streams.size() >= MAX_STREAMS) {
                resets++;
                forClient.add(new RstStreamFrame(
                        id, (request.wellFormed ? Code.REFUSED_STREAM : Code.PROTOCOL_ERROR).pekko()));
                return;
            }
            lastServed = id;
            waiting.add(new Stream(id, request));
            streams.put(id, waiting.getLast());
            forPekko.add(new ParsedHeadersFrame(id, true, Vector$.MODULE$.empty(), Option.empty()));
            if (known && !request.ended) {
                forClient.add(new WindowUpdateFrame(id, STREAM_WINDOW - FIRST_WINDOW));
            }
        }

        private void send(FrameEvent frame) {
            if (closing) {
                return;
            }
            if (!(frame instanceof StreamFrameEvent event)) {
                forClient.add(frame);
                if (frame instanceof GoAwayFrame) {
                    close();
                }
                return;
            }
            Stream stream = streams.get(event.streamId());
            if (stream != null) {
                moved = true;
                forClient.add(frame);
                boolean last = frame instanceof DataFrame data
                        ? data.endStream()
                        : frame instanceof ParsedHeadersFrame head && head.endStream();
                if (last && !stream.request.ended) {
                    stream.reset(Code.NO_ERROR);
                } else if (last || frame instanceof RstStreamFrame) {
                    stream.end();
                }
            } else if (frame instanceof DataFrame late && late.payload().nonEmpty()) {
                // The multiplexer has counted it, and the client will not.
                forPekko.add(new WindowUpdateFrame(0, late.payload().size()));
            }
        }

        private void lend() {
            for (Iterator<Stream> all = waiting.iterator(); all.hasNext(); ) {
                Stream stream = all.next();
                Lane lane = stream.request.isReady() ? laneFor(stream.request.authority) : null;
                if (lane != null) {
                    all.remove();
                    stream.lane = lane;
                    lane.stream = stream;
                    stream.write();
                }
            }
        }

        private @Nullable Lane laneFor(String authority) {
            for (Lane lane : idle) {
                if (lane.authority.equals(authority)) {
                    idle.remove(lane);
                    return lane;
                }
            }
            if (newLanes == 0) {
                scheduleOnce(PACE, PACE);
            }
            return newLanes == NEW_LANES_IN_PACE ? null : new Lane(authority);
        }

        /** The client's window for request bodies, of a stream or of the connection. */
        private final class Credit {
            final int stream;
            int held;
            int owed;

            Credit(int stream) {
                this.stream = stream;
            }

            void free(int bytes) {
                held -= bytes;
                owed += bytes;
                if (owed >= FrameInput.MAX_FRAME && !closing) {
                    forClient.add(new WindowUpdateFrame(stream, owed));
                    owed = 0;
                }
            }
        }

        /** It handles the demand for its response's body. */
        private final class Stream implements OutHandler {
            final int id;
            final StreamRequest request;
            final StreamResponse response;
            final Credit own;
            ByteString unsent = NOTHING;
            /** Null before the request is written, and after the response is read. */
            @Nullable
            Lane lane;

            @Nullable
            SubSourceOutlet<Object> body;

            Stream(int id, StreamRequest request) {
                this.id = id;
                this.request = request;
                this.response = new StreamResponse(id, request.method);
                this.own = new Credit(id);
            }

            boolean takes(ByteString data, boolean last) {
                if (request.ended || !request.add(data, last)) {
                    reset(request.ended ? Code.STREAM_CLOSED : Code.PROTOCOL_ERROR);
                    return false;
                }
                write();
                return true;
            }

            void write() {
                if (lane != null && lane.sends.isAvailable() && request.isReady()) {
                    window.free(request.held());
                    own.free(request.ended ? 0 : request.held());
                    lane.sends.push(request.take());
                }
            }

            void read(Lane from, ByteString bytes) throws BadMessageException {
                unsent = response.read(bytes, forClient::add);
                if (response.body != null && response.body.isComplete()) {
                    from.release(request.sent && response.keepsConnection());
                }
                if (response.body != null && body == null) {
                    respond();
                }
                onPull();
            }

            private void respond() {
                Either<ByteString, org.apache.pekko.stream.scaladsl.Source<Object, Object>> data = new Left<>(unsent);
                if (lane != null || response.trailers().isPresent()) {
                    body = new SubSourceOutlet<>("Http2Connection.body");
                    body.setHandler(this);
                    data = new Right<>(Source.fromGraph(body.source())
                            .<Object>mapMaterializedValue(any -> any)
                            .asScala());
                }
                var head = response.headers(body == null && unsent.isEmpty());
                if (!responses
                        .join()
                        .offer(new Http2SubStream(head, null, data, Map$.MODULE$.empty()))
                        .isEnqueued()) {
                    reset(Code.INTERNAL_ERROR);
                }
            }

            @Override
            public void onPull() {
                // A stream that was reset must not seem to end well.
                if (body != null && streams.containsKey(id)) {
                    if (unsent.nonEmpty() && body.isAvailable()) {
                        body.push(unsent);
                        unsent = NOTHING;
                    }
                    if (unsent.isEmpty() && lane == null && !body.isClosed()) {
                        finish(body);
                    }
                }
                if (unsent.isEmpty() && lane != null) {
                    lane.demand();
                }
            }

            private void finish(SubSourceOutlet<Object> outlet) {
                var trailers = response.trailers();
                if (trailers.isEmpty()) {
                    outlet.complete();
                } else if (outlet.isAvailable()) {
                    outlet.push(trailers.get());
                    outlet.complete();
                }
            }

            @Override
            public void onDownstreamFinish(Throwable cause) {
                // The multiplexer cancels only a stream that has ended here too.
            }

            void reset(Code code) {
                resets++;
                forClient.add(new RstStreamFrame(id, code.pekko()));
                forPekko.add(new RstStreamFrame(id, code.pekko()));
                end();
            }

            void end() {
                streams.remove(id);
                waiting.remove(this);
                window.free(request.held());
                if (lane != null) {
                    lane.sends.fail(new IOException("the stream was reset"));
                    lane.receives.cancel();
                    lane.stream = null;
                    lane = null;
                }
            }
        }

        /** The two ends of an HTTP/1.1 connection. It carries one request at a time, and only for its own name. */
        private final class Lane implements InHandler, OutHandler {
            final SubSourceOutlet<ByteString> sends = new SubSourceOutlet<>("Http2Connection.requests");
            final SubSinkInlet<ByteString> receives = new SubSinkInlet<>("Http2Connection.responses");
            final String authority;
            /** It was idle, and has sent nothing since. */
            boolean mayBeStale;

            @Nullable
            Stream stream;

            Lane(String authority) {
                this.authority = authority;
                newLanes++;
                sends.setHandler(this);
                receives.setHandler(this);
                Source.fromGraph(sends.source())
                        .via(destinations.connect(authority))
                        .to(receives.sink())
                        .run(subFusingMaterializer());
                demand();
            }

            void demand() {
                if (!receives.isClosed() && !receives.hasBeenPulled()) {
                    receives.pull();
                }
            }

            @Override
            public void onPull() {
                if (stream != null) {
                    stream.write();
                    pump();
                }
            }

            @Override
            public void onDownstreamFinish(Throwable cause) {
                // A server that reads no further may still answer.
            }

            @Override
            public void onPush() {
                ByteString bytes = receives.grab();
                mayBeStale = false;
                try {
                    if (stream == null) {
                        close();
                    } else {
                        stream.read(this, bytes);
                    }
                } catch (BadMessageException e) {
                    onUpstreamFailure(e);
                }
                pump();
            }

            @Override
            public void onUpstreamFinish() {
                Stream served = stream;
                if (served != null && mayBeStale && served.request.isUnsent()) {
                    release(false);
                    waiting.addFirst(served);
                } else if (served != null
                        && (served.response.body == null || !served.response.body.endsWithConnection())) {
                    served.reset(mayBeStale && served.request.repeatable ? Code.REFUSED_STREAM : Code.INTERNAL_ERROR);
                } else {
                    release(false);
                    if (served != null) {
                        served.onPull();
                    }
                }
                pump();
            }

            @Override
            public void onUpstreamFailure(Throwable cause) {
                if (stream != null) {
                    stream.reset(Code.INTERNAL_ERROR);
                }
                close();
                pump();
            }

            void release(boolean reusable) {
                if (stream != null) {
                    stream.lane = null;
                    stream = null;
                }
                if (!reusable) {
                    close();
                    return;
                }
                mayBeStale = true;
                demand();
                idle.addFirst(this);
                if (idle.size() > MAX_IDLE_LANES) {
                    idle.getLast().close();
                }
            }

            /** Its server then closes the other direction, and the circuit, in good order. */
            void close() {
                idle.remove(this);
                if (!sends.isClosed()) {
                    sends.complete();
                }
                demand();
            }
        }
    }
}
