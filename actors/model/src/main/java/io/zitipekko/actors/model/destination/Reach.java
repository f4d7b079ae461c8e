package io.zitipekko.actors.model.destination;

import io.zitipekko.actors.model.destination.Overlap.Doubt;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.bodies.destination.Addresses;
import io.zitipekko.bodies.destination.ExceptedTargets;
import io.zitipekko.bodies.destination.Target;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/**
 * One target of a service at some of its hosts, and the rule by which two of them are compared. An address is taken for the same machine at
 * all hosts, unless it is a loopback or link-local one. Two IP addresses are taken for two machines, unless one is a loopback address of a host that has both targets.
 *
 * @param addresses those of the target
 * @param sshUser empty unless the hosts start an sshd for this user
 */
record Reach(
        Service service, Hosts hosts, Target target, Addresses addresses, ExceptedTargets excepted, String sshUser) {
    /** Equal only to itself, so that it is a cheap key however many hosts it has. */
    static final class Hosts {
        /** The roles that select the hosts. A role that selects nobody yet will select the same host for each service. */
        final Set<String> roles;

        Hosts(Set<String> roles) {
            this.roles = roles;
        }

        boolean meet(Hosts other) {
            // The second set is the one that is iterated.
            return !roles.isEmpty()
                    && (this == other
                            || (roles.size() < other.roles.size()
                                    ? !Collections.disjoint(other.roles, roles)
                                    : !Collections.disjoint(roles, other.roles)));
        }
    }

    Reach(Service service, Hosts hosts, Target target, ExceptedTargets excepted, String sshUser) {
        this(service, hosts, target, target.addresses(), excepted, sshUser);
    }

    boolean isShell() {
        return !sshUser.isEmpty();
    }

    /** What the clients of this target reach of the other. Empty if that is nothing, or if the other is the wider one. */
    Optional<Overlap> over(Reach other) {
        if (service.id().equals(other.service.id())) {
            return Optional.empty();
        }
        if (isShell()) {
            return hosts.meet(other.hosts)
                    ? Optional.of(
                            overlap(other, other.target, sshUser.equals(other.sshUser) ? Doubt.NONE : Doubt.SHELL))
                    : Optional.empty();
        }
        return other.target
                .atPortsOf(target)
                .filter(shared -> !other.excepted.cover(shared)
                        && !excepted.cover(new Target(shared.protocols(), target.address(), shared.ports())))
                .flatMap(shared -> (excepted.cover(shared) ? doubtDespiteException(other) : doubt(other))
                        .map(doubt -> overlap(other, shared, doubt)));
    }

    /** An exception takes away one name or address of a server, and what is left may have another. */
    private Optional<Doubt> doubtDespiteException(Reach other) {
        return mayBeAlias(other) ? Optional.of(Doubt.ADDRESS) : Optional.empty();
    }

    private Overlap overlap(Reach other, Target shared, Doubt doubt) {
        return new Overlap(service, other.service, target, shared, doubt, other.sshUser);
    }

    private Optional<Doubt> doubt(Reach other) {
        // A host refuses its loopback to a wider range, but the server may listen at the host's other addresses too.
        if (!addresses.covers(other.addresses) || (other.isLoopback() && !isLoopback() && !other.isShell())) {
            return mayBeAlias(other) ? Optional.of(Doubt.ADDRESS) : Optional.empty();
        }
        boolean same = addresses.equals(other.addresses);
        if ((same && size() < other.size()) || (other.addresses.isLocal() && !hosts.meet(other.hosts))) {
            return Optional.empty();
        }
        if (other.isShell()) {
            return Optional.of(Doubt.SSHD);
        }
        return Optional.of(
                same && addresses.range() != null && !addresses.isSingle() && !hosts.meet(other.hosts)
                        ? Doubt.SITE
                        : Doubt.NONE);
    }

    /** The controller cannot look a name up in a host's network, and a server at a loopback address may listen at all addresses of its host. */
    private boolean mayBeAlias(Reach other) {
        if (!other.addresses.isSingle() || other.isShell()) {
            return false;
        }
        if (addresses.range() != null && other.addresses.range() != null) {
            return (isLoopback() ? addresses.isSingle() || !other.isLoopback() : other.isLoopback())
                    && hosts.meet(other.hosts);
        }
        return hosts.meet(other.hosts) || !(addresses.isSingle() || addresses.isLocal() || other.addresses.isLocal());
    }

    private boolean isLoopback() {
        return addresses.range() != null && addresses.range().address().isLoopbackAddress();
    }

    private long size() {
        return target.protocols().size()
                * target.ports().stream()
                        .mapToLong(range -> range.high() - range.low() + 1)
                        .sum();
    }
}
