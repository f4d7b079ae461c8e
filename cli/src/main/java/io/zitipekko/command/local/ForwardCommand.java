package io.zitipekko.command.local;

import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Table;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.refusal.NetworkName;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import io.zitipekko.tunneler.protocol.TunnelerStatus.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code forward}: changes the local ports of the running tunneler, which checks and keeps them. */
@Command(
        name = "forward",
        description =
                "Add, remove or list the local ports of a running 'up'. A port is at 127.0.0.1, is open while you may"
                        + " use its service, and stays after a restart.",
        footer = {"", "Examples: 'forward db:15432', 'forward 192.168.50.10:445:8445', 'forward --remove 8445'"})
public final class ForwardCommand implements Callable<Integer> {
    static final List<String> HEAD = List.of("LOCAL PORT", "TARGET", "LASTS", "STATE");
    static final String OPEN = "open";

    @Parameters(
            paramLabel = "TARGET:PORT[:udp]",
            description =
                    "Where the port leads, and its number. TARGET is a service, SERVICE:PORT, or HOST:PORT for a name or"
                            + " an address that a service has. An IPv6 address needs brackets. SERVICE@NETWORK or HOST@NETWORK chooses one of several networks. Without any, it lists the ports.")
    List<String> ports = List.of();

    @Option(names = "--remove", description = "Remove these ports. The number or the target alone is enough.")
    boolean remove;

    @Option(
            names = "--wait",
            description =
                    "Also keep a port whose target you may neither use nor ask for now. It opens once you may use it.")
    boolean waits;

    @Mixin
    JsonOutput json = new JsonOutput();

    @Override
    public Integer call() {
        if (ports.isEmpty() && (remove || waits)) {
            throw new CommandFailure("no port: name one, such as db:15432. 'forward' alone lists them");
        }
        if (ports.isEmpty()) {
            List<Response.Ports> ofTunnelers = LocalTunneler.askAll(new Request.Forwards());
            if (ofTunnelers.isEmpty()) {
                throw new CommandFailure(UpIdentity.notRunning());
            }
            list(ofTunnelers.stream().flatMap(each -> each.ports().stream()).toList());
            return 0;
        }
        List<Port> changed = new ArrayList<>();
        for (String port : ports) {
            if (remove) {
                LocalTunneler.require(new Request.RemoveForward(port, Optional.empty()))
                        .ports()
                        .forEach(row -> tell(changed, row, removed(row)));
            } else {
                Port row = LocalTunneler.require(
                                new Request.AddForward(port, waits, Optional.empty(), Optional.empty()))
                        .port();
                tell(changed, row, added(row));
            }
        }
        if (json.isRequested()) {
            json.printData(Bodies.json(changed));
        }
        return 0;
    }

    /** At once, because a later port may fail. */
    private void tell(List<Port> changed, Port row, String line) {
        changed.add(row);
        if (!json.isRequested()) {
            Invocation.out().println(TerminalText.line(line));
        }
    }

    private static String added(Port row) {
        String end = isKept(row) ? "" : " It lasts until the tunneler stops.";
        if (!row.state().equals(OPEN)) {
            return local(row) + " will lead to " + target(row) + ", and opens once you may use that." + end;
        }
        return local(row) + " leads to " + target(row) + "."
                + row.users()
                        .map(users -> " It serves " + users.replace("; --", "; up --") + ".")
                        .orElse(" Every user of this machine can use it.")
                + end;
    }

    private static String removed(Port row) {
        return local(row) + " no longer leads to " + target(row) + ".";
    }

    private void list(List<Port> rows) {
        if (json.isRequested()) {
            json.printData(Bodies.json(rows));
        } else if (rows.isEmpty()) {
            Invocation.out()
                    .println(
                            "There are no local ports. To add one, run: " + Launcher.typed() + " forward SERVICE:PORT");
        } else {
            Table table = new Table(HEAD.toArray(String[]::new));
            rows.forEach(row -> table.add(row(row).stream().map(NetworkText::of).toArray(String[]::new)));
            table.print(Invocation.out());
        }
    }

    static List<String> row(Port row) {
        String state = row.state();
        return List.of(
                local(row),
                target(row),
                switch (row.lasts()) {
                    case "kept" -> "until removed";
                    case "command" -> "for one command";
                    default -> "for this run";
                },
                state.equals(OPEN)
                        ? OPEN
                        : (state.equals("refused") ? "refuses connections: " : "closed: ")
                                + row.problem()
                                + (state.equals("waiting") && row.service().isEmpty()
                                        ? ". A grant from 'request' opens it too"
                                        : ""));
    }

    private static boolean isKept(Port row) {
        return row.lasts().equals("kept");
    }

    private static String local(Port row) {
        return (row.protocol().equals("udp") ? "udp:" : "") + row.local();
    }

    private static String target(Port row) {
        String given = row.target();
        String service = row.service();
        // Somebody who has left out the machine's port must see which one they have got.
        String destination = row.destination();
        String target = !service.equals(given) && destination.startsWith(given + ":") ? destination : given;
        return NetworkName.of(target)
                + (service.isEmpty() || service.equals(target) ? "" : " (service " + NetworkName.of(service) + ")");
    }
}
