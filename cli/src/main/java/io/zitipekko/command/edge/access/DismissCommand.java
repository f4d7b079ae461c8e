package io.zitipekko.command.edge.access;

import io.zitipekko.bodies.UnconfirmedRouter;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.Table;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.TerminalText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code edge dismiss}: takes excluded routers that will never confirm out of the receipts. */
@Command(
        name = "dismiss",
        description =
                "Declare that disabled, deleted or re-enrolled routers have stopped, so that receipts no longer wait for them."
                        + " Without arguments, list them.")
public final class DismissCommand implements Runnable {
    private static final String COLLECTION = "unconfirmed-routers";

    @Parameters(paramLabel = "ROUTER", description = "Name or id.")
    List<String> routers = new ArrayList<>();

    @Option(names = "--all", description = "Dismiss all unconfirmed routers.")
    boolean all;

    @Override
    public void run() {
        if (all && !routers.isEmpty()) {
            throw new CommandFailure("pass either --all or routers");
        }
        ManagementClient client = SavedLogin.load().client();
        List<UnconfirmedRouter> unconfirmed = Bodies.readAll(client.get(COLLECTION), UnconfirmedRouter.class);
        if (routers.isEmpty() && unconfirmed.isEmpty()) {
            Invocation.out().println("No excluded router is unconfirmed.");
        } else if (routers.isEmpty() && !all) {
            Table table = new Table("NAME", "ID", "CAUSE");
            unconfirmed.forEach(each -> table.add(each.name(), each.id(), each.cause()));
            table.print(Invocation.out());
        } else {
            Map<String, String> names = new LinkedHashMap<>();
            unconfirmed.forEach(each -> names.put(each.id(), each.name()));
            List<String> ids = all
                    ? List.copyOf(names.keySet())
                    : routers.stream()
                            .map(named -> idOf(named, names))
                            .distinct()
                            .toList();
            for (String id : ids) {
                // It may have confirmed meanwhile.
                client.deleteIfPresent(COLLECTION, id);
                Invocation.out().println(TerminalText.line("dismissed router '" + names.get(id) + "'"));
            }
        }
    }

    /** Several deleted routers may have had one name. */
    private static String idOf(String named, Map<String, String> names) {
        List<String> ids = names.entrySet().stream()
                .filter(each -> List.of(
                                each.getKey(), each.getValue(), "id:" + each.getKey(), "name:" + each.getValue())
                        .contains(named))
                .map(Map.Entry::getKey)
                .toList();
        if (ids.isEmpty()) {
            throw new CommandFailure("no disabled, deleted or re-enrolled router '" + named + "' is unconfirmed: see '"
                    + Launcher.typed() + " edge dismiss'. If it is only offline, disable or delete it first");
        }
        if (ids.size() > 1) {
            throw new CommandFailure("several unconfirmed routers are named '" + named + "': choose by id ("
                    + String.join(", ", ids) + ")");
        }
        return ids.getFirst();
    }
}
