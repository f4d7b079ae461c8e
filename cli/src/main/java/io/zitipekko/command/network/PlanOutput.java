package io.zitipekko.command.network;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.AccessChangeBody;
import io.zitipekko.bodies.AffectedBody;
import io.zitipekko.bodies.PlanBody;
import io.zitipekko.bodies.RecentUseBody;
import io.zitipekko.bodies.RecordedUseBody;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.TerminalText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints the report of a plan for people. */
final class PlanOutput {
    private static final int MAX_VALUE_LENGTH = 200;
    private static final Map<String, String> SIGNS = Map.of("create", "+", "update", "~", "delete", "-");

    private final PlanBody.Effects report;
    private final boolean applied;
    private final boolean all;

    PlanOutput(PlanBody.Effects report, boolean applied, boolean all) {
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
        return !report.changes().isEmpty();
    }

    /** Prints nothing for a file with mistakes, because it has no plan. */
    void print() {
        if (hasChanges()) {
            printChanges();
            printAccess();
            report.recordedUse().orElse(List.of()).forEach(PlanOutput::printRecordedUse);
            printConnections();
            println("");
        }
        // Scripts compare the output of a plan without changes.
        Consumer<String> out =
                hasChanges() ? PlanOutput::println : line -> Invocation.err().println(TerminalText.line(line));
        printGrants(out);
        if (isLifted()) {
            out.accept(
                    "Verification is optional for these identities, because OpenZiti's programs may use them, and no trusted router connects them:");
            printEffect(report.lifted(), "! %s may %s %s without proof", out);
            printEffect(report.liftedByGrants(), "! %s may %s %s without proof, until a grant ends", out);
            out.accept("  Our SDK still verifies its own connections, but a hostile router could pose as them.");
            out.accept("  If all ends use our client or SDK, require proof with 'expose SERVICE --verified'.");
            out.accept("  Otherwise name the routers that you trust with 'trusted-routers --add ROUTER'.");
            out.accept("");
        }
    }

    private void printGrants(Consumer<String> out) {
        PlanBody.Grants grants = report.grants();
        if (grants.count() == 0) {
            return;
        }
        out.accept("Grants:");
        for (PlanBody.Grant grant : grants.items()) {
            String holder = grant.holder();
            String service = grant.service();
            out.accept(
                    grant.ends()
                            ? "  - " + holder + " loses the grant for " + service
                                    + grant.use()
                                            .flatMap(use -> use.stream().findFirst())
                                            .map(PlanOutput::note)
                                            .orElse("")
                            : grant.shortenedTo().isPresent()
                                    ? "  - " + holder + " keeps the grant for " + service + " only until "
                                            + grant.shortenedTo().get()
                                    : "    " + holder + " may dial " + service + " until " + grant.expiresAt());
        }
        long unlisted = grants.count() - grants.items().size();
        if (unlisted > 0) {
            out.accept("    and " + unlisted + " more: see 'list grants'");
        }
        out.accept("");
    }

    boolean isLifted() {
        return report.lifted().pairs() + report.liftedByGrants().pairs() > 0;
    }

    private void printChanges() {
        for (PlanBody.Change change : report.changes()) {
            String action = change.action();
            println(SIGNS.getOrDefault(action, action) + " " + change.kind() + " " + change.name());
            change.fields()
                    .forEach((name, field) -> println("    " + name + ": "
                            + (action.equals("create") ? text(field.to()) : difference(field.from(), field.to()))));
            // Further configs may hold a target.
            if (action.equals("create")
                    && change.kind().equals("expose")
                    && Stream.of("to", "ssh", "configs").noneMatch(change.fields()::containsKey)) {
                println("    to: (not set, so an application must host it)");
            }
        }
        long unlisted = report.unlisted();
        if (unlisted > 0) {
            println("... and " + count(unlisted, "more entity", "more entities") + " (--all lists them)");
        }
    }

    /** Of two long lists, only the entries that differ. */
    private String difference(@Nullable JsonNode from, @Nullable JsonNode to) {
        if (from != null && to != null && from.isArray() && to.isArray() && from.size() + to.size() > 8) {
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

    private String text(@Nullable JsonNode value) {
        if (value == null || value.isNull()) {
            return "(not set)";
        }
        if (value.isArray()) {
            return cut(value.valueStream().map(this::text).collect(Collectors.joining(", ", "[", "]")));
        }
        return cut(value.isObject() ? value.toString() : value.asText());
    }

    private String cut(String text) {
        return all || text.length() <= MAX_VALUE_LENGTH ? text : text.substring(0, MAX_VALUE_LENGTH) + "...";
    }

    private void printAccess() {
        println("");
        PlanBody.Access access = report.access();
        if (Stream.of(
                        access.loses(),
                        access.gains(),
                        access.needsPosture(),
                        access.skipsPosture(),
                        access.lacksRouter())
                .allMatch(effect -> effect.pairs() == 0)) {
            println("The policies give everybody the same services as before.");
            return;
        }
        println("Access:");
        printEffect(access.loses(), "- %s may no longer %s %s");
        printEffect(access.gains(), "+ %s may %s %s");
        printEffect(access.needsPosture(), "~ %s must now pass a posture check to %s %s");
        printEffect(access.skipsPosture(), "~ %s may now %s %s without a posture check");
        printEffect(access.lacksRouter(), "! %s cannot %s %s yet: no router in common");
    }

    private static void printEffect(AccessChangeBody effect, String sentence) {
        printEffect(effect, sentence, PlanOutput::println);
    }

    private static void printEffect(AccessChangeBody effect, String sentence, Consumer<String> out) {
        long unlisted = effect.pairs();
        for (AccessChangeBody.Group group : effect.groups()) {
            long identities = group.identityCount();
            long services = group.serviceCount();
            unlisted -= identities * services;
            String verb = group.type().equals("Dial") ? "dial" : "host";
            String what = names(group.services(), services, "services");
            group.use()
                    .ifPresentOrElse(
                            parts -> parts.forEach(part ->
                                    out.accept("  " + sentence.formatted(who(part.who()), verb, what) + note(part))),
                            () -> out.accept("  " + sentence.formatted(who(group), verb, what)));
            group.afterPosture()
                    .ifPresent(checked -> out.accept(
                            "    ! " + String.join(", ", checked) + " only on devices that pass the posture checks"));
            group.stillOpen()
                    .orElse(List.of())
                    .forEach(open -> out.accept("    ! but " + (identities == 1 ? "they" : "some or all of them")
                            + " may still dial " + open.text()));
        }
        if (unlisted > 0) {
            out.accept("  " + sentence.charAt(0) + " and likewise " + count(unlisted, "more pair", "more pairs")
                    + " of identity and service");
        }
    }

    private static String note(RecentUseBody use) {
        return " (" + use.text() + ")";
    }

    /** A lifted verification lists only identities. */
    private static String who(AccessChangeBody.Group group) {
        return group.who()
                .map(PlanOutput::who)
                .orElseGet(() -> names(group.identities(), group.identityCount(), "identities"));
    }

    private static String who(AffectedBody who) {
        return names(
                who.first(),
                who.count(),
                who.people() == 0 ? "identities" : who.people() == who.count() ? "people" : "people and identities");
    }

    private static String names(List<String> first, long count, String many) {
        String names = String.join(", ", first);
        return count == first.size() ? names : count(count, many, many) + " (" + names + ", ...)";
    }

    private static void printRecordedUse(RecordedUseBody use) {
        println("");
        println("Recorded use of " + use.service() + " in " + use.period() + ": "
                + count(use.connections(), "connection", "connections") + " to "
                + count(use.destinations(), "destination", "destinations")
                + (use.refusedCount() > 0
                        ? ". Refused:"
                        : use.changing().isEmpty()
                                ? ". None is refused."
                                : ". Their next connections may be refused:"));
        use.refused()
                .forEach(refused -> println("  - " + refused.destination() + " for "
                        + names(refused.who().first(), refused.who().count(), "users") + " ("
                        + count(refused.connections(), "connection", "connections") + ")"));
        if (use.refusedCount() > use.refused().size()) {
            println("  - and "
                    + count(use.refusedCount() - use.refused().size(), "more destination", "more destinations"));
        }
        use.changing().forEach(machine -> println("  - " + machine));
        use.gaps().forEach(gap -> println("  ! " + gap));
    }

    private void printConnections() {
        long unlisted = report.connections().count();
        if (unlisted == 0) {
            return;
        }
        println("");
        println((applied ? "Closing " : "Would close ") + count(unlisted, "open connection:", "open connections:"));
        for (PlanBody.Closing group : report.connections().groups()) {
            unlisted -= group.count();
            println("  " + group.count() + " from "
                    + Objects.toString(group.identityDisplayName(), Objects.toString(group.identity(), "a router"))
                    + " to "
                    + group.service() + ": "
                    + group.reason());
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
        PlanBody.KeptEntities kept = report.kept().get(reason);
        if (kept != null && kept.count() > 0) {
            println(sentence.formatted(names(kept.names(), kept.count(), "entities")));
        }
    }

    /** The last line for a file without problems. */
    void printSummary() {
        PlanBody.Counts counts = report.counts();
        long passed = report.tests().passed();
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
                        counts.create(),
                        counts.update(),
                        counts.delete())
                + tests);
    }

    /** The name of the first new entity of this kind. */
    Optional<String> firstCreated(String kind) {
        return report.changes().stream()
                .filter(change ->
                        change.action().equals("create") && change.kind().equals(kind))
                .map(change -> change.name())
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
