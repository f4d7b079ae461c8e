package io.zitipekko.gateway;

import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.actors.model.type.web.WebDomain;
import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.proxy.Handshake;
import io.zitipekko.actors.tunneler.proxy.ProxyStage;
import io.zitipekko.actors.tunneler.proxy.Refusal;
import io.zitipekko.actors.tunneler.proxy.Step;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.http.HttpHead;
import io.zitipekko.transport.tcp.AcceptedSocket;
import io.zitipekko.transport.tcp.TcpListener;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.listener.ProxyHeader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Leads {@code http://} links to HTTPS. It reaches no app, and answers alike whether or not a name has one. */
public final class HttpRedirects {
    private static final Logger LOG = LoggerFactory.getLogger(HttpRedirects.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_CONNECTIONS = 128;

    private final PublicName name;
    private final Strangers open = new Strangers(MAX_CONNECTIONS);

    private HttpRedirects(PublicName name) {
        this.name = name;
    }

    /** The port closes with the system. Another program may have it, so a failure is only logged. */
    public static void listen(ActorSystem<?> system, PublicName name) {
        int port = name.gateway().httpPort();
        if (port == 0) {
            return;
        }
        HttpRedirects redirects = new HttpRedirects(name);
        try {
            TcpListener.open(system, new InetSocketAddress(name.bind().host(), port), MAX_CONNECTIONS)
                    .connections()
                    .to(Sink.foreach(socket -> redirects.serve(system, socket)))
                    .run(system);
            LOG.info("port {} leads http:// links to HTTPS; 'gateway.httpPort: 0' turns that off", port);
        } catch (IOException e) {
            LOG.info("http:// links will not work, because port {} cannot be opened: {}", port, Explanation.of(e));
        }
    }

    private void serve(ActorSystem<?> system, AcceptedSocket socket) {
        ProxyStage<Void> stage = new ProxyStage<>(
                _ -> {
                    throw new IllegalStateException("a redirect dials nothing");
                },
                _ -> new Request(),
                TIMEOUT,
                _ -> {});
        open.add(stage, stage::abort);
        var _ = stage.stopped.thenRun(() -> open.remove(stage));
        socket.flow()
                .join(Flow.fromGraph(stage))
                .withAttributes(Circuit.EVENT_LOOP)
                .run(system);
    }

    private final class Request implements Handshake<Void> {
        private final HttpHead head = HttpHead.ofStrictRequest();
        /** Null once a load balancer's header, if any, is over. A redirect has no use for the client's address. */
        private @Nullable ByteString start = ByteString.emptyByteString();

        @Override
        public Step<Void> read(ByteString bytes) {
            if (start == null) {
                return readHead(bytes);
            }
            ByteString received = start.concat(bytes);
            try {
                Optional<ProxyHeader> header = ProxyHeader.parse(received);
                start = header.isEmpty() ? received : null;
                return header.map(whole -> readHead(received.drop(whole.length())))
                        .orElseGet(() -> new Step.More<>(ByteString.emptyByteString()));
            } catch (ProtocolException malformed) {
                return new Step.End<>(ByteString.emptyByteString(), "");
            }
        }

        private Step<Void> readHead(ByteString bytes) {
            try {
                if (head.read(bytes).isEmpty()) {
                    return new Step.More<>(ByteString.emptyByteString());
                }
                HttpHead.RequestLine line = head.requestLine();
                String host = head.value("host").toLowerCase(Locale.ROOT).replaceFirst(":\\d+$", "");
                WebDomain domain = name.gateway().domain();
                Optional<String> origin = host.equals(name.address().host())
                        ? Optional.of(name.url())
                        : domain.app(host).map(domain::origin);
                // A program that sends more than a link has its secrets in plain text, and should fail.
                if (origin.isEmpty()
                        || !line.target().startsWith("/")
                        || !line.method().matches("GET|HEAD")) {
                    throw BadMessageException.ofClient(
                            "this port only leads links to " + name.url() + " and its web apps: use https://");
                }
                return new Step.End<>(
                        Answer.redirect(origin.get() + line.target()).bytes(line.method()), "");
            } catch (BadMessageException e) {
                return new Step.End<>(
                        Answer.refusal(e.status, String.valueOf(e.getMessage()), false)
                                .bytes("GET"),
                        "");
            }
        }

        @Override
        public ByteString refused(Refusal refusal, String reason) {
            throw new IllegalStateException("a redirect dials nothing");
        }
    }
}
