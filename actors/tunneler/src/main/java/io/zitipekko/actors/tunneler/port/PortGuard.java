package io.zitipekko.actors.tunneler.port;

import io.zitipekko.actors.tunneler.allow.PortUsers;
import io.zitipekko.actors.tunneler.dial.Dials;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.transport.tcp.AcceptedSocket;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.dispatch.Dispatchers;
import org.apache.pekko.stream.javadsl.Flow;

/** Lets only the clients of a port's users pass, and reports the others. It asks the kernel on threads that may block. */
record PortGuard(PortUsers users, String service, Dials dials, Executor blocking) {
    /** Further clients wait in the backlog. */
    private static final int MAX_CHECKS = 8;
    /** Further datagrams wait in the socket. */
    private static final int MAX_DATAGRAMS = 64;

    static PortGuard of(ClassicActorSystemProvider system, PortUsers users, String service, Dials dials) {
        return new PortGuard(
                users,
                service,
                dials,
                system.classicSystem().dispatchers().lookup(Dispatchers.DefaultBlockingDispatcherId()));
    }

    /** Closes the connections of others. */
    Flow<AcceptedSocket, AcceptedSocket, NotUsed> connections(InetAddress port) {
        Flow<AcceptedSocket, AcceptedSocket, NotUsed> all = Flow.create();
        return users.guards(port)
                ? all.mapAsyncUnordered(
                                MAX_CHECKS, socket -> CompletableFuture.supplyAsync(() -> admitted(socket), blocking))
                        .mapConcat(admitted -> admitted)
                : all;
    }

    private List<AcceptedSocket> admitted(AcceptedSocket socket) {
        if (admits(new Client(Protocol.TCP, socket.remoteAddress(), socket.localAddress()))) {
            return List.of(socket);
        }
        socket.close();
        return List.of();
    }

    /** Checks each datagram and not only a flow's first, because another user can take the port of a sender that has gone. */
    <T> Flow<T, T, NotUsed> datagrams(InetAddress port, Function<T, Client> sender) {
        Flow<T, T, NotUsed> all = Flow.create();
        return users.guards(port)
                ? all.<List<T>>batch(MAX_DATAGRAMS, first -> new ArrayList<>(List.of(first)), (batch, next) -> {
                            batch.add(next);
                            return batch;
                        })
                        .mapAsync(1, batch -> CompletableFuture.supplyAsync(() -> admitted(batch, sender), blocking))
                        .mapConcat(admitted -> admitted)
                : all;
    }

    private <T> List<T> admitted(List<T> batch, Function<T, Client> sender) {
        Map<Client, Boolean> verdicts = new HashMap<>();
        return batch.stream()
                .filter(datagram -> verdicts.computeIfAbsent(sender.apply(datagram), this::admits))
                .toList();
    }

    private boolean admits(Client client) {
        Optional<String> refusal = users.refusal(client);
        refusal.ifPresent(reason -> dials.tell(service, client, reason));
        return refusal.isEmpty();
    }
}
