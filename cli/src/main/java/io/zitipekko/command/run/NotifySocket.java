package io.zitipekko.command.run;

import com.sun.jna.LastErrorException;
import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Platform;
import io.zitipekko.transport.text.Explanation;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.slf4j.LoggerFactory;

/** The protocol of sd_notify(3). It needs a Unix datagram socket, which the JDK lacks. */
final class NotifySocket {
    private static final short AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int MSG_DONTWAIT = 0x40;

    private interface C extends Library {
        int socket(int domain, int type, int protocol) throws LastErrorException;

        NativeLong sendto(int socket, byte[] data, NativeLong length, int flags, byte[] address, int addressLength)
                throws LastErrorException;

        int close(int socket);
    }

    private NotifySocket() {}

    /** @param name a path, or an abstract name with a leading {@code @} */
    static void send(String name, String state) {
        byte[] path = name.replaceFirst("^@", "\0").getBytes(StandardCharsets.UTF_8);
        byte[] address = ByteBuffer.allocate(Short.BYTES + path.length)
                .order(ByteOrder.nativeOrder())
                .putShort(AF_UNIX)
                .put(path)
                .array();
        byte[] data = state.getBytes(StandardCharsets.UTF_8);
        try {
            C c = Native.load(Platform.C_LIBRARY_NAME, C.class);
            int socket = c.socket(AF_UNIX, SOCK_DGRAM, 0);
            try {
                c.sendto(socket, data, new NativeLong(data.length), MSG_DONTWAIT, address, address.length);
            } finally {
                c.close(socket);
            }
        } catch (LastErrorException | LinkageError e) {
            LoggerFactory.getLogger(NotifySocket.class)
                    .warn("cannot notify systemd at {}, so use Type=exec in the unit: {}", name, Explanation.of(e));
        }
    }
}
