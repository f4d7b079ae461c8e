package io.zitipekko.config.section;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.zitipekko.actors.controller.event.access.WebRequest;
import io.zitipekko.actors.controller.event.output.EventOutputSettings;
import io.zitipekko.actors.controller.event.output.EventSubscription;
import io.zitipekko.config.ConfigException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Reads the section {@code events} of a controller's file (protocol/07 section 8). Each entry selects events and their
 * output.
 */
public final class EventsSection {
    private static final int DEFAULT_MEGABYTES = 10;
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);
    /** Timers allow no more than some 248 days. */
    private static final Duration MAX_INTERVAL = Duration.ofDays(100);

    private final Section events;
    private final List<String> warnings = new ArrayList<>();

    public EventsSection(Section events) {
        this.events = events;
    }

    /**
     * @throws ConfigException when an entry is unusable, because an audit log that is silently missing would be worse
     */
    public List<EventOutputSettings> outputs() {
        List<EventOutputSettings> outputs = new ArrayList<>();
        for (String name : events.keys()) {
            Optional<Section> entry = events.section(name);
            if (entry.isPresent()) {
                output(name, entry.get()).ifPresent(outputs::add);
            }
        }
        return outputs;
    }

    /** Entries and keys without effect. */
    public List<String> warnings() {
        return warnings;
    }

    private Optional<EventOutputSettings> output(String name, Section entry) {
        List<EventSubscription> subscriptions = new ArrayList<>();
        if (!entry.has("subscriptions")) {
            throw entry.missing("subscriptions");
        }
        for (Section wanted : entry.sections("subscriptions")) {
            EventSubscription subscription = new EventSubscription(
                    wanted.requiredText("type"),
                    new LinkedHashSet<>(wanted.texts("include")),
                    wanted.integer("version", EventSubscription.USAGE_BY_DIRECTION, EventSubscription.USAGE_BY_CIRCUIT)
                            .orElse(EventSubscription.USAGE_BY_DIRECTION),
                    pattern(wanted, "sourceFilter"),
                    pattern(wanted, "metricFilter"),
                    wanted.bool("propagateAlways").orElse(false),
                    interval(wanted));
            if (!subscription.isPublished()) {
                throw wanted.wrong(
                        "type", subscription.type(), String.join(", ", new TreeSet<>(EventSubscription.published())));
            }
            subscriptions.add(subscription);
            checkKinds(wanted, subscription);
        }
        Optional<EventOutputSettings.Target> found = target(handler(entry));
        if (found.orElse(null) instanceof EventOutputSettings.LogFile file
                && file.maxBackups() == 0
                && subscriptions.stream().anyMatch(wanted -> wanted.type().equals(WebRequest.NAMESPACE))) {
            throw entry.error(
                    "handler",
                    " needs maxbackups for " + WebRequest.NAMESPACE
                            + " events, because anybody can send requests and would fill the disk (expected: 1 or more)");
        }
        return found.map(target -> new EventOutputSettings(name, subscriptions, target));
    }

    private static void checkKinds(Section wanted, EventSubscription subscription) {
        for (String kind : subscription.unknownKinds()) {
            if (subscription.kinds().isEmpty()) {
                wanted.note("include", "has no effect for this type: remove it");
            } else {
                throw wanted.wrong("include", kind, String.join(", ", subscription.kinds()));
            }
        }
    }

    /** The message leaves out a wrong value, which may hold a webhook's secrets. */
    private static Section handler(Section entry) {
        if (!entry.has("handler")) {
            throw entry.missing("handler");
        }
        try {
            return entry.requiredSection("handler");
        } catch (ConfigException quotesTheValue) {
            throw entry.error("handler", " is a list or a string (expected: a section)");
        }
    }

    private static Duration interval(Section wanted) {
        Duration interval = wanted.duration("interval").orElse(EventSubscription.DEFAULT_INTERVAL);
        if (interval.compareTo(MIN_INTERVAL) < 0 || interval.compareTo(MAX_INTERVAL) > 0) {
            throw wanted.wrong("interval", interval, "1s to 2400h");
        }
        return interval;
    }

    private static Optional<Pattern> pattern(Section wanted, String key) {
        return wanted.text(key).map(text -> {
            try {
                return Pattern.compile(text);
            } catch (PatternSyntaxException e) {
                throw wanted.wrong(key, text, "a regular expression; " + e.getMessage());
            }
        });
    }

    private Optional<EventOutputSettings.Target> target(Section handler) {
        String type = handler.requiredText("type");
        switch (type) {
            case "file" -> {
                requireJson(handler);
                long megabytes = handler.integer("maxsizemb", 1, 1 << 20).orElse(DEFAULT_MEGABYTES);
                int backups =
                        handler.integer("maxbackups", 0, Integer.MAX_VALUE).orElse(0);
                return Optional.of(new EventOutputSettings.LogFile(path(handler), megabytes << 20, backups));
            }
            case "stdout" -> {
                requireJson(handler);
                return Optional.of(new EventOutputSettings.StandardOutput());
            }
            case "webhook" -> {
                EventOutputSettings.Target target = WebhookSection.read(handler);
                if (target instanceof EventOutputSettings.Unusable unusable) {
                    warnings.add(unusable.reason());
                }
                return Optional.of(target);
            }
            case "amqp", "servicebus" -> {
                handler.keys().forEach(handler::tolerate);
                warnings.add(handler.at("type") + ": '" + type
                        + "' is not supported, nothing is written (expected: file, stdout or webhook)");
                return Optional.empty();
            }
            default -> throw handler.wrong("type", type, "file, stdout or webhook");
        }
    }

    private static Path path(Section handler) {
        String path = handler.requiredPath("path");
        try {
            return Path.of(path);
        } catch (InvalidPathException _) {
            throw handler.wrong("path", path, "a file");
        }
    }

    private static void requireJson(Section handler) {
        String format = handler.requiredText("format");
        if (!format.equalsIgnoreCase("json")) {
            throw handler.wrong("format", format, "json");
        }
    }
}
