package io.zitipekko.transport.direct.search;

import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelAcceptor;
import io.zitipekko.transport.channel.ChannelDial;
import io.zitipekko.transport.channel.ChannelDialer;
import io.zitipekko.transport.channel.ChannelHandler;
import io.zitipekko.transport.channel.ChannelHandlerFactory;
import io.zitipekko.transport.channel.ChannelKind;
import io.zitipekko.transport.channel.ChannelListener;
import io.zitipekko.transport.channel.ChannelOptions;
import io.zitipekko.transport.channel.hello.Hello;
import io.zitipekko.transport.channel.hello.HelloAnswer;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.tcp.SendTuning;
import io.zitipekko.transport.tcp.SocketStage;
import io.zitipekko.transport.tcp.TcpSocket;
import io.zitipekko.transport.tls.PeerTrust;
import io.zitipekko.transport.tls.SslEngines;
import io.zitipekko.transport.tls.TlsPeer;
import io.zitipekko.transport.tls.stage.OutsideBodies;
import io.zitipekko.transport.tls.stage.TlsStage;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** A channel on the chosen socket, in TLS 1.3 with the one certificate that the other end's offer has named. */
final class PinnedChannel extends PeerTrust {
    private static final Duration HANDSHAKE = Duration.ofSeconds(10);
    private static final ChannelOptions OPTIONS = new ChannelOptions(
            HANDSHAKE,
            ChannelOptions.EDGE.maxMessageBytes(),
            ChannelOptions.EDGE.laneBytes(),
            Duration.ofSeconds(30),
            Duration.ZERO,
            Duration.ZERO);

    private final ActorSystem system;
    private final Identity own;
    private final ByteString pin;
    private final TcpSocket socket;

    PinnedChannel(ActorSystem system, Identity own, ByteString pin, TcpSocket socket) {
        this.system = system;
        this.own = own;
        this.pin = pin;
        this.socket = socket;
    }

    static ByteString pin(X509Certificate leaf) {
        try {
            return ByteString.fromArrayUnsafe(
                    MessageDigest.getInstance("SHA-256").digest(leaf.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a certificate has no SHA-256 digest", e);
        }
    }

    CompletionStage<Channel> dial(ChannelHandlerFactory handler) {
        TransportAddress address = TransportAddress.parse("tls:" + AddressText.of(socket.remote()));
        ChannelDial dial = new ChannelDial(
                ChannelKind.DIRECT, address, () -> own, List.of(), "", Headers.EMPTY, OPTIONS, false, Map.of());
        return ChannelDialer.dial(system, dial, () -> tls(true), handler);
    }

    CompletionStage<Channel> accept(ChannelHandlerFactory handler) {
        CompletableFuture<Channel> accepted = new CompletableFuture<>();
        ChannelListener listener =
                ChannelListener.create(system, ChannelKind.DIRECT, OPTIONS, () -> "", new ChannelAcceptor() {
                    @Override
                    public CompletionStage<HelloAnswer> onHello(Hello hello, TlsPeer peer) {
                        return CompletableFuture.completedStage(new HelloAnswer.Accept("", Headers.EMPTY));
                    }

                    @Override
                    public ChannelHandler onChannel(Channel channel, Hello hello) {
                        ChannelHandler attached = handler.attach(channel);
                        accepted.complete(channel);
                        return attached;
                    }
                });
        CompletableFuture<TlsPeer> peer = new CompletableFuture<>();
        tls(false)
                .joinMat(Flow.completionStageFlow(peer.thenApply(listener::handle)), Keep.left())
                .withAttributes(ActorAttributes.dispatcher(EventLoopConfigurator.DISPATCHER))
                .run(system)
                .whenComplete((known, failure) -> {
                    if (failure == null) {
                        peer.complete(known);
                    } else {
                        peer.completeExceptionally(failure);
                        accepted.completeExceptionally(failure);
                    }
                });
        return accepted;
    }

    private Flow<ByteString, ByteString, CompletionStage<TlsPeer>> tls(boolean dials) {
        return TlsStage.of(() -> engine(dials), HANDSHAKE)
                .join(
                        Flow.fromGraph(new SocketStage(
                                        () -> CompletableFuture.completedFuture(socket), Optional.of(HANDSHAKE)))
                                .addAttributes(SendTuning.ON),
                        (tls, _) ->
                                tls.handshake().thenApply(done -> TlsPeer.of(socket.remote(), socket.local(), done)));
    }

    private SSLEngine engine(boolean dials) {
        String host = AddressText.of(socket.remote().getAddress());
        SSLEngine engine =
                SslEngines.mutual(own, this, dials, host, socket.remote().getPort());
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {OutsideBodies.ALPN});
        engine.setSSLParameters(parameters);
        return engine;
    }

    @Override
    protected void checkServer(X509Certificate[] chain, @Nullable String host) throws CertificateException {
        checkClient(chain);
    }

    @Override
    protected void checkClient(X509Certificate[] chain) throws CertificateException {
        if (chain.length == 0 || !MessageDigest.isEqual(pin(chain[0]).toArray(), pin.toArray())) {
            throw new CertificateException("the certificate is not that of the other end");
        }
    }
}
