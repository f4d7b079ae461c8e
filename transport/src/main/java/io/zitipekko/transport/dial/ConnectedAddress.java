package io.zitipekko.transport.dial;

import io.zitipekko.transport.eventloop.PekkoHooks;
import java.net.InetSocketAddress;

/** The local address of a connection together with the remote one. Pekko's stage passes on only the local address. */
final class ConnectedAddress extends InetSocketAddress {
    private static final long serialVersionUID = 1;

    private final InetSocketAddress remote;

    ConnectedAddress(InetSocketAddress local, InetSocketAddress remote) {
        super(local.getAddress(), local.getPort());
        this.remote = remote;
    }

    static TcpConnection connection(InetSocketAddress local) {
        if (local instanceof ConnectedAddress connected) {
            return new TcpConnection(
                    connected.remote, new InetSocketAddress(connected.getAddress(), connected.getPort()));
        }
        PekkoHooks.missing("the TCP stage does not pass on the dialer's address, so outgoing connections fail");
        throw new IllegalStateException("the connection " + local + " was not opened by this dialer");
    }
}
