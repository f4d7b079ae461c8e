package io.zitipekko.actors.router.tunnel.proxy;

import io.zitipekko.transport.address.AddressText;
import io.zitipekko.actors.router.RouterSettings.ServicePort;
import io.zitipekko.actors.router.dial.ServerConnection;
import io.zitipekko.actors.router.tunnel.proxy.ServiceDials.Opened;
import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.dial.LocalInterface;
import io.zitipekko.transport.eventloop.KeepAlive;
import io.zitipekko.transport.refusal.RefusalLimiter;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.tls.TlsPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Tcp;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open port. Each TCP connection gets a circuit of its own, and so does each sender of datagrams.
 *
 * @param address the port's address
 * @param closing closes the port; its connections stay
 * @param ended done when the port is closed, also if nobody asked for it
 */
record OpenPort(InetSocketAddress address, Supplier<CompletionStage<Done>> closing, CompletionStage<Done> ended) {
    /** Done when the port can be opened again. */
    CompletionStage<Done> close() {
        return closing.get();
    }
}
