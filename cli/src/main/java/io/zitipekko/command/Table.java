package io.zitipekko.command;

import io.zitipekko.terminal.TerminalText;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Rows of text under a common head, for a terminal or as CSV. Cells may hold any text of users: it stays text in both. */
public final class Table {
    private final List<List<String>> rows = new ArrayList<>();

    /** A head, and how to get its cell from an item. */
    public record Column<T>(String head, Function<T, String> cell) {}

    /** One row for each item. */
    public static <T> Table of(List<Column<T>> columns, Iterable<? extends T> items) {
        Table table = new Table(columns.stream().map(Column::head).toArray(String[]::new));
        for (T item : items) {
            table.add(columns.stream().map(column -> column.cell().apply(item)).toArray(String[]::new));
        }
        return table;
    }

    public Table(String... head) {
        rows.add(List.of(head));
    }

    /** Adds a row with as many texts as the head. */
    public void add(String... row) {
        rows.add(List.of(row));
    }

    /** Prints columns as wide as their widest text. */
    public void print(PrintStream out) {
        List<List<String>> shown = rows.stream()
                .map(row -> row.stream().map(TerminalText::line).toList())
                .toList();
        int[] width = new int[shown.getFirst().size()];
        for (List<String> row : shown) {
            for (int i = 0; i < width.length; i++) {
                width[i] = Math.max(width[i], TerminalText.width(row.get(i)));
            }
        }
        for (List<String> row : shown) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < width.length; i++) {
                line.append(row.get(i)).append(" ".repeat(width[i] - TerminalText.width(row.get(i)) + 2));
            }
            out.println(line.toString().stripTrailing());
        }
    }

    /** Prints UTF-8 in any locale, so that no name loses a letter. */
    public void printCsv(PrintStream out) {
        printCsv(rows, out);
    }

    /** Without the head, to continue a file. */
    public void printCsvRows(PrintStream out) {
        printCsv(rows.subList(1, rows.size()), out);
    }

    private static void printCsv(List<List<String>> rows, PrintStream out) {
        for (List<String> row : rows) {
            String line = row.stream().map(CsvCell::of).collect(Collectors.joining(",", "", "\n"));
            out.writeBytes(line.getBytes(StandardCharsets.UTF_8));
        }
        out.flush();
    }
}
