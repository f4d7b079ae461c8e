package io.zitipekko.api.management.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.api.management.ManagementWorld;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** People and groups in network files. The JSON here has single quotes. */
class PeopleInFilesTest {

    private static final String DB = "'expose': {'db': {'on': 'db1', 'to': 5432, 'allow': %s}}";

    private ManagementWorld world;

    @BeforeEach
    void start() {
        world = new ManagementWorld();
        apply("{'edgeRouters': {'r1': {}}, 'identities': {'db1': {}}}", "").ok();
    }

    @AfterEach
    void stop() {
        world.close();
    }

    private ManagementWorld.Answer post(String path, String body) {
        return world.post(path, body.replace('\'', '"'));
    }

    private ManagementWorld.Answer apply(String file, String options) {
        return post("network/apply", "{'file': " + file + options + "}");
    }

    private ManagementWorld.Answer expose(String allow, String tests) {
        return apply("{" + DB.formatted(allow) + ", 'tests': [" + tests + "]}", "");
    }

    private ManagementWorld.Answer invite(String person, String group) {
        return post(
                "people/invite",
                "{'name': '" + person + "', 'localGroups': ['" + group + "'], 'expiresAt': '2100-01-01T00:00:00Z'}");
    }

    private List<String> dialers() {
        String db = world.filtered("services", "name=\"db\"").data().at("/0/id").asText();
        return world.get("services/" + db + "/identities?policyType=dial").names();
    }

    private JsonNode export() {
        return world.get("network").data();
    }

    @Test
    void aGroupWorksBeforeItHasMembersAndAnExportNamesPeopleButNoDevices() {
        assertThat(expose("'group:eng'", "'group:eng may dial db', 'group:sales may not dial db'")
                        .ok()
                        .text())
                .contains("group 'eng' has no members yet");

        invite("ann", "eng").id();
        String bob = invite("Bob Ray", "sales").data().at("/person/id").asText();
        assertThat(dialers()).singleElement().asString().startsWith("ann-");

        assertThat(expose("['group:eng', 'person:bob ray']", "'group:sales may not dial db'")
                        .text())
                .contains("fails: policy 'db.dial' selects Bob Ray on ");
        expose("['group:eng', 'person:bob ray']", "'person:ann may dial db'").ok();
        JsonNode export = export();
        assertThat(export.at("/expose/db/allow")).hasToString("[\"group:eng\",\"person:Bob Ray\"]");
        assertThat(export.path("identities").fieldNames()).toIterable().containsExactly("db1", "keeper", "reader");
        for (JsonNode file :
                List.of(export, world.get("network?format=openziti").data())) {
            assertThat(file.toString()).doesNotContain("ann-");
            assertThat(world.post("network/apply", "{\"file\": " + file + "}")
                            .data()
                            .path("changes"))
                    .isEmpty();
        }

        world.delete("people/" + bob).ok();
        assertThat(export().at("/expose/db/allow/0").asText()).isEqualTo("group:eng");
    }

    @Test
    void anAdministratorsSsoLoginGainsNothingInAPlanAndFailsNoTest() {
        Person chief = Samples.person("chief", "admins");
        world.model
                .propose(Samples.proposal(
                        Samples.put(SsoProviders.TYPE, SampleProviders.justAddedWithAdmins("company")),
                        Samples.put(People.TYPE, chief)))
                .toCompletableFuture()
                .join();
        List<Change> login =
                SsoAdministrators.create(chief, new IdentityId("login"), AuthPolicies.DEFAULT, Samples.THEN);
        world.model
                .propose(Samples.proposal(login.toArray(Change[]::new)))
                .toCompletableFuture()
                .join();

        assertThat(expose("'#all'", "'group:admins may dial db', '#all may dial db'")
                        .ok()
                        .text())
                .doesNotContain("chief-admin");
    }

    @Test
    void aFileNeitherPrunesNorDeclaresADeviceNorForgesAGroup() {
        JsonNode device = invite("ann", "eng").data().at("/person/devices/0");

        apply("{'name': 'office'}", ", 'prune': true, 'adopt': true").ok();

        assertThat(world.get("identities").names())
                .contains(device.path("name").asText())
                .doesNotContain("db1");
        assertThat(apply("{'identities': {'" + device.path("name").asText() + "': {}}}", "")
                        .text())
                .contains("is a person's device");
        for (String options : List.of("", ", 'createOnly': true")) {
            assertThat(apply("{'identities': {'spy': {'roleAttributes': 'group:eng'}}}", options)
                            .refused(400, "COULD_NOT_VALIDATE")
                            .text())
                    .contains("are reserved");
        }
    }

    @Test
    void aPersonMustExistAndIsTestedEvenWithoutADevice() {
        world.delete("identities/" + invite("ann", "eng").id()).ok();

        assertThat(expose("'person:anne'", "").text()).contains("no person is named 'anne'");
        assertThat(expose("'ann'", "").text()).contains("write 'person:ann'");
        assertThat(expose("'group:'", "").text()).contains("names no group");
        assertThat(expose("'group:eng'", "'person:ann may not dial db'").text())
                .contains("selects a new device of ann and db");
    }

    @Test
    void aBareOrMisspelledNameIsAnsweredWithWhatMayBeMeant() {
        invite("annika", "engineering").id();

        assertThat(expose("'engineering'", "").text())
                .contains("for the group, write 'group:engineering'")
                .doesNotContain("invite");
        assertThat(expose("'enginering'", "").text()).contains("Did you mean 'group:engineering'?");
        assertThat(expose("'group:enginering'", "").ok().text()).contains("Did you mean 'group:engineering'?");
        assertThat(expose("'person:anika'", "").text()).contains("Did you mean 'person:annika'?");
        assertThat(expose("'db2'", "").text()).contains("Did you mean 'db1'?", "invite db2");
        assertThat(expose("'printer'", "").text()).contains("invite printer").doesNotContain("Did you mean");
    }

    @Test
    void anIdentityNamedLikeAGroupIsMeantOnlyUntilThereArePeople() {
        apply("{'identities': {'group:eng': {}}}", "").ok();
        expose("'group:eng'", "").ok();
        assertThat(dialers()).containsExactly("group:eng");

        invite("ann", "eng").id();
        assertThat(export().at("/expose/db/allow/0").asText()).isEqualTo("@group:eng");
        expose("'group:eng'", "").ok();

        assertThat(dialers()).singleElement().asString().startsWith("ann-");
    }

    @Test
    void aPersonsDeviceAsAHostGetsAWarning() {
        invite("ann", "eng").id();
        String device =
                world.filtered("identities", "name contains \"ann-\"").names().get(0);
        String file = "{'expose': {'web': {'on': '%s', 'to': 80, 'allow': 'person:ann'}}}";

        for (String host : List.of("person:ann", "group:eng", device)) {
            assertThat(apply(file.formatted(host), "").ok().text())
                    .contains("'" + host + "' selects a person's device");
        }
        assertThat(apply(file.formatted("db1"), "").ok().text()).doesNotContain("person's device");
    }
}
