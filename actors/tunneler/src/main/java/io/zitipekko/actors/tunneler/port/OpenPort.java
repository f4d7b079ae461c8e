package io.zitipekko.actors.tunneler.port;

import java.net.InetSocketAddress;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/**
 * An open port. Each TCP connection gets a circuit of its own, and so does each sender of datagrams.
 *
 * @param address the port's address
 * @param closing closes the port; its connections stay
 * @param ended done when the port is closed, also if nobody asked for it
 */
public record OpenPort(
        InetSocketAddress address, Supplier<CompletionStage<Done>> closing, CompletionStage<Done> ended) {
    /** Done when the port can be opened again. */
    public CompletionStage<Done> close() {
        return closing.get();
    }
}
