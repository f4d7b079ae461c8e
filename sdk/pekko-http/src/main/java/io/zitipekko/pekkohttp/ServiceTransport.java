package io.zitipekko.pekkohttp;

import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.socket.AddressDial;
import io.zitipekko.sdk.socket.OverlayAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.javadsl.ClientTransport;
import org.apache.pekko.http.javadsl.OutgoingConnection;
import org.apache.pekko.http.javadsl.settings.ClientConnectionSettings;
import org.apache.pekko.http.scaladsl.Http;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/** Dials the service behind a host and a port, at each materialization. */
final class ServiceTransport extends ClientTransport {
    static final InetSocketAddress NO_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final ZitiContext ziti;
    private final AddressDial addresses;

    ServiceTransport(ZitiContext ziti) {
        this.ziti = ziti;
        this.addresses = new AddressDial(ziti);
    }

    @Override
    public Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> connectTo(
            String host, int port, ClientConnectionSettings settings, ActorSystem system) {
        InetSocketAddress remote = new InetSocketAddress(OverlayAddress.of(host), port);
        return Flow.fromMaterializer((_, _) -> dial(remote))
                .mapMaterializedValue(materialized -> materialized
                        .thenCompose(dialed -> dialed)
                        .thenApply(_ -> new OutgoingConnection(new Http.OutgoingConnection(NO_PORT, remote))));
    }

    private Flow<ByteString, ByteString, CompletionStage<?>> dial(InetSocketAddress remote) {
        var found = addresses
                .target(remote)
                .thenApply(target -> ziti.outgoingConnection(target.service(), target.options()));
        return Flow.completionStageFlow(found)
                .mapMaterializedValue(started -> found.thenCompose(_ -> started)
                        .thenCompose(dialed -> dialed.whenComplete((_, failure) -> {
                            if (failure != null) {
                                addresses.forget();
                            }
                        })));
    }
}
