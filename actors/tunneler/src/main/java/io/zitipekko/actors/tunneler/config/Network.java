package io.zitipekko.actors.tunneler.config;

import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.address.AddressText;
import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * An IP network, or one address.
 *
 * @param address its first address; the constructor clears the other bits
 */
public record Network(InetAddress address, int prefixLength) {
    public Network {
        byte[] bytes = address.getAddress();
        if (prefixLength < 0 || prefixLength > 8 * bytes.length) {
            throw new IllegalArgumentException(
                    "prefix length " + prefixLength + " (expected: 0 to " + 8 * bytes.length + ")");
        }
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (bytes[i] & 0xff00 >> Math.max(0, Math.min(8, prefixLength - 8 * i)));
        }
        address = address(bytes);
    }

    /** @throws IllegalArgumentException unless the text is an IP address, with or without a prefix length */
    public static Network parse(String text) {
        String[] parts = text.strip().split("/", -1);
        byte[] bytes = AddressPattern.literal(parts[0]);
        if (bytes == null || parts.length > 2 || parts.length == 2 && !parts[1].matches("[0-9]{1,3}")) {
            throw new IllegalArgumentException(
                    "address '" + text + "' (expected: an IP address, or a network such as 10.0.0.0/8)");
        }
        return new Network(address(bytes), parts.length == 1 ? 8 * bytes.length : Integer.parseInt(parts[1]));
    }

    private static InetAddress address(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }

    public boolean contains(InetAddress other) {
        return other.getClass() == address.getClass() && equals(new Network(other, prefixLength));
    }

    @Override
    public String toString() {
        return AddressText.of(address) + (prefixLength == 8 * address.getAddress().length ? "" : "/" + prefixLength);
    }
}
