package io.zitipekko.transport.channel;

import io.zitipekko.transport.channel.underlay.UnderlayDialer;
import io.zitipekko.transport.channel.underlay.UnderlayTransport;
import io.zitipekko.transport.tls.TlsDialer;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/**
 * Dials channels. Opens the first underlay, then the further ones that the dial wants. Replaces lost underlays, with
 * growing delays, while the channel lives.
 */
public final class ChannelDialer {
    private ChannelDialer() {}

    /**
     * Dials once. The stage completes when the Result has arrived and {@code factory} has made the handler. It fails
     * when the address cannot be reached, TLS fails, the listener refuses or {@link ChannelOptions#helloTimeout}
     * passes. A channel closes when it loses an underlay type that its kind needs; the caller then decides whether to
     * dial again.
     */
    public static CompletionStage<Channel> dial(
            ClassicActorSystemProvider system, ChannelDial spec, ChannelHandlerFactory factory) {
        return dial(system, spec, tls(system, spec), factory);
    }

    /** TLS connections to the dial's address. */
    public static UnderlayTransport tls(ClassicActorSystemProvider system, ChannelDial spec) {
        return () -> TlsDialer.dial(
                system,
                spec.address(),
                spec.identity(),
                spec.alpn(),
                spec.options().connectTimeout(),
                spec.options().helloTimeout(),
                spec.from());
    }

    /**
     * Like {@link #dial(ClassicActorSystemProvider, ChannelDial, ChannelHandlerFactory)}, with connections that
     * {@code transport} opens.
     */
    public static CompletionStage<Channel> dial(
            ClassicActorSystemProvider system,
            ChannelDial spec,
            UnderlayTransport transport,
            ChannelHandlerFactory factory) {
        return new UnderlayDialer(system, spec, transport).dial(factory);
    }
}
