package io.zitipekko.bodies.destination;

import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.IpLiteral;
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

    AddressRange source() {
        return new AddressRange(IpLiteral.parse(from).orElseThrow(), prefixLength);
    }

    /** The translated address; null if this translation does not concern it. */
    @Nullable
    String apply(String address) {
        return IpLiteral.parse(address)
                .filter(source()::contains)
                .map(ip -> apply(AddressRange.of(ip)).address().getHostAddress())
                .orElse(null);
    }

    /** @param range a part of the {@link #source} */
    AddressRange apply(AddressRange range) {
        byte[] bytes = range.address().getAddress();
        byte[] oldPrefix = source().address().getAddress();
        byte[] newPrefix = new AddressRange(IpLiteral.parse(to).orElseThrow(), prefixLength)
                .address()
                .getAddress();
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (bytes[i] & ~oldPrefix[i] | newPrefix[i]);
        }
        return new AddressRange(IpLiteral.of(bytes), range.prefixLength());
    }
}
