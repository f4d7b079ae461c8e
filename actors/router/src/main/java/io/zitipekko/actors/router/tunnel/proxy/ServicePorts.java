package io.zitipekko.actors.router.tunnel.proxy;

import io.zitipekko.actors.router.RouterSettings.ServicePort;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.actors.router.tunnel.OpenCircuits;
import io.zitipekko.actors.router.tunnel.TunnelParts;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the ports of services while the policies let this router dial them. When the right is lost, closes the port and
 * its circuits. The tunneler starts one and restarts it after a failure, which opens the ports anew.
 */
public final class ServicePorts extends AbstractBehavior<ServicePorts.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(ServicePorts.class);

    /** The messages of this actor. */
    public sealed interface Command {}

    /** The data model changed. */
    public record ModelChanged(RouterDataModel.Change change) implements Command {}

    private enum Compare implements Command {
        INSTANCE
    }

    private record Opened(ServicePort port, OpenPort opened) implements Command {}

    private record Failed(ServicePort port, Throwable reason) implements Command {}

    private record Closed(ServicePort port) implements Command {}

    private record Ended(ServicePort port, OpenPort opened) implements Command {}

    private static final Duration SETTLING = Duration.ofMillis(50);
    /** Time until the next try at a port that another program uses. */
    private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

    private final TimerScheduler<Command> timers;
    private final TunnelParts parts;
    private final OpenCircuits circuits;
    private final ServiceDials dials;
    private final LogOnce unusable = new LogOnce();
    /** The open ports. Those that are being opened or closed have no value. */
    private final Map<ServicePort, Optional<OpenPort>> ports = new HashMap<>();
    /** The last reason of each port that could not be opened. */
    private final Map<ServicePort, String> failures = new HashMap<>();

    private WantedPorts wanted = WantedPorts.NONE;

    private ServicePorts(
            ActorContext<Command> context, TimerScheduler<Command> timers, TunnelParts parts, OpenCircuits circuits) {
        super(context);
        this.timers = timers;
        this.parts = parts;
        this.circuits = circuits;
        this.dials = new ServiceDials(parts, circuits);
        context.getSelf().tell(Compare.INSTANCE);
    }

    public static Behavior<Command> create(TunnelParts parts) {
        // Connections survive a restart of this actor, and must still end with the right.
        OpenCircuits circuits = new OpenCircuits();
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new ServicePorts(context, timers, parts, circuits)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(ModelChanged.class, this::onModelChanged)
                .onMessageEquals(Compare.INSTANCE, this::onCompare)
                .onMessage(Opened.class, this::onOpened)
                .onMessage(Failed.class, this::onFailed)
                .onMessage(Closed.class, this::onClosed)
                .onMessage(Ended.class, this::onEnded)
                .onSignal(PreRestart.class, signal -> onEnd())
                .onSignal(PostStop.class, signal -> onEnd())
                .build();
    }

    private Behavior<Command> onModelChanged(ModelChanged changed) {
        RouterDataModel.Change change = changed.change();
        boolean concerned = change.touches(parts.identity())
                || change.touches(parts.router())
                || !change.services().isEmpty()
                || !change.configs().isEmpty();
        if (concerned && !timers.isTimerActive(Compare.INSTANCE)) {
            timers.startSingleTimer(Compare.INSTANCE, Compare.INSTANCE, SETTLING);
        }
        return this;
    }

    private Behavior<Command> onCompare() {
        wanted = WantedPorts.of(parts);
        dials.follow(wanted.dialable());
        circuits.keepOnly(wanted.dialable().keySet(), "dial access lost");
        unusable.logNew(LOG::warn, wanted.unusable());
        failures.keySet().retainAll(wanted.ports());
        Map.copyOf(ports).forEach((port, open) -> {
            if (!wanted.ports().contains(port)) {
                open.ifPresent(opened -> close(port, opened));
            }
        });
        wanted.ports().stream()
                .filter(port -> !ports.containsKey(port) && !isBeingLeft(port))
                .forEach(this::open);
        return this;
    }

    /** Whether this number still belongs to a port that closes, e.g. after the service got another name. */
    private boolean isBeingLeft(ServicePort port) {
        return ports.keySet().stream()
                .anyMatch(held -> !wanted.ports().contains(held)
                        && held.bind().port() == port.bind().port()
                        && held.bind().type().equals(port.bind().type()));
    }

    private void open(ServicePort port) {
        ports.put(port, Optional.empty());
        getContext()
                .pipeToSelf(
                        PortOpener.open(
                                getContext().getSystem(),
                                port,
                                dials,
                                parts.settings().udpIdle()),
                        (opened, failure) -> failure == null ? new Opened(port, opened) : new Failed(port, failure));
    }

    private Behavior<Command> onOpened(Opened opened) {
        ServicePort port = opened.port();
        if (ports.getOrDefault(port, Optional.empty()).isPresent()) {
            // It was being opened when this actor restarted.
            opened.opened().close();
            return this;
        }
        ports.put(port, Optional.of(opened.opened()));
        getContext().pipeToSelf(opened.opened().ended(), (done, failure) -> new Ended(port, opened.opened()));
        failures.remove(port);
        LogLine.info(LOG).serviceName(port.service()).log("service {} is listening at {}", port.service(), port.bind());
        if (!wanted.ports().contains(port)) {
            close(port, opened.opened());
        }
        return this;
    }

    private Behavior<Command> onFailed(Failed failed) {
        ServicePort port = failed.port();
        if (!ports.remove(port, Optional.empty())) {
            return this;
        }
        if (!wanted.ports().contains(port)) {
            return onCompare();
        }
        String reason = Explanation.of(failed.reason());
        if (!reason.equals(failures.put(port, reason))) {
            LogLine.warn(LOG)
                    .serviceName(port.service())
                    .log(
                            "service {} cannot listen at {}, retrying every {} s: {}",
                            port.service(),
                            port.bind(),
                            RETRY_AFTER.toSeconds(),
                            reason);
        }
        timers.startSingleTimer("retry", Compare.INSTANCE, RETRY_AFTER);
        return this;
    }

    private void close(ServicePort port, OpenPort open) {
        ports.put(port, Optional.empty());
        getContext().pipeToSelf(open.close(), (done, failure) -> new Closed(port));
        LogLine.info(LOG)
                .serviceName(port.service())
                .log("service {} is no longer listening at {}", port.service(), port.bind());
    }

    private Behavior<Command> onClosed(Closed closed) {
        ports.remove(closed.port(), Optional.empty());
        return onCompare();
    }

    /** Opens a port again that has ended by itself. One that this actor closes has no value any more. */
    private Behavior<Command> onEnded(Ended ended) {
        if (ports.remove(ended.port(), Optional.of(ended.opened()))) {
            LogLine.warn(LOG)
                    .serviceName(ended.port().service())
                    .log(
                            "service {}: its port {} closed, reopening it",
                            ended.port().service(),
                            ended.port().bind());
            timers.startSingleTimer(Compare.INSTANCE, Compare.INSTANCE, SETTLING);
        }
        return this;
    }

    private Behavior<Command> onEnd() {
        ports.values().forEach(open -> open.ifPresent(port -> port.close()));
        return this;
    }
}
