package io.zitipekko.transport.dial;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/**
 * The addresses of the only peer of a {@link UdpSocket}. UDP has no handshake, so the first datagrams are the test: if an
 * address refuses them, they go to the next one. Silence is no refusal, because many servers never answer. Not
 * thread-safe.
 */
final class UdpServer {
    /** A later refusal means that the server has stopped. It has received the first datagrams, so none is repeated. */
    private static final Duration REFUSES_WITHIN = Duration.ofSeconds(3);

    private static final int MAX_KEPT = 32;
    private static final int MAX_KEPT_BYTES = 64 << 10;

    private final List<InetSocketAddress> addresses;
    private final List<ByteString> kept = new ArrayList<>();
    private int current;
    private int keptBytes;
    private long firstSent;
    private boolean settled;

    UdpServer(List<InetSocketAddress> addresses) {
        this.addresses = addresses;
    }

    /**
     * The addresses to which this machine has a route; without any route, the first one.
     *
     * @param local our own address; empty for any
     */
    static List<InetAddress> reachable(List<InetAddress> addresses, Optional<InetSocketAddress> local) {
        if (addresses.size() == 1) {
            return addresses;
        }
        List<InetAddress> routed = AddressOrder.interleaved(addresses).stream()
                .filter(address -> local.isPresent()
                        ? local.get().getAddress() instanceof Inet4Address == address instanceof Inet4Address
                        : hasRoute(address))
                .toList();
        return routed.isEmpty() ? List.of(addresses.getFirst()) : routed;
    }

    private static boolean hasRoute(InetAddress address) {
        try (DatagramChannel trial = DatagramChannel.open()) {
            // This sends nothing, and any port will do.
            trial.connect(new InetSocketAddress(address, 9));
            return true;
        } catch (IOException | UnsupportedAddressTypeException _) {
            return false;
        }
    }

    InetSocketAddress address() {
        return addresses.get(current);
    }

    void sending(ByteString data) {
        if (kept.isEmpty()) {
            firstSent = System.nanoTime();
        }
        if (isOnTrial() && kept.size() < MAX_KEPT && keptBytes + data.size() <= MAX_KEPT_BYTES) {
            kept.add(data);
            keptBytes += data.size();
        }
    }

    /** The server is at the current address. */
    void settle() {
        settled = true;
        kept.clear();
    }

    /** The current address has refused a datagram. False if there is no other one to try. */
    boolean moveOn() {
        if (!isOnTrial()) {
            return false;
        }
        current++;
        firstSent = System.nanoTime();
        return true;
    }

    /** The datagrams that earlier addresses have refused. */
    List<ByteString> undelivered() {
        return List.copyOf(kept);
    }

    private boolean isOnTrial() {
        if (System.nanoTime() - firstSent > REFUSES_WITHIN.toNanos()) {
            settle();
        }
        return !settled && current + 1 < addresses.size();
    }
}
