package io.zitipekko.api.management.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.api.entity.Words;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.management.ManagementWorld;
import io.zitipekko.bodies.destination.Target;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Network files at the REST API. The JSON here has single quotes. */
class NetworkApiTest {
    private static final List<String> ATTRIBUTES = List.of("a", "b", "c");
    private static ManagementWorld world;

    @BeforeAll
    static void start() {
        world = new ManagementWorld();
        apply(
                "{'edgeRouters': {'r1': {'isTunnelerEnabled': true}, 'plain': {}}, 'identities': {'db1': {}, 'alice': {'roleAttributes': 'staff'}, 'bob': {}}}",
                "");
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    @Test
    void theHealthCheckStaysOffThroughAChangeAndAnExport() {
        apply("{'expose': {'printer': {'on': 'db1', 'to': '9100', 'healthCheck': false}}}", "");
        apply("{'expose': {'printer': {'allow': 'bob'}}}", ", 'merge': true");

        assertThat(config("printer.host").path("portChecks")).isEqualTo(json("[]"));
        assertThat(world.get("network").data().at("/expose/printer/healthCheck").asBoolean(true))
                .isFalse();

        apply("{'expose': {'printer': {'healthCheck': true}}}", ", 'merge': true");

        assertThat(config("printer.host").has("portChecks")).isFalse();
        assertThat(world.get("network").data().at("/expose/printer").has("healthCheck"))
                .isFalse();
        apply("{}", ", 'unexpose': ['printer']");
    }

    @Test
    void exposeMakesOrdinaryEntitiesAndUnexposeLeavesTheNetworkAsItWas() {
        JsonNode before = world.get("network").data();

        JsonNode made = apply("{'expose': {'db': {'on': 'db1', 'to': '127.0.0.1:5432', 'allow': '#staff'}}}", "");

        assertThat(pairs(made, "gains")).containsExactlyInAnyOrder("alice Dial db", "db1 Bind db");
        assertThat(config("db.host")).isEqualTo(json("{'protocol': 'tcp', 'address': '127.0.0.1', 'port': 5432}"));
        assertThat(config("db.intercept"))
                .isEqualTo(
                        json(
                                "{'protocols': ['tcp'], 'addresses': ['db.ziti'], 'portRanges': [{'low': 5432, 'high': 5432}]}"));

        JsonNode changed = apply("{'expose': {'db': {'allow': 'bob'}}}", ", 'merge': true");

        assertThat(pairs(changed, "gains")).containsExactly("bob Dial db");
        assertThat(pairs(changed, "loses")).containsExactly("alice Dial db");
        assertThat(world.get("network").data().at("/expose/db"))
                .isEqualTo(json("{'on': ['db1'], 'to': '127.0.0.1:5432', 'allow': ['bob']}"));

        apply("{}", ", 'unexpose': ['db']");

        assertThat(world.get("network").data()).isEqualTo(before);
    }

    @Test
    void aServiceWithoutATargetHasNoHostConfigUntilItGetsOne() {
        JsonNode made = apply("{'expose': {'shop': {'on': 'db1', 'allow': 'bob'}}}", "");

        assertThat(made.at("/exposed/application").asBoolean()).isTrue();
        assertThat(made.path("warnings")).isEmpty();
        assertThat(world.filtered("configs", "name=\"shop.host\"").data()).isEmpty();
        assertThat(config("shop.intercept").at("/portRanges/0/low").asInt()).isEqualTo(80);
        assertExportsChangeNothing();

        apply("{'expose': {'shop': {'port': 8080, 'allow': ['alice'], 'web': true}}}", ", 'merge': true, 'add': true");

        assertThat(world.get("network").data().at("/expose/shop"))
                .isEqualTo(json("{'on': ['db1'], 'allow': ['alice', 'bob'], 'port': 8080, 'web': true}"));
        assertExportsChangeNothing();

        JsonNode targeted = apply("{'expose': {'shop': {'to': 9000}}}", ", 'merge': true");

        assertThat(targeted.at("/exposed/application").asBoolean()).isFalse();
        assertThat(config("shop.host").path("port").asInt()).isEqualTo(9000);

        JsonNode cleared = apply("{'expose': {'shop': {'to': null}}}", ", 'merge': true");

        assertThat(cleared.path("warnings").toString()).contains("tunnelers stop hosting 'shop'");
        assertThat(world.filtered("configs", "name=\"shop.host\"").data()).isEmpty();
        assertThat(problems("{'expose': {'shop': {'on': 'db1', 'except': '10.0.0.5'}}}", ""))
                .singleElement()
                .asString()
                .contains("needs a target");
        apply("{}", ", 'unexpose': ['shop']");
    }

    @Test
    void theKeyVerifiedAddsAndRemovesAConfig() {
        apply("{'expose': {'vault': {'on': 'db1', 'to': 8200, 'verified': true}}}", "");

        assertThat(world.filtered("configs", "name=\"vault.verified\"")
                        .data()
                        .at("/0/configTypeId")
                        .asText())
                .isEqualTo("verified.v1");
        assertThat(world.get("network").data().at("/expose/vault/verified").asBoolean())
                .isTrue();
        assertExportsChangeNothing();

        apply("{'expose': {'vault': {'verified': false}}}", ", 'merge': true");

        assertThat(world.filtered("configs", "name=\"vault.verified\"").data()).isEmpty();
        assertThat(world.get("network").data().at("/expose/vault/verified")).isEqualTo(json("false"));
        assertExportsChangeNothing();

        apply("{'expose': {'vault': {'verified': 'auto'}}}", ", 'merge': true");

        assertThat(world.get("network").data().at("/expose/vault"))
                .isEqualTo(json("{'on': ['db1'], 'to': '127.0.0.1:8200'}"));
        apply("{}", ", 'unexpose': ['vault']");
    }

    @Test
    void requestPoliciesComeFromTheShortFormOrTheirOwnSection() {
        String shortForm = "{'on': ['db1'], 'to': '127.0.0.1:22', 'requesters': ['#staff'], 'approvers': ['bob']}";
        JsonNode made = apply("{'expose': {'ssh': " + shortForm + "}}", "");

        assertThat(pairs(made, "gains")).containsExactly("db1 Bind ssh");
        assertThat(world.get("request-policies").data().findValuesAsText("maxDuration"))
                .containsExactly("8h");
        assertThat(world.get("network").data().at("/expose/ssh")).isEqualTo(json(shortForm));

        apply("{'expose': {'ssh': {'maxDuration': '36h'}}}", ", 'merge': true");
        apply("{'requestPolicies': {'any': {'serviceRoles': '#all', 'requesterRoles': 'alice'}}}", "");
        assertThat(world.get("network").data().at("/expose/ssh/maxDuration")).isEqualTo(json("'1d12h'"));
        assertThat(world.get("network").data().path("requestPolicies"))
                .isEqualTo(json("{'any': {'serviceRoles': ['#all'], 'requesterRoles': ['alice']}}"));
        assertThat(world.get("network?format=openziti").data().has("requestPolicies"))
                .isFalse();
        assertExportsChangeNothing();
        for (String wrong : List.of("soon", "0", "91d")) {
            assertThat(problems("{'expose': {'ssh': {'maxDuration': '" + wrong + "'}}}", ", 'merge': true"))
                    .singleElement()
                    .asString()
                    .contains("maxDuration", "expected");
        }

        apply("{'expose': {'ssh': {'requesters': [], 'approvers': [], 'maxDuration': ''}}}", ", 'merge': true");
        JsonNode left = world.get("request-policies").data();
        assertThat(left.valueStream().map(policy -> policy.path("name").asText()))
                .containsExactly("any");
        world.delete("request-policies/" + left.at("/0/id").asText()).ok();
        apply("{}", ", 'unexpose': ['ssh']");
    }

    @Test
    void aRouterHostsASubnetWithAllPorts() {
        apply("{'expose': {'lan': {'on': 'r1', 'to': '10.0.0.0/24', 'allow': 'alice'}}}", "");

        assertThat(config("lan.host"))
                .isEqualTo(
                        json(
                                "{'forwardProtocol': true, 'allowedProtocols': ['tcp', 'udp'], 'forwardAddress': true,"
                                        + " 'allowedAddresses': ['10.0.0.0/24'], 'forwardPort': true, 'allowedPortRanges': [{'low': 1, 'high': 65535}]}"));
        assertThat(config("lan.intercept").path("addresses")).isEqualTo(json("['10.0.0.0/24']"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "udp:10.0.0.2:53",
                "tcp+udp:nas.lan:80,8000-8100",
                "[::1]:80",
                "fd00::/64",
                "tcp:10.0.0.0/8",
                "10.0.0.0/8:22",
                "*.corp.example:443"
            })
    void aTargetIsReadBackFromItsConfig(String text) {
        assertThat(Target.of(Target.parse(text).hostConfig())).hasToString(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "db.lan",
                "0",
                "65536",
                "90-80",
                "10.0.0.5/24",
                "10.0.0.0/33",
                "10.0.0.256:80",
                "010.0.0.1:80",
                "::1:80",
                "http://web:80",
                "sctp:a:1"
            })
    void aWrongTargetIsRefused(String text) {
        assertThatThrownBy(() -> Target.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void exposeOverwritesNothingThatOthersMade() {
        apply(
                "{'services': {'taken': {}}, 'expose': {'web': {'on': 'db1', 'to': 80, 'allow': ['#staff', '#night']}}}",
                "");
        String policy = world.filtered("service-policies", "name=\"web.dial\"")
                .data()
                .path(0)
                .path("id")
                .asText();
        world.patch("service-policies/" + policy, "{\"semantic\": \"AllOf\"}").ok();

        assertThat(problems("{'expose': {'web': {'to': 81}}}", ", 'merge': true"))
                .singleElement()
                .asString()
                .contains("changed by other commands");
        assertThat(problems("{'expose': {'taken': {'on': 'db1', 'to': 81}}}", "")
                        .get(0))
                .contains("was not made by expose");
        assertThat(problems("{}", ", 'unexpose': ['taken']"))
                .singleElement()
                .asString()
                .contains("was not made by expose");
        assertThat(world.get("network")
                        .data()
                        .at("/servicePolicies/web.dial/semantic")
                        .asText())
                .isEqualTo("AllOf");
    }

    @Test
    void unexposeLeavesCopiesAndOtherEntitiesThatHaveItsTag() {
        apply("{'expose': {'mail': {'on': 'db1', 'to': 25}}}", "");
        String tags = "'tags': {'exposedService': 'mail'}}";
        String copy = world.post(
                        "services",
                        json("{'name': 'mail-copy', 'encryptionRequired': true, " + tags)
                                .toString())
                .id();
        String server = world.post(
                        "identities",
                        json("{'name': 'mail', 'type': 'Default', 'isAdmin': false, " + tags)
                                .toString())
                .id();

        assertThat(apply("{}", ", 'unexpose': ['mail']").at("/counts/delete").asInt())
                .as("the service, two configs and four policies")
                .isEqualTo(7);

        world.get("services/" + copy).ok();
        world.get("identities/" + server).ok();
    }

    @Test
    void aChangeThatTakesAnAddressFromClientsGetsAWarning() {
        Function<String, String> warnings = keys -> apply("{'expose': {'shop': {'on': 'db1', " + keys + "}}}", "")
                .path("warnings")
                .toString();

        assertThat(warnings.apply("'to': '8000'")).doesNotContain("that clients use");
        assertThat(warnings.apply("'to': '8009'"))
                .contains("the address that clients use changes from shop.ziti (port 8000) to shop.ziti (port 8009):"
                        + " to keep their port, set 'port' to 8000");
        assertThat(warnings.apply("'to': '9000', 'port': 8009")).doesNotContain("that clients use");
        assertThat(warnings.apply("'to': '8000-8100'")).doesNotContain("that clients use");
        assertThat(warnings.apply("'to': '8000-8100', 'name': 'store.ziti'"))
                .contains("from shop.ziti (port 8000-8100) to store.ziti (port 8000-8100)");
        apply("{}", ", 'unexpose': ['shop']");
    }

    @Test
    void twoSitesWithOneSubnetGetAdviceThatExposeAccepts() {
        apply("{'expose': {'north': {'on': 'db1', 'to': '10.50.0.0/24'}}}", "");

        assertThat(apply("{'expose': {'south': {'on': 'db1', 'to': '10.50.0.0/24'}}}", "")
                        .path("warnings")
                        .toString())
                .containsOnlyOnce("both use 10.50.0.0/24, so")
                .contains("cannot map a subnet", "each by itself")
                .doesNotContain("change the name");
        assertThat(apply("{'expose': {'south': {'on': 'db1', 'to': '10.50.0.7:445'}}}", "")
                        .path("warnings")
                        .toString())
                .doesNotContain("both use");
        apply("{}", ", 'unexpose': ['north', 'south']");
    }

    @Test
    void twoServicesWithOneNameAndPortGetAWarning() {
        apply("{'expose': {'wiki': {'on': 'db1', 'to': '8000-8100'}}}", "");
        String second = "{'expose': {'blog': {'on': 'db1', 'name': 'Wiki.ziti', 'to': '%s'}}}";

        assertThat(apply(second.formatted("8080"), "").path("warnings").toString())
                .contains("'wiki' and 'blog' both use tcp:wiki.ziti:8080");
        for (String apart : List.of("8101", "udp:8080")) {
            assertThat(apply(second.formatted(apart), "").path("warnings").toString())
                    .doesNotContain("both use");
        }
        apply("{}", ", 'unexpose': ['wiki', 'blog']");
    }

    @Test
    void aValueThatIsProbablyMisreadGetsAWarning() {
        String file = "{'identities': {'eva': {'roleAttributes': ['“staff”', 'staff - ops'], 'authPolicy': null}},"
                + " 'expose': {'lab': {'on': 'db1', 'to': '8000', 'posture': null}}}";

        assertThat(apply(file, "").path("warnings").toString())
                .contains("U+201C", "'staff - ops' is one entry", "'authPolicy' is empty", "'posture' is empty");
        apply("{}", ", 'unexpose': ['lab']");
    }

    @Test
    void httpsUnderTheDefaultNameGetsAWarning() {
        String file = "{'expose': {'k8s': {'on': 'db1', 'to': %s}}}";

        assertThat(apply(file.formatted("6443"), "").toString()).contains("need k8s.ziti in the server's certificate");
        for (String fine : List.of("6443, 'name': 'kubernetes.default'", "5432", "'10.0.0.0/24:443'")) {
            assertThat(apply(file.formatted(fine), "").toString()).doesNotContain("certificate");
        }
        apply("{}", ", 'unexpose': ['k8s']");
    }

    @Test
    void anExportHasNoEphemeralIdentities() {
        apply("{'identities': {'runner': {'tags': {'ziti-pekko-ephemeral': '1h'}}}}", "");

        assertThat(world.get("network").data().path("identities").fieldNames())
                .toIterable()
                .contains("alice")
                .doesNotContain("runner");
    }

    @Test
    void aFileCannotChangeBuiltInEntities() {
        assertThat(problems("{'configTypes': {'host.v1': {'schema': {'type': 'object'}}}}", ""))
                .singleElement()
                .asString()
                .contains("cannot be changed");
    }

    @Test
    void allMistakesAreReportedAtOnceAndNothingChanges() {
        long index = world.model.view().index();

        List<String> problems = problems("""
                {'identities': {'good': {}, 'typo': {'roles': []}, 'dear': {'defaultHostingCost': 70000}},
                 'configs': {'c': {'configType': 'host.v1', 'data': {'port': 1}}},
                 'expose': {'one': {'on': 'plain', 'to': 1, 'allow': ['staff', 'typo']}, 'two': {'on': 'db1', 'to': 'db.lan'}},
                 'tests': ['alice can dial one', 'carol may dial two']}""", "");

        assertThat(problems)
                .satisfiesExactlyInAnyOrder(
                        each -> assertThat(each).startsWith("/identities/typo/roles unknown key"),
                        each -> assertThat(each).startsWith("/identities/dear/defaultHostingCost"),
                        each -> assertThat(each).startsWith("/configs/c").contains("config data"),
                        each -> assertThat(each).startsWith("/expose/one/on router 'plain' has no tunneler"),
                        each -> assertThat(each).startsWith("/expose/one/allow").contains("write '#staff'"),
                        each -> assertThat(each).startsWith("/expose/two/to").contains("has no port"),
                        each -> assertThat(each).startsWith("/tests/0").contains("WHO may [not]"),
                        each -> assertThat(each).startsWith("/tests/1 no identity is named 'carol'"));
        assertThat(world.model.view().index()).isEqualTo(index);
    }

    @Test
    void aFailingTestStopsApplyEvenIfNobodyHasTheAttributeYet() {
        List<String> problems = problems("""
                {'expose': {'wiki': {'on': 'db1', 'to': 80, 'allow': '#all'}, 'far': {'on': 'db1', 'to': 80, 'allow': 'bob', 'via': []}},
                 'tests': ['alice may dial wiki', '#guests may not dial wiki', 'alice may bind wiki', 'bob may dial far']}""", "");

        assertThat(problems)
                .satisfiesExactlyInAnyOrder(
                        each -> assertThat(each).startsWith("/tests/1").contains("a new identity with #guests"),
                        each -> assertThat(each).startsWith("/tests/2").contains("no Bind policy"),
                        each -> assertThat(each).startsWith("/tests/3").contains("no router in common"));
        assertThat(world.model.view().find(Services.TYPE, Services.BY_NAME, "wiki"))
                .isEmpty();
    }

    @Test
    void pruneDeletesOnlyWhatThisFileCreated() {
        apply("{'name': 'other', 'identities': {'theirs': {}}}", "");
        apply("{'name': 'mine', 'identities': {'old': {'externalId': 'x'}, 'theirs': {}, 'bob': {}}}", "");

        assertThat(apply("{'name': 'mine'}", "").path("changes")).isEmpty();
        assertThat(problems("{}", ", 'prune': true")).singleElement().asString().contains("name: office");
        assertThat(problems(
                        "{'name': 'mine', 'edgeRouterPolicies': {'p': {'identityRoles': 'old'}}}", ", 'prune': true"))
                .singleElement()
                .asString()
                .contains("would be deleted");
        JsonNode pruned = apply("{'name': 'mine', 'identities': {'renamed': {'externalId': 'x'}}}", ", 'prune': true");

        assertThat(pruned.path("changes")
                        .valueStream()
                        .map(change -> change.path("action").asText() + " "
                                + change.path("name").asText()))
                .containsExactly("delete old", "create renamed");
    }

    @Test
    void onlyAdministratorsApplyAndReadersPlan() {
        String reader = world.token("reader");
        String keeper = world.token("keeper");
        String network = "/edge/management/v1/network";

        world.send("GET", network, "", reader).ok();
        world.send("POST", network + "/plan", "{}", reader).ok();
        world.send("POST", network + "/apply", "{}", reader).refused(401, "UNAUTHORIZED");
        world.send("GET", network, "", keeper).refused(401, "UNAUTHORIZED");
        world.send("POST", network + "/plan", "{}", keeper).refused(401, "UNAUTHORIZED");
    }

    @Test
    void everyKindSurvivesBothExportsWithoutIdsOrTokens() {
        ObjectNode file = (ObjectNode) json("""
                {'authPolicies': {'sso': {'primary': {'extJwt': {'allowed': true, 'allowedSigners': ['idp']}}, 'secondary': {'requireExtJwtSigner': 'idp'}}},
                 'externalJwtSigners': {'idp': {'issuer': 'i', 'audience': 'a', 'jwksEndpoint': 'https://idp.example.net/keys', 'enrollAuthPolicy': 'sso'}},
                 'configTypes': {'own.v1': {'schema': {'type': 'object'}}},
                 'configs': {'own': {'configType': 'own.v1', 'data': {'ratio': 0.5, 'none': null}}},
                 'services': {'svc': {'configs': ['own'], 'encryptionRequired': false, 'maxIdleTimeMillis': 5, 'tags': {'n': 1}}},
                 'postureChecks': {'linux': {'typeId': 'OS', 'operatingSystems': [{'type': 'Linux'}]}, 'totp': {'typeId': 'MFA', 'promptOnWake': true},
                   'agent': {'typeId': 'PROCESS', 'process': {'osType': 'Linux', 'path': '/a'}}},
                 'identities': {'#odd': {'authPolicy': 'sso', 'serviceHostingCosts': {'svc': 7}, 'appData': {'k': 'v'}}},
                 'servicePolicies': {'odd': {'type': 'Dial', 'identityRoles': ['@#odd'], 'serviceRoles': ['svc'], 'postureCheckRoles': ['linux']}}}""");
        file.putObject("certificateAuthorities")
                .putObject("corp")
                .put(
                        "certPem",
                        Pem.write(List.of(CertificateAuthority.selfSignedRoot(
                                        CertificateSubject.commonName("corp"),
                                        KeyPairs.p256(),
                                        "test",
                                        Duration.ofDays(1))
                                .certificate())));
        world.post(
                        "identities",
                        "{\"name\": \"invited\", \"type\": \"Default\", \"isAdmin\": false, \"enrollment\": {\"ott\": true}}")
                .id();
        send("apply", Json.object().set("file", file)).ok();

        JsonNode exported = world.get("network").data();

        file.properties()
                .forEach(section -> section.getValue()
                        .properties()
                        .forEach(entity -> assertThat(
                                        exported.path(section.getKey()).path(entity.getKey()))
                                .isEqualTo(entity.getValue())));
        assertThat(exported.toString()).doesNotContainPattern("\\bc[0-9a-z]{24}\\b|eyJ");
        assertExportsChangeNothing();
    }

    @Test
    void anExportOfOpenZitiResetsNothingThatItLeavesOut() {
        apply(
                "{'postureChecks': {'code': {'typeId': 'MFA'}}, 'edgeRouters': {'dear': {'cost': 9}},"
                        + " 'servicePolicies': {'checked': {'type': 'Dial', 'postureCheckRoles': 'code'}}}",
                "");

        JsonNode report = apply("""
                {'edgeRouters': [{'name': 'dear', 'hostname': '', 'roleAttributes': []}],
                 'servicePolicies': [{'name': 'checked', 'type': 'Dial', 'postureCheckRoles': []}],
                 'edgeRouterPolicies': [{'name': 'edge-router-x-system', 'identityRoles': ['@r1'], 'edgeRouterRoles': ['@r1']}]}""", "");

        assertThat(report.path("changes")).isEmpty();
    }

    /** Each round applies a random network over the last one. */
    @Test
    void gainsAndLossesEqualWhatTheControllerThenAllowsAndExportsChangeNothing() {
        Random random = new Random(32);
        int changedPairs = 0;
        for (int round = 0; round < 12; round++) {
            ObjectNode request =
                    Json.object().put("prune", true).put("all", true).set("file", randomFile(random));
            Set<String> before = allowed();

            JsonNode plan = send("plan", request).data();
            send("apply", request).ok();

            Set<String> after = allowed();
            assertThat(pairs(plan, "gains")).isEqualTo(without(after, before));
            assertThat(pairs(plan, "loses")).isEqualTo(without(before, after));
            assertThat(send("plan", request).data().path("changes")).isEmpty();
            assertExportsChangeNothing();
            changedPairs +=
                    without(after, before).size() + without(before, after).size();
        }
        apply("{'name': 'random'}", ", 'prune': true");
        assertThat(changedPairs).isGreaterThan(100);
    }

    private static ObjectNode randomFile(Random random) {
        ObjectNode file = Json.object().put("name", "random");
        List<String> identities = members(file, "identities", "i", 6, random);
        List<String> services = members(file, "services", "s", 6, random);
        List<String> routers = members(file, "edgeRouters", "e", 3, random);
        for (int i = 0; i < 8; i++) {
            ObjectNode policy = policy(file, "servicePolicies", "p" + i, random)
                    .put("type", random.nextBoolean() ? "Dial" : "Bind");
            policy.set("identityRoles", roles(identities, random));
            policy.set("serviceRoles", roles(services, random));
        }
        for (int i = 0; i < 2; i++) {
            policy(file, "edgeRouterPolicies", "p" + i, random)
                    .<ObjectNode>set("identityRoles", roles(identities, random))
                    .set("edgeRouterRoles", roles(routers, random));
            policy(file, "serviceEdgeRouterPolicies", "p" + i, random)
                    .<ObjectNode>set("serviceRoles", roles(services, random))
                    .set("edgeRouterRoles", roles(routers, random));
        }
        for (String name : some(List.of("x1", "x2"), random)) {
            ObjectNode exposed =
                    file.withObjectProperty("expose").putObject(name).put("to", 1 + random.nextInt(3));
            exposed.set("on", roles(identities, random));
            exposed.set("allow", roles(identities, random));
            exposed.set("via", roles(routers, random));
        }
        return file;
    }

    private static List<String> members(ObjectNode file, String section, String prefix, int most, Random random) {
        List<String> names =
                some(IntStream.range(0, most).mapToObj(i -> prefix + i).toList(), random);
        for (String name : names) {
            ObjectNode entity = file.withObjectProperty(section)
                    .putObject(name)
                    .set("roleAttributes", Json.tree(some(ATTRIBUTES, random)));
            if (section.equals("edgeRouters")) {
                entity.put("isTunnelerEnabled", random.nextBoolean()).put("disabled", random.nextInt(5) == 0);
            }
        }
        return names;
    }

    private static ObjectNode policy(ObjectNode file, String section, String name, Random random) {
        return file.withObjectProperty(section)
                .putObject(name)
                .put("semantic", random.nextBoolean() ? "AnyOf" : "AllOf");
    }

    private static JsonNode roles(List<String> names, Random random) {
        return Json.tree(
                random.nextInt(5) == 0
                        ? List.of("#all")
                        : Stream.concat(
                                        some(ATTRIBUTES, random).stream().map(attribute -> "#" + attribute),
                                        some(some(names, random), random).stream())
                                .toList());
    }

    private static List<String> some(List<String> all, Random random) {
        return all.stream().filter(_ -> random.nextInt(5) < 3).toList();
    }

    /** By the checks of a dial. */
    private static Set<String> allowed() {
        ModelView view = world.model.view();
        Set<String> pairs = new HashSet<>();
        for (Identity identity : view.all(Identities.TYPE)) {
            for (Service service : view.all(Services.TYPE)) {
                // A router's tunneler uses only its own router, and passes no posture check.
                boolean tunneler = identity.type().equals(Identities.TYPE_ROUTER);
                boolean routed = view.all(EdgeRouters.TYPE).stream()
                        .filter(router -> !tunneler
                                || router.id().value().equals(identity.id().value()))
                        .anyMatch(router ->
                                !router.disabled() && view.policies().mayUse(identity.id(), service.id(), router.id()));
                Stream.of(PolicyType.DIAL, PolicyType.BIND)
                        .filter(type -> routed
                                && (tunneler
                                        ? view.policies().allowsUnchecked(identity.id(), service.id(), type)
                                        : view.policies().allows(identity.id(), service.id(), type)))
                        .forEach(type -> pairs.add(identity.name() + " " + Words.of(type) + " " + service.name()));
            }
        }
        return pairs;
    }

    private static Set<String> without(Set<String> these, Set<String> those) {
        return these.stream().filter(each -> !those.contains(each)).collect(Collectors.toSet());
    }

    private static Set<String> pairs(JsonNode report, String effect) {
        Set<String> pairs = new HashSet<>();
        for (JsonNode group : report.path("access").path(effect).path("groups")) {
            group.path("identities")
                    .forEach(identity -> group.path("services")
                            .forEach(service -> pairs.add(
                                    identity.asText() + " " + group.path("type").asText() + " " + service.asText())));
        }
        assertThat(pairs)
                .hasSize(report.path("access").path(effect).path("pairs").asInt());
        return pairs;
    }

    private static void assertExportsChangeNothing() {
        long index = world.model.view().index();
        for (String export : List.of("network", "network?format=openziti")) {
            JsonNode report = send(
                            "apply", Json.object().set("file", world.get(export).data()))
                    .data();
            assertThat(report.path("changes")).as(export).isEmpty();
        }
        assertThat(world.model.view().index()).isEqualTo(index);
    }

    private static JsonNode config(String name) {
        return world.filtered("configs", "name=\"" + name + "\"").data().path(0).path("data");
    }

    private static JsonNode apply(String file, String options) {
        return send("apply", json("{'file': " + file + options + "}")).data();
    }

    private static List<String> problems(String file, String options) {
        return send("apply", json("{'file': " + file + options + "}"))
                .refused(400, "COULD_NOT_VALIDATE")
                .json()
                .at("/error/cause/data/problems")
                .valueStream()
                .map(problem -> problem.path("pointer").asText() + " "
                        + problem.path("message").asText())
                .toList();
    }

    private static ManagementWorld.Answer send(String operation, JsonNode body) {
        return world.post("network/" + operation, body.toString());
    }

    private static JsonNode json(String text) {
        return Json.read(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
}
