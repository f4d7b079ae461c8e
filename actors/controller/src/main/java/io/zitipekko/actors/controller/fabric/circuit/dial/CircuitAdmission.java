package io.zitipekko.actors.controller.fabric.circuit.dial;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.actors.controller.session.DialAuthorizer;
import io.zitipekko.actors.controller.session.DialDecision;
import io.zitipekko.actors.controller.session.Parties;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.ClientKind;
import io.zitipekko.actors.model.policy.RouterRefusal;
import io.zitipekko.actors.model.policy.VerifiedServices;
import io.zitipekko.actors.model.policy.Vouching;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.CreateCircuitV2Request;
import io.zitipekko.transport.control.CreateCircuitV3Request;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.proto.CircuitRequest;
import io.zitipekko.transport.control.proto.edge.CreateCircuitRequest;
import io.zitipekko.transport.control.proto.edge.CreateTunnelCircuitV2Request;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.text.RefusalCode;
import io.zitipekko.transport.xgress.CircuitId;
import java.util.Optional;

/**
 * Decides whether a router may open the requested circuit, for all kinds of requests (protocol/03 section 8.2). The
 * channel proves the router's id. Verified tokens prove the dialer; for a tunneler it is the router itself. If no
 * decision is possible, the circuit is refused.
 */
public record CircuitAdmission(Model model, DialAuthorizer authorizer) {
    public sealed interface Verdict {}

    public record Admitted(CircuitDial dial) implements Verdict {}

    /** @param early whether another controller may have made the missing session a moment ago */
    public record Refused(EdgeErrorCode code, RetryHint hint, String text, boolean early, Parties parties)
            implements Verdict {
        Refused(EdgeErrorCode code, RetryHint hint, String text) {
            this(code, hint, text, false, Parties.UNKNOWN);
        }

        Refused of(Parties known) {
            return new Refused(code, hint, text, early, known);
        }
    }

    /**
     * @throws InvalidProtocolBufferException or IllegalArgumentException if the request cannot be decoded; it gets no
     *     answer
     */
    public Verdict admit(RouterId routerId, Message request) throws InvalidProtocolBufferException {
        ModelView view = model.view();
        Optional<EdgeRouter> router = view.get(EdgeRouters.TYPE, routerId).filter(EdgeRouter::active);
        if (router.isEmpty()) {
            return new Refused(EdgeErrorCode.INTERNAL, RetryHint.DEFAULT, "unknown router " + routerId);
        }
        if (Restores.awaitConfirmation(view)) {
            return new Refused(EdgeErrorCode.ACCESS_DENIED, RetryHint.DEFAULT, Restores.WAITING);
        }
        Verdict verdict = switch (request.contentType()) {
            case ControlContentType.CREATE_CIRCUIT_V2_REQUEST -> {
                CreateCircuitV2Request r = CreateCircuitV2Request.from(request);
                yield forSession(
                        routerId, r.apiSessionToken(), r.sessionToken(), r.terminatorInstanceId(), r.peerData());
            }
            case ControlContentType.CREATE_CIRCUIT_REQUEST -> {
                CreateCircuitRequest r = CreateCircuitRequest.parseFrom(request.bodyBytes());
                yield forSession(
                        routerId,
                        r.getApiSessionToken(),
                        r.getSessionToken(),
                        r.getTerminatorInstanceId(),
                        new PeerData(r.getPeerDataMap()));
            }
            case ControlContentType.CREATE_CIRCUIT_V3_REQUEST ->
                forAccessToken(routerId, CreateCircuitV3Request.from(request));
            case ControlContentType.CREATE_TUNNEL_CIRCUIT_V2_REQUEST ->
                forTunneler(view, router.get(), CreateTunnelCircuitV2Request.parseFrom(request.bodyBytes()));
            case ControlContentType.CIRCUIT_REQUEST ->
                forFabric(view, routerId, CircuitRequest.parseFrom(request.bodyBytes()));
            default ->
                new Refused(
                        EdgeErrorCode.INTERNAL,
                        RetryHint.NOT_RETRIABLE,
                        "content type " + request.contentType() + " is not a circuit request");
        };
        return switch (verdict) {
            case Refused refused -> refused;
            case Admitted admitted -> checked(view, router.get(), admitted);
        };
    }

    /** Checks what all kinds of request have in common: the encryption, the proof and the destination. */
    private Verdict checked(ModelView view, EdgeRouter ingress, Admitted admitted) {
        CircuitDial dial = admitted.dial();
        if (dial.lacksKey(dial.clientData())) {
            return new Refused(
                            EdgeErrorCode.ENCRYPTION_DATA_MISSING,
                            RetryHint.START_OVER,
                            "service '" + dial.service().name()
                                    + "' requires encryption, but the request has no public key")
                    .of(dial.parties());
        }
        // The ends decide for themselves. This is for those that do not know the requirement.
        if (VerifiedServices.requires(view, dial.service()) && !dial.offersProof()) {
            return new Refused(
                            EdgeErrorCode.ENCRYPTION_DATA_MISSING,
                            RetryHint.START_OVER,
                            "service '" + dial.service().name()
                                    + "' requires verified connections, but the dialer offered no proof:"
                                    + " use the SDK or tunneler of ziti-pekko")
                    .of(dial.parties());
        }
        return withProtection(view, ingress, dial, dial.offersProof());
    }

    /** The code of the refusal makes OpenZiti's SDKs ask for their routers again. */
    private static Verdict withProtection(ModelView view, EdgeRouter ingress, CircuitDial dial, boolean offersProof) {
        Optional<KeyProtection> protection = KeyProtection.of(view, ingress.id(), dial, offersProof);
        return protection.isPresent()
                ? withinService(view, new Admitted(dial.with(protection.get())))
                : new Refused(
                                EdgeErrorCode.INVALID_EDGE_ROUTER_FOR_SESSION,
                                RetryHint.START_OVER,
                                "service '" + dial.service().name()
                                        + "' takes a client without proof only through a trusted router," + " and '"
                                        + ingress.name() + "' is none")
                        .of(dial.parties());
    }

    private static Verdict withinService(ModelView view, Admitted admitted) {
        CircuitDial dial = admitted.dial();
        return dial.cutOut(view)
                .<Verdict>map(reason -> new Refused(EdgeErrorCode.INTERNAL, RetryHint.NOT_RETRIABLE, reason)
                        .of(new Parties(
                                dial.identity(),
                                dial.service().id().value(),
                                ServiceTargets.destination(view, dial.service(), Optional.empty(), dial.appData())
                                        .orElse(null))))
                .orElse(admitted);
    }

    /** Whether {@link #admit} has no signature to verify. */
    public boolean isQuick(Message request) {
        return switch (request.contentType()) {
            case ControlContentType.CREATE_CIRCUIT_V2_REQUEST, ControlContentType.CREATE_CIRCUIT_V3_REQUEST ->
                !authorizer.mustVerify(
                        request.headers()
                                .string(ControlHeader.CIRCUIT_API_SESSION_TOKEN)
                                .orElse(""),
                        request.headers()
                                .string(ControlHeader.CIRCUIT_SESSION_TOKEN)
                                .orElse(""));
            case ControlContentType.CREATE_TUNNEL_CIRCUIT_V2_REQUEST, ControlContentType.CIRCUIT_REQUEST -> true;
            default -> false;
        };
    }

    /** Decides a trial dial, which has no session. The caller must have checked the identity's login and posture. */
    public static Verdict forTrial(
            ModelView view, RouterId routerId, Identity dialer, Service service, String instanceId, PeerData data) {
        Optional<EdgeRouter> router = view.get(EdgeRouters.TYPE, routerId).filter(EdgeRouter::active);
        if (router.isEmpty()) {
            return new Refused(EdgeErrorCode.INTERNAL, RetryHint.DEFAULT, "unknown router " + routerId);
        }
        if (Restores.awaitConfirmation(view)) {
            return new Refused(EdgeErrorCode.ACCESS_DENIED, RetryHint.DEFAULT, Restores.WAITING);
        }
        if (dialer.id().value().equals(routerId.value())) {
            return forTunneler(
                    view,
                    router.get(),
                    CreateTunnelCircuitV2Request.newBuilder()
                            .setServiceName(service.name())
                            .setTerminatorInstanceId(instanceId)
                            .putAllPeerData(data.values())
                            .build());
        }
        if (!view.policies().allows(dialer.id(), service.id(), PolicyType.DIAL)
                || !view.policies().mayUse(dialer.id(), service.id(), routerId, PolicyType.DIAL)) {
            return new Refused(EdgeErrorCode.ACCESS_DENIED, RetryHint.DEFAULT, RefusalCode.NO_POLICY.phrase());
        }
        String id = dialer.id().value();
        CircuitDial dial = new CircuitDial(
                service,
                instanceId,
                naming(data, dialer),
                id,
                id,
                Optional.of(dialer.id()),
                Optional.empty(),
                Optional.empty());
        return withProtection(view, router.get(), dial, !Vouching.givesNoProof(view, dialer.id()));
    }

    private Verdict forSession(
            RouterId router, String apiSessionToken, String sessionToken, String instanceId, PeerData clientData) {
        return admitted(
                authorizer.decide(apiSessionToken, sessionToken, PolicyType.DIAL, router),
                instanceId,
                clientData,
                Optional.empty());
    }

    private static Verdict admitted(
            DialDecision decision, String instanceId, PeerData clientData, Optional<CircuitId> requestedId) {
        if (decision instanceof DialDecision.Denied denied) {
            return new Refused(
                    EdgeErrorCode.of(denied.refusal().code()),
                    RetryHint.of(denied.refusal().retryHint()),
                    denied.text(),
                    denied.early(),
                    denied.parties());
        }
        DialDecision.Allowed allowed = (DialDecision.Allowed) decision;
        return new Admitted(new CircuitDial(
                allowed.service(),
                instanceId,
                naming(clientData, allowed.identity()),
                allowed.sessionId() == null
                        ? allowed.identity().id().value()
                        : allowed.sessionId().value(),
                allowed.identity().id().value(),
                Optional.of(allowed.identity().id()),
                Optional.of(allowed.right()),
                requestedId));
    }

    /** The access token alone proves the dialer's identity. */
    private Verdict forAccessToken(RouterId router, CreateCircuitV3Request request) {
        if (!EntityId.isPossible(request.identityId()) || !EntityId.isPossible(request.serviceId())) {
            return new Refused(
                    EdgeErrorCode.INVALID_API_SESSION, RetryHint.START_OVER, "an identity and a service are required");
        }
        return admitted(
                authorizer.decide(
                        request.apiSessionToken(),
                        new IdentityId(request.identityId()),
                        new ServiceId(request.serviceId()),
                        router),
                request.terminatorInstanceId(),
                request.peerData(),
                request.circuitId().isEmpty() ? Optional.empty() : Optional.of(new CircuitId(request.circuitId())));
    }

    private static Verdict forTunneler(ModelView view, EdgeRouter router, CreateTunnelCircuitV2Request request) {
        Optional<Identity> identity = view.get(
                        Identities.TYPE, new IdentityId(router.id().value()))
                .filter(i -> i.type().equals(Identities.TYPE_ROUTER));
        Optional<Service> service = view.find(Services.TYPE, Services.BY_NAME, request.getServiceName());
        Parties parties = new Parties(
                identity.map(Identity::id),
                service.map(known -> known.id().value()).orElse(request.getServiceName()));
        if (!router.tunnelerEnabled() || identity.isEmpty()) {
            return new Refused(
                            EdgeErrorCode.TUNNELING_NOT_ENABLED,
                            RetryHint.NOT_RETRIABLE,
                            "tunneling is not enabled for router '" + router.name() + "'")
                    .of(parties);
        }
        if (service.isEmpty()
                || !ClientKind.ROUTER.permits(
                        view, identity.get().id(), service.get().id(), PolicyType.DIAL)) {
            return new Refused(EdgeErrorCode.INVALID_SERVICE, RetryHint.NOT_RETRIABLE, "invalid service").of(parties);
        }
        if (!view.policies().mayUse(identity.get().id(), service.get().id(), router.id(), PolicyType.DIAL)) {
            return new Refused(
                            EdgeErrorCode.ACCESS_DENIED,
                            RetryHint.DEFAULT,
                            RouterRefusal.text(
                                    view, identity.get().id(), service.get().id(), router.id()))
                    .of(parties);
        }
        return new Admitted(new CircuitDial(
                service.get(),
                request.getTerminatorInstanceId(),
                naming(new PeerData(request.getPeerDataMap()), identity.get()),
                router.id().value(),
                router.id().value(),
                Optional.of(identity.get().id()),
                Optional.empty(),
                Optional.empty()));
    }

    private static Verdict forFabric(ModelView view, RouterId router, CircuitRequest request) {
        String addressed = request.getService();
        int at = addressed.indexOf('@');
        String instance = at < 0 ? "" : addressed.substring(0, at);
        String named = addressed.substring(at + 1);
        Optional<Service> service = !EntityId.isPossible(named)
                ? Optional.empty()
                : view.get(Services.TYPE, new ServiceId(named))
                        .or(() -> view.find(Services.TYPE, Services.BY_NAME, named));
        if (service.isEmpty() || !mayUse(router, service.get(), view)) {
            return new Refused(
                            EdgeErrorCode.INVALID_SERVICE, RetryHint.NOT_RETRIABLE, "service '" + named + "' not found")
                    .of(new Parties(
                            Optional.empty(),
                            service.map(known -> known.id().value()).orElse(named)));
        }
        return new Admitted(new CircuitDial(
                service.get(),
                instance,
                new PeerData(request.getPeerDataMap()),
                router.value(),
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty()));
    }

    /**
     * Whether a listener of the router itself may dial the service. Such a circuit has no identity, so a policy must at
     * least allow the service on this router. Fabric-only services exist for such listeners, and have no policies.
     */
    public static boolean mayUse(RouterId router, Service service, ModelView view) {
        return service.fabricOnly() || view.policies().routers(service.id()).contains(router);
    }

    /** Tells the host the dialer's identity as the controller knows it. The client's own claims do not count. */
    private static PeerData naming(PeerData clientData, Identity dialer) {
        return clientData
                .with(ControlHeader.DIALER_IDENTITY_ID, dialer.id().value())
                .with(ControlHeader.DIALER_IDENTITY_NAME, dialer.name());
    }
}
