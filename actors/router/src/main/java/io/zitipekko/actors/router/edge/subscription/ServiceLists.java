package io.zitipekko.actors.router.edge.subscription;

import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.router.datamodel.ServiceCatalog;
import io.zitipekko.actors.router.datamodel.policy.PolicyNumbers;
import io.zitipekko.transport.edge.proto.ServiceChangeSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.pekko.util.ByteString;
import org.roaringbitmap.RoaringBitmap;

/**
 * The complete lists of services, encoded for SDKs. Identities with the same rights share one list, because a list of
 * 10,000 services takes 7 MB and 100 ms. Not thread-safe.
 */
final class ServiceLists {
    /** Limit on the lists that are kept for further SDKs, in bytes. */
    private static final int MAX_KEPT = 32 << 20;

    /** Memory counted for each list in addition to its bytes. */
    private static final int OVERHEAD = 500;

    /**
     * A complete list. It has no index, because the same list may belong to several states of the model.
     *
     * @param hash tells whether two lists are equal
     * @param services its services, see {@link KnownServices}
     */
    record Encoded(int hash, ByteString list, RoaringBitmap services) {
        /** The message with the list as of this index. */
        ByteString body(long index) {
            ServiceChangeSet first = ServiceChangeSet.newBuilder()
                    .setIndex(index)
                    .setPreviousIndex(-1)
                    .build();
            // The concatenation of two encoded messages is a message with the fields of both.
            return ByteString.fromArrayUnsafe(first.toByteArray()).concat(list);
        }
    }

    private final KnownServices numbers;
    private final Map<PolicyNumbers, Encoded> byPolicies = new IdentityHashMap<>();
    private long kept;
    /** See {@link ServiceCatalog#sources}. The whole catalog would keep the identities of an old state in memory. */
    private List<Object> sources = List.of();

    ServiceLists(KnownServices numbers) {
        this.numbers = numbers;
    }

    Encoded of(ServiceCatalog catalog, IdentityId identity) {
        List<Object> newest = catalog.sources();
        if (!areSame(sources, newest)) {
            clear();
            sources = newest;
        }
        PolicyNumbers policies = catalog.commonPolicies(identity);
        if (policies == null) {
            return encoded(catalog.everything(identity));
        }
        Encoded known = byPolicies.get(policies);
        if (known == null) {
            known = encoded(catalog.everything(identity));
            int size = OVERHEAD + known.list().size();
            if (kept + size > MAX_KEPT) {
                clear();
            }
            kept += size;
            byPolicies.put(policies, known);
        }
        return known;
    }

    /** Forgets all lists. */
    void clear() {
        byPolicies.clear();
        kept = 0;
    }

    private static boolean areSame(List<Object> some, List<Object> others) {
        return some.size() == others.size()
                && IntStream.range(0, some.size()).allMatch(i -> some.get(i) == others.get(i));
    }

    private Encoded encoded(ServiceChangeSet everything) {
        ServiceChangeSet list =
                everything.toBuilder().clearIndex().clearPreviousIndex().build();
        return new Encoded(list.hashCode(), ByteString.fromArrayUnsafe(list.toByteArray()), numbers.of(everything));
    }
}
