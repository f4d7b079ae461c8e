package io.zitipekko.tunneler.service;

import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.tunneler.protocol.Response;
import io.zitipekko.tunneler.protocol.ServiceRow;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells what the tunneler is, how it does, and which services it has. Blocks. */
record StatusRequests(Tunneler tunneler, LoginProblems problems) {
    Response.About about() {
        return new Response.About(
                ProcessHandle.current().pid(),
                tunneler.proxy().port().isEmpty(),
                tunneler.up().map(up -> up.home().toString()),
                Tunneler.ownerOf(tunneler.engine()),
                tunneler.identities().stream()
                        .map(identity ->
                                new Response.About.Identity(identity.catalog().name(), identity.key()))
                        .toList());
    }

    TunnelerStatus status() {
        return tunneler.status().now().forEveryUser();
    }

    /** An identity that is cut off is left out, unless all are. */
    Response.Services services() {
        DialTable table = tunneler.table();
        Map<ServedIdentity, ZitiContext> served = new LinkedHashMap<>();
        List<CommandFailure> failures = new ArrayList<>();
        for (ServedIdentity identity : table.identities()) {
            try {
                served.put(identity, problems.requireConnected(identity));
            } catch (CommandFailure cutOff) {
                failures.add(cutOff);
            }
        }
        if (served.isEmpty() && !failures.isEmpty()) {
            throw failures.getFirst();
        }
        if (!table.owners().areSeveral()) {
            return new Response.Services(ServiceRows.of(served.values()));
        }
        List<ServiceRow> rows = new ArrayList<>();
        served.forEach((identity, ziti) -> ServiceRows.of(List.of(ziti))
                .forEach(row -> rows.add(asReached(row, table, table.owners().networkOf(identity.key())))));
        return new Response.Services(rows);
    }

    /** Gives a row the name and the addresses that lead to its service on this machine. */
    private static ServiceRow asReached(ServiceRow row, DialTable table, String network) {
        String qualified = row.name() + "@" + network;
        boolean nameIsTaken = !table.ownerOf(row.name()).orElse(network).equals(network);
        Optional<List<String>> addressesLeft = table.named(qualified)
                .filter(service -> !service.share().lostAddresses().isEmpty())
                .map(service -> service.intercept().map(Intercept::addresses).orElse(List.of()));
        return row.inNetwork(network, nameIsTaken ? qualified : row.name(), addressesLeft);
    }
}
