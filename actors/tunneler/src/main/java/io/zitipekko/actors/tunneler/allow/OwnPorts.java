package io.zitipekko.actors.tunneler.allow;

import io.zitipekko.actors.tunneler.overlay.Protocol;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Where a tunneler's proxy, local ports and name server listen. They trust the tunneler's user, so a hosted connection that entered
 * them would act for that user in each of the machine's networks. Thread-safe.
 */
public final class OwnPorts {
    static final String REFUSAL =
            "the target is the host's own proxy, local port or name server: choose another target";

    private record Listener(Protocol protocol, InetSocketAddress at) {}

    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    /** Returns what to run once the port is closed. */
    public Runnable add(Protocol protocol, InetSocketAddress at) {
        Listener listener = new Listener(protocol, at);
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Whether a connection to this target would reach one of them. */
    public boolean includes(Protocol protocol, InetAddress target, int port) {
        return listeners.stream()
                .anyMatch(own -> own.protocol() == protocol
                        && own.at().getPort() == port
                        && leadsTo(
                                AllowedTargets.range(target).address(), own.at().getAddress()));
    }

    /** The kernel takes an unspecified target for one of the machine's own addresses. */
    private static boolean leadsTo(InetAddress target, InetAddress bound) {
        return target.equals(bound) || target.isAnyLocalAddress() || (bound.isAnyLocalAddress() && isLocal(target));
    }

    private static boolean isLocal(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException unknown) {
            return true;
        }
    }
}
