package io.zitipekko.sdk.watch;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.edge.EdgeChannels;
import io.zitipekko.sdk.session.AnswerIndex;
import io.zitipekko.sdk.session.ServiceCatalog;
import io.zitipekko.sdk.session.SessionKeeper;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.ssh.SshVersion;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The streams of a context that follow its services or its identity. They share one {@link ChangeFollower}, which works
 * only while there is a stream. A stream asks a controller only when it has demand and a hint. Thread-safe.
 */
@Internal
public final class Watches {
    private static final Logger LOG = LoggerFactory.getLogger(Watches.class);
    /** Shortest time between two updates of a stream, so that a burst of changes needs few requests. */
    private static final Duration PACE = Duration.ofMillis(100);

    /** Makes the actors' names unique. */
    private static final AtomicLong STARTED = new AtomicLong();

    private static final Backoff.Policy RETRIES = Backoff.Policy.doubling(
                    Duration.ofMillis(500), Duration.ofSeconds(15))
            .with(Backoff.Jitter.SHORTEN);

    private final ActorSystem system;
    private final SessionKeeper keeper;
    private final ServiceCatalog catalog;
    private final EdgeChannels channels;
    private final RouterReturn returning;
    private final List<Reader> readers = new CopyOnWriteArrayList<>();
    private volatile Consumer<Optional<SshVersion>> sshListener = _ -> {};

    // Guarded by this.
    private @Nullable ActorRef<ChangeFollower.Command> follower;
    /** Whether the follower has given its first hint. A list that is read earlier could miss a change. */
    private boolean signalled;

    private boolean closed;

    public Watches(
            ActorSystem system,
            SessionKeeper keeper,
            ServiceCatalog catalog,
            EdgeChannels channels,
            RouterReturn returning) {
        this.system = system;
        this.keeper = keeper;
        this.catalog = catalog;
        this.channels = channels;
        this.returning = returning;
    }

    /** See {@link io.zitipekko.sdk.ZitiContext#serviceChanges}. */
    public Source<ServiceChanges, NotUsed> services(Collection<String> configTypes) {
        List<String> types = List.copyOf(configTypes);
        return following("services", reader -> {
            reader.whenEnded(catalog.followed());
            return new ServiceList(catalog, types)::update;
        });
    }

    /** Emits the identity at once and after each change. */
    public Source<IdentityDetail, NotUsed> identity() {
        return following("identity", _ -> {
            AtomicReference<@Nullable IdentityDetail> last = new AtomicReference<>();
            return (hint, index) -> hint.identity()
                    ? catalog.currentIdentity(index)
                            .thenApply(data -> Optional.of(IdentityDetail.of(data))
                                    .filter(now -> !now.equals(last.getAndSet(now))))
                    : CompletableFuture.completedStage(Optional.empty());
        });
    }

    /** See {@link io.zitipekko.sdk.TunnelerView#onSshVersion}. */
    public void onSshVersion(Consumer<Optional<SshVersion>> listener) {
        sshListener = listener;
    }

    /** Reads what a hint names, if it concerns the stream. Empty if nothing has changed. */
    private interface Update<T> {
        CompletionStage<Optional<T>> after(Hint hint, AnswerIndex index);
    }

    private <T> Source<T, NotUsed> following(String what, Function<Reader, Update<T>> updates) {
        return Source.<Optional<T>, Following<T>>unfoldResourceAsync(
                        () -> {
                            Reader reader = join();
                            return CompletableFuture.completedStage(
                                    new Following<>(what, reader, updates.apply(reader)));
                        },
                        Following::next,
                        following -> {
                            leave(following.reader);
                            return CompletableFuture.completedStage(Done.getInstance());
                        })
                .mapConcat(update -> update.stream().toList());
    }

    /** One stream. It calls {@link #next} again only after the last result. */
    private final class Following<T> {
        private final String what;
        private final Reader reader;
        private final Update<T> update;
        private final Rereads rereads;
        private final Backoff retries = new Backoff(RETRIES);
        private final LogOnce retrying = new LogOnce();
        private volatile CompletableFuture<Done> rested = CompletableFuture.completedFuture(Done.getInstance());

        Following(String what, Reader reader, Update<T> update) {
            this.rereads = new Rereads(Watches.this::after, reader::add);
            this.what = what;
            this.reader = reader;
            this.update = update;
        }

        /** The outer optional is empty at the end, the inner one when nothing has changed. */
        CompletionStage<Optional<Optional<T>>> next() {
            return rested.thenCompose(_ -> reader.next())
                    .thenComposeAsync(
                            hint -> hint.isEmpty()
                                    ? CompletableFuture.completedStage(Optional.empty())
                                    : attempt(hint.get()).thenApply(Optional::of),
                            system.dispatcher());
        }

        private CompletionStage<Optional<T>> attempt(Hint hint) {
            AnswerIndex index = new AnswerIndex();
            CompletionStage<Optional<T>> asked = keeper.refusal()
                    .map(CompletableFuture::<Optional<T>>failedStage)
                    // An exception must not end the stream, whose reader would keep its old services for good.
                    .orElseGet(
                            () -> CompletableFuture.completedStage(hint).thenCompose(_ -> update.after(hint, index)));
            return asked.handle((result, failure) -> {
                CompletableFuture<Done> pause = new CompletableFuture<>();
                rested = failure == null
                        ? pause
                        : pause.thenCompose(over -> returning.turn().thenApply(_ -> over));
                after(failure == null ? PACE : retries.next(), () -> pause.complete(Done.getInstance()));
                if (failure == null) {
                    rereads.read(hint, index.lowest(), result.isPresent());
                    retries.reset();
                    if (retrying.clear()) {
                        LOG.info("the {} can be read again", what);
                    }
                    return result;
                }
                if (!channels.isClosed()) {
                    retrying.log(LOG::warn, "the " + what + " cannot be read, retrying: " + Explanation.of(failure));
                }
                reader.add(hint);
                return Optional.empty();
            });
        }
    }

    private void after(Duration pause, Runnable task) {
        system.scheduler().scheduleOnce(pause, task, system.dispatcher());
    }

    private synchronized Reader join() {
        Reader reader = new Reader();
        if (closed) {
            reader.end();
            return reader;
        }
        readers.add(reader);
        if (readers.size() == 1) {
            signalled = false;
            follower().tell(new ChangeFollower.Follow());
        } else if (signalled) {
            reader.add(Hint.ALL);
        }
        return reader;
    }

    /** The first stream starts it, because most applications follow nothing. */
    private ActorRef<ChangeFollower.Command> follower() {
        if (follower == null) {
            ChangeFollower.Parts parts = new ChangeFollower.Parts(
                    keeper, catalog, channels, returning, this::signal, version -> sshListener.accept(version));
            follower = Adapter.toTyped(system)
                    .systemActorOf(
                            ChangeFollower.create(parts), "ziti-changes-" + STARTED.incrementAndGet(), Props.empty());
        }
        return follower;
    }

    private void signal(Hint hint) {
        synchronized (this) {
            signalled = true;
        }
        readers.forEach(reader -> reader.add(hint));
    }

    private synchronized void leave(Reader reader) {
        reader.end();
        if (readers.remove(reader) && readers.isEmpty() && follower != null) {
            follower.tell(new ChangeFollower.Unfollow());
        }
    }

    /** Completes all streams. */
    public synchronized void close() {
        closed = true;
        readers.forEach(this::leave);
        if (follower != null) {
            follower.tell(new ChangeFollower.Close());
        }
    }
}
