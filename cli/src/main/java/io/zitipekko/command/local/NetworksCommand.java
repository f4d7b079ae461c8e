package io.zitipekko.command.local;

import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Table;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.tunneler.protocol.NetworkRow;
import io.zitipekko.tunneler.protocol.Request;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code networks}: lists the networks of {@code up}, and moves names between them. */
@Command(
        name = "networks",
        description =
                "List the networks that 'up' has joined, or move a name to another. A name stays with the first network that"
                        + " offers it.",
        footer = {"", "Examples: 'networks', 'networks db --move-to acme'. 'down --forget --network acme' leaves one."})
public final class NetworksCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "NAME",
            description = "With --move-to: a service with its addresses, or one host name, wildcard, address or subnet"
                    + " (default: all that the network offers).")
    List<String> names = List.of();

    @Option(
            names = "--move-to",
            paramLabel = "NETWORK",
            description = "Let these names lead to this network from now on. Needs a running 'up'.")
    @Nullable
    String target;

    @Mixin
    JsonOutput json = new JsonOutput();

    @Override
    public Integer call() {
        if (target != null) {
            move(target);
        } else if (names.isEmpty()) {
            list(MachineNetworks.all(""));
        } else {
            throw new CommandFailure("no network to move " + names.getFirst() + " to: add --move-to NETWORK");
        }
        return 0;
    }

    private void move(String to) {
        String network = MachineNetworks.called(MachineNetworks.all(""), to).name();
        List<String> moved =
                LocalTunneler.require(new Request.MoveNames(network, names)).names();
        if (json.isRequested()) {
            json.printData(Bodies.json(moved));
        } else if (moved.isEmpty()) {
            Invocation.out().println("Nothing has moved: network " + network + " has these names already.");
        } else {
            moved.forEach(
                    name -> Invocation.out().println(NetworkText.of(name) + " now leads to network " + network + "."));
        }
    }

    private void list(List<NetworkRow> all) {
        if (json.isRequested()) {
            json.printData(Bodies.json(all));
            return;
        }
        if (all.isEmpty()) {
            throw new CommandFailure(
                    UpIdentity.exists()
                            ? UpIdentity.notRunning()
                            : "this machine is in no network: join one with '" + Launcher.typed() + " up TOKEN'");
        }
        Table table = new Table("NETWORK", "ADDRESS", "FILE", "STATE");
        all.forEach(row -> row.files()
                .forEach(file -> table.add(
                        row.name(),
                        NetworkText.of(row.address()),
                        TerminalText.line(file),
                        row.connected().contains(file)
                                ? "connected"
                                : row.problem().isEmpty() ? "not connected" : NetworkText.of(row.problem()))));
        table.print(Invocation.out());
        List<String> shared =
                all.stream().flatMap(row -> row.shared().stream()).distinct().toList();
        if (!shared.isEmpty()) {
            Invocation.out().println();
            shared.forEach(sentence -> Invocation.out().println(NetworkText.of(sentence) + "."));
            Invocation.out().println("To move a name, run: " + Launcher.typed() + " networks NAME --move-to NETWORK");
        }
    }
}
