package io.zitipekko.actors.controller.identity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.controller.posture.FailedServiceRequest;
import io.zitipekko.actors.controller.posture.PostureResponse;
import io.zitipekko.actors.controller.posture.ReportedDevice;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.entity.PostureData;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.PostureAnswers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * The live state of an identity, as its {@link IdentityActor} publishes it. Immutable.
 *
 * @param routers the routers that report a connection of the identity
 * @param silent those of the routers at which it is silent, with its last contact
 * @param unwatched those of the routers that cannot notice silence, with the time when they reported the connection
 * @param devices the posture reports of its sessions with access tokens, the oldest first
 * @param previousPostures the answers of each certificate's last closed legacy API session
 * @param refusals the last service sessions that were refused because of posture, the oldest first
 */
@RecordBuilder
record IdentityState(
        Map<AuthenticatorId, WrongPasswords> wrongPasswords,
        Set<RouterId> routers,
        Map<RouterId, Instant> silent,
        Map<RouterId, Instant> unwatched,
        List<ReportedDevice> devices,
        Map<AuthenticatorId, PostureData> previousPostures,
        List<FailedServiceRequest> refusals)
        implements IdentityStateBuilder.With {
    static final IdentityState EMPTY =
            new IdentityState(Map.of(), Set.of(), Map.of(), Map.of(), List.of(), Map.of(), List.of());

    /** Limit on the reports of one identity's devices. A device takes 500 to 1,200 bytes. */
    static final int MAX_DEVICE_BYTES = 512 << 10;

    private static final int MAX_REFUSALS = 100;

    /** Bytes counted for each entry in addition to its posture. */
    private static final int OVERHEAD = 250;

    /** The parts that hold posture data, in the order in which they are dropped when memory is short. */
    enum Part {
        REFUSALS,
        PREVIOUS_POSTURES,
        DEVICES
    }

    IdentityState {
        wrongPasswords = Map.copyOf(wrongPasswords);
        routers = Set.copyOf(routers);
        silent = Map.copyOf(silent);
        unwatched = Map.copyOf(unwatched);
        devices = List.copyOf(devices);
        previousPostures = Map.copyOf(previousPostures);
        refusals = List.copyOf(refusals);
    }

    boolean isOnline() {
        return !routers.isEmpty() && silentSince().isEmpty();
    }

    /** The last contact, if all its connections are silent. An unwatched one is presumed so, unless it began later. */
    Optional<Instant> silentSince() {
        return silent.values().stream()
                .max(Comparator.naturalOrder())
                .filter(last -> routers.size()
                        == silent.size()
                                + unwatched.values().stream()
                                        .filter(last::isAfter)
                                        .count());
    }

    WrongPasswords wrongPasswords(AuthenticatorId authenticator) {
        return wrongPasswords.getOrDefault(authenticator, WrongPasswords.NONE);
    }

    IdentityState with(AuthenticatorId authenticator, WrongPasswords wrong) {
        Map<AuthenticatorId, WrongPasswords> all = new HashMap<>(wrongPasswords);
        all.put(authenticator, wrong);
        all.remove(authenticator, WrongPasswords.NONE);
        return withWrongPasswords(all);
    }

    Optional<ReportedDevice> device(ApiSessionId session) {
        return devices.stream().filter(known -> known.session().equals(session)).findFirst();
    }

    /** Adds or replaces a device. The oldest ones make room for it. */
    IdentityState with(ReportedDevice device) {
        List<ReportedDevice> all = new ArrayList<>(devices);
        all.removeIf(known -> known.session().equals(device.session()));
        all.add(device);
        for (long bytes = bytes(all, known -> known.state().size()); bytes > MAX_DEVICE_BYTES; ) {
            bytes -= OVERHEAD + all.remove(0).state().size();
        }
        return withDevices(all);
    }

    IdentityState with(AuthenticatorId authenticator, PostureData previous) {
        Map<AuthenticatorId, PostureData> all = new HashMap<>(previousPostures);
        all.put(authenticator, previous);
        return withPreviousPostures(all);
    }

    IdentityState with(FailedServiceRequest refusal) {
        List<FailedServiceRequest> all = new ArrayList<>(refusals);
        all.add(refusal);
        return withRefusals(all.subList(Math.max(0, all.size() - MAX_REFUSALS), all.size()));
    }

    /**
     * The answers with which a new session of a certificate begins, because the C SDK up to 1.18.0 reports only changes
     * after it has logged in again. Empty if many devices have answered, so that a login never exceeds their limit.
     */
    Optional<PostureData> inheritedPosture(ApiSession session, ModelView view) {
        PostureData former = session.authenticatorId() == null ? null : previousPostures.get(session.authenticatorId());
        String identity = session.identityId().value();
        if (former == null
                || view.count(PostureAnswers.TYPE, PostureAnswers.BY_IDENTITY, identity)
                        >= PostureAnswers.MAX_DEVICES / 2) {
            return Optional.empty();
        }
        DeviceState device = former.device().withWokenAt(null).withUnlockedAt(null);
        Map<String, PostureData.Answer> sources = new LinkedHashMap<>(former.answers());
        sources.remove(PostureResponse.EndpointState.TYPE_ID);
        return Optional.of(new PostureData(session.id(), session.meta(), session.identityId(), device, sources));
    }

    /** Drops devices whose tokens have expired, and all data of a deleted identity. Routers still report its disconnects. */
    IdentityState pruned(IdentityId id, ModelView view, Instant now) {
        return view.get(Identities.TYPE, id).isEmpty()
                ? EMPTY.withRouters(routers).withSilent(silent).withUnwatched(unwatched)
                : withDevices(devices.stream()
                        .filter(known -> known.until().isAfter(now))
                        .toList());
    }

    IdentityState without(Part part) {
        return switch (part) {
            case REFUSALS -> withRefusals(List.of());
            case PREVIOUS_POSTURES -> withPreviousPostures(Map.of());
            case DEVICES -> withDevices(List.of());
        };
    }

    long bytes() {
        return bytes(Part.REFUSALS) + bytes(Part.PREVIOUS_POSTURES) + bytes(Part.DEVICES);
    }

    long bytes(Part part) {
        return switch (part) {
            case REFUSALS -> bytes(refusals, refusal -> refusal.device().size());
            case PREVIOUS_POSTURES ->
                bytes(previousPostures.values(), data -> data.device().size() + data.sourcesSize());
            case DEVICES -> bytes(devices, device -> device.state().size());
        };
    }

    private static <T> long bytes(Collection<T> entries, ToLongFunction<T> size) {
        return entries.isEmpty()
                ? 0
                : (long) OVERHEAD * entries.size()
                        + entries.stream().mapToLong(size).sum();
    }
}
