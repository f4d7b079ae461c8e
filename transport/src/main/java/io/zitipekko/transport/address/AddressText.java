package io.zitipekko.transport.address;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats socket addresses for logs and messages. */
public final class AddressText {
    private static final Pattern ZEROS = Pattern.compile("(?<![0-9a-f])(0(?::0)+)(?![0-9a-f])");

    private AddressText() {}

    /** An address as {@code host:port} or {@code [2001:db8::1]:port}, for people. Makes no name look-up. */
    public static String of(InetSocketAddress address) {
        String host = address.getHostString();
        return new HostPort(host.indexOf(':') >= 0 ? shortened(host) : host, address.getPort()).toString();
    }

    /** An IP address as {@code 192.0.2.1} or {@code 2001:db8::1}, without its zone. */
    public static String of(InetAddress address) {
        String text = address.getHostAddress();
        int zone = text.indexOf('%');
        return text.indexOf(':') < 0 ? text : shortened(zone < 0 ? text : text.substring(0, zone));
    }

    /** Leaves out the longest row of zeros, as everybody writes IPv6 addresses (RFC 5952). */
    private static String shortened(String address) {
        Matcher zeros = ZEROS.matcher(address);
        int start = 0;
        int end = 0;
        while (zeros.find()) {
            if (zeros.end() - zeros.start(1) > end - start) {
                start = zeros.start(1);
                end = zeros.end();
            }
        }
        return end == 0
                ? address
                : address.substring(0, Math.max(0, start - 1)) + "::"
                        + address.substring(end).replaceFirst("^:", "");
    }
}
