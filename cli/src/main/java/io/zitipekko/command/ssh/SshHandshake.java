package io.zitipekko.command.ssh;

import io.zitipekko.transport.thread.Background;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The key exchange of RFC 4253, up to the server's signed reply. It shows what sshd's own check cannot, such as a denial by SELinux. Blocks. */
final class SshHandshake {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_PACKET_LENGTH = 35_000;
    private static final int KEXINIT = 20;
    private static final int ECDH_INIT = 30;
    private static final int ECDH_REPLY = 31;
    private static final int COOKIE_BYTES = 16;

    /** The base point of each curve, as the client's public key. No secret follows from this exchange. */
    private static final Map<String, String> POINTS = Map.of(
            "curve25519-sha256", "09" + "00".repeat(31),
            "ecdh-sha2-nistp256",
                    "046b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296"
                            + "4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5");

    private final DataInputStream in;
    private final OutputStream out;

    private SshHandshake(SocketChannel channel) {
        this.in = new DataInputStream(Channels.newInputStream(channel));
        this.out = Channels.newOutputStream(channel);
    }

    /** @param request for the script behind the socket */
    static void with(Path socket, String request) throws IOException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            Background.after(TIMEOUT).execute(() -> abort(channel));
            new SshHandshake(channel).exchange(request);
        } catch (EOFException e) {
            throw new IOException("it has closed the connection", e);
        } catch (ClosedChannelException e) {
            throw new IOException("it has not answered within " + TIMEOUT.toSeconds() + " s", e);
        }
    }

    private static void abort(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void exchange(String request) throws IOException {
        out.write((request + "SSH-2.0-ziti_pekko_setup\r\n").getBytes(StandardCharsets.UTF_8));
        byte ofVersion = 0;
        for (int i = 0; i < 255 && ofVersion != '\n'; i++) {
            ofVersion = in.readByte();
        }
        ByteBuffer offer = receive(KEXINIT).position(1 + COOKIE_BYTES);
        byte[] list = new byte[Math.min(offer.getInt(), offer.remaining())];
        offer.get(list);
        // If the owner allows only other methods, the offer must do: the confined process has sent it.
        Optional<String> method = Stream.of(new String(list, StandardCharsets.US_ASCII).split(","))
                .filter(POINTS::containsKey)
                .findFirst();
        if (method.isPresent()) {
            byte[] name = method.get().getBytes(StandardCharsets.US_ASCII);
            // The server's own lists of all other algorithms suit it.
            send(ByteBuffer.allocate(MAX_PACKET_LENGTH)
                    .put((byte) KEXINIT)
                    .put(new byte[COOKIE_BYTES])
                    .putInt(name.length)
                    .put(name)
                    .put(offer));
            byte[] point = HexFormat.of().parseHex(POINTS.getOrDefault(method.get(), ""));
            send(ByteBuffer.allocate(MAX_PACKET_LENGTH)
                    .put((byte) ECDH_INIT)
                    .putInt(point.length)
                    .put(point));
            receive(ECDH_REPLY);
        }
    }

    private ByteBuffer receive(int type) throws IOException {
        int length = in.readInt();
        int padding = in.readUnsignedByte();
        if (length > MAX_PACKET_LENGTH || length - padding < 2 + COOKIE_BYTES + Integer.BYTES) {
            throw new IOException("it has sent a packet of " + length + " bytes");
        }
        byte[] packet = new byte[length - 1];
        in.readFully(packet);
        if (packet[0] != type) {
            throw new IOException("it has sent message " + packet[0] + " (expected: " + type + ")");
        }
        return ByteBuffer.wrap(packet, 0, packet.length - padding);
    }

    private void send(ByteBuffer payload) throws IOException {
        int size = payload.flip().remaining();
        int padding = 4 + Math.floorMod(-(size + 9), 8);
        out.write(ByteBuffer.allocate(5 + size + padding)
                .putInt(1 + size + padding)
                .put((byte) padding)
                .put(payload)
                .array());
    }
}
