package io.zitipekko.actors.tunneler.host;

import io.zitipekko.actors.tunneler.dns.HostNames;
import io.zitipekko.actors.tunneler.dns.NameServerSettings;
import io.zitipekko.actors.tunneler.dns.RealAddresses;
import io.zitipekko.actors.tunneler.dns.Upstreams;
import io.zitipekko.actors.tunneler.resolver.MachineNameServers;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/** Many systems put their own name on loopback in {@code /etc/hosts}. DNS has the address at which their neighbors reach them. */
public final class OwnName {
    private final Upstreams upstreams;

    public OwnName(ClassicActorSystemProvider system, NameServerSettings dns) {
        this.upstreams = new Upstreams(system, MachineNameServers.orThoseOf(dns), dns.mode(), dns.addresses());
    }

    /** Only this machine's addresses, because a line in {@code /etc/hosts} may also be there to block another machine. */
    public CompletionStage<List<InetAddress>> addresses(String host) {
        return HostNames.normalized(host)
                .map(name -> RealAddresses.of(upstreams, name))
                .orElse(CompletableFuture.completedStage(List.of()))
                .thenApply(found -> found.stream().filter(OwnName::isOwn).toList());
    }

    private static boolean isOwn(InetAddress address) {
        try {
            return NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }
}
