package io.zitipekko.command.edge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.overlay.Commands;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The commands that make OpenZiti's program unnecessary, at a controller with one router. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class OpenZitiCommandsIT {
    private static final ObjectMapper JSON = new ObjectMapper();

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
        network.startRouter(0);
        run("create erp all --identity-roles #all --edge-router-roles #all");
        run("create serp all --service-roles #all --edge-router-roles #all");
        LocalNetwork.awaitUntil("the router", () -> run("list edge-routers").contains("online"));
    }

    @AfterAll
    static void stop() {
        overlay.close();
    }

    private static String run(String line) {
        return cli.run(line.split(" "));
    }

    private static String login(String options) {
        return run("login " + network.home().apiUrl() + " -u admin -y -p " + MiniOverlay.PASSWORD + " " + options);
    }

    @Test
    void tablesShowNamesAndWhoIsEnrolled() {
        network.enrollIdentity("alice", "staff");
        run("create identity bob");
        run("create config db-host host.v1 {\"protocol\":\"tcp\",\"address\":\"db\",\"port\":5432}");
        run("create service db -c db-host");
        run("create service idle");
        run("create edge-router dark");
        run("create sp use-db Dial --identity-roles @alice,#staff --service-roles @db");
        ManagementClient client = network.management();
        client.inFabric()
                .create(
                        "terminators",
                        JSON.createObjectNode()
                                .put("service", client.resolve("services", "db"))
                                .put("router", client.resolveRouter("dark"))
                                .put("hostId", client.resolve("identities", "alice"))
                                .put("binding", "transport")
                                .put("address", "tcp:db:5432"));

        assertThat(run("list identities --all"))
                .containsPattern("alice +Default +no +yes +offline +staff +Default")
                .containsPattern("bob +Default +no +pending");
        assertThat(run("list services --all"))
                .containsPattern("db +yes +db-host +alice at dark \\(offline\\)")
                .containsPattern("idle +yes +none");
        assertThat(run("list service terminators db")).containsPattern("db +dark \\(offline\\) .* alice ");
        assertThat(run("list sps name=\"use-db\"")).contains("@alice", "#staff", "@db");
        assertThat(run("list sps name=\"use-db\" --csv")).contains(",'@db,").doesNotContain("results");
        assertThat(run("edge show config db-host")).contains("\"port\" : 5432");
    }

    @Test
    void aLongListNeedsNoRequestForEachRow() {
        IntStream.range(0, 501).parallel().forEach(i -> network.createService("many" + i, true, "many"));

        Commands.Result list = cli.attempt("list services --role-filters #many --csv --verbose".split(" "));

        assertThat(list.code()).isZero();
        assertThat(list.out().lines().distinct()).hasSize(502);
        assertThat(list.err().lines().filter(line -> line.startsWith("GET ")))
                .filteredOn(line -> !line.contains("/controllers") && !line.contains("/retirements"))
                .as("two pages, and the terminators and policies of a hundred services at a time")
                .hasSize(14);
    }

    @Test
    void aReadOnlyLoginChangesNothingAndLeavesTheOthersAlone() throws IOException {
        String usual = Files.readString(cli.logins().resolve("ziti-pekko.json"));
        login("-i viewer --read-only");

        assertThat(run("list identities --all -i viewer")).contains("Default Admin");
        assertThat(run("fabric inspect connected-routers -i viewer")).contains("connectTime");
        Path file = Files.writeString(folder.resolve("viewed.yml"), "services:\n  refused:\n");
        assertThat(run("plan " + file + " -i viewer")).contains("1 to create");
        for (String change : List.of(
                "apply " + file,
                "create service refused",
                "delete service db",
                "fabric db snapshot",
                "fabric validate terminators --fix-invalid",
                "fabric stream traces toggle pipe on")) {
            assertThat(cli.refusal((change + " -i viewer").split(" "))).contains("read-only");
        }
        run("login use viewer");
        try {
            assertThat(run("edge use")).containsPattern("default +no +no").containsPattern("viewer +yes +yes");
            assertThat(cli.refusal("create", "service", "refused")).contains("read-only");
            run("login forget");
            assertThat(cli.refusal("list", "services")).contains("not logged in", "-i viewer");
        } finally {
            run("edge use default");
        }
        assertThat(cli.refusal("list", "services", "-i", "../x")).contains("cannot name a login");
        assertThat(cli.logins().resolve("ziti-pekko.json")).hasContent(usual);
        assertThat(JSON.readTree(usual).fieldNames()).toIterable().doesNotContain("name");
    }

    @Test
    void aPrintedRequestHasNoPassword() {
        run("create identity carol");

        assertThat(run("create authenticator updb carol carol s3cr\"et-word-of-carol --output-request-json"))
                .contains("POST https://", "\"username\":\"carol\"", "\"password\":\"***\"")
                .doesNotContain("s3cr", "et-word");
    }

    @Test
    void theFabricHasItsOwnRoutersServicesAndTerminators() {
        String pki = " --pki-root " + folder.resolve("pki");
        run("pki create root --trust-domain test" + pki);
        String certificate =
                run("pki create client --ca-name root-ca --name far" + pki).strip();

        run("fabric create router " + certificate + " --name transit --cost 3");
        run("fabric create service plain --terminator-strategy random");
        String id = run("fabric create terminator plain transit tcp:a:1 --instance-id one")
                .replaceFirst("(?s).* id ", "")
                .strip();
        run("fabric update router transit --no-traversal");
        run("update fabric-service plain -n renamed");
        run("fabric update terminator " + id + " --address tcp:b:2 -c 7");

        assertThat(run("fabric list routers")).containsPattern("far +transit +offline +no +3");
        assertThat(run("fabric list terminators")).containsPattern("renamed +transit .*tcp:b:2 +one +7");
        assertThat(run("fabric delete terminator " + id)).contains("deleted " + id);
        assertThat(run("fabric delete service renamed")).contains("deleted renamed");
        assertThat(run("delete fabric-router transit absent")).contains("deleted transit", "does not exist: absent");
        assertThat(cli.refusal("fabric", "delete", "circuit", "absent")).contains("none of the circuits");
        assertThat(cli.refusal("delete", "service", "id:absent")).contains("id:absent");
    }

    @Test
    void theDatabaseIsCopiedAndChecked() {
        assertThat(Path.of(run("fabric db snapshot").strip())).exists();
        run("edge db start-check-integrity");

        LocalNetwork.awaitUntil(
                "the check",
                Duration.ofSeconds(20),
                () -> run("edge db check-integrity-status").contains("with 0 errors"));
    }

    @Test
    void nodesAnswerInspections() {
        assertThat(run("fabric inspect stackdump").lines().filter(line -> line.endsWith(".stackdump")))
                .hasSize(2);
        assertThat(run("fabric inspect .* links --format json")).contains("\"links\" : [ ]");
        assertThat(cli.refusal("fabric", "inspect", "absent")).contains("no node", "absent");
    }

    @Test
    void trafficIsVerifiedAndNothingIsLeft() {
        assertThat(run("ops verify traffic -x probe")).contains("traffic test passed");

        for (String kind : List.of("identities", "services", "service-policies")) {
            assertThat(network.management()
                            .list(kind, "name contains \"probe\"")
                            .path("data"))
                    .isEmpty();
        }
    }

    @Test
    void advertisedAddressesAreVerified() throws IOException {
        Path moved = folder.resolve("moved.yml");
        Path controller = network.home().controllerFile();
        Files.writeString(
                moved,
                Files.readString(controller)
                        .replaceFirst("(advertiseAddress: .*:)\\d+", "$1" + FreePorts.neighbors(1)));

        assertThat(run("ops verify network -c " + controller + " -r "
                        + network.home().routerFile(0)))
                .contains(" 0 unreachable");
        Path slip = Files.writeString(folder.resolve("slip.yml"), Files.readString(controller) + "\n---\nbackup: {}\n");
        assertThat(cli.refusal("ops", "verify", "network", "--config-only", "-c", slip.toString()))
                .contains("remove the line '---'");
        Files.writeString(slip, Files.readString(moved) + "\ncolour: red\n");
        assertThat(run("ops verify network --config-only -c " + slip)).contains("WARN  ", "colour has no effect");
        assertThat(cli.failure("ops", "verify", "network", "-c", moved.toString())
                        .out())
                .contains("ERROR controller: ctrl.options.advertiseAddress", " 1 unreachable");
    }

    @Test
    void aRouterBesideAControllerAnswersTheAgent() {
        String here = " -p " + ProcessHandle.current().pid();
        String router = network.management()
                .get("edge-routers?filter=isVerified")
                .get(0)
                .path("id")
                .asText();
        run("create service quiet");
        run("create terminator quiet " + router + " tcp:quiet:1");

        assertThat(run("agent stats" + here)).contains("threads: ");
        assertThat(run("agent stack" + here)).contains("ziti-agent-request");
        assertThat(run("agent router dump-links" + here)).contains("no links");
        run("agent router quiesce" + here);
        assertThat(run("list service terminators quiet")).contains("failed");
        run("agent router dequiesce" + here);
        assertThat(run("list service terminators quiet")).doesNotContain("failed");
    }

    @Test
    void anEnrolledIdentityIsUnwrapped() throws IOException {
        Path base = folder.resolve("dave");
        run("create identity dave -o " + base + ".jwt");
        run("enroll identity " + base + ".jwt");

        run("ops unwrap " + base + ".json");

        assertThat(Files.getPosixFilePermissions(Path.of(base + ".key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(run("login " + network.home().apiUrl() + " -i dave --ca " + base + ".ca -c " + base + ".cert -k "
                        + base + ".key"))
                .contains(" as dave");
        assertThat(cli.refusal("ops", "unwrap", base + ".json")).contains("already exists");
    }

    /** Last, because the other tests need the router. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aDecommissionedRouterIsDeletedAndStops() {
        assertThat(run("agent router decommission -p " + ProcessHandle.current().pid()))
                .contains("decommissioned");

        assertThat(network.router(0).ended()).succeedsWithin(Duration.ofSeconds(30));
        assertThat(network.management().get("edge-routers?filter=isVerified")).isEmpty();
    }
}
