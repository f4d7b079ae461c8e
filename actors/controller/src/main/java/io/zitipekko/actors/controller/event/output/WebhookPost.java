package io.zitipekko.actors.controller.event.output;

import io.zitipekko.actors.controller.outbound.AddressGuard;
import io.zitipekko.actors.controller.outbound.GuardedHttp;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.ConnectionFailure;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import okhttp3.Call;
import okhttp3.MediaType;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to deliver a message, signed as Standard Webhooks prescribes. Its problems are in our own words, because
 * exceptions quote the URL's host and the receiver's response. Blocks.
 */
final class WebhookPost {
    private static final MediaType JSON = MediaType.get("application/json");
    private static final int GONE = 410;
    private static final Set<Integer> BUSY = Set.of(429, 502, 503, 504);

    /** Slack names the cause of a 4xx in the body. After these words, the same message would fail again. */
    private static final Map<String, String> SLACK_ERRORS = Map.ofEntries(
            Map.entry("invalid_payload", "the message is malformed"),
            Map.entry("no_text", "the message is malformed"),
            Map.entry("action_prohibited", "an administrator of the workspace has restricted the webhook"),
            Map.entry("posting_to_general_channel_denied", "the webhook's creator may not post in its channel"),
            Map.entry("channel_not_found", "the channel is gone: create a new webhook"),
            Map.entry("channel_is_archived", "the channel is archived: create a new webhook"),
            Map.entry("invalid_token", "the URL is no longer valid: create a new webhook"),
            Map.entry("no_service", "the webhook is disabled or removed: create a new one"),
            Map.entry("no_service_id", "the webhook is disabled or removed: create a new one"),
            Map.entry("no_active_hooks", "the webhook is disabled or removed: create a new one"),
            Map.entry("no_team", "the workspace is unknown: check the URL"),
            Map.entry("team_disabled", "the workspace is disabled"));

    private static final int MAX_SLACK_ERROR_LENGTH = 64;

    sealed interface Outcome {
        /** Empty if the message was delivered. */
        default String problem() {
            return this instanceof Gone ? "the receiver responded with status " + GONE : "";
        }
    }

    record Delivered() implements Outcome {}

    /** The receiver wants no more messages. */
    record Gone() implements Outcome {}

    /** The receiver may take other messages. */
    record Refused(String problem) implements Outcome {}

    /** The receiver will never take this message. */
    record Rejected(String problem) implements Outcome {}

    /** @param retryAfter zero unless the receiver has asked for a pause */
    record Unavailable(String problem, Duration retryAfter) implements Outcome {}

    private final EventOutputSettings.Receiver receiver;
    private final GuardedHttp http;
    private final InstantSource clock;
    private volatile @Nullable Call running;

    WebhookPost(EventOutputSettings.Receiver receiver, GuardedHttp http, InstantSource clock) {
        this.receiver = receiver;
        this.http = http;
        this.clock = clock;
    }

    Outcome send(String id, byte[] body) {
        long now = clock.instant().getEpochSecond();
        Request.Builder request = new Request.Builder()
                .url(receiver.url())
                .header("User-Agent", "ziti-pekko")
                .header("webhook-id", id)
                .header("webhook-timestamp", Long.toString(now))
                .post(RequestBody.create(body, JSON));
        if (!receiver.secrets().isEmpty()) {
            request.header(
                    "webhook-signature",
                    receiver.secrets().stream()
                            .map(secret -> secret.sign(id, now, body))
                            .collect(Collectors.joining(" ")));
        }
        try {
            Call call = http.call(request.build(), receiver.timeout());
            running = call;
            try (Response response = call.execute()) {
                return outcome(response);
            }
        } catch (IOException | RuntimeException e) {
            // OkHttp throws unchecked exceptions at some malformed headers.
            if (e instanceof SSLException) {
                http.reloadTrust();
            }
            return new Unavailable(problem(e), Duration.ZERO);
        }
    }

    /** Ends the attempt that is under way. */
    void cancel() {
        Call call = running;
        if (call != null) {
            call.cancel();
        }
    }

    private Outcome outcome(Response response) throws IOException {
        if (response.isSuccessful()) {
            return new Delivered();
        }
        if (response.code() == GONE) {
            return new Gone();
        }
        if (receiver.format() == WebhookFormat.SLACK && response.code() / 100 == 4) {
            String word = response.peekBody(MAX_SLACK_ERROR_LENGTH).string().strip();
            if (SLACK_ERRORS.containsKey(word)) {
                return new Rejected("Slack responded with " + word + ", so " + SLACK_ERRORS.get(word));
            }
        }
        String problem = "the receiver responded with status " + response.code()
                + (response.isRedirect() ? ", and webhooks follow no redirect" : "");
        return BUSY.contains(response.code()) || response.header("Retry-After") != null
                ? new Unavailable(problem, retryAfter(response))
                : new Refused(problem);
    }

    private Duration retryAfter(Response response) {
        String text = Objects.requireNonNullElse(response.header("Retry-After"), "");
        if (text.matches("\\d{1,18}")) {
            return Duration.ofSeconds(Long.parseLong(text));
        }
        Instant date = response.headers().getInstant("Retry-After");
        return date == null ? Duration.ZERO : Duration.between(clock.instant(), date);
    }

    private String problem(Exception failure) {
        for (Throwable cause : Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(10)
                .toList()) {
            if (cause instanceof AddressGuard.RefusedAddressException) {
                return Cause.text(cause);
            }
            if (cause instanceof CertPathBuilderException) {
                return "the receiver's certificate is not trusted: add its CA to the system's trust store, or set SSL_CERT_FILE";
            }
        }
        if (failure instanceof UnknownHostException) {
            return "the receiver's name does not resolve";
        }
        if (failure instanceof ConnectException) {
            return "cannot connect to the receiver";
        }
        if (failure instanceof InterruptedIOException) {
            return "no response within " + receiver.timeout().toMillis() + " ms";
        }
        if (failure instanceof SSLPeerUnverifiedException) {
            return "the receiver's certificate is for another name";
        }
        if (failure instanceof SSLException && ConnectionFailure.of(failure) == ConnectionFailure.CLOSED) {
            return "the receiver closed the connection";
        }
        return failure instanceof SSLException
                ? "TLS failed: check the receiver's port and certificate"
                : "the receiver or proxy sent no valid response ("
                        + failure.getClass().getSimpleName() + ")";
    }
}
