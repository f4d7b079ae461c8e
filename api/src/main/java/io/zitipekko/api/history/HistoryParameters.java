package io.zitipekko.api.history;

import io.zitipekko.actors.controller.history.HistoryQuery;
import io.zitipekko.actors.controller.history.HistoryQueryBuilder;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.PersonNames;
import io.zitipekko.api.entity.Words;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.bodies.destination.Target;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a query of the history from the parameters of a request. */
final class HistoryParameters {
    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 500;
    private static final int MAX_LENGTH = 4096;
    private static final String BY_ID = "id:";

    private final RequestContext request;

    private HistoryParameters(RequestContext request) {
        this.request = request;
    }

    /** @throws io.zitipekko.api.http.answer.ApiError 400 for an invalid parameter */
    static HistoryQuery query(RequestContext request, ModelView view) {
        HistoryParameters given = new HistoryParameters(request);
        return HistoryQueryBuilder.builder()
                .person(given.text("person").map(text -> person(text, view)).orElse(null))
                .device(given.named("device", name -> view.find(Identities.TYPE, Identities.BY_NAME, name)))
                .service(given.named("service", name -> view.find(Services.TYPE, Services.BY_NAME, name)))
                .kinds(given.choices("kind", HistoryRecord.Kind.values()))
                .results(given.choices("result", HistoryRecord.Result.values()))
                .withoutRoutine(!given.flag("routine"))
                .destination(given.text("destination")
                        .map(HistoryParameters::destination)
                        .orElse(null))
                .since(given.time("since"))
                .until(given.time("until"))
                .before(given.number("cursor", 0, Long.MAX_VALUE).orElse(null))
                .limit(given.number("limit", 1, MAX_LIMIT).map(Long::intValue).orElse(DEFAULT_LIMIT))
                .build();
    }

    private static String destination(String text) {
        try {
            Target target = Target.parsePattern(text.strip());
            // Whoever searches for a port wants both protocols, unless they name one.
            return target.protocols().size() == 1 && !text.strip().matches("(?i)(tcp|udp):.*")
                    ? "tcp+udp:" + text.strip()
                    : text.strip();
        } catch (IllegalArgumentException _) {
            throw ApiErrors.couldNotValidate(
                    "destination",
                    "expected an address such as 10.0.0.5, 10.0.0.5:443, 10.0.0.0/24 or *.corp.example",
                    text);
        }
    }

    /** Without an id if the model knows nobody of that name. The history then looks among its own names. */
    private static Named person(String text, ModelView view) {
        if (text.startsWith(BY_ID)) {
            return new Named(text.substring(BY_ID.length()), "");
        }
        String name = text.replaceFirst("^name:", "");
        Optional<Person> present = name.equals(text) ? People.byIdOrName(view, name) : People.byName(view, name);
        return new Named(
                present.map(person -> person.id().value())
                        .or(() -> PersonNames.deleted(view, name))
                        .orElse(""),
                name);
    }

    /** A name selects whatever had it at the time of a record, and the earlier records of what has it now. */
    private @Nullable Named named(String parameter, Function<String, Optional<? extends Entity>> today) {
        return text(parameter)
                .map(text -> text.startsWith(BY_ID)
                        ? new Named(text.substring(BY_ID.length()), "")
                        : byName(text.replaceFirst("^name:", ""), today))
                .orElse(null);
    }

    private static Named byName(String name, Function<String, Optional<? extends Entity>> today) {
        return new Named(today.apply(name).map(entity -> entity.id().value()).orElse(name), name);
    }

    private <E extends Enum<E>> Set<E> choices(String parameter, E[] all) {
        List<String> words = Stream.of(all).map(Words::dashed).toList();
        List<String> given =
                text(parameter).map(text -> List.of(text.split(",", -1))).orElse(List.of());
        if (!words.containsAll(given)) {
            throw ApiErrors.couldNotValidate(
                    parameter, "expected one or more of " + String.join(", ", words), String.join(",", given));
        }
        return given.stream().map(word -> all[words.indexOf(word)]).collect(Collectors.toSet());
    }

    /** True unless it is given. */
    private boolean flag(String parameter) {
        String text = text(parameter).orElse("true");
        if (!text.matches("true|false")) {
            throw ApiErrors.couldNotValidate(parameter, "expected true or false", text);
        }
        return text.equals("true");
    }

    private @Nullable Instant time(String parameter) {
        Optional<String> text = text(parameter);
        try {
            return text.map(time -> OffsetDateTime.parse(time).toInstant()).orElse(null);
        } catch (DateTimeParseException _) {
            throw ApiErrors.couldNotValidate(parameter, "expected a time such as 2026-12-24T18:00:00Z", text.get());
        }
    }

    private Optional<Long> number(String parameter, long least, long most) {
        return text(parameter)
                .map(text -> Optional.of(text)
                        .filter(digits -> digits.matches("[0-9]{1,18}"))
                        .map(Long::valueOf)
                        .filter(number -> number >= least && number <= most)
                        .orElseThrow(() ->
                                ApiErrors.couldNotValidate(parameter, "expected " + least + " to " + most, text)));
    }

    /** An empty value is refused: a script with an unset variable must not get everybody's records. */
    private Optional<String> text(String parameter) {
        List<String> values = request.parameters(parameter);
        if (values.size() > 1 || values.stream().anyMatch(text -> text.isEmpty() || text.length() > MAX_LENGTH)) {
            throw ApiErrors.couldNotValidate(
                    parameter, "expected one value of 1 to " + MAX_LENGTH + " characters", null);
        }
        return values.stream().findAny();
    }
}
