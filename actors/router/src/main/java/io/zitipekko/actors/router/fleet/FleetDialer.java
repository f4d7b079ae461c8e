package io.zitipekko.actors.router.fleet;

import io.zitipekko.actors.fleet.FleetEndpoint;
import io.zitipekko.actors.fleet.FleetPort;
import io.zitipekko.actors.fleet.FleetStreams;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.control.ControlDialer;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelDial;
import io.zitipekko.transport.channel.ChannelDialer;
import io.zitipekko.transport.channel.ChannelHandlerFactory;
import io.zitipekko.transport.channel.underlay.UnderlayTransport;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.tls.listener.CarriedTls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Opens control channels through the controllers' doors in the fleet's cluster. A controller without an open door is
 * dialed at its address, as without a fleet. Thread-safe.
 */
public final class FleetDialer implements ControlDialer {
    private static final Backoff.Policy RETRY = Backoff.Policy.doubling(Duration.ofSeconds(2), Duration.ofMinutes(5));

    private record Endpoint(ActorSystem<?> fleet, ActorRef<FleetEndpoint.Command> ref) {}

    /** A door through which no channel could be opened is not tried again until this time. */
    private record Pause(Backoff backoff, long untilNanos) {}

    private final ClassicActorSystemProvider router;
    private final FleetPort port;
    private final ControlDialer direct;
    private final Map<ControllerId, Endpoint> doors = new ConcurrentHashMap<>();
    private final Map<ControllerId, Pause> pauses = new ConcurrentHashMap<>();
    private final Set<ControllerId> entered = ConcurrentHashMap.newKeySet();

    /** @param router the router's own actor system, in which the channels run */
    public FleetDialer(ClassicActorSystemProvider router, FleetPort port) {
        this.router = router;
        this.port = port;
        this.direct = ControlDialer.direct(router);
    }

    /** The controller lets this router in. Returns false while the door is not to be used after a failure. */
    boolean open(ControllerId controller, ActorSystem<?> fleet, ActorRef<FleetEndpoint.Command> door) {
        Pause pause = pauses.get(controller);
        if (pause != null && System.nanoTime() - pause.untilNanos() < 0) {
            return false;
        }
        doors.put(controller, new Endpoint(fleet, door));
        return true;
    }

    /** Each failure doubles the pause, because each try costs the controller's present channel. */
    private void failed(ControllerId controller) {
        pauses.compute(controller, (id, last) -> {
            Backoff backoff = last == null ? new Backoff(RETRY) : last.backoff();
            return new Pause(backoff, System.nanoTime() + backoff.next().toNanos());
        });
    }

    /** Forgets the doors that are not among these. Returns the controllers whose channels went through them. */
    List<ControllerId> retain(Set<ActorRef<FleetEndpoint.Command>> standing) {
        List<ControllerId> cutOff = new ArrayList<>();
        doors.entrySet().removeIf(door -> {
            boolean gone = !standing.contains(door.getValue().ref());
            if (gone && entered.contains(door.getKey())) {
                cutOff.add(door.getKey());
            }
            return gone;
        });
        return cutOff;
    }

    boolean isEmpty() {
        return doors.isEmpty();
    }

    /** Whether the last channel to this controller went through its door. */
    boolean hasEntered(ControllerId controller) {
        return entered.contains(controller);
    }

    @Override
    public CompletionStage<Channel> dial(
            Optional<ControllerId> known, ChannelDial dial, ChannelHandlerFactory factory) {
        Endpoint door = known.map(doors::get).orElse(null);
        if (known.isEmpty() || door == null) {
            known.ifPresent(entered::remove);
            return direct.dial(known, dial, factory);
        }
        ControllerId controller = known.get();
        // Set it before the channel is open, because the channel's listeners ask for it.
        entered.add(controller);
        return ChannelDialer.dial(router, alone(dial), through(door, dial), factory)
                .whenComplete((channel, failure) -> {
                    if (failure == null) {
                        pauses.remove(controller);
                    } else {
                        // The next try goes to the controller's address.
                        failed(controller);
                        doors.remove(controller, door);
                        entered.remove(controller);
                    }
                });
    }

    /** All lanes share one stream, because more streams would take the same way. */
    private static ChannelDial alone(ChannelDial dial) {
        return new ChannelDial(
                dial.kind(),
                dial.address(),
                dial.identity(),
                dial.alpn(),
                dial.helloToken(),
                dial.helloHeaders(),
                dial.options(),
                false,
                dial.wantedUnderlays());
    }

    private UnderlayTransport through(Endpoint door, ChannelDial dial) {
        return () -> CarriedTls.dial(
                FleetStreams.enter(door.fleet(), door.ref(), port.address()),
                dial.address(),
                FleetStreams.shown(door.ref().path().address().hostPort().replaceFirst("^.*@", "")),
                FleetStreams.shown(port.address()),
                dial.identity(),
                dial.alpn(),
                dial.options().helloTimeout());
    }
}
