package io.zitipekko.api.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.provider.FakeProvider;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The recipe of docs/guides/revocation.md for a person of an SSO provider. The JSON here has single quotes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class StolenLaptopTest {
    private static final String CLIENT = "/edge/client/v1/";
    private static final String MANAGEMENT = "/edge/management/v1/";
    private static final Duration WAIT_OF_THE_RECIPE = Duration.ofMinutes(15);

    private OidcWorld world;
    private FakeProvider provider;
    private LoginClient nobody;
    private LoginClient root;

    private record Device(String id, LoginClient client) {
        boolean logsIn() {
            return client.call("POST", CLIENT + "authenticate?method=cert", "").status() == 200;
        }
    }

    @BeforeAll
    void start() throws Exception {
        world = new OidcWorld();
        provider = new FakeProvider();
        provider.keys.addEc("quick");
        nobody = new LoginClient(world.nobody(), world.port);
        root = new LoginClient(world.device("root"), world.port);
        Identity identity =
                world.model.view().get(Identities.TYPE, new IdentityId("root")).orElseThrow();
        world.change(new Change.Put<>(Identities.TYPE, identity.withAdmin(true), identity));
        manage(
                "POST",
                "sso-providers",
                "{'name':'company','issuer':'" + provider.issuer("company")
                        + "','clientId':'ziti','boundOnly':false,'allowsApps':true,'anyone':true,'adminGroup':'admins'}");
    }

    @AfterEach
    void setTheClockBack() {
        world.ahead = Duration.ZERO;
    }

    @AfterAll
    void stop() {
        provider.close();
        world.close();
    }

    private JsonNode manage(String method, String path, String body) {
        String session = root.call("POST", MANAGEMENT + "authenticate?method=cert", "")
                .json()
                .at("/data/token")
                .asText();
        Answer answer = root.call(
                method,
                MANAGEMENT + path,
                body.replace('\'', '"'),
                "zt-session",
                session,
                "content-type",
                "application/json");
        assertThat(answer.status()).as(answer.response().body()).isBetween(200, 201);
        return answer.json().path("data");
    }

    private JWTClaimsSet.Builder claims(String user) {
        return provider.claims("company", user, Instant.now().plus(world.ahead)).claim("groups", List.of("admins"));
    }

    private String idToken(String user) {
        return provider.sign(claims(user));
    }

    private Optional<Device> join(String idToken) {
        KeyPair keys = KeyPairs.p256();
        String csr = Csr.create(CertificateSubject.commonName("device"), AlternativeNames.NONE, keys)
                .pem();
        Answer answer = nobody.call(
                "POST",
                CLIENT + "enroll/token?name=laptop",
                Json.object().put("clientCsr", csr).toString(),
                "authorization",
                "Bearer " + idToken,
                "content-type",
                "application/json");
        if (answer.status() != 200) {
            return Optional.empty();
        }
        String chain = answer.json().at("/data/cert").asText();
        String fingerprint = Fingerprint.of(Pem.certificates(chain).get(0)).hex();
        IdentityId id = world.model
                .view()
                .find(Authenticators.TYPE, Authenticators.BY_FINGERPRINT, fingerprint)
                .orElseThrow()
                .identityId();
        return Optional.of(new Device(id.value(), new LoginClient(world.with(chain, keys), world.port)));
    }

    private String administratorsSession(String user) {
        String token = provider.sign(
                claims(user).claim("nonce", world.nonce(LoginNonce.Purpose.ADMINISTER, Optional.empty())));
        return nobody.call("POST", MANAGEMENT + "authenticate?method=ext-jwt", "", "authorization", "Bearer " + token)
                .json()
                .at("/data/token")
                .asText();
    }

    private boolean administers(String session) {
        return nobody.get(MANAGEMENT + "identities", "zt-session", session).status() == 200;
    }

    /** Each letter is a step: revoke the <b>p</b>erson, revoke the <b>d</b>evices, and <b>u</b>ndo the first. */
    @ParameterizedTest
    @ValueSource(strings = {"pdu", "dpu", "pud"})
    void theLaptopStaysOutAndItsOwnerComesBack(String steps) {
        String user = "owner-" + steps;
        String who = "{'who':'person:" + user + "@example.com'}";
        Device desktop = join(idToken(user)).orElseThrow();
        List<Device> thiefs =
                List.of(join(idToken(user)).orElseThrow(), join(idToken(user)).orElseThrow());
        String savedLogin = administratorsSession(user);
        assertThat(administers(savedLogin)).isTrue();
        String keptToken = "";

        for (char step : steps.toCharArray()) {
            if (step == 'p') {
                manage("POST", "people/revoke", who);
                keptToken = idToken(user);
                assertThat(join(keptToken)).as("the browser is still logged in").isEmpty();
            } else if (step == 'd') {
                thiefs.forEach(device -> manage("POST", "identities/" + device.id() + "/revoke", "{}"));
            } else {
                world.ahead = WAIT_OF_THE_RECIPE;
                manage("POST", "people/restore", who);
            }
        }

        assertThat(thiefs).noneMatch(Device::logsIn);
        assertThat(administers(savedLogin)).isFalse();
        assertThat(join(idToken(user))).as("before the approval").isEmpty();
        manage("POST", "people/approve", who);
        assertThat(join(keptToken)).isEmpty();
        assertThat(List.of(desktop, join(idToken(user)).orElseThrow())).allMatch(Device::logsIn);
        assertThat(administers(administratorsSession(user))).isTrue();
    }

    @Test
    void theReceiptOfAProvidersDeviceNamesItsOwner() {
        JsonNode receipt = manage(
                "POST", "identities/" + join(idToken("careless")).orElseThrow().id() + "/revoke", "{}");

        assertThat(receipt.path("person").asText()).isEqualTo("careless@example.com");
        assertThat(receipt.path("provider").asText()).isEqualTo("company");
    }

    @Test
    void anAdministratorsLoginIsNeitherListedNorCountedAsADevice() {
        Device laptop = join(idToken("chief")).orElseThrow();
        JsonNode groups = manage("GET", "groups", "");

        assertThat(administers(administratorsSession("chief"))).isTrue();

        assertThat(manage("GET", "people?filter=name%3D%22chief@example.com%22", "")
                        .at("/0/devices")
                        .findValuesAsText("id"))
                .containsExactly(laptop.id());
        assertThat(manage("GET", "groups", "")).isEqualTo(groups);
        assertThat(manage("POST", "people/revoke", "{'who':'chief@example.com'}")
                        .path("devices")
                        .asInt())
                .isOne();
    }
}
