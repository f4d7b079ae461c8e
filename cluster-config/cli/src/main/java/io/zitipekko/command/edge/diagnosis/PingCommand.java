package io.zitipekko.command.edge.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.Table;
import io.zitipekko.command.application.Applications;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.run.Foreground;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.dial.RouteTrace;
import io.zitipekko.transport.text.ProgramName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ping}: the path to a service, with the time of each hop. */
@Command(
        name = "ping",
        description = "Show the path to a service, with the time of each hop and the TLS of each connection.",
        footer = {
            "",
            "With -i, it dials the service and measures the round trip to each hop. Without, it shows an administrator the"
                    + " path from each router, with the latency of each link."
        })
public final class PingCommand implements Callable<Integer> {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Parameters(paramLabel = "SERVICE", description = "Name of the service.")
    String service = "";

    @Option(
            names = {"-i", "--identity"},
            paramLabel = "FILE",
            description = "Dial from this machine as this identity.")
    @Nullable
    Path file;

    @Mixin
    DialChoice choice = new DialChoice();

    @Mixin
    CredentialOptions credentials = new CredentialOptions();

    @Override
    public Integer call() {
        return file == null ? paths() : Applications.once(file, credentials, this::measure);
    }

    private int measure(ZitiContext ziti) {
        List<RouteTrace.Hop> hops = new ArrayList<>();
        JsonNode connections;
        try (RouteTrace trace = Foreground.await(choice.dial(ziti, service))) {
            // The first round would also measure the loading of classes.
            Hops.walk(trace, 1, 2, TIMEOUT, (hop, number) -> {});
            // Hop 1 is the circuit's near end, in the same router as hop 2.
            Hops.walk(trace, 2, Hops.MOST, TIMEOUT, (hop, number) -> hops.add(hop));
            connections = Foreground.await(ConnectionTable.of(ziti, trace));
        } catch (CommandFailure e) {
            throw new CommandFailure(
                    Terminal.text(String.valueOf(e.getMessage())) + ": '" + ProgramName.typed()
                            + " explain' finds the cause",
                    e);
        }
        Table table = new Table("HOP", "ROUND TRIP");
        for (int i = 0; i < hops.size(); i++) {
            RouteTrace.Hop hop = hops.get(i);
            String time = hop.error().isEmpty() ? Terminal.millis(hop.time()) : Terminal.text(hop.error());
            if (Hops.isRouter(hop)) {
                table.add("router " + Terminal.text(Hops.routerName(ziti, hop.id())), time);
            } else if (i == hops.size() - 1) {
                table.add(hop.type().isEmpty() ? "next hop" : "host of " + service, time);
            }
        }
        table.print(System.out);
        ConnectionTable.print(List.of(connections));
        // Some SDKs never answer as hosts, so the circuit's far end is enough.
        return hops.stream().anyMatch(hop -> !Hops.isRouter(hop) && hop.error().isEmpty()) ? 0 : 1;
    }

    private int paths() {
        JsonNode ways = SavedLogin.load().client().get("diagnosis/paths" + choice.query(service));
        if (ways.isEmpty()) {
            throw new CommandFailure("no online router may carry service '" + service + "': '" + ProgramName.typed()
                    + " explain' finds the cause");
        }
        int code = 0;
        for (JsonNode way : ways) {
            StringBuilder line = new StringBuilder();
            for (JsonNode hop : way.path("hops")) {
                if (!line.isEmpty()) {
                    JsonNode latency = hop.path("latencyNanos");
                    line.append(" -(")
                            .append(
                                    latency.isNumber()
                                            ? Terminal.millis(Duration.ofNanos(latency.asLong()))
                                            : "not measured yet")
                            .append(")-> ");
                }
                line.append(Terminal.text(hop.path("router")));
            }
            String problem = Terminal.text(way.path("problem"));
            System.out.println(
                    line + (problem.isEmpty() ? " -> host " + Terminal.text(way.path("host")) : ": " + problem));
            code = problem.isEmpty() ? code : 1;
        }
        ConnectionTable.print(ways.findValues("connections"));
        return code;
    }
}
