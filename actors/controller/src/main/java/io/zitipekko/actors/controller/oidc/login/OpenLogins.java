package io.zitipekko.actors.controller.oidc.login;

import io.zitipekko.actors.controller.session.token.TokenLogins;
import io.zitipekko.actors.model.id.IdentityId;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The log-ins from their first factor until their code is redeemed. An entry needs an accepted first factor. The number
 * of entries is limited, in total and for each identity. If there are too many, the identity with the most of them loses
 * its oldest one. So devices that start a log-in again and again do not end those of others. Thread-safe.
 */
final class OpenLogins {
    static final int MOST = 10_000;
    static final int MOST_OF_IDENTITY = 100;

    private final InstantSource clock;
    /** In the order of their first factors. */
    private final Map<String, OpenLogin> logins = new LinkedHashMap<>();

    private final Map<IdentityId, Set<String>> byIdentity = new LinkedHashMap<>();

    OpenLogins(InstantSource clock) {
        this.clock = clock;
    }

    /** Adds a log-in. It replaces an earlier entry with the same request. */
    synchronized void put(OpenLogin login) {
        String key = login.request().key();
        remove(key);
        removeExpired();
        Set<String> own = byIdentity.getOrDefault(login.claims().identityId(), Set.of());
        if (own.size() >= MOST_OF_IDENTITY) {
            remove(own.iterator().next());
        } else if (logins.size() >= MOST) {
            // The first one if several have the most.
            byIdentity.values().stream()
                    .max(Comparator.comparingInt(Set::size))
                    .ifPresent(most -> remove(most.iterator().next()));
        }
        logins.put(key, login);
        byIdentity
                .computeIfAbsent(login.claims().identityId(), id -> new LinkedHashSet<>())
                .add(key);
    }

    synchronized Optional<OpenLogin> get(String key) {
        return Optional.ofNullable(logins.get(key)).filter(this::isLive);
    }

    /** Changes a log-in if it still exists. The change must keep its identity. */
    synchronized Optional<OpenLogin> update(String key, UnaryOperator<OpenLogin> change) {
        Optional<OpenLogin> changed = get(key).map(change);
        changed.ifPresent(login -> logins.put(key, login));
        return changed;
    }

    /** The log-in of a code. It stays until {@link #take} removes it. */
    Optional<OpenLogin> byCode(String code) {
        return code.length() <= AuthorizationRequest.KEY_LENGTH
                ? Optional.empty()
                : get(code.substring(0, AuthorizationRequest.KEY_LENGTH))
                        .filter(login -> MessageDigest.isEqual(
                                login.code().getBytes(StandardCharsets.UTF_8), code.getBytes(StandardCharsets.UTF_8)));
    }

    /** Removes a log-in. If several callers try this at the same time, only one gets true. */
    synchronized boolean take(OpenLogin login) {
        return get(login.request().key()).isPresent() && remove(login.request().key());
    }

    synchronized int size() {
        return logins.size();
    }

    private boolean isLive(OpenLogin login) {
        return clock.instant().isBefore(login.request().startedAt().plus(TokenLogins.LONGEST));
    }

    private boolean remove(String key) {
        OpenLogin login = logins.remove(key);
        if (login == null) {
            return false;
        }
        byIdentity.computeIfPresent(login.claims().identityId(), (id, own) -> {
            own.remove(key);
            return own.isEmpty() ? null : own;
        });
        return true;
    }

    /**
     * Removes expired log-ins, the oldest first, up to the first valid one. An expired log-in behind it stays for a
     * while, but {@link #get} ignores it.
     */
    private void removeExpired() {
        while (!logins.isEmpty()) {
            Iterator<OpenLogin> oldest = logins.values().iterator();
            OpenLogin login = oldest.next();
            if (isLive(login)) {
                return;
            }
            remove(login.request().key());
        }
    }
}
