package io.zitipekko.actors.router.control;

import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.ChannelDial;
import io.zitipekko.transport.channel.ChannelKind;
import io.zitipekko.transport.channel.message.Capabilities;
import io.zitipekko.transport.channel.message.ChannelHeaders;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.proto.Listener;
import io.zitipekko.transport.control.proto.Listeners;
import io.zitipekko.transport.identity.Identity;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The hello of a router to a controller (protocol/03 section 6.1). */
public final class RouterHello {
    /** The capabilities of this router. */
    private static final BigInteger CAPABILITIES = Capabilities.mask(
            Capabilities.ROUTER_MULTI_CHANNEL,
            Capabilities.ROUTER_CONNECT_V2,
            Capabilities.ROUTER_SERVICE_SUBSCRIPTIONS,
            Capabilities.ROUTER_POSTURE_CHECKS,
            Capabilities.ROUTER_BIND_SUCCESS,
            Capabilities.ROUTER_DATA_MODEL);

    private RouterHello() {}

    /** @param identity read at each dial */
    public static ChannelDial dial(RouterSettings settings, Supplier<Identity> identity, TransportAddress address) {
        Headers.Builder hello = Headers.builder()
                .string(ChannelHeaders.HELLO_VERSION, settings.version())
                .mask(Capabilities.HEADER, CAPABILITIES);
        List<RouterSettings.LinkListener> listeners = settings.link().listeners();
        if (!listeners.isEmpty()) {
            Listeners.Builder body = Listeners.newBuilder();
            for (RouterSettings.LinkListener l : listeners) {
                body.addListeners(Listener.newBuilder()
                        .setAddress(l.advertise().toString())
                        .setProtocol(l.bind().type())
                        .addAllGroups(l.groups())
                        .setLocalBinding(l.localBinding()));
            }
            hello.bytes(ControlHeader.LISTENERS, body.build().toByteArray());
        }
        return new ChannelDial(
                ChannelKind.CONTROL,
                address,
                identity,
                List.of(ChannelKind.CONTROL.alpn()),
                settings.id().value(),
                hello.build(),
                settings.controllers().options(),
                true,
                Map.of(),
                settings.controllers().from());
    }
}
