package io.zitipekko.api.management.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.management.ThreadMXBean;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.management.ManagementWorld;
import io.zitipekko.api.management.entity.Reading;
import io.zitipekko.bodies.PlanRequestBody;
import io.zitipekko.bodies.json.Bodies;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The measure of work is the memory that a plan allocates, because that does not depend on the machine's load. */
@Tag("slow")
class PlanGrowthTest {
    private static final int PEOPLE = 300;
    private static final int SERVICES = 30;
    private static final int TEAMS = 6;
    private static final int FACTOR = 10;

    private final ManagementWorld world = new ManagementWorld();
    private final Sections sections = new Sections(world.context);

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    @Tag("long")
    void tenTimesThePeopleAndServicesAreTenTimesTheWork() {
        // The first plans also load classes.
        work(1);
        Map<String, Long> usual = work(1);
        Map<String, Long> large = work(FACTOR);

        usual.forEach((plan, bytes) ->
                assertThat((double) large.get(plan) / bytes).as(plan).isLessThan(1.25 * FACTOR));
    }

    private Map<String, Long> work(int size) {
        Draft network = people(size);
        plan(network.view(), file(size, "group:staff")).changes().forEach(network::add);
        ModelView view = network.view();
        Map<String, Long> work = new LinkedHashMap<>();
        work.put("no change", allocated(view, file(size, "group:staff"), true));
        work.put("tests", allocated(view, file(size, "group:staff").set("tests", tests(size)), true));
        work.put("everybody loses", allocated(view, file(size, "#guests"), true));
        work.put("failing tests", allocated(view, file(size, "#guests").set("tests", tests(size)), false));
        return work;
    }

    private long allocated(ModelView view, JsonNode file, boolean valid) {
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = thread.getCurrentThreadAllocatedBytes();
        Planner.Plan plan = plan(view, file);
        long bytes = thread.getCurrentThreadAllocatedBytes() - before;
        assertThat(plan.valid()).as("%s", plan.report().problems()).isEqualTo(valid);
        assertThat(plan.report().effects()).isPresent();
        return bytes;
    }

    private Planner.Plan plan(ModelView view, JsonNode file) {
        return new Renaming(
                        sections,
                        new Reading(view, world.fabric, Instant.now(), Optional.empty()),
                        PlanRequest.of(Bodies.read(Json.object().set("file", file), PlanRequestBody.class)))
                .plan();
    }

    private Draft people(int size) {
        Draft draft = new Draft(world.model.view());
        draft.add(Samples.put(SsoProviders.TYPE, SampleProviders.named("company")));
        for (int i = 0; i < PEOPLE * size; i++) {
            Person person = Samples.person("p" + i, "staff", "team" + i % (TEAMS * size));
            draft.add(Samples.put(People.TYPE, person));
            Devices.create(person, new IdentityId("d" + i), "laptop", AuthPolicies.DEFAULT, null, Instant.now())
                    .forEach(draft::add);
        }
        return draft;
    }

    /** A third of the services are for everybody, and the others for a team. Each also names one person. */
    private static ObjectNode file(int size, String everybody) {
        ObjectNode file = Json.object();
        file.putObject("edgeRouters").putObject("r1");
        file.withObjectProperty("identities")
                .putObject("guest")
                .putArray("roleAttributes")
                .add("guests");
        for (int i = 0; i < SERVICES * size; i++) {
            file.withObjectProperty("identities").putObject("h" + i / 5);
            ObjectNode service = file.withObjectProperty("expose")
                    .putObject("s" + i)
                    .put("on", "h" + i / 5)
                    .put("to", 8000 + i % 5);
            service.putArray("allow")
                    .add(i % 3 == 0 ? everybody : team(i, size))
                    .add("person:p" + i);
            if (i % 6 == 0) {
                service.put("verified", true);
            }
        }
        return file;
    }

    private static String team(int service, int size) {
        return "group:team" + service % (TEAMS * size);
    }

    private static ArrayNode tests(int size) {
        ArrayNode tests = Json.array();
        for (int i = 0; i < SERVICES * size; i++) {
            tests.add("person:p" + i + " may dial s" + i)
                    .add((i % 3 == 0 ? "group:staff" : team(i, size)) + " may dial s" + i)
                    .add("#guests may not dial s" + i);
            if (i % 3 != 0) {
                tests.add(team(i + 1, size) + " may not dial s" + i);
            }
        }
        return tests;
    }
}
