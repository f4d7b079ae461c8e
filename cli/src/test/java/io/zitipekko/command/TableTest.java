package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableTest {
    private static String printed(Consumer<PrintStream> printer) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        printer.accept(new PrintStream(out, true, StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void wideAndCombiningCharactersAlign() {
        Table table = new Table("NAME", "N");
        List.of("東京", "e\u0301te\u0301", "🚀", "abc").forEach(name -> table.add(name, "1"));

        assertThat(printed(table::print).lines())
                .containsExactly("NAME  N", "東京  1", "e\u0301te\u0301   1", "🚀    1", "abc   1");
    }

    @Test
    void aNameCannotSteerTheTerminalOrForgeARow() {
        Table table = new Table("NAME");
        table.add("a\033[2J\r\nb\u009b" + Character.toString(0x202e));

        assertThat(printed(table::print).lines()).containsExactly("NAME", "a\\u001b[2J\\r\\nb\\u009b\\u202e");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "=1+1",
                "+1",
                "-x",
                "@alice",
                "＝A1",
                "007",
                "1e5",
                "1.10",
                "1-2",
                "12:30",
                "3 PM",
                "MARCH1",
                "1-Sep",
                "50%",
                "$5",
                "(5)",
                "TRUE",
                "#N/A",
                "'x",
                "1234567890123456",
                "10.0.0.1"
            })
    void aCellThatASpreadsheetWouldChangeGetsAnApostrophe(String value) {
        assertThat(CsvCell.of(value)).isEqualTo("'" + value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "alice", "e5", "db1", "3kX9", "#all", "0", "65535", "tcp:db:5432", "東京"})
    void otherCellsStayAsTheyAre(String value) {
        assertThat(CsvCell.of(value)).isEqualTo(value);
    }

    @Test
    void separatorsQuotesAndLineEndsStayInTheirCell() {
        Table table = new Table("ID", "NAME");
        table.add("a,b", "say \"hi\"\nnow");
        table.add("\t=1", "x\r\033");

        assertThat(printed(table::printCsv))
                .isEqualTo("\"ID\",NAME\n\"a,b\",\"say \"\"hi\"\"\nnow\"\n\"'\t=1\",x\\r\\u001b\n");
    }

    @Test
    void progressIsOneLineThatIsErasedAtTheEnd() {
        String shown = printed(terminal -> {
            Progress progress = new Progress("deleting\n", terminal);
            progress.count(5, 20);
            progress.draw(Duration.ofSeconds(3));
            progress.close();
            progress.draw(Duration.ofSeconds(4));
        });

        assertThat(shown)
                .contains("deleting\\n [#####---------------] 5 of 20 (3 s)")
                .doesNotContain("\n", "4 s")
                .endsWith("\r\033[K");
    }
}
