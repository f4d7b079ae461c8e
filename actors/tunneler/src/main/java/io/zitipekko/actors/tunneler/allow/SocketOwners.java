package io.zitipekko.actors.tunneler.allow;

import io.zitipekko.transport.system.OperatingSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Asks Linux which user has the other end of a connection from this machine. All methods block.
 *
 * @param process the folder of this process in {@code /proc}
 */
public record SocketOwners(Path process) {
    public static final SocketOwners LINUX = new SocketOwners(Path.of("/proc/self"));

    private static final int UID = 7;
    private static final int INODE = 9;
    /** The kernel may skip a row when other sockets close while it writes the table. */
    private static final int ATTEMPTS = 3;

    public boolean isAvailable() {
        return OperatingSystem.isLinux() && Files.isReadable(process.resolve("net/tcp"));
    }

    /** False if the client's socket is not found. */
    public boolean isOwn(InetSocketAddress client, InetSocketAddress server) {
        return uid(client, server)
                .flatMap(uid -> row("status", "Uid:\t").filter(own -> own.get(2).equals(uid)))
                .isPresent();
    }

    /** Empty if the client has no open socket here. */
    Optional<String> uid(InetSocketAddress client, InetSocketAddress server) {
        // A socket for IPv6 has a mapped address for IPv4.
        String mapped = client.getAddress() instanceof Inet4Address
                ? words(new byte[] {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1})
                : "";
        for (int i = 0; i < ATTEMPTS; i++) {
            Optional<List<String>> row = row("net/tcp", ": " + text(client) + " " + text(server) + " ")
                    .or(() -> row("net/tcp6", ": " + mapped + text(client) + " " + mapped + text(server) + " "));
            if (row.isPresent()) {
                // A closed socket has no inode, and seems to be root's.
                return row.filter(cells -> !cells.get(INODE).equals("0")).map(cells -> cells.get(UID));
            }
        }
        return Optional.empty();
    }

    private Optional<List<String>> row(String table, String part) {
        Path file = process.resolve(table);
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.contains(part))
                    .findFirst()
                    .map(line -> List.of(line.strip().split("\\s+", -1)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(InetSocketAddress address) {
        return words(address.getAddress().getAddress()) + String.format(Locale.ROOT, ":%04X", address.getPort());
    }

    private static String words(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
        StringBuilder text = new StringBuilder();
        while (buffer.hasRemaining()) {
            text.append(String.format(Locale.ROOT, "%08X", buffer.getInt()));
        }
        return text.toString();
    }
}
