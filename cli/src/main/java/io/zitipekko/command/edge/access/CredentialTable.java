package io.zitipekko.command.edge.access;

import io.zitipekko.bodies.RestoredCredential;
import io.zitipekko.command.Table;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Prints with what somebody can log in. */
final class CredentialTable {
    static final String STILL = "can log in";
    static final String WOULD = "would work again";

    private CredentialTable() {}

    /** @param state of those that are not left out */
    static void print(List<RestoredCredential> credentials, String state) {
        if (credentials.isEmpty()) {
            return;
        }
        List<Table.Column<RestoredCredential>> columns = new ArrayList<>(List.of(
                new Table.Column<>("ID", each -> each.id()),
                new Table.Column<>("CREDENTIAL", each -> each.kind()),
                new Table.Column<>("NAME", each -> each.name()),
                new Table.Column<>(
                        "SINCE",
                        each -> each.since().truncatedTo(ChronoUnit.SECONDS).toString())));
        boolean obstacles =
                credentials.stream().anyMatch(each -> !each.obstacle().isEmpty());
        if (obstacles) {
            columns.add(new Table.Column<>("OBSTACLE", each -> each.obstacle()));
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
