package io.zitipekko.actors.controller.diagnosis;

import static io.zitipekko.actors.controller.diagnosis.Step.Kind.CLIENT;
import static io.zitipekko.actors.controller.diagnosis.Step.Kind.PEOPLE;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.Overlap;
import io.zitipekko.actors.model.destination.Overlaps;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.policy.ClientKind;
import io.zitipekko.actors.model.policy.GroupAccess;
import io.zitipekko.actors.model.policy.verdict.EndCause;
import io.zitipekko.actors.model.policy.verdict.Verdict;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.people.Apps;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.FreshLogins;
import io.zitipekko.actors.model.type.people.GroupNames;
import io.zitipekko.actors.model.type.people.LocalGroups;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.actors.model.type.people.ProviderPolicies;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.people.Selection;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.bodies.destination.Destination;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps for a person or a group. The policies are checked for a stand-in that has only their attributes, so that a
 * member's other access does not count for a group, and so that no device is needed yet.
 */
record PeopleSteps(ModelView view, FabricDirectory fabric, Selection who, Instant now) {

    /**
     * @param device may be imagined
     * @param stored the same if it has logged in or can do so, and so can be checked beyond the policies
     */
    record Checked(Identity device, Optional<Identity> stored, boolean inUse, boolean browser) {}

    /**
     * Each of the person's machines, a new one if none of them is in use, and for a web app the browser. Next to a browser, the
     * new one does not count.
     */
    List<Checked> devices(Person person, boolean ofWebApp) {
        Subject subject = Subject.of(view, person);
        List<Checked> all = new ArrayList<>();
        subject.identities().stream()
                .filter(device -> !BrowserDevices.isOne(view, device.id()))
                .forEach(device -> all.add(new Checked(
                        device,
                        Optional.of(device),
                        isEnrolled(device) && !Verdicts.isDisabled(view, device, Instant.MAX),
                        false)));
        if (all.stream().noneMatch(Checked::inUse)) {
            all.add(new Checked(Subject.newDevice(person), Optional.empty(), !ofWebApp, false));
        }
        if (ofWebApp) {
            Identity browser = subject.browserDevice(view);
            all.add(new Checked(browser, Optional.of(browser).filter(this::isReady), true, true));
        }
        return all;
    }

    private boolean isEnrolled(Identity device) {
        return view.count(
                        Authenticators.TYPE,
                        Authenticators.BY_IDENTITY,
                        device.id().value())
                > 0;
    }

    /** A browser whose login has expired, or has ended by the provider's auth policy, counts as a new one. */
    private boolean isReady(Identity device) {
        Verdict verdict = Verdicts.ofNextLogin(view, device.id(), now);
        return isEnrolled(device)
                && !verdict.isDisabled()
                && !(BrowserDevices.isOne(view, device.id())
                        && (!verdict.holds()
                                || LoginPeriods.provider(view, device.id())
                                        .flatMap(provider -> ProviderPolicies.unmetInBrowser(view, provider))
                                        .isPresent()));
    }

    /** The device that stands for a group: the one that is least likely to fail for a reason of its own. */
    Optional<Identity> sample(boolean ofWebApp) {
        return who.devices(view).stream()
                .filter(id -> ofWebApp || !BrowserDevices.isOne(view, id))
                .flatMap(id -> view.get(Identities.TYPE, id).stream())
                .filter(this::isReady)
                .max(Comparator.comparing((Identity device) ->
                                Verdicts.ofNextLogin(view, device.id(), now).holds())
                        .thenComparing(device -> fabric.isOnline(device.id()))
                        .thenComparing(device -> !Apps.isOne(view, device.id()))
                        .thenComparing(device -> device.id().value()));
    }

    Identity standIn() {
        return switch (who) {
            case Selection.OfGroup group ->
                Subject.imagined(GroupNames.unique(view, group.key()), Set.of(who.attribute()));
            case Selection.OfPerson one ->
                Subject.imagined(Selection.written(view, "#" + who.attribute()), ReservedAttributes.of(one.person()));
        };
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
                .or(() -> device.isEmpty() && SsoProviders.keepsOut(view, one.person())
                        ? Optional.of(PEOPLE.failed(who.described() + " is in no group that may join this network")
                                .fix("Add them to such a group at the provider. See the groups:", "sso list"))
                        : Optional.empty())
                .or(() -> device.isEmpty() && FreshLogins.isWaiting(view, one.person())
                        ? Optional.of(PEOPLE.failed(
                                        who.described()
                                                + " needs an approval for browsers and new devices, because their provider cannot prove a fresh login")
                                .fix(
                                        "End their sessions at the provider, and then approve them:",
                                        Fixes.line("sso", "approve", Selection.written(view, "#" + who.attribute()))))
                        : Optional.empty())
                .orElseGet(() -> PEOPLE.ok(who.described() + " is in "
                        + (groups.isEmpty() ? "no group" : Names.some(groups.stream()))
                        + LocalGroups.rights(view, one.person())
                                .map(rights -> ", and is " + rights.text())
                                .orElse("")
                        + tried));
    }

    /** Empty unless all of the person's devices are disabled. */
    static Optional<Step> blocked(Step.Kind kind, Person person, ModelView view) {
        String name = "person " + Names.quoted(person.name());
        if (Verdicts.of(person).endedBy(EndCause.PERSON_REVOKED)) {
            String who = Selection.written(view, "#" + new Selection.OfPerson(person).attribute());
            return Optional.of(kind.failed(name + " is revoked")
                    .fix(
                            "If they should have all their access again:",
                            Remedy.undoRevocation(who),
                            Fixes.line("revoke", "--undo", who)));
        }
        return person.active()
                ? Optional.empty()
                : Optional.of(kind.failed(name + " is deactivated").fix("Activate them at the provider."));
    }

    /**
     * The stand-in's steps up to the first that fails. With a device, only such a step, because the device's own follow.
     */
    List<Step> policies(
            Service service,
            Optional<Identity> lastHost,
            String instance,
            Optional<Destination> typed,
            boolean hasDevice) {
        Identity standIn = standIn();
        if (hasDevice && who instanceof Selection.OfPerson) {
            return List.of();
        }
        PolicySteps policies = new PolicySteps(Draft.having(view, standIn), fabric, service, lastHost, now);
        if (who instanceof Selection.OfPerson one
                && Subject.of(view, one.person()).hasUnknownGroups()
                && GroupAccess.exists(view, service.id(), PolicyType.DIAL)) {
            Step known = policies.dial(standIn);
            if (known.result() == Step.Result.FAILED) {
                return List.of(Step.Kind.DIAL_POLICY
                        .unknown(known.text() + " so far, but only their first login shows their groups")
                        .fixLike(known, known.advice()));
            }
        }
        List<Step> steps = new ArrayList<>();
        boolean holds = Diagnosis.add(steps, () -> withExceptions(policies.dial(standIn), service, typed))
                && Diagnosis.add(steps, () -> policies.routers(Step.Kind.ROUTERS, standIn));
        if (hasDevice) {
            return holds ? List.of() : steps;
        }
        Diagnosis.add(steps, policies::bind);
        Diagnosis.add(steps, () -> policies.host(standIn, instance));
        Diagnosis.add(
                steps,
                () -> CLIENT.unknown(
                                "posture, path and server are checked only for a device that has joined, or a browser that has opened a web app in its current login")
                        .fix("The policies allow it. Ask again once they have tried it."));
        return steps;
    }

    /** That a group may not dial does not mean that none of its members may. */
    private Step withExceptions(Step dial, Service service, Optional<Destination> typed) {
        if (dial.result() == Step.Result.OK || who instanceof Selection.OfPerson) {
            return dial;
        }
        List<Person> members = who.people(view);
        List<String> names = dialers(members, Stream.of(service));
        String how = "may, by another policy or a grant";
        if (names.isEmpty()) {
            List<Overlap> ways = Overlaps.at(view, service, typed).of(service).stream()
                    .filter(Overlap::certain)
                    .toList();
            names = dialers(members, ways.stream().map(Overlap::wider));
            how = "may dial a service with the same target";
        }
        return names.isEmpty()
                ? dial
                : dial.fixLike(
                        dial,
                        "But " + names.size() + " of its " + members.size()
                                + " members " + how + ": " + Names.some(names.stream()) + ". "
                                + dial.advice());
    }

    private List<String> dialers(List<Person> members, Stream<Service> services) {
        Set<PersonId> allowed = services.flatMap(service -> Stream.concat(
                        ClientKind.permitted(view, service.id(), PolicyType.DIAL)
                                .flatMap(device -> Devices.owner(view, device.id()).stream()),
                        view.policies().policiesOf(service.id()).stream()
                                .flatMap(id -> view.get(ServicePolicies.TYPE, id).stream())
                                .filter(policy -> policy.type() == PolicyType.DIAL)
                                .flatMap(policy -> Subject.newDevicesOf(view, policy))))
                .map(Person::id)
                .collect(Collectors.toSet());
        return members.stream()
                .filter(member -> Verdicts.of(member).holds() && allowed.contains(member.id()))
                .map(Person::name)
                .toList();
    }
}
