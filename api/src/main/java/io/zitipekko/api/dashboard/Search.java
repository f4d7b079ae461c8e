package io.zitipekko.api.dashboard;

import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** The rows that a viewer wants of a table: one page of those that contain a text, in any letter case. */
public record Search(String text, int offset, int limit) {
    private static final int MAX_ROWS = 100;
    private static final int MAX_TEXT_LENGTH = 200;

    /** @param total the rows of all pages */
    public record Found<R>(int total, int offset, List<R> rows) {}

    public static Search of(RequestContext request) {
        String text = request.parameter("search").orElse("").strip();
        if (text.length() > MAX_TEXT_LENGTH) {
            throw ApiErrors.couldNotValidate("search", "expected at most " + MAX_TEXT_LENGTH + " characters", null);
        }
        return new Search(text, number(request, "offset", 0, Integer.MAX_VALUE), number(request, "limit", 1, MAX_ROWS));
    }

    private static int number(RequestContext request, String name, int least, int most) {
        String text = request.parameter(name).orElse(Integer.toString(least));
        if (!text.matches("\\d{1,10}") || Long.parseLong(text) < least || Long.parseLong(text) > most) {
            throw ApiErrors.couldNotValidate(name, "expected " + least + " to " + most, text);
        }
        return Integer.parseInt(text);
    }

    boolean matches(String candidate) {
        return candidate.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT));
    }

    /**
     * @param texts what is searched of each item
     * @param row is called only for the items of the page
     */
    public <T, R> Found<R> in(List<T> all, Function<T, Stream<String>> texts, Function<T, R> row) {
        return page(
                text.isEmpty()
                        ? all
                        : all.stream()
                                .filter(item -> texts.apply(item).anyMatch(this::matches))
                                .toList(),
                row);
    }

    /** An offset past the end gives the last page, because tables shrink while people look at them. */
    public <T, R> Found<R> page(List<T> matching, Function<T, R> row) {
        int from = Math.min(offset, Math.max(0, matching.size() - 1) / limit * limit);
        return new Found<>(
                matching.size(),
                from,
                matching.subList(from, Math.min(matching.size(), from + limit)).stream()
                        .map(row)
                        .toList());
    }
}
