package io.zitipekko.transport.dial;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import jdk.net.ExtendedSocketOptions;

/**
 * A TCP handshake that ends with a reset in place of its last ACK. The server's kernel responds, but the program never
 * gets the connection, so it neither logs it nor counts it against the client. Only Linux can hold that ACK back. It does
 * so for 200 ms, within which the socket must be closed.
 */
public final class HalfOpen {
    /** The kernel repeats a SYN after one second. */
    static final Duration BEFORE_RETRANSMISSION = Duration.ofMillis(800);

    private static final int TRIES = 3;
    private static final int WAIT_MILLIS = 20;
    private static final int CONNECT_MILLIS = 5_000;

    private HalfOpen() {}

    /** Call it before the socket connects. Does nothing on other systems. */
    static void prepare(SocketChannel channel) throws IOException {
        if (channel.supportedOptions().contains(ExtendedSocketOptions.TCP_QUICKACK)) {
            channel.setOption(ExtendedSocketOptions.TCP_QUICKACK, false);
            channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        }
    }

    /** Tries it on loopback, because a sandbox may accept the option and ignore it. Blocks for a moment. */
    public static boolean works() throws IOException {
        try (SocketChannel any = SocketChannel.open()) {
            // On other systems, a listener could make the firewall ask the user.
            if (!any.supportedOptions().contains(ExtendedSocketOptions.TCP_QUICKACK)) {
                return false;
            }
        }
        // A pause of this process can spoil a try.
        for (int i = 0; i < TRIES; i++) {
            if (staysUnseen()) {
                return true;
            }
        }
        return false;
    }

    private static boolean staysUnseen() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            try (SocketChannel client = SocketChannel.open()) {
                prepare(client);
                client.socket()
                        .connect(new InetSocketAddress(server.getInetAddress(), server.getLocalPort()), CONNECT_MILLIS);
            }
            server.setSoTimeout(WAIT_MILLIS);
            try {
                server.accept().close();
                return false;
            } catch (SocketTimeoutException unseen) {
                return true;
            }
        }
    }
}
