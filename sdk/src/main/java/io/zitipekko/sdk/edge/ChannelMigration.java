package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.retry.Backoff;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Moves the sinks of an open channel elsewhere, because it is silent or its router drains. Thread-safe. */
final class ChannelMigration {
    /** Time that the connections of a draining router wait for the last listeners to move. */
    private static final long REBIND_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** Each search is a request to a controller, which may be as busy as the router. */
    private static final Backoff.Policy SEARCHES =
            new Backoff.Policy(Duration.ofSeconds(2), Duration.ofSeconds(30), 1.5, Backoff.Jitter.SHORTEN);

    private final Collection<MessageSink> sinks;
    private final Set<CompletableFuture<Message>> requests = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Consumer<Message> repeatedCloses;
    private volatile boolean superseded;
    private volatile boolean drains;
    private volatile boolean abandoned;
    private volatile Runnable onAbandoned = () -> {};
    /** Whether something can use no other router, and would only return here if it left. */
    private volatile boolean lastResort;

    // Guarded by this.
    private final Set<MessageSink> told = Collections.newSetFromMap(new WeakHashMap<>());
    private final Backoff searches = new Backoff(SEARCHES);
    private long drainsSince;
    private long nextSearch = System.nanoTime();
    private int listeners;

    /** @param sinks a live view */
    ChannelMigration(Collection<MessageSink> sinks) {
        this.sinks = sinks;
    }

    boolean isSuperseded() {
        return superseded;
    }

    boolean isSilent() {
        return repeatedCloses != null;
    }

    boolean drains() {
        return drains;
    }

    /** The channel is silent. From now on, {@code repeat} gets the closes that are sent in it. */
    void silent(Consumer<Message> repeat) {
        repeatedCloses = repeat;
        lastResort = false;
    }

    void sent(Message message) {
        Consumer<Message> repeat = repeatedCloses;
        int type = message.contentType();
        if (repeat != null && (type == EdgeContentType.XG_CLOSE || type == EdgeContentType.STATE_CLOSED)) {
            repeat.accept(message);
        }
    }

    /** The reply to a request. Fails when it is abandoned for the channel's silence. */
    CompletionStage<Message> unlessSilent(CompletionStage<Message> request) {
        CompletableFuture<Message> reply = request.toCompletableFuture();
        requests.add(reply);
        return reply.whenComplete((_, _) -> requests.remove(reply));
    }

    /** Tells the sinks that have not been told. Call it repeatedly, because dials that were under way still add some. */
    void supersede() {
        superseded = true;
        if (isSilent()) {
            abandonRequests();
        }
        List<MessageSink> untold;
        synchronized (this) {
            untold = lastResort ? List.of() : sinks.stream().filter(told::add).toList();
        }
        untold.forEach(MessageSink::onSuperseded);
    }

    void tellSilence() {
        sinks.forEach(MessageSink::onSilence);
    }

    /** Fails the requests that wait. The channel's connections stay, because its router may only be overloaded. */
    void abandonRequests() {
        abandoned = true;
        onAbandoned.run();
        requests.forEach(reply -> reply.completeExceptionally(new ZitiException("the router is silent")));
    }

    void onAbandoned(Runnable task) {
        onAbandoned = task;
    }

    /** Whether requests were given up since the channel was last chosen. */
    boolean wasAbandoned() {
        return abandoned;
    }

    /** The channel was chosen for a dial. */
    void chosen() {
        abandoned = false;
        if (drains && superseded) {
            lastResort = true;
        }
    }

    /** Passes the router's notice to the listeners. They bind elsewhere, and then leave. */
    void drain(Message notice) {
        List<MessageSink> bound = bound();
        synchronized (this) {
            if (drains) {
                return;
            }
            drainsSince = System.nanoTime();
            nextSearch = drainsSince;
            searches.reset();
            listeners = bound.size();
            drains = true;
        }
        bound.forEach(listener -> listener.onMessage(notice));
    }

    /** Supersedes a hosting channel once its listeners have moved. If none can, its connections have nowhere to go. */
    void leaveIfRebound(long now) {
        int left = bound().size();
        boolean moved;
        synchronized (this) {
            moved = left < listeners && (left == 0 || now - drainsSince > REBIND_NANOS);
        }
        if (moved) {
            supersede();
            lastResort = left > 0;
        }
    }

    /** Whether it is time to look for another router again. */
    synchronized boolean isSearchDue(long now) {
        boolean due = now - nextSearch >= 0;
        if (due) {
            if (now - nextSearch > SEARCHES.max().toNanos()) {
                searches.reset();
            }
            nextSearch = now + searches.next().toNanos();
        }
        return due;
    }

    private List<MessageSink> bound() {
        return sinks.stream()
                .filter(sink -> sink.inspectType() == MessageSink.TYPE_BIND)
                .toList();
    }
}
