package io.zitipekko.sdk.watch;

import java.util.HashSet;
import java.util.Set;

/**
 * What may have changed. Each hint also means that the identity itself may have.
 *
 * @param services ids of services; empty with {@code all}
 * @param all whether any service may have changed
 * @param early whether it comes from a router, which may know of a change before the controller that we ask
 */
record Hint(Set<String> services, boolean all, boolean early) {
    /** With more services, the whole list is read. */
    static final int MOST_SERVICES = 500;

    static final Hint IDENTITY = new Hint(Set.of(), false, false);
    static final Hint ALL = new Hint(Set.of(), true, false);

    Hint {
        all |= services.size() > MOST_SERVICES;
        services = all ? Set.of() : Set.copyOf(services);
    }

    boolean concernsServices() {
        return all || !services.isEmpty();
    }

    Hint and(Hint other) {
        Set<String> both = new HashSet<>(services);
        both.addAll(other.services);
        return new Hint(both, all || other.all, early || other.early);
    }
}
