package io.zitipekko.command.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.HistoryCoverage;
import io.zitipekko.bodies.HistoryGap;
import io.zitipekko.bodies.json.Bodies;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the pages of one command lack: controllers that did not reply, gaps, and the time before the oldest record. */
final class Coverage {
    /** A controller tells no more. */
    private static final int MAX_GAPS = 100;

    /** A controller's part of a page, and the same as it was sent. */
    private record Part(HistoryCoverage body, JsonNode json) {}

    private final Map<String, Part> controllers = new TreeMap<>();

    /** A controller that has missed one page stays missing, whatever it replies later. */
    void add(JsonNode ofPage) {
        for (JsonNode json : ofPage) {
            Part part = new Part(Bodies.read(json, HistoryCoverage.class), json);
            controllers.merge(part.body().id(), part, (before, now) -> hasReplied(before.body()) ? now : before);
        }
    }

    List<JsonNode> controllers() {
        return controllers.values().stream().map(Part::json).toList();
    }

    boolean isComplete() {
        return controllers.values().stream().allMatch(part -> hasReplied(part.body()));
    }

    private static boolean hasReplied(HistoryCoverage controller) {
        return controller.problem().isEmpty();
    }

    /** Sentences with users' text in them. */
    Stream<String> notes() {
        return controllers.values().stream().flatMap(part -> notes(part.body()));
    }

    private Stream<String> notes(HistoryCoverage controller) {
        String name = "controller '" + controller.id() + "'";
        if (!hasReplied(controller)) {
            return Stream.of("INCOMPLETE: records of " + name + " are missing: " + controller.problem() + ".");
        }
        String where = controllers.size() == 1 ? "" : " of " + name;
        Instant oldest = controller.oldest();
        List<HistoryGap> gaps = controller.gaps();
        Stream.Builder<String> notes = Stream.builder();
        gaps.forEach(gap -> notes.add(gap(gap, where)));
        if (gaps.size() >= MAX_GAPS) {
            notes.add("There may be older gaps: --until shows them.");
        }
        // A removed controller has only its gap.
        if (oldest != null || gaps.stream().noneMatch(gap -> gap.cause().equals("removed"))) {
            notes.add(
                    "The history" + where + (oldest != null ? " starts at " + Cells.time(oldest) : " is empty") + ".");
        }
        return notes.build();
    }

    private static String gap(HistoryGap gap, String where) {
        String lost = gap.lost() != null ? gap.lost() + " " : "";
        String whose = gap.device() != null ? " of '" + Cells.name(gap.device()) + "'" : "";
        return "Gap in the history" + where + " from " + Cells.time(gap.from()) + " to "
                + Cells.time(gap.to())
                + (lost.isEmpty() && whose.isEmpty()
                        ? ""
                        : " (" + lost + (lost.equals("1 ") ? "record" : "records") + whose + ")")
                + ": " + gap.text() + ".";
    }
}
