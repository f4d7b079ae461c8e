package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.bodies.WarningBody;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What an administrator should act on, although the network is healthy. */
final class Warnings {
    /** The history shows the gap for as long as it keeps that time. */
    private static final Duration RESTORE_SHOWN_FOR = Duration.ofDays(7);

    /** The routers of a fleet may all have the same mistake. */
    private static final int MAX_OF_ROUTERS = 20;

    private Warnings() {}

    /** @param mistakes those of this controller's config file */
    static List<WarningBody> of(ModelView view, FabricDirectory fabric, List<String> mistakes, Instant now) {
        Stream<String> ofRouters = view.all(EdgeRouters.TYPE).stream()
                .sorted(Comparator.comparing(EdgeRouter::name))
                .flatMap(router -> fabric.reportOf(router.id()).mistakes().stream()
                        .map(text -> "router " + Names.quoted(router.name()) + " reports: " + text))
                .limit(MAX_OF_ROUTERS);
        return Stream.of(
                        Restores.all(view).stream()
                                .filter(restore -> restore.reasons().isEmpty())
                                .filter(restore ->
                                        restore.at().plus(RESTORE_SHOWN_FOR).isAfter(now))
                                .map(Warnings::of),
                        OldClients.warning(view, fabric).stream(),
                        Stream.concat(mistakes.stream(), ofRouters).map(text -> new WarningBody("config", text)))
                .flatMap(warnings -> warnings)
                .toList();
    }

    private static WarningBody of(Restores.Restore restore) {
        return new WarningBody(
                "restore",
                "the network was restored from a backup, so all changes from "
                        + restore.backup().truncatedTo(ChronoUnit.SECONDS) + " to "
                        + restore.at().truncatedTo(ChronoUnit.SECONDS)
                        + " are missing: repeat those that you need."
                        + (restore.confirmedBy().isEmpty()
                                ? ""
                                : " " + Names.quoted(restore.confirmedBy()) + " has confirmed the restore.")
                        + " This warning ends " + RESTORE_SHOWN_FOR.toDays() + " days after the restore");
    }
}
