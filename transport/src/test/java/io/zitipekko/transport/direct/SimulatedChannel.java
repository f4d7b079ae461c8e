package io.zitipekko.transport.direct;

import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelHandler;
import io.zitipekko.transport.channel.ChannelTap;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.hello.UnderlayInfo;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.tls.TlsPeer;
import io.zitipekko.transport.xgress.end.SimulatedTime;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.Done;

/** One end of a direct path in simulated time. It has room for everything. */
final class SimulatedChannel implements Channel {
    static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 4000);

    final List<Message> sent = new ArrayList<>();
    private final SimulatedTime time;
    private final long delay;
    private final CompletableFuture<Done> closed = new CompletableFuture<>();
    SimulatedChannel other;
    ChannelHandler handler;
    /** Whether the network drops everything, without a word. */
    boolean silent;

    /** How long the other end takes to answer the next request. */
    long hesitation;

    private long heardAt;

    SimulatedChannel(SimulatedTime time, long delay) {
        this.time = time;
        this.delay = delay;
        this.heardAt = time.nanoTime();
    }

    private void travel(Runnable arrival) {
        time.schedule(delay, () -> {
            if (!silent && !other.silent && !other.isClosed()) {
                other.heardAt = time.nanoTime();
                arrival.run();
            }
        });
    }

    @Override
    public boolean offer(Lane lane, Message message) {
        if (!isClosed()) {
            sent.add(message);
            travel(() -> other.handler.onMessage(message));
        }
        return !isClosed();
    }

    @Override
    public boolean offer(Lane lane, Message message, Runnable taken) {
        boolean queued = offer(lane, message);
        if (queued) {
            time.schedule(delay, taken);
        }
        return queued;
    }

    @Override
    public CompletionStage<Message> request(Lane lane, Message message, Duration timeout) {
        CompletableFuture<Message> answer = new CompletableFuture<>();
        long late = hesitation;
        hesitation = 0;
        travel(() -> time.schedule(late, () -> other.travel(() -> answer.complete(message))));
        time.schedule(timeout.toNanos(), () -> answer.completeExceptionally(new TimeoutException()));
        return answer;
    }

    @Override
    public Duration quiet() {
        return Duration.ofNanos(time.nanoTime() - heardAt);
    }

    @Override
    public void close(String reason) {
        if (!isClosed()) {
            handler.onClosed(reason);
            closed.complete(Done.done());
            travel(() -> other.close("the peer has closed it"));
        }
    }

    @Override
    public boolean isClosed() {
        return closed.isDone();
    }

    @Override
    public CompletionStage<Done> closed() {
        return closed;
    }

    @Override
    public TlsPeer peer() {
        return new TlsPeer(ADDRESS, ADDRESS, "", new PresentedCertificates(List.of()));
    }

    @Override
    public String connectionId() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Message handshake() {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<UnderlayInfo> underlays() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean send(Lane lane, Message message) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void whenWritable(Lane lane, Runnable once) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean reply(Lane lane, Message request, Message answer) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void pauseReading() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void resumeReading() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void tap(ChannelTap tap) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isPaused() {
        return false;
    }
}
