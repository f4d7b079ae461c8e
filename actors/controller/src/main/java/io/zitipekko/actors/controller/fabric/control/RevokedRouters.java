package io.zitipekko.actors.controller.fabric.control;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.trust.RouterExclusions;
import io.zitipekko.transport.identity.Fingerprint;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The routers that have lost their right to connect, and whether they know it. A router that was away at that time goes
 * on serving SDKs. So it may open one more channel, on which it only learns of its dismissal. Thread-safe.
 */
final class RevokedRouters {
    private static final int MAX_COUNT = 10_000;
    /** The message may be lost. */
    private static final Duration TELL_AGAIN_AFTER = Duration.ofMinutes(10);

    /** Receipts are incomplete meanwhile. */
    private static final Duration ASK_AGAIN_AFTER = Duration.ofSeconds(30);

    /** @param told null if the router has not been told */
    private record Dismissed(
            Fingerprint certificate, @Nullable Instant told) {}

    private final Map<RouterId, Dismissed> known = new LinkedHashMap<>();

    /**
     * A router has lost its right. Its record may not show its certificate any more.
     *
     * @param told the time at which it was told, or null
     */
    synchronized void add(RouterId router, Fingerprint certificate, @Nullable Instant told) {
        known.remove(router);
        known.put(router, new Dismissed(certificate, told));
        if (known.size() > MAX_COUNT) {
            known.remove(known.keySet().iterator().next());
        }
    }

    /**
     * Whether the router must still be told.
     *
     * @param shown the certificate with which it connects
     * @param view knows disabled and unconfirmed routers, also after a restart of this controller
     */
    synchronized boolean isDue(RouterId router, Fingerprint shown, ModelView view, Instant now) {
        boolean unconfirmed = RouterExclusions.isUnconfirmed(view, router, shown);
        Dismissed dismissed = known.get(router);
        if (dismissed == null || !dismissed.certificate().equals(shown)) {
            return unconfirmed
                    || view.get(EdgeRouters.TYPE, router)
                            .filter(r -> r.disabled() && shown.equals(r.fingerprint()))
                            .isPresent();
        }
        return dismissed.told() == null
                || dismissed
                        .told()
                        .plus(unconfirmed ? ASK_AGAIN_AFTER : TELL_AGAIN_AFTER)
                        .isBefore(now);
    }
}
