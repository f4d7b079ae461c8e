package io.zitipekko.actors.router.edge;

import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.router.RefusalReporter;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.actors.router.circuit.SdkEnd;
import io.zitipekko.actors.router.circuit.SdkRelay;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.actors.router.edge.access.TokenRenewal;
import io.zitipekko.actors.router.edge.host.HostChannel;
import io.zitipekko.actors.router.edge.host.HostDialer;
import io.zitipekko.actors.router.edge.host.HostedServices;
import io.zitipekko.actors.router.edge.session.AccessToken;
import io.zitipekko.actors.router.edge.session.EdgeSession;
import io.zitipekko.actors.router.edge.session.Grant;
import io.zitipekko.actors.router.edge.session.LegacyApiSession;
import io.zitipekko.actors.router.edge.session.Refusals;
import io.zitipekko.actors.router.edge.subscription.ServiceSubscriptions;
import io.zitipekko.actors.router.edge.subscription.Subscription;
import io.zitipekko.actors.router.forwarder.Transit;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelHandler;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.PeerContact;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.logging.LogSubject;
import io.zitipekko.transport.text.RefusalText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An SDK's channel. Holds its connections by id and passes each message to its connection. Runs on the channel's
 * threads. Its tables are concurrent, because a channel may have several underlays.
 */
public final class EdgeConnection implements ChannelHandler, HostChannel, LogSubject {
    private static final Logger LOG = LoggerFactory.getLogger(EdgeConnection.class);
    private static final int MAX_TOKEN_LENGTH = 16 * 1024;

    private static final int MAX_CONNECTIONS = 100_000;
    private static final Duration LAST_REPORT_WITHIN = Duration.ofSeconds(5);

    private final Channel channel;
    private final EdgeServices services;
    private final RouterSettings.EdgeListener settings;
    private final ConcurrentHashMap<Integer, Entry> connections = new ConcurrentHashMap<>();
    private final SdkRelays relays;
    /** Ended connections that may still report direct bytes. An end could otherwise hide its peer's last ones by closing first. */
    private final ConcurrentHashMap<Integer, SdkRelay> lately = new ConcurrentHashMap<>();

    private final Subscription subscription = new Subscription();
    private final AtomicInteger nextChild = new AtomicInteger(FIRST_CHILD);
    private final HangUp hangUp = new HangUp(System::nanoTime);
    private final SdkSilence silence;
    private final Transit transit;
    private final DialHandler dials;
    private final BindHandler binds;
    private final TokenRenewal tokens;
    private volatile Instant connectedAt;
    private volatile @Nullable EdgeSession session;
    private volatile boolean identitySeen;
    private volatile boolean closed;

    EdgeConnection(Channel channel, EdgeServices services, RouterSettings.EdgeListener settings) {
        this.channel = channel;
        this.settings = settings;
        this.silence = new SdkSilence(() -> PeerContact.of(channel), this::askHost);
        this.services = services;
        this.transit = services.parts().ends().forwarder().transit(channel::pauseReading, channel::resumeReading);
        this.relays = new SdkRelays(services.parts().ends().forwarder()::later);
        this.connectedAt = services.parts().clock().instant();
        this.dials = new DialHandler(this, services);
        this.binds = new BindHandler(
                this, services, (request, answer) -> tellRefusal(RefusalReporter.RequestKind.BIND, request, answer));
        this.tokens = new TokenRenewal(
                channel,
                services.parts().model(),
                services.parts().clock(),
                services.certificates(),
                services.accessTokens(),
                (token, access) ->
                        services.registry().of(access.apiSessionId()).forEach(each -> each.renew(token, access)),
                this::close);
    }

    SdkSilence silence() {
        return silence;
    }

    boolean hasBound() {
        return binds.hasBound();
    }

    /**
     * Asks only our hosts, whose probes are missing. OpenZiti's would get a question every few seconds. A host's channel
     * for dialing is asked too, because it would otherwise keep a frozen host online.
     */
    private boolean askHost() {
        return EdgeSide.canMove(channel)
                && (hasBound()
                        || services.registry().hosts(session().orElseThrow().identityId()))
                && !channel.isPaused()
                && channel.offer(Lane.HIGH, EdgeSide.PROBE);
    }

    /** Sets the session. The channel's messages are handled only after this call. */
    void authenticated(EdgeSession proved) {
        connectedAt = services.parts().clock().instant();
        session = proved;
        services.registry().add(this);
        if (channel.isClosed()) {
            services.registry().remove(this);
        } else {
            // Check again: the right may have been revoked before this channel was registered.
            checkIdentity();
            if (proved.kind() == EdgeSession.Kind.LEGACY) {
                services.parts()
                        .apiSessions()
                        .find(proved.token())
                        .ifPresentOrElse(this::checkCertificate, () -> close("API session removed"));
            }
            checkSession();
            if (services.parts().model().isDisabled(services.parts().router())) {
                dismiss("this router is disabled");
            }
        }
    }

    /** Replaces the access token with a fresh one. */
    public void renew(String token, AccessToken access) {
        EdgeSession owner = session;
        if (owner != null && owner.kind() == EdgeSession.Kind.OIDC) {
            session = owner.renewed(token, access);
            services.registry().renewed(this);
        }
    }

    /** The time at which its session expires unless it is renewed. */
    public Optional<Instant> endsAt() {
        return session().flatMap(EdgeSession::endsAt);
    }

    @Override
    public Channel channel() {
        return channel;
    }

    @Override
    public RouterSettings.EdgeListener settings() {
        return settings;
    }

    /** The circuits whose end is in the SDK itself. */
    public Collection<SdkRelay> relayed() {
        return relays.all();
    }

    Optional<SdkRelay> hostedRelay(String circuit) {
        return relays.hosted(circuit);
    }

    /** The time of the authentication, because no report has the channel before. */
    Instant connectedAt() {
        return connectedAt;
    }

    @Override
    public Transit transit() {
        return transit;
    }

    /** Reports the answer to the audit if it refuses a service. */
    void tellRefusal(RefusalReporter.RequestKind door, Message request, Message answer) {
        if (answer.contentType() == EdgeContentType.STATE_CLOSED) {
            tellRefusal(door, request, Refusals.reason(answer), "");
        }
    }

    void tellRefusal(RefusalReporter.RequestKind door, Message request, String reason, String circuitId) {
        EdgeSession owner = session;
        Optional<ServiceId> service = owner == null ? Optional.empty() : requestedService(owner, request);
        services.parts()
                .refusals()
                .refused(
                        door,
                        line -> line.circuit(circuitId).about(this).service(service.orElse(null)),
                        owner == null || service.isEmpty()
                                ? Map.of()
                                : Map.of(
                                        "identity",
                                        owner.identityId().value(),
                                        "service",
                                        service.get().value()),
                        owner == null ? "unauthenticated client" : described(owner),
                        channel.peer().remoteAddress(),
                        service.map(this::described).orElse("a service"),
                        // With the ids of the circuit's parts, the limit on its length would cut off the cause.
                        RefusalText.reason(reason));
    }

    private String described(EdgeSession owner) {
        return "identity "
                + services.parts()
                        .model()
                        .identity(owner.identityId())
                        .map(identity -> "'" + identity.name() + "' (" + identity.id() + ")")
                        .orElse(owner.identityId().toString());
    }

    private String described(ServiceId id) {
        return "service "
                + services.parts()
                        .model()
                        .service(id)
                        .map(known -> "'" + known.name() + "'")
                        .orElse(id.toString());
    }

    /** The service in a request's token, as far as the token is valid. */
    private Optional<ServiceId> requestedService(EdgeSession owner, Message request) {
        RouterDataModel model = services.parts().model();
        if (request.contentType() == EdgeContentType.CONNECT_V2
                || request.body().isEmpty()) {
            return request.headers()
                    .string(EdgeHeader.SERVICE_ID)
                    .filter(EntityId::isPossible)
                    .flatMap(named -> model.service(new ServiceId(named)).or(() -> model.serviceByName(named)))
                    .map(RouterDataModel.ServiceEntry::id);
        }
        if (request.body().size() > MAX_TOKEN_LENGTH) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    services.tokens().verify(request.bodyText(), owner).serviceId());
        } catch (InvalidTokenException _) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<EdgeSession> session() {
        return Optional.ofNullable(session);
    }

    // ---- messages

    @Override
    public void onProbe() {
        hangUp.heard();
    }

    @Override
    public void onMessage(Message message) {
        hangUp.heard();
        EdgeSession owner = session;
        if (owner == null) {
            return;
        }
        switch (message.contentType()) {
            case EdgeContentType.DATA, EdgeContentType.TRACE_ROUTE -> toConnection(message);
            case EdgeContentType.XG_PAYLOAD, EdgeContentType.XG_ACKNOWLEDGEMENT, EdgeContentType.XG_CONTROL ->
                relays.fromSdk(message);
            case EdgeContentType.STATE_CLOSED, EdgeContentType.XG_CLOSE, EdgeContentType.CHANNEL_CLOSED ->
                message.headers()
                        .string(EdgeHeader.FORMER_CHANNEL)
                        .ifPresentOrElse(id -> toFormer(owner, id, message), () -> onClose(message));
            case EdgeContentType.CONNECT -> dials.connect(owner, message);
            case EdgeContentType.CONNECT_V2 -> dials.connectV2(owner, message);
            case EdgeContentType.BIND -> binds.bind(owner, message);
            case EdgeContentType.UNBIND -> binds.unbind(owner, message);
            case EdgeContentType.UPDATE_BIND -> binds.updateBind(owner, message);
            case EdgeContentType.HEALTH_EVENT -> binds.healthEvent(owner, message);
            case EdgeContentType.DIAL_SUCCESS -> HostDialer.acceptedTooLate(channel, message, connections::containsKey);
            case EdgeContentType.CIRCUIT_STRANDED -> new ResumeHandler(this, services).stranded(owner, message);
            case EdgeContentType.DIALER_ACCESS -> new ResumeHandler(this, services).dialerAccess(owner, message);
            case EdgeContentType.CONNECTION_LOST -> new ResumeHandler(this, services).lost(owner, message);
            case EdgeContentType.HOST_REFUSED ->
                message.headers()
                        .string(EdgeHeader.CIRCUIT_ID)
                        .filter(circuit -> hostedRelay(circuit).isPresent())
                        .ifPresent(circuit -> RefusalReporter.refusedByHost(
                                services.parts().controllers(),
                                circuit,
                                message.body().take(1024).utf8String()));
            case EdgeContentType.DIRECT_BYTES ->
                message.headers().int32(EdgeHeader.CONN_ID).ifPresent(id -> countDirect(id, message));
            case EdgeContentType.UPDATE_TOKEN -> tokens.update(owner, message);
            case EdgeContentType.POSTURE_RESPONSE -> services.access().answered(owner, message);
            case EdgeContentType.SUBSCRIBE_TO_SERVICE_UPDATES -> subscription(owner, subscription.subscribe());
            case EdgeContentType.UNSUBSCRIBE_FROM_SERVICE_UPDATES -> subscription(owner, subscription.unsubscribe());
            case EdgeContentType.RESYNC_POSTURE_STATE -> subscription(owner, subscription.resync());
            default ->
                LogLine.debug(LOG).about(this).log("{}: dropped a message of type {}", this, message.contentType());
        }
    }

    /** An SDK repeats its closes here when its other channel is silent. It can name only those of its own session. */
    private void toFormer(EdgeSession owner, String id, Message close) {
        OptionalInt connId = close.headers().int32(EdgeHeader.CONN_ID);
        for (EdgeConnection former : services.registry().of(owner.apiSessionId())) {
            Entry entry = connId.isEmpty() ? null : former.connections.get(connId.getAsInt());
            // In data mode, the close would overtake data that nobody sends again.
            if (former.channel.connectionId().equals(id) && (entry == null || entry.end instanceof SdkRelay)) {
                former.onClose(close);
                connId.ifPresent(listener -> services.terminators().abandonDials(former, listener));
            }
        }
    }

    private void countDirect(int connId, Message report) {
        Entry entry = connections.get(connId);
        SdkRelay relay = entry != null && entry.end instanceof SdkRelay open ? open : lately.get(connId);
        if (relay != null) {
            relay.countDirect(report);
        }
    }

    private void onClose(Message close) {
        switch (close.contentType()) {
            case EdgeContentType.XG_CLOSE -> relays.fromSdk(close);
            case EdgeContentType.STATE_CLOSED -> toConnection(close);
            default -> channel.close("its SDK has closed it");
        }
    }

    private void subscription(EdgeSession owner, boolean first) {
        if (first) {
            services.subscriptions().tell(new ServiceSubscriptions.Requested(channel, owner, subscription));
        }
    }

    private void toConnection(Message message) {
        OptionalInt id = message.headers().int32(EdgeHeader.CONN_ID);
        if (id.isEmpty()) {
            return;
        }
        Entry entry = connections.get(id.getAsInt());
        if (entry != null) {
            entry.end.onMessage(message);
        } else if (message.contentType() == EdgeContentType.STATE_CLOSED && binds.mayListen(id.getAsInt())) {
            services.hosted().tell(new HostedServices.ListenerClosed(this, id.getAsInt()));
        }
    }

    // ---- connections

    /** Reserves an id for a new connection. Returns false if the id is in use. */
    @Override
    public boolean reserve(int connId, SdkEnd placeholder, Grant grant) {
        if (connections.size() >= MAX_CONNECTIONS) {
            return false;
        }
        boolean taken = connections.putIfAbsent(connId, new Entry(placeholder, grant)) == null;
        if (taken) {
            services.registry().granted(this, grant);
        }
        if (taken && closed) {
            release(connId);
        }
        return taken && !closed;
    }

    /**
     * Replaces the placeholder with the connection. Returns false if the placeholder has gone; the caller must then end
     * the connection.
     */
    @Override
    public boolean occupy(int connId, SdkEnd placeholder, SdkEnd end, Grant grant) {
        if (end instanceof SdkRelay relay) {
            relays.add(relay);
        }
        Entry[] reserved = new Entry[1];
        connections.computeIfPresent(connId, (_, entry) -> {
            if (entry.end != placeholder) {
                return entry;
            }
            // Keep the placeholder's grant, because the connection is registered under it.
            reserved[0] = new Entry(end, entry.grant);
            return reserved[0];
        });
        if (reserved[0] == null || closed) {
            release(connId, end);
            return false;
        }
        return true;
    }

    /** Reserves a new id for a connection that our Dial opens. */
    @Override
    public int reserveChild(SdkEnd placeholder, Grant grant) {
        for (int i = 0; i < MAX_CONNECTIONS; i++) {
            int id = nextChild.getAndUpdate(n -> n == -1 ? FIRST_CHILD : n + 1);
            if (reserve(id, placeholder, grant)) {
                return id;
            }
        }
        throw new IllegalStateException("no free connection id");
    }

    void release(int connId) {
        gone(connections.remove(connId));
    }

    private void gone(@Nullable Entry entry) {
        if (entry != null) {
            services.registry().released(this, entry.grant);
        }
    }

    /** Frees the id if it still belongs to this connection. Returns whether it did. */
    @Override
    public boolean release(int connId, SdkEnd end) {
        if (end instanceof SdkRelay relay) {
            relays.remove(relay);
            if (relay.hasLeased()) {
                lately.put(connId, relay);
                services.parts().ends().forwarder().later(LAST_REPORT_WITHIN, () -> lately.remove(connId, relay));
            }
        }
        Entry entry = connections.get(connId);
        boolean its = entry != null && entry.end == end && connections.remove(connId, entry);
        if (its) {
            gone(entry);
        }
        return its;
    }

    // ---- rights

    /** Checks everything that {@code change} may affect, and closes connections that have lost their right. */
    public void revalidate(RouterDataModel.Change change) {
        EdgeSession owner = session;
        if (owner == null) {
            return;
        }
        if (change.touches(owner.identityId()) && !checkIdentity()) {
            return;
        }
        if (change.everything()) {
            checkTrust();
        } else {
            checkSession();
        }
        revokeLost(owner, grant -> change.touches(owner.identityId(), grant.service()), "dial access lost");
    }

    /** Closes the channel if its certificate or its session is no longer trusted, after keys have changed. */
    public void checkTrust() {
        boolean listed = session().filter(EdgeSession::listed).isPresent();
        if (services.certificates().keeps(channel.peer().certificates(), listed)) {
            checkSession();
        } else {
            close("client certificate is no longer trusted");
        }
    }

    /**
     * Closes the connections that have lost their right. Those to a host include circuits whose listener is closed,
     * which {@link HostedServices} no longer knows.
     */
    private void revokeLost(EdgeSession owner, Predicate<Grant> concerned, String dialText) {
        Predicate<Grant> lost = grant -> concerned.test(grant) && !grant.judge(services.access(), owner);
        revoke(grant -> grant.type() == PolicyType.DIAL && lost.test(grant), dialText);
        revoke(
                grant -> grant.type() == PolicyType.BIND && lost.test(grant),
                owner.kind() == EdgeSession.Kind.LEGACY ? "session ended" : "bind access lost");
    }

    /**
     * Closes connections that the device's state no longer allows. Called after the device has sent a new state or a
     * time has expired.
     */
    void checkPosture() {
        EdgeSession owner = session;
        if (owner != null) {
            revokeLost(owner, _ -> true, "dial access lost on posture update");
        }
    }

    /** Closes the connections whose grant matches {@code lost}. */
    @Override
    public void revoke(Predicate<Grant> lost, String text) {
        end(lost, SdkEnd::revoke, text);
    }

    @Override
    public void dismiss(Predicate<Grant> lost, String text) {
        end(lost, SdkEnd::dismiss, text);
    }

    private void end(Predicate<Grant> lost, BiConsumer<SdkEnd, String> how, String text) {
        List<Entry> ended = new ArrayList<>();
        connections.values().forEach(entry -> {
            if (lost.test(entry.grant)) {
                ended.add(entry);
            }
        });
        for (Entry entry : ended) {
            how.accept(entry.end, text);
            LogLine.debug(LOG).about(this).service(entry.grant.service()).log("connection revoked: {}", text);
        }
    }

    /** Closes the channel if its access token or certificate has expired or was revoked. */
    public void checkSession() {
        EdgeSession owner = session;
        if (owner == null) {
            return;
        }
        Instant now = services.parts().clock().instant();
        Optional<String> ended = owner.access()
                .flatMap(access -> access.lostAccess(services.parts().model(), now));
        if (ended.isEmpty()
                && owner.certificateEnds().filter(end -> !end.isAfter(now)).isPresent()) {
            ended = Optional.of("client certificate expired");
        }
        ended.ifPresentOrElse(
                this::close,
                () -> owner.access()
                        .flatMap(access -> access.lostKey(services.parts().model()))
                        .ifPresent(this::dismiss));
    }

    /** Closes the channel if its certificate was removed from its session. */
    public void checkCertificate(LegacyApiSession known) {
        EdgeSession owner = session;
        if (owner != null && owner.listed() && !known.fingerprints().contains(owner.fingerprint())) {
            close("client certificate no longer belongs to its API session");
        }
    }

    /** Closes the channel if its identity was disabled or deleted. Returns false then. */
    private boolean checkIdentity() {
        EdgeSession owner = session;
        if (owner == null) {
            return true;
        }
        Optional<RouterDataModel.IdentityEntry> identity =
                services.parts().model().identity(owner.identityId());
        if (identity.isEmpty() ? identitySeen : identity.get().disabled()) {
            close(identity.isEmpty() ? "identity deleted" : "identity disabled");
            return false;
        }
        identitySeen |= identity.isPresent();
        return true;
    }

    /** Closes the channel of an SDK that has lost access. Its connections do not resume. */
    public void close(String reason) {
        close(reason, () -> revoke(_ -> true, reason));
    }

    /** Closes the channel of an SDK that keeps its access. Its connections may resume at another router, or after a login. */
    public void dismiss(String reason) {
        close(reason, () -> endCircuits(reason));
    }

    private void close(String reason, Runnable endCircuits) {
        if (channel.isClosed()) {
            return;
        }
        LogLine.info(LOG).about(this).log("{} closed: {}", this, reason);
        try {
            endCircuits.run();
        } finally {
            channel.close(reason);
        }
    }

    /** The first half of {@link #dismiss}. Applications learn this sooner than the end of their channel. */
    public void endCircuits(String reason) {
        List.copyOf(connections.values()).forEach(entry -> entry.end.dismiss(reason));
    }

    /** The service sessions that its connections use. */
    Stream<Grant> serviceSessions() {
        return connections.values().stream().map(Entry::grant).filter(Grant::isOfSession);
    }

    int connectionCount() {
        return connections.size();
    }

    @Override
    public void onClosed(String reason) {
        closed = true;
        services.registry().remove(this);
        transit.close();
        services.hosted().tell(new HostedServices.ConnectionClosed(this));
        services.subscriptions().tell(new ServiceSubscriptions.Unsubscribe(channel));
        List.copyOf(connections.values()).stream()
                .map(Entry::end)
                .forEach(hangUp.explains(reason) ? SdkEnd::onHungUp : SdkEnd::onChannelClosed);
        List.copyOf(connections.keySet()).forEach(this::release);
        relays.clear();
    }

    @Override
    public void addFieldsTo(LogLine line) {
        session().ifPresent(owner -> line.identity(owner.identityId()));
    }

    @Override
    public String toString() {
        EdgeSession owner = session;
        return "edge channel " + channel.connectionId() + (owner == null ? "" : " of identity " + owner.identityId());
    }

    private record Entry(SdkEnd end, Grant grant) {}
}
