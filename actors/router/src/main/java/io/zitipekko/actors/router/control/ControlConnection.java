package io.zitipekko.actors.router.control;

import io.zitipekko.actors.router.ControllerClient;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.Registration;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelDial;
import io.zitipekko.transport.channel.ChannelHandler;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.hello.HandshakeException;
import io.zitipekko.transport.channel.message.Capabilities;
import io.zitipekko.transport.channel.message.ChannelHeaders;
import io.zitipekko.transport.channel.message.VersionInfo;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.ConnectionFailure;
import io.zitipekko.transport.text.Explanation;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the control channel to the controller at one address open. Dials, passes received messages to
 * {@link ControlMessages}, and dials again whenever the channel is lost, with a backoff.
 * Links, circuits and hosted terminators continue meanwhile. {@link Controllers} starts this actor and restarts it
 * after a failure.
 *
 * <pre>
 *   Dialing --opened--> Connected --closed--> Dialing
 *      ^---------------failed---------------|
 *      '--its controller is connected--> Spare --disconnected--> Dialing
 * </pre>
 *
 * <p>A controller can have several addresses, but closes the channel of a router that opens a second one. So the other
 * addresses are spare: they are dialed again only after the controller has been disconnected for a while.
 */
final class ControlConnection extends AbstractBehavior<ControlConnection.Command> {
    /** Messages of this actor. */
    sealed interface Command {}

    private record Dial() implements Command {}

    private record Opened(Channel channel, Optional<ControllerId> controller) implements Command {}

    /**
     * @param connected the controller at this address, if it is connected over another one
     * @param rejected whether the controller is there, but has refused this router or is too busy for it
     */
    private record Failed(String why, Optional<ControllerId> connected, boolean rejected) implements Command {}

    private record Disconnected(ControllerId controller) implements Command {}

    private record Lost(String why) implements Command {}

    /** Time in which a controller can return at the address where it was connected. */
    private static final Duration SPARE_WAIT = Duration.ofSeconds(2);

    /** A restarted controller is back within seconds, and opens no circuit until its routers have reconnected. */
    private static final Backoff.Policy EAGER =
            new Backoff.Policy(Duration.ofMillis(50), Duration.ofMillis(250), 1.5, Backoff.Jitter.SPREAD);

    /** Many routers try less often, so that all of them together dial about 50 times a second. */
    private static final Duration PAUSE_PER_ROUTER = Duration.ofMillis(20);

    private static final Duration MAX_EAGER_TIME = Duration.ofSeconds(10);
    private static final Duration EAGER_FOR = Duration.ofSeconds(30);

    /** At most 45 seconds with jitter: a controller that returns after hours needs its routers soon, too. */
    private static final Backoff.Policy PATIENT =
            new Backoff.Policy(EAGER.min(), Duration.ofSeconds(30), 1.5, Backoff.Jitter.SPREAD);

    /** The first retry comes soon, because a controller may lag behind an enrollment, or be busy only for a moment. */
    private static final Backoff.Policy AFTER_REJECTION =
            new Backoff.Policy(Duration.ofSeconds(1), PATIENT.max(), 2, Backoff.Jitter.SPREAD);

    /** A channel that closes sooner was probably refused, so the next dial waits. */
    private static final Duration SHORT_LIFE = Duration.ofSeconds(10);

    private static final Backoff.Policy AFTER_SHORT_LIFE =
            new Backoff.Policy(Duration.ofSeconds(1), Duration.ofSeconds(1), 1, Backoff.Jitter.SPREAD);

    private final TimerScheduler<Command> timers;
    private final TransportAddress address;
    private final Supplier<ChannelDial> dial;
    private final ControllerConnections connections;
    private final ControlMessages messages;
    private final ControlDialer way;
    private final Backoff backoff = new Backoff(EAGER);
    private final LogOnce warning = new LogOnce();
    /** When the channel opened, or when the first dial after its loss failed. */
    private long sinceNanos;

    /** Whether the controller at this address is connected over another one. */
    private boolean spare;

    private @Nullable Channel channel;
    /** The controller that was last found here. */
    private Optional<ControllerId> controller = Optional.empty();

    private final Registration changes;

    private ControlConnection(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            TransportAddress address,
            Supplier<ChannelDial> dial,
            ControllerConnections connections,
            ControlMessages messages,
            ControlDialer way,
            Optional<ControllerId> spareOf) {
        super(context);
        this.way = way;
        this.timers = timers;
        this.address = address;
        this.dial = dial;
        this.connections = connections;
        this.messages = messages;
        context.setLoggerName(ControlConnection.class);
        this.controller = spareOf;
        ActorRef<Command> self = context.getSelf();
        this.changes = connections.onChange(new ControllerClient.Listener() {
            @Override
            public void onConnected(ControllerId id) {
                // Only the end of a channel matters here.
            }

            @Override
            public void onDisconnected(ControllerId id) {
                self.tell(new Disconnected(id));
            }
        });
        self.tell(new Dial());
    }

    /**
     * @param dial called for each dial, because listeners and certificates may change
     * @param connections receives the open channel
     * @param messages handles the received messages
     * @param way opens the channels
     * @param spareOf the controller at this address, if it is known
     */
    static Behavior<Command> create(
            TransportAddress address,
            Supplier<ChannelDial> dial,
            ControllerConnections connections,
            ControlMessages messages,
            ControlDialer way,
            Optional<ControllerId> spareOf) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new ControlConnection(context, timers, address, dial, connections, messages, way, spareOf)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Dial.class, _ -> onDial())
                .onMessage(Opened.class, this::onOpened)
                .onMessage(Failed.class, this::onFailed)
                .onMessage(Lost.class, this::onLost)
                .onMessage(Disconnected.class, this::onDisconnected)
                .onSignal(PreRestart.class, _ -> onStop())
                .onSignal(PostStop.class, _ -> onStop())
                .build();
    }

    private Behavior<Command> onDial() {
        if (controller.filter(id -> connections.addressOf(id).isPresent()).isPresent()) {
            spare = true;
            return this;
        }
        spare = false;
        getContext()
                .pipeToSelf(
                        way.dial(dial.get(), Inbound::new),
                        (opened, failure) -> failure == null
                                ? new Opened(
                                        opened,
                                        opened.handshake()
                                                .headers()
                                                .string(ChannelHeaders.ID)
                                                .map(ControllerId::new))
                                : new Failed(Explanation.of(failure), connected(failure), isRejection(failure)));
        return this;
    }

    static boolean isRejection(Throwable failure) {
        return (Cause.of(failure) instanceof HandshakeException refusal && refusal.isRejection())
                || ConnectionFailure.of(failure) == ConnectionFailure.BUSY;
    }

    private Optional<ControllerId> connected(Throwable failure) {
        Throwable cause = Cause.of(failure);
        if (cause instanceof ConnectedAlready second) {
            return Optional.of(second.controller);
        }
        return cause instanceof HandshakeException refusal
                ? refusal.refusedBy().flatMap(connections::behind)
                : Optional.empty();
    }

    private Behavior<Command> onDisconnected(Disconnected m) {
        if (spare && controller.filter(m.controller()::equals).isPresent()) {
            timers.startSingleTimer(new Dial(), SPARE_WAIT);
        }
        return this;
    }

    private Behavior<Command> onOpened(Opened m) {
        channel = m.channel();
        controller = m.controller();
        backoff.reset();
        sinceNanos = System.nanoTime();
        getContext().getLog().info("control channel to {} is up", address);
        return this;
    }

    private Behavior<Command> onFailed(Failed m) {
        if (m.connected().isPresent()) {
            controller = m.connected();
            getContext()
                    .getLog()
                    .info(
                            "{} is another address of controller {}, which is already connected: keeping"
                                    + " it as a fallback",
                            address,
                            m.connected().get());
            // Looks whether the controller is still connected.
            getContext().getSelf().tell(new Dial());
            return this;
        }
        if (backoff.failures() == 0) {
            sinceNanos = System.nanoTime();
        }
        Duration delay = backoff.next(m.rejected() ? AFTER_REJECTION : afterFailure(elapsed(), connections.routers()));
        // A standalone controller that is connected has only moved away from this address.
        boolean isFormer =
                connections.members().isEmpty() && !connections.connected().isEmpty();
        if (!isFormer && warning.isDue(backoff.failures(), m.why())) {
            getContext()
                    .getLog()
                    .warn("cannot connect to controller {} (attempt {}): {}", address, backoff.failures(), m.why());
        }
        timers.startSingleTimer(new Dial(), delay);
        return this;
    }

    private Behavior<Command> onLost(Lost m) {
        channel = null;
        getContext().getLog().warn("lost control channel to {}: {}", address, m.why());
        timers.startSingleTimer(new Dial(), new Backoff(afterLoss(elapsed(), connections.routers())).next());
        return this;
    }

    /** @param away time since the first of the failed dials */
    static Backoff.Policy afterFailure(Duration away, int routers) {
        return away.compareTo(EAGER_FOR) < 0 ? eager(routers) : PATIENT;
    }

    /** @param life how long the lost channel was open */
    static Backoff.Policy afterLoss(Duration life, int routers) {
        return life.compareTo(SHORT_LIFE) < 0 ? AFTER_SHORT_LIFE : eager(routers);
    }

    private static Backoff.Policy eager(int routers) {
        Duration pause = Collections.min(List.of(PAUSE_PER_ROUTER.multipliedBy(routers), MAX_EAGER_TIME));
        return pause.compareTo(EAGER.max()) <= 0 ? EAGER : new Backoff.Policy(pause, pause, 1, EAGER.jitter());
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - sinceNanos);
    }

    private Behavior<Command> onStop() {
        changes.close();
        if (channel != null) {
            channel.close("this router no longer uses the controller at " + address);
        }
        return this;
    }

    private static final class ConnectedAlready extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final transient ControllerId controller;

        ConnectedAlready(ControllerId controller, TransportAddress address) {
            super("controller " + controller + " is already connected at an address other than " + address);
            this.controller = controller;
        }
    }

    /** The channel's handler. Runs on the channel's thread. */
    private final class Inbound implements ChannelHandler {
        private final Channel opened;
        private final ControllerId controller;
        private final ControlMessages.From from;
        /** Number of the channel's connections. Guarded by this. */
        private int underlays;

        Inbound(Channel opened) {
            this.opened = opened;
            Message result = opened.handshake();
            this.controller = new ControllerId(result.headers()
                    .string(ChannelHeaders.ID)
                    .orElseThrow(() -> new IllegalStateException(
                            "the controller at " + address + " did not send its id (header 8)")));
            String version = result.headers()
                    .string(ChannelHeaders.HELLO_VERSION)
                    .orElseThrow(() -> new IllegalStateException(
                            "the controller at " + address + " did not send its version (header 4)"));
            VersionInfo.tooOld(version).ifPresent(reason -> {
                throw new IllegalStateException("the controller at " + address + " " + reason);
            });
            BigInteger capabilities = Capabilities.announcedBy(result.headers());
            if (!capabilities.testBit(Capabilities.CONTROLLER_JWT_LEGACY_SESSIONS)) {
                throw new IllegalStateException("the controller at " + address
                        + " is too old: it does not issue JWT service sessions (capability 6); a 2.x"
                        + " controller is needed");
            }
            connections.refusal(controller.value()).ifPresent(reason -> {
                throw new IllegalStateException(reason);
            });
            this.from = new ControlMessages.From(controller, opened);
            if (!connections.add(controller, opened, address)) {
                throw new ConnectedAlready(controller, address);
            }
        }

        @Override
        public void onMessage(Message message) {
            messages.dispatch(from, message);
        }

        @Override
        public void onUnderlaysChanged() {
            boolean lost;
            synchronized (this) {
                int now = opened.underlays().size();
                lost = now < underlays;
                underlays = now;
            }
            if (lost) {
                connections.interrupted(controller);
            }
        }

        @Override
        public void onLatency(Duration roundTrip) {
            connections.measured(controller, roundTrip);
        }

        @Override
        public void onClosed(String reason) {
            connections.remove(controller, opened);
            getContext().getSelf().tell(new Lost(reason));
        }
    }
}
