package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.AccessNetwork.data;
import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.WebSecret;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.ConfigTypeId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.ExposedParts;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.web.WebSecrets;
import io.zitipekko.api.client.json.ServiceJson;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.transport.ssh.SshNames;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No permission of the management API gives a shell, or the secret header of a web app. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ReservedAccessTest {
    private final SsoNetwork net = new SsoNetwork();

    @AfterAll
    void stop() {
        net.close();
    }

    private Answer manage(String method, String path, String body) {
        return net.administer(method, path, Samples.json(body.replace('\'', '"')));
    }

    private ModelView view() {
        return net.world.model.view();
    }

    private String session;

    @BeforeAll
    void start() {
        net.world.device("db1");
        net.world.device("other");
        LoginClient operator = new LoginClient(net.world.device("operator"), net.world.port);
        data(
                manage(
                        "PATCH",
                        "identities/operator",
                        "{'permissions': ['config', 'service', 'service-policy', 'identity', 'enrollment', 'posture-check', 'auth-policy', 'external-jwt-signer']}"));
        data(manage("PATCH", "identities/db1", "{'roleAttributes': ['hosts', 'trusted']}"));
        data(manage("PATCH", "identities/other", "{'roleAttributes': ['hosts']}"));
        session = data(operator.call("POST", "/edge/management/v1/authenticate?method=cert", ""))
                .path("token")
                .asText();
        data(manage(
                "POST",
                "network/apply",
                "{'file': {'postureChecks': {'totp': {'typeId': 'MFA'}}, 'authPolicies': {'strict': {}},"
                        + " 'identities': {'deployer': {'roleAttributes': ['engineering'], 'authPolicy': 'strict'}},"
                        + " 'expose': {'db1': {'on': '#trusted', 'ssh': 'deploy', 'allow': '#engineering',"
                        + " 'posture': 'totp', 'requesters': '#support', 'verified': true}}}}"));
        net.world.add(Services.TYPE, Samples.service("wiki"));
        net.world.add(Services.TYPE, Samples.service("plain"));
        net.world.add(
                ServicePolicies.TYPE,
                Samples.servicePolicy(
                        "wiki", PolicyType.BIND, Semantic.ALL_OF, List.of("#hosts", "#trusted"), List.of("@wiki")));
        net.world.add(
                WebSecrets.TYPE,
                new WebSecret(new ServiceId("wiki"), Samples.META, "wiki", Map.of("authorization", "secret")));
    }

    private String asOperator(String method, String path, String body) {
        return as(session, method, path, body);
    }

    private String as(String session, String method, String path, String body) {
        return refusal(net.nobody.call(
                method,
                "/edge/management/v1/" + path,
                body.replace('\'', '"'),
                "zt-session",
                session,
                "content-type",
                "application/json"));
    }

    private static String dialing(String service) {
        return "{'name': '" + UUID.randomUUID()
                + "', 'type': 'Dial', 'semantic': 'AnyOf', 'identityRoles': ['#later'], 'serviceRoles': ['" + service
                + "']}";
    }

    @Test
    void noPermissionGivesAShell() {
        String config = view().findAll(Configs.TYPE, Configs.BY_TYPE, SshNames.CONFIG_TYPE)
                .get(0)
                .id()
                .value();

        assertThat(List.of(
                        asOperator("PATCH", "configs/" + config, "{'data': {'user': 'root'}}"),
                        asOperator(
                                "POST",
                                "services",
                                "{'name': 'own', 'encryptionRequired': true, 'configs': ['" + config + "']}"),
                        asOperator("POST", "service-policies", dialing("#all")),
                        asOperator("PATCH", "identities/operator", "{'roleAttributes': ['engineering']}"),
                        asOperator(
                                "POST",
                                "identities",
                                "{'name': 'new', 'type': 'Default', 'isAdmin': false, 'roleAttributes': ['engineering']}"),
                        asOperator(
                                "POST",
                                "enrollments",
                                "{'method': 'ott', 'identityId': 'db1', 'expiresAt': '2100-01-01T00:00:00Z'}")))
                .allSatisfy(refusal -> assertThat(refusal).contains("ask an administrator"));
    }

    private <E extends Entity> String id(EntityType<E> type, EntityType.Key<E> byName, String name) {
        return view().find(type, byName, name).orElseThrow().id().value();
    }

    /** A grant needs the posture checks of the service's Dial policies, so a loss widens access too. */
    @Test
    void noPermissionTakesAConditionOffAShell() {
        String dial =
                "service-policies/" + id(ServicePolicies.TYPE, ServicePolicies.BY_NAME, "db1" + ExposedParts.DIAL);
        String service = "services/" + id(Services.TYPE, Services.BY_NAME, "db1");
        String check = "posture-checks/" + id(PostureChecks.TYPE, PostureChecks.BY_NAME, "totp");

        assertThat(List.of(
                        asOperator("DELETE", dial, ""),
                        asOperator("PATCH", dial, "{'serviceRoles': ['@plain']}"),
                        asOperator("PATCH", dial, "{'type': 'Bind', 'serviceRoles': ['@plain']}"),
                        asOperator(
                                "DELETE",
                                "service-policies/"
                                        + id(ServicePolicies.TYPE, ServicePolicies.BY_NAME, "db1" + ExposedParts.BIND),
                                ""),
                        asOperator("DELETE", "service-policies/wiki", ""),
                        asOperator("DELETE", check, ""),
                        asOperator(
                                "DELETE",
                                "configs/" + id(Configs.TYPE, Configs.BY_NAME, "db1" + ExposedParts.VERIFIED),
                                ""),
                        asOperator(
                                "DELETE", "configs/" + id(Configs.TYPE, Configs.BY_NAME, "db1" + ExposedParts.SSH), ""),
                        asOperator("PATCH", service, "{'configs': []}"),
                        asOperator("DELETE", service, ""),
                        asOperator("DELETE", "identities/db1", "")))
                .allSatisfy(refusal -> assertThat(refusal).contains("ask an administrator"));
    }

    @Test
    void noOtherRouteTakesAConditionOffAShell() {
        String authPolicy = "auth-policies/" + id(AuthPolicies.TYPE, AuthPolicies.BY_NAME, "strict");

        assertThat(List.of(
                        asOperator("POST", "network/apply", "{'file': {}, 'unexpose': ['db1']}"),
                        asOperator(
                                "DELETE",
                                "request-policies/"
                                        + id(
                                                RequestPolicies.TYPE,
                                                RequestPolicies.BY_NAME,
                                                "db1" + ExposedParts.REQUESTS),
                                ""),
                        asOperator("DELETE", authPolicy, ""),
                        asOperator("PATCH", authPolicy, "{'secondary': {'requireTotp': false}, 'name': 'lax'}"),
                        asOperator(
                                "DELETE",
                                "identities/" + id(Identities.TYPE, Identities.BY_NAME, "deployer") + "/mfa",
                                "")))
                .allSatisfy(refusal -> assertThat(refusal).isNotEmpty());
    }

    private static String override(String service, String config) {
        return "[{'serviceId': '" + service + "', 'configId': '" + config + "'}]";
    }

    /** An identity that has no such access yet would keep its override when it gets it. */
    @Test
    void noPermissionOverridesAConfigOfAShellOrOfASecretHeader() {
        net.world.device("later");
        net.world.add(
                Configs.TYPE,
                new Config(
                        new ConfigId("spare"),
                        Samples.META,
                        "spare",
                        new ConfigTypeId("NH5p4FpGR"),
                        Samples.json("{\"protocol\": \"tcp\", \"address\": \"10.0.0.1\", \"port\": 80}")));
        String path = "identities/later/service-configs";
        String ssh = id(Configs.TYPE, Configs.BY_NAME, "db1" + ExposedParts.SSH);
        String verified = id(Configs.TYPE, Configs.BY_NAME, "db1" + ExposedParts.VERIFIED);
        String shell = id(Services.TYPE, Services.BY_NAME, "db1");

        assertThat(List.of(
                        asOperator("POST", path, override("plain", ssh)),
                        asOperator("POST", path, override(shell, "spare")),
                        asOperator("POST", path, override("wiki", verified))))
                .allSatisfy(refusal -> assertThat(refusal).contains("ask an administrator"));
        assertThat(asOperator("POST", path, override("wiki", "spare"))).contains("secret header");
        assertThat(asOperator("POST", path, override("plain", "spare"))).isEmpty();

        data(manage("POST", path, override(shell, "spare")));

        assertThat(asOperator("PATCH", "configs/spare", "{'name': 'mine'}")).contains("ask an administrator");
        assertThat(asOperator("PATCH", "identities/later", "{'name': 'renamed'}"))
                .isEmpty();
    }

    @Test
    void anOverrideMakesNoSshServiceForAHost() {
        net.world.device("gateway");
        data(manage(
                "POST",
                "identities/gateway/service-configs",
                override("plain", id(Configs.TYPE, Configs.BY_NAME, "db1" + ExposedParts.SSH))));
        Identity host = view().get(Identities.TYPE, new IdentityId("gateway")).orElseThrow();
        // Its override would keep the config in use, and another test tries to delete that.
        data(manage("DELETE", "identities/gateway", "{}"));

        assertThat(ServiceJson.config(
                        view().get(Services.TYPE, new ServiceId("plain")).orElseThrow(), host, Set.of("all"), view()))
                .isEmpty();
    }

    @Test
    void noPermissionMakesARequesterOfAShell() {
        assertThat(asOperator("PATCH", "identities/operator", "{'roleAttributes': ['support']}"))
                .contains("ask an administrator", "the permission 'ssh-requester'");
    }

    @Test
    void aFurtherPermissionMakesRequestersButGivesNoShell() {
        LoginClient helpdesk = new LoginClient(net.world.device("helpdesk"), net.world.port);
        data(manage("PATCH", "identities/helpdesk", "{'permissions': ['identity', 'ssh-requester']}"));
        net.world.device("newcomer");
        String own = data(helpdesk.call("POST", "/edge/management/v1/authenticate?method=cert", ""))
                .path("token")
                .asText();

        assertThat(as(own, "PATCH", "identities/newcomer", "{'roleAttributes': ['support']}"))
                .isEmpty();
        assertThat(as(own, "PATCH", "identities/newcomer", "{'roleAttributes': ['engineering']}"))
                .contains("ask an administrator");
    }

    @Test
    void aRefusedOverrideOnAnSshHostNamesTheHostAsTheReason() {
        String override = override("plain", id(Configs.TYPE, Configs.BY_NAME, "db1" + ExposedParts.SSH));

        assertThat(asOperator("POST", "identities/db1/service-configs", override))
                .contains("do not cover the identity that this concerns, because it may host an SSH service");
    }

    @Test
    void thePermissionsStillWorkForOtherServices() {
        assertThat(asOperator("POST", "service-policies", dialing("@plain"))).isEmpty();
        assertThat(asOperator("POST", "service-policies", dialing("@wiki"))).isEmpty();
        assertThat(view().policies().policiesOf(new ServiceId("plain")))
                .isNotEmpty()
                .allSatisfy(id -> assertThat(asOperator("DELETE", "service-policies/" + id.value(), ""))
                        .isEmpty());
        assertThat(asOperator("POST", "identities", "{'name': 'usual', 'type': 'Default', 'isAdmin': false}"))
                .isEmpty();
    }

    @Test
    void noPermissionMakesAnotherHostOfASecretHeader() {
        assertThat(asOperator("PATCH", "identities/other", "{'roleAttributes': ['hosts', 'trusted']}"))
                .contains("ask an administrator");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'identityRoles': ['#hosts']}",
                "{'semantic': 'AnyOf'}",
                "{'identityRoles': ['#trusted']}",
                "{'identityRoles': ['#hosts', '#trusted', '@other']}"
            })
    void notEvenAnAdministratorWidensItsBindPolicyWithoutGivingTheSecretAgain(String change) {
        assertThat(refusal(manage("PATCH", "service-policies/wiki", change))).contains("secret header");
    }

    @Test
    void aBindPolicyMayNameAHostThatItSelectsAlready() {
        assertThat(refusal(
                        manage("PATCH", "service-policies/wiki", "{'identityRoles': ['#hosts', '#trusted', '@db1']}")))
                .isEmpty();
    }
}
