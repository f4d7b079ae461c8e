package io.zitipekko.actors.router.edge.posture;

import com.google.protobuf.Timestamp;
import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.entity.DeviceState.RunningProcess;
import io.zitipekko.actors.model.entity.DeviceState.RunningSystem;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.PostureAnswers;
import io.zitipekko.actors.router.edge.session.AccessToken;
import io.zitipekko.actors.router.edge.session.EdgeSession;
import io.zitipekko.transport.edge.proto.PostureResponse;
import io.zitipekko.transport.edge.proto.PostureResponses;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The states that devices have reported, by API session. An SDK reports the complete state after it connects, and changes afterwards. Some SDKs report to a
 * controller instead, which passes the state on. The state outlives the channel by {@link #MEMORY}: an SDK that connects again may dial before it reports,
 * and the C SDK up to 1.18.0 repeats no answer, even after a night. Thread-safe. The size is limited.
 */
public final class DevicePostures {
    /** Limit on the state of one device, in bytes. */
    static final int MAX_SIZE = PostureAnswers.MAX_SIZE;

    /** Limit on the states of all devices together, in bytes. Each router hears of all devices that report to a controller. */
    static final long MAX_TOTAL = Math.max(
            Math.min(48 << 20, Runtime.getRuntime().maxMemory() / 5),
            Runtime.getRuntime().maxMemory() / 16);

    /** While half of this memory is taken, the devices of one identity get no more than this part. */
    private static final long SHARE = MAX_TOTAL / 8;

    /** Refresh tokens live for a day by default. Afterwards the device has a new session. */
    static final Duration MEMORY = Duration.ofHours(25);

    /** The state outlives the channel by this time even while more than half of the memory is taken. */
    static final Duration MIN_MEMORY = Duration.ofHours(1);

    private static final DeviceState SILENT = DeviceState.SILENT.withQuestioned(false);
    /** Memory counted for each device in addition to its state, in bytes. */
    private static final int OVERHEAD = 250;

    /** The result of a report. */
    enum Outcome {
        CHANGED,
        KNOWN,
        /** The report exceeds a limit, so the device's whole state was dropped. The earlier state may be out of date. */
        TOO_MUCH
    }

    /** @param direct whether the device has reported to this router, not only to a controller */
    private record Known(DeviceState device, IdentityId identity, Instant heardAt, boolean direct) {
        int size() {
            return OVERHEAD + device.size();
        }
    }

    private final ConcurrentHashMap<ApiSessionId, Known> devices = new ConcurrentHashMap<>();
    /** The sessions with a new state that the guard has not checked yet. */
    private final Set<ApiSessionId> unchecked = ConcurrentHashMap.newKeySet();

    private final AtomicLong total = new AtomicLong();
    private final Map<IdentityId, Long> byIdentity = new ConcurrentHashMap<>();
    private final TotpTokens totp;
    private final InstantSource clock;

    DevicePostures(TotpTokens totp, InstantSource clock) {
        this.totp = totp;
        this.clock = clock;
    }

    /** The state of the session's device. Includes the time of the log-in's one-time password, unless the user gave a later one. */
    DeviceState device(EdgeSession session) {
        Known known = devices.get(session.apiSessionId());
        DeviceState device = known == null ? SILENT : known.device();
        Instant atLogIn = session.access().map(AccessToken::totpAt).orElse(null);
        return atLogIn == null ? device : device.withPassedMfaAt(later(device.passedMfaAt(), atLogIn));
    }

    /** The states of these sessions of an identity, the latest first. */
    Stream<DeviceState> remembered(IdentityId identity, Predicate<ApiSessionId> wanted) {
        return !byIdentity.containsKey(identity)
                ? Stream.empty()
                : devices.entrySet().stream()
                        .filter(device -> device.getValue().identity().equals(identity) && wanted.test(device.getKey()))
                        .map(Map.Entry::getValue)
                        .sorted(Comparator.comparing(Known::heardAt).reversed())
                        .map(Known::device);
    }

    Outcome answered(EdgeSession session, PostureResponses responses) {
        return changed(session.apiSessionId(), session.identityId(), before -> {
            DeviceState device = before == null ? SILENT : before.device();
            for (PostureResponse response : responses.getResponsesList()) {
                device = applied(session, device, response);
            }
            return new Known(device, session.identityId(), clock.instant(), true);
        });
    }

    /**
     * Takes the state that a controller knows. Keeps all earlier answers that it lacks, because a controller that has
     * restarted hears only of changes. An empty state means that the device has reported too much. The device's own
     * reports to this router count more.
     */
    Outcome reported(ApiSessionId session, IdentityId identity, PostureResponses state) {
        return changed(session, identity, before -> {
            if (before != null && before.direct()) {
                return before;
            }
            DeviceState device =
                    before == null || state.getResponsesCount() == 0 ? DeviceState.SILENT : before.device();
            for (PostureResponse response : state.getResponsesList()) {
                device = applied(null, device, response);
            }
            return new Known(device, identity, clock.instant(), false);
        });
    }

    private Outcome changed(ApiSessionId session, IdentityId identity, Function<@Nullable Known, Known> change) {
        Outcome[] outcome = {Outcome.KNOWN};
        devices.compute(session, (_, before) -> {
            Known after = change.apply(before);
            DeviceState device = after.device();
            int sizeBefore = before == null ? 0 : before.size();
            int growth = after.size() - sizeBefore;
            if (device.size() > MAX_SIZE || growth > 0 && !hasRoom(identity, growth)) {
                take(identity, -sizeBefore);
                outcome[0] = Outcome.TOO_MUCH;
                return null;
            }
            take(identity, growth);
            outcome[0] = before != null && before.device().equals(device) ? Outcome.KNOWN : Outcome.CHANGED;
            return after;
        });
        return outcome[0];
    }

    private boolean hasRoom(IdentityId identity, int growth) {
        long after = total.get() + growth;
        return after <= MAX_TOTAL / 2 || after <= MAX_TOTAL && byIdentity.getOrDefault(identity, 0L) + growth <= SHARE;
    }

    private void take(IdentityId identity, long size) {
        total.addAndGet(size);
        byIdentity.compute(identity, (_, taken) -> {
            long now = (taken == null ? 0 : taken) + size;
            return now == 0 ? null : now;
        });
    }

    /** @param session null if a controller passes the response on */
    private DeviceState applied(@Nullable EdgeSession session, DeviceState device, PostureResponse response) {
        return switch (response.getTypeCase()) {
            case MACS -> device.withMacAddresses(response.getMacs().getAddressesList());
            case OS ->
                device.withOs(new RunningSystem(
                        response.getOs().getType(),
                        response.getOs().getVersion(),
                        response.getOs().getBuild()));
            case DOMAIN -> device.withDomain(response.getDomain().getName());
            case PROCESS_LIST -> {
                // Add to the known processes, because the Go SDK sends a list for each process.
                Map<String, RunningProcess> processes = new LinkedHashMap<>(device.processes());
                response.getProcessList()
                        .getProcessesList()
                        .forEach(process -> processes.put(
                                process.getPath(),
                                new RunningProcess(
                                        process.getIsRunning(),
                                        process.getHash(),
                                        process.getSignerFingerprintsList())));
                yield device.withProcesses(processes);
            }
            case WOKEN ->
                response.getWoken().hasTime()
                        ? device.withWokenAt(later(
                                device.wokenAt(), event(response.getWoken().getTime())))
                        : device;
            case UNLOCKED ->
                response.getUnlocked().hasTime()
                        ? device.withUnlockedAt(later(
                                device.unlockedAt(),
                                event(response.getUnlocked().getTime())))
                        : device;
            case TOTP_TOKEN ->
                session == null
                        ? device
                        : totp.givenAt(response.getTotpToken().getToken(), session)
                                .map(at -> device.withPassedMfaAt(later(device.passedMfaAt(), at)))
                                .orElse(device);
            case SDK_INFO, TYPE_NOT_SET -> device;
        };
    }

    private static Instant later(@Nullable Instant known, Instant told) {
        return known == null || told.isAfter(known) ? told : known;
    }

    /** The time of an event. A device's clock may be wrong, but no event is in the future. */
    private Instant event(Timestamp time) {
        Instant now = clock.instant();
        return time.getSeconds() >= now.getEpochSecond() ? now : Instant.ofEpochSecond(Math.max(0, time.getSeconds()));
    }

    /** Whether the guard must hear of the new state. It need not if an earlier message still waits. */
    boolean mustCheck(ApiSessionId session) {
        return unchecked.add(session);
    }

    /** The guard is about to check the session's rights. */
    void checks(ApiSessionId session) {
        unchecked.remove(session);
    }

    /**
     * Drops the states of sessions that have had no channel for {@link #MEMORY}. While more than half of the memory is
     * taken, drops the longest absent ones after {@link #MIN_MEMORY}.
     */
    void forgetAbsent(Predicate<ApiSessionId> connected) {
        Instant now = clock.instant();
        List<ApiSessionId> longestAbsentFirst = devices.entrySet().stream()
                .sorted(Comparator.comparing(device -> device.getValue().heardAt()))
                .map(Map.Entry::getKey)
                .toList();
        for (ApiSessionId id : longestAbsentFirst) {
            devices.computeIfPresent(id, (_, known) -> {
                if (connected.test(id)) {
                    return new Known(known.device(), known.identity(), now, known.direct());
                }
                Duration memory = total.get() > MAX_TOTAL / 2 ? MIN_MEMORY : MEMORY;
                if (known.heardAt().plus(memory).isAfter(now)) {
                    return known;
                }
                take(known.identity(), -known.size());
                return null;
            });
        }
    }

    /** Number of devices with a state. */
    int size() {
        return devices.size();
    }
}
