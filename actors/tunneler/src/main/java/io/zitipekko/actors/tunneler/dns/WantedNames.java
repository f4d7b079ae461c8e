package io.zitipekko.actors.tunneler.dns;

import io.zitipekko.transport.address.AddressRange;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The names that lead to services. All are {@linkplain HostNames#normalized normalized}.
 *
 * @param plain names of single hosts
 * @param domains {@code example.com} for {@code *.example.com}, which covers any depth but not the domain itself
 * @param exempt names that keep their real addresses, such as those of controllers and routers
 * @param networks those whose hosts may know the names of their addresses
 * @param withheld names, and wildcards with their star, that are never forwarded. They do not exist unless they lead to a service
 */
public record WantedNames(
        Set<String> plain, Set<String> domains, Set<String> exempt, Set<AddressRange> networks, Set<String> withheld) {
    public static final WantedNames NONE = new WantedNames(Set.of(), Set.of(), Set.of(), Set.of(), Set.of());

    public WantedNames {
        plain = Set.copyOf(plain);
        domains = Set.copyOf(domains);
        exempt = Set.copyOf(exempt);
        networks = Set.copyOf(networks);
        withheld = Set.copyOf(withheld);
    }

    /** Takes addresses as configs have them. */
    public static WantedNames of(Collection<String> addresses, Collection<String> exempt) {
        Set<String> plain = new HashSet<>();
        Set<String> domains = new HashSet<>();
        Set<AddressRange> networks = new HashSet<>();
        for (String address : addresses) {
            String text = address.strip();
            if (text.startsWith("*.")) {
                HostNames.normalized(text.substring(2)).ifPresent(domains::add);
            } else {
                HostNames.normalized(text).ifPresent(plain::add);
                AddressRange.tryParse(text).filter(WantedNames::hasReverseZones).ifPresent(networks::add);
            }
        }
        Set<String> real = exempt.stream()
                .flatMap(name -> HostNames.normalized(name).stream())
                .collect(Collectors.toSet());
        plain.removeAll(real);
        return new WantedNames(plain, domains, real, networks, Set.of());
    }

    public WantedNames withholding(Collection<String> names) {
        return new WantedNames(plain, domains, exempt, networks, Set.copyOf(names));
    }

    boolean withholds(String name) {
        boolean found = withheld.contains(name);
        for (int dot = name.indexOf('.'); dot >= 0 && !found; dot = name.indexOf('.', dot + 1)) {
            found = withheld.contains("*" + name.substring(dot));
        }
        return found && !exempt.contains(name);
    }

    /** A wider network is a default route, and no office. */
    public static boolean hasReverseZones(AddressRange network) {
        return !network.isLikeDefaultRoute();
    }

    public boolean isEmpty() {
        return plain.isEmpty() && domains.isEmpty() && withheld.isEmpty();
    }

    /** Whether a wildcard covers the names in this domain. */
    public boolean hasNamesUnder(String domain) {
        return domainOf("_." + domain).isPresent();
    }

    boolean covers(String name) {
        return plain.contains(name) || domainOf(name).isPresent();
    }

    /** Whether it is only the domain of a wildcard. That leads to the service if the machine knows no other address for it. */
    boolean isApex(String name) {
        return domains.contains(name) && !exempt.contains(name) && !covers(name);
    }

    boolean mayHaveAddress(String name) {
        return covers(name) || isApex(name);
    }

    /** The longest wildcard domain above this name. */
    Optional<String> domainOf(String name) {
        if (!domains.isEmpty() && !exempt.contains(name)) {
            for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
                String domain = name.substring(dot + 1);
                if (domains.contains(domain)) {
                    return Optional.of(domain);
                }
            }
        }
        return Optional.empty();
    }
}
