package io.zitipekko.command.network;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.Launcher;
import io.zitipekko.command.TerminalText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the report of a plan for people. */
final class PlanOutput {
    private static final int LONGEST_VALUE = 200;
    private static final Map<String, String> SIGNS = Map.of("create", "+", "update", "~", "delete", "-");

    private final JsonNode report;
    private final boolean applied;
    private final boolean all;

    PlanOutput(JsonNode report, boolean applied, boolean all) {
        this.report = report;
        this.applied = applied;
        this.all = all;
    }

    static void println(String line) {
        Invocation.out().println(TerminalText.line(line));
    }

    static String count(long number, String one, String many) {
        return String.format(Locale.ROOT, "%,d %s", number, number == 1 ? one : many);
    }

    boolean hasChanges() {
        return !report.path("changes").isEmpty();
    }

    /** Prints nothing for a file with mistakes, because it has no plan. */
    void print() {
        if (hasChanges()) {
            printChanges();
            printAccess();
            printConnections();
            println("");
        }
        // Scripts compare the output of a plan without changes.
        Consumer<String> out =
                hasChanges() ? PlanOutput::println : line -> Invocation.err().println(TerminalText.line(line));
        printGrants(out);
        if (isLifted()) {
            out.accept("Verification is lifted by identities that 'up' has not enrolled:");
            printEffect(report.path("lifted"), "! %s may %s %s without proof", out);
            printEffect(report.path("liftedByGrants"), "! %s may %s %s without proof, until a grant ends", out);
            out.accept("");
        }
    }

    private void printGrants(Consumer<String> out) {
        JsonNode grants = report.path("grants");
        if (grants.path("count").asLong() == 0) {
            return;
        }
        out.accept("Grants:");
        for (JsonNode grant : grants.path("items")) {
            String holder = grant.path("holder").asText();
            String service = grant.path("service").asText();
            out.accept(
                    grant.path("ends").asBoolean()
                            ? "  - " + holder + " loses the grant for " + service
                                    + note(grant.path("use").path(0))
                            : grant.has("shortenedTo")
                                    ? "  - " + holder + " keeps the grant for " + service + " only until "
                                            + grant.path("shortenedTo").asText()
                                    : "    " + holder + " may dial " + service + " until "
                                            + grant.path("expiresAt").asText());
        }
        long unlisted = grants.path("count").asLong() - grants.path("items").size();
        if (unlisted > 0) {
            out.accept("    and " + unlisted + " more: see 'list grants'");
        }
        out.accept("");
    }

    boolean isLifted() {
        return report.at("/lifted/pairs").asLong()
                        + report.at("/liftedByGrants/pairs").asLong()
                > 0;
    }

    private void printChanges() {
        for (JsonNode change : report.path("changes")) {
            String action = change.path("action").asText();
            println(SIGNS.getOrDefault(action, action) + " "
                    + change.path("kind").asText() + " " + change.path("name").asText());
            change.path("fields")
                    .properties()
                    .forEach(field -> println("    " + field.getKey() + ": "
                            + (action.equals("create")
                                    ? text(field.getValue().path("to"))
                                    : difference(
                                            field.getValue().path("from"),
                                            field.getValue().path("to")))));
        }
        long unlisted = report.path("unlisted").asLong();
        if (unlisted > 0) {
            println("... and " + count(unlisted, "more entity", "more entities") + " (--all lists them)");
        }
    }

    /** Of two long lists, only the entries that differ. */
    private String difference(JsonNode from, JsonNode to) {
        if (from.isArray() && to.isArray() && from.size() + to.size() > 8) {
            String entries = Stream.concat(
                            missing(from, to).map(gone -> "-" + gone),
                            missing(to, from).map(added -> "+" + added))
                    .collect(Collectors.joining(" "));
            if (!entries.isEmpty()) {
                return cut(entries);
            }
        }
        return text(from) + " -> " + text(to);
    }

    private Stream<String> missing(JsonNode these, JsonNode there) {
        Set<JsonNode> known = there.valueStream().collect(Collectors.toSet());
        return these.valueStream().filter(item -> !known.contains(item)).map(this::text);
    }

    private String text(JsonNode value) {
        if (value.isArray()) {
            return cut(value.valueStream().map(this::text).collect(Collectors.joining(", ", "[", "]")));
        }
        return value.isNull() ? "(not set)" : cut(value.isObject() ? value.toString() : value.asText());
    }

    private String cut(String text) {
        return all || text.length() <= LONGEST_VALUE ? text : text.substring(0, LONGEST_VALUE) + "...";
    }

    private void printAccess() {
        println("");
        JsonNode access = report.path("access");
        if (access.valueStream().allMatch(effect -> effect.path("pairs").asLong() == 0)) {
            println("Nobody gains or loses a service.");
            return;
        }
        println("Access:");
        printEffect(access.path("loses"), "- %s may no longer %s %s");
        printEffect(access.path("gains"), "+ %s may %s %s");
        printEffect(access.path("needsPosture"), "~ %s must now pass a posture check to %s %s");
        printEffect(access.path("skipsPosture"), "~ %s may now %s %s without a posture check");
        printEffect(access.path("lacksRouter"), "! %s cannot %s %s yet: no router in common");
    }

    private static void printEffect(JsonNode effect, String sentence) {
        printEffect(effect, sentence, PlanOutput::println);
    }

    private static void printEffect(JsonNode effect, String sentence, Consumer<String> out) {
        long unlisted = effect.path("pairs").asLong();
        for (JsonNode group : effect.path("groups")) {
            long identities = group.path("identityCount").asLong();
            long services = group.path("serviceCount").asLong();
            unlisted -= identities * services;
            for (JsonNode part : group.has("use") ? group.path("use") : List.of(group)) {
                out.accept("  "
                        + sentence.formatted(
                                who(part),
                                group.path("type").asText().equals("Dial") ? "dial" : "host",
                                names(group.path("services"), services, "services"))
                        + note(part));
            }
        }
        if (unlisted > 0) {
            out.accept("  " + sentence.charAt(0) + " and likewise " + count(unlisted, "more pair", "more pairs")
                    + " of identity and service");
        }
    }

    private static String note(JsonNode use) {
        return use.has("text") ? " (" + use.path("text").asText() + ")" : "";
    }

    /** A controller of 0.3.0 lists only identities. */
    private static String who(JsonNode group) {
        JsonNode who = group.path("who");
        if (who.isMissingNode()) {
            return names(group.path("identities"), group.path("identityCount").asLong(), "identities");
        }
        long count = who.path("count").asLong();
        long people = who.path("people").asLong();
        return names(
                who.path("first"),
                count,
                people == 0 ? "identities" : people == count ? "people" : "people and identities");
    }

    private static String names(JsonNode first, long count, String many) {
        String names = first.valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
        return count == first.size() ? names : count(count, many, many) + " (" + names + ", ...)";
    }

    private void printConnections() {
        long unlisted = report.path("connections").path("count").asLong();
        if (unlisted == 0) {
            return;
        }
        println("");
        println((applied ? "Closing " : "Would close ") + count(unlisted, "open connection:", "open connections:"));
        for (JsonNode group : report.path("connections").path("groups")) {
            unlisted -= group.path("count").asLong();
            println("  " + group.path("count") + " from "
                    + group.path("identityDisplayName")
                            .asText(group.path("identity").asText("a router")) + " to "
                    + group.path("service").asText() + ": "
                    + group.path("reason").asText());
        }
        if (unlisted > 0) {
            println("  and " + unlisted + " more");
        }
    }

    /** What stays in the network although the file does not have it. */
    void printKept() {
        printKept("unpruned", "Kept, no longer in this file: %s. --prune deletes them.");
        printKept(
                "unowned", "Kept, not owned by this file: %s. --adopt takes them over, and with --prune deletes them.");
        printKept("vital", "Kept, not owned by this file: %s. Only 'delete' removes such routers and administrators.");
    }

    private void printKept(String reason, String sentence) {
        JsonNode kept = report.path("kept").path(reason);
        if (kept.path("count").asLong() > 0) {
            println(sentence.formatted(
                    names(kept.path("names"), kept.path("count").asLong(), "entities")));
        }
    }

    /** The last line for a file without problems. */
    void printSummary() {
        JsonNode counts = report.path("counts");
        long passed = report.path("tests").path("passed").asLong();
        String tests = passed == 0 ? "" : " " + count(passed, "test passes.", "tests pass.");
        if (!hasChanges()) {
            println("No changes." + tests);
            return;
        }
        println(String.format(
                        Locale.ROOT,
                        applied
                                ? "Applied: %,d created, %,d updated, %,d deleted."
                                : "Plan: %,d to create, %,d to update, %,d to delete.",
                        counts.path("create").asLong(),
                        counts.path("update").asLong(),
                        counts.path("delete").asLong())
                + tests);
    }

    /** The name of the first new entity of this kind. */
    Optional<String> firstCreated(String kind) {
        return report.path("changes")
                .valueStream()
                .filter(change -> change.path("action").asText().equals("create")
                        && change.path("kind").asText().equals(kind))
                .map(change -> change.path("name").asText())
                .findFirst();
    }

    /** A command line that is safe to paste into a shell. */
    static String command(String... words) {
        return Launcher.typed()
                + Stream.of(words)
                        .map(word ->
                                word.matches("[\\w./:@=+-]+") ? " " + word : " '" + word.replace("'", "'\\''") + "'")
                        .collect(Collectors.joining());
    }
}
