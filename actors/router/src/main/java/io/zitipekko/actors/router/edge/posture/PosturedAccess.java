package io.zitipekko.actors.router.edge.posture;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.posture.DeviceReport;
import io.zitipekko.actors.model.posture.PostureRule;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.actors.router.datamodel.RouterDataModel.Access;
import io.zitipekko.actors.router.datamodel.RouterDataModel.Posture;
import io.zitipekko.actors.router.edge.session.EdgeSession;
import io.zitipekko.actors.router.edge.session.ServiceAccess;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.DevicePosture;
import io.zitipekko.transport.edge.proto.PostureResponses;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.xgress.end.CircuitTimer;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the service policies. For sessions with an access token it also applies the posture checks. For legacy sessions the controller checks the
 * posture and ends their service sessions. Thread-safe.
 */
public final class PosturedAccess implements ServiceAccess {
    private static final Logger LOG = LoggerFactory.getLogger(PosturedAccess.class);

    private static final Duration WARN_EVERY = Duration.ofMinutes(1);

    private final RouterDataModel model;
    private final Clock clock;
    private final DevicePostures devices;
    private final LogOnce warning;

    private final AtomicReference<ActorRef<PostureGuard.Command>> guard = new AtomicReference<>();

    public PosturedAccess(RouterDataModel model, Clock clock) {
        this.model = model;
        this.clock = clock;
        this.warning = LogOnce.every(WARN_EVERY, clock);
        this.devices = new DevicePostures(new TotpTokens(model, clock), clock);
    }

    /**
     * Starts the {@link PostureGuard} as a child of {@code parent}, which watches it.
     *
     * @param recheck checks all open connections of a session again; must not block
     * @param connected whether a session has a channel
     */
    public void guard(
            ActorContext<?> parent,
            CircuitTimer timer,
            Consumer<ApiSessionId> recheck,
            Predicate<ApiSessionId> connected) {
        ActorRef<PostureGuard.Command> started =
                parent.spawn(PostureGuard.create(clock, timer, recheck, devices, connected), "posture-guard");
        parent.watch(started);
        guard.set(started);
    }

    @Override
    public Access of(EdgeSession session, ServiceId service, PolicyType type) {
        if (session.kind() == EdgeSession.Kind.LEGACY) {
            return model.access(session.identityId(), service, type, null);
        }
        Access access = model.access(session.identityId(), service, type, posture(session));
        if (access instanceof Access.Granted granted && !granted.until().equals(PostureRule.FOR_EVER)) {
            tell(new PostureGuard.EndsAt(session.apiSessionId(), granted.until()));
        }
        return access;
    }

    /** The present state of the session's device. */
    public Posture posture(EdgeSession session) {
        return new Posture(devices.device(session), clock.instant());
    }

    /**
     * What this router knows of an identity's devices: the connected ones, then the others, the latest first.
     *
     * @param connected the sessions with a channel
     */
    public List<DeviceReport> reports(
            IdentityId identity, Predicate<ApiSessionId> wanted, Stream<EdgeSession> connected) {
        Stream<DeviceReport> present = connected
                .filter(session -> session.kind() == EdgeSession.Kind.OIDC
                        && session.identityId().equals(identity)
                        && wanted.test(session.apiSessionId()))
                .map(session -> new DeviceReport(true, devices.device(session)))
                .distinct();
        return Stream.concat(
                        present,
                        devices.remembered(identity, wanted)
                                .limit(DeviceReport.MAX_COUNT)
                                .map(state -> new DeviceReport(false, state)))
                .limit(DeviceReport.MAX_COUNT)
                .toList();
    }

    private void tell(PostureGuard.Command command) {
        // The guard starts before the first SDK can connect.
        Objects.requireNonNull(guard.get(), "guard").tell(command);
    }

    /** Handles a PostureResponse (message 10800), which gets no reply (protocol/02 section 14.1). */
    public void answered(EdgeSession session, Message message) {
        if (session.kind() == EdgeSession.Kind.LEGACY) {
            return;
        }
        try {
            changed(
                    session.apiSessionId(),
                    session.identityId(),
                    devices.answered(session, PostureResponses.parseFrom(message.bodyBytes())));
        } catch (InvalidProtocolBufferException e) {
            LogLine.debug(LOG)
                    .identity(session.identityId())
                    .log("{}: dropped a posture response that cannot be read: {}", session, e.getMessage());
        }
    }

    /**
     * Takes the state of a device from a controller.
     *
     * @throws IllegalArgumentException when an id is malformed
     */
    public void reported(DevicePosture posture) {
        ApiSessionId session = new ApiSessionId(posture.apiSessionId());
        IdentityId identity = new IdentityId(posture.identityId());
        changed(session, identity, devices.reported(session, identity, posture.state()));
    }

    private void changed(ApiSessionId session, IdentityId identity, DevicePostures.Outcome outcome) {
        if (outcome != DevicePostures.Outcome.KNOWN) {
            LogLine.debug(LOG).identity(identity).log("API session {}: its device reported a new state", session);
            if (devices.mustCheck(session)) {
                tell(new PostureGuard.Changed(session));
            }
        }
        if (outcome == DevicePostures.Outcome.TOO_MUCH && warning.isDue()) {
            LogLine.warn(LOG)
                    .identity(identity)
                    .log(
                            "API session {}: its posture report exceeds the memory limit ({} bytes per device, {} in total),"
                                    + " so the device is treated as having no posture data. Other devices may be affected"
                                    + " too: this is logged at most once a minute",
                            session,
                            DevicePostures.MAX_SIZE,
                            DevicePostures.MAX_TOTAL);
        }
    }
}
