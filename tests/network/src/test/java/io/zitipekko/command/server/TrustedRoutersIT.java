package io.zitipekko.command.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.overlay.Commands;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new {@code server}, a further router that has only enrolled, and a person's device without the mark of {@code up}. */
final class TrustedRoutersIT {
    @TempDir
    static Path folder;

    private static Commands cli;
    private static Commands.Background server;
    private static ActorSystem<Void> system;
    private static ZitiContext phone;
    private static String phoneName;

    @BeforeAll
    static void start() throws IOException {
        cli = new Commands(folder);
        server = cli.server(folder.resolve("net"), "--address", "localhost:" + FreePorts.neighbors(1), "--hardened")
                .serving();
        system = ActorSystem.create(Behaviors.empty(), "trusted-routers");
        cli.run(
                "up",
                token(cli.run("invite", "branch", "--router", "--address", "127.0.0.2")),
                "--enroll-only",
                "--home",
                folder.resolve("branch").toString());
        cli.run(
                "up",
                token(cli.run("invite", "db1")),
                "--enroll-only",
                "--home",
                folder.resolve("db1").toString());
        Path invitation =
                Files.writeString(folder.resolve("phone.jwt"), token(cli.run("invite", "phone", "--person", "alice")));
        cli.run(
                "enroll",
                invitation.toString(),
                "-o",
                folder.resolve("phone.json").toString());
        phone = MiniOverlay.await(ZitiContext.connect(system, folder.resolve("phone.json"), ZitiOptions.DEFAULTS));
        phoneName =
                MiniOverlay.await(phone.get("current-identity")).path("name").asText();
    }

    @AfterAll
    static void stop() {
        phone.close();
        system.terminate();
        server.close();
    }

    private static String token(String output) {
        return Pattern.compile("ey[\\w-]+\\.[\\w.~-]+")
                .matcher(output)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private static List<String> routersFor(String service) {
        String id = MiniOverlay.await(phone.service(service)).orElseThrow().id();
        List<String> listed =
                MiniOverlay.await(phone.get("services/" + id + "/edge-routers")).findValuesAsText("name");
        JsonNode session = MiniOverlay.await(phone.post(
                "sessions",
                JsonNodeFactory.instance.objectNode().put("serviceId", id).put("type", "Dial")));
        assertThat(session.path("edgeRouters").findValuesAsText("name"))
                .as("of its service session")
                .isEqualTo(listed);
        return listed;
    }

    @Test
    void aNewNetworkTakesAnAppWithoutAWarningAndTellsItOnlyTheServersRouter() {
        String exposed = cli.run("expose", "db", "--on", "db1", "--to", "7", "--allow", "person:alice");
        cli.run("expose", "open", "--on", "db1", "--to", "8", "--allow", "person:alice", "--no-verified");
        cli.run("expose", "prod", "--on", "db1", "--to", "9");

        assertThat(exposed + cli.run("grant", "person:alice", "prod", "--for", "1h", "--reason", "incident"))
                .doesNotContain("without proof", "disables", "will not work", "trusted");
        assertThat(cli.attempt("status").out()).doesNotContain("is optional for", "trusted-routers");
        assertThat(cli.run("trusted-routers"))
                .contains("router1, in the process of controller ctrl1")
                .doesNotContain("branch");
        assertThat(routersFor("db")).containsExactly("router1");
        assertThat(routersFor("prod")).containsExactly("router1");
        assertThat(routersFor("open")).containsExactly("router1", "branch");
        assertThat(MiniOverlay.await(phone.edgeRouters()))
                .as("hosts bind at the first ones")
                .extracting(EdgeRouterDetail::name)
                .startsWith("router1");
    }

    @Test
    void anAppWithoutATrustedRouterIsServedAndReportedUntilOneIsNamed() {
        String exposed = cli.attempt(
                        "expose", "stock", "--on", "db1", "--to", "10", "--allow", "person:alice", "--via", "branch")
                .toString();
        try {
            assertThat(exposed).contains("may dial stock without proof", "trusted-routers --add");
            assertThat(routersFor("stock")).containsExactly("branch");
            assertThat(cli.attempt("status").out()).contains("verification of 'stock' is optional for '" + phoneName);

            assertThat(cli.run("trusted-routers", "--add", "branch")).contains("branch");

            assertThat(cli.attempt("status").out()).doesNotContain("is optional for");
            await().untilAsserted(() -> assertThat(cli.run("history", "--kind", "change"))
                    .contains("verification of clients is required again"));
        } finally {
            cli.run("trusted-routers", "--remove", "branch");
            cli.run("unexpose", "stock");
        }
    }

    @Test
    void demandingProofNamesTheAppsThatLoseTheService() throws IOException {
        Path invitation =
                Files.writeString(folder.resolve("tablet.jwt"), token(cli.run("invite", "tablet", "--person", "bob")));
        cli.run(
                "enroll",
                invitation.toString(),
                "-o",
                folder.resolve("tablet.json").toString());
        cli.run("expose", "vault", "--on", "db1", "--to", "12", "--allow", "person:bob");

        assertThat(cli.attempt("expose", "vault", "--verified").err()).contains("will refuse bob on tablet");
        assertThat(cli.attempt("expose", "vault", "--port", "13").err()).doesNotContain("will refuse");
    }

    @Test
    void aServiceThatExposeHasNotMadeIsProtectedToo() {
        cli.run("edge", "create", "service", "manual");
        cli.run(
                "edge",
                "create",
                "service-policy",
                "manual",
                "Dial",
                "--service-roles",
                "@manual",
                "--identity-roles",
                "#all");
        cli.run(
                "edge",
                "create",
                "service-edge-router-policy",
                "manual",
                "--service-roles",
                "@manual",
                "--edge-router-roles",
                "#all");

        cli.run(
                "edge",
                "create",
                "edge-router-policy",
                "manual",
                "--identity-roles",
                "#all",
                "--edge-router-roles",
                "#all");
        try {
            assertThat(routersFor("manual")).containsExactly("router1");
        } finally {
            cli.run("edge", "delete", "edge-router-policy", "manual");
        }
    }

    /** A router could hide that the service has come to require a proof. */
    @Test
    void aClientAsksAboutAHostWithoutProofEvenWhileTheServiceNeedsNone() {
        cli.run("expose", "wiki", "--on", "db1", "--to", "11", "--allow", "person:alice", "--no-verified");
        ServiceDetail known = MiniOverlay.await(phone.service("wiki")).orElseThrow();
        assertThat(known.autoVerified()).isTrue();
        assertThat(takesHostWithoutProof(known)).isTrue();

        cli.attempt("expose", "wiki", "--verified");

        assertThat(takesHostWithoutProof(known)).isFalse();
    }

    private static boolean takesHostWithoutProof(ServiceDetail service) {
        return MiniOverlay.await(phone.post(
                        "services/" + service.id() + "/verify-peer",
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("type", "Bind")
                                .put("unproved", true)))
                .path("allowed")
                .asBoolean();
    }

    @Test
    void theServersRouterStaysTrustedAndOnlyAnEnrolledOneCanBecomeSo() {
        cli.run("edge", "create", "edge-router", "planned");

        assertThat(cli.refusal("trusted-routers", "--remove", "router1"))
                .contains("router 'router1'", "in the process of controller 'ctrl1'")
                .doesNotContain("HTTP");
        assertThat(cli.refusal("trusted-routers", "--add", "planned")).contains("has not enrolled");
        assertThat(cli.attempt("trusted-routers", "off").code()).isEqualTo(2);
    }

    @Test
    void thePermissionForRoutersCannotMakeOneTrusted() throws IOException {
        cli.run("edge", "create", "identity", "operator", "--permissions", "router");
        cli.run("edge", "create", "authenticator", "updb", "operator", "operator", "the operator's password");
        Commands operator = new Commands(folder.resolve("operator"));
        operator.run(
                "login",
                cli.login().url(),
                "--ca",
                folder.resolve("net/pki/root-ca/certs/root-ca.chain.pem").toString(),
                "-u",
                "operator",
                "-p",
                "the operator's password");

        assertThat(operator.run("trusted-routers")).contains("router1");
        assertThat(operator.attempt("trusted-routers", "--add", "branch").code())
                .isEqualTo(1);
        assertThat(cli.run("trusted-routers")).doesNotContain("branch");
    }
}
