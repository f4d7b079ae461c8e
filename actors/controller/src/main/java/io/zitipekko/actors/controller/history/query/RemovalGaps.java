package io.zitipekko.actors.controller.history.query;

import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.history.HistoryPage;
import io.zitipekko.actors.controller.history.HistoryQuery;
import io.zitipekko.actors.controller.history.HistoryQueryBuilder;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.controller.settings.HistorySettings;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.HistoryLoss;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.HistoryLosses;
import io.zitipekko.actors.model.type.Restores;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The gaps that removed controllers and restores have left, by controller. The model tells of them, so they outlast every history file.
 *
 * @param maxAge how long records are kept, and so how far back a controller may have had some
 */
public record RemovalGaps(
        Supplier<ModelView> model, ControllerCluster cluster, HistorySettings settings, InstantSource clock)
        implements Function<HistoryQuery, Map<String, List<HistoryPage.Gap>>> {

    /** A removed controller goes on serving until it has heard of its removal and stopped. */
    private static final Duration STOPS_WITHIN = Duration.ofSeconds(2);

    /** Of all gaps in which connections may be missing. */
    public List<Instant> ends() {
        return apply(HistoryQueryBuilder.builder().build()).values().stream()
                .flatMap(List::stream)
                .map(HistoryPage.Gap::to)
                .toList();
    }

    @Override
    public Map<String, List<HistoryPage.Gap>> apply(HistoryQuery query) {
        Instant kept = clock.instant().minus(settings.period(model.get()));
        Instant since = query.since() == null || query.since().isBefore(kept) ? kept : query.since();
        // The default auth policy is as old as the network.
        Instant began = model.get()
                .get(AuthPolicies.TYPE, AuthPolicies.DEFAULT)
                .map(policy -> policy.meta().createdAt())
                .orElse(kept);
        Set<String> members = cluster.members().stream().map(ClusterMember::id).collect(Collectors.toSet());
        Map<String, List<HistoryPage.Gap>> gaps = new HashMap<>();
        for (HistoryLoss loss : HistoryLosses.all(model.get(), members, clock.instant())) {
            Instant from = Objects.requireNonNullElse(
                    loss.handedOverAt(),
                    began.isAfter(kept) && began.isBefore(loss.meta().createdAt()) ? began : kept);
            Instant to = loss.meta().createdAt().plus(STOPS_WITHIN);
            // After a handover, the others have the whole audit trail.
            boolean isConcerned = loss.handedOverAt() == null
                    || query.kinds().isEmpty()
                    || !HistoryRecord.Kind.AUDIT.containsAll(query.kinds());
            if (isConcerned && !to.isBefore(since) && (query.until() == null || from.isBefore(query.until()))) {
                gaps.computeIfAbsent(loss.controller(), _ -> new ArrayList<>())
                        .add(new HistoryPage.Gap(from, to, HistoryPage.Cause.REMOVED, Named.NONE, 0));
            }
        }
        for (Restores.Restore restore : Restores.all(model.get())) {
            if (!restore.at().isBefore(since)
                    && (query.until() == null || restore.backup().isBefore(query.until()))) {
                gaps.computeIfAbsent(restore.controller(), _ -> new ArrayList<>())
                        .add(new HistoryPage.Gap(
                                restore.backup(), restore.at(), HistoryPage.Cause.RESTORED, Named.NONE, 0));
            }
        }
        return gaps;
    }
}
