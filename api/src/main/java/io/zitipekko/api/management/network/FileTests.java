package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.Overlap;
import io.zitipekko.actors.model.destination.Overlaps;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.policy.AccessMatrix;
import io.zitipekko.actors.model.policy.ClientKind;
import io.zitipekko.actors.model.policy.GroupAccess;
import io.zitipekko.actors.model.policy.UnprovenDevices;
import io.zitipekko.actors.model.policy.VerifiedServices;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.api.entity.Words;
import io.zitipekko.bodies.PlanBody;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * The tests of a network file, such as {@code #guests may not dial db}. Both kinds err on the safe side: "may" needs a service
 * policy and a router in common, while "may not" fails by a service policy alone, also by one for another service that reaches the target. A person without a usable device is tested with
 * a new one, and a blocked person may do nothing.
 */
final class FileTests {
    private static final Pattern SENTENCE = Pattern.compile("(.+?) may( not)? (dial|bind|host) (.+)");
    private static final int MAX_LENGTH = 4096;

    private final Findings findings;
    private final List<Test> tests = new ArrayList<>();

    /** @param who a role of identities, as {@code what} is one of services */
    private record Test(Place place, String sentence, String who, boolean may, PolicyType type, String what) {}

    private record Actor(String who, PolicyType type) {}

    FileTests(JsonNode sentences, References references, Findings findings) {
        this.findings = findings;
        for (int i = 0; i < sentences.size(); i++) {
            Place at = Place.FILE.key(NetworkFile.TESTS).item(i);
            String sentence = sentences.get(i).asText().strip();
            Matcher words = SENTENCE.matcher(sentence.length() > MAX_LENGTH ? "" : sentence.replace('\t', ' '));
            if (words.matches() && !words.group(4).strip().equals("#")) {
                tests.add(new Test(
                        at,
                        sentence,
                        references.role(Sections.IDENTITIES, words.group(1).strip(), at),
                        words.group(2) == null,
                        words.group(3).equals("dial") ? PolicyType.DIAL : PolicyType.BIND,
                        references.role(Sections.SERVICES, words.group(4).strip(), at)));
            } else {
                findings.problem(
                        at, "'" + sentence + "' (expected: WHO may [not] dial|bind SERVICE, e.g. 'alice may dial db')");
            }
        }
    }

    /** Reports each failing test as a problem, and returns the counts. */
    PlanBody.Tests run(AccessMatrix access, Overlaps overlaps, TimeLimit time) {
        Map<Actor, List<Test>> byActor = new LinkedHashMap<>();
        tests.forEach(test -> byActor.computeIfAbsent(new Actor(test.who(), test.type()), _ -> new ArrayList<>())
                .add(test));
        int before = findings.count();
        byActor.forEach((actor, same) -> run(actor, same, access, overlaps, time));
        int failed = findings.count() - before;
        return new PlanBody.Tests(tests.size() - failed, failed);
    }

    private void run(Actor actor, List<Test> same, AccessMatrix access, Overlaps overlaps, TimeLimit time) {
        List<Subject> subjects = Subject.withRole(access.view(), actor.who()).toList();
        List<Person> blocked = subjects.stream()
                .filter(Subject::blocked)
                .flatMap(subject -> Stream.ofNullable(subject.person()))
                .toList();
        List<Identity> identities = identities(same.getFirst(), subjects, access.view());
        Optional<Subject> keptOut = subjects.stream()
                .filter(subject -> !subject.blocked() && subject.isKeptOut(access.view()))
                .findFirst();
        RoaringBitmap tested = new RoaringBitmap();
        same.forEach(test -> tested.or(access.services(test.what())));
        JointRights joint = new JointRights(tested);
        for (Identity identity : identities) {
            time.check();
            joint.add(identity, access.of(identity, actor.type()));
        }
        RoaringBitmap onReturn = new RoaringBitmap();
        for (Person person : blocked) {
            time.check();
            onReturn.or(access.granted(Subject.newDevice(person), actor.type()));
        }
        Conditions conditions = new Conditions(identities, access);
        Predicate<Service> open =
                service -> joint.forAny().contains(access.numbers().of(service.name()));
        Map<String, Grant> grants = actor.type() == PolicyType.DIAL ? grants(subjects, access.view()) : Map.of();
        for (Test test : same) {
            RoaringBitmap services = access.services(test.what());
            RoaringBitmap wrong = test.may()
                    ? RoaringBitmap.andNot(services, joint.forAll())
                    : RoaringBitmap.and(services, joint.forAny());
            if (services.isEmpty()) {
                fail(test, "no service has the role attribute '" + test.what().substring(1) + "'");
            } else if (!wrong.isEmpty()) {
                int number = wrong.first();
                fail(test, reason(test, test.may() ? joint.lacking(number) : joint.having(number), number, access));
            } else if (!test.may()) {
                if (actor.type() == PolicyType.DIAL && !joint.forAny().isEmpty()) {
                    checkTargets(
                            test,
                            services.stream()
                                    .mapToObj(number -> service(number, access))
                                    .toList(),
                            overlaps,
                            open,
                            time);
                }
                warnOfGrant(test, grants, access, overlaps, time);
                if (RoaringBitmap.intersects(onReturn, services)) {
                    warnOfReturn(test, blocked, access, time);
                }
                warnOfUnknownGroups(test, subjects, services, access);
            } else if (identities.isEmpty() && !blocked.isEmpty()) {
                fail(test, state(blocked.getFirst()));
            } else if (keptOut.isPresent()) {
                fail(test, keptOut.get().name() + " is in no group or domain that may join this network");
            } else {
                conditions
                        .of(services, RoaringBitmap.intersects(services, joint.checked()))
                        .ifPresent(
                                text -> findings.warning(test.place(), "'" + test.sentence() + "' holds only " + text));
            }
        }
    }

    /** @param open the services that one of the tested identities may dial */
    private void checkTargets(
            Test test, List<Service> services, Overlaps overlaps, Predicate<Service> open, TimeLimit time) {
        Optional<String> doubt = Optional.empty();
        for (Service service : services) {
            time.check();
            Optional<Overlap> way = overlaps.wayTo(service, open);
            Optional<String> reason =
                    way.map(overlap -> "they may dial '" + overlap.wider().name() + "', which " + overlap.reach());
            if (way.filter(Overlap::certain).isPresent()) {
                fail(test, reason.orElseThrow());
                return;
            }
            doubt = doubt.or(() -> reason.map(text -> "may not hold: " + text))
                    .or(() -> Optional.of(overlaps.within(service, open))
                            .filter(parts -> !parts.isEmpty())
                            .map(parts -> "holds only in part: " + Overlap.parts(parts)))
                    .or(() -> overlaps.unknownWayTo(service, open).map(text -> "may not hold: " + text));
        }
        doubt.ifPresent(text -> findings.warning(test.place(), "'" + test.sentence() + "' " + text));
    }

    /** One grant of these subjects for each service that they have any for, by the service's name. */
    private static Map<String, Grant> grants(List<Subject> subjects, ModelView view) {
        Stream<Grant> ofPeople = subjects.stream()
                .flatMap(subject -> Stream.ofNullable(subject.person()))
                .flatMap(person -> view.findAll(Grants.TYPE, Grants.BY_PERSON, person.id()).stream());
        Stream<Grant> ofIdentities = subjects.stream()
                .flatMap(subject -> subject.identities().stream())
                .flatMap(identity -> view.findAll(Grants.TYPE, Grants.BY_IDENTITY, identity.id()).stream());
        return Stream.concat(ofPeople, ofIdentities)
                .collect(Collectors.toMap(
                        grant -> Grants.serviceName(view, grant),
                        grant -> grant,
                        BinaryOperator.maxBy(Comparator.comparing(Grant::expiresAt))));
    }

    /** A grant fails no test, or a file could not be applied during an incident. */
    private void warnOfGrant(
            Test test, Map<String, Grant> grants, AccessMatrix access, Overlaps overlaps, TimeLimit time) {
        if (grants.isEmpty()) {
            return;
        }
        for (int number : access.services(test.what())) {
            time.check();
            Service service = service(number, access);
            Optional<Grant> grant = Optional.ofNullable(grants.get(service.name()))
                    .or(() -> overlaps.wayTo(service, other -> grants.containsKey(other.name()))
                            .filter(Overlap::certain)
                            .map(overlap -> grants.get(overlap.wider().name())));
            if (grant.isPresent()) {
                String through = Grants.serviceName(access.view(), grant.get());
                findings.warning(
                        test.place(),
                        "'" + test.sentence() + "' holds only once the grant of '" + through + "' to "
                                + Grants.holderName(access.view(), grant.get()) + " has ended"
                                + (through.equals(service.name()) ? "" : ", which reaches the same target"));
                return;
            }
        }
    }

    private static Service service(int number, AccessMatrix access) {
        return access.view()
                .find(Services.TYPE, Services.BY_NAME, access.numbers().name(number))
                .orElseThrow();
    }

    /** What a "may" that the policies allow these identities still depends on. */
    private static final class Conditions {
        private final List<Identity> identities;
        private final AccessMatrix access;
        private final boolean allDisabled;
        /** The same for each service that requires verification. Null until one is tested. */
        private @Nullable List<Identity> unproven;

        Conditions(List<Identity> identities, AccessMatrix access) {
            this.identities = identities;
            this.access = access;
            this.allDisabled = !identities.isEmpty()
                    && identities.stream().allMatch(each -> Verdicts.isDisabled(access.view(), each, Instant.MAX));
        }

        Optional<String> of(RoaringBitmap services, boolean checked) {
            ModelView view = access.view();
            if (allDisabled) {
                return Optional.of("once " + DeviceNames.of(view, identities.getFirst()) + " is enabled again");
            }
            if (checked) {
                return Optional.of("on devices that pass the posture checks, which a plan cannot know");
            }
            return services.stream()
                    .mapToObj(number -> service(number, access))
                    .filter(service -> VerifiedServices.requires(view, service))
                    .findFirst()
                    .flatMap(service -> unproven(service).stream().findFirst())
                    .map(identity -> "for verified connections, which " + DeviceNames.of(view, identity)
                            + " is not known to make");
        }

        private List<Identity> unproven(Service verified) {
            if (unproven == null) {
                UnprovenDevices devices = new UnprovenDevices(access.view());
                unproven = identities.stream()
                        .flatMap(identity -> devices.of(identity.id(), verified).stream())
                        .limit(1)
                        .toList();
            }
            return unproven;
        }
    }

    private void warnOfUnknownGroups(Test test, List<Subject> subjects, RoaringBitmap services, AccessMatrix access) {
        if (test.who().startsWith("#" + ReservedAttributes.PERSON)
                && subjects.stream().anyMatch(Subject::hasUnknownGroups)
                && services.stream()
                        .anyMatch(number -> GroupAccess.exists(
                                access.view(), service(number, access).id(), test.type()))) {
            findings.warning(
                    test.place(), "'" + test.sentence() + "' may not hold: only their first login shows their groups");
        }
    }

    /** A provider or {@code revoke --undo} lets a person in again, and no test runs then. */
    private void warnOfReturn(Test test, List<Person> blocked, AccessMatrix access, TimeLimit time) {
        for (Person person : blocked) {
            time.check();
            if (RoaringBitmap.intersects(
                    access.granted(Subject.newDevice(person), test.type()), access.services(test.what()))) {
                findings.warning(test.place(), "'" + test.sentence() + "' holds only while " + state(person));
                return;
            }
        }
    }

    private static String state(Person blocked) {
        return blocked.name() + (blocked.revokedAt() != null ? " is revoked" : " is deactivated");
    }

    private void fail(Test test, String reason) {
        findings.problem(test.place(), "'" + test.sentence() + "' fails: " + reason);
    }

    /** An attribute that nobody has yet is tested with an imagined identity. Otherwise each of its tests would pass. */
    private List<Identity> identities(Test test, List<Subject> subjects, ModelView view) {
        List<Identity> found = subjects.stream()
                .filter(subject -> !subject.blocked())
                .flatMap(subject -> Stream.concat(
                        // A person's browser reaches less than their devices, and has no attribute of its own.
                        subject.identities().stream()
                                .filter(identity -> subject.person() == null
                                        || ClientKind.of(view, identity) != ClientKind.BROWSER),
                        subject
                                .newDevice()
                                .filter(_ -> subject.usable(view, Instant.MAX).isEmpty())
                                .stream()))
                .toList();
        String name = test.who().substring(1);
        if (!found.isEmpty()
                || test.who().startsWith("@")
                || (name.startsWith(ReservedAttributes.PERSON) && !subjects.isEmpty())) {
            return found;
        }
        findings.warning(
                test.place(),
                "no identity has the role attribute '" + name
                        + "' yet, so its tests assume one that has only this attribute");
        return List.of(Subject.imagined("a new identity with " + test.who(), Set.of(name)));
    }

    /** @param identity one that has made the test fail for this service */
    private static String reason(Test test, Identity identity, int number, AccessMatrix access) {
        ModelView view = access.view();
        Service service = service(number, access);
        String pair = DeviceNames.of(view, identity) + " and " + service.name();
        if (test.may() && access.granted(identity, test.type()).contains(number)) {
            return pair + " have no router in common";
        }
        Optional<String> policy = Draft.having(view, identity)
                .policies()
                .withoutGrants()
                .grants(identity.id(), service.id(), test.type())
                .stream()
                .flatMap(id -> view.get(ServicePolicies.TYPE, id).stream())
                .map(found -> "policy '" + found.name() + "'")
                .findFirst();
        if (!test.may()) {
            return policy.orElse("a policy") + " selects " + pair;
        }
        return policy.isPresent()
                ? "a policy selects " + pair
                        + ", but routers and browsers pass no posture check, and browsers open only web apps"
                : "no " + Words.of(test.type()) + " policy selects " + pair;
    }
}
