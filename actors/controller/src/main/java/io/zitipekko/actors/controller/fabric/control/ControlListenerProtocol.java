package io.zitipekko.actors.controller.fabric.control;

import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.transport.channel.ChannelKind;
import io.zitipekko.transport.channel.ChannelListener;
import io.zitipekko.transport.channel.ChannelOptions;
import io.zitipekko.transport.tls.listener.ClientAuth;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import java.util.Set;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/** The control protocol of a TLS listener, alone on its port or together with HTTP. */
public final class ControlListenerProtocol {
    private ControlListenerProtocol() {}

    /**
     * The handshake requires a certificate, but only the hello shows which router it must belong to. So the acceptor
     * checks it then.
     */
    public static TlsServerProtocol of(
            ClassicActorSystemProvider system, ControllerSettings settings, ControlAcceptor acceptor) {
        ChannelListener listener =
                ChannelListener.create(system, ChannelKind.CONTROL, ChannelOptions.CONTROL, settings::nodeId, acceptor);
        return new TlsServerProtocol(
                Set.of(ChannelKind.CONTROL.alpn()),
                settings.identity(),
                ClientAuth.REQUIRE,
                TlsServerProtocol::admitEveryone,
                listener::handle);
    }
}
