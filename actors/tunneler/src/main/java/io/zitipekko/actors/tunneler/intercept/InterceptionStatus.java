package io.zitipekko.actors.tunneler.intercept;

import io.zitipekko.actors.tunneler.resolver.SystemResolver;
import java.util.List;
import java.util.Map;

/**
 * An {@link Interception} at one moment.
 *
 * @param nameServers where our name server listens
 * @param pools the IPv4 pool, then the IPv6 pool if any
 * @param addresses the addresses of each service's name. Names under wildcards are not listed
 * @param resolver its check is pending for as long as no service has a name
 * @param collisions the routes of this machine that share addresses with a pool
 * @param notices those of the last self-test
 * @param problem why the rules are out of date; empty if they are not
 */
public record InterceptionStatus(
        List<String> nameServers,
        List<String> pools,
        Map<String, List<String>> addresses,
        Resolver resolver,
        List<String> collisions,
        List<String> notices,
        String problem,
        Counters counters) {
    /** A {@link SystemResolver.Status} as text, which a command of another release can read. */
    public record Resolver(String method, String check, List<String> advice) {
        static Resolver of(SystemResolver.Status status) {
            return new Resolver(
                    status.method().map(Object::toString).orElse(""),
                    status.check().name(),
                    status.advice());
        }
    }

    /**
     * @param names those that have an address
     * @param refusedNames how often a name got no address because of a limit
     * @param refusedQueries DNS queries that were refused because too many were waiting
     * @param droppedDatagrams those that the kernel has dropped before the engine saw them
     */
    public record Counters(long names, long refusedNames, long refusedQueries, long droppedDatagrams) {}
}
