package io.zitipekko.actors.tunneler.intercept;

import io.zitipekko.actors.tunneler.allow.WebUser;
import io.zitipekko.actors.tunneler.dial.Dials;
import io.zitipekko.actors.tunneler.overlay.Client;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/** Marks the clients of web apps that belong to another account than the owner's. They reach the gateway as any browser does. */
record Guests(
        WebUser owner, Dials dials, Function<Client, Flow<ByteString, ByteString, ?>> circuits, Executor blocking) {
    Flow<ByteString, ByteString, ?> marked(Client client) {
        // Reading the kernel's sockets takes milliseconds, which other services need not wait for.
        if (dials.table()
                .find(client)
                .flatMap(found -> found.service().behindGateway())
                .isEmpty()) {
            // The table may get such an app before the dial.
            return circuits.apply(client.asGuest());
        }
        return Flow.completionStageFlow(CompletableFuture.supplyAsync(
                () -> circuit(owner.includes(client) ? client : client.asGuest()), blocking));
    }

    private Flow<ByteString, ByteString, NotUsed> circuit(Client client) {
        return circuits.apply(client).mapMaterializedValue(circuit -> NotUsed.getInstance());
    }
}
