package io.zitipekko.actors.controller.event.output;

import java.nio.file.Path;
import java.util.List;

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
}
