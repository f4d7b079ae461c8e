package io.zitipekko.command.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.management.ManagementException;
import io.zitipekko.overlay.Jvm;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.provider.NativeCryptography;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import java.util.zip.GZIPOutputStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three controllers and a router as processes with real certificates. The leader is killed while changes are made. */
@Timeout(value = 8, unit = TimeUnit.MINUTES)
@Tag("long")
final class KilledLeaderIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String USER = "admin";
    private static final String PASSWORD = "killed-leader";
    private static final String SERVICE = "echo";
    private static final int CONTROLLERS = 3;
    private static final int CHANGES = 20;
    private static final long EXCHANGED = 1 << 20;

    /** Holds the nodes' logs. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private NetworkHome home;
    private ClusteredNetwork network;
    private ActorSystem<Void> applications;
    private ZitiIdentityFile client;

    private final List<String> acknowledged = new ArrayList<>();
    private int attempts;

    @BeforeEach
    void start() {
        NativeCryptography.install();
        int port = FreePorts.neighbors(NetworkHome.ports(CONTROLLERS, 1));
        home = new NetworkHome(folder.resolve("network"), port, 1, port, CONTROLLERS);
        home.prepare();
        LocalNetwork api = new LocalNetwork(home);
        network = new ClusteredNetwork(api, Jvm.program());
        network.startNew(USER, PASSWORD);
        api.login(USER, PASSWORD);
        api.enrollRouter(0);
        network.runRouter(0);
        api.createService(SERVICE, true, SERVICE);
        api.createPolicy("service-policies", "dial", "Dial", List.of("#clients"), List.of("#all"));
        api.createPolicy("service-policies", "bind", "Bind", List.of("#hosts"), List.of("#all"));
        api.createPolicy("edge-router-policies", "all", "", List.of("#all"), List.of("#all"));
        api.createPolicy("service-edge-router-policies", "all", "", List.of("#all"), List.of("#all"));
        client = withAllControllers(api.enrollIdentity("client", "clients"));
        ZitiIdentityFile host = withAllControllers(api.enrollIdentity("host", "hosts"));
        network.awaitMesh();
        applications = ActorSystem.create(
                Behaviors.empty(),
                "applications",
                ConfigFactory.load(ConfigFactory.parseResourcesAnySyntax("ziti-router-node")));
        VerifiedExchange.host(applications, host, SERVICE, PATIENCE);
    }

    @AfterEach
    void stop() {
        if (applications != null) {
            applications.terminate();
            applications.getWhenTerminated().toCompletableFuture().join();
        }
        if (network != null) {
            network.close();
        }
    }

    private ZitiIdentityFile withAllControllers(ZitiIdentityFile file) {
        return new ZitiIdentityFile(
                IntStream.range(0, CONTROLLERS)
                        .mapToObj(i -> URI.create("https://" + home.apiAddress(i)))
                        .toList(),
                file.configTypes(),
                file.cert(),
                file.key(),
                file.ca());
    }

    private ManagementClient loggedIn(int controller) {
        try {
            String url = "https://" + home.apiAddress(controller);
            String ca = Files.readString(home.authorities());
            return new ManagementClient(url, ManagementClient.login(url, ca, USER, PASSWORD), ca);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates services at these controllers in turn, until some were acknowledged. */
    private void change(List<ManagementClient> controllers) {
        int enough = acknowledged.size() + CHANGES;
        await("changes are acknowledged")
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .until(() -> {
                    String name = "change-" + attempts++;
                    try {
                        controllers
                                .get(attempts % controllers.size())
                                .create(
                                        "services",
                                        new ObjectMapper()
                                                .createObjectNode()
                                                .put("name", name)
                                                .put("encryptionRequired", false));
                        acknowledged.add(name);
                    } catch (ManagementException notAcknowledged) {
                        // It may have happened or not.
                    }
                    return acknowledged.size() >= enough;
                });
    }

    private static JsonNode history(ManagementClient controller) {
        return controller.get("history?kind=change&limit=500");
    }

    private static List<String> services(ManagementClient controller) {
        JsonNode data = controller.list("services", "limit 500").path("data");
        return StreamSupport.stream(data.spliterator(), false)
                .map(service -> service.path("name").asText())
                .toList();
    }

    @Test
    void changesLogInsAndDialsGoOnWithoutTheLeaderAndItFollowsAfterItsRestart() {
        String leader = leader();
        int killed = IntStream.range(0, CONTROLLERS)
                .filter(i -> NetworkHome.controllerName(i).equals(leader))
                .findFirst()
                .orElseThrow();
        List<ManagementClient> others = IntStream.range(0, CONTROLLERS)
                .filter(i -> i != killed)
                .mapToObj(this::loggedIn)
                .toList();
        change(others);
        appliesEnrollsAndExplains(home.apiAddress((killed + 1) % CONTROLLERS), loggedIn((killed + 1) % CONTROLLERS));

        assertThat(history(others.get(0)).findValuesAsText("name")).containsAll(acknowledged);

        CompletableFuture<Void> kill =
                CompletableFuture.runAsync(() -> network.processes().kill(leader));
        change(others);
        kill.join();
        change(others);

        assertThat(leader()).isNotEqualTo(leader);
        await("the other controller has all changes")
                .atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(services(others.get(0)))
                        .containsAll(acknowledged)
                        .doesNotHaveDuplicates());
        await("a log-in and a dial succeed without the killed controller")
                .atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> VerifiedExchange.exchange(applications, client, SERVICE, EXCHANGED)
                                .bytes()
                        == EXCHANGED);

        JsonNode history = history(others.get(0));
        assertThat(history.path("controllers"))
                .hasSize(CONTROLLERS)
                .filteredOn(controller -> !controller.path("problem").asText().isEmpty())
                .extracting(controller -> controller.path("id").asText())
                .containsExactly(leader);
        assertThat(history.findValuesAsText("name"))
                .as("also the changes of the killed leader's time")
                .containsOnlyOnceElementsOf(acknowledged);
        assertThat(others.get(1).get("history?kind=connection&result=ok").findValuesAsText("name"))
                .contains("client", SERVICE);

        network.startController(killed);

        await("the killed controller has what it missed")
                .atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(services(loggedIn(killed))).containsAll(acknowledged));
        change(List.of(loggedIn(killed)));
        await("the others see it")
                .atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(others.get(0).fabric("GET", "cluster/list-members", null))
                        .hasSize(CONTROLLERS)
                        .allMatch(member -> member.path("connected").asBoolean()
                                && member.path("address").asText().startsWith("tls:localhost:")));
        await("the history still has each change once, and a gap for its crash")
                .atMost(PATIENCE)
                .untilAsserted(() -> {
                    JsonNode whole = history(others.get(0));
                    assertThat(whole.findValuesAsText("name")).containsOnlyOnceElementsOf(acknowledged);
                    assertThat(whole.findValuesAsText("cause")).contains("crashed");
                });
        await("the restarted controller leads again")
                .atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> {
                    if (!network.leader().equals(leader)) {
                        others.get(0)
                                .fabric(
                                        "POST",
                                        "cluster/transfer-leadership",
                                        new ObjectMapper().createObjectNode().put("newLeaderId", leader));
                    }
                    return network.leader().equals(leader);
                });
    }

    /** The restart of the killed leader later reads the compressed entry again. */
    private void appliesEnrollsAndExplains(String address, ManagementClient follower) {
        ObjectMapper json = new ObjectMapper();
        ObjectNode key = json.createObjectNode()
                .put("name", "ci")
                .put("maxUses", 1)
                .put("expiresAt", Instant.now().plusSeconds(3600).toString());
        key.putArray("roleAttributes").add("clients");
        String jwt = await("all controllers have announced their capabilities")
                .atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> follower.create("enrollment-keys", key).path("jwt").asText(), text -> !text.isEmpty());
        assertThat(new String(Base64.getUrlDecoder().decode(jwt.split("\\.", -1)[1]), StandardCharsets.UTF_8))
                .as("the machine enrolls at the follower")
                .contains(address);
        Enrollment.withOneTimeToken(jwt, "runner");
        assertThatThrownBy(() -> Enrollment.withOneTimeToken(jwt, "one-too-many"))
                .hasMessageContaining("used up");

        // Over 6 MiB, so that both the proposal and the log entry are compressed.
        ObjectNode file = json.createObjectNode();
        file.putObject("configTypes").putObject("bulk");
        ObjectNode configs = file.putObject("configs");
        for (int i = 0; i < 140; i++) {
            configs.putObject("bulk-" + i)
                    .put("configType", "bulk")
                    .putObject("data")
                    .put("text", "x".repeat(50_000));
        }
        ObjectNode request = json.createObjectNode().put("gzippedFile", gzipped(file));
        assertThat(follower.network("POST", "network/apply", request)
                        .at("/counts/create")
                        .asInt())
                .isEqualTo(141);
        assertThat(follower.network("POST", "network/plan", request).path("changes"))
                .isEmpty();

        String runner = follower.list("identities", "name contains \"ci-runner\"")
                .at("/data/0/name")
                .asText();
        await("the follower explains the new identity's dial")
                .atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(follower.get("diagnosis/explain?service=" + SERVICE + "&identity=" + runner)
                                        .toString())
                                .contains("accepted a trial connection")
                                .doesNotContain("\"failed\"")
                                .doesNotContainPattern("\"step\":\"(?!client)[^\"]+\",\"result\":\"unknown\""));
    }

    private static byte[] gzipped(JsonNode file) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(file.toString().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private String leader() {
        return await("a controller leads")
                .atMost(PATIENCE)
                .ignoreExceptions()
                .until(network::leader, id -> !id.isEmpty());
    }
}
