package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.type.StrictModes;
import io.zitipekko.actors.model.type.trust.RouterExclusions;
import io.zitipekko.bodies.GapsBody;
import io.zitipekko.bodies.GapsBody.Gap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds the protections that a network does without. {@link Names#some} keeps the lists of names in their texts short. */
public final class Gaps {
    private Gaps() {}

    /** The worst comes first: the rights of an administrator, then access that should have ended, then what a stolen part could do. */
    enum Kind {
        ADMIN("those administrators log in by SSO, with a TOTP code, or on a server"),
        PASSWORDS("nothing, until somebody sets a new password"),
        CLAIMS("only the groups of your own organization count, and no address"),
        LOCAL("nothing, if the provider can put them into that group"),
        UNCONFIRMED("nothing, if those routers have stopped"),
        TWINS("the invited devices need a login at the provider"),
        UNCLAIMED("nothing"),
        SCIM("the work of provisioning them"),
        SKIPPED("the work of correcting the provider's data"),
        UNBOUND("device codes, and OpenZiti's tunnelers that join by URL"),
        LEAVERS("the setup of SCIM, or a login each day"),
        VERIFICATION("access for OpenZiti's programs, or else guarding those routers as you guard a controller"),
        UNVERIFIED("OpenZiti's SDKs and tunnelers then use only trusted routers for these services, if they have one"),
        ROOT("keeping one file elsewhere, and fetching it for a rotation"),
        TARGETS("each new target needs the host's owner"),
        EXPIRED("a machine that was away for longer than its certificate lasts must re-enroll"),
        APPROVAL("ending their sessions at the provider"),
        RESET("the next login of that person can set up an app"),
        GROUPS("nothing"),
        EMPTY("nothing. A new group is empty until its first member logs in");

        private final String cost;

        Kind(String cost) {
            this.cost = cost;
        }

        Gap gap(String text) {
            return new Gap(name().toLowerCase(Locale.ROOT), text, cost);
        }
    }

    /** Only those that the model shows. */
    public static GapsBody of(ModelView view, Instant now) {
        return of(view, List.of(), now);
    }

    static GapsBody of(ModelView view, List<Gap> ofMachines, Instant now) {
        List<Gap> open = new ArrayList<>(ofMachines);
        exclusions(view).ifPresent(open::add);
        VerificationGaps.lifted(view).ifPresent(open::add);
        VerificationGaps.optional(view).ifPresent(open::add);
        PeopleGaps.of(view, now).forEach(open::add);
        LoginGaps.of(view).forEach(open::add);
        open.sort(Comparator.comparing(gap -> Kind.valueOf(gap.name().toUpperCase(Locale.ROOT))));
        return new GapsBody(StrictModes.isOn(view), List.copyOf(open));
    }

    private static Optional<Gap> exclusions(ModelView view) {
        return Optional.of(RouterExclusions.unconfirmed(view))
                .filter(routers -> !routers.isEmpty())
                .map(routers -> Kind.UNCONFIRMED.gap("excluded routers may still have circuits: "
                        + Names.some(routers.stream().map(RouterExclusions.Unconfirmed::name))
                        + ". See 'edge dismiss'"));
    }
}
