package io.zitipekko.actors.model.type;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.HistoryLoss;
import io.zitipekko.actors.model.id.ControllerId;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The restores of backups, and whether one awaits an administrator's confirmation. Each is a {@link HistoryLoss} with tags, because
 * controllers of every release keep those. See design/decisions/0013-restores.md.
 */
public final class Restores {
    /** What a client is told meanwhile. */
    public static final String WAITING =
            "the network was restored from a backup, and waits for an administrator to confirm that";

    public static final Proposal.Author AUTHOR = new Proposal.Author("controller", "restore", "restore of a backup");

    private static final String BACKUP = "restoredBackupOf";
    private static final String REASONS = "unconfirmed";
    private static final String CONFIRMED_BY = "confirmedBy";
    private static final int MAX_REASONS = 100;
    private static final int MAX_REASON_LENGTH = 500;

    /**
     * The network has gone back to {@code backup} at the time {@code at}, and lacks all that happened between.
     *
     * @param reasons why it awaits a confirmation; empty if it does not
     * @param confirmedBy an administrator's name; empty if nobody has confirmed it
     */
    public record Restore(
            String id, String controller, Instant backup, Instant at, List<String> reasons, String confirmedBy) {
        public Restore {
            reasons = List.copyOf(reasons);
        }
    }

    private Restores() {}

    /**
     * Repeating it for the same backup moves its end.
     *
     * @param reasons why access that has ended may be back; empty if none is
     */
    public static Change note(String controller, Instant backup, List<String> reasons, Entities entities, Instant now) {
        ControllerId id = new ControllerId("restore-" + backup.toEpochMilli());
        Map<String, Object> tags = new HashMap<>(Map.of(BACKUP, backup.toString()));
        if (!reasons.isEmpty()) {
            tags.put(REASONS, bounded(reasons));
        }
        HistoryLoss loss = new HistoryLoss(id, Entity.Meta.created(now, tags), controller, null);
        return new Change.Put<>(
                HistoryLosses.TYPE, loss, entities.get(HistoryLosses.TYPE, id).orElse(null));
    }

    private static String bounded(List<String> reasons) {
        String more = reasons.size() > MAX_REASONS
                ? "\nand " + (reasons.size() - MAX_REASONS) + " more, which 'controller compare' lists"
                : "";
        return reasons.stream()
                        .limit(MAX_REASONS)
                        .map(reason -> FieldRules.shortened(reason.replaceAll("\\R", " "), MAX_REASON_LENGTH))
                        .collect(Collectors.joining("\n"))
                + more;
    }

    /** The oldest comes first. */
    public static List<Restore> all(Entities entities) {
        return entities.all(HistoryLosses.TYPE).stream()
                .filter(Restores::isOne)
                .map(loss -> new Restore(
                        loss.id().value(),
                        loss.controller(),
                        Instant.parse(tag(loss, BACKUP)),
                        loss.meta().createdAt(),
                        tag(loss, REASONS).lines().toList(),
                        tag(loss, CONFIRMED_BY)))
                .sorted(Comparator.comparing(Restore::at))
                .toList();
    }

    /** Several only if a backup was made while the network waited. */
    public static List<Restore> unconfirmed(Entities entities) {
        return all(entities).stream()
                .filter(restore -> !restore.reasons().isEmpty())
                .toList();
    }

    /** Whether the network serves only administrators. */
    public static boolean awaitConfirmation(Entities entities) {
        return entities.count(HistoryLosses.TYPE, HistoryLosses.UNCONFIRMED, REASONS) > 0;
    }

    /** No change if it awaits no confirmation. */
    public static List<Change> confirm(HistoryLoss restore, String by, Instant now) {
        Map<String, Object> tags = new HashMap<>(restore.meta().tags());
        if (tags.remove(REASONS) == null) {
            return List.of();
        }
        tags.put(CONFIRMED_BY, by);
        HistoryLoss confirmed =
                new HistoryLoss(restore.id(), restore.meta().updated(now, tags), restore.controller(), null);
        return List.of(new Change.Put<>(HistoryLosses.TYPE, confirmed, restore));
    }

    public static boolean isOne(HistoryLoss loss) {
        return loss.meta().tags().containsKey(BACKUP);
    }

    static List<String> unconfirmedKey(HistoryLoss loss) {
        return loss.meta().tags().containsKey(REASONS) ? List.of(REASONS) : List.of();
    }

    private static String tag(HistoryLoss loss, String name) {
        return String.valueOf(loss.meta().tags().getOrDefault(name, ""));
    }
}
