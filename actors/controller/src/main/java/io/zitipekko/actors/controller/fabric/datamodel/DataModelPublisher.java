package io.zitipekko.actors.controller.fabric.datamodel;

import io.zitipekko.actors.controller.fabric.FabricContext;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.controller.status.RouterStatus.SyncStatus;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.id.ControllerId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.actors.token.SigningKey;
import io.zitipekko.actors.token.SigningKeys;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.text.Cause;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Streams the data model to subscribed routers (protocol/03 section 12). A router gets a snapshot when it starts or has
 * missed changes, and otherwise each change set in order. Empty ones are sent, too, so that the chain of indexes never
 * breaks. The index is the model's. Each commit and snapshot is encoded once for all routers, and each router gets it
 * as fast as it reads. Resumes after a failure. A router that then misses a change subscribes again and gets a
 * snapshot.
 */
public final class DataModelPublisher extends AbstractBehavior<DataModelPublisher.Command> {
    private static final long LOG_BYTES = 32 << 20;
    private static final long MIN_SECONDS = 10;
    private static final long MAX_SECONDS = 360;
    /** OpenZiti's routers renew a subscription up to 30 s after its end, and would not know new identities until then. */
    private static final long RENEWED_LATE_SECONDS = 45;

    /**
     * Routers do not confirm keys. This time is long enough for the slowest router to read a new key before it sees the
     * first token with it.
     */
    private static final Duration KEY_ARRIVES_WITHIN = Duration.ofSeconds(5);

    /** Each router renews its subscription within six minutes. */
    private static final Duration SUBSCRIBES_WITHIN = Duration.ofMinutes(10);

    private static final Duration TELL_OTHERS_ROUTERS_AFTER = Duration.ofMillis(250);
    private static final Duration TELL_INDEX_EVERY = Duration.ofSeconds(30);
    /** A router without a data model for this time is a fault, so the log warns the operator. */
    private static final Duration MAX_TIME_EMPTY = Duration.ofSeconds(30);

    /** The messages of this actor. */
    public sealed interface Command {}

    /**
     * 20505.
     *
     * @param inParts whether the router reads snapshots in {@link io.zitipekko.transport.control.DataModelParts parts}
     */
    public record Subscribe(
            ConnectedRouter router,
            String subscriptionId,
            long currentIndex,
            String timelineId,
            boolean renew,
            long durationSeconds,
            boolean inParts)
            implements Command {}

    /** A router answered ServerHello. It needs the keys even if it never subscribes. */
    public record SendPublicKeys(ConnectedRouter router) implements Command {}

    /** A router's control channel closed. */
    public record Disconnected(ConnectedRouter router) implements Command {}

    /** The model changed. */
    public record Committed(Model.Commit commit) implements Command {}

    /** This controller is about to sign with a new key that routers do not know yet. */
    private record NewKey() implements Command {}

    private record KeyArrived(Collection<X509Certificate> certificates) implements Command {}

    private record TellIndex() implements Command {}

    private record TellOthersRouters() implements Command {}

    /** A router may have room again. */
    private record Room(ConnectedRouter router) implements Command {}

    private record Encoded(DataModelSnapshot snapshot) implements Command {}

    private record NotEncoded(DataModelSnapshot.Form form, String reason) implements Command {}

    private final FabricContext state;
    private final SigningKeys signingKeys;
    private final LongSupplier nanos;
    private final TimerScheduler<Command> timers;
    private DataModelKeys keys;
    private final Map<ConnectedRouter, DataModelFeed> feeds = new HashMap<>();
    private final DataModelLog log = new DataModelLog(LOG_BYTES);
    private final RelationEncoder relations = new RelationEncoder();
    /** The last indexes of disconnected routers. */
    private final Map<RouterId, Long> told = new HashMap<>();
    /** The last snapshot of each form, while it is useful. */
    private final Map<DataModelSnapshot.Form, DataModelSnapshot> snapshots =
            new EnumMap<>(DataModelSnapshot.Form.class);

    /** The index of the model when each router connected. */
    private final Map<ConnectedRouter, Long> opened = new HashMap<>();

    private final Set<DataModelSnapshot.Form> encoding = EnumSet.noneOf(DataModelSnapshot.Form.class);
    /** Forms in which the model could not be encoded since the last tick. */
    private final Set<DataModelSnapshot.Form> failed = EnumSet.noneOf(DataModelSnapshot.Form.class);
    /**
     * The index of the model when this process started. 0 if routers may still have keys that were withdrawn: only a
     * snapshot takes these away. Also 0 after a restore, because a router's index may be from before it.
     */
    private long startIndex;

    /**
     * The index of the last change that enabled a router. Such a router asks for a snapshot. With an older one it would
     * admit SDKs by outdated rights, learn again that it is disabled, and cut them off.
     */
    private long enabledAt;

    private ModelView view;

    /** @param nanos a clock like {@link System#nanoTime} */
    public static Behavior<Command> create(FabricContext state, SigningKeys signingKeys, LongSupplier nanos) {
        Behavior<Command> behavior = Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new DataModelPublisher(context, timers, state, signingKeys, nanos)));
        return Behaviors.supervise(behavior).onFailure(SupervisorStrategy.resume());
    }

    private DataModelPublisher(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            FabricContext state,
            SigningKeys signingKeys,
            LongSupplier nanos) {
        super(context);
        this.state = state;
        this.view = state.model().view();
        this.startIndex = signingKeys.mayHaveWithdrawn() || !Restores.all(view).isEmpty() ? 0 : view.index();
        this.signingKeys = signingKeys;
        this.nanos = nanos;
        this.timers = timers;
        this.keys = DataModelKeys.of(state.settings(), signingKeys.certificates());
        signingKeys.onChange(() -> context.getSelf().tell(new NewKey()));
        timers.startTimerWithFixedDelay(new TellIndex(), TELL_INDEX_EVERY);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Committed.class, this::committed)
                .onMessage(Room.class, this::room)
                .onMessage(Subscribe.class, this::subscribe)
                .onMessage(Encoded.class, this::encoded)
                .onMessage(NotEncoded.class, this::notEncoded)
                .onMessage(SendPublicKeys.class, this::sendPublicKeys)
                .onMessage(Disconnected.class, gone -> {
                    forget(gone.router());
                    opened.remove(gone.router());
                    return this;
                })
                .onMessage(NewKey.class, _ -> onNewKey())
                .onMessage(KeyArrived.class, m -> {
                    signingKeys.announced(m.certificates());
                    return this;
                })
                .onMessage(TellOthersRouters.class, _ -> tellOthersRouters())
                .onMessage(TellIndex.class, _ -> tellIndex())
                .build();
    }

    private void forget(ConnectedRouter router) {
        DataModelFeed feed = feeds.remove(router);
        if (feed != null) {
            told.put(router.id(), feed.position());
        }
    }

    private Behavior<Command> subscribe(Subscribe request) {
        ConnectedRouter router = request.router();
        if (router.isClosed()) {
            return this;
        }
        ActorRef<Command> self = getContext().getSelf();
        long time = nanos.getAsLong();
        DataModelFeed feed =
                feeds.computeIfAbsent(router, r -> new DataModelFeed(r, () -> self.tell(new Room(r)), time));
        boolean running = !feed.isOver(time) && feed.isNamed(request.subscriptionId());
        long seconds = Math.max(MIN_SECONDS, Math.min(MAX_SECONDS, request.durationSeconds()));
        feed.extend(time + TimeUnit.SECONDS.toNanos(seconds + RENEWED_LATE_SECONDS));
        if (request.renew() && running) {
            return this;
        }
        boolean usable = isOurs(request, feed);
        feed.begin(
                request.subscriptionId(),
                request.inParts() ? DataModelSnapshot.Form.PARTS : DataModelSnapshot.Form.WHOLE,
                usable ? request.currentIndex() : 0,
                Math.min(request.currentIndex(), view.index()),
                request.currentIndex() == 0 ? state.now() : null);
        send(feed);
        return this;
    }

    /**
     * Whether the router's index belongs to the history of this model. After the restore of a backup the timeline is
     * the same, but the same indexes stand for other changes. So only indexes that existed at the start or that this
     * process has sent are certain. Other controllers may have sent later ones to a router with an old channel: a restore
     * closes all channels, and the router then subscribes anew.
     */
    private boolean isOurs(Subscribe request, DataModelFeed feed) {
        long ours = Math.max(feed.position(), told.getOrDefault(request.router().id(), startIndex));
        long atOpening = opened.getOrDefault(request.router(), Long.MAX_VALUE);
        if (request.currentIndex() >= atOpening
                && request.router()
                        .status()
                        .connectedAt()
                        .plus(SUBSCRIBES_WITHIN)
                        .isBefore(state.now())) {
            ours = view.index();
        }
        return request.currentIndex() > 0
                && request.timelineId().equals(view.timelineId())
                && request.currentIndex() <= Math.min(ours, view.index());
    }

    /** Sends as much as the router has room for: changes, or a snapshot if the log does not reach back far enough. */
    private void send(DataModelFeed feed) {
        feed.send(log, view.index());
        if (!feed.isLost()) {
            return;
        }
        DataModelSnapshot snapshot = snapshots.get(feed.form());
        if (snapshot == null || !isOfUse(snapshot) || !feed.accepts(snapshot)) {
            encode(feed.form());
            return;
        }
        ConnectedRouter router = feed.router();
        feed.take(snapshot.messages(router.id(), keys.events(view), feed.headers()), snapshot.index());
        LogLine.info(getContext().getLog())
                .router(router.id())
                .log(
                        "sending router {} the data model at index {}: {} KiB in {} messages",
                        router.id(),
                        snapshot.index(),
                        snapshot.bytes() >> 10,
                        feed.partsLeft());
        feed.send(log, view.index());
    }

    /** Whether the log has all changes since the snapshot, and they are smaller than the snapshot. */
    private boolean isOfUse(DataModelSnapshot snapshot) {
        return snapshot.timelineId().equals(view.timelineId())
                && snapshot.index() >= enabledAt
                && (snapshot.index() == view.index()
                        || log.leadingTo(snapshot.index() + 1) != null
                                && log.bytesAfter(snapshot.index()) <= snapshot.bytes());
    }

    /** Encodes in another thread, because it may take a second and lost rights must not wait. */
    private void encode(DataModelSnapshot.Form form) {
        if (failed.contains(form) || !encoding.add(form)) {
            return;
        }
        ModelView of = view;
        Instant now = state.now();
        getContext()
                .pipeToSelf(
                        CompletableFuture.supplyAsync(
                                () -> DataModelSnapshot.of(of, form, now),
                                getContext().getSystem().executionContext()),
                        (snapshot, failure) ->
                                failure == null ? new Encoded(snapshot) : new NotEncoded(form, Cause.text(failure)));
    }

    private Behavior<Command> encoded(Encoded done) {
        encoding.remove(done.snapshot().form());
        snapshots.put(done.snapshot().form(), done.snapshot());
        feeds.values().stream()
                .filter(feed -> feed.isLost() && feed.form() == done.snapshot().form())
                .forEach(this::send);
        return this;
    }

    /** The next tick tries again. */
    private Behavior<Command> notEncoded(NotEncoded result) {
        encoding.remove(result.form());
        failed.add(result.form());
        getContext().getLog().error("cannot send the data model to routers: {}", result.reason());
        return this;
    }

    private Behavior<Command> room(Room room) {
        DataModelFeed feed = feeds.get(room.router());
        if (feed != null) {
            send(feed);
        }
        return this;
    }

    private Behavior<Command> committed(Committed committed) {
        Model.Commit commit = committed.commit();
        boolean sameHistory = commit.after().timelineId().equals(view.timelineId());
        if (sameHistory && commit.after().index() <= view.index()) {
            return this;
        }
        // A restore's confirmation changes every identity at the routers.
        boolean confirmed = Restores.awaitConfirmation(view) != Restores.awaitConfirmation(commit.after());
        if (sameHistory && !confirmed && !commit.gap() && commit.after().index() == view.index() + 1) {
            record(commit);
            enabledAt = enablesRouter(commit) ? commit.after().index() : enabledAt;
        } else {
            // There are no single changes to send, so routers get a snapshot.
            log.clear();
        }
        if (!sameHistory) {
            startIndex = commit.after().index();
            enabledAt = 0;
            told.clear();
            opened.clear();
            feeds.values().forEach(DataModelFeed::lose);
        }
        view = commit.after();
        if (commit.gap()
                || commit.changeSet().changes().stream().anyMatch(change -> change.type() == Controllers.TYPE)) {
            keyStored(commit);
        }
        long time = nanos.getAsLong();
        for (DataModelFeed feed : List.copyOf(feeds.values())) {
            if (feed.isOver(time)) {
                forget(feed.router());
            } else {
                send(feed);
            }
        }
        if (view.count(Controllers.TYPE) > 1 && !timers.isTimerActive(new TellOthersRouters())) {
            timers.startSingleTimer(new TellOthersRouters(), TELL_OTHERS_ROUTERS_AFTER);
        }
        return this;
    }

    /** A router that follows a frozen or cut-off controller learns in this way that it misses changes. */
    private Behavior<Command> tellOthersRouters() {
        Message position = Message.of(
                ControlContentType.CURRENT_INDEX,
                Headers.builder()
                        .uint64(ControlHeader.DATA_MODEL_INDEX, view.index())
                        .build(),
                view.timelineId());
        state.routers().all().stream()
                .filter(router -> router.status().isOurs())
                .forEach(router -> router.send(Lane.DEFAULT, position));
        return this;
    }

    private void record(Model.Commit commit) {
        try {
            log.add(DataModelChange.of(commit, keys, relations, state.now()));
        } catch (DataModelChange.TooLarge e) {
            getContext()
                    .getLog()
                    .info(
                            "routers get a snapshot instead of change {}: {}",
                            commit.after().index(),
                            e.getMessage());
            log.clear();
        }
    }

    private static boolean enablesRouter(Model.Commit commit) {
        return commit.changeSet().changes().stream()
                .filter(change -> change.type() == EdgeRouters.TYPE)
                .anyMatch(
                        change -> isDisabled(commit.before(), change.id()) && !isDisabled(commit.after(), change.id()));
    }

    private static boolean isDisabled(ModelView in, EntityId router) {
        return in.get(EdgeRouters.TYPE, router).filter(EdgeRouter::disabled).isPresent();
    }

    private Behavior<Command> onNewKey() {
        keys = DataModelKeys.of(state.settings(), signingKeys.certificates());
        state.routers().all().forEach(router -> sendPublicKeys(new SendPublicKeys(router)));
        Optional<Controller> own = ownEntry(view);
        if (own.isEmpty() || lists(own.get(), signingKeys.served())) {
            awaitArrival();
        }
        return this;
    }

    /**
     * One of several controllers waits until the model has its new key. The other controllers and their routers get the
     * key from there.
     */
    private void keyStored(Model.Commit commit) {
        SigningKey served = signingKeys.served();
        boolean before =
                ownEntry(commit.before()).filter(own -> lists(own, served)).isPresent();
        if (!before
                && ownEntry(commit.after()).filter(own -> lists(own, served)).isPresent()) {
            awaitArrival();
        }
    }

    private void awaitArrival() {
        timers.startSingleTimer(new KeyArrived(signingKeys.certificates()), KEY_ARRIVES_WITHIN);
    }

    private Optional<Controller> ownEntry(ModelView in) {
        return in.get(Controllers.TYPE, new ControllerId(state.settings().nodeId()));
    }

    private static boolean lists(Controller controller, SigningKey key) {
        return controller.certificates().stream()
                .anyMatch(certificate -> certificate.fingerprint().equals(key.kid()));
    }

    private Behavior<Command> sendPublicKeys(SendPublicKeys request) {
        if (!request.router().isClosed()) {
            opened.putIfAbsent(request.router(), view.index());
        }
        DataState.ChangeSet set = DataState.ChangeSet.newBuilder()
                .setIsSynthetic(true)
                .addAllChanges(keys.events(view))
                .build();
        request.router().send(Lane.DEFAULT, ControlContentType.DATA_STATE_CHANGE_SET, set);
        return this;
    }

    private Behavior<Command> tellIndex() {
        Instant now = state.now();
        long time = nanos.getAsLong();
        failed.clear();
        for (DataModelFeed feed : List.copyOf(feeds.values())) {
            if (feed.isOver(time)) {
                forget(feed.router());
                continue;
            }
            feed.tellIndex(view.index());
            Instant since = feed.emptySince();
            if (since != null && since.plus(MAX_TIME_EMPTY).isBefore(now)) {
                LogLine.warn(getContext().getLog())
                        .router(feed.router().id())
                        .log(
                                "router {} has had no data model since {} and is refusing SDKs: {}",
                                feed.router().id(),
                                since,
                                feed.isLost()
                                        ? "it is not encoded yet"
                                        : feed.partsLeft()
                                                + " of its messages are waiting for the router to read them");
                feed.router().update(s -> s.withSyncStatus(SyncStatus.RESYNC_WAIT));
            } else if (since == null && feed.router().status().syncStatus() == SyncStatus.RESYNC_WAIT) {
                feed.router().update(s -> s.withSyncStatus(SyncStatus.DONE));
            }
            send(feed);
        }
        snapshots.values().removeIf(snapshot -> snapshot.isOlderThan(now.minus(TELL_INDEX_EVERY)));
        return this;
    }
}
