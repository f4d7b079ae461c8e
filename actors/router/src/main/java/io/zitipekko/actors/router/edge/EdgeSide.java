package io.zitipekko.actors.router.edge;

import static java.util.Objects.requireNonNull;

import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.posture.DeviceReport;
import io.zitipekko.actors.router.ControllerClient;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.RefusalReporter;
import io.zitipekko.actors.router.Registration;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.actors.router.dial.EgressDialer;
import io.zitipekko.actors.router.edge.access.AccessGuard;
import io.zitipekko.actors.router.edge.access.SdkCertificates;
import io.zitipekko.actors.router.edge.access.SessionEvents;
import io.zitipekko.actors.router.edge.host.HostDialer;
import io.zitipekko.actors.router.edge.host.HostedServices;
import io.zitipekko.actors.router.edge.host.HostedTerminator;
import io.zitipekko.actors.router.edge.host.TerminatorTable;
import io.zitipekko.actors.router.edge.posture.PosturedAccess;
import io.zitipekko.actors.router.edge.session.AccessTokens;
import io.zitipekko.actors.router.edge.session.ApiSessionTable;
import io.zitipekko.actors.router.edge.session.EdgeSession;
import io.zitipekko.actors.router.edge.session.Grant;
import io.zitipekko.actors.router.edge.session.LegacyApiSession;
import io.zitipekko.actors.router.edge.session.RemovedSessions;
import io.zitipekko.actors.router.edge.session.SessionTokens;
import io.zitipekko.actors.router.edge.subscription.ServiceSubscriptions;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelAcceptor;
import io.zitipekko.transport.channel.ChannelKind;
import io.zitipekko.transport.channel.ChannelListener;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.DevicePosture;
import io.zitipekko.transport.direct.search.ObservedAddress;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.ssh.SshVersion;
import io.zitipekko.transport.tls.TlsPeer;
import io.zitipekko.transport.tls.listener.ClientAuth;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import io.zitipekko.transport.tls.listener.WebSocketProtocol;
import io.zitipekko.transport.tls.stage.NegotiatedTls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The router's side for SDKs: channels, dials and hosting. The router's guardian starts it and is the parent of its
 * actors. The guardian also opens the sockets, and {@link #protocol} handles their connections.
 */
public final class EdgeSide implements AutoCloseable {
    /** For so long after the start, SDKs wait for the data model. They would back off from a refusal, which later says why. */
    private static final Duration MODEL_ARRIVES = Duration.ofSeconds(15);

    private static final Duration RESPONSE_TIME = Duration.ofSeconds(2);
    private static final int MAX_ASKED = 32;

    /** SDKs also answer the inspection of a connection that they do not have. */
    static final Message PROBE = Message.of(
            EdgeContentType.CONN_INSPECT_REQUEST,
            Headers.builder().int32(EdgeHeader.CONN_ID, 0).build(),
            "");

    private final EdgeServices services;
    private final ActorRef<AccessGuard.Command> guard;
    private final List<Registration> registrations;

    private EdgeSide(EdgeServices services, ActorRef<AccessGuard.Command> guard, List<Registration> registrations) {
        this.services = services;
        this.guard = guard;
        this.registrations = registrations;
    }

    /** Starts the actors as children of {@code parent}, and follows the model, the sessions and the controllers. */
    public static EdgeSide start(ActorContext<?> parent, EdgeParts parts) {
        TerminatorTable terminators = new TerminatorTable();
        AtomicReference<ActorRef<ConnectReporter.Command>> reports = new AtomicReference<>();
        AtomicReference<ActorRef<AccessGuard.Command>> guards = new AtomicReference<>();
        EdgeRegistry registry =
                new EdgeRegistry(connection -> connection.session().ifPresent(session -> {
                    // Both actors start before the first listener opens.
                    requireNonNull(guards.get()).tell(new AccessGuard.ConnectionChanged(connection));
                    requireNonNull(reports.get()).tell(new ConnectReporter.Changed(session.identityId()));
                }));
        ActorRef<ConnectReporter.Command> reporter = parent.spawn(
                Behaviors.supervise(ConnectReporter.create(parts, registry)).onFailure(SupervisorStrategy.restart()),
                "connect-reporter");
        reports.set(reporter);
        RemovedSessions removed = new RemovedSessions(parts.clock());
        PosturedAccess access = new PosturedAccess(parts.model(), parts.clock());
        ActorRef<HostedServices.Command> hosted = parent.spawn(
                HostedServices.create(parts.controllers(), access, parts.model(), parts.clock(), terminators),
                "hosted-services");
        ActorRef<ServiceSubscriptions.Command> subscriptions =
                parent.spawn(ServiceSubscriptions.create(parts.model(), access), "service-subscriptions");
        ActorRef<AccessGuard.Command> guard =
                parent.spawn(AccessGuard.create(registry, removed, hosted, subscriptions, parts), "access-guard");
        guards.set(guard);
        // The sessions whose last message still waits. So devices that report very often do not fill the mailboxes.
        Set<ApiSessionId> toHosted = ConcurrentHashMap.newKeySet();
        Set<ApiSessionId> toSubscriptions = ConcurrentHashMap.newKeySet();
        access.guard(
                parent,
                parts.ends().timer(),
                session -> {
                    registry.of(session).forEach(EdgeConnection::checkPosture);
                    if (toHosted.add(session)) {
                        hosted.tell(new HostedServices.PostureChanged(session, toHosted));
                    }
                    if (toSubscriptions.add(session)) {
                        subscriptions.tell(new ServiceSubscriptions.PostureChanged(session, toSubscriptions));
                    }
                },
                session -> !registry.of(session).isEmpty());
        // The parent must notice if the guard or the table of terminators fails.
        parent.watch(hosted);
        parent.watch(guard);
        Runnable hint = () -> registry.all().forEach(connection -> ControllerHint.send(connection.channel(), parts));
        List<Registration> registrations = List.of(
                parts.retirements().onChange(() -> {
                    guard.tell(new AccessGuard.Retired());
                    hint.run();
                })::run,
                parts.model().onChange(change -> guard.tell(new AccessGuard.ModelChanged(change))),
                parts.apiSessions().listen(new ApiSessionTable.Listener() {
                    @Override
                    public void onRemoved(LegacyApiSession session) {
                        guard.tell(new AccessGuard.ApiSessionRemoved(session));
                    }

                    @Override
                    public void onChanged(LegacyApiSession session) {
                        guard.tell(new AccessGuard.ApiSessionChanged(session));
                    }
                }),
                parts.controllers().onChange(new ControllerClient.Listener() {
                    @Override
                    public void onConnected(ControllerId controller) {
                        hosted.tell(new HostedServices.ControllerConnected(controller));
                        reporter.tell(new ConnectReporter.ControllerConnected(controller));
                    }

                    @Override
                    public void onMembersChanged() {
                        hint.run();
                    }
                }));
        EdgeServices services = new EdgeServices(
                parts,
                registry,
                access,
                new SdkCertificates(parts.model()::clientAnchors, parts.identity(), parts.clock()),
                new AccessTokens(parts.model(), parts.clock()),
                new SessionTokens(parts.model(), parts.clock()),
                removed,
                terminators,
                hosted,
                subscriptions);
        return new EdgeSide(services, guard, registrations);
    }

    /** Handles SDKs' connections to this listener. */
    public TlsServerProtocol protocol(ClassicActorSystemProvider system, RouterSettings.EdgeListener listener) {
        EdgeParts parts = services.parts();
        ChannelListener channels = ChannelListener.create(
                system,
                ChannelKind.EDGE,
                listener.options(),
                () -> parts.identity().get().token(),
                acceptor(listener),
                parts.ends().memory().shared());
        TlsServerProtocol protocol = new TlsServerProtocol(
                Set.of(ChannelKind.EDGE.alpn(), ObservedAddress.ALPN, TlsServerProtocol.NO_ALPN),
                parts.identity(),
                ClientAuth.REQUIRE,
                services.certificates()::admitsNew,
                peer -> peer.alpn().equals(ObservedAddress.ALPN)
                        ? ObservedAddress.answer(peer)
                        : listener.browsers().isPresent() ? channels.handleBrowser(peer) : channels.handle(peer));
        long started = System.nanoTime();
        return listener.browsers()
                .map(browsers -> WebSocketProtocol.around(protocol, browsers.identity(), browsers.options()))
                .orElse(protocol)
                .readyWhen(() -> parts.model().isLoaded() || System.nanoTime() - started > MODEL_ARRIVES.toNanos());
    }

    ChannelAcceptor acceptor(RouterSettings.EdgeListener listener) {
        return new EdgeAcceptor(services, listener);
    }

    /** Passes a controller's digest of the SSH machines on to our SDKs. */
    public void onSshDigest(Message message) {
        services.subscriptions()
                .tell(new ServiceSubscriptions.SshChanged(new SshVersion(
                        message.body().take(SshVersion.MAX_DIGEST_LENGTH).utf8String(),
                        message.headers().uint64(ControlHeader.DATA_MODEL_INDEX).orElse(0))));
    }

    /** Dials services that SDKs host at this router. */
    public EgressDialer hostDialer() {
        return new HostDialer(
                services.parts().ends(),
                services.terminators(),
                services.parts().clock());
    }

    /** Receives the control connections' messages about sessions. */
    public SessionEvents sessionEvents() {
        return new SessionEvents() {
            @Override
            public void onServiceSessionsRemoved(Collection<String> tokens, Collection<String> ids) {
                guard.tell(new AccessGuard.ServiceSessionsRemoved(List.copyOf(tokens), List.copyOf(ids)));
            }

            @Override
            public void onDevicePosture(DevicePosture posture) {
                services.access().reported(posture);
            }

            @Override
            public Collection<String> liveApiSessionTokens() {
                return services.registry().all().stream()
                        .flatMap(connection -> connection.session().stream())
                        .filter(session -> session.kind() == EdgeSession.Kind.LEGACY)
                        .map(EdgeSession::token)
                        .distinct()
                        .toList();
            }

            @Override
            public Collection<String> liveServiceSessionTokens() {
                return serviceSessions(_ -> true).map(Grant::token).collect(Collectors.toSet());
            }

            @Override
            public Collection<String> storedServiceSessionIds() {
                return serviceSessions(owner -> owner.kind() == EdgeSession.Kind.LEGACY)
                        .map(grant -> grant.session().value())
                        .collect(Collectors.toSet());
            }

            @Override
            public void onTerminatorCreated(Message answer) {
                services.hosted().tell(new HostedServices.CreateAnswered(answer));
            }
        };
    }

    /** The service sessions in use by connections and listeners of these owners. */
    private Stream<Grant> serviceSessions(Predicate<EdgeSession> owner) {
        return Stream.concat(
                services.registry().all().stream()
                        .filter(connection -> connection.session().filter(owner).isPresent())
                        .flatMap(EdgeConnection::serviceSessions),
                services.terminators().all().stream()
                        .filter(terminator -> owner.test(terminator.owner()))
                        .map(HostedTerminator::grant));
    }

    /** The SDKs' channels. */
    public Collection<EdgeConnection> channels() {
        return services.registry().all();
    }

    /** The channels of one identity. */
    public Collection<EdgeConnection> channels(IdentityId identity) {
        return services.registry().of(identity);
    }

    /** Numbers of channels and of refused requests since the start, by the names of their measurements. */
    public Map<String, LongSupplier> totals() {
        Map<String, LongSupplier> totals = new HashMap<>(services.registry().totals());
        RefusalReporter refusals = services.parts().refusals();
        totals.put("edge.dial.failures", () -> refusals.count(RefusalReporter.RequestKind.DIAL));
        totals.put("edge.bind.failures", () -> refusals.count(RefusalReporter.RequestKind.BIND));
        return totals;
    }

    /** Number of open channels. */
    public int channelCount() {
        return services.registry().size();
    }

    /** Number of connections, including those that are not open yet. */
    public int connectionCount() {
        return services.registry().all().stream()
                .mapToInt(EdgeConnection::connectionCount)
                .sum();
    }

    /** The terminators that SDKs host here. */
    public Collection<HostedTerminator> terminators() {
        return services.terminators().all();
    }

    /** Whether a controller has the terminator, as far as this router knows. */
    public boolean isEstablished(HostedTerminator terminator) {
        return services.terminators().isEstablished(terminator.id());
    }

    /** The connected identities with the peers of their channels. */
    public Map<IdentityId, List<TlsPeer>> connectedIdentities() {
        Map<IdentityId, List<TlsPeer>> found = new HashMap<>();
        services.registry()
                .all()
                .forEach(connection -> connection
                        .session()
                        .ifPresent(session -> found.computeIfAbsent(session.identityId(), _ -> new ArrayList<>())
                                .add(connection.channel().peer())));
        return found;
    }

    /** The version and group of each channel. */
    public Stream<NegotiatedTls> tls() {
        return tls(channels());
    }

    /** @param identity an id as a controller has sent it */
    public Stream<NegotiatedTls> tlsOf(String identity) {
        return tls(EntityId.isPossible(identity) ? services.registry().of(new IdentityId(identity)) : List.of());
    }

    /** Whether an SDK of this identity responds in time. A connection stays open for minutes after its network is gone. */
    public CompletionStage<Boolean> responds(String identity) {
        CompletableFuture<Boolean> responded = new CompletableFuture<>();
        List<EdgeConnection> sdks = channelsOf(identity);
        sdks.forEach(
                sdk -> sdk.channel().request(Lane.HIGH, PROBE, RESPONSE_TIME).thenRun(() -> responded.complete(true)));
        return responded.completeOnTimeout(false, sdks.isEmpty() ? 0 : RESPONSE_TIME.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** As many of an identity's channels as may be asked at once. */
    public List<EdgeConnection> channelsOf(String identity) {
        return EntityId.isPossible(identity)
                ? services.registry().of(new IdentityId(identity)).stream()
                        .limit(MAX_ASKED)
                        .toList()
                : List.of();
    }

    private static Stream<NegotiatedTls> tls(Collection<EdgeConnection> channels) {
        return channels.stream().map(connection -> connection.channel().peer().tls());
    }

    /** Number of terminators that SDKs host here. */
    public int terminatorCount() {
        return services.terminators().size();
    }

    /** Refuses new channels from now on, and asks our SDKs to use another router. May be repeated. */
    public void drain() {
        services.registry().drains = true;
        Message notice = Message.of(EdgeContentType.DRAINING, Headers.EMPTY, "");
        channels().stream()
                .map(EdgeConnection::channel)
                .filter(EdgeSide::canMove)
                .forEach(channel -> channel.offer(Lane.HIGH, notice));
    }

    /** Whether an SDK hosts here that {@link #drain} makes bind elsewhere. */
    public boolean hasMovableHosts() {
        return terminators().stream()
                .anyMatch(terminator -> canMove(terminator.connection().channel()));
    }

    static boolean canMove(Channel sdk) {
        return sdk.handshake().headers().bool(EdgeHeader.CHANGES_CHANNELS);
    }

    /** Closes all channels and removes the listeners. The actors stop with their parent. */
    @Override
    public void close() {
        registrations.forEach(Registration::close);
        // Without a close for each connection, which an application could take for the end of its data.
        services.registry().all().forEach(connection -> connection.channel().close("router is stopping"));
    }

    /** @param asked the id of an identity, and optionally a space and the id of one API session */
    public List<DeviceReport> devices(String asked) {
        String[] ids = asked.split(" ", 2);
        return !EntityId.isPossible(ids[0])
                ? List.of()
                : services.access()
                        .reports(
                                new IdentityId(ids[0]),
                                session -> ids.length == 1 || session.value().equals(ids[1]),
                                channels().stream().flatMap(channel -> channel.session().stream()));
    }
}
