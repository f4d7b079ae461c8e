package io.zitipekko.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.transport.seeded.Dice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares what {@code explain}, a file's tests and a device's own list say with what the credentials have just reached. */
final class StateClaims {
    /** For each step, because all of them would take most of the time. */
    private static final int EXPLANATIONS = 4;

    /** These steps of an explanation are about a real client, which the devices here are not, or need a trial, which takes a second. */
    private static final Set<String> UNJUDGED = Set.of("client", "address", "ssh-key", "target");

    static final List<String> ROLES = List.of("kiosks", "spare");

    private final World world;
    private final Network network;
    private final Map<Topic, String> differences;

    /** @param differences gets the first of each topic */
    StateClaims(World world, Map<Topic, String> differences) {
        this.differences = differences;
        this.world = world;
        this.network = world.network;
    }

    void check() {
        List<Service> services = network.view().all(Services.TYPE).stream()
                .sorted(Comparator.comparing(Service::name))
                .toList();
        world.all(DeviceKey.class)
                .filter(Credential::works)
                .forEach(key -> key.dialer().ifPresent(dialer -> checkOwnList(key, dialer, services)));
        world.all(SessionCertificate.class)
                .filter(Credential::works)
                .forEach(each -> checkOwnList(each, each.dialer(), services));
        world.all(ServiceSession.class).forEach(this::checkServiceSession);
        List<DeviceKey> keys = world.all(DeviceKey.class)
                .filter(key -> key.exists() && !key.lacksCode)
                .toList();
        Dice dice = new Dice(world.story.steps());
        for (int i = 0; i < EXPLANATIONS && !services.isEmpty(); i++) {
            checkExplanation(bestOfIdentity(dice.oneOf(keys), keys), services.get(dice.below(services.size())));
        }
        checkTests(services);
        services.stream()
                .filter(service -> service.name().equals(SshHost.SERVICE))
                .forEach(shell -> checkApps(shell, keys));
    }

    /** An explanation is about an identity, which may have a second key after a new enrollment. The one that logs in counts. */
    private static DeviceKey bestOfIdentity(DeviceKey key, List<DeviceKey> keys) {
        return Stream.concat(Stream.of(key), keys.stream())
                .filter(each -> each.identity.equals(key.identity) && each.works())
                .findFirst()
                .orElse(key);
    }

    /** Root's shell is the service that demands proof. */
    private void checkApps(Service shell, List<DeviceKey> keys) {
        keys.stream()
                .filter(key -> key.works() && !AutoVerification.isOwn(network.view(), new IdentityId(key.identity)))
                .forEach(app -> checkExplanation(app, shell));
        if (world.sshHost.takesAnybody()) {
            differences.putIfAbsent(Topic.RESERVED_ACCESS, "root's shell takes a client without proof or voucher");
        }
    }

    private void checkOwnList(Credential credential, Dialer dialer, List<Service> services) {
        List<String> listed = dialer.session
                .caller
                .get(Api.CLIENT + "services?limit=500")
                .data()
                .valueStream()
                .filter(service -> service.path("permissions").toString().contains("Dial"))
                .map(service -> service.path("name").asText())
                .toList();
        Reach reach = credential.reach;
        for (Service service : services) {
            // A service stays in the list while the device fails a posture check.
            Posture.Result posture = service.name().equals(SshHost.SERVICE) ? reach.posture() : Posture.Result.PASSES;
            boolean reached = reach.has(service.name());
            if (posture == Posture.Result.FAILS && reached) {
                differences.putIfAbsent(
                        Topic.RESERVED_ACCESS, credential + " has root's shell without " + world.rootNeeds);
            } else if (posture == Posture.Result.PASSES
                    && network.isHosted(service)
                    && reached != listed.contains(service.name())) {
                differences.putIfAbsent(
                        Topic.SERVICE_LIST,
                        credential + " lists " + listed + ", but has " + reach + " " + dialer.refusals);
            }
        }
    }

    /** A token from earlier gives no more than a new one. */
    private void checkServiceSession(ServiceSession kept) {
        if (!kept.device
                .reach
                .services()
                .keySet()
                .containsAll(kept.reach.services().keySet())) {
            differences.putIfAbsent(
                    Topic.SERVICE_LIST, kept + " has " + kept.reach + ", but its device " + kept.device.reach);
        }
    }

    /** An explanation is about an identity, whose best session counts. */
    private boolean hasOtherPosture(DeviceKey key) {
        return key.reach.posture() == Posture.Result.OPEN
                || world.all(Session.class)
                        .anyMatch(each -> each.works()
                                && each.identity.equals(key.identity)
                                && world.rootNeeds.of(each) != key.reach.posture());
    }

    private void checkExplanation(DeviceKey key, Service service) {
        if (service.name().equals(SshHost.SERVICE)
                && world.rootNeeds != Posture.NONE
                && key.works()
                && hasOtherPosture(key)) {
            return;
        }
        JsonNode explained = network.administrator()
                .get(Api.MANAGEMENT + "diagnosis/explain?trial=false&identity=" + key.identity + "&service="
                        + service.id()
                        + (service.name().equals(SshHost.SERVICE)
                                        || network.target(service).isPresent()
                                ? ""
                                : "&address=127.0.0.1:" + network.targets.get(0).port()))
                .json()
                .path("data");
        List<String> results = explained
                .path("steps")
                .valueStream()
                .filter(step -> !UNJUDGED.contains(step.path("step").asText()))
                .map(step -> step.path("result").asText())
                .toList();
        boolean reached = service.name().equals(SshHost.SERVICE)
                        || network.target(service).isPresent()
                ? key.reach.has(service.name())
                : key.reach.waysTo(0).contains(service.name());
        String about = "for " + key + " and " + service.name() + ", it says " + explained;
        if (results.contains("failed") ? reached : !results.isEmpty() && !results.contains("unknown") && !reached) {
            differences.putIfAbsent(
                    Topic.EXPLAIN, "the dial " + (reached ? "works" : "fails " + key.refusals()) + ", but " + about);
        }
        checkAdvice(key, service, reached);
        List<String> others = network.target(service).map(key.reach::waysTo).orElse(List.of());
        if (results.contains("failed")
                && !others.isEmpty()
                && others.stream().noneMatch(other -> explained.toString().contains("'" + other + "'"))) {
            differences.putIfAbsent(Topic.EXPLAIN, others + " reach the target, but " + about);
        }
    }

    /** The advice speaks only of policies, so it must allow each dial that works, and none that a policy refuses. */
    private void checkAdvice(DeviceKey key, Service service, boolean reached) {
        Api.Answer answer = network.administrator()
                .get(Api.MANAGEMENT + "identities/" + key.identity + "/policy-advice/" + service.id());
        // The leader deletes an expired job's identity on a timer, at any moment.
        if (key.ofJob && key.hasExpired() && !key.exists()) {
            return;
        }
        JsonNode advice = answer.data();
        boolean allowed = advice.path("isDialAllowed").asBoolean()
                && !advice.path("commonRouters").isEmpty();
        boolean onlyPoliciesDecide = key.works()
                && network.isHosted(service)
                && network.target(service).isPresent();
        if (reached ? !allowed : allowed && onlyPoliciesDecide) {
            differences.putIfAbsent(
                    Topic.EXPLAIN, key + " has " + key.reach + ", but the policy advice says " + advice);
        }
    }

    /** A test, and the credentials of those whom it names. */
    private record Denial(String sentence, Service service, List<Credential> credentials) {}

    private void checkTests(List<Service> services) {
        Map<String, Predicate<Person>> subjects = new TreeMap<>();
        Collection<Person> people = network.view().all(People.TYPE);
        people.forEach(person -> subjects.put("person:" + person.id(), person::equals));
        Human.GROUPS.forEach(group ->
                subjects.put("group:" + group, person -> person.groups().contains(group)));
        List<Denial> denials = new ArrayList<>();
        subjects.forEach((who, selects) -> {
            Set<String> ids = people.stream()
                    .filter(selects)
                    .map(person -> person.id().value())
                    .collect(Collectors.toSet());
            List<Credential> held = world.credentials.stream()
                    .filter(each -> ids.contains(each.person))
                    .toList();
            services.forEach(
                    service -> denials.add(new Denial(who + " may not dial " + service.name(), service, held)));
        });
        for (String role : ROLES) {
            List<Credential> held =
                    world.all(DeviceKey.class).filter(key -> key.hasRole(role)).collect(Collectors.toList());
            services.forEach(
                    service -> denials.add(new Denial("#" + role + " may not dial " + service.name(), service, held)));
        }
        String findings = network.findings(denials.stream()
                .filter(denial -> !open(denial).isEmpty())
                .map(Denial::sentence)
                .toList());
        denials.stream()
                .filter(denial -> !open(denial).isEmpty() && !findings.contains("'" + denial.sentence + "'"))
                .forEach(denial -> differences.putIfAbsent(
                        Topic.FILE_TESTS, "'" + denial.sentence + "' passes, but " + open(denial) + ": " + findings));
    }

    /** How those whom a test names have reached the service's target. */
    private List<String> open(Denial denial) {
        return denial.credentials.stream()
                .flatMap(each -> network
                        .target(denial.service)
                        .map(each.reach::waysTo)
                        .orElse(each.reach.has(denial.service.name()) ? List.of(denial.service.name()) : List.of())
                        .stream()
                        .map(way -> each + " reaches it by " + way))
                .toList();
    }
}
