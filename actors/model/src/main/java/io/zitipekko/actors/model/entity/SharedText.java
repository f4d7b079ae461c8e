package io.zitipekko.actors.model.entity;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps equal long texts only once, to save memory. Example: all sessions of an identity may contain the same
 * certificate. A text is freed when no entity uses it. Thread-safe.
 */
final class SharedText {
    private static final Map<String, WeakReference<String>> KNOWN = new WeakHashMap<>();

    private SharedText() {}

    /** Returns {@code text}, or an equal text that is already in memory. */
    static String of(String text) {
        synchronized (KNOWN) {
            @Nullable WeakReference<String> kept = KNOWN.get(text);
            @Nullable String known = kept == null ? null : kept.get();
            if (known != null) {
                return known;
            }
            KNOWN.put(text, new WeakReference<>(text));
            return text;
        }
    }
}
