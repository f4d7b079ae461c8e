package io.zitipekko.transport.address;

import java.net.InetAddress;
import java.util.Locale;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * An address as configs of services have it (protocol/04 section 6.1): a host name, an IP address, a network such as
 * {@code 10.0.0.0/8}, or a wildcard such as {@code *.example.com}. Asks no name server.
 *
 * @param text the text of the config
 */
public record AddressPattern(String text) {
    private static final int EXACT = 1_000;

    /** How exactly this address describes the host; empty when it does not. A larger number is more exact. */
    public OptionalInt precision(String host) {
        String wanted = text.strip().toLowerCase(Locale.ROOT);
        String name = host.toLowerCase(Locale.ROOT);
        if (wanted.equals(name)) {
            return OptionalInt.of(EXACT);
        }
        if (wanted.startsWith("*.")) {
            return name.endsWith(wanted.substring(1)) ? OptionalInt.of(wanted.length()) : OptionalInt.empty();
        }
        return IpLiteral.parse(name)
                .flatMap(ip -> AddressRange.tryParse(wanted).filter(range -> range.contains(ip)))
                .map(range -> OptionalInt.of(range.isSingle() ? EXACT : range.prefixLength()))
                .orElse(OptionalInt.empty());
    }

    /** Whether this host is an IP address and no name. */
    public static boolean isLiteral(String host) {
        return IpLiteral.matches(host);
    }

    /** The bytes of an IP address; null for a name. */
    public static byte @Nullable [] literal(String text) {
        return IpLiteral.parse(text).map(InetAddress::getAddress).orElse(null);
    }
}
