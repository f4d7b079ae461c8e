package io.zitipekko.actors.controller.posture;

import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.access.TokenSessionEvent;
import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.PostureAnswers;
import io.zitipekko.transport.refusal.RefusalLimiter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The states of devices that log in with access tokens, but report to a controller. The C SDK from 1.9.5 to 1.18.0 does so if there is only one
 * controller, and the Java SDK always does. Routers alone judge such devices, so they must hear each state. Keeps it in memory until the device's tokens
 * have expired. Thread-safe. The size is limited.
 */
public final class ReportedPostures {
    private static final Logger LOG = LoggerFactory.getLogger(ReportedPostures.class);

    /** Limit on the states of all devices together, in bytes. A device takes 500 to 1,200. */
    static final long MAX_TOTAL = Math.max(8 << 20, Runtime.getRuntime().maxMemory() / 32);

    /** Limit on the states of one identity's devices, in bytes. */
    static final int MAX_OF_IDENTITY = 512 << 10;

    /** Memory counted for each device in addition to its state, in bytes. */
    private static final int OVERHEAD = 250;

    /** A device's state. */
    public record Device(ApiSessionId session, IdentityId identity, DeviceState state, Instant until) {
        private int size() {
            return OVERHEAD + state.size();
        }
    }

    /** The devices of one identity, in the same order, and the sum of their sizes. */
    private static final class Share {
        private final LinkedHashMap<ApiSessionId, Device> devices = new LinkedHashMap<>();
        private int size;
    }

    private final Duration longestToken;
    private final InstantSource clock;
    /** The device whose tokens are oldest is the first. */
    private final LinkedHashMap<ApiSessionId, Device> devices = new LinkedHashMap<>();

    private final Map<IdentityId, Share> byIdentity = new HashMap<>();
    private long total;
    private final RefusalLimiter warnings = new RefusalLimiter(Duration.ofHours(1), System::nanoTime);
    private final List<Consumer<ApiSessionId>> listeners = new CopyOnWriteArrayList<>();

    /**
     * @param longestToken longest lifetime of access tokens and refresh tokens
     * @param events tells which sessions got new tokens
     */
    ReportedPostures(Duration longestToken, EventBus events, InstantSource clock) {
        this.longestToken = longestToken;
        this.clock = clock;
        events.subscribe(TokenSessionEvent.class, event -> renewed(event.sessionId()));
    }

    /** Calls the listener with each session whose device has reported. Must not block. */
    public void follow(Consumer<ApiSessionId> listener) {
        listeners.add(listener);
    }

    /** The device of a session. */
    public synchronized Optional<Device> device(ApiSessionId session) {
        return Optional.ofNullable(devices.get(session));
    }

    /** All devices whose tokens may still be valid. */
    public synchronized List<Device> all() {
        return List.copyOf(devices.values());
    }

    /** The devices of one identity. */
    public synchronized List<Device> of(IdentityId identity) {
        Share share = byIdentity.get(identity);
        return share == null ? List.of() : List.copyOf(share.devices.values());
    }

    void answered(ApiSessionId session, IdentityId identity, Collection<PostureResponse> responses) {
        synchronized (this) {
            Instant now = clock.instant();
            Device before = devices.get(session);
            DeviceState state = before == null ? DeviceState.SILENT : before.state();
            for (PostureResponse response : responses) {
                state = response.applied(state, now);
            }
            if (before != null && state.equals(before.state())) {
                return;
            }
            put(new Device(session, identity, state, now.plus(longestToken)));
        }
        tell(session);
    }

    /** Routers forget a device that has not connected for some time, so they hear of it again. */
    private void renewed(ApiSessionId session) {
        synchronized (this) {
            Device known = devices.get(session);
            if (known == null) {
                return;
            }
            put(new Device(
                    session, known.identity(), known.state(), clock.instant().plus(longestToken)));
        }
        tell(session);
    }

    private void tell(ApiSessionId session) {
        listeners.forEach(listener -> listener.accept(session));
    }

    /** Stores a state. An oversized one counts as none, because the earlier one may be out of date. */
    private void put(Device device) {
        remove(device.session());
        dropExpired();
        if (device.state().size() > PostureAnswers.MAX_SIZE) {
            device = new Device(device.session(), device.identity(), DeviceState.SILENT, device.until());
        }
        devices.put(device.session(), device);
        Share share = byIdentity.computeIfAbsent(device.identity(), identity -> new Share());
        share.devices.put(device.session(), device);
        share.size += device.size();
        total += device.size();
        while (share.size > MAX_OF_IDENTITY) {
            remove(share.devices.keySet().iterator().next());
        }
        while (total > MAX_TOTAL) {
            ApiSessionId oldest = devices.keySet().iterator().next();
            remove(oldest);
            warnings.tell(
                    "devices",
                    "forgotten",
                    more -> LOG.warn(
                            "evicted the posture data of session {}: posture data exceeds {} MiB, 1/32"
                                    + " of the heap. Until the device reports again, routers that connect later"
                                    + " will fail its posture checks. Set a larger ZITI_PEKKO_HEAP{}",
                            oldest,
                            MAX_TOTAL >> 20,
                            more));
        }
    }

    private void dropExpired() {
        Instant now = clock.instant();
        for (Iterator<Device> oldest = devices.values().iterator(); oldest.hasNext(); ) {
            Device device = oldest.next();
            if (device.until().isAfter(now)) {
                return;
            }
            oldest.remove();
            forget(device);
        }
    }

    private void remove(ApiSessionId session) {
        Device removed = devices.remove(session);
        if (removed != null) {
            forget(removed);
        }
    }

    private void forget(Device device) {
        total -= device.size();
        byIdentity.computeIfPresent(device.identity(), (identity, share) -> {
            share.devices.remove(device.session());
            share.size -= device.size();
            return share.devices.isEmpty() ? null : share;
        });
    }
}
