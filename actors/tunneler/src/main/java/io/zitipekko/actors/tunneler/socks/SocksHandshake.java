package io.zitipekko.actors.tunneler.socks;

import io.zitipekko.actors.tunneler.proxy.Handshake;
import io.zitipekko.actors.tunneler.proxy.Refusal;
import io.zitipekko.actors.tunneler.proxy.Step;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/** SOCKS5 (RFC 1928) with the command CONNECT, and its passwords (RFC 1929). No message is longer than 513 bytes. */
final class SocksHandshake implements Handshake<InetSocketAddress> {
    private static final int VERSION = 5;
    private static final int NO_LOGIN = 0;
    private static final int PASSWORD = 2;
    private static final int NO_METHOD = 0xff;
    private static final int CONNECT = 1;
    private static final int IPV4 = 1;
    private static final int NAME = 3;
    private static final int IPV6 = 4;
    private static final int COMMAND_NOT_SUPPORTED = 7;
    private static final int ADDRESS_NOT_SUPPORTED = 8;

    private final Admission admission;
    private ByteString unread = ByteString.emptyByteString();
    /** The replies of this call. A client may send all its messages without waiting for them. */
    private ByteString replies = ByteString.emptyByteString();

    private Expected expected = Expected.METHODS;

    private enum Expected {
        METHODS,
        LOGIN,
        REQUEST
    }

    SocksHandshake(Admission admission) {
        this.admission = admission;
    }

    @Override
    public Step<InetSocketAddress> read(ByteString bytes) {
        unread = unread.concat(bytes);
        replies = ByteString.emptyByteString();
        return next();
    }

    private Step<InetSocketAddress> next() {
        if (unread.size() < 2) {
            return new Step.More<>(replies);
        }
        return switch (expected) {
            case METHODS -> methods();
            case LOGIN -> login();
            case REQUEST -> request();
        };
    }

    private Step<InetSocketAddress> methods() {
        if (at(0) != VERSION) {
            return end(ByteString.fromInts(0, 91, 0, 0, 0, 0, 0, 0), "the client speaks SOCKS4: choose SOCKS5");
        }
        int length = 2 + at(1);
        if (unread.size() < length) {
            return new Step.More<>(replies);
        }
        ByteString offered = unread.slice(2, length);
        if (admission.trusted() && offered.indexOf((byte) NO_LOGIN) >= 0) {
            return proceed(length, ByteString.fromInts(VERSION, NO_LOGIN), Expected.REQUEST);
        }
        boolean hasChance = admission.trusted() || admission.password().isPresent();
        if (hasChance && offered.indexOf((byte) PASSWORD) >= 0) {
            return proceed(length, ByteString.fromInts(VERSION, PASSWORD), Expected.LOGIN);
        }
        return end(
                ByteString.fromInts(VERSION, NO_METHOD),
                hasChance ? "the client offers no password" : Admission.OTHER_USER);
    }

    private Step<InetSocketAddress> login() {
        int start = 3 + at(1);
        if (unread.size() < start || unread.size() < start + at(start - 1)) {
            return new Step.More<>(replies);
        }
        int length = start + at(start - 1);
        return at(0) == 1 && admission.accepts(unread.slice(start, length).toArray())
                ? proceed(length, ByteString.fromInts(1, 0), Expected.REQUEST)
                : end(ByteString.fromInts(1, 1), "wrong password");
    }

    private Step<InetSocketAddress> request() {
        if (unread.size() < 5) {
            return new Step.More<>(replies);
        }
        int type = at(3);
        if (at(0) != VERSION || at(1) != CONNECT) {
            return end(reply(COMMAND_NOT_SUPPORTED), "SOCKS command " + at(1) + " (expected: 1, a TCP connection)");
        }
        if (type != IPV4 && type != NAME && type != IPV6) {
            return end(reply(ADDRESS_NOT_SUPPORTED), "SOCKS address type " + type + " (expected: 1, 3 or 4)");
        }
        int end = type == NAME ? 5 + at(4) : type == IPV4 ? 8 : 20;
        if (unread.size() < end + 2) {
            return new Step.More<>(replies);
        }
        int port = at(end) << 8 | at(end + 1);
        Optional<InetSocketAddress> target = type == NAME
                ? Handshakes.target(unread.slice(5, end).utf8String(), port)
                : Optional.of(Handshakes.target(unread.slice(4, end).toArray(), port));
        return target.isEmpty()
                ? end(reply(Refusal.NO_SERVICE.socks), "the client asks for an invalid host name")
                : Step.Connect.tunnel(target.get(), replies.concat(reply(0)), unread.drop(end + 2));
    }

    @Override
    public ByteString refused(Refusal refusal, String reason) {
        return replies.concat(reply(refusal.socks));
    }

    private Step<InetSocketAddress> proceed(int length, ByteString reply, Expected then) {
        unread = unread.drop(length);
        replies = replies.concat(reply);
        expected = then;
        return next();
    }

    private Step<InetSocketAddress> end(ByteString reply, String refusal) {
        return new Step.End<>(replies.concat(reply), refusal);
    }

    private static ByteString reply(int code) {
        return ByteString.fromInts(VERSION, code, 0, IPV4, 0, 0, 0, 0, 0, 0);
    }

    private int at(int index) {
        return unread.apply(index) & 0xff;
    }
}
