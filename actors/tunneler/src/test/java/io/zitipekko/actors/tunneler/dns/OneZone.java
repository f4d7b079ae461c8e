package io.zitipekko.actors.tunneler.dns;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/** A service for a wildcard and for 192.168.0.0/16. */
record OneZone(String domain, Reach reach, Supplier<Flow<ByteString, ByteString, ?>> dial) implements Zones {
    /** Its hosts file has {@code listed.corp}, its search domain is {@code lan}, and mDNS may have {@code multicast.corp}. */
    static Flow<ByteString, ByteString, ?> host(Predicate<String> allowed, Forwarding upstream) {
        return new ResolverHost(allowed, upstream, new ResolverHost.OtherSources() {
                    @Override
                    public boolean lists(String name) {
                        return name.equals("listed.corp");
                    }

                    @Override
                    public boolean mayHave(String name) {
                        return name.equals("multicast.corp");
                    }

                    @Override
                    public List<String> searchDomains() {
                        return List.of("lan");
                    }
                })
                .flow();
    }

    private Optional<Zone> zoneIf(boolean covered) {
        return covered ? Optional.of(new Zone(domain, domain, reach, dial)) : Optional.empty();
    }

    @Override
    public Optional<Zone> of(String name) {
        return zoneIf(("." + name).endsWith("." + domain));
    }

    @Override
    public Optional<Zone> of(InetAddress address) {
        return zoneIf(address.getHostAddress().startsWith("192.168."));
    }

    @Override
    public boolean standsIn(String target, String alias) {
        return of(target).isPresent();
    }
}
