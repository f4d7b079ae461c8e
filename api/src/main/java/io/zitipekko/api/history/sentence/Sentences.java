package io.zitipekko.api.history.sentence;

import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.HistoryRecord.Kind;
import io.zitipekko.actors.controller.history.HistoryRecord.Result;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.controller.history.fact.Fact;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.api.history.sentence.ActionFacts.Told;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One sentence for each action, such as {@code alice let group support ask for db}. A record without a fact shows its stored text. */
public final class Sentences {
    private static final int MAX_CLAUSES = 5;
    private static final Words SOMEBODY = Words.of("Somebody");
    private static final Set<String> WHOLES = Set.of("service", "person", "identity");

    record Clause(Words subject, Words predicate) {}

    private Sentences() {}

    /** @param action its records, oldest first */
    public static Words of(ModelView view, List<HistoryRecord> action) {
        ActionFacts facts = ActionFacts.of(action.stream()
                .map(record -> new Told(record, record.fact().read().orElse(null)))
                .toList());
        boolean isApproval = facts.has(
                fact -> fact instanceof Fact.Request request && request.step().equals("approved"));
        List<Clause> clauses = facts.all().stream()
                .filter(told -> !(isApproval && told.record().kind() == Kind.GRANT))
                // What has come or gone matters more than its rules, which a commit may have first.
                .sorted(Comparator.comparing(
                        told -> !(told.fact() instanceof Fact.Edit edit && WHOLES.contains(edit.type()))))
                .flatMap(told -> clauses(view, facts, told).stream())
                .distinct()
                .toList();
        if (clauses.isEmpty()) {
            // A filter may have selected only records that others imply.
            clauses = facts.all().stream()
                    .flatMap(told -> clauses(view, ActionFacts.of(List.of(told)), told).stream())
                    .distinct()
                    .toList();
        }
        Map<Words, List<Words>> bySubject = new LinkedHashMap<>();
        clauses.stream()
                .limit(MAX_CLAUSES)
                .forEach(clause -> bySubject
                        .computeIfAbsent(clause.subject(), _ -> new ArrayList<>())
                        .add(clause.predicate()));
        return bySubject.entrySet().stream()
                .map(said -> Words.of(
                        "{} {}",
                        said.getKey().equals(Words.NONE) ? SOMEBODY : said.getKey(),
                        Words.list(said.getValue())))
                .reduce((first, second) -> first.with("; {}", second))
                .orElseGet(() -> new Parties(view, action.getFirst())
                        .actor()
                        .with(": {}", action.getFirst().detail()))
                .with("; and {} more", clauses.size() > MAX_CLAUSES ? clauses.size() - MAX_CLAUSES : "");
    }

    /** The machine that hosted a connection. */
    public static Words host(ModelView view, HistoryRecord record) {
        return new Parties(view, record).on(Named.NONE, record.host());
    }

    private static List<Clause> clauses(ModelView view, ActionFacts action, Told told) {
        HistoryRecord record = told.record();
        Parties parties = new Parties(view, record);
        Fact fact = told.fact();
        if (fact == null) {
            return stored(parties, record, action.all().size() > 1);
        }
        if (fact instanceof Fact.Edit edit) {
            return ChangeWords.of(parties, action, new Edited(record, edit));
        }
        if (fact instanceof Fact.DeviceAdded
                && action.has(Fact.Verb.CREATED, "person", record.otherPerson().name())) {
            return List.of();
        }
        return List.of(FactWords.of(parties, fact));
    }

    private static List<Clause> stored(Parties parties, HistoryRecord record, boolean isOneOfSeveral) {
        String detail = record.detail();
        if (record.kind() == Kind.CONNECTION) {
            Words what = record.result() == Result.OK
                    ? FactWords.connected(parties, "")
                    : FactWords.notConnected(parties, Fact.Attempt.DIAL);
            return List.of(new Clause(parties.caller(), what.with(": {}", detail)));
        }
        if (record.kind() == Kind.LOGIN) {
            return List.of(
                    record.result() == Result.OK
                            ? quoted(parties.caller(), detail)
                            : new Clause(parties.caller(), Words.of("could not log in: {}", detail)));
        }
        String summary = record.action().summary();
        if (summary.isEmpty() && isOneOfSeveral && !record.action().id().isEmpty()) {
            return List.of();
        }
        if (record.kind() == Kind.CHANGE) {
            return List.of(quoted(parties.actor(), summary.isEmpty() ? detail : summary));
        }
        String what = record.kind() == Kind.GRANT ? "has a grant for {}: {}" : "has a request for {}: {}";
        return List.of(new Clause(parties.actor(), Words.of(what, parties.service(), detail)));
    }

    private static Clause quoted(Words author, String text) {
        return new Clause(Words.of("{}:", author.equals(Words.NONE) ? SOMEBODY : author), Words.of("{}", text));
    }

    static String duration(Duration time) {
        if (time.toMinutes() == 0) {
            return time.toSeconds() == 0 ? "less than 1 s" : time.toSeconds() + " s";
        }
        return (time.toDays() + " d " + time.toHoursPart() + " h " + time.toMinutesPart() + " min")
                .replaceAll("\\b0 \\w+ ?", "")
                .strip();
    }
}
