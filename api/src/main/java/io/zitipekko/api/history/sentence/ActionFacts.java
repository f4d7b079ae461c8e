package io.zitipekko.api.history.sentence;

import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.fact.Fact;
import io.zitipekko.actors.controller.history.fact.Fact.Verb;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The facts of one action's records. One record often says what others imply. */
record ActionFacts(List<Told> all, List<Edited> edits) {
    /** @param fact null if the record has only its stored text */
    record Told(HistoryRecord record, @Nullable Fact fact) {}

    static ActionFacts of(List<Told> all) {
        return new ActionFacts(
                all,
                all.stream()
                        .flatMap(told -> told.fact() instanceof Fact.Edit edit
                                ? Stream.of(new Edited(told.record(), edit))
                                : Stream.empty())
                        .toList());
    }

    boolean has(Verb verb, String type, String name) {
        return edits.stream()
                .anyMatch(edit -> edit.is(verb, type) && edit.name().equals(name));
    }

    boolean has(Predicate<Fact> wanted) {
        return all.stream().map(Told::fact).filter(Objects::nonNull).anyMatch(wanted);
    }

    boolean implies(Edited edit) {
        if (has(Verb.DELETED, "service", edit.service()) || isInExposure(edit) || isPolicyOfRouter(edit)) {
            return true;
        }
        // The routers of an exposed service follow those who may reach it.
        return all.size() > 1
                && (edit.record().action().summary().isEmpty()
                        || (edit.part().equals("routers") && edit.type().equals("edge router policy")));
    }

    /** The system policy that comes and goes with a router's tunneler. */
    private boolean isPolicyOfRouter(Edited edit) {
        return edit.type().equals("edge router policy")
                && edits.stream()
                        .anyMatch(router -> router.type().equals("edge router")
                                && edit.name()
                                        .equals("edge-router-"
                                                + router.record().otherDevice().id() + "-system"));
    }

    /** A policy that gives more than its service, or demands more, gets words of its own. */
    boolean isInExposure(Edited part) {
        return part.verb() == Verb.CREATED
                && has(Verb.CREATED, "service", part.service())
                && (part.values("serviceRoles").count() == 0
                        || (List.of("dial", "bind").contains(part.part())
                                && part.values("type").are(part.part())
                                && part.values("serviceRoles").are("@" + part.service())
                                && part.values("postureCheckRoles").count() == 0));
    }
}
