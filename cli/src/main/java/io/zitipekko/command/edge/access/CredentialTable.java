package io.zitipekko.command.edge.access;

import io.zitipekko.bodies.RestoredCredential;
import io.zitipekko.command.Table;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Prints the credentials with which somebody can log in, or could again once a revocation is undone. A thief's may be among them. */
final class CredentialTable {
    /** The state of a credential that works now. */
    static final String STILL = "can log in";

    /** The state of a credential in a dry run, and of one that has an obstacle. */
    static final String WOULD = "would work again";

    private CredentialTable() {}

    /** @param state the word for the credentials that are not left out and have no obstacle */
    static void print(List<RestoredCredential> credentials, String state) {
        if (credentials.isEmpty()) {
            return;
        }
        List<Table.Column<RestoredCredential>> columns = new ArrayList<>(List.of(
                new Table.Column<>("ID", RestoredCredential::id),
                new Table.Column<>("CREDENTIAL", RestoredCredential::kind),
                new Table.Column<>("NAME", RestoredCredential::name),
                new Table.Column<>(
                        "SINCE",
                        each -> each.since().truncatedTo(ChronoUnit.SECONDS).toString())));
        boolean obstacles =
                credentials.stream().anyMatch(each -> !each.obstacle().isEmpty());
        if (obstacles) {
            columns.add(new Table.Column<>("OBSTACLE", RestoredCredential::obstacle));
        }
        columns.add(new Table.Column<>(
                "STATE", each -> each.leftOut() ? "left out" : each.obstacle().isEmpty() ? state : WOULD));
        Table.of(columns, credentials).print(Invocation.out());
        if (obstacles) {
            Invocation.out()
                    .println(
                            "An obstacle can go away, and does not keep a thief out: name his credentials in --without.");
        }
        credentials.stream()
                .map(RestoredCredential::advice)
                .filter(advice -> !advice.isEmpty())
                .distinct()
                .forEach(advice -> Invocation.out().println(TerminalText.line(advice)));
    }
}
