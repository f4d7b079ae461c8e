package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.StrictModes;
import io.zitipekko.actors.model.type.trust.AllowedNames;
import io.zitipekko.actors.model.type.trust.RouterExclusions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The protections that a network does without. Older programs may need that, so a gap does not make it unhealthy.
 *
 * @param strict whether the network is strict. A strict one can have gaps, too
 */
public record Gaps(boolean strict, List<Gap> open) {

    /**
     * @param name one word for scripts, which never changes
     * @param text what is open, and how to close it. {@link Names#some} keeps a list of names short
     */
    public record Gap(String name, String text) {}

    /** One for each kind of gap, in the order of {@code status}. */
    private static final List<Function<ModelView, Optional<Gap>>> CHECKS =
            List.of(Gaps::strictMode, Gaps::exclusions, Gaps::routerNames);

    public static Gaps of(ModelView view, Instant now) {
        List<Gap> open = new ArrayList<>();
        CHECKS.forEach(check -> check.apply(view).ifPresent(open::add));
        open.addAll(VerificationGaps.lifted(view));
        VerificationGaps.optional(view).ifPresent(open::add);
        PeopleGaps.of(view, now).forEach(open::add);
        return new Gaps(StrictModes.isOn(view), List.copyOf(open));
    }

    private static Optional<Gap> routerNames(ModelView view) {
        String routers = Names.some(view.all(EdgeRouters.TYPE).stream()
                .filter(router -> AllowedNames.of(router, view).isEmpty())
                .map(EdgeRouter::name));
        return StrictModes.isOn(view) || routers.isEmpty()
                ? Optional.empty()
                : Optional.of(new Gap(
                        "names",
                        "are not fixed for the routers " + routers + ", so these can pose as a controller to OpenZiti's"
                                + " clients: use --strict, or 'edge update edge-router NAME --allowed-names LIST'"));
    }

    private static Optional<Gap> exclusions(ModelView view) {
        return Optional.of(RouterExclusions.unconfirmed(view))
                .filter(routers -> !routers.isEmpty())
                .map(routers -> new Gap(
                        "unconfirmed",
                        "excluded routers may still have circuits: "
                                + Names.some(routers.stream().map(RouterExclusions.Unconfirmed::name))
                                + ". See 'edge dismiss'"));
    }

    private static Optional<Gap> strictMode(ModelView view) {
        return StrictModes.isOn(view)
                ? Optional.empty()
                : Optional.of(
                        new Gap(
                                "strict",
                                "is off, so routers may get tokens that work at the API: start a server or controller once with --strict"));
    }
}
