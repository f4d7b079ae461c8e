package io.zitipekko.actors.tunneler.tproxy;

import io.zitipekko.transport.address.AddressPattern;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * An IPv4 or IPv6 network.
 *
 * @param address its first address; the constructor clears the bits after the prefix
 */
public record Subnet(InetAddress address, int prefix) {
    public Subnet {
        byte[] bytes = address.getAddress();
        if (prefix < 0 || prefix > 8 * bytes.length) {
            throw new IllegalArgumentException(
                    "prefix length: " + prefix + " (expected: 0 to " + 8 * bytes.length + ")");
        }
        for (int i = prefix / 8; i < bytes.length; i++) {
            bytes[i] &= (byte) (0xff00 >> Math.max(0, prefix - 8 * i));
        }
        address = address(bytes);
    }

    /** The network of this address alone. */
    public static Subnet of(InetAddress address) {
        return new Subnet(address, 8 * address.getAddress().length);
    }

    /** Reads {@code 10.0.0.0/8} or a single address. Asks no name server. */
    public static Subnet parse(String text) {
        String[] parts = text.split("/", 2);
        byte[] bytes = AddressPattern.literal(parts[0]);
        if (bytes == null || parts.length == 2 && !parts[1].matches("[0-9]{1,3}")) {
            throw new IllegalArgumentException("network: '" + text + "' (expected: an IP address or a CIDR block)");
        }
        return new Subnet(address(bytes), parts.length == 2 ? Integer.parseInt(parts[1]) : 8 * bytes.length);
    }

    /** Those of one family that are not part of another one, in order. */
    static List<Subnet> outermost(IpFamily family, Collection<Subnet> all) {
        List<Subnet> kept = new ArrayList<>();
        all.stream()
                .filter(subnet -> subnet.family() == family)
                .sorted(Comparator.comparing(Subnet::number).thenComparingInt(Subnet::prefix))
                .forEachOrdered(subnet -> {
                    if (kept.isEmpty() || !kept.get(kept.size() - 1).contains(subnet)) {
                        kept.add(subnet);
                    }
                });
        return kept;
    }

    private static InetAddress address(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(e);
        }
    }

    boolean contains(Subnet other) {
        return family() == other.family() && prefix <= other.prefix && equals(new Subnet(other.address, prefix));
    }

    boolean isSingle() {
        return prefix == 8 * address.getAddress().length;
    }

    IpFamily family() {
        return IpFamily.of(address);
    }

    private BigInteger number() {
        return new BigInteger(1, address.getAddress());
    }

    @Override
    public String toString() {
        return address.getHostAddress() + (isSingle() ? "" : "/" + prefix);
    }
}
