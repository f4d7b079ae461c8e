package io.zitipekko.actors.tunneler.dns;

import io.zitipekko.actors.tunneler.dns.NameServer.Unanswerable;
import io.zitipekko.actors.tunneler.dns.Upstreams.Mode;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * Where a tunneler's name server listens, and whom the tunneler asks.
 *
 * @param addresses at least one; the system's resolver gets the first
 * @param upstreams empty for the machine's name servers
 */
public record NameServerSettings(
        List<InetSocketAddress> addresses, List<Upstream> upstreams, Mode mode, Unanswerable unanswerable) {
    public static final NameServerSettings DEFAULT =
            new NameServerSettings(List.of(NameListener.DEFAULT_ADDRESS), List.of(), Mode.SERIAL, Unanswerable.REFUSED);

    public NameServerSettings {
        addresses = List.copyOf(addresses);
        upstreams = List.copyOf(upstreams);
    }
}
