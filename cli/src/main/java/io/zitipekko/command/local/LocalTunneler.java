package io.zitipekko.command.local;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.node.agent.TunnelerClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.tunneler.protocol.LocalProtocol;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Sends a command's requests to the tunnelers that serve this user. Each call blocks, and returns nothing if no tunneler runs. It throws
 * a {@link CommandFailure} with the tunneler's reason if that refuses the request.
 */
public final class LocalTunneler {
    private LocalTunneler() {}

    /** Of several tunnelers, the one that has the request's service gets it. Otherwise the first that does not refuse it answers. */
    public static <R extends Response> Optional<R> ask(Request<R> request) {
        return socketFor(request.service())
                .flatMap(socket -> ask(socket, request))
                .or(() -> TunnelerClient.ask(LocalProtocol.write(request))
                        .map(response -> LocalProtocol.readResponse(request, response)));
    }

    /** @throws CommandFailure also if no tunneler runs */
    public static <R extends Response> R require(Request<R> request) {
        return ask(request).orElseThrow(() -> new CommandFailure(UpIdentity.notRunning()));
    }

    public static <R extends Response> List<R> askAll(Request<R> request) {
        return TunnelerClient.askAll(LocalProtocol.write(request)).stream()
                .map(response -> LocalProtocol.readResponse(request, response))
                .toList();
    }

    /** Asks the tunneler of this state directory. */
    public static <R extends Response> Optional<R> askAtHome(Path home, Request<R> request) {
        return TunnelerClient.sockets().stream()
                .filter(socket -> ask(socket, new Request.About())
                        .flatMap(Response.About::home)
                        .equals(Optional.of(home.toString())))
                .findFirst()
                .flatMap(socket -> ask(socket, request));
    }

    public static Optional<Response.About> about() {
        return ask(new Request.About());
    }

    public static Optional<TunnelerStatus> status() {
        return ask(new Request.Status()).map(Response.Status::status);
    }

    /** The status of each tunneler as it was sent, so that {@code -j} keeps the fields of a newer one. */
    public static List<JsonNode> statusAsJson() {
        return TunnelerClient.askAll(LocalProtocol.write(new Request.Status())).stream()
                .map(LocalProtocol::data)
                .toList();
    }

    private static <R extends Response> Optional<R> ask(Path socket, Request<R> request) {
        return TunnelerClient.ask(socket, LocalProtocol.write(request))
                .map(response -> LocalProtocol.readResponse(request, response));
    }

    /** Empty unless several tunnelers run, and one of them can use the service. */
    private static Optional<Path> socketFor(String service) {
        List<Path> sockets = service.isEmpty() ? List.of() : TunnelerClient.sockets();
        if (sockets.size() < 2) {
            return Optional.empty();
        }
        Request.Way way = new Request.Way(service);
        return sockets.stream()
                .filter(socket -> TunnelerClient.ask(socket, LocalProtocol.write(way))
                        .filter(response -> !LocalProtocol.isError(response))
                        .flatMap(response ->
                                LocalProtocol.readResponse(way, response).intercept())
                        .isPresent())
                .findFirst();
    }
}
