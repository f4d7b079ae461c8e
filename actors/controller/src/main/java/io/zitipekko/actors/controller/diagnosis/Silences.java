package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Terminator;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The words for hosts and routers that have lost their link, while their channels are still open. */
public final class Silences {
    static final String ADVICE = "Check that its machine is running and has a network. Then run there:";

    private Silences() {}

    public static String text(Instant since) {
        return "has been silent since " + since.truncatedTo(ChronoUnit.SECONDS);
    }

    /** Names the host or its router, whichever is silent. */
    static Optional<String> of(ModelView view, FabricDirectory fabric, Terminator terminator) {
        return fabric.silentSince(terminator)
                .map(since -> (fabric.silentSince(terminator.routerId()).isPresent()
                                ? "router " + Names.quoted(Names.router(view, terminator.routerId()))
                                : Names.quoted(Names.hostName(view, terminator)))
                        + " " + text(since));
    }

    /** The problem of a service with these terminators, if one of its hosts is silent at all its routers. */
    static Optional<String> ofService(ModelView view, FabricDirectory fabric, List<Terminator> terminators) {
        Set<String> heard = terminators.stream()
                .filter(each -> fabric.silentSince(each).isEmpty())
                .map(each -> Names.hostName(view, each))
                .collect(Collectors.toSet());
        return terminators.stream()
                .filter(each -> !heard.contains(Names.hostName(view, each)))
                .max(Comparator.comparing(each -> fabric.silentSince(each).orElse(Instant.MIN)))
                .flatMap(last -> of(view, fabric, last))
                .map(text -> (heard.isEmpty() ? "is not hosted: " : "has lost a host: ") + text);
    }
}
