package io.zitipekko.command.edge.diagnosis;

import io.zitipekko.bodies.ConnectionBody;
import io.zitipekko.command.Table;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.tunneler.diagnosis.Terminal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What protects each connection of the way, and whose word that is. */
final class ConnectionTable {

    private ConnectionTable() {}

    /** Prints each connection once, after an empty line. Prints nothing if there is none. */
    static void print(List<ConnectionBody> connections) {
        Set<ConnectionBody> rows = new LinkedHashSet<>(connections);
        if (rows.isEmpty()) {
            return;
        }
        Table table = new Table("CONNECTION", "FROM", "TO", "PROTECTION", "SEEN BY");
        for (ConnectionBody row : rows) {
            table.add(Stream.of(row.kind(), row.from(), row.to(), row.protection(), row.seenBy())
                    .map(Terminal::text)
                    .toArray(String[]::new));
        }
        Invocation.out().println();
        table.print(Invocation.out());
    }

    /** Prints whether connections take a direct path, if the answer tells. */
    static void printPath(String path) {
        if (!path.isEmpty()) {
            Invocation.out().printf("%nPath: %s.%n", Terminal.text(path));
        }
    }
}
