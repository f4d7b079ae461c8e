package io.zitipekko.actors.controller.fabric.peer;

import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.fabric.apisession.ApiSessionPublisher;
import io.zitipekko.actors.controller.fabric.control.Routers;
import io.zitipekko.actors.controller.fabric.link.Links;
import io.zitipekko.actors.controller.fabric.terminator.QuiescedRouters;
import io.zitipekko.actors.controller.fabric.terminator.SoftTerminators.Announced;
import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.TerminatorId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Takes over the news of the other controllers, and asks a controller for everything if news of it are missing. Used by the
 * {@link FabricSharing} actor.
 */
final class ReceivedUpdates {
    private static final Duration ASK_AGAIN = Duration.ofSeconds(1);
    private static final Duration FORGET_AFTER = Duration.ofSeconds(10);

    /** What was heard of another controller. */
    private static final class Heard {
        long start;
        long number;
        boolean complete;
        /** The part of its answer that comes next. */
        int nextPart;

        final Set<RouterId> listed = new HashSet<>();
        Instant asked = Instant.EPOCH;
        Instant connected;
        boolean lost;

        Heard(Instant now) {
            connected = now;
        }
    }

    /** Terminators that were told by a controller whose model was ahead of this one's. */
    private record Unchecked(long modelIndex, List<TerminatorId> ids) {}

    private final PeerContext state;
    private final ControllerCluster cluster;
    private final OtherControllers others;
    private final ActorRef<Routers.Command> routers;
    private final ActorRef<Links.Command> links;
    private final ActorRef<ApiSessionPublisher.Command> apiSessions;
    private final CircuitSharing circuits;
    private final Map<String, Heard> heard = new HashMap<>();
    private final Deque<Unchecked> unchecked = new ArrayDeque<>();
    /** Whether a controller is gone, and the routers have not been told yet. */
    private boolean sessionsLackOwner;

    ReceivedUpdates(
            PeerContext state,
            ActorRef<Routers.Command> routers,
            ActorRef<Links.Command> links,
            ActorRef<ApiSessionPublisher.Command> apiSessions,
            CircuitSharing circuits) {
        this.state = state;
        this.cluster = state.cluster();
        this.others = state.others();
        this.routers = routers;
        this.links = links;
        this.apiSessions = apiSessions;
        this.circuits = circuits;
    }

    private Heard heard(String controller) {
        return heard.computeIfAbsent(controller, c -> new Heard(state.now()));
    }

    void reachable(String controller) {
        Heard from = heard(controller);
        from.complete = false;
        ask(controller, from);
    }

    private void ask(String controller, Heard from) {
        from.asked = state.now();
        from.listed.clear();
        from.nextPart = 0;
        cluster.tell(controller, new SyncRequest(from.number));
    }

    void told(String controller, FabricUpdate message) {
        Heard from = heard(controller);
        FabricUpdate news = message.numbered(from.nextPart);
        if (news.whole()) {
            // The answer is on its way. Another question would double it.
            from.asked = state.now();
            if (news.partNumber() == 0) {
                from.nextPart = 0;
                from.listed.clear();
            }
            boolean missed = news.partNumber() != 0 && news.number() != from.number;
            boolean inOrder = news.partNumber() == from.nextPart && !missed;
            from.nextPart = inOrder ? from.nextPart + 1 : Integer.MIN_VALUE;
            apply(controller, news, inOrder && news.last());
            if (!news.last()) {
                cluster.tell(controller, new SyncAck(news.partNumber() + 1));
            } else if (inOrder) {
                others.onlyOnline(controller, from.listed);
                from.complete = true;
                from.nextPart = 0;
            }
        } else {
            if (news.start() != from.start || news.number() != from.number + 1) {
                from.complete = false;
                if (message.part() != null) {
                    // An answer that is arriving may not contain the missing news. Earlier releases, which number no
                    // parts, send the whole answer at once.
                    from.nextPart = Integer.MIN_VALUE;
                }
            }
            apply(controller, news, false);
        }
        from.start = news.start();
        from.number = news.number();
    }

    /** @param complete whether the sender has told everything now */
    private void apply(String controller, FabricUpdate news, boolean complete) {
        for (RouterUpdate router : news.online()) {
            others.online(controller, router.toStatus());
            heard(controller).listed.add(new RouterId(router.id()));
        }
        news.offline().forEach(id -> others.offline(controller, new RouterId(id)));
        for (FabricUpdate.Quiesced mark : news.quiesced()) {
            state.terminators()
                    .quiesced()
                    .take(new RouterId(mark.router()), new QuiescedRouters.Mark(mark.on(), mark.version()));
        }
        for (FabricUpdate.ChangedLink link : news.links()) {
            if (link.addTo(state.linkSettings())) {
                links.tell(new Links.Changed(new LinkId(link.link())));
            }
        }
        for (FabricUpdate.Removed removed : news.unhosted()) {
            state.terminators().soft().removedElsewhere(new TerminatorId(removed.id()), removed.version());
        }
        circuits.apply(controller, news, complete);
        List<TerminatorId> taken = new ArrayList<>();
        for (TerminatorUpdate hosted : news.hosted()) {
            if (take(hosted.toAnnounced(), news.whole())) {
                taken.add(new TerminatorId(hosted.id()));
            }
        }
        if (!taken.isEmpty()) {
            unchecked.add(new Unchecked(news.modelIndex(), taken));
            checkRights();
        }
    }

    private boolean take(Announced told, boolean mayBeOld) {
        Terminator terminator = told.terminator();
        boolean known = state.terminators().soft().get(terminator.id()).isPresent();
        Optional<List<Terminator>> displaced = state.terminators().soft().take(told);
        displaced.filter(list -> !list.isEmpty()).ifPresent(list -> routers.tell(new Routers.HostsLost(list)));
        if (displaced.isPresent() && mayBeOld && !known) {
            state.routers()
                    .get(terminator.routerId())
                    .ifPresent(router -> routers.tell(new Routers.TerminatorCreated(router, terminator.id())));
        }
        return displaced.isPresent();
    }

    /** A right may have been lost before this controller heard of the terminator. Later losses are noticed anyway. */
    void checkRights() {
        ModelView view = state.model().view();
        while (!unchecked.isEmpty() && unchecked.element().modelIndex() <= view.index()) {
            List<Terminator> lost =
                    state.terminators().soft().recheck(view, unchecked.remove().ids());
            if (!lost.isEmpty()) {
                routers.tell(new Routers.HostsLost(lost));
            }
        }
    }

    /** Forgets the news of all controllers, because there are no others any more. */
    void forgetAll() {
        if (!heard.isEmpty()) {
            apiSessions.tell(ApiSessionPublisher.OwnerLost.INSTANCE);
        }
        heard.keySet().forEach(others::lost);
        heard.clear();
    }

    /**
     * Asks the members whose news are incomplete, and forgets the news of those that are gone. Returns false while any are
     * incomplete.
     */
    boolean listen(List<ClusterMember> members, Instant now, UpdatePublisher own) {
        boolean complete = true;
        Set<String> ids = new HashSet<>();
        for (ClusterMember member : members) {
            ids.add(member.id());
            Heard from = heard(member.id());
            if (member.connected()) {
                from.connected = now;
                from.lost = false;
                complete &= from.complete;
                if (!from.complete && !from.asked.plus(ASK_AGAIN).isAfter(now)) {
                    ask(member.id(), from);
                }
            } else if (from.connected.plus(FORGET_AFTER).isBefore(now)) {
                from.complete = false;
                sessionsLackOwner |= !from.lost;
                from.lost = true;
                others.lost(member.id());
                own.lost(member.id());
            }
        }
        heard.keySet().removeIf(id -> {
            if (!ids.contains(id)) {
                sessionsLackOwner = true;
                others.lost(id);
                own.lost(id);
            }
            return !ids.contains(id);
        });
        // Without a leader, this controller is the wrong owner.
        if (sessionsLackOwner && others.followed()) {
            sessionsLackOwner = false;
            apiSessions.tell(ApiSessionPublisher.OwnerLost.INSTANCE);
        }
        return complete;
    }
}
