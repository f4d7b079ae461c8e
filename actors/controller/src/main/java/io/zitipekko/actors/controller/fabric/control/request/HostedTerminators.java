package io.zitipekko.actors.controller.fabric.control.request;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.actors.controller.fabric.control.ControlContext;
import io.zitipekko.actors.controller.fabric.control.RouterActor;
import io.zitipekko.actors.controller.fabric.control.Routers;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.controller.fabric.terminator.SoftTerminators;
import io.zitipekko.actors.controller.session.DialAuthorizer;
import io.zitipekko.actors.controller.session.DialDecision;
import io.zitipekko.actors.controller.session.Parties;
import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.policy.ClientKind;
import io.zitipekko.actors.model.policy.RouterRefusal;
import io.zitipekko.actors.model.policy.Vouching;
import io.zitipekko.actors.model.policy.verdict.SessionOrigin;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.EdgeError;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.TerminatorDigest;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorResult;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorV2Request;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorV2Response;
import io.zitipekko.transport.control.proto.edge.CreateTunnelTerminatorRequestV2;
import io.zitipekko.transport.control.proto.edge.CreateTunnelTerminatorResponseV2;
import io.zitipekko.transport.control.proto.edge.RemoveTerminatorRequest;
import io.zitipekko.transport.control.proto.edge.TerminatorPrecedence;
import io.zitipekko.transport.control.proto.edge.UpdateTerminatorRequest;
import io.zitipekko.transport.control.proto.edge.UpdateTunnelTerminatorRequest;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.logging.LogLine;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles terminators of SDKs and embedded tunnelers at a router (protocol/03 section 10): 20216, 20209, 20211, 20413,
 * 20408, 20410, 50180. They are soft: the {@link SoftTerminators} keeps them, the log does not, and a router announces
 * them again when it reconnects.
 */
public record HostedTerminators(ControlContext state, DialAuthorizer authorizer, ActorRef<Routers.Command> routers)
        implements ControlRequests.Subject {
    private static final Logger LOG = LoggerFactory.getLogger(HostedTerminators.class);

    private static final int MAX_COST = 65535;
    /** Limit on instance id, secret and peer data together. All controllers keep them and tell each other. */
    static final int MAX_DETAILS = 4 * 1024;

    private static final int RETRIES = 20;
    /** A router that has restarted announces its terminators earlier, and an OpenZiti router repeats them later. */
    private static final Duration ANNOUNCES_WITHIN = Duration.ofSeconds(8);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

    private record Refusal(EdgeErrorCode code, RetryHint hint, String text) {
        /** A refusal that no retry changes. */
        Refusal(EdgeErrorCode code, String text) {
            this(code, RetryHint.NOT_RETRIABLE, text);
        }

        CreateTerminatorResult result() {
            return hint == RetryHint.TOO_BUSY
                    ? CreateTerminatorResult.FAILED_BUSY
                    : CreateTerminatorResult.FAILED_OTHER;
        }
    }

    @Override
    public void register(ControlRequests handlers) {
        handlers.on(ControlContentType.CREATE_TERMINATOR_V2_REQUEST, this::create)
                .on(ControlContentType.EDGE_UPDATE_TERMINATOR_REQUEST, this::update)
                .on(ControlContentType.EDGE_REMOVE_TERMINATOR_REQUEST, this::remove)
                .on(ControlContentType.CREATE_TUNNEL_TERMINATOR_V2_REQUEST, this::createTunnel)
                .on(ControlContentType.UPDATE_TUNNEL_TERMINATOR_REQUEST, this::updateTunnel)
                .on(ControlContentType.REMOVE_TUNNEL_TERMINATOR_REQUEST, this::removeTunnel)
                .on(ControlContentType.COMPARE_TERMINATORS, this::compare);
    }

    private void compare(ConnectedRouter router, Message message) {
        SoftTerminators soft = state.terminators().soft();
        router.reply(message, TerminatorDigest.answer(message, binding -> soft.hostRanks(router.id(), binding)));
    }

    private void create(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        create(router, message, CreateTerminatorV2Request.parseFrom(message.bodyBytes()), RETRIES);
    }

    /** @param retries how often to look again for an unknown session, which another controller may have made a moment ago */
    private void create(ConnectedRouter router, Message message, CreateTerminatorV2Request request, int retries) {
        Refusal refusal;
        DialDecision decision =
                decide(router, request.getApiSessionToken(), request.getSessionToken(), request.getServiceId());
        switch (decision) {
            case DialDecision.Denied denied -> {
                if (denied.early() && retries > 0) {
                    state.timers().once(RETRY_PAUSE, () -> create(router, message, request, retries - 1));
                    return;
                }
                refusal = refusal(denied);
            }
            case DialDecision.Allowed allowed -> {
                refusal = malformed(request.getAddress(), request.getCost(), precedence(request.getPrecedence()));
                if (refusal == null) {
                    Terminator terminator = new Terminator(
                            new TerminatorId(request.getAddress()),
                            Entity.Meta.created(state.now(), Map.of()),
                            allowed.service().id(),
                            router.id(),
                            "edge",
                            request.getAddress(),
                            request.getInstanceId(),
                            request.getInstanceSecret().toByteArray(),
                            request.getCost(),
                            precedence(request.getPrecedence()).orElseThrow(),
                            new PeerData(request.getPeerDataMap()).toBytes(),
                            allowed.identity().id());
                    refusal = Vouching.isMisplaced(state.model().view(), terminator)
                            ? misplaced(router, allowed.service())
                            : announce(router, terminator, allowed.right(), false);
                    if (refusal == null) {
                        refusal = lostMeanwhile(router, allowed, terminator);
                    }
                }
            }
        }
        CreateTerminatorV2Response.Builder answer =
                CreateTerminatorV2Response.newBuilder().setTerminatorId(request.getAddress());
        if (refusal == null) {
            answer.setResult(CreateTerminatorResult.SUCCESS);
        } else {
            refused(router, decision.parties(), refusal);
            answer.setResult(refusal.result())
                    .setMsg(refusal.text())
                    .setErrorCode(refusal.code().code())
                    .setRetryHint(refusal.hint().code());
        }
        router.reply(message, ControlContentType.CREATE_TERMINATOR_V2_RESPONSE, answer.build());
    }

    /** The code makes OpenZiti's SDKs ask for their routers again. */
    private static Refusal misplaced(ConnectedRouter router, Service service) {
        return new Refusal(
                EdgeErrorCode.INVALID_EDGE_ROUTER_FOR_SESSION,
                RetryHint.START_OVER,
                "service '" + service.name() + "' takes a host without proof only at a trusted router, and "
                        + router.id() + " is none");
    }

    /** @param service counts only without a session token */
    private DialDecision decide(ConnectedRouter router, String apiSessionToken, String sessionToken, String service) {
        return sessionToken.isEmpty() && EntityId.isPossible(service)
                ? authorizer.decideBind(apiSessionToken, new ServiceId(service), router.id())
                : authorizer.decide(apiSessionToken, sessionToken, PolicyType.BIND, router.id());
    }

    /** Checks again: the right may have been revoked before this terminator was registered. */
    private @Nullable Refusal lostMeanwhile(
            ConnectedRouter router, DialDecision.Allowed allowed, Terminator terminator) {
        if (authorizer.confirm(allowed, PolicyType.BIND, router.id()) instanceof DialDecision.Denied denied) {
            state.terminators().soft().remove(terminator.id());
            return refusal(denied);
        }
        return null;
    }

    private static Refusal refusal(DialDecision.Denied denied) {
        return new Refusal(
                EdgeErrorCode.of(denied.refusal().code()),
                RetryHint.of(denied.refusal().retryHint()),
                denied.text());
    }

    private @Nullable Refusal malformed(String address, int cost, Optional<Precedence> precedence) {
        if (!EntityId.isPossible(address)) {
            return new Refusal(
                    EdgeErrorCode.INVALID_TERMINATOR,
                    "terminator id (address) of " + address.length() + " characters (expected: 1 to "
                            + EntityId.MAX_LENGTH + ", not blank)");
        }
        if (Integer.toUnsignedLong(cost) > MAX_COST) {
            return new Refusal(
                    EdgeErrorCode.INVALID_COST,
                    "cost " + Integer.toUnsignedString(cost) + " (expected: 0.." + MAX_COST + ")");
        }
        return precedence.isPresent() ? null : new Refusal(EdgeErrorCode.INVALID_PRECEDENCE, "unknown precedence");
    }

    /**
     * @param by null if the router itself is the host
     * @param repeated whether the router says that it repeats an announcement
     */
    private @Nullable Refusal announce(
            ConnectedRouter router, Terminator terminator, @Nullable SessionOrigin by, boolean repeated) {
        int details = details(terminator);
        if (details > MAX_DETAILS) {
            return new Refusal(
                    EdgeErrorCode.INVALID_TERMINATOR,
                    "instance id, secret and peer data of " + details + " bytes (expected: at most " + MAX_DETAILS
                            + ")");
        }
        SoftTerminators soft = state.terminators().soft();
        return switch (repeated || repeats(router) ? soft.repeat(terminator, by) : soft.announce(terminator, by)) {
            case CREATED -> {
                routers.tell(new Routers.ToRouter(router, new RouterActor.TerminatorCreated(terminator.id())));
                yield null;
            }
            case UPDATED -> null;
            case ID_TAKEN ->
                new Refusal(
                        EdgeErrorCode.INTERNAL,
                        "terminator id '" + terminator.id() + "' belongs to another service, router or host");
            case INSTANCE_TAKEN ->
                new Refusal(
                        EdgeErrorCode.INVALID_INSTANCE_ID,
                        "instance id '" + terminator.instanceId() + "' belongs to another identity");
            case TOO_MANY ->
                new Refusal(
                        EdgeErrorCode.INTERNAL,
                        RetryHint.TOO_BUSY,
                        "router " + router.id() + " has reached the limit of " + SoftTerminators.MAX_PER_ROUTER
                                + " terminators");
            case TOO_MANY_OF_HOST ->
                new Refusal(
                        EdgeErrorCode.INTERNAL,
                        RetryHint.DEFAULT,
                        "identity " + terminator.hostId() + " has reached the limit of "
                                + SoftTerminators.MAX_PER_HOST
                                + " terminators: close some, or spread the services over several identities");
        };
    }

    /**
     * OpenZiti's routers do not say that they repeat an announcement. They do so some time after they have connected.
     */
    private boolean repeats(ConnectedRouter router) {
        RouterStatus status = router.status();
        return !status.isOurs() && !status.connectedAt().plus(ANNOUNCES_WITHIN).isAfter(state.now());
    }

    /** The size of instance id, secret and peer data. */
    static int details(Terminator terminator) {
        return terminator.instanceId().length()
                + terminator.instanceSecret().length
                + terminator.peerData().values().stream()
                        .mapToInt(value -> value.length)
                        .sum();
    }

    private void refused(ConnectedRouter router, Parties parties, Refusal refusal) {
        LogLine.debug(LOG).about(parties).router(router.id()).log("bind at {} refused: {}", router, refusal.text());
        state.events().publish(router.refusal(state.now(), PolicyType.BIND, parties, refusal.text()));
    }

    private void update(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        UpdateTerminatorRequest request = UpdateTerminatorRequest.parseFrom(message.bodyBytes());
        whenKnown(router, request.getTerminatorId(), () -> update(router, message, request), RETRIES);
    }

    /** OpenZiti's routers announce a terminator to the leader, and may send its first change to another controller. */
    private void whenKnown(ConnectedRouter router, String id, Runnable change, int retries) {
        if (retries > 0 && state.others().present() && own(router, id).isEmpty()) {
            state.timers().once(RETRY_PAUSE, () -> whenKnown(router, id, change, retries - 1));
        } else {
            change.run();
        }
    }

    private void update(ConnectedRouter router, Message message, UpdateTerminatorRequest request) {
        Refusal refusal = notOf(
                router,
                request.getTerminatorId(),
                request.getApiSessionToken(),
                request.getSessionToken(),
                request.getServiceId());
        if (refusal == null) {
            refusal = change(
                    request.getTerminatorId(),
                    request.getUpdateCost() ? request.getCost() : null,
                    request.getUpdatePrecedence(),
                    precedence(request.getPrecedence()));
        }
        answer(router, message, ControlContentType.EDGE_UPDATE_TERMINATOR_RESPONSE, refusal);
    }

    private void remove(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        RemoveTerminatorRequest request = RemoveTerminatorRequest.parseFrom(message.bodyBytes());
        Refusal refusal =
                notOf(router, request.getTerminatorId(), request.getApiSessionToken(), request.getSessionToken(), "");
        if (refusal == null) {
            state.terminators().soft().remove(new TerminatorId(request.getTerminatorId()));
        }
        answer(router, message, ControlContentType.EDGE_REMOVE_TERMINATOR_RESPONSE, refusal);
    }

    /** The reason why this session may not change the terminator; null if it may. */
    private @Nullable Refusal notOf(
            ConnectedRouter router, String id, String apiSessionToken, String sessionToken, String service) {
        Optional<Terminator> own = own(router, id);
        if (own.isEmpty()) {
            return unknown(id);
        }
        DialDecision decision = decide(router, apiSessionToken, sessionToken, service);
        if (decision instanceof DialDecision.Denied denied) {
            return refusal(denied);
        }
        DialDecision.Allowed allowed = (DialDecision.Allowed) decision;
        return allowed.service().id().equals(own.get().serviceId())
                        && allowed.identity().id().equals(own.get().hostId())
                ? null
                : unknown(id);
    }

    private static Refusal unknown(String id) {
        return new Refusal(EdgeErrorCode.INVALID_TERMINATOR, "terminator with id " + id + " not found");
    }

    private @Nullable Refusal change(
            String id, @Nullable Integer cost, boolean updatePrecedence, Optional<Precedence> precedence) {
        if (cost != null && Integer.toUnsignedLong(cost) > MAX_COST) {
            return new Refusal(EdgeErrorCode.INVALID_COST, "cost out of range");
        }
        if (updatePrecedence && precedence.isEmpty()) {
            return new Refusal(EdgeErrorCode.INVALID_PRECEDENCE, "unknown precedence");
        }
        return state.terminators()
                        .soft()
                        .update(new TerminatorId(id), cost, updatePrecedence ? precedence.orElseThrow() : null)
                ? null
                : unknown(id);
    }

    private static void answer(ConnectedRouter router, Message message, int contentType, @Nullable Refusal refusal) {
        router.reply(
                message,
                refusal == null
                        ? Message.of(contentType, Headers.EMPTY, ByteString.emptyByteString())
                        : EdgeError.of(refusal.code(), refusal.hint(), refusal.text())
                                .toMessage());
    }

    private Optional<Terminator> own(ConnectedRouter router, String id) {
        return !EntityId.isPossible(id)
                ? Optional.empty()
                : state.terminators()
                        .soft()
                        .get(new TerminatorId(id))
                        .filter(t -> t.routerId().equals(router.id()));
    }

    private void createTunnel(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        CreateTunnelTerminatorRequestV2 request = CreateTunnelTerminatorRequestV2.parseFrom(message.bodyBytes());
        Refusal refusal = malformed(request.getAddress(), request.getCost(), precedence(request.getPrecedence()));
        if (refusal == null) {
            refusal = mayNotHost(router, request.getServiceId());
        }
        if (refusal == null) {
            refusal = announce(
                    router,
                    new Terminator(
                            new TerminatorId(request.getAddress()),
                            Entity.Meta.created(state.now(), Map.of()),
                            new ServiceId(request.getServiceId()),
                            router.id(),
                            "tunnel",
                            request.getAddress(),
                            request.getInstanceId(),
                            request.getInstanceSecret().toByteArray(),
                            request.getCost(),
                            precedence(request.getPrecedence()).orElseThrow(),
                            new PeerData(request.getPeerDataMap()).toBytes(),
                            new IdentityId(router.id().value())),
                    null,
                    message.headers().bool(ControlHeader.TERMINATOR_REPEATED));
        }
        CreateTunnelTerminatorResponseV2.Builder answer =
                CreateTunnelTerminatorResponseV2.newBuilder().setTerminatorId(request.getAddress());
        if (refusal == null) {
            answer.setStartTime(request.getStartTime()).setResult(CreateTerminatorResult.SUCCESS);
        } else {
            refused(router, Parties.of(new IdentityId(router.id().value()), request.getServiceId()), refusal);
            answer.setResult(refusal.result())
                    .setMsg(refusal.text())
                    .setErrorCode(refusal.code().code())
                    .setRetryHint(refusal.hint().code());
        }
        router.reply(message, ControlContentType.CREATE_TUNNEL_TERMINATOR_V2_RESPONSE, answer.build());
    }

    private @Nullable Refusal mayNotHost(ConnectedRouter router, String serviceId) {
        ModelView view = state.model().view();
        IdentityId identity = new IdentityId(router.id().value());
        boolean tunneler = view.get(EdgeRouters.TYPE, router.id())
                        .map(r -> r.tunnelerEnabled())
                        .orElse(false)
                && view.get(Identities.TYPE, identity)
                        .filter(i -> i.type().equals(Identities.TYPE_ROUTER))
                        .isPresent();
        if (!tunneler) {
            return new Refusal(
                    EdgeErrorCode.TUNNELING_NOT_ENABLED, "tunneling is not enabled for router " + router.id());
        }
        if (!EntityId.isPossible(serviceId)
                || view.get(Services.TYPE, new ServiceId(serviceId)).isEmpty()
                || !ClientKind.ROUTER.permits(view, identity, new ServiceId(serviceId), PolicyType.BIND)) {
            return new Refusal(EdgeErrorCode.INVALID_SERVICE, "invalid service");
        }
        return view.policies().mayUse(identity, new ServiceId(serviceId), router.id())
                ? null
                : new Refusal(
                        EdgeErrorCode.ACCESS_DENIED,
                        RetryHint.DEFAULT,
                        RouterRefusal.text(view, identity, new ServiceId(serviceId), router.id()));
    }

    private void updateTunnel(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        UpdateTunnelTerminatorRequest request = UpdateTunnelTerminatorRequest.parseFrom(message.bodyBytes());
        whenKnown(router, request.getTerminatorId(), () -> updateTunnel(router, message, request), RETRIES);
    }

    private void updateTunnel(ConnectedRouter router, Message message, UpdateTunnelTerminatorRequest request) {
        Refusal refusal = own(router, request.getTerminatorId()).isEmpty()
                ? unknown(request.getTerminatorId())
                : change(
                        request.getTerminatorId(),
                        request.getUpdateCost() ? request.getCost() : null,
                        request.getUpdatePrecedence(),
                        precedence(request.getPrecedence()));
        answer(router, message, ControlContentType.UPDATE_TUNNEL_TERMINATOR_RESPONSE, refusal);
    }

    private void removeTunnel(ConnectedRouter router, Message message) {
        String id = message.bodyText();
        Refusal refusal = own(router, id).isEmpty() ? unknown(id) : null;
        if (refusal == null) {
            state.terminators().soft().remove(new TerminatorId(id));
        }
        answer(router, message, ControlContentType.REMOVE_TUNNEL_TERMINATOR_RESPONSE, refusal);
    }

    private static Optional<Precedence> precedence(TerminatorPrecedence wire) {
        return switch (wire) {
            case TERMINATOR_PRECEDENCE_DEFAULT -> Optional.of(Precedence.DEFAULT);
            case TERMINATOR_PRECEDENCE_REQUIRED -> Optional.of(Precedence.REQUIRED);
            case TERMINATOR_PRECEDENCE_FAILED -> Optional.of(Precedence.FAILED);
            case UNRECOGNIZED -> Optional.empty();
        };
    }
}
