package io.zitipekko.actors.tunneler;

import io.zitipekko.actors.tunneler.allow.AllowedTargets;
import io.zitipekko.actors.tunneler.circuit.OpenCircuits;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dial.Dials;
import io.zitipekko.actors.tunneler.host.HostedTerminators;
import io.zitipekko.actors.tunneler.host.OwnName;
import io.zitipekko.actors.tunneler.host.SpecialPorts;
import io.zitipekko.actors.tunneler.network.Networks;
import io.zitipekko.actors.tunneler.overlay.Overlay;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.actors.tunneler.port.PortSettings;
import io.zitipekko.actors.tunneler.port.PortStates;
import io.zitipekko.actors.tunneler.status.Counts;
import io.zitipekko.transport.dial.TcpDialer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/** What an {@link Engine} shares with its actors. It outlives their restarts. */
final class EngineState {
    /** An identity that was added. */
    static final class Entry {
        final Overlay overlay;
        /** Whether its catalog may have changed since it was read. */
        final AtomicBoolean changed = new AtomicBoolean(true);
        /** Completes when its first catalog is in force, or it is removed. */
        final CompletableFuture<Done> served = new CompletableFuture<>();

        volatile Runnable unsubscribe = () -> {};

        Entry(Overlay overlay) {
            this.overlay = overlay;
        }
    }

    final EngineSettings settings;
    final Map<String, Entry> entries = new ConcurrentSkipListMap<>();
    final Networks networks;
    final Counts counts;
    final OpenCircuits circuits;
    final Dials dials;
    final HostedTerminators terminators = new HostedTerminators();
    final PortStates ports;
    final SpecialPorts specialPorts;

    EngineState(EngineSettings settings) {
        this.settings = settings;
        this.ports = new PortStates(settings.ports().map(PortSettings::ports).orElse(List.of()));
        this.specialPorts = new SpecialPorts(settings.allowed(), settings.clock());
        this.networks = new Networks(settings.clock());
        this.counts = new Counts(settings.clock());
        this.circuits = new OpenCircuits(settings.limits(), counts);
        this.dials = new Dials(circuits, counts, settings.limits());
        dials.follow(DialTable.of(networks));
    }

    AllowedTargets targets(ActorSystem<?> system) {
        TcpDialer dialer = TcpDialer.get(system);
        return settings.hosting()
                .map(host -> new AllowedTargets(
                        settings.allowed(),
                        dialer,
                        new OwnName(system, host.nameServer())::addresses,
                        dials.ownPorts()))
                .orElseGet(() -> new AllowedTargets(settings.allowed(), dialer));
    }

    /** The identities in force. */
    List<ServedIdentity> identities() {
        return dials.table().identities();
    }
}
