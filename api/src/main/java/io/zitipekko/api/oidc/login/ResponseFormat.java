package io.zitipekko.api.oidc.login;

import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The form of the answer to a log-in step: a page for browsers, JSON for programs. */
public enum ResponseFormat {
    JSON,
    PAGE;

    /** @throws ApiError 406 if the request accepts neither */
    public static ResponseFormat by(RequestContext request) {
        List<Range> ranges = new ArrayList<>();
        for (String value : request.headers("accept")) {
            for (String range : value.split(",", -1)) {
                if (!range.isBlank()) {
                    ranges.add(Range.of(range));
                }
            }
        }
        if (ranges.isEmpty()) {
            return JSON;
        }
        // Types of equal weight keep their order. Browsers and OpenZiti's controller rely on that.
        ranges.sort(Comparator.comparingDouble(Range::weight).reversed());
        for (Range range : ranges) {
            if (range.admits(ApiResponse.JSON)) {
                return JSON;
            }
            if (range.admits("text/html")) {
                return PAGE;
            }
        }
        throw ApiError.of("NOT_ACCEPTABLE", 406, "the request accepts neither application/json nor text/html");
    }

    /** Whether the answer goes to a browser. False for requests that accept neither form. */
    public static boolean isPage(RequestContext request) {
        try {
            return by(request) == PAGE;
        } catch (ApiError neither) {
            return false;
        }
    }

    private record Range(String type, double weight) {
        static Range of(String text) {
            String[] parts = text.toLowerCase(Locale.ROOT).split(";", -1);
            double weight = 1;
            for (String part : parts) {
                if (part.strip().matches("q=[01](\\.[0-9]{0,3})?")) {
                    weight = Double.parseDouble(part.strip().substring(2));
                }
            }
            return new Range(parts[0].strip(), weight);
        }

        boolean admits(String wanted) {
            String group = wanted.substring(0, wanted.indexOf('/') + 1) + "*";
            return weight > 0 && (type.equals(wanted) || type.equals(group) || type.equals("*/*"));
        }
    }
}
