package io.zitipekko.overlay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.router.datamodel.StreamedDataModel;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.pem.Pem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Enrollments that are open while the controller gets another key. */
@Tag("slow")
class NewControllerKeyIT {
    @TempDir
    Path folder;

    private LocalNetwork network;

    @BeforeEach
    void start() {
        NetworkHome home = new NetworkHome(folder, FreePorts.neighbors(2), 1);
        network = new LocalNetwork(home, Clock.systemUTC());
        home.prepare();
        network.startNewController("admin", "another-key");
        network.login("admin", "another-key");
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void signsTokensWithTheNewKeyEvenAfterAStop() throws IOException {
        String alice = identity("alice");
        String bob = identity("bob");
        String handedOut = token(alice);
        String ofNetwork = network.management().get("network-jwts").toString();

        replaceKey();
        LocalNetwork.awaitUntil("the token is signed anew", () -> !token(alice).equals(handedOut));

        assertThatThrownBy(() -> Enrollment.withOneTimeToken(handedOut)).hasMessageContaining("has new keys");
        assertThat(Enrollment.withOneTimeToken(token(alice)).cert()).isNotEmpty();
        assertThat(network.management().get("network-jwts").toString()).isNotEqualTo(ofNetwork);

        String second = token(bob);
        network.stopController();
        replaceKey();
        network.startController();
        network.login("admin", "another-key");
        LocalNetwork.awaitUntil("the token is signed anew", () -> !token(bob).equals(second));

        assertThat(Enrollment.withOneTimeToken(token(bob)).cert()).isNotEmpty();
    }

    @Test
    void routersForgetAWithdrawnKey() throws IOException {
        network.enrollRouter(0);
        network.startRouter(0);
        network.awaitMesh();
        String old = kid();
        StreamedDataModel model = network.router(0).running().model();
        assertThat(model.jwtKey(old)).isPresent();

        network.stopController();
        replaceKey();
        Files.delete(folder.resolve("controller").resolve("token-certificates.pem"));
        network.startController();

        LocalNetwork.awaitUntil(
                "the router has the new key", () -> model.jwtKey(kid()).isPresent());
        LocalNetwork.awaitUntil("the old key is gone", () -> model.jwtKey(old).isEmpty());
    }

    private String kid() {
        try {
            String chain = Files.readString(new PkiFolder(folder.resolve("pki")).chainFile("intermediate-ca", "ctrl1"));
            return Fingerprint.of(Pem.certificates(chain).get(0)).hex();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String identity(String name) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("name", name)
                .put("type", "Default")
                .put("isAdmin", false);
        body.putObject("enrollment").put("ott", true);
        return network.management().create("identities", body).path("id").asText();
    }

    private String token(String identity) {
        return network.management()
                .get("identities/" + identity)
                .path("enrollment")
                .path("ott")
                .path("jwt")
                .asText();
    }

    private void replaceKey() throws IOException {
        PkiFolder pki = new PkiFolder(folder.resolve("pki"));
        Files.delete(pki.keyFile("intermediate-ca", "ctrl1"));
        pki.replacing().createNode("intermediate-ca", "ctrl1", "ctrl1", List.of(), List.of(), Optional.empty());
    }
}
