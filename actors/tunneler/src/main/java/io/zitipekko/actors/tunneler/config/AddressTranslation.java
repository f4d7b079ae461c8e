package io.zitipekko.actors.tunneler.config;

import io.zitipekko.transport.address.AddressPattern;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the network of an IP address and keeps its last bits: from 192.168.0.0 to 10.0.1.0 with 24 bits turns 192.168.0.7
 * into 10.0.1.7.
 */
public record AddressTranslation(String from, String to, int prefixLength) {
    public AddressTranslation {
        byte[] network = AddressPattern.literal(from);
        byte[] other = AddressPattern.literal(to);
        if (network == null
                || other == null
                || network.length != other.length
                || prefixLength < 0
                || prefixLength > 8 * network.length) {
            throw new IllegalArgumentException("forwardAddressTranslations: from '" + from + "' to '" + to + "' with "
                    + prefixLength
                    + " bits (expected: two IP addresses of the same family, and a prefix length that fits them)");
        }
    }

    /** The translated address; null if this translation does not concern it. */
    @Nullable
    String apply(String address) {
        byte[] ip = AddressPattern.literal(address);
        byte[] target = AddressPattern.literal(to);
        if (ip == null
                || target == null
                || new AddressPattern(from + "/" + prefixLength)
                        .precision(address)
                        .isEmpty()) {
            return null;
        }
        for (int i = 0; i < ip.length; i++) {
            int networkBits = Math.max(0, Math.min(8, prefixLength - 8 * i));
            int network = 0xff << (8 - networkBits) & 0xff;
            ip[i] = (byte) (target[i] & network | ip[i] & ~network);
        }
        try {
            return InetAddress.getByAddress(ip).getHostAddress();
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }
}
