package io.zitipekko.api.history.sentence;

import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.HistoryRecord.Kind;
import io.zitipekko.actors.controller.history.HistoryRecord.Result;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.model.ModelView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One sentence for each action, such as {@code alice let group support ask for db}. What it cannot word, it quotes. */
public final class Sentences {
    private static final int MOST_CLAUSES = 5;
    private static final Pattern SSH = Pattern.compile("(?s)Unix user ([^\\s,]+)(?: on [^\\s,]+)?(?:, (.*))?");
    private static final Pattern WEB = Pattern.compile("(?s)web request(?: from \\S+?)?: (.*)");
    private static final Pattern LOGIN = Pattern.compile("(?s)(certificate|password|token|SSO|TOTP code|enrollment)"
            + "(?: \\p{XDigit}{12})?(?: of '(.*?)')?(?: from (\\S+?))?(?:: (.*)|; (.*))?");
    private static final Pattern REQUEST =
            Pattern.compile("(?s)(\\w+)(?: by (.*?))? \\(request \\S+, for (\\w+)\\)(?:: (.*))?");
    private static final Pattern GRANT =
            Pattern.compile("(?s)(granted|extended|shortened|ended) by (.*?)(?:, until (\\S+Z))?");

    record Clause(Words subject, Words predicate) {}

    private Sentences() {}

    /** @param action its records, oldest first */
    public static Words of(ModelView view, List<HistoryRecord> action) {
        List<Edit> edits = action.stream().map(Edit::of).toList();
        boolean isApproval = action.stream()
                .anyMatch(record ->
                        record.kind() == Kind.REQUEST && record.detail().startsWith("approved"));
        List<Clause> clauses = edits.stream()
                .filter(edit -> !(isApproval && edit.record().kind() == Kind.GRANT))
                // What has come or gone matters more than its rules, which a commit may have first.
                .sorted(Comparator.comparing(edit -> !edit.type().matches("service|person|identity")))
                .flatMap(edit -> clauses(new Parties(view, edit.record()), edits, edit).stream())
                .distinct()
                .toList();
        if (clauses.isEmpty()) {
            // A filter may have selected only records that others imply.
            clauses = edits.stream()
                    .flatMap(edit -> ChangeWords.of(view, List.of(edit), edit).stream())
                    .distinct()
                    .toList();
        }
        Map<Words, List<Words>> bySubject = new LinkedHashMap<>();
        clauses.stream().limit(MOST_CLAUSES).forEach(clause -> bySubject
                .computeIfAbsent(clause.subject(), any -> new ArrayList<>())
                .add(clause.predicate()));
        return bySubject.entrySet().stream()
                .map(said -> Words.of(
                        "{} {}",
                        said.getKey().equals(Words.NONE) ? Words.of("Somebody") : said.getKey(),
                        Words.list(said.getValue())))
                .reduce((first, second) -> first.with("; {}", second))
                .orElseGet(() -> new Parties(view, action.get(0))
                        .actor()
                        .with(": {}", action.get(0).detail()))
                .with("; and {} more", clauses.size() > MOST_CLAUSES ? clauses.size() - MOST_CLAUSES : "");
    }

    /** The machine that hosted a connection. */
    public static Words host(ModelView view, HistoryRecord record) {
        return new Parties(view, record).on(Named.NONE, record.host());
    }

    private static List<Clause> clauses(Parties parties, List<Edit> action, Edit edit) {
        HistoryRecord record = edit.record();
        return switch (record.kind()) {
            case CONNECTION -> List.of(new Clause(parties.caller(), connection(parties, record)));
            case LOGIN -> List.of(login(parties, record));
            case REQUEST -> List.of(request(parties, record));
            case GRANT -> List.of(grant(parties, record));
            case CHANGE -> ChangeWords.of(parties.view(), action, edit);
        };
    }

    private static Words connection(Parties parties, HistoryRecord record) {
        Matcher ssh = SSH.matcher(record.detail());
        Matcher web = WEB.matcher(record.detail());
        Words service = parties.service();
        if (record.result() != Result.OK) {
            String reason =
                    web.matches() ? web.group(1) : ssh.matches() ? Objects.toString(ssh.group(2), "") : record.detail();
            String what = reason.startsWith("hosting: ")
                    ? "was refused as a host of"
                    : record.result() == Result.REFUSED
                            ? "was refused"
                            : web.matches() ? "could not open" : "could not reach";
            return Words.of(
                    what + " {}: {}",
                    service,
                    Reasons.of(reason.replaceFirst("^(hosting: )?(unknown service: )?", "")));
        }
        Duration lasted = record.duration();
        String open = lasted == null && !record.endUnknown() ? "is " : "";
        Words reached = ssh.matches()
                ? Words.of(
                        open + "logged in to {} as {}",
                        parties.device(Named.NONE, record.host()),
                        Words.name(ssh.group(1)))
                : Words.of(open + "connected to {}", service);
        return reached.with(" for {}", lasted == null || record.count() > 1 ? "" : duration(lasted));
    }

    private static Clause login(Parties parties, HistoryRecord record) {
        Matcher login = LOGIN.matcher(record.detail());
        if (!login.matches()) {
            String detail = record.detail();
            String ended = detail.startsWith("logout of the portal") ? "the portal" : "web apps";
            Words what = detail.startsWith("logout")
                    ? Words.of("logged out of " + ended)
                    : Words.of("logged in: {}", detail);
            return new Clause(
                    parties.actor(),
                    detail.startsWith("browser session")
                            ? Words.of("opened {} in a browser", parties.service())
                            : what);
        }
        Words who = parties.caller();
        if (who.equals(Words.NONE)) {
            who = Words.of("Somebody")
                    .with(" called {}", Objects.toString(login.group(2), ""))
                    .with(" at {}", Objects.toString(login.group(3), ""));
        }
        String how = login.group(1).equals("SSO") ? " by SSO" : " with a " + login.group(1);
        String refused = login.group(1).equals("enrollment") ? "could not join" : "could not log in" + how;
        String reason = Objects.toString(login.group(4), "");
        return new Clause(
                who,
                Words.of(record.result() == Result.OK ? "logged in" + how : refused)
                        .with(": {}", reason.isEmpty() ? "" : Reasons.of(reason))
                        .with("; {}", Objects.toString(login.group(5), "")));
    }

    private static Clause request(Parties parties, HistoryRecord record) {
        Matcher request = REQUEST.matcher(record.detail());
        Words who = parties.actor();
        Words service = parties.service();
        if (!request.matches()) {
            return new Clause(who, Words.of("has a request for {}: {}", service, record.detail()));
        }
        String time = request.group(3)
                .replaceAll("(\\d+)([a-z])", " $1 $2")
                .replace(" m", " min")
                .strip();
        Words decider = author(parties, record, request.group(2));
        Clause clause =
                switch (request.group(1)) {
                    case "requested" -> new Clause(who, Words.of("asked for {} for {}", service, time));
                    case "approved" ->
                        new Clause(decider, Words.of("approved the request of {} for {} for {}", who, service, time));
                    case "denied" -> new Clause(decider, Words.of("denied the request of {} for {}", who, service));
                    case "withdrawn" -> new Clause(who, Words.of("withdrew the request for {}", service));
                    default ->
                        new Clause(
                                Words.of("the request of {} for {}", who, service), Words.of("{}", request.group(1)));
                };
        return new Clause(clause.subject(), clause.predicate().with(": “{}”", Objects.toString(request.group(4), "")));
    }

    private static Clause grant(Parties parties, HistoryRecord record) {
        Matcher grant = GRANT.matcher(record.detail());
        Words access = Words.of("the access of {} to {}", parties.actor(), parties.service());
        if (!grant.matches()) {
            return new Clause(access, Words.of("{}", record.detail().replace("its holder", "they")));
        }
        boolean isNew = grant.group(1).equals("granted");
        Words what = isNew
                ? Words.of("granted {} access to {}", parties.actor(), parties.service())
                : Words.of(grant.group(1) + " {}", access);
        return new Clause(
                author(parties, record, grant.group(2)),
                what.with(" until {}", grant.group(3) == null ? "" : Words.part(grant.group(3), "time", ""))
                        .with(
                                ": “{}”",
                                isNew && !record.allowedBy().isEmpty()
                                        ? record.allowedBy().get(0).reason()
                                        : ""));
    }

    private static Words author(Parties parties, HistoryRecord record, @Nullable String named) {
        Words known = parties.owner(record.otherPerson(), record.otherDevice());
        return known.equals(Words.NONE) && named != null ? Words.name(named) : known;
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
