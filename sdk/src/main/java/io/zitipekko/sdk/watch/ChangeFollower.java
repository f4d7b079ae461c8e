package io.zitipekko.sdk.watch;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.edge.EdgeChannel;
import io.zitipekko.sdk.edge.EdgeChannels;
import io.zitipekko.sdk.edge.PathListener;
import io.zitipekko.sdk.session.ServiceCatalog;
import io.zitipekko.sdk.session.SessionKeeper;
import io.zitipekko.transport.ssh.SshVersion;
import io.zitipekko.transport.text.Cause;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out when a context's services or its identity may have changed, and sends {@link Watches} a {@link Hint} of what to read again for the
 * application's streams. There are two sources:
 *
 * <ul>
 *   <li>One router <i>pushes</i> the changes of services. Our routers also push a <i>notice</i> when the identity may have changed.
 *   <li>A <i>poll</i> asks a controller for the time of the last change. Polls are frequent while no router pushes. They are rare while
 *       one does, and only guard against a router that has lost its controllers.
 * </ul>
 *
 * Every few minutes, a poll is also a <i>review</i>: it lists the routers again, and switches unless the present one pushes and is online.
 *
 * <pre>
 *   From                    Event                                  To
 *   any                     a router is found                      Connected
 *   Connected               the router pushes its complete state   Subscribed
 *   Subscribed              a push is missing or malformed         Connected
 *   Connected               the router refuses the session         Polling
 *   Connected, Subscribed   the channel is lost                    Reconnecting
 *   Reconnecting            the identity has no router             Polling
 * </pre>
 *
 * {@link PollSchedule} has the pauses between polls, and {@link RouterReturn} those between attempts to reconnect. While no stream
 * runs, the actor is idle: it has no state, and ignores late results. After a failure it resumes, because a stop would leave the streams
 * with old services for good.
 */
final class ChangeFollower extends AbstractBehavior<ChangeFollower.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeFollower.class);

    /**
     * @param hints must not block. The first hint after {@link Follow} is {@link Hint#ALL}
     * @param ssh gets what the router announces; must not block
     */
    record Parts(
            SessionKeeper keeper,
            ServiceCatalog catalog,
            EdgeChannels channels,
            RouterReturn reconnectPacer,
            Consumer<Hint> hints,
            Consumer<Optional<SshVersion>> ssh) {}

    sealed interface Command extends DeadLetterSuppression {}

    /** The first stream has begun. */
    record Follow() implements Command {}

    /** The last stream has ended. */
    record Unfollow() implements Command {}

    /** Ends the actor. */
    record Close() implements Command {}

    private record PollDue() implements Command {}

    /** While reconnecting, {@link RouterReturn} allows one poll now. */
    private record PollAllowed() implements Command {}

    /** @param wasSubscribed the state when the poll began */
    private record Polled(String lastChange, boolean wasSubscribed) implements Command {}

    private record PollFailed(Throwable failure) implements Command {}

    /**
     * A controller has listed the identity's routers.
     *
     * @param handled see {@link #tellAndAwait}
     */
    private record RoutersListed(boolean isEmpty, CompletableFuture<Void> handled) implements Command {}

    /** A channel to one of these routers is open. */
    private record Found(EdgeChannel channel, List<EdgeRouterDetail> among, CompletableFuture<Void> handled)
            implements Command {}

    private record SearchEnded() implements Command {}

    /** A dial or a bind has reached a router, so the network is back. */
    private record PathBack() implements Command {}

    private record Lost(EdgeChannel channel) implements Command {}

    private record Received(Subscription from, Subscription.Push push) implements Command {}

    private sealed interface State {}

    private sealed interface AtRouter extends State {
        EdgeChannel channel();
    }

    private record Polling() implements State {}

    /** The router has not sent the complete state yet, or it cannot push. */
    private record Connected(@Override EdgeChannel channel) implements AtRouter {}

    /** @param index that of the last change set, which the next one must follow */
    private record Subscribed(@Override EdgeChannel channel, long index) implements AtRouter {}

    /** The server may be overloaded by returning clients, so {@link RouterReturn} paces both the attempts and the polls. */
    private record Reconnecting() implements State {}

    private final TimerScheduler<Command> timers;
    private final ActorRef<Command> self;
    private final Parts parts;
    private final Runnable stopListening;
    private final PollSchedule schedule = new PollSchedule();
    private final PushedState pushedState = new PushedState();
    private State state = new Polling();

    /** Only the pushes of this subscription count. */
    private @Nullable Subscription subscription;

    /** The index in the subscription's last notice; empty if its router has sent none. */
    private OptionalLong lastNoticeIndex = OptionalLong.empty();

    /** The controller's time of the last change; null until the first poll has ended. */
    private @Nullable String lastChange;

    /** The list from which the present router, or the last one, was chosen. */
    private List<EdgeRouterDetail> chosenFrom = List.of();

    /** Whether the identity has no router, and has not changed since a controller said so. */
    private boolean routerless;

    /** Whether a search for a router is under way, other than the attempts of {@code Reconnecting}. */
    private boolean searching;

    private ChangeFollower(ActorContext<Command> context, TimerScheduler<Command> timers, Parts parts) {
        super(context);
        this.timers = timers;
        this.self = context.getSelf();
        this.parts = parts;
        this.stopListening = parts.channels().listen(new PathListener() {
            @Override
            public void onPathBack(boolean busy) {
                self.tell(new PathBack());
            }
        });
        pollAfter(Duration.ZERO);
    }

    static Behavior<Command> create(Parts parts) {
        return Behaviors.supervise(Behaviors.<Command>withTimers(timers -> idle(timers, parts)))
                .onFailure(SupervisorStrategy.resume());
    }

    private static Behavior<Command> idle(TimerScheduler<Command> timers, Parts parts) {
        return Behaviors.receive((context, command) -> switch (command) {
            case Follow _ -> new ChangeFollower(context, timers, parts);
            case Close _ -> Behaviors.stopped();
            default -> Behaviors.same();
        });
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(PollDue.class, _ -> poll())
                .onMessage(PollAllowed.class, _ -> onPollAllowed())
                .onMessage(Polled.class, this::onPolled)
                .onMessage(PollFailed.class, this::onPollFailed)
                .onMessage(RoutersListed.class, this::onListed)
                .onMessage(Found.class, this::onFound)
                .onMessage(SearchEnded.class, _ -> onSearchEnded())
                .onMessage(PathBack.class, _ -> onPathBack())
                .onMessage(Lost.class, this::onLost)
                .onMessage(Received.class, this::onReceived)
                .onMessage(Unfollow.class, _ -> onUnfollow())
                .onMessage(Close.class, _ -> Behaviors.stopped())
                .onSignal(PostStop.class, _ -> release())
                .build();
    }

    // Polls.

    private void pollAfter(Duration pause) {
        if (state instanceof Reconnecting) {
            timers.cancel(PollDue.class);
        } else {
            timers.startSingleTimer(PollDue.class, new PollDue(), pause);
        }
    }

    private Behavior<Command> poll() {
        boolean wasSubscribed = state instanceof Subscribed;
        getContext()
                .pipeToSelf(
                        unlessRefused(parts.catalog()::lastChange),
                        (time, failure) -> failure == null ? new Polled(time, wasSubscribed) : new PollFailed(failure));
        return this;
    }

    private Behavior<Command> onPolled(Polled poll) {
        boolean changed = !poll.lastChange().equals(lastChange);
        boolean review = schedule.takeReview();
        lastChange = poll.lastChange();
        if (changed) {
            routerless = false;
            schedule.changed();
        }
        scheduleNextPoll(poll);
        if (state instanceof Polling || state instanceof Connected) {
            // No router announces the SSH settings.
            parts.ssh().accept(Optional.empty());
        }
        sendHint(changed, review);
        if (review || (state instanceof Polling && !routerless)) {
            search(this::listRouters);
        }
        return this;
    }

    private void scheduleNextPoll(Polled last) {
        boolean isSubscribed = state instanceof Subscribed;
        if (isSubscribed && !last.wasSubscribed()) {
            // The pushes have begun during this poll, and onChanges has scheduled the next one.
            return;
        }
        pollAfter(isSubscribed ? schedule.whilePushed() : schedule.withoutPushes());
    }

    private void sendHint(boolean changed, boolean review) {
        // A poll shows only changes of services. So if the router sends no notices, each review reads the identity.
        if (changed || schedule.isIdentityDue() || (review && !routerSendsNotices())) {
            schedule.identityRead();
            parts.hints().accept(changed ? Hint.ALL : Hint.IDENTITY);
        }
    }

    private Behavior<Command> onPollFailed(PollFailed poll) {
        LOG.debug("could not poll for service changes: {}", Cause.text(ZitiException.unwrapped(poll.failure())));
        boolean first = lastChange == null;
        pollAfter(schedule.afterFailure(first));
        if (first) {
            // The hint makes the streams read the services themselves, and log why that fails.
            lastChange = "";
            parts.hints().accept(Hint.ALL);
        }
        searchKnownRouters();
        return this;
    }

    // The search for a router.

    private Behavior<Command> onPathBack() {
        parts.reconnectPacer().hasten();
        searchKnownRouters();
        return this;
    }

    private void searchKnownRouters() {
        List<EdgeRouterDetail> known = parts.catalog().lastEdgeRouters();
        if (state instanceof Polling && !known.isEmpty()) {
            search(() -> CompletableFuture.completedStage(known));
        }
    }

    private void search(Supplier<CompletionStage<List<EdgeRouterDetail>>> routers) {
        if (searching
                || state instanceof Reconnecting
                || parts.keeper().refusal().isPresent()) {
            return;
        }
        getContext().pipeToSelf(routers.get().thenCompose(this::connectToOneOf), (_, failure) -> {
            if (failure != null) {
                LOG.debug("no router pushes service changes: {}", Cause.text(ZitiException.unwrapped(failure)));
            }
            return new SearchEnded();
        });
        searching = true;
    }

    private Behavior<Command> onSearchEnded() {
        searching = false;
        return this;
    }

    private Behavior<Command> onListed(RoutersListed listed) {
        routerless = listed.isEmpty();
        if (routerless && state instanceof Reconnecting) {
            // Only a change can bring a router now.
            enter(new Polling());
            pollAfter(Duration.ZERO);
        }
        listed.handled().complete(null);
        return this;
    }

    private Behavior<Command> onFound(Found found) {
        EdgeChannel channel = found.channel();
        boolean isSameChannel = state instanceof AtRouter present && present.channel() == channel;
        boolean presentStillPushes = state instanceof Subscribed pushed
                && found.among().stream()
                        .anyMatch(router -> router.online()
                                && router.name().equals(pushed.channel().router()));
        if (!isSameChannel && !presentStillPushes) {
            chosenFrom = found.among();
            use(channel);
        }
        found.handled().complete(null);
        return this;
    }

    private void use(EdgeChannel channel) {
        unsubscribe();
        enter(new Connected(channel));
        if (channel.pushesServices()) {
            subscribe(channel);
        }
        pollAfter(schedule.atNewRouter(channel.pushesServices()));
        channel.onSilent(() -> self.tell(new Lost(channel)));
        channel.channel().closed().thenRun(() -> self.tell(new Lost(channel)));
    }

    private Behavior<Command> onLost(Lost lost) {
        if (state instanceof AtRouter present && present.channel() == lost.channel()) {
            boolean hasRefused = wasRefused(lost.channel());
            unsubscribe();
            enter(hasRefused ? new Polling() : new Reconnecting());
            pollAfter(schedule.withoutPushes());
        }
        return this;
    }

    /**
     * A router refuses a session by closing the channel before it sends its complete state. Then only a controller can help. A channel that
     * merely stops responding counts too, if no router has ever pushed.
     */
    private boolean wasRefused(EdgeChannel lost) {
        return state instanceof Connected && (lost.channel().isClosed() || !schedule.wasEverPushed());
    }

    /** {@link RouterReturn} is under way exactly while the state is {@code Reconnecting}. */
    private void enter(State next) {
        state = next;
        if (next instanceof Reconnecting) {
            schedule.routerLost();
            parts.reconnectPacer().begin(new ReconnectSteps(chosenFrom));
            awaitPollPermit();
        } else {
            parts.reconnectPacer().end();
        }
    }

    private void awaitPollPermit() {
        parts.reconnectPacer().turn().thenRun(() -> self.tell(new PollAllowed()));
    }

    private Behavior<Command> onPollAllowed() {
        if (state instanceof Reconnecting) {
            awaitPollPermit();
            return poll();
        }
        return this;
    }

    // Pushes.

    private void subscribe(EdgeChannel channel) {
        lastNoticeIndex = OptionalLong.empty();
        subscription = Subscription.start(channel, (from, push) -> self.tell(new Received(from, push)));
    }

    private void unsubscribe() {
        if (subscription != null) {
            subscription.end();
        }
        subscription = null;
        lastNoticeIndex = OptionalLong.empty();
    }

    private Behavior<Command> onReceived(Received received) {
        received.from().handled();
        if (received.from() != subscription || !(state instanceof AtRouter router)) {
            return this;
        }
        EdgeChannel channel = router.channel();
        switch (received.push()) {
            case Subscription.Changes changes -> onChanges(channel, changes);
            case Subscription.Notice told -> onNotice(told);
            case Subscription.Posture _ -> parts.hints().accept(Hint.IDENTITY);
            case Subscription.Overrun _ -> subscribeAgain(channel);
            case Subscription.Malformed(String reason) -> {
                LOG.warn("router '{}' sent a bad list of services, polling instead: {}", channel.router(), reason);
                unsubscribe();
                enter(new Connected(channel));
                pollAfter(Duration.ZERO);
            }
        }
        return this;
    }

    /** The router then sends its complete state. */
    private void subscribeAgain(EdgeChannel channel) {
        enter(new Connected(channel));
        subscribe(channel);
        pollAfter(schedule.withoutPushes());
    }

    private void onChanges(EdgeChannel channel, Subscription.Changes push) {
        ChangeSet changes = push.changes();
        if (!changes.isComplete()) {
            if (!(state instanceof Subscribed last)) {
                return;
            }
            if (changes.previousIndex() != last.index()) {
                subscribeAgain(channel);
                return;
            }
        }
        boolean isFirstPushEver = !schedule.wasEverPushed();
        if (state instanceof Connected) {
            pollAfter(schedule.afterCompleteState());
        }
        enter(new Subscribed(channel, changes.index()));
        Hint hint = pushedState.apply(changes);
        // The streams got their first list from a controller, so the first push has no predecessor to compare with.
        // The next poll finds any change in between.
        if (!isFirstPushEver && hint.concernsServices()) {
            boolean alsoIdentity = !routerSendsNotices();
            parts.hints().accept(new Hint(hint.services(), hint.all(), alsoIdentity, push.modelIndex()));
        }
    }

    /** OpenZiti's routers send none. */
    private boolean routerSendsNotices() {
        return lastNoticeIndex.isPresent();
    }

    private void onNotice(Subscription.Notice told) {
        OptionalLong before = lastNoticeIndex;
        lastNoticeIndex = OptionalLong.of(told.modelIndex());
        parts.ssh().accept(told.ssh());
        if (before.isEmpty() && schedule.wasEverPushed()) {
            // The first notice after a reconnect. The identity has probably not changed, so the next poll will do.
            schedule.readIdentitySoon();
        } else if (!before.equals(lastNoticeIndex)) {
            parts.hints().accept(Hint.IDENTITY.at(told.modelIndex()));
        }
    }

    private Behavior<Command> onUnfollow() {
        timers.cancelAll();
        var _ = release();
        return idle(timers, parts);
    }

    private Behavior<Command> release() {
        stopListening.run();
        unsubscribe();
        enter(new Polling());
        return this;
    }

    // The following run on any thread, so they use only final fields.

    /** After a refused login, further ones would only lock the identity. */
    private <T> CompletionStage<T> unlessRefused(Supplier<CompletionStage<T>> request) {
        return parts.keeper().refusal().map(CompletableFuture::<T>failedStage).orElseGet(request);
    }

    private CompletionStage<List<EdgeRouterDetail>> listRouters() {
        return parts.catalog()
                .edgeRouters()
                .thenCompose(routers -> tellAndAwait(handled -> new RoutersListed(routers.isEmpty(), handled))
                        .thenApply(_ -> routers));
    }

    private CompletionStage<Void> connectToOneOf(List<EdgeRouterDetail> routers) {
        return parts.keeper()
                .session()
                .thenCompose(session -> parts.channels().best(session, routers))
                .thenCompose(channel -> tellAndAwait(handled -> new Found(channel, routers, handled)));
    }

    /**
     * Sends a command, and completes when the actor has handled it. {@link RouterReturn} waits for that, because the command may end the
     * reconnection, which makes a further attempt needless.
     */
    private CompletionStage<Void> tellAndAwait(Function<CompletableFuture<Void>, Command> command) {
        CompletableFuture<Void> handled = new CompletableFuture<>();
        self.tell(command.apply(handled));
        return handled;
    }

    /** What {@link RouterReturn} runs for each attempt. */
    private final class ReconnectSteps implements RouterReturn.Steps {
        private final List<EdgeRouterDetail> former;

        ReconnectSteps(List<EdgeRouterDetail> former) {
            this.former = former;
        }

        @Override
        public CompletionStage<?> connect() {
            return unlessRefused(() -> connectToOneOf(parts.catalog().lastEdgeRouters().stream()
                    .map(this::withAddress)
                    .toList()));
        }

        @Override
        public CompletionStage<?> listRouters() {
            return unlessRefused(ChangeFollower.this::listRouters);
        }

        /** A controller that has just started lists its routers without addresses. They usually return at their old ones. */
        private EdgeRouterDetail withAddress(EdgeRouterDetail listed) {
            if (listed.address().isPresent()) {
                return listed;
            }
            return former.stream()
                    .filter(old -> old.name().equals(listed.name()))
                    .findAny()
                    .map(old -> new EdgeRouterDetail(old.name(), false, old.address()))
                    .orElse(listed);
        }
    }
}
