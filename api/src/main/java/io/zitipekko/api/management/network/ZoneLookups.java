package io.zitipekko.api.management.network;

import io.zitipekko.bodies.destination.ExceptedTargets;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.bodies.destination.Target;
import java.util.List;
import java.util.Optional;

/**
 * The service that keeps a wildcard's DNS answers when its connections move to narrow services. Programs find their servers by SRV records
 * and aliases, which no narrow service covers. It is an ordinary wildcard, so every release and OpenZiti's tunnelers can read it.
 *
 * @param except the names that the wildcard has kept secret
 */
record ZoneLookups(Target target, List<String> except) {
    /** Empty unless the target is a wildcard. */
    static Optional<ZoneLookups> of(Target wide, List<Target> excepted) {
        if (!isZone(wide)) {
            return Optional.empty();
        }
        ExceptedTargets all = new ExceptedTargets(excepted);
        return Optional.of(new ZoneLookups(
                new Target(List.of("udp"), wide.address(), List.of(PortRange.OF_LOOKUPS)),
                excepted.stream()
                        .map(Target::address)
                        .distinct()
                        .filter(name -> all.cover(new Target(wide.protocols(), name, wide.ports())))
                        .toList()));
    }

    /** Whether this is the target of such a service. */
    static boolean isOne(Target target) {
        return of(target, List.of())
                .filter(lookups -> lookups.target.equals(target))
                .isPresent();
    }

    static boolean isZone(Target target) {
        return target.address().startsWith("*.");
    }
}
