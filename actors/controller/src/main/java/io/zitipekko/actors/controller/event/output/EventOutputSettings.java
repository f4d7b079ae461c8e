package io.zitipekko.actors.controller.event.output;

import io.zitipekko.actors.controller.outbound.AddressGuard;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import okhttp3.HttpUrl;

/**
 * One entry of the section {@code events} in a controller's file (protocol/07 section 8).
 *
 * @param name the operator's name for this output
 */
public record EventOutputSettings(String name, List<EventSubscription> subscriptions, Target target) {
    public EventOutputSettings {
        subscriptions = List.copyOf(subscriptions);
    }

    /** The destination of the lines. */
    public sealed interface Target {}

    /** Standard output. */
    public record StandardOutput() implements Target {}

    /**
     * A file, opened for appending.
     *
     * @param maxBytes size at which the file is renamed and a new one is started; the time is added to its name
     * @param maxBackups number of renamed files to keep; 0 keeps all
     */
    public record LogFile(Path path, long maxBytes, int maxBackups) implements Target {}

    /**
     * The receiver of a {@link Webhook}.
     *
     * @param url may be a secret itself, as Slack's is
     * @param secrets each signs every request, so that the receiver can change from one to another
     * @param timeout of one attempt
     */
    public record Receiver(
            HttpUrl url, WebhookFormat format, List<WebhookSecret> secrets, AddressGuard guard, Duration timeout)
            implements Target {
        public Receiver {
            secrets = List.copyOf(secrets);
        }

        @Override
        public String toString() {
            return "Receiver[" + format + "]";
        }
    }

    /** A target whose secrets this process cannot read. A controller does not start with it. */
    public record Unusable(String reason) implements Target {}
}
