package io.zitipekko.transport.linux;

import com.sun.jna.LastErrorException;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.NetworkChannel;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * While this process intercepts traffic, its outgoing sockets carry a firewall mark, by which the rules let them pass.
 * The setting is global because the rules are: they apply to all actor systems of the process.
 */
public final class OwnSockets {
    private record Marking(int mark, Predicate<InetAddress> borrowed) {}

    private static volatile @Nullable Marking marking;

    private OwnSockets() {}

    /** @param borrowed the addresses that sockets may bind although this machine does not have them */
    public static void mark(int mark, Predicate<InetAddress> borrowed) {
        marking = new Marking(mark, borrowed);
    }

    public static void stopMarking() {
        marking = null;
    }

    /**
     * Call it before the socket is bound or connected.
     *
     * @param local the address that it will bind, if any
     */
    public static void prepare(NetworkChannel channel, @Nullable InetSocketAddress local) throws IOException {
        Marking current = marking;
        if (current == null) {
            return;
        }
        int socket = Descriptors.of(channel);
        try {
            LibC.option(socket, LibC.SOL_SOCKET, LibC.SO_MARK, current.mark());
            if (local != null && current.borrowed().test(local.getAddress())) {
                LibC.option(socket, LibC.IP, LibC.IP_TRANSPARENT, 1);
            }
        } catch (LastErrorException e) {
            throw new IOException("the socket cannot be exempted from interception: " + Cause.text(e), e);
        }
    }
}
