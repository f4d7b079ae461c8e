package io.zitipekko.gateway;

import io.zitipekko.actors.tunneler.proxy.ProxyStage;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The connections that have shown no session yet. When there are too many, the oldest one goes, so that silent ones cannot
 * keep a person out. A browser sends its request at once. Thread-safe.
 */
final class Strangers {
    private final int most;
    private final Set<ProxyStage<?>> waiting = new LinkedHashSet<>();

    Strangers(int most) {
        this.most = most;
    }

    synchronized void add(ProxyStage<?> connection) {
        waiting.add(connection);
        if (waiting.size() > most) {
            ProxyStage<?> oldest = waiting.iterator().next();
            waiting.remove(oldest);
            oldest.abort(new IOException("too many connections without a session"));
        }
    }

    synchronized void remove(ProxyStage<?> connection) {
        waiting.remove(connection);
    }
}
