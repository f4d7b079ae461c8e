package io.zitipekko.command.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.controller.status.CircuitStatus;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.overlay.Commands;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The commands for network files, as a person types them, at a controller with a router. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NetworkFileIT {
    @TempDir
    static Path folder;

    private static MiniOverlay overlay;
    private static Commands cli;
    private static LocalNetwork network;

    @BeforeAll
    static void start() {
        overlay = MiniOverlay.empty(1);
        network = overlay.network();
        cli = overlay.commands();
        network.enrollRouter(0);
        network.runRouter(0);
    }

    @AfterAll
    static void stop() {
        overlay.close();
    }

    @Test
    void theReportsOnAServiceOfAnApplicationAdviseNoTunneler() throws IOException {
        String tunneler = "'up|ziti-pekko up|127\\.0\\.0\\.1:80\\b";
        network.enrollIdentity("billing");
        cli.run("edge", "create", "identity", "shop0");

        assertThat(cli.run("expose", "shop", "--on", "shop0", "--allow", "billing"))
                .contains(
                        "to: (not set, so an application must host it)",
                        "shop.ziti, port 80",
                        "An application must host it",
                        "run 'enroll'")
                .doesNotContainPattern(tunneler);
        assertThat(cli.attempt("explain", "billing", "shop").out())
                .contains("enroll shop0.jwt")
                .doesNotContainPattern(tunneler);
        assertThat(cli.attempt("status").out())
                .contains("an application must host it")
                .doesNotContainPattern(tunneler);

        network.enrollIdentity("shop1");
        assertThat(cli.run("expose", "shop", "--on", "shop1"))
                .contains("Verification is optional", "shop1 may host shop without proof", "--verified")
                .doesNotContainPattern(tunneler);
        try (ZitiSockets host = ZitiSockets.connect(network.home().identityFile("shop1"));
                ZitiSockets client = ZitiSockets.connect(network.home().identityFile("billing"))) {
            assertThat(cli.attempt("explain", "billing", "shop").out())
                    .contains("start the application")
                    .doesNotContainPattern(tunneler);
            try (ServerSocket server = host.listen("shop");
                    Socket _ = client.dial("shop");
                    Socket _ = server.accept()) {
                assertThat(network.controller().context().fabric().circuits()).anyMatch(CircuitStatus::verified);

                assertThat(cli.attempt("explain", "billing", "shop").out())
                        .contains("accepted a trial connection")
                        .doesNotContainPattern(tunneler);
                assertThat(cli.attempt("status").out()).doesNotContainPattern(tunneler);
                Commands.Result verified = cli.attempt("expose", "shop", "--verified");
                assertThat(verified.out() + verified.err()).doesNotContain("optional", "without proof", "will refuse");
            }
        }
        cli.run("unexpose", "shop");
        Stream.of("shop0", "shop1", "billing").forEach(name -> cli.run("edge", "delete", "identity", name));
    }

    @Test
    void anExposedServiceWorksAndAPlanNamesTheConnectionThatThenCloses() throws IOException {
        network.enrollIdentity("db1");
        network.enrollIdentity("alice", "staff");

        assertThat(cli.run("expose", "db", "--on", "db1", "--to", "127.0.0.1:5432", "--allow", "#staff"))
                .contains("+ alice may dial db", "+ db1 may host db", "db.ziti, port 5432");

        try (ZitiSockets host = ZitiSockets.connect(network.home().identityFile("db1"));
                ZitiSockets client = ZitiSockets.connect(network.home().identityFile("alice"));
                ServerSocket server = host.listen("db");
                Socket dialed = client.dial("db");
                Socket accepted = server.accept()) {
            dialed.setSoTimeout(30_000);
            accepted.getOutputStream().write(7);
            assertThat(dialed.getInputStream().read()).isEqualTo(7);
            String exported = cli.run("export");
            assertThat(exported)
                    .contains(
                            "expose:\n  db:\n    'on': db1\n    to: 127.0.0.1:5432\n    allow: '#staff'\n", "  db1:\n");
            assertThat(cli.run("apply", file(exported))).isEqualTo("No changes.\n");
            String edited = file(exported.replace("roleAttributes: [staff]", "roleAttributes: [former]"));

            assertThat(cli.run("plan", edited))
                    .contains(
                            "- alice may no longer dial db (used it once in ",
                            "last just now)",
                            "Would close 1 open connection:",
                            "1 from alice to db");
            assertThat(network.management().circuits().path("data")).hasSize(1);

            cli.run("expose", "idle", "--on", "db1", "--to", "80", "--allow", "alice");
            Commands.Result unused = cli.attempt("unused", "--for", "90d");
            assertThat(unused.out())
                    .startsWith("Not used in ")
                    .containsPattern("idle.dial +1 of 1 +alice +idle")
                    .containsPattern("alice +identity +1 of 2 +idle")
                    .doesNotContain("db.dial");
            assertThat(unused.err()).contains("The history covers only");
            assertThat(unused.code()).isEqualTo(3);
            assertThat(cli.run("unexpose", "idle")).contains("- alice may no longer dial idle (not used in ");

            cli.run("apply", edited);
            LocalNetwork.awaitUntil(
                    "the circuit is closed",
                    () -> network.management().circuits().path("data").isEmpty());
        }
        assertThat(cli.run("unexpose", "db")).contains("- expose db");
        assertThat(cli.run("export")).doesNotContain("expose:", "db.");
    }

    @Test
    void namesRolesAndInstancesWorkInEitherSpelling() throws IOException {
        network.enrollIdentity("Kiosk");
        network.enrollIdentity("guest", "e\u0301quipe");
        cli.run(
                "expose",
                "cafe\u0301",
                "--on",
                "Kiosk",
                "--to",
                "80",
                "--name",
                "cafe.ziti",
                "--allow",
                "#\u00e9quipe");

        assertThat(cli.attempt("edge", "create", "service", "caf\u00e9").err()).contains("must be unique");
        assertThat(cli.attempt("plan", file("tests: ['#e\u0301quipe may not dial caf\u00e9']\n"))
                        .code())
                .as("a test sees the role too")
                .isNotZero();
        try (ZitiSockets host = ZitiSockets.connect(network.home().identityFile("Kiosk"));
                ZitiSockets client = ZitiSockets.connect(network.home().identityFile("guest"));
                ServerSocket server = host.listen("caf\u00e9", BindOptions.DEFAULTS.withInstance("Kiosk"));
                Socket dialed = client.dial(
                        "caf\u00e9", DialOptions.DEFAULTS.withInstance("kiosk").withHost("Kiosk"));
                Socket accepted = server.accept()) {
            dialed.setSoTimeout(30_000);
            accepted.getOutputStream().write(7);
            assertThat(dialed.getInputStream().read()).isEqualTo(7);
        }
        assertThat(cli.run("unexpose", "caf\u00e9")).contains("- expose caf");
    }

    @Test
    void aPlanHidesTheSecretsOfAChecksUrlAndIgnoresTheSpellingOfARole() throws IOException {
        String checked = file("""
                name: che\u0301cked
                configs:
                  checked:
                    configType: host.v1
                    data:
                      protocol: tcp
                      address: wiki
                      port: 80
                      httpChecks:
                        - url: http://me:private@wiki/health?key=private
                          interval: 5s
                          timeout: 1s
                          actions: [{trigger: fail, action: mark unhealthy}]
                services:
                  checked:
                    roleAttributes: [e\u0301quipe]
                """);

        assertThat(cli.run("apply", checked))
                .contains("http://***@wiki/health?***")
                .doesNotContain("private");
        assertThat(cli.run("apply", checked)).isEqualTo("No changes.\n");
        assertThat(cli.run("apply", "--prune", file("name: ch\u00e9cked\n"))).contains("- service checked");
    }

    @Test
    void aFileListsWhatItKeepsAndAdoptsItOnRequest() throws IOException {
        network.enrollIdentity("wiki1");
        network.enrollIdentity("bob");
        cli.run("expose", "wiki", "--on", "wiki1", "--to", "8000", "--allow", "bob");
        cli.run("expose", "blog", "--on", "wiki1", "--to", "8001", "--allow", "wiki1");
        assertThat(cli.run("plan", "--adopt", "--prune", file("name: small\n")))
                .as("a small file never adopts the routers")
                .containsPattern("Kept, not owned by this file: edge-router .*Only 'delete'")
                .doesNotContain("- edge-router ");
        String exported = cli.run("export", "--name", "first");
        String without = exported.replace("  bob:\n", "").replaceFirst("  wiki:\n(    .*\n)+", "");
        try (ZitiSockets host = ZitiSockets.connect(network.home().identityFile("wiki1"));
                ZitiSockets bob = ZitiSockets.connect(network.home().identityFile("bob"));
                ServerSocket server = await("the router knows the policy")
                        .ignoreExceptions()
                        .until(() -> host.listen("wiki"), Objects::nonNull);
                Socket dialed = bob.dial("wiki");
                Socket accepted = server.accept()) {
            assertThat(cli.run("apply", "--prune", file(without)))
                    .contains("Kept, not owned by this file: identity bob, service wiki. --adopt", "No changes.");
            assertThat(cli.run("apply", "--adopt", file(without)))
                    .contains("~ expose wiki\n    owner: (not set) -> first", "the same services as before")
                    .contains("Kept, no longer in this file: identity bob, service wiki. --prune");
            dialed.setSoTimeout(30_000);
            accepted.getOutputStream().write(7);
            assertThat(dialed.getInputStream().read())
                    .as("adopting closes no connection")
                    .isEqualTo(7);
        }
        assertThat(cli.run("export", "--name", "first"))
                .as("only the owner has changed")
                .isEqualTo(exported);

        String renamed = file(without.replace("name: first", "name: second"));
        assertThat(cli.run("apply", "--prune", renamed))
                .contains("Kept, not owned by this file: identity bob, service wiki.");
        assertThat(cli.run("apply", "--adopt", "--prune", renamed))
                .contains("- identity bob", "- expose wiki", "first -> second");
        assertThat(cli.run("apply", "--adopt", "--prune", renamed)).isEqualTo("No changes.\n");
        assertThat(cli.run("plan", file(without.replace("'on':", "true:"))))
                .as("as YAML 1.1 writes it")
                .endsWith("No changes.\n");
        cli.run("unexpose", "blog");
    }

    @Test
    void mistakesComeWithTheirLinesAndNames() throws IOException {
        String wrong = file("""
                identities:
                  carol:
                    roles: [staff]
                  dave:
                expose:
                  web:
                    on: nobody
                    to: 80
                    allow: #staff
                """);

        assertThat(cli.refusal("apply", wrong))
                .containsSubsequence(
                        ":3: identities.carol.roles: unknown key",
                        ":7: expose.web.on: no identity is named 'nobody'",
                        ":9: YAML reads '#staff'",
                        "3 problems");
        assertThat(network.management().find("identities", "dave")).isEmpty();
        assertThat(cli.refusal("expose", "web", "--to", "80")).contains("--on is required");
    }

    /**
     * Without compression, its change would not fit into a Raft entry, nor its file into a request. It comes last, because
     * the router would get the next test's changes only after its 20,000 deletions.
     */
    @Test
    @Order(Integer.MAX_VALUE)
    @Tag("nightly")
    void aLargeFileIsAppliedWholeAndSummarized() throws IOException {
        StringBuilder text = new StringBuilder("name: large\nidentities:\n");
        IntStream.range(0, 2500).forEach(i -> text.append("  user-%s: {roleAttributes: [many]}\n".formatted(i)));
        text.append("expose:\n");
        IntStream.range(0, 2500)
                .forEach(i -> text.append(
                        "  app-%s: {on: user-%s, to: 'app-%s.corp.example:443', allow: '#many'}\n".formatted(i, i, i)));
        String large = file(text.toString());

        assertThat(cli.run("apply", large))
                .contains("2,500 identities (user-0, ", "may dial 2,500 services (app-0, ", "20,000 created")
                .hasSizeLessThan(10_000);

        network.enrollIdentity("late", "many");
        try (ZitiSockets late = ZitiSockets.connect(network.home().identityFile("late"))) {
            LocalNetwork.awaitUntil(
                    "the router knows the new policies, although they were too many for a change set",
                    () -> catchThrowable(() -> late.dial("app-7")).getMessage().contains("no terminators"));
        }
        assertThat(cli.run("plan", large)).endsWith("\nNo changes.\n");
        assertThat(cli.run("apply", "--prune", file("name: large\n"))).contains("20,000 deleted");
    }

    private static String file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "network", ".yml"), text)
                .toString();
    }
}
