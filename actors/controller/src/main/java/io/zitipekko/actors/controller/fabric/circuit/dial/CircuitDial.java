package io.zitipekko.actors.controller.fabric.circuit.dial;

import io.zitipekko.actors.controller.session.Parties;
import io.zitipekko.actors.controller.session.Vouchers;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.policy.GrantedAccess;
import io.zitipekko.actors.model.policy.UnprovenDevices;
import io.zitipekko.actors.model.policy.VerifiedServices;
import io.zitipekko.actors.model.policy.verdict.SessionOrigin;
import io.zitipekko.actors.model.policy.verdict.StoredOrigin;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.logging.LogSubject;
import io.zitipekko.transport.resume.Protection;
import io.zitipekko.transport.resume.ResumeRequest;
import io.zitipekko.transport.resume.ResumeTarget;
import io.zitipekko.transport.text.RefusalCode;
import io.zitipekko.transport.verified.DialTerms;
import io.zitipekko.transport.verified.Verification;
import io.zitipekko.transport.xgress.CircuitId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/**
 * A permitted request for a circuit.
 *
 * @param instanceId instance id of the requested terminator; empty matches only terminators without one
 * @param clientData data from the client for the host
 * @param clientId id in events and in the API: a session, identity or router id
 * @param clientTag value of the tag {@code clientId}; empty for no tag
 * @param identity the proved identity of the dialer; empty if a router requests the circuit without an identity
 * @param access access of the dialer's session, which must last as long as the circuit; empty if the router itself dials
 * @param requestedId requested id of the circuit; empty for a new one
 * @param protection of its keys, once it is admitted
 */
public record CircuitDial(
        Service service,
        String instanceId,
        PeerData clientData,
        String clientId,
        String clientTag,
        Optional<IdentityId> identity,
        Optional<SessionOrigin> access,
        Optional<CircuitId> requestedId,
        KeyProtection protection)
        implements LogSubject {
    public CircuitDial(
            Service service,
            String instanceId,
            PeerData clientData,
            String clientId,
            String clientTag,
            Optional<IdentityId> identity,
            Optional<SessionOrigin> access,
            Optional<CircuitId> requestedId) {
        this(
                service,
                instanceId,
                clientData,
                clientId,
                clientTag,
                identity,
                access,
                requestedId,
                KeyProtection.NOT_NEEDED);
    }

    CircuitDial with(KeyProtection admitted) {
        return new CircuitDial(
                service, instanceId, clientData, clientId, clientTag, identity, access, requestedId, admitted);
    }

    /** This data for the host of a terminator, so that it takes the dial without proof. */
    public PeerData vouched(PeerData data, Entities entities, Terminator terminator, Vouchers vouchers) {
        IdentityId host = terminator.hostId();
        byte[] key = data.bytes(EdgeHeader.PUBLIC_KEY).orElse(null);
        if (host == null
                || key == null
                || !AutoVerification.isOn(entities, service)
                || !mayAskForVoucher(entities, terminator, host)) {
            return data;
        }
        DialTerms terms = new DialTerms(service.id().value(), terminator.instanceId(), ByteString.fromArray(appData()));
        return data.with(EdgeHeader.CONNECTION_MARKER, vouchers.marker(terms, key, host));
    }

    /** OpenZiti's SDKs do not, which saves their dials a signature. A router's tunneler has the dial from a controller itself. */
    private static boolean mayAskForVoucher(Entities entities, Terminator terminator, IdentityId host) {
        return !terminator.binding().equals("tunnel")
                && (AutoVerification.isOwn(entities, host)
                        || terminator.peerData().containsKey(EdgeHeader.RESUME_MARK)
                        || entities.get(Identities.TYPE, host)
                                .filter(known ->
                                        !known.sdkInfo().containsKey("type") || UnprovenDevices.hasOurSdk(known))
                                .isPresent());
    }

    public Parties parties() {
        return new Parties(identity, service.id().value());
    }

    /** Empty if the client has sent none. */
    public byte[] appData() {
        return clientData.bytes(EdgeHeader.APP_DATA).orElseGet(() -> new byte[0]);
    }

    /** Why its destination is not a part of the service in this state. */
    public Optional<String> cutOut(Entities entities) {
        return entities.get(Services.TYPE, service.id())
                .flatMap(present -> ServiceTargets.refusal(entities, present, this::appData));
    }

    /** Empty for a new connection. */
    public Optional<ResumeRequest> resume() {
        return ResumeRouting.request(instanceId, clientData);
    }

    /** The instance that the first dial of this connection has named. */
    public String instance() {
        return ResumeTarget.parse(instanceId).map(ResumeTarget::instance).orElse(instanceId);
    }

    /** Whether the dialer verifies its host, or has done so for the connection that it resumes. */
    boolean offersProof() {
        return resume().map(request -> request.protection() == Protection.VERIFIED)
                .orElseGet(() -> Verification.isOffered(clientData));
    }

    /** Whether the service requires encryption, but this data from one of the ends has no public key. */
    public boolean lacksKey(PeerData ofEnd) {
        return service.encryptionRequired()
                && resume().map(request -> request.protection() == Protection.PLAIN)
                        .orElseGet(() -> !ofEnd.has(EdgeHeader.PUBLIC_KEY));
    }

    /** Why a host that has answered with this data does not do for the service; empty if it does. */
    public Optional<String> hostProblem(Entities entities, PeerData ofHost) {
        if (resume().isPresent()) {
            // An old router takes a resume for a new dial, which has passed none of the checks below.
            return ofHost.has(EdgeHeader.RESUME)
                    ? Optional.empty()
                    : Optional.of("cannot resume: " + RefusalCode.RESUME_UNKNOWN.phrase());
        }
        if (lacksKey(ofHost)) {
            return Optional.of("requires encryption, but the host sent no public key");
        }
        return VerifiedServices.requires(entities, service) && !Verification.isAnswered(ofHost)
                ? Optional.of("requires verified connections, but the host answered without proof:"
                        + " use the SDK or tunneler of ziti-pekko")
                : Optional.empty();
    }

    /** The client's data for the router of this terminator, if the controller does not vouch for the dial. */
    public PeerData toHost(Entities entities, Terminator terminator) {
        // A verified dial covers the instance as the dialer has spelled it.
        PeerData data = instance().equals(terminator.instanceId())
                ? clientData
                : clientData.with(EdgeHeader.TERMINATOR_IDENTITY, instance());
        return terminator.binding().equals("tunnel") && AutoVerification.isOn(entities, service)
                ? Verification.autoIn(data)
                : data;
    }

    /** Why a host that has answered with this data has left the keys open to a router; empty if it has not. */
    public Optional<String> missingProof(ModelView view, Terminator terminator, PeerData ofHost) {
        return protection == KeyProtection.NOT_NEEDED
                        || protection != KeyProtection.TRUST && Verification.isAnswered(ofHost)
                        || protection.takesNoProof(view, terminator)
                ? Optional.empty()
                : Optional.of("requires a host's proof or trusted routers, but the host answered without proof");
    }

    /** The host's data for the router that has asked for the circuit. */
    public PeerData toDialer(PeerData ofHost) {
        boolean ofTunneler = identity.isPresent() && access.isEmpty();
        return ofTunneler && (protection == KeyProtection.PROOF || protection == KeyProtection.PROOF_OR_TRUST)
                ? Verification.autoIn(ofHost)
                : ofHost;
    }

    /** The service as the client addressed it: {@code instance@service} or {@code service}. */
    public String addressedService() {
        String instance = instance();
        return instance.isEmpty()
                ? service.id().value()
                : instance + "@" + service.id().value();
    }

    /** The tags that each router keeps with the circuit for metering (protocol/03 section 8.2). */
    public Map<String, String> tags(Terminator terminator) {
        Map<String, String> all = tags();
        all.put("hostId", terminator.hostId() == null ? "" : terminator.hostId().value());
        return all;
    }

    /** The {@link #tags(Terminator)} of a route. If only grants allow the dial, one more tells the end of the last. */
    public Map<String, String> routeTags(Terminator terminator, ModelView view) {
        Map<String, String> all = tags(terminator);
        identity.flatMap(dialer -> GrantedAccess.end(view, dialer, service.id()))
                .ifPresent(end -> all.put("grantEnd", Long.toString(end.toEpochMilli())));
        return all;
    }

    /** The tags of a dial that has not found a terminator. */
    public Map<String, String> tags() {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("serviceId", addressedService());
        if (!clientTag.isEmpty()) {
            all.put("clientId", clientTag);
        }
        return all;
    }

    /**
     * The fields that routers add to their log lines.
     *
     * @param attempt number of the attempt, from 0
     */
    public Map<String, String> logFields(CircuitId circuit, int attempt) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("circuitId", circuit.value());
        fields.put("serviceId", service.id().value());
        fields.put("attemptNumber", Integer.toString(attempt + 1));
        access.ifPresent(by -> {
            fields.put("apiSessionId", by.apiSessionId().value());
            if (by instanceof StoredOrigin stored && stored.session() != null) {
                fields.put("sessionId", stored.session().value());
            }
        });
        return fields;
    }

    @Override
    public void addFieldsTo(LogLine line) {
        line.identity(identity.orElse(null)).service(service.id()).serviceName(service.name());
    }
}
