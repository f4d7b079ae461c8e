package io.zitipekko.tunneler.service;

import io.zitipekko.node.agent.TunnelerSocket;
import io.zitipekko.node.agent.TunnelerSocket.Sender;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.tunneler.protocol.LocalProtocol;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Passes each {@link Request} to the class of its topic, on a thread of the tunneler's socket. Any local user may send most requests, so
 * those tell nothing about the connections of others, and make only such dials as a program could make. Requests that dial or ask a
 * controller take turns.
 */
public final class TunnelerService {
    /** Answers the one request that is not JSON: that for the status as finished text. */
    public interface Screen {
        /** Empty for any other request. */
        Optional<String> answer(String request, Supplier<TunnelerStatus> status);
    }

    private final Screen screen;
    private final StatusRequests status;
    private final ConnectRequests connect;
    private final ExplainRequests explain;
    private final NetworkRequests networks;
    private final ForwardRequests forwards;
    private final OwnerRequests owner;

    private TunnelerService(Tunneler tunneler, Screen screen) {
        LoginProblems problems = new LoginProblems(tunneler);
        this.screen = screen;
        this.status = new StatusRequests(tunneler, problems);
        this.connect = new ConnectRequests(tunneler, problems);
        this.explain = new ExplainRequests(tunneler, problems);
        this.networks = new NetworkRequests(tunneler);
        this.forwards = new ForwardRequests(
                tunneler.engine(),
                tunneler.up().map(up -> new KeptForwards(up.home())),
                networks::mayAskFor,
                problems::ofService);
        this.owner = new OwnerRequests(tunneler);
    }

    /** Answers requests until the actor system ends. */
    public static void start(Tunneler tunneler, Screen screen) {
        TunnelerService service = new TunnelerService(tunneler, screen);
        tunneler.status().showForwards(service.forwards::list);
        TunnelerSocket.open(tunneler.proxy().port().isEmpty(), Tunneler.ownerOf(tunneler.engine()), service::answer)
                .ifPresent(socket -> tunneler.system().getWhenTerminated().whenComplete((_, _) -> socket.close()));
    }

    private String answer(String text, Sender sender) {
        try {
            Optional<String> shown = screen.answer(text, () -> inTurn(status::status));
            return shown.isPresent()
                    ? shown.get()
                    : LocalProtocol.write(answer(LocalProtocol.readRequest(text), sender));
        } catch (IOException | RuntimeException e) {
            return LocalProtocol.writeError(Explanation.of(e));
        }
    }

    private Response answer(Request<?> request, Sender sender) throws IOException {
        return switch (request) {
            case Request.About _ -> status.about();
            case Request.Status _ -> new Response.Status(inTurn(status::status));
            case Request.Services _ -> inTurn(status::services);
            case Request.Machine machine -> inTurn(() -> explain.machine(machine));
            case Request.Explain whole -> inTurn(() -> explain.explain(whole));
            case Request.Ping ping -> inTurn(() -> explain.ping(ping));
            case Request.Connect(String address) -> connect.proxyFor(address);
            case Request.Refusal(String address) -> inTurn(() -> connect.refusal(address));
            case Request.Way(String service) -> connect.way(service);
            case Request.Forwards _ -> new Response.Ports(forwards.list());
            case Request.AddForward add -> new Response.AddedPort(forwards.add(add, sender));
            case Request.RemoveForward remove -> new Response.Ports(forwards.remove(remove, sender));
            case Request.Networks(String service) -> new Response.Networks(inTurn(() -> networks.rows(service)));
            case Request.MoveNames move -> new Response.MovedNames(networks.move(move, sender));
            case Request.Logins _ -> owner.logins(sender);
            case Request.LoginTicket ticket -> owner.ticket(ticket, sender);
            case Request.Renew renew -> owner.renew(renew, sender);
            case Request.AccessRequests call -> owner.accessRequests(call, sender);
        };
    }

    private synchronized <T> T inTurn(Supplier<T> slow) {
        return slow.get();
    }
}
