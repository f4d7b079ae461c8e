package io.zitipekko.api.management.network;

import io.zitipekko.actors.controller.history.RecordedDestinations;
import io.zitipekko.actors.controller.history.RecordedUse;
import io.zitipekko.actors.controller.history.use.NetworkDestinations;
import io.zitipekko.actors.controller.history.use.NetworkUse;
import io.zitipekko.actors.controller.history.use.UseHistory;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.type.people.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The recorded destinations of one service in a period, with what the history lacks of it. */
record DestinationHistory(NetworkUse network, NetworkDestinations destinations, Instant since) {
    private static final int NAMES = 5;

    /** @param wanted the period, which the history may not cover */
    static CompletionStage<DestinationHistory> read(UseHistory history, Service service, Duration wanted) {
        return history.of(Set.of(service.id())).thenCompose(network -> {
            Instant from = network.now().minus(wanted);
            return history.destinations(
                            new RecordedDestinations.Query(service.id().value(), from, RecordedDestinations.MAX_COUNT))
                    .thenApply(found -> new DestinationHistory(
                            network, found, Collections.max(List.of(network.coveredSince(), from))));
        });
    }

    String period() {
        return RecentUse.period(Duration.between(since, network.now()));
    }

    /** @param users those whose own gaps matter */
    List<String> gaps(Stream<Subject> users) {
        List<String> gaps = new ArrayList<>();
        Stream.concat(network.problems().stream(), destinations.problems().stream())
                .distinct()
                .forEach(problem -> gaps.add("Records are missing: " + problem + "."));
        network.gapAfter(RecordedUse.ANYBODY, since)
                .ifPresent(end -> gaps.add(
                        "The history has gaps. The latest ended at " + end.truncatedTo(ChronoUnit.SECONDS) + "."));
        List<String> names = users.filter(
                        user -> network.gapAfter(user.id(), since).isPresent())
                .map(Subject::name)
                .sorted()
                .toList();
        if (!names.isEmpty()) {
            gaps.add("Some records of " + String.join(", ", names.subList(0, Math.min(NAMES, names.size())))
                    + (names.size() > NAMES ? " and " + (names.size() - NAMES) + " more" : "") + " are missing.");
        }
        if (destinations.unknown() > 0) {
            gaps.add(String.format(
                    Locale.ROOT,
                    "Connections without a recorded destination: %,d. They are older than release 0.6.0, part of a scan, or were taken over from another controller.",
                    destinations.unknown()));
        }
        if (destinations.more()) {
            gaps.add("Only the " + destinations.used().size() + " busiest destinations were read.");
        }
        return gaps;
    }
}
