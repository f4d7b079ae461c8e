package io.zitipekko.actors.tunneler.network;

import java.util.Collections;
import java.util.List;

/**
 * A network that this machine has joined, as it is stored.
 *
 * @param name one DNS label, which stays when the network moves
 * @param identities their keys
 * @param roots as in {@link Membership}, of its latest identity
 * @param controllers those of all its identities
 * @param listed whether it has ever listed its services
 * @param older whether it may have had names before any were recorded
 * @param names those that belong to it, the oldest first
 * @param aliased its host names that it also has under an {@linkplain Owners#alias alias}
 * @param offered its host names, wildcards and {@link Route}s when it last listed its services
 */
public record Network(
        String name,
        List<String> identities,
        List<String> roots,
        List<String> controllers,
        boolean listed,
        boolean older,
        List<String> names,
        List<String> aliased,
        List<String> offered) {
    /** The host and port of its first controller. */
    public String address() {
        return controllers.isEmpty() ? "" : controllers.getFirst();
    }

    public boolean has(Name wanted) {
        return names.contains(wanted.stored());
    }

    /** Whether a user who types this means it. */
    public boolean isCalled(String text) {
        return name.equalsIgnoreCase(text) || controllers.stream().anyMatch(text::equalsIgnoreCase);
    }

    /** Whether the identity is still of this network, which may have new CAs or a new address, but not both at once. */
    boolean keeps(Membership identity) {
        return identities.contains(identity.key())
                && (identity.isUnreadable()
                        || isAt(identity.controllers())
                        || !Collections.disjoint(roots, identity.roots()));
    }

    /** Two networks may have the same root CA, and any network can name another's address. So both must agree. */
    public boolean admits(Membership identity) {
        return roots.equals(identity.roots()) && isAt(identity.controllers());
    }

    boolean isAt(List<String> addresses) {
        return !Collections.disjoint(controllers, addresses);
    }

    @Override
    public String toString() {
        return name + " (" + address() + ")";
    }
}
