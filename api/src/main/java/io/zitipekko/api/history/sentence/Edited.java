package io.zitipekko.api.history.sentence;

import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.fact.Fact;
import io.zitipekko.actors.controller.history.fact.Fact.Verb;
import io.zitipekko.actors.controller.history.fact.FieldChange;
import io.zitipekko.actors.controller.history.fact.Values;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The record of an entity's change, with its fact. */
record Edited(HistoryRecord record, Fact.Edit fact) {
    private static final Pattern PART =
            Pattern.compile("(?s)(.+)\\.(intercept|host|verified|web|ssh|bind|dial|routers|requests)");

    Verb verb() {
        return fact.verb();
    }

    String type() {
        return fact.type();
    }

    String name() {
        return fact.name();
    }

    boolean is(Verb verb, String type) {
        return verb() == verb && type().equals(type);
    }

    /** What the entity was created or deleted with. */
    Values values(String path) {
        return values(path, FieldChange.How.SET);
    }

    Values values(String path, FieldChange.How how) {
        return fact.values().stream()
                .filter(change -> change.path().equals(path) && change.how() == how)
                .map(FieldChange::values)
                .findFirst()
                .orElse(Values.NONE);
    }

    boolean changes(String path) {
        return fact.values().stream().anyMatch(change -> change.path().equals(path));
    }

    /** The service that {@code expose} names this part after. Empty if it has no such name. */
    String service() {
        Matcher part = PART.matcher(name());
        return (type().equals("config") || type().endsWith("policy")) && part.matches() ? part.group(1) : "";
    }

    /** Such as {@code dial}, for {@code db.dial}. */
    String part() {
        return service().isEmpty() ? "" : name().substring(service().length() + 1);
    }

    /** Whether it is a part of the record's service. */
    boolean isPart() {
        return !service().isEmpty() && service().equals(record.service().name());
    }
}
