package io.zitipekko.actors.fleet;

import io.zitipekko.transport.retry.LogOnce;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;

/** Why a node is outside the actor cluster, for its log and for {@code status}. One actor changes it, and any thread may read it. */
public final class Absence {
    /** A member with a wrong view is removed again sooner. */
    private static final int LOOKS_UNTIL_SETTLED = 25;

    /** The others miss a member that is silent for longer. */
    private static final Duration HARMLESS_PAUSE = Duration.ofSeconds(4);

    private static final int MAX_NAMED = 5;

    private final FleetPort own;
    private final LogOnce warning = new LogOnce();
    private final Consumer<String> log;
    private volatile String reason = "";
    private List<String> opponents = List.of();
    private int goodLooks;
    private OptionalLong lastLookNanos = OptionalLong.empty();
    /** A node that wakes from a pause reads old gossip, in which living members miss it. That says nothing about firewalls. */
    private boolean wasPaused;

    /** @param log gets each new reason */
    public Absence(FleetPort own, Consumer<String> log) {
        this.own = own;
        this.log = log;
    }

    /** Call it every second while the node is a member. */
    public void look(ActorSystem<?> system) {
        look(new ClusterView(system).opponents(), System.nanoTime());
    }

    void look(List<String> now, long nanos) {
        if (nanos - lastLookNanos.orElse(nanos) > HARMLESS_PAUSE.toNanos()) {
            wasPaused = true;
            goodLooks = 0;
        }
        lastLookNanos = OptionalLong.of(nanos);
        if (!now.isEmpty()) {
            opponents = now;
            goodLooks = 0;
        } else if (++goodLooks >= LOOKS_UNTIL_SETTLED) {
            opponents = List.of();
            wasPaused = false;
            reason = "";
            warning.clear();
        }
    }

    /**
     * The node's system has ended.
     *
     * @return whether it was removed for its own view. It should then wait, because each attempt holds up the others' changes
     */
    public boolean ended() {
        boolean odd = !opponents.isEmpty() && !wasPaused;
        if (odd) {
            blocked(opponents);
        }
        opponents = List.of();
        goodLooks = 0;
        lastLookNanos = OptionalLong.empty();
        wasPaused = false;
        return odd;
    }

    /** @param ports the fleet ports with which this node has no exchange */
    public void blocked(List<String> ports) {
        because("it cannot reach " + String.join(", ", ports.subList(0, Math.min(MAX_NAMED, ports.size())))
                + (ports.size() > MAX_NAMED ? " and " + (ports.size() - MAX_NAMED) + " more" : "")
                + ", or cannot be reached from there at " + own.address()
                + ". Check the firewalls of these fleet ports");
    }

    public void because(String why) {
        reason = why;
        warning.log(log, why);
    }

    /** It lasts until the node has been a member for a while. */
    public Optional<String> reason() {
        return Optional.of(reason).filter(text -> !text.isEmpty());
    }
}
