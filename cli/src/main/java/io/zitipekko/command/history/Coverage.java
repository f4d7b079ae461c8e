package io.zitipekko.command.history;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** What the pages of one command lack: controllers that did not reply, gaps, and the time before the oldest record. */
final class Coverage {
    /** A controller tells no more. */
    private static final int MOST_GAPS = 100;

    private final Map<String, JsonNode> controllers = new TreeMap<>();

    /** A controller that has missed one page stays missing, whatever it replies later. */
    void add(JsonNode ofPage) {
        ofPage.forEach(controller -> controllers.merge(
                controller.path("id").asText(), controller, (before, now) -> hasReplied(before) ? now : before));
    }

    Collection<JsonNode> controllers() {
        return controllers.values();
    }

    boolean isComplete() {
        return controllers().stream().allMatch(Coverage::hasReplied);
    }

    private static boolean hasReplied(JsonNode controller) {
        return controller.path("problem").asText().isEmpty();
    }

    /** Sentences with users' text in them. */
    Stream<String> notes() {
        return controllers().stream().flatMap(this::notes);
    }

    private Stream<String> notes(JsonNode controller) {
        String name = "controller '" + controller.path("id").asText() + "'";
        if (!hasReplied(controller)) {
            return Stream.of("INCOMPLETE: records of " + name + " are missing: "
                    + controller.path("problem").asText() + ".");
        }
        String where = controllers.size() == 1 ? "" : " of " + name;
        JsonNode oldest = controller.path("oldest");
        JsonNode gaps = controller.path("gaps");
        Stream.Builder<String> notes = Stream.builder();
        StreamSupport.stream(gaps.spliterator(), false).forEach(gap -> notes.add(gap(gap, where)));
        if (gaps.size() >= MOST_GAPS) {
            notes.add("There may be older gaps: --until shows them.");
        }
        // A removed controller has only its gap.
        if (oldest.isTextual() || !gaps.findValuesAsText("cause").contains("removed")) {
            notes.add("The history" + where + (oldest.isTextual() ? " starts at " + Cells.time(oldest) : " is empty")
                    + ".");
        }
        return notes.build();
    }

    private static String gap(JsonNode gap, String where) {
        String lost = gap.path("lost").isNumber() ? gap.path("lost").asText() + " " : "";
        String whose = gap.path("device").isObject() ? " of '" + Cells.name(gap.path("device")) + "'" : "";
        return "Gap in the history" + where + " from " + Cells.time(gap.path("from")) + " to "
                + Cells.time(gap.path("to"))
                + (lost.isEmpty() && whose.isEmpty()
                        ? ""
                        : " (" + lost + (lost.equals("1 ") ? "record" : "records") + whose + ")")
                + ": " + gap.path("text").asText() + ".";
    }
}
