package io.zitipekko.sdk.host;

import java.net.SocketAddress;
import java.security.Principal;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Who is at the other end of a hosted connection. Nothing in it is the caller's own word: the roles, the person and the groups come from a
 * controller. They are empty if it is OpenZiti's, or until one has answered.
 *
 * @param identityId empty, like the name, if an old router of OpenZiti does not tell it
 * @param roles the identity's role attributes, without {@code #}
 * @param person the name of the person whose device it is
 * @param groups of that person
 * @param verified whether the caller has proved its identity to this host. Otherwise the routers have named it
 */
public record Caller(
        String identityId,
        String identityName,
        Set<String> roles,
        Optional<String> person,
        Set<String> groups,
        boolean verified)
        implements Principal {
    public Caller {
        roles = Collections.unmodifiableSet(new TreeSet<>(roles));
        groups = Collections.unmodifiableSet(new TreeSet<>(groups));
    }

    static Caller withoutRoles(String identityId, String identityName, boolean verified) {
        return new Caller(identityId, identityName, Set.of(), Optional.empty(), Set.of(), verified);
    }

    /**
     * The caller behind the remote address of an accepted socket or channel, with its present roles.
     *
     * @return empty for any other address, such as one that a framework has taken from a header
     */
    public static Optional<Caller> of(@Nullable SocketAddress remoteAddress) {
        return remoteAddress instanceof CallerAddress address ? Optional.of(address.caller()) : Optional.empty();
    }

    public boolean hasRole(String role) {
        return roles.contains(role);
    }

    /** The identity's name. */
    @Override
    public String getName() {
        return identityName;
    }
}
