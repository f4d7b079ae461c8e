package io.zitipekko.sdk.watch;

import java.util.HashSet;
import java.util.Set;

/**
 * What may have changed.
 *
 * @param services ids of services; empty with {@code all}
 * @param all whether any service may have changed
 * @param identity whether the identity itself may have
 * @param index a controller has the change if it has this index of the model. A router may know of it sooner
 */
record Hint(Set<String> services, boolean all, boolean identity, long index) {
    /** With more services, the whole list is read. */
    static final int MAX_SERVICES = 500;

    /** The index of a hint for which any answer will do. */
    static final long ANY_INDEX = 0;
    /** The index of a hint from a router that tells none. No answer reaches it. */
    static final long UNKNOWN_INDEX = Long.MAX_VALUE;

    static final Hint IDENTITY = new Hint(Set.of(), false, true, ANY_INDEX);
    static final Hint ALL = new Hint(Set.of(), true, true, ANY_INDEX);

    Hint {
        all |= services.size() > MAX_SERVICES;
        services = all ? Set.of() : Set.copyOf(services);
    }

    boolean concernsServices() {
        return all || !services.isEmpty();
    }

    Hint at(long other) {
        return new Hint(services, all, identity, other);
    }

    /** Whether a read for this hint also reads all that the other one names. */
    boolean covers(Hint other) {
        return (all || (!other.all && services.containsAll(other.services))) && (identity || !other.identity);
    }

    Hint and(Hint other) {
        Set<String> both = new HashSet<>(services);
        both.addAll(other.services);
        return new Hint(both, all || other.all, identity || other.identity, Math.max(index, other.index));
    }
}
