package io.zitipekko.actors.controller.diagnosis;

import static io.zitipekko.actors.controller.diagnosis.Step.Kind.CLIENT;
import static io.zitipekko.actors.controller.diagnosis.Step.Kind.PEOPLE;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.people.GroupNames;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.people.Selection;
import io.zitipekko.actors.model.writer.Draft;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The steps for a person or a group. The policies are checked for a stand-in that has only their attributes, so that a
 * member's other access does not count for a group, and so that no device is needed yet.
 */
record PeopleSteps(ModelView view, FabricDirectory fabric, Selection who, Instant now) {

    /** No stored identity has it. */
    static final IdentityId STAND_IN = new IdentityId("stand-in for people");

    /** The device for the rest of the way: enrolled and enabled, and connected if any is. A browser only reaches web apps. */
    Optional<Identity> device(boolean ofWebApp) {
        return who.devices(view).stream()
                .filter(id -> !BrowserDevices.isOne(view, id) || (ofWebApp && !LoginPeriods.isOver(view, id, now)))
                .filter(id -> view.count(Authenticators.TYPE, Authenticators.BY_IDENTITY, id.value()) > 0)
                .flatMap(id -> view.get(Identities.TYPE, id).stream())
                .filter(identity -> !identity.disabled(now))
                .max(Comparator.comparing((Identity identity) -> fabric.isOnline(identity.id()))
                        .thenComparing(identity -> identity.id().value()));
    }

    Identity standIn() {
        return Identities.unconfigured(
                STAND_IN,
                Entity.Meta.created(now, Map.of()),
                who instanceof Selection.OfGroup group
                        ? GroupNames.unique(view, group.key())
                        : Selection.written(view, "#" + who.attribute()),
                Identities.TYPE_DEFAULT,
                who instanceof Selection.OfPerson one ? ReservedAttributes.of(one.person()) : Set.of(who.attribute()),
                null);
    }

    Step first(Optional<Identity> device) {
        String tried = device.map(found -> "; this checks the device " + Names.quoted(view, found))
                .orElse("");
        if (!(who instanceof Selection.OfPerson one)) {
            int members = who.people(view).size();
            return PEOPLE.ok(who.described() + " has " + members + (members == 1 ? " member" : " members") + tried);
        }
        Set<String> groups = one.person().groups();
        return blocked(PEOPLE, one.person(), view)
                .orElseGet(() -> PEOPLE.ok(who.described() + " is in "
                        + (groups.isEmpty() ? "no group" : Names.some(groups.stream())) + tried));
    }

    /** Empty unless all of the person's devices are disabled. */
    static Optional<Step> blocked(Step.Kind kind, Person person, ModelView view) {
        String name = "person " + Names.quoted(person.name());
        if (person.revokedAt() != null) {
            return Optional.of(kind.failed(name + " is revoked")
                    .fix(
                            "If they should have all their access again:",
                            Fixes.line(
                                    "revoke",
                                    "--undo",
                                    Selection.written(view, "#" + new Selection.OfPerson(person).attribute()))));
        }
        return person.active()
                ? Optional.empty()
                : Optional.of(kind.failed(name + " is deactivated").fix("Activate them at the provider."));
    }

    /**
     * The stand-in's steps up to the first that fails. With a device, only such a step, because the device's own follow.
     */
    List<Step> policies(Service service, Optional<Identity> lastHost, String instance, boolean hasDevice) {
        Identity standIn = standIn();
        if (hasDevice && who instanceof Selection.OfPerson) {
            return List.of();
        }
        PolicySteps policies = new PolicySteps(
                Draft.assuming(view, new Change.Put<>(Identities.TYPE, standIn, null)), fabric, service, lastHost, now);
        List<Step> steps = new ArrayList<>();
        boolean holds = Diagnosis.add(steps, () -> policies.dial(standIn))
                && Diagnosis.add(steps, () -> policies.routers(Step.Kind.ROUTERS, standIn));
        if (hasDevice) {
            return holds ? List.of() : steps;
        }
        Diagnosis.add(steps, policies::bind);
        Diagnosis.add(steps, () -> policies.host(standIn, instance));
        Diagnosis.add(steps, () -> CLIENT.unknown(
                        "no device is enrolled and enabled, so posture, path and server were not checked")
                .fix("See the devices:", "list people"));
        return steps;
    }
}
