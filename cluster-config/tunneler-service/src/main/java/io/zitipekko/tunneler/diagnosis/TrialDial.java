package io.zitipekko.tunneler.diagnosis;

import io.zitipekko.actors.model.Deadline;
import io.zitipekko.actors.tunneler.status.ServerTrial;
import io.zitipekko.bodies.ConnectionBody;
import io.zitipekko.bodies.ExplanationBody;
import io.zitipekko.sdk.TunnelerView;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.dial.OutgoingConnection;
import io.zitipekko.sdk.dial.RouteTrace;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.direct.PathReport;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.transport.text.RefusalCode;
import io.zitipekko.transport.text.RefusalText;
import io.zitipekko.transport.tls.TlsPorts;
import io.zitipekko.transport.verified.VerifiedPeer;
import io.zitipekko.tunneler.protocol.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** A trial dial as one identity, for {@code explain} and {@code ping}. A command makes it, or a tunneler for it. Blocks. */
public final class TrialDial {
    private static final Duration HOP_TIMEOUT = Duration.ofSeconds(2);
    /** A connection without data starts a search after a second, and that takes up to three more. */
    private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(5);

    private final ZitiContext ziti;
    private final String service;
    private final DialSelection choice;

    public TrialDial(ZitiContext ziti, String service, DialSelection choice) {
        this.ziti = ziti;
        this.service = service;
        this.choice = choice;
    }

    /**
     * Dials first: that reports this device's posture, and shows whether this machine reaches a router.
     *
     * @param usesTls whether programs have begun TLS with the service. Otherwise its port decides
     * @param outcome gets the reason if the dial fails, and nothing if it succeeds
     */
    public Steps explain(boolean usesTls, Consumer<Optional<String>> outcome) {
        ExplanationBody planned = Foreground.await(choice.planned(ziti, service));
        Optional<String> tlsName = tlsName(planned.appData(), usesTls);
        CompletionStage<Dialed> dialed = choice.dial(ziti, service, planned)
                .thenCompose(trace -> ConnectionRows.of(ziti, trace)
                        .thenApply(rows -> new Dialed(
                                rows,
                                ServerTrial.run(
                                        TunnelerView.of(ziti).system(), trace.flow(), ServerTrial.SILENCE, tlsName))));
        Optional<String> refusal = Foreground.await(
                dialed.handle((_, failure) -> Optional.ofNullable(failure).map(ZitiException::reasonOf)));
        Steps steps = new NetworkSteps(service).read(Foreground.await(ziti.get(choice.explain(service, true))));
        ExplanationBody.Step last = steps.body().steps().getLast();
        // Without an address the host must refuse, which is no fault.
        if (refusal.isPresent() && last.details().containsKey("needs")) {
            return steps;
        }
        if (refusal.isEmpty()) {
            Dialed open = Foreground.await(dialed);
            steps.connections(open.connections());
            // A trial takes no direct path, so only programs' connections show what a search finds.
            if (!RefusalText.isRouted(steps.body().path())) {
                PathText.toService(ziti, service).ifPresent(known -> steps.path(PathText.withBytes(known)));
            }
            outcome.accept(judge(steps, Foreground.await(open.server()), tlsName.orElse(""), usesTls));
            return steps;
        }
        outcome.accept(refusal);
        if (!steps.hasFailed() || last.step().equals("target")) {
            // The controller keeps the host's reason from users, but their own dial gets it.
            String hint = last.details().getOrDefault("ifRefused", "");
            steps.failed("dial", NetworkText.of(refusal.get()) + (hint.isEmpty() ? "" : "; " + hint), "");
        }
        return steps;
    }

    private record Dialed(List<ConnectionBody> connections, CompletionStage<ServerTrial.Result> server) {}

    /** Any other server could take a ClientHello for data: a printer would print it. */
    private static Optional<String> tlsName(Map<String, String> appData, boolean usesTls) {
        String port = appData.getOrDefault("dst_port", "");
        return Optional.ofNullable(appData.getOrDefault("dst_hostname", appData.get("dst_ip")))
                .filter(name -> !name.isEmpty()
                        && "tcp".equals(appData.get("dst_protocol"))
                        && (usesTls || (port.matches("\\d{1,5}") && TlsPorts.contains(Integer.parseInt(port)))));
    }

    /** Adds what the server has shown. Returns the reason if the connection was of no use. */
    private static Optional<String> judge(Steps steps, ServerTrial.Result result, String name, boolean usesTls) {
        switch (result.outcome()) {
            case CLOSED -> {
                if (!steps.hasFailed()) {
                    steps.unknown(
                            "server",
                            result.text(),
                            "Some servers do so on purpose. Try the service with its own client.");
                }
            }
            case OTHER_NAME, BAD_TLS -> {
                String advice =
                        "An administrator can renew the certificate, or give the service a name that it has, with 'expose --name'.";
                if (result.outcome() == ServerTrial.Outcome.OTHER_NAME && !usesTls) {
                    steps.unknown(
                            "tls", result.text(), "Programs fail unless you tell them which name to expect. " + advice);
                    return Optional.empty();
                }
                steps.failed("tls", result.text(), advice);
                return Optional.of(result.text());
            }
            case GOOD_TLS ->
                steps.ok("tls", "the server's certificate is for " + name)
                        .unchecked("whether your programs trust its issuer, '" + result.text() + "'.");
            case OPEN -> steps.unchecked("the server's own protocol, and its certificate if it has one.");
        }
        return Optional.empty();
    }

    /**
     * The steps of a web app's dial, whose outcome nobody records. They leave out the trial's own connection and path, because a browser's
     * requests pass the gateway, which reads them.
     */
    public Steps explainBehindGateway() {
        Steps steps = explain(false, _ -> {});
        steps.connections(List.of());
        steps.path("");
        return steps;
    }

    /** Without a dial: the controller's steps, if they end with the offer to ask for the service. */
    public Optional<Steps> offerAccessRequest() {
        // OpenZiti's controllers cannot explain, and a busy one refuses to. The caller has a true answer anyway.
        return Foreground.await(ziti.get(choice.explain(service, false))
                        .thenApply(answer -> Optional.of(new NetworkSteps(service).read(answer)))
                        .exceptionally(_ -> Optional.empty()))
                .filter(steps -> steps.body().steps().stream()
                        .anyMatch(step -> step.details().containsKey("mayAskFor")));
    }

    /** @param time the round trip on a direct path, if there is one */
    private record Search(String path, Optional<String> time) {
        static Search of(Optional<PathReport> found) {
            return new Search(
                    found.map(PathText::ofSearch).orElse(""),
                    found.flatMap(PathReport::path).map(path -> Terminal.millis(path.roundTrip())));
        }
    }

    /** A trace takes no direct path. So this dials as a program does, and stays until the search has ended. */
    private Search search() {
        // A connection stays open while either of its directions does.
        SharedKillSwitch end = KillSwitches.shared("ping");
        CompletionStage<OutgoingConnection> open = Source.<ByteString>never()
                .via(end.flow())
                .viaMat(choice.connection(ziti, service), Keep.right())
                .via(end.flow())
                .to(Sink.ignore())
                .run(TunnelerView.of(ziti).system());
        try {
            return Foreground.await(open.thenCompose(this::searched)
                    .thenApply(Search::of)
                    .exceptionally(failure -> new Search(
                            "unknown, because a second dial has failed: " + ZitiException.reasonOf(failure),
                            Optional.empty())));
        } finally {
            end.shutdown();
        }
    }

    private CompletionStage<Optional<PathReport>> searched(OutgoingConnection connection) {
        String host = connection.verifiedHost().map(VerifiedPeer::identityName).orElse("");
        Supplier<Optional<PathReport>> report = () -> PathText.dials(ziti, service)
                .filter(each -> each.peer().equals(host))
                .findAny();
        return new Deadline(SEARCH_TIMEOUT, Runnable::run)
                .poll(() -> report.get()
                        .filter(now -> now.open() > 0)
                        .filter(now -> !now.isSettled()
                                || now.path()
                                        .filter(path -> path.roundTrip().isZero())
                                        .isPresent())
                        .map(PathReport::whyNot))
                .thenApply(_ -> report.get());
    }

    /** The round trip to each hop, and the connections on the way. */
    public Response.Ping ping() {
        List<RouteTrace.Hop> hops = new ArrayList<>();
        List<ConnectionBody> connections;
        boolean verified;
        try (RouteTrace trace = Foreground.await(choice.dial(ziti, service).exceptionally(failure -> {
            String reason = ZitiException.reasonOf(failure);
            throw new CommandFailure(
                    RefusalCode.NOT_SENT.isIn(reason)
                            ? "the client chooses the server's address or port: name one with --address HOST:PORT"
                            : NetworkText.of(reason) + ": '" + ProgramName.typed() + " explain' finds the cause",
                    failure);
        }))) {
            // The first round would also measure the loading of classes.
            Hops.walk(trace, 1, 2, HOP_TIMEOUT, (_, _) -> {});
            // Hop 1 is the circuit's near end, in the same router as hop 2.
            Hops.walk(trace, 2, Hops.MAX_COUNT, HOP_TIMEOUT, (hop, _) -> hops.add(hop));
            connections = Foreground.await(ConnectionRows.of(ziti, trace));
            verified = trace.connection().verifiedHost().isPresent();
        }
        Search search = verified ? search() : new Search("routed: the connection is not verified", Optional.empty());
        List<Response.Ping.Hop> rows = new ArrayList<>();
        for (int i = 0; i < hops.size(); i++) {
            RouteTrace.Hop hop = hops.get(i);
            String time = hop.error().isEmpty() ? Terminal.millis(hop.time()) : hop.error();
            if (Hops.isRouter(hop)) {
                rows.add(new Response.Ping.Hop(
                        time, Optional.of(hop.id()), Hops.ownRouterName(ziti, hop.id()), Optional.empty()));
            } else if (i == hops.size() - 1) {
                String end = hop.type().isEmpty() ? "next hop" : "host of " + service;
                rows.add(new Response.Ping.Hop(time, Optional.empty(), Optional.empty(), Optional.of(end)));
            }
        }
        // Some SDKs never answer as hosts, so the circuit's far end is enough.
        boolean reached =
                hops.stream().anyMatch(hop -> !Hops.isRouter(hop) && hop.error().isEmpty());
        return new Response.Ping(connections, search.path(), search.time(), rows, reached);
    }
}
