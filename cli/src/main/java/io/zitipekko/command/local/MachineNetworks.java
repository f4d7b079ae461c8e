package io.zitipekko.command.local;

import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.refusal.NetworkName;
import io.zitipekko.tunneler.protocol.NetworkRow;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import io.zitipekko.tunneler.service.NetworksFile;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the networks that this machine has joined. */
final class MachineNetworks {
    private MachineNetworks() {}

    /**
     * Those of the running tunneler, or else those of the usual home. Blocks.
     *
     * @param service may be empty
     */
    static List<NetworkRow> all(String service) {
        return LocalTunneler.ask(new Request.Networks(service))
                .map(Response.Networks::rows)
                .orElseGet(() -> stored(UpFolder.usual()));
    }

    private static List<NetworkRow> stored(UpFolder home) {
        if (home.isClosed()) {
            return List.of();
        }
        return new NetworksFile(home.identities())
                .of(home.identityFiles(), true).stream()
                        .map(network -> new NetworkRow(
                                network.name(),
                                network.address(),
                                network.identities(),
                                List.of(),
                                "the tunneler is not running",
                                List.of(),
                                false))
                        .toList();
    }

    /** @throws CommandFailure unless one has this name or address */
    static NetworkRow called(List<NetworkRow> all, String text) {
        return all.stream()
                .filter(row ->
                        row.name().equalsIgnoreCase(text) || row.address().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> new CommandFailure("this machine is in no network '" + text + "'"
                        + (all.isEmpty() ? "" : " (expected: " + list(all) + ")")));
    }

    static String list(List<NetworkRow> all) {
        return all.stream()
                .map(row -> row.name() + " at " + NetworkName.of(row.address()))
                .collect(Collectors.joining(", "));
    }
}
