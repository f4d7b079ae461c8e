package io.zitipekko.actors.controller.fabric.link;

import io.zitipekko.actors.controller.event.fabric.LinkEvent;
import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.controller.status.LinkStatus;
import io.zitipekko.actors.controller.status.LinkStatus.State;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.proto.Fault;
import io.zitipekko.transport.control.proto.FaultSubject;
import io.zitipekko.transport.logging.LogLine;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * One link with its state, iteration, cost and latencies (protocol/03 section 9). {@link Links} starts this actor when
 * a router first reports the link. The dialing router may lose its control channel while the link still works. New
 * circuits then avoid the link, and existing circuits stay on it. If this actor fails, it stops, and the
 * link is unknown until its router reports it again.
 */
public final class LinkActor extends AbstractBehavior<LinkActor.Command> {
    /** Messages about one link. */
    sealed interface Command {}

    /** The dialing router reports the link, perhaps again. */
    record Reported(RouterId source, LinkReport report) implements Command {}

    /** The link's underlays changed. */
    record StateUpdated(RouterId source, int iteration, int stateIteration, List<LinkStatus.Connection> connections)
            implements Command {}

    /**
     * One of the link's routers reports that the link is closed or lost against a duplicate. Iteration 0 stands for
     * any.
     */
    record Faulted(RouterId from, int iteration, boolean duplicate) implements Command {}

    /** One of the link's routers measured its round trip plus the time in the queue. */
    record Measured(RouterId from, Duration latency) implements Command {}

    /** The router that accepted the link reported the latencies of its links without this one. */
    record NotMeasured() implements Command {}

    /** The dialing router listed all its links without this one. */
    record NotListed(RouterId source) implements Command {}

    /** A router's control channel closed. */
    record Disconnected(RouterId router) implements Command {}

    /** A router has lost the right to have links. */
    record Distrusted(RouterId router) implements Command {}

    /** An operator has changed the {@link LinkSettings} of the link, here or at another controller. */
    record Changed() implements Command {}

    /** An operator removes the link. */
    record Close() implements Command {}

    /** {@link Links} has removed the link and sends nothing more. */
    record Forgotten() implements Command {}

    private record Expired() implements Command {}

    private static final Duration KEEP_FAILED = Duration.ofSeconds(30);
    /**
     * The router that accepted the link reports its loss, or no longer measures it. So this time begins anew with each
     * measurement, and only limits the memory for links of which both routers are gone.
     */
    private static final Duration KEEP_ORPHANED = Duration.ofHours(1);
    /** A report may lack a link that works, if its interval is short. */
    private static final int REPORTS_WITHOUT_IT = 5;

    private static final Duration MAX_LATENCY = Duration.ofDays(1);

    private final LinkContext state;
    private final TimerScheduler<Command> timers;
    private final ActorRef<Links.Command> links;
    private final Links.Listener listener;
    private final LinkId id;
    private final RouterId source;
    private LinkReport report;
    private State linkState = State.CONNECTED;
    private boolean orphaned;
    private LinkSettings.Setting setting;
    private Duration sourceLatency;
    private Duration destLatency;
    private boolean destMeasures;
    /** Number of reports without this link since the last one with it. */
    private int notMeasured;

    static Behavior<Command> create(
            LinkContext state,
            ActorRef<Links.Command> links,
            Links.Listener listener,
            RouterId source,
            LinkReport report) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new LinkActor(context, timers, state, links, listener, source, report).begin()));
    }

    private LinkActor(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            LinkContext state,
            ActorRef<Links.Command> links,
            Links.Listener listener,
            RouterId source,
            LinkReport report) {
        super(context);
        this.state = state;
        this.timers = timers;
        this.links = links;
        this.listener = listener;
        this.id = report.id();
        this.source = source;
        this.report = report;
        this.setting = state.linkSettings().of(id);
        this.sourceLatency = state.settings().network().initialLinkLatency();
        this.destLatency = sourceLatency;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Reported.class, this::reported)
                .onMessage(StateUpdated.class, this::stateUpdated)
                .onMessage(Faulted.class, this::faulted)
                .onMessage(Measured.class, this::measured)
                .onMessage(NotMeasured.class, _ -> notMeasured())
                .onMessage(NotListed.class, this::notListed)
                .onMessage(Disconnected.class, this::disconnected)
                .onMessage(Distrusted.class, this::distrusted)
                .onMessage(Changed.class, changed -> changed())
                .onMessage(Close.class, close -> close())
                .onMessage(Expired.class, _ -> gone("forgotten"))
                .build();
    }

    private Behavior<Command> begin() {
        show();
        publish("routerLinkNew", "reported by its dialer");
        return this;
    }

    private Behavior<Command> reported(Reported reported) {
        LinkReport newer = reported.report();
        if (!reported.source().equals(source)
                || !newer.dest().equals(report.dest())
                || Integer.compareUnsigned(newer.iteration(), report.iteration()) < 0) {
            LogLine.debug(getContext().getLog())
                    .router(reported.source())
                    .link(id)
                    .log("link {}: ignored report from {}: {}", id, reported.source(), newer);
            return this;
        }
        boolean redialed = newer.iteration() != report.iteration();
        if (!redialed && linkState != State.CONNECTED) {
            // The link has failed. Only a new dial can restore it.
            return this;
        }
        report = newer;
        linkState = State.CONNECTED;
        orphaned = false;
        timers.cancelAll();
        if (redialed) {
            sourceLatency = state.settings().network().initialLinkLatency();
            destLatency = sourceLatency;
        }
        show();
        return this;
    }

    private Behavior<Command> stateUpdated(StateUpdated update) {
        if (update.source().equals(source)
                && update.iteration() == report.iteration()
                && Integer.compareUnsigned(update.stateIteration(), report.stateIteration()) > 0) {
            report = report.withStateIteration(update.stateIteration()).withConnections(update.connections());
            show();
            publish("connectionsChanged", "reported by its dialer");
        }
        return this;
    }

    private Behavior<Command> faulted(Faulted fault) {
        boolean itsRouter = fault.from().equals(source) || fault.from().equals(report.dest());
        boolean stale = fault.iteration() != 0 && Integer.compareUnsigned(fault.iteration(), report.iteration()) < 0;
        if (!itsRouter || stale || linkState != State.CONNECTED) {
            return this;
        }
        RouterId other = fault.from().equals(source) ? report.dest() : source;
        fail(fault.duplicate() ? State.DUPLICATE : State.FAILED, "reported by " + fault.from());
        tellFault(other);
        return this;
    }

    private void fail(State newState, String reason) {
        linkState = newState;
        show();
        listener.lost(id);
        timers.startSingleTimer(new Expired(), KEEP_FAILED);
        publish(newState == State.DUPLICATE ? "duplicate" : "fault", reason);
    }

    private void tellFault(RouterId router) {
        state.routers()
                .get(router)
                .ifPresent(r -> r.send(
                        Lane.DEFAULT,
                        ControlContentType.FAULT,
                        Fault.newBuilder()
                                .setSubject(FaultSubject.LINK_FAULT)
                                .setId(id.value())
                                .setIteration(report.iteration())
                                .build()));
    }

    private Behavior<Command> measured(Measured measured) {
        Duration latency = measured.latency().compareTo(MAX_LATENCY) > 0 ? MAX_LATENCY : measured.latency();
        if (measured.from().equals(source)) {
            sourceLatency = latency;
        } else if (measured.from().equals(report.dest())) {
            destLatency = latency;
            destMeasures = true;
            notMeasured = 0;
            if (orphaned && linkState == State.CONNECTED) {
                timers.startSingleTimer(new Expired(), KEEP_ORPHANED);
            }
        } else {
            return this;
        }
        show();
        return this;
    }

    /** OpenZiti's routers do not report the loss of a link that only the other router can dial. */
    private Behavior<Command> notMeasured() {
        notMeasured++;
        return orphaned && destMeasures && linkState == State.CONNECTED && notMeasured >= REPORTS_WITHOUT_IT
                ? gone("no longer measured by its other router")
                : this;
    }

    private Behavior<Command> notListed(NotListed notListed) {
        return notListed.source().equals(source) ? gone("no longer listed by its dialer") : this;
    }

    private Behavior<Command> disconnected(Disconnected disconnected) {
        if (disconnected.router().equals(source) && linkState == State.CONNECTED) {
            orphaned = true;
            state.links().remove(id);
            timers.startSingleTimer(new Expired(), KEEP_ORPHANED);
            publish("routerLinkDisconnectedDest", "its dialer disconnected");
        }
        return this;
    }

    private Behavior<Command> distrusted(Distrusted distrusted) {
        boolean dialer = distrusted.router().equals(source);
        if (!dialer && !distrusted.router().equals(report.dest())) {
            return this;
        }
        tellFault(dialer ? report.dest() : source);
        return gone("router " + distrusted.router() + " was disabled or deleted, or must re-enroll");
    }

    private Behavior<Command> changed() {
        LinkStatus before = status();
        setting = state.linkSettings().of(id);
        show();
        LinkStatus now = status();
        if (before.usable() && !now.usable()) {
            listener.lost(id);
        } else if (now.usable() && now.staticCost() != before.staticCost()) {
            listener.costChanged(id);
        }
        return this;
    }

    private Behavior<Command> close() {
        tellFault(source);
        tellFault(report.dest());
        return gone("removed by an operator");
    }

    /** Removes the link. Not called when the node stops, because circuits must survive that. */
    private Behavior<Command> gone(String reason) {
        state.links().remove(id);
        listener.lost(id);
        publish("routerLinkRemoved", reason);
        links.tell(new Links.Gone(id, getContext().getSelf()));
        return Behaviors.receive(Command.class)
                .onMessage(Reported.class, this::reportedAfterEnd)
                .onMessage(Forgotten.class, _ -> Behaviors.stopped())
                .onAnyMessage(_ -> Behaviors.same())
                .build();
    }

    /** The router has dialed the link again before {@link Links} learned of its end. So it is a new link there. */
    private Behavior<Command> reportedAfterEnd(Reported reported) {
        if (Integer.compareUnsigned(reported.report().iteration(), report.iteration()) > 0) {
            links.tell(new Links.Reported(reported.source(), List.of(reported.report()), false));
        }
        return Behaviors.same();
    }

    private LinkStatus status() {
        return new LinkStatus(
                id,
                report.iteration(),
                source,
                report.dest(),
                report.protocol(),
                report.dialAddress(),
                linkState,
                setting.down(),
                setting.staticCost(),
                sourceLatency,
                destLatency,
                setting.staticCost() + sourceLatency.toMillis() + destLatency.toMillis(),
                report.connections());
    }

    private void show() {
        if (!orphaned) {
            state.links().put(status());
        }
    }

    private void publish(String what, String reason) {
        state.events().publish(new LinkEvent(state.now(), what, status(), reason));
    }
}
