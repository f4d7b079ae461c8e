package io.zitipekko.actors.tunneler.allow;

import io.zitipekko.actors.tunneler.allow.AllowList.Kind;
import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.transport.address.AddressRange;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The part of a service's addresses that a machine's limits let it intercept. Each address counts whole or not at all.
 *
 * @param intercept empty if no address is left
 * @param blocked names the option for the first address that is left out
 */
public record AllowedAddresses(Optional<Intercept> intercept, Optional<String> blocked) {
    public static AllowedAddresses of(Intercept all, AllowList limits) {
        if (limits.isOpen(Kind.NAME) && limits.isOpen(Kind.ROUTE)) {
            return new AllowedAddresses(Optional.of(all), Optional.empty());
        }
        Predicate<String> name = names(limits);
        Predicate<AddressRange> route = network -> limits.isOpen(Kind.ROUTE) || limits.namesRoute(network);
        List<String> names = all.names().stream().filter(name).toList();
        List<String> domains = all.domains().stream()
                .filter(domain -> name.test("*." + domain))
                .toList();
        List<AddressRange> networks = all.networks().stream().filter(route).toList();
        return new AllowedAddresses(
                names.isEmpty() && domains.isEmpty() && networks.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new Intercept(
                                all.protocols(), names, domains, networks, all.ports(), all.sources(), all.sourceIp())),
                first(all.names(), name)
                        .or(() -> first(all.domains(), domain -> name.test("*." + domain))
                                .map(domain -> "'*." + domain + "'"))
                        .map(value -> Kind.NAME.needed("a name", value))
                        .or(() -> first(all.networks(), route)
                                .map(network -> Kind.ROUTE.needed("an address", network.toString()))));
    }

    /** Whether a host name, or a wildcard with its star, may be intercepted. */
    public static Predicate<String> names(AllowList limits) {
        Optional<List<AllowRule>> rules = limits.rules(Kind.NAME);
        return wanted -> rules.isEmpty() || rules.get().stream().anyMatch(rule -> rule.covers(wanted));
    }

    private static <T> Optional<T> first(List<T> addresses, Predicate<T> allowed) {
        return addresses.stream().filter(allowed.negate()).findFirst();
    }

    /** Why a {@code proxy.v1} config may not open a port at this address or interface, where it would get local traffic. */
    public static Optional<String> blockedPort(String binding, AllowList limits) {
        List<AddressRange> ranges = AllowRule.of(binding, AllowRule.ALL_PORTS)
                .map(AllowRule::ranges)
                .orElse(List.of());
        return limits.isOpen(Kind.ROUTE)
                        || (!ranges.isEmpty() && ranges.stream().allMatch(limits::namesRoute))
                ? Optional.empty()
                : Optional.of(Kind.ROUTE.needed("the port of proxy.v1", ranges.isEmpty() ? "any" : binding));
    }
}
