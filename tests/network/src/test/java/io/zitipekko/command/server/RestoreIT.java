package io.zitipekko.command.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.node.controller.StoreCopy;
import io.zitipekko.overlay.Commands;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.overlay.OverlayCircuit;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server is restored as the handbook says, with and without its former home. */
@Tag("slow")
class RestoreIT {
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    @TempDir
    Path folder;

    private final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "restore");
    private final int port = FreePorts.neighbors(2);
    private final List<ZitiContext> clients = new ArrayList<>();
    private Commands cli;
    private Path home;
    private Commands.Background server;

    @BeforeEach
    void startNetwork() {
        cli = new Commands(folder);
        home = folder.resolve("net");
        server = cli.server(home, "--address", "localhost:" + port, "--router-port", Integer.toString(port + 1))
                .serving();
        run("expose db --on router1 --to 127.0.0.1:" + port + " --allow #staff");
    }

    @AfterEach
    void stop() {
        clients.forEach(ZitiContext::close);
        system.terminate();
        server.close();
    }

    private String run(String line) {
        return cli.run(line.replace("~", folder + "/").split(" "));
    }

    private void invite(String name, String options) {
        run("invite " + name + " -o ~" + name + ".jwt " + options);
    }

    private void enroll(String name) {
        run("enroll ~" + name + ".jwt -o ~" + name + ".json");
    }

    private void join(String name, String options) {
        invite(name, options);
        enroll(name);
    }

    private ZitiContext logIn(String name) {
        try {
            ZitiContext client = MiniOverlay.await(
                    ZitiContext.connect(system, folder.resolve(name + ".json"), ZitiOptions.DEFAULTS));
            clients.add(client);
            return client;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void dial(ZitiContext client) {
        MiniOverlay.await(OverlayCircuit.open(system, client, "db")).close();
    }

    private void awaitDial(ZitiContext client) {
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> dial(client));
    }

    private String restore(String options) throws IOException {
        server.close();
        Files.move(home, folder.resolve("net.old"));
        String told = run("controller restore ~backup.zip ~net " + options);
        server = cli.server(home).serving();
        return told;
    }

    @Test
    void withTheFormerHomeEndedAccessStaysEndedAndAllOthersAreServed() throws IOException {
        Stream.of("stolen", "moved", "loyal").forEach(name -> join(name, "--role staff"));
        invite("late", "--role staff");
        run("expose wiki --on router1 --to 127.0.0.1:" + port + " --allow loyal,late");
        run("controller backup ~net ~backup.zip");
        run("revoke stolen");
        run("edge update identity moved --role-attributes other");
        run("expose wiki --allow late");
        enroll("late");
        server.close();
        // The server then enrolls its router again, so the backup has an old certificate.
        StoreCopy.delete(home.resolve("router"));
        server = cli.server(home).serving();

        assertThat(restore(""))
                .containsPattern("changed +identities .* stolen +disabledAt")
                .doesNotContain("confirm");

        awaitDial(logIn("loyal"));
        awaitDial(logIn("late"));
        assertThatThrownBy(() -> logIn("stolen")).hasMessageContaining("is disabled");
        assertThat(MiniOverlay.await(logIn("loyal").service("wiki"))).isEmpty();
        assertThat(MiniOverlay.await(logIn("late").service("wiki"))).isPresent();
        assertThat(MiniOverlay.await(logIn("moved").service("db"))).isEmpty();
        assertThat(cli.refusal(
                        "enroll",
                        folder.resolve("late.jwt").toString(),
                        "-o",
                        folder.resolve("again.json").toString()))
                .contains("INVALID_ENROLLMENT_TOKEN");
        assertThat(home.resolve("ctrl1-data/former")).doesNotExist();
    }

    @Test
    void withoutItOnlyAdministratorsAreServedUntilOneConfirms() throws Exception {
        join("laptop", "--role staff");
        Stream.of("boss", "fired").forEach(name -> {
            join(name, "--role staff");
            run("api PATCH identities/" + cli.login().client().resolve("identities", name) + " -F isAdmin=true");
        });
        invite("unused", "--role staff");
        run("edge create identity clerk");
        run("edge create authenticator updb clerk clerk a-password-of-some-length");
        run("controller backup ~net ~backup.zip");
        ZitiContext laptop = logIn("laptop");
        awaitDial(laptop);

        assertThat(restore("--without-former --revoke fired"))
                .contains("ops confirm-restore", "are: Default Admin, boss, ctrl1-admin.");
        server.close();
        server = cli.server(home).serving();

        assertThatThrownBy(() -> logIn("laptop")).hasMessageContaining(Restores.WAITING);
        assertThatThrownBy(() -> logIn("fired")).hasMessageContaining("is disabled");
        assertThatThrownBy(() -> dial(laptop));
        ZitiContext boss = logIn("boss");
        assertThatThrownBy(() -> dial(boss), "an administrator gets no service");
        Commands clerk = new Commands(folder.resolve("clerk"));
        assertThat(clerk.refusal(
                        "login", "localhost:" + port, "--yes", "-u", "clerk", "-p", "a-password-of-some-length"))
                .contains(Restores.WAITING);
        assertThat(clerk.refusal("login", "localhost:" + port, "--yes", "-u", "clerk", "-p", "a-wrong-password"))
                .doesNotContain(Restores.WAITING);
        assertThat(cli.refusal(
                        "enroll",
                        folder.resolve("unused.jwt").toString(),
                        "-o",
                        folder.resolve("unused.json").toString()))
                .contains(Restores.WAITING);
        join("invited-meanwhile", "--role staff");
        for (String request : List.of(
                "GET /scim/v2/Users",
                "POST /portal/data/session",
                "POST /accounts/setup",
                "POST /edge/client/v1/enroll/job")) {
            assertThat(statusOf(request)).as(request).isEqualTo(503);
        }
        assertThat(cli.failure("status").out()).containsPattern("PROBLEM +restore .* ops confirm-restore");
        assertThat(cli.attempt("explain", "laptop", "db").out()).contains(Restores.WAITING);
        assertThat(cli.failure("ops", "confirm-restore").out()).contains("All changes from", "no former data");

        run("ops confirm-restore --yes");

        awaitDial(laptop);
        enroll("unused");
        assertThat(statusOf("GET /scim/v2/Users")).isEqualTo(401);
        assertThat(cli.attempt("status").out()).containsPattern("warning +restore .* 'ctrl1-admin' has confirmed");
    }

    @Test
    void aDeletedServiceComesBackWithAConfirmationAndARevocationStays() throws IOException {
        Stream.of("stolen", "loyal").forEach(name -> join(name, "--role staff"));
        run("controller backup ~net ~backup.zip");
        run("revoke stolen");
        run("unexpose db");

        assertThat(restore("")).contains("the restore undoes that 'db' of services was deleted");
        assertThatThrownBy(() -> logIn("loyal")).hasMessageContaining(Restores.WAITING);
        run("ops confirm-restore --yes");

        awaitDial(logIn("loyal"));
        assertThatThrownBy(() -> logIn("stolen")).hasMessageContaining("is disabled");
    }

    private int statusOf(String request) throws Exception {
        String[] parts = request.split(" ", -1);
        try (HttpClient http = HttpClient.newBuilder()
                .sslContext(SslContexts.anonymousClient(
                        TrustAnchors.of(Pem.certificates(cli.login().caPem()))))
                .build()) {
            return http.send(
                            HttpRequest.newBuilder(URI.create("https://localhost:" + port + parts[1]))
                                    .method(parts[0], HttpRequest.BodyPublishers.noBody())
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }
}
