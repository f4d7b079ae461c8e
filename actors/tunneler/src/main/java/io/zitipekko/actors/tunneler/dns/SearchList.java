package io.zitipekko.actors.tunneler.dns;

import java.util.List;

/**
 * The domains that the system's resolver appends to a name. It tries them first if the name has fewer dots than {@code ndots}.
 *
 * @param domains {@linkplain HostNames#normalized normalized}
 */
public record SearchList(List<String> domains, int ndots) {
    public static final SearchList NONE = new SearchList(List.of(), 1);

    public SearchList {
        domains = List.copyOf(domains);
    }

    /** The names that the resolver turns into this one, before it tries them as they are. */
    List<String> origins(String name) {
        return domains.stream()
                .filter(domain -> name.endsWith("." + domain))
                .map(domain -> name.substring(0, name.length() - domain.length() - 1))
                .filter(origin -> origin.chars().filter(c -> c == '.').count() < ndots)
                .toList();
    }

    /** The names that the resolver may try in the other domains if this one does not exist. */
    List<String> after(String name) {
        return origins(name).stream()
                .flatMap(origin -> domains.stream()
                        .map(domain -> origin + "." + domain)
                        .dropWhile(tried -> !tried.equals(name))
                        .skip(1))
                .flatMap(later -> HostNames.normalized(later).stream())
                .toList();
    }
}
