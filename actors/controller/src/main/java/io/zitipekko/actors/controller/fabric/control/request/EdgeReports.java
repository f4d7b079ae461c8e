package io.zitipekko.actors.controller.fabric.control.request;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.actors.controller.fabric.PeerView;
import io.zitipekko.actors.controller.fabric.apisession.ApiSessionPublisher;
import io.zitipekko.actors.controller.fabric.apisession.DevicePosturePublisher;
import io.zitipekko.actors.controller.fabric.control.ControlContext;
import io.zitipekko.actors.controller.fabric.control.FabricActors;
import io.zitipekko.actors.controller.fabric.datamodel.DataModelPublisher;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.controller.session.ApiSessions;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.proto.edge.ApiSessionHeartbeat;
import io.zitipekko.transport.control.proto.edge.ApiSessionRemoved;
import io.zitipekko.transport.control.proto.edge.ClientHello;
import io.zitipekko.transport.control.proto.edge.ConnectEvents;
import io.zitipekko.transport.control.proto.edge.SubscribeToDataModelRequest;
import io.zitipekko.transport.control.proto.edge.ValidateSessionsRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Handles edge routers' requests and reports: their hello, sessions in use, SDK connections, the data model
 * (protocol/03 sections 11 and 12).
 */
public final class EdgeReports implements ControlRequests.Subject {
    /** A leader brings a controller up to date within so many seconds. */
    private static final int CATCHES_UP_WITHIN = 10;

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    private final ControlContext state;
    private final PeerView others;
    private final ApiSessions sessions;
    private final FabricActors parts;
    /** The newest subscription of each router, while it waits for this controller to catch up. */
    private final Map<ConnectedRouter, DataModelPublisher.Subscribe> held = new ConcurrentHashMap<>();

    public EdgeReports(ControlContext state, ApiSessions sessions, FabricActors parts) {
        this.state = state;
        this.others = state.others();
        this.sessions = sessions;
        this.parts = parts;
    }

    @Override
    public void register(ControlRequests handlers) {
        handlers.on(ControlContentType.CLIENT_HELLO, this::clientHello)
                .on(ControlContentType.REQUEST_CLIENT_RE_SYNC, this::resync)
                .on(ControlContentType.API_SESSION_HEARTBEAT, this::heartbeat)
                .on(ControlContentType.VALIDATE_SESSIONS, this::validateSessions)
                .on(ControlContentType.CONNECT_EVENTS, this::connectEvents)
                .on(ControlContentType.SUBSCRIBE_TO_DATA_MODEL, this::subscribe);
    }

    private void clientHello(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        ClientHello hello = ClientHello.parseFrom(message.bodyBytes());
        if (!state.hasEdge(router.id())) {
            return;
        }
        parts.apiSessions().tell(new ApiSessionPublisher.HelloAnswered(router, hello));
        parts.postures().tell(new DevicePosturePublisher.Connected(router));
        parts.dataModel().tell(new DataModelPublisher.SendPublicKeys(router));
    }

    private void resync(ConnectedRouter router, Message message) {
        if (state.hasEdge(router.id())) {
            parts.apiSessions().tell(new ApiSessionPublisher.Resync(router));
            parts.postures().tell(new DevicePosturePublisher.Connected(router));
        }
    }

    private void heartbeat(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        Set<String> unknown = sessions.heartbeat(
                ApiSessionHeartbeat.parseFrom(message.bodyBytes()).getTokensList());
        if (!unknown.isEmpty()) {
            others.whenSure(() -> {
                Set<String> gone = others.present() ? sessions.heartbeat(unknown) : unknown;
                if (!gone.isEmpty()) {
                    router.send(
                            Lane.DEFAULT,
                            ControlContentType.API_SESSION_REMOVED,
                            ApiSessionRemoved.newBuilder().addAllTokens(gone).build());
                }
            });
        }
    }

    private void validateSessions(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        List<String> tokens =
                ValidateSessionsRequest.parseFrom(message.bodyBytes()).getSessionTokensList();
        others.whenSure(() -> parts.apiSessions().tell(new ApiSessionPublisher.ValidateSessions(router, tokens)));
    }

    private void connectEvents(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        parts.identities()
                .connectionsReported(
                        router.id(), router.noticesSilence(), ConnectEvents.parseFrom(message.bodyBytes()));
        if (state.routers().get(router.id()).isEmpty()) {
            // The report has waited here while the router's channel closed.
            parts.identities().routerGone(router.id());
        }
    }

    private void subscribe(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        SubscribeToDataModelRequest request = SubscribeToDataModelRequest.parseFrom(message.bodyBytes());
        DataModelPublisher.Subscribe wanted = new DataModelPublisher.Subscribe(
                router,
                request.getSubscriptionId(),
                request.getCurrentIndex(),
                request.getTimelineId(),
                request.getRenew(),
                Integer.toUnsignedLong(request.getSubscriptionDurationSeconds()),
                message.headers().bool(ControlHeader.DATA_MODEL_IN_PARTS));
        // A repeated request must not start a second wait.
        if (!wanted.equals(held.put(router, wanted))) {
            subscribe(wanted, CATCHES_UP_WITHIN);
        }
    }

    /**
     * A router that has followed another controller may be ahead of this one. With an older model it would forget
     * revocations, so it keeps its own until this controller has caught up. If that does not happen although there is a
     * leader, the model was restored from a backup. A disabled router has a model, too, but does not tell its index.
     */
    private void subscribe(DataModelPublisher.Subscribe wanted, int retries) {
        boolean ahead = others.present()
                && Long.compareUnsigned(
                                wanted.currentIndex(), state.model().view().index())
                        > 0;
        boolean mayBeAhead =
                wanted.currentIndex() == 0 && !wanted.timelineId().isEmpty() && others.present() && !others.upToDate();
        if ((ahead || mayBeAhead)
                && retries > 0
                && !wanted.router().isClosed()
                && wanted.equals(held.get(wanted.router()))) {
            state.timers().once(RETRY_PAUSE, () -> subscribe(wanted, others.upToDate() ? retries - 1 : retries));
        } else if (held.remove(wanted.router(), wanted)) {
            parts.dataModel().tell(wanted);
        }
    }
}
