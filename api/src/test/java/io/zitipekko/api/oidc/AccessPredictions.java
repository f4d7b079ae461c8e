package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.AccessNetwork.SERVICES;
import static io.zitipekko.api.oidc.AccessNetwork.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.api.oidc.AccessCast.Group;
import io.zitipekko.api.oidc.AccessCast.Login;
import io.zitipekko.api.oidc.AccessCast.Person;
import io.zitipekko.transport.seeded.Story;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what {@code plan} and {@code explain} say with the {@link AccessModel}. {@link AccessComparison} holds the same
 * model against what devices and browsers then get, so a wrong prediction cannot agree with both.
 */
final class AccessPredictions {
    private static final int TURNS = 4;

    private final AccessModel model;
    private final AccessNetwork network;
    private final Story<AccessTopic> story;

    AccessPredictions(AccessModel model, AccessNetwork network, Story<AccessTopic> story) {
        this.model = model;
        this.network = network;
        this.story = story;
    }

    private Stream<Person> active() {
        return model.people.stream().filter(person -> person.known && !person.blocked());
    }

    /** The names of the people whom the rules let dial the service, with or without a device. */
    Set<String> allowed(String service) {
        return active().filter(person -> model.services.containsKey(service) && model.allows(person, service))
                .map(person -> person.name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The sentence of a file's test, by which none of these people may dial the service. */
    record Denial(String sentence, List<Person> people) {}

    /**
     * One for each active person, and for each of these groups whose members are all active.
     *
     * @param groups by a text that plainly means them
     */
    List<Denial> denials(String service, Map<String, Group> groups) {
        Map<String, List<Person>> subjects = new TreeMap<>();
        active().forEach(person -> subjects.put("person:" + person.id, List.of(person)));
        groups.forEach((text, group) -> subjects.put(
                text,
                model.people.stream()
                        .filter(person -> person.groups.contains(group))
                        .toList()));
        return subjects.entrySet().stream()
                .filter(subject -> !subject.getValue().isEmpty()
                        && subject.getValue().stream().noneMatch(Person::blocked))
                .map(subject -> new Denial(subject.getKey() + " may not dial " + service, subject.getValue()))
                .toList();
    }

    /**
     * Call it after the file was applied.
     *
     * @param before who was {@link #allowed} when the plan was made
     */
    void comparePlan(String service, JsonNode plan, Set<String> before) {
        Set<String> after = allowed(service);
        story.compare(AccessTopic.PLAN, without(after, before), listed(plan, "gains"), () -> "who gains " + service);
        story.compare(AccessTopic.PLAN, without(before, after), listed(plan, "loses"), () -> "who loses " + service);
    }

    /** Call it after the file was applied without these tests. */
    void compareTests(String service, JsonNode plan, List<Denial> tests) {
        String problems = plan.path("problems").toString();
        for (Denial test : tests) {
            story.compare(
                    AccessTopic.FILE_TESTS,
                    test.people().stream().anyMatch(person -> model.allows(person, service)),
                    problems.contains("'" + test.sentence() + "' fails"),
                    () -> "'" + test.sentence() + "' fails");
        }
    }

    private static Set<String> without(Set<String> these, Set<String> except) {
        return these.stream().filter(name -> !except.contains(name)).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> listed(JsonNode plan, String effect) {
        return plan.at("/access/" + effect + "/groups")
                .valueStream()
                .filter(group -> group.path("type").asText().equals("Dial"))
                .flatMap(group -> group.at("/who/first").valueStream())
                .map(JsonNode::asText)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The people take turns, because all would take most of the time. */
    void compareExplanations() {
        int place = story.steps();
        for (Person person : model.people) {
            if (person.known && place++ % TURNS == 0) {
                compareExplanation(person, SERVICES.get(place / TURNS % SERVICES.size()));
            }
        }
    }

    private void compareExplanation(Person person, String service) {
        List<Login> devices = model.devices(person);
        for (Login device : devices) {
            story.compare(
                    AccessTopic.EXPLAIN,
                    model.mayDial(device, service),
                    admits(explain(device.id, service)),
                    () -> "explain lets " + device + " dial " + service);
        }
        boolean may = devices.isEmpty()
                ? !person.blocked() && !person.needsApproval && model.reaches(person, service)
                : devices.stream().anyMatch(device -> model.mayDial(device, service));
        story.compare(
                AccessTopic.EXPLAIN,
                may,
                admits(explain("person:" + person.id, service)),
                () -> "explain lets " + person + " dial " + service);
    }

    private JsonNode explain(String who, String service) {
        return data(network.manage("GET", "diagnosis/explain?identity=" + who + "&service=" + service, ""));
    }

    /** No router is online here, so the way ends after the Dial policy. It gets that far only if each step before holds. */
    private static boolean admits(JsonNode explained) {
        return explained
                .path("steps")
                .valueStream()
                .anyMatch(step -> step.path("step").asText().equals("dial-policy")
                        && step.path("result").asText().equals("ok"));
    }
}
