package io.zitipekko.command.edge.diagnosis;

import io.zitipekko.bodies.ServicePath;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.Table;
import io.zitipekko.command.application.Applications;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.local.UpIdentity;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.tunneler.diagnosis.Terminal;
import io.zitipekko.tunneler.diagnosis.TrialDial;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import java.nio.file.Path;
import java.time.Duration;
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
            "It dials as the identity of 'up' or -i, and measures the round trip to each hop. A second connection"
                    + " searches a direct path for up to five seconds. An administrator who is"
                    + " logged in sees the path from each router instead, with the latency of each link."
        })
public final class PingCommand implements Callable<Integer> {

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
        if (file != null) {
            return print(measure(file));
        }
        if (SavedLogin.isChosen() || !UpIdentity.exists()) {
            return paths();
        }
        return print(choice.atTunneler(new Request.Ping(service, choice.address))
                .orElseGet(() -> measure(UpIdentity.file())));
    }

    private Response.Ping measure(Path identity) {
        return Applications.once(
                identity, credentials, ziti -> new TrialDial(ziti, service, choice.selection()).ping());
    }

    private static int print(Response.Ping measured) {
        Table table = new Table("HOP", "ROUND TRIP");
        for (Response.Ping.Hop hop : measured.hops()) {
            String name = hop.end()
                    .orElseGet(() -> "router "
                            + hop.router()
                                    .orElseGet(() -> HopNames.of(hop.routerId().orElse(""))));
            table.add(Terminal.text(name), Terminal.text(hop.time()));
        }
        measured.directTime().ifPresent(time -> table.add("the same host, directly", Terminal.text(time)));
        table.print(Invocation.out());
        ConnectionTable.printPath(measured.path());
        ConnectionTable.print(measured.connections());
        return measured.reached() ? 0 : 1;
    }

    private int paths() {
        List<ServicePath> ways = Bodies.readAll(
                SavedLogin.load()
                        .client()
                        .get("diagnosis/paths" + choice.selection().query(service)),
                ServicePath.class);
        if (ways.isEmpty()) {
            throw new CommandFailure("no online router may carry service '" + service + "': '" + ProgramName.typed()
                    + " explain' finds the cause");
        }
        int code = 0;
        for (ServicePath way : ways) {
            StringBuilder line = new StringBuilder();
            for (ServicePath.Hop hop : way.hops()) {
                if (!line.isEmpty()) {
                    Long latency = hop.latencyNanos();
                    line.append(" -(")
                            .append(latency != null ? Terminal.millis(Duration.ofNanos(latency)) : "not measured yet")
                            .append(")-> ");
                }
                line.append(Terminal.text(hop.router()));
            }
            String problem = Terminal.text(way.problem());
            Invocation.out()
                    .println(line + (problem.isEmpty() ? " -> host " + Terminal.text(way.host()) : ": " + problem));
            code = problem.isEmpty() ? code : 1;
        }
        ConnectionTable.printPath(ways.getFirst().path());
        ConnectionTable.print(
                ways.stream().flatMap(way -> way.connections().stream()).toList());
        return code;
    }
}
