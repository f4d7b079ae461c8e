package io.zitipekko.actors.tunneler.dns;

import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/** Tells the name server whose hosts know the real records of a name. Names are {@linkplain HostNames#normalized normalized}. */
public interface Zones {
    /** How much of a name's answers its host decides. Each value includes those before it. */
    enum Reach {
        /** SRV, MX and TXT records, as between OpenZiti's tunnelers. */
        OPENZITI,
        /** All records but addresses and aliases. */
        RECORDS,
        /** Also whether the name is an alias. */
        ALIASES,
        /** Also whether the name exists. */
        EXISTENCE;

        public boolean includes(Reach other) {
            return compareTo(other) >= 0;
        }
    }

    /**
     * The hosts of one service.
     *
     * @param key equal for the same service of the same identity
     * @param dial opens a connection to a {@link ResolverHost}. Each element of the flow is one payload
     */
    record Zone(Object key, String service, Reach reach, Supplier<Flow<ByteString, ByteString, ?>> dial) {}

    /** Also for the domain of a wildcard itself. */
    Optional<Zone> of(String name);

    /** For an address that programs reach through a service. */
    Optional<Zone> of(InetAddress address);

    /** Whether programs reach at the target's address all that they reach at the alias's. */
    boolean standsIn(String target, String alias);
}
