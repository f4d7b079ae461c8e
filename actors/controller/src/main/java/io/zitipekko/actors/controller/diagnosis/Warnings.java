package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.type.HistoryLosses;
import io.zitipekko.bodies.WarningBody;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** What an administrator should act on, although the network is healthy. Thread-safe. */
final class Warnings {
    /** The history shows the gap for as long as it keeps that time. */
    private static final Duration RESTORE_SHOWN_FOR = Duration.ofDays(7);

    private final Map<String, List<String>> mistakes = new ConcurrentSkipListMap<>();

    /** @param node this controller, or the router in its process */
    void ofConfigFile(String node, List<String> texts) {
        mistakes.put(node, List.copyOf(texts));
    }

    List<WarningBody> all(ModelView view, Instant now) {
        return Stream.concat(
                        HistoryLosses.restores(view).stream()
                                .filter(restore ->
                                        restore.at().plus(RESTORE_SHOWN_FOR).isAfter(now))
                                .map(Warnings::of),
                        mistakes.values().stream().flatMap(List::stream).map(text -> new WarningBody("config", text)))
                .toList();
    }

    private static WarningBody of(HistoryLosses.Restore restore) {
        return new WarningBody(
                "restore",
                "the network was restored from a backup, so all changes from "
                        + restore.backup().truncatedTo(ChronoUnit.SECONDS) + " to "
                        + restore.at().truncatedTo(ChronoUnit.SECONDS)
                        + " are missing: revoke again whoever was revoked in that time, and repeat the other changes."
                        + " This warning ends " + RESTORE_SHOWN_FOR.toDays() + " days after the restore");
    }
}
