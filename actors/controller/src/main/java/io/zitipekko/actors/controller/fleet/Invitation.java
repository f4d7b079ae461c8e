package io.zitipekko.actors.controller.fleet;

import io.zitipekko.actors.controller.settings.FleetSettings;
import io.zitipekko.actors.fleet.FleetSystem;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.jspecify.annotations.Nullable;

/**
 * Tells routers that want to join the cluster where it is. They ask in the hello of an ordinary control channel.
 * Thread-safe.
 */
public final class Invitation {
    /**
     * The answer to a router.
     *
     * @param address {@code host:port} of this controller in the cluster; empty if the router may not join now
     * @param refusal reason why it may not join; empty if it may
     */
    public record Answer(String address, String refusal) {}

    private record Place(FleetSettings settings, ActorSystem<?> system) {}

    private volatile @Nullable Place place;

    void at(FleetSettings settings, ActorSystem<?> system) {
        place = new Place(settings, system);
    }

    void withdraw() {
        place = null;
    }

    /** Empty if this controller has no fleet, or is no member of its cluster at the moment. */
    public Optional<Answer> answer() {
        Place now = place;
        if (now == null) {
            return Optional.empty();
        }
        Cluster cluster = Cluster.get(now.system());
        if (cluster.selfMember().status() != MemberStatus.up()) {
            return Optional.empty();
        }
        long routers = StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                .filter(member -> member.hasRole(FleetSystem.ROUTER))
                .count();
        return Optional.of(
                routers < now.settings().mostRouters()
                        ? new Answer(now.settings().port().address(), "")
                        : new Answer("", FleetEndpointActor.full(now.settings())));
    }
}
