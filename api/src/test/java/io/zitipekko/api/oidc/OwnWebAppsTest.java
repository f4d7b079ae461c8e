package io.zitipekko.api.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.settings.GatewaySettings;
import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.actors.model.type.web.WebDomain;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The links to web apps in the portal. Ann is in the group eng, and has no device. */
final class OwnWebAppsTest {
    private final SsoNetwork net = new SsoNetwork(new OidcWorld(Optional.of(new PublicName(
            HostPort.parse("net.example.com:443"),
            HostPort.parse("127.0.0.1:443"),
            new PublicName.Files("unused", "unused"),
            GatewaySettings.of(new WebDomain("net.example.com", 443, Set.of()))))));
    private final SsoNetwork.Provider company = net.add(net.settings().put("anyone", true));
    private String session = "";

    @BeforeEach
    void annOpensThePortal() {
        net.idp.logins.user = claims -> claims.subject("ann").claim("groups", List.of("eng"));
        session = AccessNetwork.data(net.openPortal(company.token(Purpose.PORTAL)))
                .path("token")
                .asText();
    }

    @AfterEach
    void stop() {
        net.close();
    }

    private void apply(String sections) {
        String file = "{'file': {'edgeRouters': {'r1': {}}, 'identities': {'db1': {}}, " + sections + "}}";
        AccessNetwork.succeeded(net.administer("POST", "network/apply", Samples.json(file.replace('\'', '"'))));
    }

    @Test
    void thePortalOffersNoWebAppToARevokedBrowser() {
        apply(
                "'configs': {'web': {'configType': 'web-gateway.v1', 'data': {'name': 'wiki', 'target': 'http://a:80'}}},"
                        + " 'services': {'wiki': {'configs': ['web']}},"
                        + " 'servicePolicies': {'wiki': {'type': 'Dial', 'identityRoles': 'group:eng', 'serviceRoles': 'wiki'}}");
        assertThat(urls()).containsExactly("https://wiki.net.example.com");
        AccessNetwork.succeeded(portal("POST", "apps/wiki/login"));
        assertThat(urls()).containsExactly("https://wiki.net.example.com");

        ModelView view = net.world.model.view();
        Identity browser = Subject.of(view, company.person("ann")).browserDevice(view);
        Devices.disable(browser, Instant.now(), null, view).forEach(net.world::change);
        company.approve("ann");
        session = AccessNetwork.data(net.openPortal(company.token(Purpose.PORTAL)))
                .path("token")
                .asText();

        assertThat(urls()).containsExactly("");
    }

    private List<String> urls() {
        return AccessNetwork.data(portal("GET", "services")).findValuesAsText("url");
    }

    private LoginClient.Answer portal(String method, String path) {
        return net.nobody.call(
                method,
                "/portal/data/" + path,
                "{}",
                "authorization",
                "Bearer " + session,
                "content-type",
                "application/json");
    }
}
