package io.zitipekko.command.edge.diagnosis;

import io.zitipekko.command.DurationOption;
import io.zitipekko.command.application.Applications;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.sdk.dial.RouteTrace;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.tunneler.diagnosis.DialSelection;
import io.zitipekko.tunneler.diagnosis.Hops;
import io.zitipekko.tunneler.diagnosis.Terminal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code edge traceroute}: the hops of {@code ping}, with the options and columns of OpenZiti's command. */
@Command(name = "traceroute", description = "Dial a service and list every hop of its circuit.")
public final class TracerouteCommand implements Callable<Integer> {

    @Parameters(paramLabel = "SERVICE", description = "Name of the service.")
    String service = "";

    @Option(
            names = {"-c", "--config-file"},
            required = true,
            paramLabel = "FILE",
            description = "Identity file.")
    Path file = Path.of("");

    @Option(
            names = {"-s", "--skip-intermediate"},
            description = "Ask only the last hop.")
    boolean lastOnly;

    @Option(names = "--hops", paramLabel = "N", description = "Stop after this many hops (default: all).")
    int hops;

    @Option(
            names = {"-t", "--timeout"},
            paramLabel = "DURATION",
            description = "Timeout for each hop (default: ${DEFAULT-VALUE}).")
    String timeout = "5s";

    @Option(
            names = {"-n", "--get-router-names"},
            description = "Print the names of routers in place of their ids.")
    boolean names;

    @Option(names = "--verbose", description = "Accepted for compatibility; has no effect.")
    boolean verbose;

    @Override
    public Integer call() {
        if (hops < 0 || hops > Hops.MAX_COUNT) {
            throw new CommandFailure("--hops " + hops + " (expected: 0 to " + Hops.MAX_COUNT + ")");
        }
        int last = hops == 0 ? Hops.MAX_COUNT : hops;
        Duration patience = DurationOption.read("--timeout", timeout);
        return Applications.once(file, new CredentialOptions(), ziti -> {
            List<String> errors = new ArrayList<>();
            try (RouteTrace trace = Foreground.await(DialSelection.DEFAULT.dial(ziti, service))) {
                Hops.walk(trace, lastOnly ? last : 1, last, patience, (hop, number) -> {
                    String id = names && Hops.isRouter(hop) ? HopNames.of(ziti, hop.id()) : hop.id();
                    String line = String.format(
                            Locale.ROOT,
                            "%2s %25s %6s %s",
                            hop.beyondEnd() ? "*" : number,
                            id.isEmpty() ? hop.type() : hop.type() + "[" + id + "]",
                            hop.time().toMillis() + "ms",
                            hop.error().isEmpty() ? "" : "ERROR=" + hop.error());
                    Invocation.out().println(Terminal.text(line).stripTrailing());
                    errors.add(hop.error());
                });
            }
            return errors.stream().allMatch(String::isEmpty) ? 0 : 1;
        });
    }
}
