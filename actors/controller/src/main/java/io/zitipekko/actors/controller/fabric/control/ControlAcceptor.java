package io.zitipekko.actors.controller.fabric.control;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.actors.controller.event.access.AccessRefused;
import io.zitipekko.actors.controller.fabric.control.request.RouterRequests;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelAcceptor;
import io.zitipekko.transport.channel.ChannelHandler;
import io.zitipekko.transport.channel.ChannelKind;
import io.zitipekko.transport.channel.ChannelListener;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.hello.Hello;
import io.zitipekko.transport.channel.hello.HelloAnswer;
import io.zitipekko.transport.channel.message.Capabilities;
import io.zitipekko.transport.channel.message.ChannelHeaders;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.channel.message.VersionInfo;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.proto.CtrlChanListeners;
import io.zitipekko.transport.control.proto.Listeners;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.trust.LeafVerifier;
import io.zitipekko.transport.identity.trust.PeerIdentity;
import io.zitipekko.transport.identity.trust.UntrustedPeerException;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.tls.SameProcess;
import io.zitipekko.transport.tls.TlsPeer;
import io.zitipekko.transport.tls.listener.ClientAuth;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Decides which routers may have a control channel (protocol/03 sections 6.2 and 16). Checks each underlay completely:
 * its leaf needs a path to a trusted authority and the fingerprint that the named router has enrolled. The router must
 * be enabled and not connected yet. A router that does not know of its {@link RevokedRouters dismissal} learns it on a
 * channel that serves for nothing else. The type in the hello makes no difference. Only connections of a controllers' mesh
 * are refused, because this class does not serve them.
 */
public final class ControlAcceptor implements ChannelAcceptor {
    private static final String MESH_TYPE = "ctrl.mesh";

    private final ControlContext state;
    private final ActorRef<Routers.Command> routers;
    private final TrustAnchors anchors;

    public ControlAcceptor(ControlContext state, ActorRef<Routers.Command> routers) {
        this.state = state;
        this.routers = routers;
        this.anchors = TrustAnchors.of(state.settings().trust().caBundle());
    }

    /**
     * The control protocol of a TLS listener, alone on its port or together with HTTP.
     * The handshake requires a certificate, but only the hello shows which router it must belong to. So this acceptor
     * checks it then.
     */
    public TlsServerProtocol protocol(ClassicActorSystemProvider system) {
        ControllerSettings settings = state.settings();
        ChannelListener listener =
                ChannelListener.create(system, ChannelKind.CONTROL, settings.controlChannels(), settings::nodeId, this);
        return new TlsServerProtocol(
                Set.of(ChannelKind.CONTROL.alpn()),
                settings.identity(),
                ClientAuth.REQUIRE,
                TlsServerProtocol::admitEveryone,
                peer -> SameProcess.accepting(peer, listener.handle(peer)));
    }

    private static Headers.Builder resultHeaders(ControllerSettings settings) {
        byte[] apis = apiAddresses(settings).getBytes(java.nio.charset.StandardCharsets.UTF_8);
        return Headers.builder()
                .string(ChannelHeaders.HELLO_VERSION, settings.version().toString())
                .mask(Capabilities.HEADER, Capabilities.CONTROLLER_2_1)
                .mask(Capabilities.LEGACY_HEADER, Capabilities.CONTROLLER_2_1)
                .bool(ControlHeader.BINDS_WITHOUT_SESSION, true)
                .bytes(ControlHeader.API_ADDRESSES, apis)
                .bytes(ControlHeader.LEGACY_API_ADDRESSES, apis);
    }

    /** The headers of this controller. One of several also names its address and the cluster. */
    private Headers resultHeaders() {
        Headers.Builder headers = resultHeaders(state.settings());
        ControllerList.clusterId(state).ifPresent(cluster -> {
            String address = state.settings().control().advertise().toString();
            headers.string(ControlHeader.PEER_ADDR, address)
                    .string(ControlHeader.LEGACY_PEER_ADDR, address)
                    .string(ControlHeader.CLUSTER_ID, cluster)
                    .string(ControlHeader.LEGACY_CLUSTER_ID, cluster);
        });
        return headers.build();
    }

    private static String apiAddresses(ControllerSettings settings) {
        com.fasterxml.jackson.databind.node.ObjectNode json =
                com.fasterxml.jackson.databind.node.JsonNodeFactory.instance.objectNode();
        settings.edgeApi().apiAddresses().forEach((binding, addresses) -> {
            com.fasterxml.jackson.databind.node.ArrayNode list = json.putArray(binding);
            addresses.forEach(a -> list.addObject().put("url", a.url()).put("version", a.version()));
        });
        return json.toString();
    }

    @Override
    public CompletionStage<HelloAnswer> onHello(Hello hello, TlsPeer peer) {
        HelloAnswer answer;
        try {
            answer = check(hello, peer);
        } catch (UntrustedPeerException e) {
            answer = new HelloAnswer.Drop("certificate not trusted: " + e.getMessage());
        }
        return CompletableFuture.completedFuture(
                switch (answer) {
                    case HelloAnswer.Accept accept -> accept;
                    // The channel's listener logs it.
                    case HelloAnswer.Drop drop -> new HelloAnswer.Drop(published(hello, peer, drop.reason()));
                    case HelloAnswer.Reject reject -> new HelloAnswer.Reject(published(hello, peer, reject.text()));
                });
    }

    /** @return the reason, after the router that the peer claims to be */
    private String published(Hello hello, TlsPeer peer, String reason) {
        String claimed = hello.token().length() > EntityId.MAX_LENGTH ? "(too long)" : hello.token();
        state.events()
                .publish(new AccessRefused(
                        state.now(),
                        AccessRefused.RequestKind.CONTROL,
                        "router " + claimed,
                        peer.remoteAddress(),
                        "control connection",
                        reason));
        return "router '" + claimed + "': " + reason;
    }

    private HelloAnswer check(Hello hello, TlsPeer peer) throws UntrustedPeerException {
        Headers headers = hello.headers();
        if (headers.string(ChannelHeaders.TYPE).filter(MESH_TYPE::equals).isPresent()) {
            return new HelloAnswer.Drop("channel type " + MESH_TYPE + " is not supported");
        }
        PeerIdentity identity = LeafVerifier.verify(peer.certificates(), anchors, state.now());
        if (!EntityId.isPossible(hello.token())) {
            return new HelloAnswer.Drop("missing or invalid router id");
        }
        RouterId id = new RouterId(hello.token());
        // The anchors themselves ignore the retirements, so that a deleted router can still learn of its dismissal.
        Optional<String> refusal = refusal(id, identity)
                .or(() -> anchors.with(state.settings().retirements())
                        .retiredIn(peer.certificates().chain()));
        if (opensChannel(headers)
                && state.routers()
                        .connectedWithin(id, state.settings().network().routerConnectChurnLimit(), state.now())) {
            return new HelloAnswer.Drop(refusal.or(() -> state.routers().get(id).map(ControlAcceptor::secondConnection))
                    .orElse("the router reconnected too quickly"));
        }
        if (refusal.isPresent()) {
            return opensChannel(headers)
                            && state.routers()
                                    .revoked()
                                    .isDue(
                                            id,
                                            identity.fingerprint(),
                                            state.model().view(),
                                            state.now())
                    ? new HelloAnswer.Accept("dismissed " + identity.fingerprint(), resultHeaders())
                    : refuse(id, identity, headers, refusal.get());
        }
        Optional<String> tooOld = headers.string(ChannelHeaders.HELLO_VERSION).flatMap(VersionInfo::tooOld);
        state.routers().noteRelease(id, tooOld);
        if (tooOld.isPresent()) {
            return new HelloAnswer.Reject("it " + tooOld.get());
        }
        // Each underlay proves the certificate that the router enrolled last, so the id is enough. After a renewal, the
        // old and the new certificate belong to the same router.
        return new HelloAnswer.Accept(id.value(), resultHeaders());
    }

    /**
     * Our routers log the reason, and wait longer. Only the holder of a certificate for that id is told, and a disabled router knows it from its
     * dismissal. OpenZiti's routers expect a close.
     */
    private HelloAnswer refuse(RouterId id, PeerIdentity identity, Headers hello, String reason) {
        Optional<EdgeRouter> known = record(id);
        if (hello.string(ChannelHeaders.HELLO_VERSION)
                        .filter(VersionInfo::isOwn)
                        .isEmpty()
                || !CertificateNames.commonName(identity.leaf()).equals(id.value())
                || known.filter(router -> identity.fingerprint().equals(router.fingerprint()))
                        .isPresent()) {
            return new HelloAnswer.Drop(reason);
        }
        return new HelloAnswer.Reject(
                reason + (known.isEmpty() ? ", so it was probably deleted" : "")
                        + ". To enroll it again, run 'ziti-pekko router enroll CONFIG --jwt FILE' with a new token or its fleet's, and restart it");
    }

    /** A router that has lost its channel also comes here, if it noticed that before the controller did. */
    private static String secondConnection(ConnectedRouter first) {
        return "it is already connected from " + first.remoteAddress()
                + ". If this repeats, two routers share one identity: stop one, and enroll it as a new router";
    }

    private Optional<EdgeRouter> record(RouterId id) {
        return state.model().view().get(EdgeRouters.TYPE, id);
    }

    /** The reason why the holder of this certificate may not connect as this router. */
    private Optional<String> refusal(RouterId id, PeerIdentity identity) {
        Optional<EdgeRouter> router = record(id);
        if (router.isEmpty()) {
            return Optional.of("no such router");
        }
        if (router.get().fingerprint() == null) {
            return Optional.of("the router is not enrolled");
        }
        if (!identity.fingerprint().equals(router.get().fingerprint())) {
            return Optional.of("its certificate " + identity.fingerprint() + " is not the enrolled one");
        }
        return router.get().disabled() ? Optional.of("the router is disabled") : Optional.empty();
    }

    private static boolean opensChannel(Headers headers) {
        return !headers.bool(ChannelHeaders.IS_GROUPED) || headers.bool(ChannelHeaders.IS_FIRST_GROUP_CONNECTION);
    }

    @Override
    public ChannelHandler onChannel(Channel channel, Hello hello) {
        Optional<VersionInfo> version = version(hello.headers());
        if (version.isEmpty()) {
            channel.close("hello has no readable version (header " + ChannelHeaders.HELLO_VERSION + ")");
            return new Refused();
        }
        ConnectedRouter router;
        try {
            PeerIdentity identity = LeafVerifier.verify(channel.peer().certificates(), anchors, state.now());
            router = new ConnectedRouter(channel, identity, status(channel, hello, version.get()));
        } catch (UntrustedPeerException | InvalidProtocolBufferException e) {
            channel.close("invalid hello: " + Cause.text(e));
            return new Refused();
        }
        Optional<String> refusal = refusal(router.id(), router.peer());
        if (refusal.isPresent()) {
            state.routers().revoked().add(router.id(), router.peer().fingerprint(), state.now());
            new Exclusions(state.model(), state.timers())
                    .tell(router, router.peer().fingerprint(), refusal.get());
            return new Refused();
        }

        Optional<ConnectedRouter> older = state.routers().register(router);
        if (older.isPresent()) {
            // Close both. The router dials again and finds no other channel (protocol/03 section 6.2).
            LogLine.warn(Routers.LOG)
                    .router(router.id())
                    .log(
                            "{} is connecting from {}, but {}",
                            router,
                            router.remoteAddress(),
                            secondConnection(older.get()));
            older.get().close("the router connected a second time");
            channel.close("the router is still connected");
            return new Refused();
        }
        RouterChannelHandler handler = new RouterChannelHandler(router, reason -> {
            // Do this here and not in the actor, because the router may reconnect immediately.
            state.routers().unregister(router);
            routers.tell(new Routers.Closed(router, reason));
        });
        channel.pauseReading();
        routers.tell(new Routers.Opened(router, channel, handler));
        return handler;
    }

    private static Optional<VersionInfo> version(Headers headers) {
        try {
            Optional<VersionInfo> version =
                    headers.string(ChannelHeaders.HELLO_VERSION).map(VersionInfo::parse);
            version.ifPresent(v -> v.isAtLeast("1.0.0"));
            return version;
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private RouterStatus status(Channel channel, Hello hello, VersionInfo version)
            throws InvalidProtocolBufferException {
        Headers headers = hello.headers();
        BigInteger capabilities = Capabilities.announcedBy(headers);
        // Old routers use this id for something else on grouped channels. Only the capability mask shows the
        // difference.
        int listenersId = capabilities.testBit(Capabilities.ROUTER_MULTI_CHANNEL) ? ControlHeader.LISTENERS : 10;
        List<RouterStatus.LinkListener> listeners = List.of();
        Optional<byte[]> raw = headers.bytes(listenersId);
        if (raw.isPresent()) {
            listeners = RouterRequests.listeners(Listeners.parseFrom(raw.get()));
        }
        Map<String, List<String>> ctrlListeners = new HashMap<>();
        Optional<byte[]> rawCtrl = headers.bytes(ControlHeader.CTRL_CHAN_LISTENERS);
        if (rawCtrl.isPresent()) {
            CtrlChanListeners.parseFrom(rawCtrl.get())
                    .getListenersList()
                    .forEach(l -> ctrlListeners.put(l.getAddress(), List.copyOf(l.getGroupsList())));
        }
        return new RouterStatus(
                new RouterId(hello.token()),
                state.now(),
                channel.peer().remote(),
                version,
                capabilities,
                listeners,
                ctrlListeners,
                "",
                Map.of(),
                RouterStatus.SyncStatus.NEW,
                List.of());
    }

    /** The handler of a channel that was closed right after it opened. */
    private static final class Refused implements ChannelHandler {
        @Override
        public void onMessage(Message message) {
            // Ignore messages from such a peer.
        }

        @Override
        public void onClosed(String reason) {
            Routers.LOG.info("control channel closed after its hello: {}", reason);
        }
    }
}
