package io.zitipekko.api.management;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.actors.model.entity.Controller.ApiAddress;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.id.ControllerId;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What clients and administrators learn of the other controllers. The tests ask the controller {@code controller}. */
class HaApiTest {
    private static final X509Certificate CERTIFICATE = CertificateAuthority.selfSignedRoot(
                    CertificateSubject.commonName("controller"), KeyPairs.p256(), "test", Duration.ofDays(1))
            .certificate();

    private final ManagementWorld world = new ManagementWorld();

    @AfterEach
    void stop() {
        world.close();
    }

    private void store(String id, boolean oidc) {
        Map<String, List<ApiAddress>> apis = new LinkedHashMap<>();
        for (String binding : oidc ? List.of("edge-client", "edge-oidc") : List.of("edge-client")) {
            apis.put(
                    binding,
                    List.of(
                            new ApiAddress("https://" + id + ":1280/" + binding, "v1"),
                            new ApiAddress("https://" + id + ".inside:1280/" + binding, "v1")));
        }
        Controller controller = new Controller(
                new ControllerId(id),
                Entity.Meta.created(Instant.EPOCH, Map.of()),
                "name of " + id,
                id + ":1290",
                "tls:" + id + ":1280",
                apis,
                List.of(new Controller.SigningCertificate(Fingerprint.of(CERTIFICATE), Pem.write(CERTIFICATE))),
                "v2.1.0",
                id.equals("controller"));
        world.model
                .propose(new Proposal(
                        List.of(new Change.Put<>(Controllers.TYPE, controller, null)), Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    private JsonNode forClients() {
        return world.send(
                        "GET",
                        "/edge/client/v1/controllers?limit=100&offset=0&sort=id%20asc",
                        "",
                        world.token("keeper"))
                .data();
    }

    private JsonNode capabilities() {
        return world.send("GET", "/version", "", "").data().get("capabilities");
    }

    @Test
    void administratorsSeeAllAddressesOfAllControllers() {
        store("controller", false);
        store("second", false);

        JsonNode all = world.get("controllers?sort=id%20asc").data();

        assertThat(all).hasSize(2);
        JsonNode second = all.get(1);
        assertThat(second.get("id").asText()).isEqualTo("second");
        assertThat(second.get("name").asText()).isEqualTo("name of second");
        assertThat(second.get("ctrlAddress").asText()).isEqualTo("tls:second:1280");
        assertThat(second.get("certPem").asText()).isEqualTo(Pem.write(CERTIFICATE));
        assertThat(second.get("isOnline").asBoolean()).isFalse();
        assertThat(second.get("lastJoinedAt")).as("never reached").isEqualTo(second.get("createdAt"));
        assertThat(Instant.parse(all.at("/0/lastJoinedAt").asText()))
                .as("start of the asked controller")
                .isAfter(Instant.EPOCH);
        assertThat(second.at("/apiAddresses/edge-client")).hasSize(2);
        assertThat(all.at("/0/isOnline").asBoolean()).isTrue();
        assertThat(all.at("/0/isPreferredLeader").asBoolean()).isTrue();
        assertThat(world.filtered("controllers", "ctrlAddress contains \"second\"")
                        .names())
                .containsExactly("name of second");
        assertThat(world.get("summary").data().get("controllers").asInt()).isEqualTo(2);
    }

    @Test
    void clientsLearnOfTheOthersWhenAllOfferOidc() {
        assertThat(capabilities()).isEmpty();
        store("controller", true);
        assertThat(capabilities()).as("one controller").isEmpty();
        store("second", true);

        JsonNode all = forClients();

        assertThat(all.findValuesAsText("id")).containsExactly("controller", "second");
        assertThat(all.at("/1/apiAddresses/edge-client")).hasSize(1);
        assertThat(all.at("/1/apiAddresses/edge-client/0/url").asText()).isEqualTo("https://second:1280/edge-client");
        assertThat(all.at("/1/apiAddresses/edge-oidc/0/version").asText()).isEqualTo("v1");
        assertThat(all.get(1).has("ctrlAddress")).isFalse();
        assertThat(capabilities().toString()).isEqualTo("[\"HA_CONTROLLER\"]");
    }

    @Test
    void clientsKeepOneControllerWhileAnotherOffersNoOidc() {
        store("controller", true);
        store("second", false);

        assertThat(forClients().findValuesAsText("id")).containsExactly("controller");
    }
}
