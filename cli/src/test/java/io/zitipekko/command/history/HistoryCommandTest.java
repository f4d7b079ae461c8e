package io.zitipekko.command.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.terminal.Invocation;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class HistoryCommandTest {
    private final Map<String, JsonNode> pages = new HashMap<>();

    private void page(String asked, int count, @Nullable String next, String problem) {
        ObjectNode page = JsonNodeFactory.instance.objectNode().put("next", next);
        page.putArray("controllers").addObject().put("id", "ctrl1").put("problem", problem);
        ArrayNode records = page.putArray("records");
        for (int i = 0; i < count; i++) {
            records.addObject().put("at", "2026-12-24T10:00:00Z");
        }
        pages.put(asked, page);
    }

    private String run(int exitCode, String... options) {
        HistoryCommand command = CommandLine.populateCommand(new HistoryCommand(), options);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        Invocation invocation =
                new Invocation(System.in, new PrintStream(text, true, UTF_8), System.err, Path.of("no logins"));
        assertThat(invocation.during(() -> command.print(pages::get))).isEqualTo(exitCode);
        return text.toString(UTF_8);
    }

    @Test
    void anExportGoesOnPastAnEmptyPageAndFailsIfAnyPageLacksAController() {
        page("limit=500", 500, "9", "");
        page("limit=500&cursor=9", 0, "8", "it is unreachable");
        page("limit=500&cursor=8", 3, null, "");

        assertThat(run(3, "--csv")).hasLineCount(1 + 503);
    }

    @Test
    void aTableEndsAfterAHundredRecords() {
        page("limit=100", 98, "9", "");
        page("limit=2&cursor=9", 3, "8", "");

        assertThat(run(0)).hasLineCount(1 + 100);
    }

    @Test
    void anActionIsOneRowOfATableAlsoAcrossPagesButEachOfItsRecordsIsInCsv() {
        page("limit=1", 1, "9", "");
        page("limit=500&cursor=9", 12, "8", "");
        int number = 0;
        for (String page : List.of("limit=1", "limit=500&cursor=9")) {
            for (JsonNode record : pages.get(page).path("records")) {
                ((ObjectNode) record)
                        .put("actionId", ++number < 13 ? "a1" : "a2")
                        .put("address", "192.0.2.7")
                        .put("summary", number == 2 ? "" : "s" + number);
            }
        }

        assertThat(run(0, "--limit", "1"))
                .hasLineCount(2)
                .contains("s9; s8; s7; s6; s5; s4; s3; s1; and 3 more (12 records), from 192.0.2.7");
        assertThat(run(0, "--limit", "1", "--csv")).hasLineCount(2).contains(",a1,'192.0.2.7");
    }

    @Test
    void jsonTellsThatTheLimitHasCutALongerLastPage() {
        page("limit=1", 2, null, "");

        assertThat(run(0, "-j", "--limit", "1")).containsOnlyOnce("\"at\"").contains("\"more\":true");
    }
}
