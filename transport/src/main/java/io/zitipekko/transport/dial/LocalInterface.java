package io.zitipekko.transport.dial;

import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.text.Cause;
import java.net.ConnectException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The network interface from which connections go out, on a machine with several. It is looked up for each connection,
 * because it may appear later.
 *
 * @param name its name, or one of its addresses
 */
public record LocalInterface(String name) {
    /** The address for connections to {@code remote}: the given one, or the interface's main one of the same kind. */
    InetAddress towards(InetAddress remote) throws ConnectException {
        try {
            return addresses().stream()
                    .filter(own -> own instanceof Inet4Address == remote instanceof Inet4Address)
                    .findFirst()
                    .orElseThrow(() -> new ConnectException("interface '" + name + "' of this machine has no "
                            + (remote instanceof Inet4Address ? "IPv4" : "IPv6") + " address"));
        } catch (SocketException e) {
            throw e instanceof ConnectException known ? known : new ConnectException(Cause.text(e));
        }
    }

    private List<InetAddress> addresses() throws SocketException {
        NetworkInterface named = NetworkInterface.getByName(name);
        byte[] ip = AddressPattern.literal(name);
        return named != null
                ? addresses(named)
                : NetworkInterface.networkInterfaces()
                        .flatMap(NetworkInterface::inetAddresses)
                        // Java's own text of an IPv6 address ends with the interface, as in fe80:0:0:0:0:0:0:1%eth0.
                        .filter(own -> MessageDigest.isEqual(own.getAddress(), ip)
                                || own.getHostAddress().equals(name))
                        .toList();
    }

    /** The addresses of a network interface: the main IPv4 address before its others, link-local ones last. */
    public static List<InetAddress> addresses(NetworkInterface network) {
        return mainFirst(network.inetAddresses().toList());
    }

    static List<InetAddress> mainFirst(List<InetAddress> ofTheJdk) {
        List<InetAddress> all = new ArrayList<>(ofTheJdk);
        // The JDK puts each address before those that the system names earlier.
        Collections.reverse(all);
        // Other networks cannot be reached from a link-local address.
        all.sort(Comparator.comparing(InetAddress::isLinkLocalAddress));
        return all;
    }

    @Override
    public String toString() {
        return name;
    }
}
