package io.zitipekko.transport.tls.listener;

import io.zitipekko.transport.address.IpLiteral;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;

/**
 * What a load balancer sends before a client's bytes, in version 1 or 2 of the PROXY protocol.
 *
 * @param length 0 if the connection has no header
 * @param client empty if the connection is the load balancer's own, as for a health check, or is not TCP over IP
 */
public record ProxyHeader(int length, Optional<InetSocketAddress> client) {
    /** The protocol allows 64 KiB in version 2. The extensions of known load balancers take a few hundred bytes. */
    static final int MAX_LENGTH = 4096;

    private static final int MAX_LINE_LENGTH = 107;
    private static final int FIXED_PART = 16;
    private static final int LOCAL = 0x20;
    private static final int PROXY = 0x21;
    private static final int TCP4 = 0x11;
    private static final int TCP6 = 0x21;
    private static final ByteString VERSION_1 = ByteString.fromString("PROXY ");
    private static final ByteString VERSION_2 = ByteString.fromString("\r\n\r\n\0\r\nQUIT\n");
    private static final Pattern LINE =
            Pattern.compile("PROXY (?:UNKNOWN(?: .*)?|TCP[46] (\\S++) \\S++ ([0-9]{1,5}) [0-9]{1,5})\r\n");

    /**
     * No TLS record begins like a header, so a connection may also come without one.
     *
     * @return empty while bytes are missing
     */
    public static Optional<ProxyHeader> parse(ByteString received) throws ProtocolException {
        if (received.take(VERSION_1.size()).equals(VERSION_1.take(received.size()))) {
            return line(received.take(MAX_LINE_LENGTH).decodeString(StandardCharsets.ISO_8859_1));
        }
        if (received.take(VERSION_2.size()).equals(VERSION_2.take(received.size()))) {
            return received.size() < FIXED_PART ? Optional.empty() : binary(received);
        }
        return Optional.of(new ProxyHeader(0, Optional.empty()));
    }

    private static Optional<ProxyHeader> line(String start) throws ProtocolException {
        int length = start.indexOf('\n') + 1;
        if (length == 0 && start.length() < MAX_LINE_LENGTH) {
            return Optional.empty();
        }
        Matcher line = LINE.matcher(start.substring(0, length));
        if (!line.matches()) {
            throw new ProtocolException("its line is malformed, or longer than " + MAX_LINE_LENGTH + " bytes");
        }
        if (line.group(1) == null) {
            return Optional.of(new ProxyHeader(length, Optional.empty()));
        }
        int port = Integer.parseInt(line.group(2));
        InetSocketAddress client = IpLiteral.parse(line.group(1))
                .filter(_ -> port <= 0xffff)
                .map(address -> new InetSocketAddress(address, port))
                .orElseThrow(() -> new ProtocolException("the client's address or port is malformed"));
        return Optional.of(new ProxyHeader(length, Optional.of(client)));
    }

    private static Optional<ProxyHeader> binary(ByteString received) throws ProtocolException {
        ByteBuffer in = received.drop(VERSION_2.size()).take(MAX_LENGTH).asByteBuffer();
        int command = Byte.toUnsignedInt(in.get());
        int family = Byte.toUnsignedInt(in.get());
        int length = FIXED_PART + Short.toUnsignedInt(in.getShort());
        byte[] address = new byte[command == LOCAL ? 0 : family == TCP4 ? 4 : family == TCP6 ? 16 : 0];
        if (command != LOCAL && command != PROXY) {
            throw new ProtocolException("its version or command is unknown");
        }
        int shortest = FIXED_PART + (address.length == 0 ? 0 : 2 * (address.length + Short.BYTES));
        if (length < shortest || length > MAX_LENGTH) {
            throw new ProtocolException(
                    "it has " + length + " bytes (expected: " + shortest + " to " + MAX_LENGTH + ")");
        }
        if (received.size() < length) {
            return Optional.empty();
        }
        if (address.length == 0) {
            return Optional.of(new ProxyHeader(length, Optional.empty()));
        }
        int port = Short.toUnsignedInt(in.get(address).getShort(in.position() + address.length));
        return Optional.of(new ProxyHeader(length, Optional.of(new InetSocketAddress(IpLiteral.of(address), port))));
    }
}
