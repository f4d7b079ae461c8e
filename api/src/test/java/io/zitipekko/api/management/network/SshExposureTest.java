package io.zitipekko.api.management.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.api.management.ManagementWorld;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The JSON here has single quotes. */
class SshExposureTest {
    private static final ManagementWorld WORLD = new ManagementWorld();

    @BeforeEach
    void machines() {
        post("network/apply", """
                        {'prune': true, 'adopt': true, 'file': {'name': 'office', 'edgeRouters': {'r1': {'isTunnelerEnabled': true}},
                         'identities': {'db1': {}, 'Web 1': {'roleAttributes': 'web'}, 'web2': {'roleAttributes': 'web'}, 'alice': {}}}}""").ok();
    }

    @AfterAll
    static void stop() {
        WORLD.close();
    }

    private static ManagementWorld.Answer post(String path, String body) {
        return WORLD.post(path, body.replace('\'', '"'));
    }

    private static String request(String service, String fields) {
        return "{'merge': true, 'file': {'expose': {'" + service + "': {" + fields + "}}}}";
    }

    private static JsonNode expose(String service, String fields) {
        return post("network/apply", request(service, fields + ", 'allow': 'alice'"))
                .ok()
                .data();
    }

    private static String problems(String service, String fields) {
        return post("network/plan", request(service, fields))
                .data()
                .path("problems")
                .toString();
    }

    private static List<String> warnings(JsonNode report) {
        return report.path("warnings").findValuesAsText("message");
    }

    private static String config(String name) {
        return WORLD.filtered("configs", "name=\"" + name + "\"")
                .data()
                .at("/0/data")
                .toString()
                .replace('"', '\'');
    }

    private static String id(String type, String name) {
        return WORLD.filtered(type, "name=\"" + name + "\"").data().at("/0/id").asText();
    }

    private static String exported(String service) {
        JsonNode export = WORLD.get("network").data();
        assertThat(WORLD.post("network/plan", "{\"file\": " + export + "}")
                        .data()
                        .path("changes"))
                .isEmpty();
        return export.path("expose").path(service).toString().replace('"', '\'');
    }

    @Test
    void aServiceHasItsUserAndOneAddressButNoHostConfig() {
        JsonNode report = expose("db1-root", "'on': 'db1', 'ssh': 'root', 'name': 'DB1.ziti'");

        assertThat(WORLD.get("configs").names()).containsExactlyInAnyOrder("db1-root.intercept", "db1-root.ssh");
        assertThat(config("db1-root.ssh")).contains("'user':'root'", "'names':['db1.ziti']");
        assertThat(config("db1-root.intercept"))
                .contains("'addresses':['db1-root.ziti']", "'low':22", "'high':22")
                .doesNotContain("dialOptions");
        assertThat(report.at("/exposed/ssh/logins")).map(JsonNode::asText).containsExactly("root@db1.ziti");
        assertThat(exported("db1-root")).isEqualTo("{'on':['db1'],'ssh':'root','allow':['alice'],'name':['db1.ziti']}");

        post("network/apply", "{'unexpose': ['db1-root'], 'file': {}}").ok();
        assertThat(WORLD.get("configs").names()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"'#web'", "['Web 1', 'web2']"})
    void eachOfSeveralMachinesKeepsItsName(String hosts) {
        JsonNode report = expose("web", "'on': " + hosts + ", 'ssh': 'deploy'");

        assertThat(config("web.ssh")).contains("'perMachine':true");
        assertThat(config("web.intercept")).contains("['*.web.ziti']", "'identity':'$dst_hostname'");
        assertThat(report.at("/exposed/ssh/logins"))
                .map(JsonNode::asText)
                .containsExactly("deploy@web-1.ziti", "deploy@web2.ziti");
        assertThat(exported("web")).contains("'ssh':'deploy'");
    }

    @Test
    void aServiceCanBeChangedAfterItsHostsWereDeleted() {
        expose("db1", "'on': 'db1', 'ssh': 'root'");
        expose("web", "'on': ['Web 1', 'web2'], 'ssh': 'root'");
        WORLD.delete("identities/" + id("identities", "db1")).ok();
        WORLD.delete("identities/" + id("identities", "web2")).ok();

        expose("db1", "'on': 'alice'");
        expose("web", "'on': '#web'");

        assertThat(exported("db1")).contains("'ssh':'root'");
        assertThat(exported("web")).contains("'ssh':'root'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    db1   | 'on': 'db1', 'ssh': 'root', 'to': 22                | remove it (--to '')
                    db1   | 'on': 'db1', 'ssh': 'root', 'port': 2222            | remove it (--port '')
                    db1   | 'on': 'db1', 'ssh': 'root', 'web': true             | remove it (--no-web)
                    db1   | 'on': 'db1', 'ssh': 'root', 'webName': 'x'          | is only for a web app
                    db1   | 'on': 'db1', 'ssh': 'root,deploy'                   | each user needs a service of its own
                    db1   | 'on': 'db1', 'ssh': '-oProxyCommand'                | expected: one Unix user
                    db1   | 'on': 'db1', 'ssh': 'root', 'name': 'github.com'    | ends in .ziti
                    db1   | 'on': 'db1', 'ssh': 'root', 'name': '*.ziti'        | ends in .ziti
                    db1   | 'on': '#web', 'ssh': 'root', 'name': 'a.ziti'       | each machine keeps its own name
                    my db | 'on': 'db1', 'ssh': 'root'                          | is part of its address
                    """)
    void aMistakeIsRefusedWithAdvice(String service, String fields, String advice) {
        assertThat(problems(service, fields)).contains(advice);
    }

    @Test
    void aServiceChangesItsKindOnlyIfTheOtherKeyIsCleared() {
        expose("db1", "'on': 'db1', 'to': 22");
        assertThat(problems("db1", "'ssh': 'root'")).contains("--to ''");

        assertThat(warnings(expose("db1", "'ssh': 'root', 'to': ''")))
                .contains("everybody who may dial 'db1' can now log in as root");
        assertThat(warnings(expose("db1", "'ssh': 'root'"))).noneMatch(text -> text.startsWith("everybody"));
        assertThat(WORLD.get("configs").names()).containsExactlyInAnyOrder("db1.intercept", "db1.ssh");

        expose("db1", "'ssh': '', 'to': 22");
        assertThat(WORLD.get("configs").names()).containsExactlyInAnyOrder("db1.intercept", "db1.host");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theAddressFollowsANewNameAndTheOldOneStillWorks(boolean inConsole) {
        expose("old", "'on': 'db1', 'ssh': 'root', 'name': 'new.ziti'");
        expose("web", "'on': '#web', 'ssh': 'root'");

        for (String[] names : new String[][] {{"old", "new"}, {"web", "front"}}) {
            (inConsole
                            ? WORLD.patch("services/" + id("services", names[0]), "{\"name\": \"" + names[1] + "\"}")
                            : post(
                                    "network/apply",
                                    "{'rename': '" + names[1] + "', "
                                            + request(names[0], "").substring(1)))
                    .ok();
        }

        assertThat(config("new.intercept")).contains("['new.ziti']");
        assertThat(exported("new")).isEqualTo("{'on':['db1'],'ssh':'root','allow':['alice'],'name':['old.ziti']}");
        assertThat(config("front.intercept")).contains("['*.front.ziti']");
        assertThat(exported("front")).isEqualTo("{'on':['#web'],'ssh':'root','allow':['alice']}");
        assertThat(WORLD.patch("services/" + id("services", "new"), "{\"name\": \"my db\"}")
                        .text())
                .contains("is part of its address");
    }

    @Test
    void itWarnsOfARouterAndOfOneNameOnTwoMachines() {
        assertThat(warnings(expose("edge", "'on': 'r1', 'ssh': 'root'")))
                .singleElement()
                .asString()
                .startsWith("'r1' is a router, which cannot host SSH");
        expose("web", "'on': '#web', 'ssh': 'root'");

        assertThat(warnings(expose("same", "'on': 'web2', 'ssh': 'root'"))).noneMatch(text -> text.contains("both"));
        assertThat(warnings(expose("other", "'on': 'db1', 'ssh': 'deploy', 'name': 'web2.ziti'")))
                .contains("'other' and 'web' both offer web2.ziti, on different machines: change a name");
    }

    @Test
    void itNamesTheCommandForTheOwnerOfEachNamedHost() {
        assertThat(warnings(expose("web", "'on': '#web', 'ssh': 'root'"))).isEmpty();
        assertThat(warnings(expose("db1", "'on': 'db1', 'ssh': 'root'")))
                .containsExactly(
                        "'db1' does not allow the Unix user root yet: its owner must run 'ziti-pekko up --service --allow-ssh root' there");
    }
}
