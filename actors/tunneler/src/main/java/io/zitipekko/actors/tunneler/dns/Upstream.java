package io.zitipekko.actors.tunneler.dns;

import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.address.AddressText;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A name server to which queries are forwarded.
 *
 * @param tcpOnly false to ask over UDP first
 */
public record Upstream(InetSocketAddress address, boolean tcpOnly) {
    private static final Pattern URL =
            Pattern.compile("(?:(udp|tcp)://)?(?:\\[([^]]+)]|([^:/]+)|([0-9a-f:]+$))(?::([0-9]{1,5}))?/?");

    /** Reads a value of {@code --dnsUpstream}. A host name is refused, because its look-up would come back to us. */
    public static Upstream parse(String text) {
        Matcher url = URL.matcher(text.strip().toLowerCase(Locale.ROOT));
        try {
            if (url.matches()) {
                String host = url.group(2) != null ? url.group(2) : url.group(3) != null ? url.group(3) : url.group(4);
                int port = url.group(5) == null ? 53 : Integer.parseInt(url.group(5));
                if (AddressPattern.isLiteral(host) && port > 0 && port <= 65_535) {
                    return new Upstream(
                            new InetSocketAddress(InetAddress.getByName(host), port), "tcp".equals(url.group(1)));
                }
            }
        } catch (UnknownHostException e) {
            throw invalid(text);
        }
        throw invalid(text);
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException("invalid upstream name server '" + text
                + "' (expected: an IP address, as in udp://10.0.0.2:53 or tcp://[fd00::2]:53)");
    }

    @Override
    public String toString() {
        return (tcpOnly ? "tcp://" : "udp://") + AddressText.of(address);
    }
}
