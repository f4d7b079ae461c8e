package io.zitipekko.sdk;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Adds the present controllers of a network to those of an identity. */
final class KnownControllers {
    private static final int MAX_COUNT = 32;

    private KnownControllers() {}

    /**
     * Joins both. The first controller of the identity stays the first one while the network has it. An address that the
     * network does not list may belong to a proxy, so it stays, at the end.
     *
     * @param known controllers of the identity; at least one
     * @param present addresses of the client API, and first the address that answered last; at least one
     * @param removed addresses of the client API that the network has listed before, and does not list any more
     * @return equal to {@code known} when nothing changes
     */
    static List<URI> updated(List<URI> known, List<URI> present, Set<URI> removed) {
        Map<URI, URI> spellings = new LinkedHashMap<>();
        known.forEach(controller -> spellings.putIfAbsent(ZitiIdentityFile.clientApi(controller), controller));
        URI first = ZitiIdentityFile.clientApi(known.getFirst());
        Set<URI> all = new LinkedHashSet<>();
        all.add(present.contains(first) ? first : present.getFirst());
        spellings.keySet().stream().filter(present::contains).forEach(all::add);
        all.addAll(present);
        spellings.keySet().stream().filter(each -> !removed.contains(each)).forEach(all::add);
        return all.stream()
                .limit(MAX_COUNT)
                .map(each -> spellings.getOrDefault(each, each))
                .toList();
    }
}
