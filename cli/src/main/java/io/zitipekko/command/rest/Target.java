package io.zitipekko.command.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.terminal.CommandFailure;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The path and query of a request, and the way from one page to the next.
 *
 * @param query each parameter as {@code NAME=VALUE}, encoded
 */
record Target(String path, List<String> query) {

    private static final String MAX_PAGE_SIZE = "500";

    static Target of(String text) {
        String[] parts = text.split("\\?", 2);
        return new Target(parts[0], parts.length == 1 ? List.of() : List.of(parts[1].split("&")));
    }

    Target plus(List<Map.Entry<String, String>> parameters) {
        return new Target(
                path,
                Stream.concat(
                                query.stream(),
                                parameters.stream()
                                        .map(each -> encoded(each.getKey()) + "=" + encoded(each.getValue())))
                        .toList());
    }

    Target inLargePages() {
        return query.stream().anyMatch(each -> each.startsWith("limit=")) ? this : with("limit", MAX_PAGE_SIZE);
    }

    /**
     * The target of the page after this one's; empty after the last. Lists have an offset, and the history has a cursor.
     *
     * @throws CommandFailure if the controller has answered with another page, so that the pages would repeat
     */
    Optional<Target> after(JsonNode page) {
        JsonNode cursor = page.path("data").path("next");
        if (cursor.isTextual()) {
            return Optional.of(with("cursor", cursor.asText()));
        }
        JsonNode pagination = page.path("meta").path("pagination");
        if (!page.path("data").isArray() || page.path("data").isEmpty() || pagination.isMissingNode()) {
            return Optional.empty();
        }
        long offset = pagination.path("offset").asLong();
        if (query.stream().anyMatch(each -> each.startsWith("offset=") && !each.equals("offset=" + offset))) {
            throw new CommandFailure(
                    "the list is incomplete, because the controller has ignored an offset: take 'skip' out of the filter,"
                            + " or narrow a list of more than 100,000 entries");
        }
        long end = offset + page.path("data").size();
        return end < pagination.path("totalCount").asLong()
                ? Optional.of(with("offset", Long.toString(end)))
                : Optional.empty();
    }

    private Target with(String name, String value) {
        return new Target(
                        path,
                        query.stream()
                                .filter(each -> !each.startsWith(name + "="))
                                .toList())
                .plus(List.of(Map.entry(name, value)));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return query.isEmpty() ? path : path + "?" + String.join("&", query);
    }
}
