package io.zitipekko.transport.dial;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Follows a TFTP server to the new port from which it answers each request (RFC 1350, section 4). The client sees a single port, so it
 * needs no second flow, and no right to the server's other ports. Only the packets of a transfer pass to and from the new one. Not
 * thread-safe.
 */
final class TftpTransfer {
    private static final int READ = 1;
    private static final int WRITE = 2;
    private static final int DATA = 3;
    private static final int OPTIONS_ACCEPTED = 6;

    /** The limit of RFC 2347. */
    private static final int MAX_REQUEST_LENGTH = 512;

    private static final Pattern FILE_AND_MODE = Pattern.compile("[^\\x00]+\\x00(?i:octet|netascii)\\x00");

    private final List<InetSocketAddress> servers;
    private final Predicate<InetSocketAddress> allowed;
    private int requests;
    private @Nullable InetSocketAddress peer;
    /** A repeated request starts a second transfer. The client cannot tell them apart, so its first response chooses. */
    private boolean chosen;

    /** @param servers the addresses of one server, with the port for requests */
    TftpTransfer(List<InetSocketAddress> servers, Predicate<InetSocketAddress> allowed) {
        this.servers = servers;
        this.allowed = allowed;
    }

    static boolean isRequest(ByteString data) {
        return (opcode(data) == READ || opcode(data) == WRITE)
                && FILE_AND_MODE
                        .matcher(data.slice(2, MAX_REQUEST_LENGTH).decodeString(StandardCharsets.ISO_8859_1))
                        .lookingAt();
    }

    private static boolean isOfTransfer(ByteString data) {
        return opcode(data) >= DATA && opcode(data) <= OPTIONS_ACCEPTED;
    }

    private static int opcode(ByteString data) {
        return data.size() >= 2 && data.apply(0) == 0 ? data.apply(1) : -1;
    }

    /** Where a datagram of the client goes; empty to drop it. */
    Optional<InetSocketAddress> destination(ByteString data) {
        if (!isOfTransfer(data)) {
            chosen = false;
            return Optional.of(portForRequests());
        }
        chosen = peer != null;
        return Optional.ofNullable(peer).filter(this::mayUse);
    }

    /** No refusal reaches a socket that is not connected, so each repeated request tries the next address. */
    private InetSocketAddress portForRequests() {
        return Optional.ofNullable(peer)
                .flatMap(this::serverOf)
                .orElseGet(() -> servers.get(Math.floorMod(requests++, servers.size())));
    }

    /** Whether the client gets this datagram. */
    boolean accepts(Datagram datagram) {
        InetSocketAddress from = datagram.peer();
        if (!isOfTransfer(datagram.data()) || (chosen && !from.equals(peer)) || !mayUse(from)) {
            return false;
        }
        peer = from;
        return true;
    }

    private boolean mayUse(InetSocketAddress port) {
        return serverOf(port)
                .filter(server -> server.equals(port) || allowed.test(port))
                .isPresent();
    }

    private Optional<InetSocketAddress> serverOf(InetSocketAddress port) {
        return servers.stream()
                .filter(server -> server.getAddress().equals(port.getAddress()))
                .findFirst();
    }
}
