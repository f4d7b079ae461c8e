package io.zitipekko.command.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.bodies.HistoryRecordBody;
import io.zitipekko.command.Table;
import io.zitipekko.terminal.TerminalText;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Prints any number of records in constant memory. Prints nothing before the first call, in case the query fails. */
sealed interface HistoryOutput {
    void add(HistoryRecordBody record, JsonNode asSent);

    /** Whether the record would only add to a row that exists, so that no limit counts it. */
    default boolean joins(HistoryRecordBody record) {
        return false;
    }

    /** @param more whether the limit has cut off older records */
    void end(Coverage coverage, boolean more);

    /** Columns are as wide as their widest text, so a long answer becomes several tables. */
    final class Text implements HistoryOutput {
        private static final int ROWS = 1000;

        private final PrintStream out;
        private final boolean expands;
        private final List<ActionRow> rows = new ArrayList<>();
        private final Map<String, ActionRow> byAction = new HashMap<>();

        /** @param expands whether each record of an action gets its own row */
        Text(PrintStream out, boolean expands) {
            this.out = out;
            this.expands = expands;
        }

        @Override
        public boolean joins(HistoryRecordBody record) {
            return byAction.containsKey(record.actionId());
        }

        @Override
        public void add(HistoryRecordBody record, JsonNode asSent) {
            String action = record.actionId();
            ActionRow known = byAction.get(action);
            if (known != null) {
                known.add(record);
                return;
            }
            if (rows.size() == ROWS) {
                print();
                out.println();
            }
            ActionRow row = new ActionRow(record);
            rows.add(row);
            if (!expands && !action.isEmpty()) {
                byAction.put(action, row);
            }
        }

        private void print() {
            Table.of(Cells.TABLE, rows.stream().map(ActionRow::asRecord).toList())
                    .print(out);
            rows.clear();
            byAction.clear();
        }

        @Override
        public void end(Coverage coverage, boolean more) {
            if (rows.isEmpty()) {
                out.println(coverage.isComplete() ? "No records match." : "No records were received.");
            } else {
                print();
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
        public void add(HistoryRecordBody record, JsonNode asSent) {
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
        public void add(HistoryRecordBody record, JsonNode asSent) {
            print((started ? "," : START) + "\n" + asSent);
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
