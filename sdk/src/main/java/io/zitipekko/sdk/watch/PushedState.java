package io.zitipekko.sdk.watch;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What routers have pushed so far. A router often sends the complete state for one change, and so does the next router
 * after a loss. The comparison finds the few services that differ. Not thread-safe.
 */
final class PushedState {
    private final Map<String, Long> services = new HashMap<>();
    private final Map<String, Long> rules = new HashMap<>();

    /** Applies a change set, and says what it has changed. */
    Hint apply(ChangeSet pushed) {
        // A new or removed rule matters only through the services and policies that name it, and these change with it.
        boolean all = pushed.rules().entrySet().stream()
                .anyMatch(rule -> rule.getValue() != ChangeSet.REMOVED
                        && !rules.getOrDefault(rule.getKey(), rule.getValue()).equals(rule.getValue()));
        Set<String> changed = new HashSet<>(pushed.services().keySet());
        if (pushed.isComplete()) {
            changed.addAll(services.keySet());
            changed.removeIf(id -> services.containsKey(id)
                    && services.get(id).equals(pushed.services().get(id)));
        }
        if (pushed.isComplete() || services.size() + rules.size() > ChangeSet.MAX_ENTITIES) {
            services.clear();
            rules.clear();
        }
        merge(pushed.services(), services);
        merge(pushed.rules(), rules);
        return new Hint(changed, all, true, Hint.UNKNOWN_INDEX);
    }

    private static void merge(Map<String, Long> pushed, Map<String, Long> known) {
        pushed.forEach((id, digest) -> {
            if (digest == ChangeSet.REMOVED) {
                known.remove(id);
            } else {
                known.put(id, digest);
            }
        });
    }
}
