package io.zitipekko.actors.controller.cleanup;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.actors.model.type.people.SsoProviders;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Revokes a device's tokens when its login ends, if they may be from before its provider was tightened. Such a token
 * outlasts the login, and routers know only the token. The revocation waits for the end, so that a renewal can avert it.
 */
final class ShortenedLogins {
    /** Nothing is due before this time, while the providers stay as they are. */
    private record Quiet(List<SsoProvider> providers, Instant until) {}

    private final Duration longestToken;
    private volatile Quiet quiet = new Quiet(List.of(), Instant.MAX);

    ShortenedLogins(Duration longestToken) {
        this.longestToken = longestToken;
    }

    /** Each revocation follows a condition, so the writer refuses it if the device was renewed meanwhile. */
    Stream<Change> due(ModelView view, Instant now) {
        List<SsoProvider> providers = List.copyOf(view.all(SsoProviders.TYPE));
        Quiet known = quiet;
        if (known.providers().equals(providers) && now.isBefore(known.until())) {
            return Stream.empty();
        }
        List<Change> changes = new ArrayList<>();
        Instant next = Instant.MAX;
        for (Device device : view.all(Devices.TYPE)) {
            Instant tightened = LoginPeriods.provider(view, device.id())
                    .map(SsoProvider::tightenedAt)
                    .orElse(null);
            // The gateway closes a browser's connections by itself.
            if (tightened == null || now.isAfter(tightened.plus(longestToken)) || BrowserDevices.isOne(device)) {
                continue;
            }
            Instant end = LoginPeriods.end(view, device.id()).orElseThrow();
            Instant due = Collections.max(List.of(end, tightened));
            if (end.isAfter(now)) {
                next = Collections.min(List.of(next, end));
            } else if (!isRevokedSince(view, device, due)) {
                Identity identity = view.get(Identities.TYPE, device.id()).orElseThrow();
                changes.add(new Change.Put<>(Devices.TYPE, device, device));
                changes.addAll(Revocations.ofIdentity(identity, Collections.max(List.of(due, now)), view));
            }
        }
        if (changes.isEmpty()) {
            quiet = new Quiet(providers, next);
        }
        return changes.stream();
    }

    private static boolean isRevokedSince(ModelView view, Device device, Instant time) {
        return view.get(Revocations.TYPE, new RevocationId(device.id().value()))
                .filter(revocation -> revocation.type() == Revocation.Type.IDENTITY && revocation.ends(time))
                .isPresent();
    }
}
