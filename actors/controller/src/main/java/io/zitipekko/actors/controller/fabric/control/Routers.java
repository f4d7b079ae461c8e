package io.zitipekko.actors.controller.fabric.control;

import io.zitipekko.actors.controller.event.fabric.RouterEvent;
import io.zitipekko.actors.controller.fabric.apisession.ApiSessionPublisher;
import io.zitipekko.actors.controller.fabric.circuit.Circuits;
import io.zitipekko.actors.controller.fabric.control.request.ControlRequests;
import io.zitipekko.actors.controller.fabric.datamodel.DataModelPublisher;
import io.zitipekko.actors.controller.fabric.link.Links;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.policy.LostAccess;
import io.zitipekko.actors.model.policy.Vouching;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Terminators;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.proto.Listener;
import io.zitipekko.transport.control.proto.PeerState;
import io.zitipekko.transport.control.proto.PeerStateChange;
import io.zitipekko.transport.control.proto.PeerStateChanges;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorResult;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorV2Response;
import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.refusal.PlainText;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parent of all {@link RouterActor}s. Informs others of connected and disconnected routers, in the order of the
 * events. Disconnects routers that were disabled, deleted or must enroll again. Resumes after a failure. A router's
 * actor that fails stops and closes its channel.
 */
public final class Routers extends AbstractBehavior<Routers.Command> {
    static final Logger LOG = LoggerFactory.getLogger(Routers.class);

    /** The messages of this actor. */
    public sealed interface Command {}

    /** A router's control channel opened. */
    record Opened(ConnectedRouter router, Channel channel, RouterChannelHandler handler) implements Command {}

    /** A router's control channel closed. */
    record Closed(ConnectedRouter router, String reason) implements Command {}

    /** A router has changed the addresses at which it accepts links. */
    public record ListenersChanged(ConnectedRouter router) implements Command {}

    /** A message for the router's actor. It is dropped if the channel has closed. */
    public record ToRouter(ConnectedRouter router, RouterActor.Command message) implements Command {}

    /** The hosts of these terminators may not host any more. */
    public record HostsLost(List<Terminator> terminators) implements Command {}

    /** A route has failed, because the router of this terminator did not have it. */
    public record TerminatorRefused(TerminatorId id) implements Command {}

    /** A router has left this controller while others still listed it. */
    private record LookElsewhere(RouterId router) implements Command {}

    /** The model changed. */
    public record Committed(Model.Commit commit) implements Command {}

    /** Time in which another controller tells that a router has left it, too, or that the router is back. */
    private static final Duration TOLD_WITHIN = Duration.ofSeconds(5);

    /** Older routers ask the controller for each session and service, by messages that this one does not handle. */
    private static final String FIRST_WITH_DATA_MODEL = "1.3.0";

    /** The most terminators that are named in the log after one change. */
    private static final int MAX_LOGGED = 10;

    private final ControlContext state;
    private final ControlRequests requests;
    private final FabricActors parts;
    private final Map<ConnectedRouter, ActorRef<RouterActor.Command>> actors = new HashMap<>();

    /** @param requests creates the handlers for this actor's reference */
    public static Behavior<Command> create(
            ControlContext state, Function<ActorRef<Command>, ControlRequests> requests, FabricActors parts) {
        Behavior<Command> behavior =
                Behaviors.setup(context -> new Routers(context, state, requests.apply(context.getSelf()), parts));
        return Behaviors.supervise(behavior).onFailure(SupervisorStrategy.resume());
    }

    private Routers(ActorContext<Command> context, ControlContext state, ControlRequests requests, FabricActors parts) {
        super(context);
        this.state = state;
        this.requests = requests;
        this.parts = parts;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Opened.class, this::opened)
                .onMessage(Closed.class, this::closed)
                .onMessage(ListenersChanged.class, changed -> {
                    tellOthers(changed.router().id(), healthy(changed.router()));
                    return this;
                })
                .onMessage(ToRouter.class, to -> toActor(to.router(), to.message()))
                .onMessage(HostsLost.class, lost -> {
                    lost.terminators()
                            .forEach(each -> tellLost(each, state.model().view()));
                    return this;
                })
                .onMessage(TerminatorRefused.class, refused -> terminatorRefused(refused.id()))
                .onMessage(LookElsewhere.class, look -> {
                    tellIfGone(look.router());
                    return this;
                })
                .onMessage(Committed.class, this::committed)
                .build();
    }

    private Behavior<Command> toActor(ConnectedRouter router, RouterActor.Command command) {
        ActorRef<RouterActor.Command> actor = actors.get(router);
        if (actor != null) {
            actor.tell(command);
        }
        return this;
    }

    /** The host of a soft terminator may have bound again since the route failed, so its router is asked first. */
    private Behavior<Command> terminatorRefused(TerminatorId id) {
        Optional<Terminator> soft = state.terminators().soft().get(id);
        if (soft.isEmpty()) {
            state.terminators().invalidate(id, state::now);
        }
        soft.flatMap(terminator -> state.routers().get(terminator.routerId()))
                .ifPresent(router -> toActor(router, new RouterActor.TerminatorDoubted(id)));
        return this;
    }

    private Behavior<Command> opened(Opened opened) {
        ConnectedRouter router = opened.router();
        ActorRef<RouterActor.Command> actor = getContext().spawnAnonymous(RouterActor.create(state, router, requests));
        actors.put(router, actor);
        opened.handler().attach(actor, requests);
        opened.channel().resumeReading();
        LogLine.info(LOG)
                .router(router.id())
                .log(
                        "{} connected from {}, version {}",
                        router,
                        router.status().remote(),
                        PlainText.of(router.status().version().toString()));
        if (state.hasEdge(router.id()) && !router.status().version().isAtLeast(FIRST_WITH_DATA_MODEL)) {
            LogLine.warn(LOG)
                    .router(router.id())
                    .log(
                            "{} is older than OpenZiti {}: services that it hosts itself are unreachable, and it"
                                    + " refuses current SDKs. Upgrade it to 1.6 or newer",
                            router,
                            FIRST_WITH_DATA_MODEL);
        }
        state.events().publish(event("router-online", router, "connected"));
        PeerStateChanges.Builder others = PeerStateChanges.newBuilder();
        for (ConnectedRouter other : state.routers().all()) {
            if (other != router && !other.isClosed()) {
                others.addChanges(healthy(other));
            }
        }
        if (others.getChangesCount() > 0) {
            router.send(Lane.DEFAULT, ControlContentType.PEER_STATE_CHANGES, others.build());
        }
        tellOthers(router.id(), healthy(router));
        parts.links().tell(new Links.Connected(router.id()));
        parts.circuits().tell(new Circuits.RouterConnected(router));
        if (!router.isDismissed() && !isEnrolled(router.id(), router.peer().fingerprint())) {
            // The router lost its right after its hello, unless it has only renewed its certificate.
            String reason = "router " + router.id() + " is disabled, deleted or not enrolled";
            if (state.trusts(router.id())) {
                router.close(reason);
            } else {
                state.routers().unregister(router);
                new Exclusions(state.model(), state.timers())
                        .tell(router, router.peer().fingerprint(), reason);
            }
        }
        return this;
    }

    private Behavior<Command> closed(Closed closed) {
        ConnectedRouter router = closed.router();
        actors.remove(router);
        parts.apiSessions().tell(new ApiSessionPublisher.Disconnected(router));
        parts.dataModel().tell(new DataModelPublisher.Disconnected(router));
        LogLine.info(LOG).router(router.id()).log("{} disconnected: {}", router, closed.reason());
        state.events().publish(event("router-offline", router, closed.reason()));
        if (state.routers().get(router.id()).isPresent()) {
            // The router has reconnected and was announced as healthy.
            return this;
        }
        parts.identities().routerGone(router.id());
        if (state.trusts(router.id())) {
            // Its links may still work.
            parts.links().tell(new Links.Disconnected(router.id()));
            if (state.others().router(router.id()).isPresent()) {
                getContext().scheduleOnce(TOLD_WITHIN, getContext().getSelf(), new LookElsewhere(router.id()));
            } else {
                tellIfGone(router.id());
            }
        } else {
            distrust(router.id());
        }
        return this;
    }

    /** Makes the other routers dial this one less often, if it is connected to no controller. */
    private void tellIfGone(RouterId id) {
        if (state.routers().get(id).isEmpty() && state.others().router(id).isEmpty() && state.trusts(id)) {
            tellOthers(id, gone(id, PeerState.UNHEALTHY));
        }
    }

    /** Makes all other routers close their links with this router. They treat a deleted and a disabled router alike. */
    private void distrust(RouterId id) {
        tellOthers(id, gone(id, PeerState.REMOVED));
        parts.links().tell(new Links.Distrusted(id));
    }

    private RouterEvent event(String what, ConnectedRouter router, String reason) {
        String name = state.model()
                .view()
                .get(EdgeRouters.TYPE, router.id())
                .map(EdgeRouter::name)
                .orElse("");
        return new RouterEvent(state.now(), what, router.id(), name, reason);
    }

    private void tellOthers(RouterId about, PeerStateChange change) {
        PeerStateChanges changes =
                PeerStateChanges.newBuilder().addChanges(change).build();
        for (ConnectedRouter other : state.routers().all()) {
            if (!other.id().equals(about)) {
                other.send(Lane.DEFAULT, ControlContentType.PEER_STATE_CHANGES, changes);
            }
        }
    }

    private static PeerStateChange healthy(ConnectedRouter router) {
        RouterStatus status = router.status();
        PeerStateChange.Builder change = PeerStateChange.newBuilder()
                .setId(status.id().value())
                .setVersion(status.version().version())
                .setState(PeerState.HEALTHY);
        status.linkListeners()
                .forEach(l -> change.addListeners(Listener.newBuilder()
                        .setAddress(l.address())
                        .setProtocol(l.protocol())
                        .addAllGroups(l.groups())
                        .setLocalBinding(l.localBinding())));
        return change.build();
    }

    private static PeerStateChange gone(RouterId id, PeerState peerState) {
        return PeerStateChange.newBuilder()
                .setId(id.value())
                .setState(peerState)
                .build();
    }

    private Behavior<Command> committed(Committed committed) {
        Model.Commit commit = committed.commit();
        boolean routersChanged = commit.gap();
        if (commit.gap()) {
            compare(commit);
        }
        for (Change change : commit.changeSet().changes()) {
            if (change.type() == Terminators.TYPE && change instanceof Change.Delete) {
                state.terminators().costs().forget((TerminatorId) change.id());
            }
            if (change.type() == EdgeRouters.TYPE) {
                routersChanged = true;
                routerChanged((RouterId) change.id(), commit);
            }
        }
        if (routersChanged) {
            state.topologyChanged();
        }
        LostAccess lost = LostAccess.of(commit);
        if (!lost.isEmpty()) {
            state.terminators().soft().recheck(commit.after(), lost).forEach(each -> tellLost(each, commit.after()));
            logBarred(commit, lost);
        }
        if (commit.changeSet().changes().stream().anyMatch(change -> Vouching.mayMisplace(change, commit.before()))) {
            state.terminators().soft().removeMisplaced(commit.after()).forEach(each -> tellLost(each, commit.after()));
        }
        return this;
    }

    /** Nobody else tells an operator why dials ignore a terminator that all lists show. */
    private void logBarred(Model.Commit commit, LostAccess lost) {
        List<Terminator> barred = state.terminators().soft().barred(commit, lost);
        for (Terminator terminator : barred.subList(0, Math.min(MAX_LOGGED, barred.size()))) {
            LogLine.warn(LOG)
                    .identity(terminator.hostId())
                    .service(terminator.serviceId())
                    .router(terminator.routerId())
                    .log(
                            "terminator {} lost bind access: {}",
                            terminator.id(),
                            state.terminators()
                                    .soft()
                                    .refusal(terminator, commit.after())
                                    .orElse("its access has since been restored"));
        }
        if (barred.size() > MAX_LOGGED) {
            LOG.warn("{} more terminators lost bind access with this change", barred.size() - MAX_LOGGED);
        }
    }

    /** After a gap, looks for the routers and terminators whose changes this controller has missed. */
    private void compare(Model.Commit commit) {
        for (Terminator before : commit.before().all(Terminators.TYPE)) {
            if (commit.after().get(Terminators.TYPE, before.id()).isEmpty()) {
                state.terminators().costs().forget(before.id());
            }
        }
        for (EdgeRouter before : commit.before().all(EdgeRouters.TYPE)) {
            routerChanged(before.id(), commit);
            if (commit.after()
                    .get(EdgeRouters.TYPE, before.id())
                    .filter(after -> before.active() && !Objects.equals(after.fingerprint(), before.fingerprint()))
                    .isPresent()) {
                // It has renewed its certificate, or somebody else has enrolled in its place.
                state.routers()
                        .get(before.id())
                        .ifPresent(router -> router.close(
                                "router " + before.id() + " has a new certificate and must reconnect with it"));
            }
        }
    }

    /**
     * Tells the router to close its host, because it does not know the policies for routers. The message looks like an
     * answer to a request of this terminator.
     */
    private void tellLost(Terminator terminator, ModelView view) {
        if (!terminator.binding().equals("edge")) {
            return;
        }
        Message news = Message.of(
                ControlContentType.CREATE_TERMINATOR_V2_RESPONSE,
                Headers.builder()
                        .bool(ControlHeader.HOST_HAS_ANOTHER_ROUTER, hasOnlyOtherRouters(terminator, view))
                        .build(),
                CreateTerminatorV2Response.newBuilder()
                        .setTerminatorId(terminator.id().value())
                        .setResult(CreateTerminatorResult.FAILED_OTHER)
                        .setMsg("bind access lost")
                        .setErrorCode(EdgeErrorCode.ACCESS_DENIED.code())
                        .setRetryHint(RetryHint.START_OVER.code())
                        .build()
                        .toByteArray());
        state.routers().get(terminator.routerId()).ifPresent(router -> router.send(Lane.DEFAULT, news));
    }

    private static boolean hasOnlyOtherRouters(Terminator terminator, ModelView view) {
        IdentityId host = terminator.hostId();
        Set<RouterId> allowed = host == null ? Set.of() : view.policies().routers(host, terminator.serviceId());
        return !allowed.isEmpty() && !allowed.contains(terminator.routerId());
    }

    private void routerChanged(RouterId id, Model.Commit commit) {
        Optional<EdgeRouter> now = commit.after().get(EdgeRouters.TYPE, id);
        if (now.filter(EdgeRouter::active).isPresent()) {
            // A renewed certificate changes nothing (protocol/03 section 5.4, step 6). A new enrollment first removes
            // the fingerprint.
            return;
        }
        Fingerprint withdrawn = commit.before()
                .get(EdgeRouters.TYPE, id)
                .filter(EdgeRouter::active)
                .map(EdgeRouter::fingerprint)
                .orElse(null);
        if (withdrawn == null) {
            // It could not connect at that time. If it is connected now, it has enrolled since.
            return;
        }
        if (isEnrolled(id, withdrawn)) {
            // A controller that catches up already knows that the router is enabled again.
            return;
        }
        // Such a controller may also know that somebody has enrolled in its place. Only a channel with the new
        // certificate stays.
        Optional<ConnectedRouter> connected = state.routers()
                .get(id)
                .filter(router -> !isEnrolled(id, router.peer().fingerprint()));
        state.routers().revoked().add(id, withdrawn, connected.isPresent() ? state.now() : null);
        distrust(id);
        connected.ifPresent(router -> {
            // This is the last message. A correct router then also disconnects its SDKs, which no controller can
            // request later.
            state.routers().unregister(router);
            new Exclusions(state.model(), state.timers())
                    .tell(
                            router,
                            withdrawn,
                            now.isEmpty() ? "router deleted" : "router disabled or no longer enrolled");
        });
    }

    /** Whether the holder of this certificate may connect as this router, by the newest state of the model. */
    private boolean isEnrolled(RouterId id, Fingerprint certificate) {
        return state.model()
                .view()
                .get(EdgeRouters.TYPE, id)
                .filter(router -> router.active() && certificate.equals(router.fingerprint()))
                .isPresent();
    }

    /** The last message to a router, which makes it disconnect its SDKs. */
    static DataState.ChangeSet disabled(RouterId id) {
        return DataState.ChangeSet.newBuilder()
                .setIsSynthetic(true)
                .addChanges(DataState.Event.newBuilder()
                        .setAction(DataState.Action.UPDATE)
                        .setIsSynthetic(true)
                        .setRouter(
                                DataState.Router.newBuilder().setId(id.value()).setDisabled(true)))
                .build();
    }
}
