package io.zitipekko.transport;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Many desktops and containers have IPv6 turned off. */
public final class Ipv6 {
    private Ipv6() {}

    /** Skips the test on such a machine. With {@code CI_IPV6=required} it fails instead. */
    public static void assume() {
        try {
            new DatagramSocket(new InetSocketAddress("::1", 0)).close();
        } catch (IOException | UnsupportedAddressTypeException e) {
            if ("required".equals(System.getenv("CI_IPV6"))) {
                throw new AssertionError("CI_IPV6=required, but this machine has no IPv6", e);
            }
            Assumptions.abort("this machine has no IPv6");
        }
    }

    /** The same, if one of these is an IPv6 address. */
    public static void assumeFor(String... addresses) {
        if (Stream.of(addresses).anyMatch(address -> address.contains(":"))) {
            assume();
        }
    }
}
