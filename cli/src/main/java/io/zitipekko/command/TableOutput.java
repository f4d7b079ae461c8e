package io.zitipekko.command;

import io.zitipekko.terminal.Invocation;
import picocli.CommandLine.Option;

/** The option {@code --csv} of commands that print a table. */
public final class TableOutput {
    @Option(
            names = "--csv",
            description = "Print the table as CSV. A cell that a spreadsheet would change gets a leading apostrophe.")
    boolean csv;

    public boolean isCsv() {
        return csv;
    }

    public void print(Table table) {
        if (csv) {
            table.printCsv(Invocation.out());
        } else {
            table.print(Invocation.out());
        }
    }
}
