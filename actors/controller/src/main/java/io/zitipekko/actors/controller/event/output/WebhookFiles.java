package io.zitipekko.actors.controller.event.output;

import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file for each undelivered message of one webhook, so that a restart loses none. The files are not synced, because the history is
 * the record. A disk that fails costs only the copy. Blocks. Not thread-safe.
 */
public final class WebhookFiles {
    /** In the data directory. */
    public static final String FOLDER = "webhooks";

    private static final Logger LOG = LoggerFactory.getLogger(WebhookFiles.class);
    private static final Pattern NAME = Pattern.compile("([0-9a-f-]{36})\\.(\\d{1,15})\\.(\\d{1,18})\\.(msg_\\w+)");

    record Stored(String id, byte[] body, Duration age) {}

    private record Name(Path file, String owner, Instant queuedAt, long number, String id) {}

    private final Path folder;
    private final String name;
    private final String owner;
    private final InstantSource clock;
    private final LogOnce failure = new LogOnce();
    private final Map<String, Path> files = new HashMap<>();
    private long numbers;

    WebhookFiles(Path folder, String name, EventOutputSettings.Receiver receiver, InstantSource clock) {
        this.folder = folder;
        this.name = name;
        // Another receiver must not get the events of a former webhook with the same name.
        this.owner = UUID.nameUUIDFromBytes(
                        (name + "\n" + receiver.format() + "\n" + receiver.url()).getBytes(StandardCharsets.UTF_8))
                .toString();
        this.clock = clock;
    }

    /** This webhook's messages, the oldest first. It deletes the expired ones of all, because their webhook may be gone. */
    List<Stored> load(WebhookQueue.Limits limits) {
        List<Stored> messages = new ArrayList<>();
        Instant now = clock.instant();
        try {
            for (Name each : names()) {
                Duration age = Duration.between(each.queuedAt(), now);
                long size = Files.size(each.file());
                // A power failure can leave a file empty.
                if (age.compareTo(limits.lifetime()) >= 0 || size == 0 || size > limits.bytes()) {
                    Files.deleteIfExists(each.file());
                } else if (each.owner().equals(owner)) {
                    files.put(each.id(), each.file());
                    messages.add(new Stored(each.id(), Files.readAllBytes(each.file()), age));
                }
            }
        } catch (IOException e) {
            failed(e);
        }
        return messages;
    }

    private List<Name> names() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.flatMap(WebhookFiles::name)
                    .sorted(Comparator.comparing(Name::queuedAt).thenComparingLong(Name::number))
                    .toList();
        }
    }

    private static Stream<Name> name(Path file) {
        Matcher parts = NAME.matcher(String.valueOf(file.getFileName()));
        return parts.matches()
                ? Stream.of(new Name(
                        file,
                        parts.group(1),
                        Instant.ofEpochMilli(Long.parseLong(parts.group(2))),
                        Long.parseLong(parts.group(3)),
                        parts.group(4)))
                : Stream.empty();
    }

    void add(String id, byte[] body) {
        Path file = folder.resolve(owner + "." + clock.millis() + "." + numbers++ + "." + id);
        try {
            Path part = Files.write(Files.createDirectories(folder).resolve(owner + ".part"), body);
            files.put(id, Files.move(part, file, StandardCopyOption.ATOMIC_MOVE));
            failure.clear();
        } catch (IOException e) {
            failed(e);
        }
    }

    void remove(String id) {
        Path file = files.remove(id);
        try {
            if (file != null) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            failed(e);
        }
    }

    private void failed(IOException cause) {
        if (failure.isDue()) {
            LOG.warn(
                    "webhook '{}' cannot keep its events in {}, so a restart loses them: {}",
                    name,
                    folder,
                    Explanation.of(cause));
        }
    }
}
