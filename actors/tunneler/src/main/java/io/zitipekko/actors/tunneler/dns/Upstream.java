package io.zitipekko.actors.tunneler.dns;

import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.IpLiteral;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A name server to which queries are forwarded.
 *
 * @param tcpOnly false to ask over UDP first
 */
public record Upstream(InetSocketAddress address, boolean tcpOnly) {
    private static final Pattern URL = Pattern.compile("(?:(udp|tcp)://)?([^/]+)/?");

    /** Reads a value of {@code --dnsUpstream}. A host name is refused, because its look-up would come back to us. */
    public static Upstream parse(String text) {
        Matcher url = URL.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!url.matches()) {
            throw invalid(text);
        }
        return HostPort.tryParse(url.group(2), 53)
                .filter(server -> server.port() > 0)
                .flatMap(server -> IpLiteral.parse(server.host()).map(ip -> new InetSocketAddress(ip, server.port())))
                .map(server -> new Upstream(server, "tcp".equals(url.group(1))))
                .orElseThrow(() -> invalid(text));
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
