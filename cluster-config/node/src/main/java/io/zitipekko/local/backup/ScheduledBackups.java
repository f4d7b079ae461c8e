package io.zitipekko.local.backup;

import io.zitipekko.bodies.BackupsBody;
import io.zitipekko.config.ConfigException;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.config.section.BackupSettings;
import io.zitipekko.node.controller.ControllerNode;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes a backup whenever the newest one is older than the interval. It keeps no other state, so a restart neither skips nor adds one. */
public final class ScheduledBackups {
    static final Duration RETRY_AFTER = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);
    /** A start has other work first. */
    private static final Duration FIRST_AFTER = Duration.ofMinutes(1);

    private static final Duration LOOK_EVERY = Duration.ofSeconds(15);
    static final Duration BACKUP_TIMEOUT = Duration.ofHours(1);

    private final BackupFolder folder;
    private final BackupSettings settings;
    private final InstantSource clock;
    private final Path controllerFile;
    private final Path data;
    private final Optional<BackupSettings> writtenAtStart;
    private volatile Optional<String> deviation = Optional.empty();
    private volatile boolean sameDisk = true;
    private volatile Instant notBefore;
    private volatile Instant looked;
    private volatile Optional<Instant> latest = Optional.empty();
    private volatile Optional<String> failure = Optional.empty();

    ScheduledBackups(Path controllerFile, ControllerConfig config, InstantSource clock) {
        this.folder = new BackupFolder(controllerFile, config);
        this.settings = config.backups();
        this.clock = clock;
        this.controllerFile = controllerFile;
        this.data = config.dataDir();
        this.writtenAtStart = writtenAtStart();
        this.looked = clock.instant();
        this.notBefore = looked.plus(FIRST_AFTER);
    }

    /** Returns at once. They end with the controller. */
    public static void start(Path controllerFile, ControllerConfig config, ControllerNode node) {
        if (!config.backups().enabled()) {
            return;
        }
        ScheduledBackups backups =
                new ScheduledBackups(controllerFile, config, node.context().clock());
        node.timers().every(Duration.ZERO, LOOK_EVERY, backups::look);
        node.watchBackups(backups::state);
    }

    /** Blocks. */
    void look() {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        // A clock that is set back must not put off the next attempt.
        boolean waits = now.isBefore(notBefore)
                && notBefore.isBefore(now.plus(RETRY_AFTER).plusSeconds(1));
        deviation = deviation();
        try {
            sameDisk = folder.isOnDiskOfData();
            latest = folder.archives(now).descendingKeySet().stream().findFirst();
            if (!waits
                    && latest.filter(time -> time.plus(settings.every()).isAfter(now))
                            .isEmpty()) {
                LOG.info("made the backup {}, and checked that it opens", folder.add(now));
                latest = Optional.of(now);
                failure = Optional.empty();
            } else if (!waits) {
                failure = Optional.empty();
            }
        } catch (IOException | RuntimeException | LinkageError e) {
            failure = Optional.of(Explanation.of(e));
            if (!waits) {
                Duration pause = Collections.min(List.of(RETRY_AFTER, settings.every()));
                LOG.warn(
                        "cannot make a backup in {}, retrying in {} minutes: {}",
                        settings.directory(),
                        pause.toMinutes(),
                        failure.get());
                notBefore = now.plus(pause);
            }
        }
        looked = clock.instant();
    }

    /** What the config file says now. Empty for a pipe, which can be read only once. */
    private Optional<BackupSettings> written() {
        return Optional.of(controllerFile)
                .filter(Files::isRegularFile)
                .map(file -> ControllerConfigReader.readBackups(file, data));
    }

    private Optional<BackupSettings> writtenAtStart() {
        try {
            return written();
        } catch (ConfigException reportedAsDeviation) {
            return Optional.empty();
        }
    }

    /** Why the backups are not what the config file asks for. */
    private Optional<String> deviation() {
        String made = "still makes " + (settings.encryptTo().isEmpty() ? "unencrypted" : "encrypted") + " backups in "
                + settings.directory();
        try {
            return Optional.of(made + ", although " + controllerFile + " has changed: restart it")
                    .filter(_ -> !written().equals(writtenAtStart));
        } catch (ConfigException e) {
            return Optional.of(made + ", but would not start again: " + e.getMessage());
        }
    }

    BackupsBody state() {
        Instant next = latest.map(time -> time.plus(settings.every()))
                .filter(notBefore::isBefore)
                .orElse(notBefore);
        Optional<String> problem = failure.or(() -> Optional.of("writing it takes more than an hour: check that disk")
                .filter(_ -> looked.plus(BACKUP_TIMEOUT).isBefore(clock.instant())));
        return new BackupsBody(
                settings.directory().toString(),
                !settings.encryptTo().isEmpty(),
                latest,
                problem.map(reason -> "has no recent backup in " + settings.directory() + ": " + reason)
                        .or(() -> deviation),
                Optional.of(new BackupsBody.Schedule(next.truncatedTo(ChronoUnit.SECONDS), settings.keep(), sameDisk)));
    }
}
