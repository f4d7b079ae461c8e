package io.zitipekko.transport.direct.search;

import io.zitipekko.transport.eventloop.Watch;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proves that the other end is at an address that it has named: it returns a random challenge that was sent only there.
 * The socket is connected, so the port looks closed to everybody else.
 *
 * <pre>
 *   host    challenge          --&gt;    opens the host's firewall, and may be dropped
 *           &lt;-- challenge             the dialer repeats it
 *           challenge          --&gt;
 *           &lt;-- challenge, echo       the host connects
 *           challenge, echo    --&gt;    the dialer connects
 * </pre>
 *
 * <p>The host connects first, because it has no listener and would answer an earlier SYN with a reset.
 */
final class AddressProof {
    private static final Logger LOG = LoggerFactory.getLogger(AddressProof.class);
    private static final int CHALLENGE_BYTES = 16;
    private static final int TEXT_BYTES = 2 * CHALLENGE_BYTES;
    private static final int BYTES = TEXT_BYTES + Secrets.TAG_BYTES;
    private static final int MAX_DATAGRAMS = 12;
    private static final Duration FIRST_REPEAT = Duration.ofMillis(50);

    private final AttemptPort port;
    private final Secrets secrets;
    private final DatagramChannel socket;
    private final Watch watch;
    private final AttemptPort.Step onProved;
    private final byte[] challenge = Secrets.random(CHALLENGE_BYTES);
    private byte[] echo = new byte[CHALLENGE_BYTES];
    private boolean proved;
    private int sent;

    AddressProof(AttemptPort port, Secrets secrets, AttemptPort.Step onProved) throws IOException {
        this.port = port;
        this.secrets = secrets;
        this.onProved = onProved;
        this.socket = DatagramChannel.open();
        this.watch = port.watch(socket);
    }

    void start(InetAddress own, InetSocketAddress peer) {
        try {
            port.bind(socket, own);
            socket.connect(peer);
        } catch (IOException e) {
            LOG.debug("{} cannot be tried: {}", peer, Cause.text(e));
            port.drop(watch);
            return;
        }
        repeat(FIRST_REPEAT);
        port.when(watch, SelectionKey.OP_READ, this::receive);
    }

    private void repeat(Duration next) {
        if (!proved) {
            send();
            if (secrets.dialer) {
                port.after(next, () -> repeat(next.multipliedBy(2)));
            }
        }
    }

    private void send() {
        if (sent++ < MAX_DATAGRAMS) {
            byte[] text =
                    ByteBuffer.allocate(TEXT_BYTES).put(challenge).put(echo).array();
            try {
                socket.write(ByteBuffer.allocate(BYTES)
                        .put(text)
                        .put(secrets.tag(text))
                        .flip());
            } catch (IOException e) {
                LOG.debug("a challenge was not sent: {}", Cause.text(e));
            }
        }
    }

    private void receive() throws IOException {
        ByteBuffer in = ByteBuffer.allocate(BYTES);
        try {
            socket.read(in);
        } catch (IOException e) {
            // The other end may open its socket later.
            LOG.debug("a challenge was refused: {}", Cause.text(e));
        }
        port.when(watch, SelectionKey.OP_READ, this::receive);
        byte[] text = Arrays.copyOf(in.array(), TEXT_BYTES);
        if (in.hasRemaining() || !secrets.isFromPeer(text, Arrays.copyOfRange(in.array(), TEXT_BYTES, BYTES))) {
            return;
        }
        if (!proved && MessageDigest.isEqual(challenge, Arrays.copyOfRange(text, CHALLENGE_BYTES, TEXT_BYTES))) {
            proved = true;
            onProved.run();
        }
        if (secrets.dialer || proved) {
            echo = Arrays.copyOf(text, CHALLENGE_BYTES);
        }
        if (!secrets.dialer || !proved) {
            send();
        }
    }
}
