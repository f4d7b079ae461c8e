package io.zitipekko.transport.channel.group;

import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelClosedException;
import io.zitipekko.transport.channel.ChannelHandler;
import io.zitipekko.transport.channel.ChannelKind;
import io.zitipekko.transport.channel.ChannelTap;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.frame.FrameBatch;
import io.zitipekko.transport.channel.hello.UnderlayInfo;
import io.zitipekko.transport.channel.message.ContentTypes;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.eventloop.TicklessScheduler;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.GoDuration;
import io.zitipekko.transport.tls.TlsPeer;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A channel over its current underlays. Owns the outbound lanes, the sequence counter, the waiting requests and the
 * heartbeats. The stages of the underlays exchange messages with it on their own threads.
 *
 * <pre>
 *   senders --> lanes (bounded) --drain--> underlay 1 --> TLS
 *                               \-drain--> underlay 2 --> TLS
 *   handler <-- replies, probes, heartbeats taken out <--receive-- underlays
 * </pre>
 *
 * A sender queues a message and then wakes an idle underlay. An underlay marks itself idle and then checks the queues
 * once more. A memory fence between the two steps of each side makes sure that no message stays behind.
 */
public final class UnderlayGroup implements Channel {
    /** Limit on underlays; no kind wants as many. Further ones are refused. */
    static final int MAX_UNDERLAYS = 208;

    private static final Logger log = LoggerFactory.getLogger(UnderlayGroup.class);
    private static final Message EMPTY_HEARTBEAT =
            Message.of(ContentTypes.HEARTBEAT, Headers.EMPTY, ByteString.emptyByteString());
    private static final int FRAME_PREFIX = 20;

    private final ClassicActorSystemProvider system;
    private final GroupSpec spec;
    private final OutboundLanes lanes;
    private final PendingReplies replies;
    private final @Nullable Heartbeats heartbeats;
    private final AtomicInteger sequence = new AtomicInteger();
    private final AtomicInteger pauses = new AtomicInteger();
    private final Inbound inbound;
    private final CompletableFuture<Done> closed = new CompletableFuture<>();

    private final Object lock = new Object();
    private volatile UnderlaySet underlays;
    private volatile @Nullable String closeReason;
    private volatile boolean finished;
    private volatile long heardAt = System.nanoTime();
    private volatile @Nullable ChannelHandler handler;
    private volatile @Nullable Cancellable ticker;
    private volatile @Nullable UnderlaySupply supply;
    private volatile @Nullable ChannelTap tap;

    public UnderlayGroup(ClassicActorSystemProvider system, GroupSpec spec) {
        this.system = system;
        this.spec = spec;
        ChannelKind kind = spec.kind();
        this.lanes = new OutboundLanes(spec.options().laneBytes(), spec.memory());
        this.replies = new PendingReplies(system);
        this.heartbeats = kind.heartbeats()
                ? new Heartbeats(
                        spec.options().closeUnresponsive(), spec.options().firstResponseGrace())
                : null;
        this.inbound = new Inbound(this, kind, !spec.dialed(), replies, heartbeats);
        this.underlays = UnderlaySet.empty(kind, spec.grouped());
    }

    /** The properties that the first underlay settled. */
    public GroupSpec spec() {
        return spec;
    }

    // ---- Methods for the underlays

    /** Adds an underlay that has finished its Hello. Returns false when the channel is closed or has too many. */
    public boolean attach(Underlay underlay) {
        boolean joined;
        synchronized (lock) {
            if (closeReason != null || underlays.size() >= MAX_UNDERLAYS) {
                return false;
            }
            joined = underlays.size() > 0;
            underlays = underlays.with(underlay);
            if (!joined && heartbeats != null) {
                heartbeats.restart(spec.options().firstResponseGrace());
            }
        }
        if (spec.kind().equals(ChannelKind.EDGE) || spec.kind().equals(ChannelKind.CONTROL)) {
            // So that PeerContact knows in time of an SDK or a router that has lost its link.
            underlay.info().peer().keepalive().quicken();
        }
        if (joined) {
            changed();
        }
        return true;
    }

    /** Sets the handler of received messages. Called once, on the first underlay's thread, before it reads on. */
    public void open(ChannelHandler owner) {
        handler = owner;
        if (heartbeats != null) {
            ticker = system.classicSystem()
                    .scheduler()
                    .scheduleWithFixedDelay(
                            Heartbeats.CHECK_INTERVAL,
                            Heartbeats.CHECK_INTERVAL,
                            this::tick,
                            system.classicSystem().dispatcher());
        }
        if (!underlays.isEnough()) {
            close("the first underlay is of type '" + typeOfFirst() + "' (expected: "
                    + spec.kind().firstType() + ")");
        }
        if (closeReason != null) {
            stopTicking();
        }
    }

    /** Sets the opener of further underlays. Only the dialing side of a group has one. */
    public void supplyWith(UnderlaySupply underlaySupply) {
        supply = underlaySupply;
        if (closeReason != null) {
            underlaySupply.stop(); // close() may have found no supply yet
        }
        underlaySupply.changed(this::underlays);
    }

    /** Removes an underlay that has ended. Called exactly once per attached underlay. */
    public void detach(Underlay underlay, String reason) {
        UnderlaySet left;
        synchronized (lock) {
            underlays = underlays.without(underlay);
            left = underlays;
        }
        if (closeReason == null) {
            if (left.isEnough()) {
                changed();
                // Other underlays now serve the queues of the lost one.
                lanes.wakeWaiting(left);
            } else {
                close(reason);
            }
        }
        finishIfAlone();
    }

    private void changed() {
        UnderlaySupply supplier = supply;
        if (supplier != null) {
            supplier.changed(this::underlays);
        }
        ChannelHandler owner = handler;
        if (owner != null) {
            guarded(owner::onUnderlaysChanged);
        }
    }

    /** Whether {@link #drain} would return messages for this underlay. */
    public boolean hasWork(Underlay underlay) {
        return lanes.hasWork(underlays, underlay) || heartbeats != null && closeReason == null && heartbeats.isDue();
    }

    /** Moves messages that this underlay carries into a batch, as many as fit into one write. */
    public void drain(Underlay underlay, FrameBatch batch) {
        Headers due = heartbeats == null ? null : heartbeats.takeDue();
        if (!lanes.drain(underlays, underlay, batch, due) && due != null) {
            batch.add(EMPTY_HEARTBEAT, nextSequence(), due);
        }
    }

    /** Handles a message received on this underlay. */
    public void receive(Underlay underlay, Message message) {
        ChannelHandler owner = handler;
        if (closeReason != null || owner == null) {
            return;
        }
        heardAt = System.nanoTime();
        ChannelTap watcher = tap;
        if (watcher != null) {
            watcher.saw(true, message, message.sequence());
        }
        guarded(() -> inbound.receive(owner, message));
        if (heartbeats != null && spec.kind().equals(ChannelKind.CONTROL) && heartbeats.claimsPromptAnswer()) {
            sendHeartbeat();
        }
    }

    private void guarded(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException e) {
            if (TicklessScheduler.isShutdown(e)) {
                close("the actor system is terminating");
                return;
            }
            log.error("the handler of channel {} failed", spec.connectionId(), e);
            close("internal error: " + Explanation.of(e));
        }
    }

    private void tick() {
        Heartbeats beats = heartbeats;
        if (beats == null || closeReason != null || underlays.size() == 0) {
            return;
        }
        if (isPaused()) {
            // The answer may wait unread.
            beats.endDoubt();
        }
        if (beats.confirmsDoubt()) {
            close("the peer is silent, also to a heartbeat");
        } else if (beats.isUnresponsive()) {
            close("no heartbeat response within "
                    + GoDuration.text(spec.options().closeUnresponsive()));
        } else if (beats.isDue()) {
            sendHeartbeat();
        }
    }

    private void sendHeartbeat() {
        UnderlaySet now = underlays;
        // Most messages go by the first type. Its underlay may be lost while the others still answer.
        if (!now.wake(Lane.DEFAULT)) {
            now.wakeAny();
        }
    }

    // ---- Methods of Channel

    @Override
    public String connectionId() {
        return spec.connectionId();
    }

    @Override
    public Message handshake() {
        return spec.handshake();
    }

    @Override
    public TlsPeer peer() {
        return spec.peer();
    }

    @Override
    public List<UnderlayInfo> underlays() {
        return underlays.infos();
    }

    @Override
    public boolean send(Lane lane, Message message) {
        return sendAs(lane, message, nextSequence());
    }

    private boolean sendAs(Lane lane, Message message, int number) {
        if (enqueue(lane, message, number, null, false)) {
            return true;
        }
        if (closeReason == null) {
            close("the peer is not reading: " + lanes.bytes(lane) + " bytes are queued in lane " + lane);
        }
        return false;
    }

    @Override
    public boolean offer(Lane lane, Message message) {
        return enqueue(lane, message, nextSequence(), null, true);
    }

    @Override
    public boolean offer(Lane lane, Message message, Runnable taken) {
        return enqueue(lane, message, nextSequence(), taken, true);
    }

    private boolean enqueue(Lane lane, Message message, int number, @Nullable Runnable taken, boolean inTurn) {
        Headers headers = message.headers().withoutHeartbeats();
        long size = FRAME_PREFIX
                + headers.encodedLength()
                + (long) message.content().size();
        if (closeReason != null
                || !(inTurn
                        ? lanes.reserveInTurn(lane, size) || lanes.reserveAhead(lane, message, size)
                        : lanes.reserve(lane, size))) {
            return false;
        }
        // Heartbeats belong to the channel that received them, so a forwarded message must not carry them along.
        Message clean = headers == message.headers() ? message : message.withHeaders(headers);
        if (lanes.bytes(lane) > size) {
            clean = clean.compact();
        }
        ChannelTap watcher = tap;
        if (watcher != null) {
            watcher.saw(false, clean, number);
        }
        UnderlaySet now = underlays;
        Lane queue = now.queueFor(lane);
        lanes.put(queue, new Outgoing(clean, number, lane, size, taken));
        VarHandle.fullFence();
        if (finished) {
            lanes.discard();
        } else {
            underlays.wake(queue);
        }

        return true;
    }

    private int nextSequence() {
        int next = sequence.incrementAndGet();
        // -1 means "answers no request", so no request may have this number.
        return next == -1 ? sequence.incrementAndGet() : next;
    }

    @Override
    public void whenWritable(Lane lane, Runnable once) {
        lanes.whenWritable(lane, once);
        if (closeReason != null) {
            lanes.releaseAll();
        }
    }

    @Override
    public CompletionStage<Message> request(Lane lane, Message message, Duration timeout) {
        int number = nextSequence();
        CompletionStage<Message> reply = replies.expect(number, message.contentType(), timeout);
        if (!sendAs(lane, message, number)) {
            replies.fail(number, new ChannelClosedException(String.valueOf(closeReason)));
        }
        return reply;
    }

    @Override
    public void hurryHeartbeat() {
        if (heartbeats != null) {
            heartbeats.hurry();
            if (closeReason == null && heartbeats.isDue()) {
                sendHeartbeat();
            }
        }
    }

    @Override
    public void doubt() {
        if (heartbeats != null) {
            heartbeats.doubt();
        }
    }

    @Override
    public boolean reply(Lane lane, Message request, Message answer) {
        return send(lane, Inbound.replyTo(request, answer));
    }

    @Override
    public void pauseReading() {
        pauses.incrementAndGet();
    }

    @Override
    public void resumeReading() {
        int left = pauses.decrementAndGet();
        if (left < 0) {
            pauses.incrementAndGet();
            throw new IllegalStateException("resumeReading without a pauseReading before it");
        }
        if (left == 0) {
            underlays.resumeAll();
        }
    }

    @Override
    public void tap(@Nullable ChannelTap newTap) {
        tap = newTap;
    }

    @Override
    public Duration quiet() {
        return Duration.ofNanos(System.nanoTime() - heardAt);
    }

    @Override
    public boolean isPaused() {
        return pauses.get() > 0;
    }

    @Override
    public void close(String reason) {
        UnderlaySet open;
        synchronized (lock) {
            if (closeReason != null) {
                return;
            }
            closeReason = reason;
            open = underlays;
        }
        log.debug("closing channel {}: {}", spec.connectionId(), reason);
        stopTicking();
        UnderlaySupply supplier = supply;
        if (supplier != null) {
            supplier.stop();
        }
        replies.failAll(new ChannelClosedException(reason));
        lanes.releaseAll();
        open.shutDownAll(reason);
        if (open.size() == 0) {
            // The caller may hold locks that the handler needs, so finish on another thread.
            system.classicSystem().dispatcher().execute(this::finishIfAlone);
        }
    }

    private void stopTicking() {
        Cancellable running = ticker;
        if (running != null) {
            running.cancel();
        }
    }

    private void finishIfAlone() {
        String reason;
        synchronized (lock) {
            reason = closeReason;
            if (reason == null || finished || underlays.size() > 0) {
                return;
            }
            finished = true;
        }
        VarHandle.fullFence();
        lanes.discard();
        ChannelHandler owner = handler;
        if (owner != null) {
            guarded(() -> owner.onClosed(reason));
        }
        closed.complete(Done.getInstance());
    }

    @Override
    public boolean isClosed() {
        return closeReason != null;
    }

    @Override
    public CompletionStage<Done> closed() {
        return closed.minimalCompletionStage();
    }

    private String typeOfFirst() {
        List<UnderlayInfo> now = underlays.infos();
        return now.isEmpty() ? "" : now.getFirst().type();
    }

    @Override
    public String toString() {
        return "Channel[" + spec.connectionId() + ", " + spec.kind().alpn() + ", "
                + spec.peer().remote() + "]";
    }
}
