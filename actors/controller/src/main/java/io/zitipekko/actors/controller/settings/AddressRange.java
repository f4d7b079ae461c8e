package io.zitipekko.actors.controller.settings;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;

/**
 * A range of IP addresses.
 *
 * @param first any address of the range
 * @param prefix number of leading bits that all its addresses share
 */
public record AddressRange(InetAddress first, int prefix) {
    /** Matches only literal addresses, so that no text leads to a name look-up. */
    private static final Pattern LITERAL = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F:]*:[0-9a-fA-F:.]*");

    public AddressRange {
        if (prefix < 0 || prefix > first.getAddress().length * 8) {
            throw new IllegalArgumentException("address range '" + first.getHostAddress() + "/" + prefix
                    + "' (expected: a prefix of 0 to " + first.getAddress().length * 8 + " bits)");
        }
    }

    /**
     * Reads {@code 10.0.0.0/8} or a single address.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static AddressRange of(String text) {
        int slash = text.indexOf('/');
        String address = slash < 0 ? text : text.substring(0, slash);
        try {
            if (LITERAL.matcher(address).matches()) {
                InetAddress first = InetAddress.getByName(address);
                int bits = first.getAddress().length * 8;
                return new AddressRange(first, slash < 0 ? bits : Integer.parseInt(text.substring(slash + 1)));
            }
        } catch (UnknownHostException | NumberFormatException e) {
            // The exception below describes the fault.
        }
        throw new IllegalArgumentException(
                "address range '" + text + "' (expected: an address such as 10.1.2.3, or a range such as 10.0.0.0/8)");
    }

    /** Whether a text is a literal address, which needs no name look-up. */
    public static boolean isAddress(String text) {
        return LITERAL.matcher(text).matches();
    }

    /** Whether the range contains an address. An IPv4 range never contains an IPv6 address, nor the reverse. */
    public boolean contains(InetAddress address) {
        byte[] mine = first.getAddress();
        byte[] its = address.getAddress();
        if (mine.length != its.length) {
            return false;
        }
        for (int bit = 0; bit < prefix; bit += 8) {
            int mask = 0xff << Math.max(0, 8 - (prefix - bit)) & 0xff;
            if ((mine[bit / 8] & mask) != (its[bit / 8] & mask)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public String toString() {
        return first.getHostAddress() + "/" + prefix;
    }
}
