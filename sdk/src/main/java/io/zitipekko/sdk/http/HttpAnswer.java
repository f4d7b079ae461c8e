package io.zitipekko.sdk.http;

import io.zitipekko.sdk.Internal;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A complete HTTP answer.
 *
 * @param status HTTP status
 * @param body text of the body, decoded as UTF-8
 * @param headers by name in lower case
 */
@Internal
public record HttpAnswer(int status, String body, Map<String, List<String>> headers) {
    private static final long MAX_RETRY_SECONDS = 300;

    /** An answer without headers. */
    public HttpAnswer(int status, String body) {
        this(status, body, Map.of());
    }

    /** The first value of a header. */
    public Optional<String> header(String name) {
        return headers.getOrDefault(name.toLowerCase(Locale.ROOT), List.of()).stream()
                .findFirst();
    }

    /** Leaves out body and headers, because they may contain secrets. */
    @Override
    public String toString() {
        return "HttpAnswer[" + status + "]";
    }

    /** For how long a server that is busy or unavailable asks not to get the request again; at most five minutes. */
    public Optional<Duration> retryAfter() {
        return header("Retry-After")
                .filter(_ -> status == 429 || status == 503)
                .flatMap(text -> text.matches("[0-9]{1,9}") ? Optional.of(Long.parseLong(text)) : secondsUntil(text))
                .map(seconds -> Duration.ofSeconds(Math.max(0, Math.min(MAX_RETRY_SECONDS, seconds))));
    }

    /** By the server's own clock, because this machine's may be wrong. */
    private Optional<Long> secondsUntil(String date) {
        try {
            return header("Date")
                    .map(now -> ChronoUnit.SECONDS.between(
                            ZonedDateTime.parse(now, DateTimeFormatter.RFC_1123_DATE_TIME),
                            ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME)));
        } catch (DateTimeParseException unusable) {
            return Optional.empty();
        }
    }
}
