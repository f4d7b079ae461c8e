package io.zitipekko.transport.address;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An IPv4 or IPv6 range in CIDR notation, or one address. A range contains only addresses of its own family.
 *
 * @param address its first address; the constructor clears the bits after the prefix
 */
public record AddressRange(InetAddress address, int prefixLength) {
    /** The prefix length of the widest private network. */
    public static final int WIDEST_SUBNET = 8;

    private static final Pattern FORM = Pattern.compile("([^/]++)(?:/([0-9]{1,3}))?");
    private static final Comparator<AddressRange> ORDER = Comparator.comparingInt(AddressRange::addressBits)
            .thenComparing(range -> range.address.getAddress(), Arrays::compareUnsigned)
            .thenComparingInt(AddressRange::prefixLength);

    public AddressRange {
        byte[] bytes = address.getAddress();
        if (prefixLength < 0 || prefixLength > bits(address)) {
            throw new IllegalArgumentException(
                    "prefix length " + prefixLength + " (expected: 0 to " + bits(address) + ")");
        }
        for (int i = prefixLength / 8; i < bytes.length; i++) {
            bytes[i] &= (byte) (0xff00 >> Math.max(0, prefixLength - 8 * i));
        }
        address = IpLiteral.of(bytes);
    }

    /** The range of this address alone. */
    public static AddressRange of(InetAddress address) {
        return new AddressRange(address, bits(address));
    }

    /** @throws IllegalArgumentException where {@link #tryParse} is empty */
    public static AddressRange parse(String text) {
        return tryParse(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "address '" + text + "' (expected: an IP address, or a network such as 10.0.0.0/8)"));
    }

    /** Reads {@code 10.0.0.0/8}, {@code 10.0.0.1/8} or one {@link IpLiteral}. Ignores blanks around it. */
    public static Optional<AddressRange> tryParse(String text) {
        Matcher form = FORM.matcher(text.strip());
        if (!form.matches()) {
            return Optional.empty();
        }
        return IpLiteral.parse(form.group(1)).flatMap(address -> {
            int length = form.group(2) == null ? bits(address) : Integer.parseInt(form.group(2));
            return length > bits(address) ? Optional.empty() : Optional.of(new AddressRange(address, length));
        });
    }

    /** Those that are not part of another one, in order. */
    public static List<AddressRange> outermost(Collection<AddressRange> ranges) {
        List<AddressRange> kept = new ArrayList<>();
        for (AddressRange range : ranges.stream().sorted(ORDER).toList()) {
            if (kept.isEmpty() || !kept.getLast().contains(range)) {
                kept.add(range);
            }
        }
        return kept;
    }

    private static int bits(InetAddress address) {
        return 8 * address.getAddress().length;
    }

    /** 32 for IPv4, 128 for IPv6. */
    public int addressBits() {
        return bits(address);
    }

    public boolean isSingle() {
        return prefixLength == addressBits();
    }

    /** Whether it stands for the internet, as the few very wide routes do by which VPNs replace the default one. */
    public boolean isLikeDefaultRoute() {
        return prefixLength < WIDEST_SUBNET;
    }

    public boolean contains(InetAddress other) {
        return bits(other) == addressBits() && equals(new AddressRange(other, prefixLength));
    }

    public boolean contains(AddressRange other) {
        return prefixLength <= other.prefixLength && contains(other.address);
    }

    /** A single address has no prefix length. */
    @Override
    public String toString() {
        return AddressText.of(address) + (isSingle() ? "" : "/" + prefixLength);
    }
}
