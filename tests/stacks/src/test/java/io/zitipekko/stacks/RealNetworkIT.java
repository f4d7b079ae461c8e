package io.zitipekko.stacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.zitipekko.micrometer.ZitiMetrics;
import io.zitipekko.overlay.Commands;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.sdk.Join;
import io.zitipekko.sdk.NetworkAccess;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.sdk.host.Caller;
import io.zitipekko.sdk.socket.ZitiSocketFactory;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** The contract on a real network, and what only such a network has. */
@Tag("slow")
final class RealNetworkIT extends NetworkContract {
    private static MiniOverlay overlay;
    private static Commands cli;
    private static ZitiSockets sharedHost;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        overlay = MiniOverlay.start();
        overlay.policy("edge-router-policies", "everywhere", "", List.of("#all"), List.of("#all"));
        overlay.policy("service-policies", "hosting", "Bind", List.of("#hosts"), List.of("#all"));
        cli = overlay.commands();
        cli.run(
                "edge",
                "login",
                overlay.network().home().apiUrl(),
                "-u",
                MiniOverlay.USER,
                "-p",
                MiniOverlay.PASSWORD,
                "-y");
        sharedHost = sockets(overlay.network().enrollIdentity("host", "hosts"));
    }

    @AfterAll
    static void stop() {
        overlay.close();
    }

    private static ZitiSockets sockets(ZitiIdentityFile identity) {
        return ZitiSockets.of(overlay.applications(), overlay.connect(identity));
    }

    @Override
    ClassicActorSystemProvider system() {
        return overlay.applications();
    }

    @Override
    void addService(String name, String role) {
        overlay.policy(
                "service-policies",
                name,
                "Dial",
                List.of("#" + role),
                List.of("@" + overlay.network().createService(name, true)));
    }

    @Override
    ZitiSockets host() {
        return sharedHost;
    }

    @Override
    ZitiSockets identity(String name, String... roles) {
        return sockets(overlay.network().enrollIdentity(name, roles));
    }

    @Override
    ZitiSockets device(String person, String group, String role) throws IOException {
        return sockets(Enrollment.withOneTimeToken(
                Files.readString(invite("laptop", "--person", person, "--group", group, "--role", role))));
    }

    private Path invite(String name, String... options) {
        Path token = folder.resolve(name + ".jwt");
        cli.run(Stream.concat(Stream.of("invite", name, "-o", token.toString()), Stream.of(options))
                .toArray(String[]::new));
        return token;
    }

    @Override
    void setRoles(String name, String... roles) {
        cli.run("edge", "update", "identity", name, "-a", String.join(",", roles));
    }

    @Override
    void revoke(String name) {
        cli.run("revoke", name);
    }

    private static List<String> identities(String prefix) {
        return overlay
                .management()
                .list("identities", "name contains \"" + prefix + "\"")
                .findValuesAsText("name")
                .stream()
                .filter(name -> name.startsWith(prefix))
                .toList();
    }

    private Caller callerOf(ZitiSockets dialer, ServerSocket server) throws IOException {
        try (Socket _ = dialer.dial(service);
                Socket accepted = server.accept()) {
            return Caller.of(accepted.getRemoteSocketAddress()).orElseThrow();
        }
    }

    @Test
    void onlyAHostLearnsRolesAndOnlyOfThoseWhoMayDial() throws Exception {
        overlay.network().enrollIdentity("stranger", "secret");
        String path = "services/" + overlay.management().resolve("services", "name:" + service) + "/callers";
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.putArray("identityIds")
                .add(overlay.identityId(alice))
                .add(overlay.identityId("stranger"))
                .add("no such id");

        assertThat(Stack.await(host.context().post(path, body)).findValuesAsText("identityName"))
                .containsExactly(alice);
        assertThatThrownBy(() -> Stack.await(client.context().post(path, body))).hasMessageContaining("NOT_FOUND");
    }

    @Test
    void aPodJoinsWithAKeyAndItsIdentityEndsWithIt() throws Exception {
        Path key = invite("pods", "--uses", "5", "--role", "billing");
        try (ServerSocket server = host.listen(service);
                ZitiSockets pod = ZitiSockets.join(Join.withKey(key), ZitiOptions.DEFAULTS)) {
            Caller caller = callerOf(pod, server);

            assertThat(caller.roles()).containsExactly("billing");
            assertThat(caller.verified()).isTrue();
            assertThat(identities("pods-")).containsExactly(caller.identityName());
            assertThat(overlay.management()
                            .get("identities/" + caller.identityId())
                            .at("/tags/ziti-pekko-ephemeral")
                            .asText())
                    .as("in case that it is killed")
                    .isEqualTo("10m");
        }
        assertThat(identities("pods-")).isEmpty();
        assertThat(folder).isDirectoryNotContaining(file -> !file.equals(key));
    }

    @Test
    void theStarterJoinsAndHostsWithoutAnIdentityFile() throws Exception {
        Path key = invite("boot", "--uses", "5", "--role", "hosts");
        try (var _ = new SpringApplicationBuilder(SpringStacks.WebFlux.class)
                        .web(WebApplicationType.REACTIVE)
                        .run("--ziti.join.key-file=" + key, "--ziti.service-name=" + service);
                HttpClient http = client.httpClient()) {
            assertThat(http.send(SpringStacks.post(service, "hello").build(), HttpResponse.BodyHandlers.ofString())
                            .body())
                    .isEqualTo(alice + "[billing, eu] verified: hello");
        }
        assertThat(identities("boot-")).isEmpty();
    }

    @Test
    void aTokenForOneIdentityIsNotWastedOnAPod() throws Exception {
        Path token = invite("single");

        assertThatThrownBy(() -> ZitiSockets.join(Join.withKey(token), ZitiOptions.DEFAULTS))
                .hasMessageContaining("--uses");

        assertThat(Enrollment.withOneTimeToken(Files.readString(token)).cert()).isNotNull();
    }

    @Test
    void aKeyInPlaceOfItsFileIsNotShown() throws Exception {
        String key = Files.readString(invite("pasted")).strip();

        assertThatThrownBy(() -> ZitiSockets.join(Join.withKey(Path.of(key)), ZitiOptions.DEFAULTS))
                .hasMessageContaining("save the token in a file")
                .satisfies(
                        failure -> assertThat(Throwables.getStackTrace(failure)).doesNotContain(key));
    }

    @Test
    void aServiceThatIsDialedByItsAddressIsSuggested() {
        assertThatThrownBy(() -> client.dial(service + ".ziti")).hasMessageContaining("similar names: " + service);
    }

    @Test
    void aPodJoinsByARuleAndGoesOnHostingAndDialingPastItsLifetime() throws Exception {
        RSAKey key = new RSAKeyGenerator(2048).keyID("k8s").generate();
        Path keys = Files.writeString(folder.resolve("jwks.json"), new JWKSet(key).toString());
        String subject = "system:serviceaccount:shop:web";
        String issuer = "https://kubernetes.default.svc";
        String url = cli.run(
                        "ci",
                        "add",
                        "web",
                        "--preset",
                        "kubernetes",
                        "--issuer",
                        issuer,
                        "--jwks-file",
                        keys.toString(),
                        "--claim",
                        "sub=" + subject,
                        "--role",
                        "billing,hosts",
                        "--lifetime",
                        "10s")
                .replaceFirst("(?s).*?(https://[^\\s']+#ca=[\\w-]+).*", "$1");
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256).keyID("k8s").build(),
                new JWTClaimsSet.Builder()
                        .issuer(issuer)
                        .subject(subject)
                        .audience(url)
                        .issueTime(new Date())
                        .expirationTime(Date.from(Instant.now().plusSeconds(600)))
                        .build());
        token.sign(new RSASSASigner(key));
        Join join = Join.byRule(url, "web", Files.writeString(folder.resolve("token"), token.serialize()));

        try (ZitiSockets pod = ZitiSockets.join(join, ZitiOptions.DEFAULTS);
                ServerSocket server = pod.listen(service)) {
            String first = callerOf(pod, server).identityName();
            Instant expiry = NetworkAccess.of(pod.context()).certificateExpiry().orElseThrow();

            await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(200)).until(() -> {
                assertThat(callerOf(client, server).identityName()).isEqualTo(alice);
                return Instant.now().isAfter(expiry.plusSeconds(2));
            });

            assertThat(callerOf(pod, server).identityName()).startsWith("web-").isNotEqualTo(first);
        }
        await().atMost(TIMEOUT).until(() -> identities("web-"), List::isEmpty);
    }

    @Test
    void aDriversSocketFactoryUsesTheApplicationsLogin() throws Exception {
        overlay.network().enrollIdentity("driver", "billing");
        Path file = overlay.network().home().identityFile("driver");
        MeterRegistry metrics = new SimpleMeterRegistry();
        try (ServerSocket _ = host.listen(service);
                ZitiSockets application = ZitiSockets.connect(file);
                Socket _ = new ZitiSocketFactory(file.toString()).createSocket(service, 5432)) {
            new ZitiMetrics(application.context()).bindTo(metrics);

            assertThat(metrics.get("ziti.connections").gauge().value()).isOne();
            assertThat(metrics.get("ziti.certificate.remaining").timeGauge().value(TimeUnit.DAYS))
                    .isBetween(364.0, 366.0);
            // PostgreSQL's driver passes null if the URL has no argument.
            assertThatThrownBy(() -> new ZitiSocketFactory(null))
                    .as("this JVM has several logins")
                    .hasMessageContaining("logins");
        }
    }
}
