package io.zitipekko.transport.address;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads IP addresses. Never asks a name server, as the JDK does for a text such as {@code 999.1.1.1}. */
public final class IpLiteral {
    private static final String OCTET = "(?:25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(?:\\." + OCTET + "){3}");
    /** At least two colons, and dots only after them (RFC 4291 section 2.2). So {@code db.de:3023} is none. */
    private static final Pattern LIKE_IPV6 = Pattern.compile("(?:\\p{XDigit}*+:){2,8}[\\p{XDigit}.]*+");

    private static final Pattern PADDING = Pattern.compile("\\b0{1,2}(?=[0-9])");

    private IpLiteral() {}

    /**
     * Empty for a name, for brackets or a zone, and for {@code 010.0.0.1}, which some programs read as octal. An
     * IPv4-mapped address yields its IPv4 address.
     */
    public static Optional<InetAddress> parse(String text) {
        boolean ipv4 = IPV4.matcher(text).matches();
        if (!ipv4 && !LIKE_IPV6.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            // The JDK looks up neither a valid IPv4 address nor a text in brackets.
            return Optional.of(InetAddress.getByName(ipv4 ? text : "[" + text + "]"));
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }

    /** Whether {@link #parse} reads this text. */
    public static boolean matches(String text) {
        return parse(text).isPresent();
    }

    /** Turns {@code 010.000.000.001} into {@code 10.0.0.1}, for a caller that reads it as decimal, as the JDK does. */
    public static String unpadded(String text) {
        return PADDING.matcher(text).replaceAll("");
    }

    /** @param bytes 4 or 16 */
    public static InetAddress of(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("IP address of " + bytes.length + " bytes (expected: 4 or 16)", e);
        }
    }
}
