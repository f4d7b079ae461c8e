package io.zitipekko.api.http.server;

import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Host;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.stream.TLSProtocol.SendBytes;
import org.apache.pekko.stream.TLSProtocol.SessionBytes;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/**
 * Serves a few simple requests on a connection that TLS has already decrypted, for nodes without the APIs of a
 * controller. Answers one after the other. Ignores the bodies of requests. Closes connections that are idle or too slow.
 */
public final class DecryptedHttp {
    private DecryptedHttp() {}

    /** @param answer must not block */
    public static Flow<ByteString, ByteString, NotUsed> answering(
            ActorSystem<?> system, Function<HttpRequest, HttpResponse> answer) {
        ConnectionGuard.Exchange exchange = new ConnectionGuard.Exchange();
        Flow<HttpRequest, HttpResponse, NotUsed> answers = Flow.<HttpRequest>create()
                .map(request -> {
                    exchange.begun();
                    request.discardEntityBytes(system);
                    HttpResponse response = answer.apply(request);
                    exchange.ended();
                    return response;
                });
        // Load balancers often ask by HTTP/1.0, without a host.
        ServerSettings settings =
                ServerSettings.create(Adapter.toClassic(system)).withDefaultHostHeader(Host.create("localhost"));
        return BidiFlow.fromGraph(ConnectionGuard.of(HttpLimits.DEFAULT, exchange))
                .atop(Http.get(system).serverLayer(settings).atop(plain()).reversed())
                .join(answers);
    }

    /**
     * The TLS layer that Pekko HTTP requires. It does nothing, because TLS is already done. Pekko's {@code TLSPlacebo}
     * would read all of the system's CAs for a dummy session, which only settings that are off here look at.
     */
    static BidiFlow<SslTlsOutbound, ByteString, ByteString, SslTlsInbound, NotUsed> plain() {
        return BidiFlow.fromFlows(
                Flow.<SslTlsOutbound>create().collectType(SendBytes.class).map(SendBytes::bytes),
                Flow.<ByteString>create().map(bytes -> new SessionBytes(null, bytes)));
    }
}
