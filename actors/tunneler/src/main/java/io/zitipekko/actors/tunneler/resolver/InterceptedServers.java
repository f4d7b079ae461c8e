package io.zitipekko.actors.tunneler.resolver;

import io.zitipekko.actors.tunneler.dns.WantedNames;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;

/**
 * Takes the queries for the name servers in {@code resolv.conf}. No file changes, so resolvconf, a local cache, Docker and a
 * kubelet work as before, and a C library that asks all servers at once gets the same reply from each.
 */
final class InterceptedServers implements Registration {
    private final Machine machine;
    private final Consumer<List<InetSocketAddress>> interception;
    private List<InetSocketAddress> intercepted = List.of();

    InterceptedServers(Machine machine, Consumer<List<InetSocketAddress>> interception) {
        this.machine = machine;
        this.interception = interception;
    }

    @Override
    public boolean keep(WantedNames wanted) {
        List<InetAddress> listed = new ResolvConf(machine.text("etc/resolv.conf")).servers();
        return intercept((listed.isEmpty() ? List.of(InetAddress.getLoopbackAddress()) : listed)
                .stream()
                        // Their queries are bound to an interface, and cannot be routed to us.
                        .filter(server -> server.getAddress().length == 4 || !server.isLinkLocalAddress())
                        .map(server -> new InetSocketAddress(server, 53))
                        .distinct()
                        .toList());
    }

    @Override
    public void close() {
        intercept(List.of());
    }

    private boolean intercept(List<InetSocketAddress> now) {
        boolean changed = !now.equals(intercepted);
        if (changed) {
            interception.accept(now);
            intercepted = now;
        }
        return changed;
    }
}
