package io.zitipekko.command.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.command.Table;
import io.zitipekko.command.TerminalText;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Prints any number of records in constant memory. Prints nothing before the first call, in case the query fails. */
sealed interface HistoryOutput {
    void add(JsonNode record);

    /** @param more whether the limit has cut off older records */
    void end(Coverage coverage, boolean more);

    /** Columns are as wide as their widest text, so a long answer becomes several tables. */
    final class Text implements HistoryOutput {
        private static final int ROWS = 1000;

        private final PrintStream out;
        private final List<JsonNode> rows = new ArrayList<>();

        Text(PrintStream out) {
            this.out = out;
        }

        @Override
        public void add(JsonNode record) {
            if (rows.size() == ROWS) {
                Table.of(Cells.TABLE, rows).print(out);
                out.println();
                rows.clear();
            }
            rows.add(record);
        }

        @Override
        public void end(Coverage coverage, boolean more) {
            if (rows.isEmpty()) {
                out.println(coverage.isComplete() ? "No records match." : "No records were received.");
            } else {
                Table.of(Cells.TABLE, rows).print(out);
            }
        }
    }

    final class Csv implements HistoryOutput {
        private final PrintStream out;
        private boolean started;

        Csv(PrintStream out) {
            this.out = out;
        }

        @Override
        public void add(JsonNode record) {
            start();
            Table.of(Cells.CSV, List.of(record)).printCsvRows(out);
        }

        @Override
        public void end(Coverage coverage, boolean more) {
            start();
        }

        private void start() {
            if (!started) {
                Table.of(Cells.CSV, List.of()).printCsv(out);
                started = true;
            }
        }
    }

    /** One document in the API's envelope, with a line for each record. It is not valid JSON unless it is whole. */
    final class Json implements HistoryOutput {
        private static final String START = "{\"data\":{\"records\":[";

        private final PrintStream out;
        private boolean started;

        Json(PrintStream out) {
            this.out = out;
        }

        @Override
        public void add(JsonNode record) {
            print((started ? "," : START) + "\n" + record);
            started = true;
        }

        @Override
        public void end(Coverage coverage, boolean more) {
            print((started ? "" : START) + "\n],\"more\":" + more + ",\"controllers\":"
                    + JsonNodeFactory.instance.arrayNode().addAll(coverage.controllers()) + "}}\n");
        }

        private void print(String json) {
            out.writeBytes(TerminalText.lines(json).getBytes(StandardCharsets.UTF_8));
        }
    }
}
