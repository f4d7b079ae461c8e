package io.zitipekko.command.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.status.TerminatorStatus;
import io.zitipekko.command.local.OwnServices;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.node.LocalSystem;
import io.zitipekko.node.NodeException;
import io.zitipekko.overlay.Commands;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.dial.RouteTrace;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.sdk.enroll.OwnEnrollment;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.tunneler.protocol.ServiceRow;
import io.zitipekko.tunneler.service.ServiceRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Breaks a working service in one way at a time. {@code explain} must name the fault, and its command must cure it. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ExplainIT {

    /** Needs quoting in a shell. */
    private static final String ALICE = "alice o'hara $(x)";

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    static Path folder;

    private static MiniOverlay overlay;
    private static Commands cli;
    private static int admins;
    private static String admin;
    private static LocalNetwork network;
    private static ManagementClient api;
    private static ActorSystem<Void> system;
    private static ZitiIdentityFile alice;
    private static ZitiContext host;
    private static volatile boolean serverUp = true;

    private record Said(int code, String text) {}

    @BeforeAll
    static void start() throws IOException {
        overlay = MiniOverlay.empty(2);
        network = overlay.network();
        cli = overlay.commands();
        api = network.management();
        network.enrollRouter(0);
        network.enrollRouter(1);
        api.patch(
                "edge-routers",
                api.resolve("edge-routers", "router-b"),
                JSON.createObjectNode().put("isTunnelerEnabled", true));
        Path file = network.home().routerFile(1);
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("\nlisteners:\n", "\nlisteners:\n  - {binding: tunnel, options: {mode: host}}\n"));
        network.startRouter(0);
        network.startRouter(1);
        system = ActorSystem.create(Behaviors.empty(), "explain", LocalSystem.config("ziti-application"));
        alice = network.enrollIdentity("alice");
        api.patch(
                "identities",
                api.resolve("identities", "alice"),
                JSON.createObjectNode().put("name", ALICE));
        network.enrollIdentity("db1");
        network.createService("db", true);
        network.createService("secret", true);
        network.createPolicy(
                "edge-router-policies", "db1", "", List.of("@" + api.resolve("identities", "db1")), List.of("#b"));
        network.createPolicy("service-edge-router-policies", "all", "", List.of("#all"), List.of("#all"));
        run("edge", "create", "erp", "alice", "--identity-roles", "@" + ALICE, "--edge-router-roles", "#a");
        run("edge", "create", "sp", "dial", "Dial", "--identity-roles", "@" + ALICE, "--service-roles", "@db");
        run("edge", "create", "sp", "bind", "Bind", "--identity-roles", "@db1", "--service-roles", "@db");
        network.awaitMesh();
        startHost();
    }

    private static void startHost() {
        try {
            host = await(ZitiContext.connect(system, network.home().identityFile("db1"), ZitiOptions.DEFAULTS));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        host.bind("db", BindOptions.DEFAULTS.withKeepsTrying(true).withDecidesItself(true))
                .to(Sink.foreach(client -> {
                    if (serverUp) {
                        client.flow().join(Flow.create()).run(system);
                    } else {
                        client.refuse("cannot connect to tcp:10.1.2.3:5432: connection refused");
                    }
                }))
                .run(system);
    }

    @AfterAll
    static void stop() {
        if (system != null) {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }
        overlay.close();
    }

    /** Each test has its own administrator, because one alone would use up its trial connections on a fast machine. */
    @BeforeEach
    void works() {
        admin = "admin-" + ++admins;
        network.enrollIdentity(admin);
        api.patch(
                "identities",
                api.resolve("identities", admin),
                JSON.createObjectNode().put("isAdmin", true));
        cli = new Commands(folder.resolve(admin));
        run("edge", "login", "--file", network.home().identityFile(admin).toString());
        explainUntil(ExplainIT::networkHolds);
    }

    /** First, because the routes of other tests' dials linger for seconds. */
    @Test
    @Order(1)
    void aWorkingServiceHoldsAtEveryStepAndTheTrialLeavesNoTrace() {
        Said said = whileConnected("db");

        assertThat(said.code()).isZero();
        assertThat(said.text())
                .contains("'router-a' -> 'router-b'", "host 'db1' at router 'router-b' accepted", "can dial 'db'");
        assertThat(said.text().lines().filter(line -> line.startsWith("ok "))).hasSize(10);
        LocalNetwork.awaitUntil(
                "the routers have no route",
                () -> network.router(0).running().forwarder().routes().isEmpty()
                        && network.router(1).running().forwarder().routes().isEmpty());
    }

    @Test
    void anIdentityThatIsNotEnrolled() {
        api.delete(
                "authenticators",
                api.get("identities/" + api.resolve("identities", ALICE) + "/authenticators")
                        .at("/0/id")
                        .asText());

        List<List<String>> fix = fault("enrollment", "is not enrolled");
        assertThat(fix).containsExactly(List.of("invite", ALICE));
        run("invite", "id:" + api.resolve("identities", ALICE));
        String line = say(fix.get(0).toArray(String[]::new)).text().strip();
        alice = Enrollment.withOneTimeToken(line.substring(line.lastIndexOf(' ') + 1));

        assertDialWorks();
    }

    @Test
    void anSshServiceIsExplainedThroughOneOfItsMachines() {
        network.enrollIdentity("a-spare");
        Said exposed = say("expose", "shell", "--on", "db1,a-spare", "--ssh", "root", "--allow", ALICE, "--via", "");
        try {
            assertThat(exposed.text()).contains("People log in with: ssh root@a-spare.ziti, ssh root@db1.ziti");
            assertThat(say("explain", ALICE, "root@db1.ziti").text())
                    .contains("'db1' does not allow the Unix user root", " up --service --allow-ssh root")
                    .doesNotContain("host.v1");
            assertThat(say("status", "--limit", "50").text())
                    .containsPattern("shell has no host: .* ziti-pekko up --service --allow-ssh root");
            assertThat(say("list", "services", "--all").text()).contains("ssh root@HOST.shell.ziti", "sshd, as root");

            host.bind(
                            "shell",
                            BindOptions.DEFAULTS.withInstance("db1.shell.ziti").withKeepsTrying(true))
                    .to(Sink.foreach(client -> client.flow().join(Flow.create()).run(system)))
                    .run(system);

            assertThat(whileConnected("shell").text()).contains("host 'db1' at router 'router-b' accepted");
            assertThat(say("explain", ALICE, "shell", "--address", "a-spare.ziti:22")
                            .text())
                    .containsPattern("FAILED +host +'a-spare'");
            assertThat(say("ping", "shell").text()).contains("-> host db1");
            ZitiContext own = await(ZitiContext.connect(system, alice));
            ServiceRow shell = ServiceRows.of(List.of(own)).get(1);
            await(own.close());
            assertThat(OwnServices.logins(
                            shell.name(), shell.config().orElseThrow().path("ssh-login.v1")))
                    .containsExactly("ssh root@HOST.shell.ziti");
            run("ping", "-i", aliceFile(), "shell");
            run("explain", "-i", aliceFile(), "shell");
        } finally {
            run("unexpose", "shell");
            api.delete("identities", api.resolve("identities", "a-spare"));
        }
    }

    @Test
    void aDisabledIdentity() {
        run("edge", "update", "identity", ALICE, "--disabled");
        cure("login", "is disabled");
    }

    @Test
    void revokePrintsAReceiptAndFailsWhileARouterIsOffline() {
        assertDialWorks();
        ZitiContext ziti = await(ZitiContext.connect(system, alice));
        await(Source.<ByteString>never()
                .viaMat(ziti.outgoingConnection("db"), Keep.right())
                .to(Sink.ignore())
                .run(system));

        Said first = say("revoke", ALICE);
        ziti.close();
        network.stopRouter(0);
        Said again = say("revoke", ALICE);
        network.startRouter(0);

        cure("login", "is disabled");
        assertThat(first.code()).as(first.text()).isZero();
        assertThat(first.text())
                .contains("Routers: 2 of 2 confirmed", "Controllers: 1 of 1 confirmed")
                .containsPattern("db\\W+client\\W+db1\\W+router-a\\W+closed");
        assertThat(again.code()).isOne();
        assertThat(again.text()).contains("Routers: 1 of 2 confirmed", "router-a: UNCONFIRMED");
        assertThat(cli.refusal("revoke", "Default Admin")).contains("cannot be disabled");
    }

    @Test
    void aGroupIsExplainedBeforeItHasMembersAndRevokedWithTheirConnections() {
        for (String missing : List.of("dial-policy", "routers")) {
            Said said = say("explain", "group:eng", "db");
            assertThat(said.text()).contains("has 0 members").containsPattern("FAILED +" + missing);
            run(lastCommand(said));
        }
        assertThat(say("explain", "group:eng", "db").code()).isEqualTo(3);

        CompletableFuture<Done> laptop = connectNewDevice("ann", "eng");
        CompletableFuture<Done> phone = connectNewDevice("ann", "eng");
        CompletableFuture<Done> mover = connectNewDevice("ben", "eng");
        assertThat(say("explain", "group:eng", "db").text())
                .contains("has 2 members; this checks the device '", "accepted a trial connection")
                .as("the verdict is about that device alone")
                .containsPattern("(?s)this checks the device ('[^']+').*\\n\\1 can dial 'db'");

        run("update", "person", "ben", "--group", "");
        LocalNetwork.awaitUntil("the connection of the former member closes", mover::isDone);
        assertThat(say("explain", "ben", "db").text()).contains("is in no group", "#person:");
        assertThat(laptop).isNotDone();

        Said receipt = say("revoke", "group:eng");
        assertThat(receipt.code()).as(receipt.text()).isZero();
        assertThat(receipt.text()).contains("People: 1. Devices disabled: 2.", "Routers: 2 of 2 confirmed");
        assertThat(receipt.text().lines())
                .filteredOn(line -> line.matches("ann on \\S+ \\w{8} +db +client +db1 +router-. +closed"))
                .hasSize(2);
        LocalNetwork.awaitUntil("both connections close", () -> laptop.isDone() && phone.isDone());
        assertThat(lastCommand(say("explain", "person:ann", "db"))).containsExactly("revoke", "--undo", "person:ann");

        run("delete", "person", "ann", "ben");
        run("edge", "delete", "service-policy", "where", "name contains \"group-eng\"");
        run("edge", "delete", "edge-router-policy", "where", "name contains \"group-eng\"");
    }

    @Test
    void aGrantLetsAPersonsDevicesInUntilItEnds() {
        run("invite", "--person", "gil");
        assertThat(cli.refusal("grant", "gil", "db", "--for", "1h")).contains("needs a reason");
        assertThat(cli.refusal("grant", "gil", "db", "--for", "91d", "--reason", "x"))
                .contains("to 90 days");
        assertThat(cli.refusal("grant", "gil", "db", "--extend", "1h")).contains("has no grant");
        run("edge", "create", "identity", "gil");
        assertThat(cli.refusal("grant", "gil", "db", "--end")).contains("is an identity and a person");
        run("delete", "identity", "gil");

        assertThat(say("grant", "gil", "db", "--for", "89d", "--reason", "incident\n412")
                        .text())
                .contains("person 'gil' may dial 'db' until")
                .doesNotContain("does not end");
        CompletableFuture<Done> laptop = connectNewDevice("gil", "visitors");
        assertThat(say("explain", "gil", "db").text())
                .containsPattern("a grant by '" + admin + "' lets .* until .*Z: incident.+412")
                .contains("accepted a trial connection");
        assertThat(say("list", "grants").text())
                .containsPattern("person:gil +db +active .* " + admin + " +incident.+412");
        run("grant", "gil", "db", "--extend", "1d");
        assertThat(cli.refusal("grant", "gil", "db", "--extend", "1s")).contains("within 90 days");
        assertThat(laptop).isNotDone();

        run("grant", "gil", "db", "--for", "1h", "--reason", "again");
        assertThat(say("grant", "gil", "db", "--end").text()).contains("Ended 2 grants");
        LocalNetwork.awaitUntil("the connection closes", laptop::isDone);
        assertThat(say("explain", "gil", "db").text()).containsPattern("FAILED +dial-policy");

        run("grant", "gil", "db", "--for", "1h", "--reason", "a short one follows");
        CompletableFuture<Done> phone = connectNewDevice("gil", "visitors");
        String longer = api.get("grants").at("/0/id").asText();
        run("grant", "gil", "db", "--for", "1s", "--reason", "short");
        run("delete", "grant", longer);
        LocalNetwork.awaitUntil(
                "it expires and is deleted",
                () -> phone.isDone() && api.get("grants").isEmpty());

        run("edge", "create", "identity", "hal");
        run("edge", "create", "sp", "hals-own", "Dial", "--identity-roles", "@hal", "--service-roles", "@db");
        run("grant", "hal", "db", "--for", "1h", "--reason", "needless");
        assertThat(say("grant", "hal", "db", "--end").text()).contains("policy 'hals-own' also allows it");
        run("edge", "delete", "sp", "hals-own");
        run("delete", "identity", "hal");
        run("delete", "person", "gil");
    }

    private static String[] lastCommand(Said said) {
        String text = said.text().strip();
        return words(text.substring(text.lastIndexOf(ProgramName.typed() + " ")
                        + ProgramName.typed().length()))
                .toArray(String[]::new);
    }

    /** Completes when the new device's connection to {@code db} ends. */
    private static CompletableFuture<Done> connectNewDevice(String person, String group) {
        String line = say("invite", "--person", person, "--group", group).text().strip();
        ZitiContext ziti = await(
                ZitiContext.connect(system, Enrollment.withOneTimeToken(line.substring(line.lastIndexOf(' ') + 1))));
        var connection = Source.<ByteString>never()
                .viaMat(ziti.outgoingConnection("db"), Keep.right())
                .toMat(Sink.ignore(), Keep.both())
                .run(system);
        await(connection.first());
        return connection.second().whenComplete((_, _) -> ziti.close()).toCompletableFuture();
    }

    @Test
    void anAuthPolicyWithoutCertificates() {
        run("edge", "create", "auth-policy", "passwords", "--primary-updb-allowed");
        run("edge", "update", "identity", ALICE, "-P", "passwords");
        cure("login", "'passwords' does not allow certificates");
    }

    @Test
    void noCommandDropsAMissingSecondFactor() {
        run("edge", "create", "auth-policy", "totp", "--primary-cert-allowed", "--secondary-req-totp");
        run("edge", "update", "identity", ALICE, "-P", "totp");

        assertThat(fault("mfa", "'totp' requires TOTP")).isEmpty();

        run("edge", "update", "identity", ALICE, "-P", "default");
    }

    @Test
    void anIdentityThatIsOfflineIsNotCalledOk() {
        explainUntil(answer -> answer.toString().contains("is offline"));

        Said said = say("explain", ALICE, "db");

        assertThat(said.code()).isEqualTo(3);
        assertThat(said.text()).containsPattern("UNKNOWN +client .* is offline");
    }

    @Test
    void theCommandForAMissingDialPolicyKeepsThePostureChecks() {
        run("edge", "create", "posture-check", "os", "ios", "-o", "iOS");
        run("expose", "crm", "--on", "db1", "--to", "81", "--allow", "#sales,db1", "--posture", "ios");
        run(
                "edge",
                "create",
                "sp",
                "phones",
                "Dial",
                "--identity-roles",
                "#phones",
                "--service-roles",
                "@secret",
                "-p",
                "@ios");

        String exposed = say("explain", ALICE, "crm")
                .text()
                .strip()
                .lines()
                .reduce((_, later) -> later)
                .orElseThrow();
        List<String> command =
                words(exposed.strip().substring(ProgramName.typed().length()));

        assertThat(command).startsWith("expose", "crm", "--allow");
        assertThat(say(command.toArray(String[]::new)).text())
                .contains("+ " + ALICE + " may dial crm")
                .doesNotContain("no longer");
        assertThat(say("explain", ALICE, "crm").text()).contains("check 'ios' wants iOS");
        assertThat(say("explain", ALICE, "secret").text()).contains("--posture-check-roles @ios");
        run("unexpose", "crm");
    }

    @Test
    void aServiceThatAnotherHidesIsNamedIfSomebodyMayDialBoth() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            String port = Integer.toString(server.getLocalPort());
            run(
                    "expose",
                    "blog",
                    "--on",
                    "router-b",
                    "--to",
                    port,
                    "--name",
                    "wiki.ziti",
                    "--allow",
                    "db1",
                    "--via",
                    "router-b");
            run("expose", "wiki", "--on", "router-b", "--to", port, "--allow", ALICE, "--via", "router-b");
            explainUntil("wiki", ExplainIT::networkHolds);
            assertThat(say("status", "--limit", "50").text()).doesNotContain("hidden");

            run("expose", "blog", "--allow", ALICE);

            String cause = "is hidden by 'blog': both use tcp:wiki.ziti:" + port;
            Said said = say("explain", ALICE, "wiki");
            assertThat(said.code()).isOne();
            assertThat(said.text()).contains(cause);
            assertThat(say("status", "--limit", "50").text()).contains("wiki " + cause);
        } finally {
            run("unexpose", "blog");
            run("unexpose", "wiki");
        }
    }

    @Test
    void noDialPolicy() {
        deleteDialPolicies();
        cure("dial-policy", "no Dial policy lets");
    }

    @Test
    void aPostureCheckIsUnknownUntilTheDeviceReportsAndThenShowsBothValues() {
        run("edge", "create", "posture-check", "mac", "company", "-m", "0a:0b:0c:0d:0e:0f");
        run("edge", "create", "posture-check", "os", "android", "-o", "Android");
        deleteDialPolicies();
        run(
                "edge",
                "create",
                "sp",
                "checked",
                "Dial",
                "--identity-roles",
                "@" + ALICE,
                "--service-roles",
                "@db",
                "-p",
                "@android");
        Said silent = say("explain", ALICE, "db");
        assertThat(silent.code()).isEqualTo(3);
        assertThat(silent.text()).contains("no report from the device", "not tried");

        Said own = say("explain", "-i", aliceFile(), "db");
        assertThat(own.code()).isOne();
        assertThat(own.text())
                .containsPattern("FAILED +posture +check 'android' wants Android; .*reported: \\w")
                .doesNotContain("db1");
        run("edge", "update", "sp", "checked", "-p", "@company");
        assertThat(say("explain", "-i", aliceFile(), "db").text())
                .contains("an approved MAC address")
                .doesNotContain("0a0b0c");
        run("edge", "update", "sp", "checked", "-p", "@android");

        assertThat(fault("posture", "check 'android' wants Android"))
                .as("no command exempts an identity")
                .isEmpty();
        deleteDialPolicies();
        cure("dial-policy", "no Dial policy lets");
    }

    @Test
    void noRouterForTheIdentity() {
        run("edge", "delete", "erp", "where", "name contains \"alice\"");
        cure("routers", "no edge router policy gives");
    }

    @Test
    void noRouterForTheService() {
        run("edge", "update", "serp", "all", "--edge-router-roles", "#b");
        cure("routers", "but 'db' only 'router-b'");
    }

    @Test
    void noBindPolicy() {
        run("edge", "delete", "sp", "bind");
        List<List<String>> fix = fault("bind-policy", "no Bind policy");
        assertThat(say("edge", "policy-advisor", "identities", ALICE, "db", "-q")
                        .text())
                .startsWith("ERROR")
                .contains("no Bind policy", "explain");

        fix.forEach(command -> run(command.toArray(String[]::new)));

        assertDialWorks();
    }

    @Test
    void thePolicyAdvisorSaysOkayOfAHostOnlyIfItCouldHost() {
        run("edge", "create", "identity", "spare");
        run("edge", "create", "sp", "spare", "Bind", "--identity-roles", "@spare", "--service-roles", "@db");
        run("edge", "create", "erp", "spare", "--identity-roles", "@spare", "--edge-router-roles", "#all");

        assertThat(say("edge", "policy-advisor", "identities", "spare", "db", "-q")
                        .text())
                .startsWith("ERROR")
                .contains("Dial: N Bind: Y", "enroll");
        assertThat(say("edge", "policy-advisor", "services", "db", "-q").text())
                .containsPattern("OKAY : .* Dial: N Bind: Y");
        run("edge", "delete", "sp", "spare");
        run("edge", "delete", "erp", "spare");
        run("edge", "delete", "identity", "spare");
    }

    @Test
    void aHostThatIsOffline() throws InterruptedException {
        await(host.close());
        String[] command = fault("host", "'db1' does not host 'db'").get(0).stream()
                .map(word -> word.replace("HOST:PORT", network.home().apiAddress())
                        .replace("db1.json", network.home().identityFile("db1").toString()))
                .toArray(String[]::new);
        assertThat(say("status").text()).contains("db has no host");
        run("expose", "web", "--on", "db1", "--to", "80", "--allow", ALICE, "--via", "router-b");
        assertThat(say("explain", ALICE, "web").text()).endsWith(" up\n");
        run("unexpose", "web");

        Commands.Background started = cli.start(command);
        try {
            assertDialWorks();
        } finally {
            started.close();
            startHost();
        }
    }

    @Test
    void aHostWhoseRouterIsOffline() {
        network.stopRouter(1);
        assertThat(fault("host", "router 'router-b' is offline"))
                .containsExactly(List.of("router", "run", "CONFIG_FILE"));
        Said status = say("status");
        assertThat(status.code()).isOne();
        assertThat(status.text()).contains("router-b is offline");

        network.startRouter(1);

        assertDialWorks();
    }

    @Test
    void noPath() {
        setLinksDown(true);
        try {
            cure("path", "no path from router 'router-a' to router 'router-b'");
        } finally {
            setLinksDown(false);
        }
    }

    private static void setLinksDown(boolean down) {
        api.links()
                .forEach(link -> api.fabric(
                        "PATCH",
                        "links/" + link.path("id").asText(),
                        JSON.createObjectNode().put("down", down)));
    }

    @Test
    void aServerThatIsDownIsNamedUntilADialSucceedsAndCostsItsHostNothing() {
        serverUp = false;
        try {
            int cost = dynamicCost();
            fault("target", "'db1' at router 'router-b' failed: cannot connect to tcp:10.1.2.3:5432");
            assertThat(dynamicCost()).isLessThanOrEqualTo(cost);
            Said own = say("explain", "-j", "-i", aliceFile(), "db");
            assertThat(own.code()).isOne();
            assertThat(own.text())
                    .contains("did not accept", "connection refused")
                    .doesNotContain("db1", "router-b");
            assertThat(say("status", "--limit", "50").text())
                    .containsPattern("db has a host, but its last \\d+ dials failed: .*connection refused");
            assertThat(api.get("diagnosis/refusals").findValuesAsText("service"))
                    .contains("db");
            // The first report of a minute also counts the refusals that were suppressed before it.
            assertThat(api.get("diagnosis/refusals").findValuesAsText("reason"))
                    .anyMatch(reason -> reason.matches(".*connection refused( \\(suppressed earlier, .*: \\d+\\))?"))
                    .noneMatch(reason -> reason.contains("ROUTER_ERR") || reason.contains("creating circuit"));
        } finally {
            serverUp = true;
        }
        assertDialWorks();
        assertThat(say("status", "--limit", "50").text()).doesNotContain("db has a host, but");
    }

    @Test
    void aRoutersTunnelerTriesItsServer() throws IOException {
        try {
            try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
                Said up = exposedAtTheRouter("tcp:" + server.getLocalPort());
                assertThat(up.code()).as(up.text()).isZero();
                assertThat(up.text()).containsPattern("ok +target .*'router-b' accepted a trial connection");
            }
            Said down = say("explain", ALICE, "lan");
            assertThat(down.code()).as(down.text()).isOne();
            assertThat(down.text()).containsPattern("FAILED +target .*'router-b'.*(?i:refused)");
        } finally {
            run("unexpose", "lan");
        }
    }

    @Test
    void aServerThatClosesAtOnceIsNotCalledOk() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            new Thread(() -> closeEachClient(server)).start();
            String port = "tcp:" + server.getLocalPort();
            run("expose", "lan", "--on", "router-b", "--to", port, "--allow", ALICE, "--via", "router-b");
            explainUntil("lan", ExplainIT::networkHolds);

            for (Said said : List.of(say("explain", ALICE, "lan"), say("explain", "-i", aliceFile(), "lan"))) {
                assertThat(said.text())
                        .containsPattern("target .*closed the connection at once")
                        .doesNotContain("FAILED");
            }
            assertThat(say("status", "--limit", "50").text()).doesNotContain("lan has a host, but");
        } finally {
            run("unexpose", "lan");
        }
    }

    private static void closeEachClient(ServerSocket server) {
        try {
            while (true) {
                server.accept().close();
            }
        } catch (IOException e) {
            assertThat(server.isClosed()).as("%s", e).isTrue();
        }
    }

    @Test
    void oneOfTwoHostsWithADeadServerIsNamedUntilItWorksAgain() throws IOException {
        network.enrollIdentity("db2");
        run("edge", "create", "erp", "db2", "--identity-roles", "@db2", "--edge-router-roles", "#b");
        run("edge", "create", "sp", "bind2", "Bind", "--identity-roles", "@db2", "--service-roles", "@db");
        ZitiContext second =
                await(ZitiContext.connect(system, network.home().identityFile("db2"), ZitiOptions.DEFAULTS));
        try {
            second.bind("db", BindOptions.DEFAULTS.withKeepsTrying(true))
                    .runForeach(client -> client.flow().join(Flow.create()).run(system), system);
            explainUntil(answer -> answer.toString().contains("and 1 more"));
            serverUp = false;

            assertThat(say("explain", ALICE, "db").text())
                    .containsPattern("UNKNOWN +target +some dials may fail: host 'db1'");
            assertThat(say("status", "--limit", "50").text())
                    .contains("db fails at 1 of 2 hosts. At 'db1', its last dial failed");

            serverUp = true;
            assertNetworkHolds();
            assertThat(say("status", "--limit", "50").text()).doesNotContain("db fails");
        } finally {
            serverUp = true;
            await(second.close());
            run("edge", "delete", "sp", "bind2");
            run("delete", "identity", "db2");
        }
    }

    @Test
    void statusTriesAServerThatNoDialHasNeeded() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            String one =
                    "{\"protocol\":\"tcp\",\"address\":\"127.0.0.1\",\"port\":%s,\"listenOptions\":{\"precedence\":\"%s\"}}";
            String both = one.formatted(server.getLocalPort(), "required") + ","
                    + one.formatted(FreePorts.neighbors(1), "default");
            run("edge", "create", "config", "pair", "host.v2", "{\"terminators\":[" + both + "]}");
            run("edge", "create", "service", "pair", "--configs", "pair");
            run("edge", "create", "serp", "pair", "--service-roles", "@pair", "--edge-router-roles", "#all");
            run("edge", "create", "sp", "pair-b", "Bind", "--identity-roles", "@router-b", "--service-roles", "@pair");
            run("edge", "create", "sp", "pair-d", "Dial", "--identity-roles", "@" + ALICE, "--service-roles", "@pair");
            explainUntil(
                    "pair", answer -> networkHolds(answer) && answer.toString().contains("and 1 more"));
            assertThat(say("explain", ALICE, "pair").text()).containsPattern("ok +target");

            assertThat(say("status", "--limit", "50").text()).containsPattern("pair fails at 1 of 2 hosts.*refused");
            assertThat(say("explain", ALICE, "pair").text())
                    .as("the host now knows that its standby is down, which no dial gets")
                    .containsPattern("ok +target");
        } finally {
            run("edge", "delete", "sp", "pair-b", "pair-d");
            run("edge", "delete", "serp", "pair");
            run("edge", "delete", "service", "pair");
        }
    }

    @Test
    void aPersonsDeviceThatDoesNotHostIsNamedWithItsOwnersCommand() {
        run("invite", "--person", "ida");
        run("expose", "notes", "--on", "person:ida", "--to", "8000", "--via", "router-b");
        try {
            assertThat(say("status", "--limit", "50").text())
                    .containsPattern(
                            "notes has no host: 'ida.* is a person's device.*up --allow-target 127.0.0.1:8000");
        } finally {
            run("unexpose", "notes");
            run("delete", "person", "ida");
        }
    }

    @Test
    void theListsShowWhereAServiceIsAndWhoMayUseIt() {
        run("expose", "crm", "--on", "db1", "--to", "10.0.0.5:81", "--allow", "#sales", "--via", "router-b");
        try {
            assertThat(say("expose", "crm", "--rename", "sales").text())
                    .contains("Clients reach sales at crm.ziti", "expose sales --name ''");
            assertThat(say("list", "services", "--all").text())
                    .containsPattern("sales .* crm.ziti:81 +10.0.0.5:81 +#sales\\R");
            assertThat(say("list", "service", "identities", "db").text())
                    .containsPattern("alice .* Dial\\R")
                    .containsPattern("db1 .* Bind\\R");
        } finally {
            run("unexpose", "sales");
        }
    }

    @Test
    void aUdpServerIsNeverCalledOk() throws IOException {
        try (DatagramSocket server = new DatagramSocket(0, InetAddress.getByName("127.0.0.1"))) {
            Said said = exposedAtTheRouter("udp:" + server.getLocalPort());
            assertThat(said.code()).as(said.text()).isEqualTo(3);
            assertThat(said.text()).containsPattern("UNKNOWN +target .*UDP does not show");
        } finally {
            run("unexpose", "lan");
        }
    }

    @Test
    void onlyTheIdentityCanTryTheServerOfAVerifiedService() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            String port = "tcp:" + server.getLocalPort();
            run("expose", "lan", "--on", "router-b", "--to", port, "--allow", ALICE, "--via", "router-b", "--verified");
            explainUntil("lan", ExplainIT::networkHolds);

            Said said = say("explain", ALICE, "lan");
            assertThat(said.code()).as(said.text()).isEqualTo(3);
            assertThat(said.text()).contains("verification required", "explain -i IDENTITY_FILE lan");
            Said own = say("explain", "-i", aliceFile(), "lan");
            assertThat(own.code()).as(own.text()).isZero();
            assertThat(own.text()).containsPattern("service +you +router-b +verified");
        } finally {
            run("unexpose", "lan");
        }
    }

    @Test
    void eachDeviceOfAPersonHasAVerdictAndAnAppFailsWhereItMustProveItself() {
        String token = say("invite", "lan1").text().strip();
        ZitiContext own = await(ZitiContext.connect(
                system,
                OwnEnrollment.withOneTimeToken(token.substring(token.lastIndexOf(' ') + 1), "lan1", Optional.empty())));
        ZitiContext laptop = joinAsBob("laptop");
        try {
            ZitiContext phone = joinAsBob("phone");
            ObjectNode login = JSON.createObjectNode();
            login.putObject("sdkInfo").put("type", "ziti-sdk-c");
            await(phone.post("authenticate?method=cert", login));
            phone.close();
            run("invite", "unused", "--person", "bob");
            run("expose", "lan", "--on", "lan1", "--to", "80");
            run("grant", "bob", "lan", "--for", "1h", "--reason", "incident");
            own.bind("lan", BindOptions.DEFAULTS.withKeepsTrying(true))
                    .to(Sink.foreach(client -> client.flow().join(Flow.create()).run(system)))
                    .run(system);
            LocalNetwork.awaitUntil(
                    "the laptop has dialed",
                    () -> Source.<ByteString>never()
                            .viaMat(laptop.outgoingConnection("lan"), Keep.right())
                            .to(Sink.ignore())
                            .run(system)
                            .handle((_, failure) -> failure == null)
                            .toCompletableFuture()
                            .join());

            assertThat(say("explain", "bob", "lan").text())
                    .containsPattern("ok +bob on laptop")
                    .containsPattern("FAILED +bob on unused +.*not enrolled")
                    .doesNotContain("cannot prove itself", "cannot dial");
            JsonNode devices =
                    api.get("diagnosis/explain?identity=bob&service=lan").path("devices");
            assertThat(devices.findValuesAsText("displayName"))
                    .containsExactly("bob on laptop", "bob on phone", "bob on unused");
            String app = devices.at("/1/identity").asText();
            run("expose", "lan", "--verified");
            Said said = say("explain", "bob", "lan");
            assertThat(said.code()).as(said.text()).isEqualTo(3);
            assertThat(said.text())
                    .containsPattern("FAILED +bob on phone +.*cannot prove itself")
                    .contains("1 of 2 devices cannot dial 'lan': 'bob on phone'");
            assertThat(say("explain", app, "lan").text()).containsPattern("FAILED +verification");
            run("revoke", app);
            assertThat(say("explain", "bob", "lan").text())
                    .containsPattern("FAILED +bob on phone +.*is disabled")
                    .doesNotContain("cannot dial");
        } finally {
            laptop.close();
            own.close();
            run("unexpose", "lan");
            run("delete", "identity", "lan1");
            run("delete", "person", "bob");
        }
    }

    private static ZitiContext joinAsBob(String host) {
        String line = say("invite", host, "--person", "bob").text().strip();
        return await(
                ZitiContext.connect(system, Enrollment.withOneTimeToken(line.substring(line.lastIndexOf(' ') + 1))));
    }

    private static Said exposedAtTheRouter(String target) {
        run("expose", "lan", "--on", "router-b", "--to", target, "--allow", ALICE, "--via", "router-b");
        explainUntil("lan", ExplainIT::networkHolds);
        return whileConnected("lan");
    }

    @Test
    void aUserCannotTellAHiddenServiceFromAMissingOne() {
        assertThat(say("explain", "-j", "-i", aliceFile(), "secret").text().replace("secret", "nothing"))
                .contains("does not exist")
                .isEqualTo(say("explain", "-j", "-i", aliceFile(), "nothing").text());
    }

    @Test
    void aUserWhoAsksTooOftenIsRefused() throws IOException {
        network.enrollIdentity("eager");
        ZitiContext eager =
                await(ZitiContext.connect(system, network.home().identityFile("eager"), ZitiOptions.DEFAULTS));

        assertThatThrownBy(() -> IntStream.range(0, 300).forEach(_ -> await(eager.get("diagnosis/explain?service=db"))))
                .hasMessageContaining("429");

        await(eager.close());
    }

    @Test
    void aReaderCannotChooseWhereATrialConnects() {
        network.enrollIdentity("reader");
        api.patch(
                "identities",
                api.resolve("identities", "reader"),
                JSON.createObjectNode().set("permissions", JSON.valueToTree(List.of("admin_readonly"))));
        run("edge", "login", "--file", network.home().identityFile("reader").toString(), "-i", "reader");
        run("edge", "use", "reader");
        try {
            assertNetworkHolds();
            assertThat(cli.refusal("explain", ALICE, "db", "--address", "127.0.0.1:1"))
                    .contains("only administrators", "the login is valid")
                    .doesNotContain("edge login");
        } finally {
            run("edge", "use", "default");
        }
        assertNetworkHolds("--address", "127.0.0.1:1");
    }

    @Test
    void pingAndTracerouteShowEachRouter() {
        Said ping = say("ping", "db", "-i", aliceFile());
        assertThat(ping.code()).isZero();
        assertThat(ping.text())
                .containsPattern(
                        "router router-a +[\\d.]+ ms\\s+router router-b +[\\d.]+ ms\\s+host of db +[\\d.]+ ms");
        assertThat(say("ping", "db").text())
                .containsPattern("router-a -\\(.+\\)-> router-b -> host db1|router-b -> host db1");
        assertThat(say("edge", "traceroute", "db", "-c", aliceFile(), "-n").text())
                .containsSubsequence("xgress/edge", "forwarder[router-a]", "forwarder[router-b]")
                .doesNotContain("ERROR");
    }

    @Test
    void eachConnectionOfTheWayShowsItsTlsAndWhoseWordThatIs() throws IOException {
        String tls = " +TLS 1.3 X25519\\w* +";
        ZitiContext connected = await(ZitiContext.connect(system, alice));
        try (RouteTrace trace = await(connected.trace("db", DialOptions.DEFAULTS))) {
            assertThat(say("explain", ALICE, "db").text())
                    .containsPattern("service +alice .* db1 +encrypted, verified unless a router poses as a host")
                    .containsPattern("edge +alice .* router-a" + tls + "router-a")
                    .containsPattern("link +router-a +router-b" + tls + "router-[ab]")
                    .containsPattern("edge +db1 +router-b" + tls + "router-b")
                    .containsPattern("control +router-b +controller" + tls + "controller")
                    .containsPattern("api +you +controller" + tls + "controller");
            assertThat(network.controller()
                            .context()
                            .fabric()
                            .circuit(new CircuitId(trace.connection().circuitId())))
                    .hasValueSatisfying(
                            circuit -> assertThat(circuit.verified()).isTrue());
            assertThatThrownBy(() -> await(host.get("diagnosis/connections?circuit="
                            + trace.connection().circuitId())))
                    .hasMessageContaining("no such open circuit of yours");
        } finally {
            await(connected.close());
        }
        assertThat(say("ping", "db").text()).containsPattern("edge +db1 +router-b" + tls + "router-b");
        for (String command : List.of("explain", "ping")) {
            String text = say(command, "-i", aliceFile(), "db").text();
            assertThat(text.substring(text.indexOf("CONNECTION")))
                    .containsPattern("edge +you +router 1" + tls + "you")
                    .containsPattern("link +router 1 +router 2" + tls)
                    .containsPattern("edge +host +router 2" + tls)
                    .containsPattern("service +you +db1 +verified, post-quantum +you")
                    .doesNotContain("router-b");
        }
    }

    @Test
    void aPolicyThatSelectsNothingGetsAWarning() {
        Commands.Result created = cli.attempt(
                "edge", "create", "sp", "typo", "Dial", "--identity-roles", "#staf", "--service-roles", "@secret");
        Commands.Result updated =
                cli.attempt("edge", "update", "sp", "typo", "--service-roles", "#ofice", "-p", "#manged");

        assertThat(List.of(created.code(), updated.code())).containsOnly(0);
        assertThat(created.err() + updated.err())
                .containsSubsequence(
                        "no identities", "#staf", "no identities", "no services", "#ofice", "no posture checks");
    }

    private static int dynamicCost() {
        return network.controller().context().fabric().terminators().stream()
                .mapToInt(TerminatorStatus::dynamicCost)
                .sum();
    }

    private static void deleteDialPolicies() {
        for (JsonNode policy : api.get("identities/" + api.resolve("identities", ALICE) + "/service-policies")) {
            api.delete("service-policies", policy.path("id").asText());
        }
    }

    private static String aliceFile() {
        Path file = folder.resolve("alice.json");
        try {
            Files.deleteIfExists(file);
            alice.write(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toString();
    }

    private static void cure(String step, String text) {
        List<List<String>> commands = fault(step, text);
        assertThat(commands).isNotEmpty();
        commands.forEach(command -> run(command.toArray(String[]::new)));
        assertDialWorks();
    }

    /** Checks that explain stops at this fault. Returns its printed commands, as a shell splits them. */
    private static List<List<String>> fault(String step, String text) {
        if (!step.equals("target")) {
            explainUntil(answer -> answer.path("steps").toString().contains(text));
        }
        Said said = say("explain", ALICE, "db");
        assertThat(said.code()).as(said.text()).isOne();
        assertThat(said.text()
                        .lines()
                        .takeWhile(line -> !line.isEmpty())
                        .reduce((_, later) -> later)
                        .orElseThrow())
                .matches("FAILED +" + step + " .*")
                .contains(text);
        String program = "  " + ProgramName.typed() + " ";
        return said.text()
                .lines()
                .filter(line -> line.startsWith(program))
                .map(line -> words(line.substring(program.length())))
                .toList();
    }

    private static List<String> words(String line) {
        try {
            Process shell = new ProcessBuilder("sh", "-c", "printf '%s\\n' " + line).start();
            return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until routers and hosts have followed a change. */
    private static void explainUntil(Predicate<JsonNode> reached) {
        explainUntil("db", reached);
    }

    private static void explainUntil(String service, Predicate<JsonNode> reached) {
        AtomicReference<JsonNode> last = new AtomicReference<>();
        String path = "diagnosis/explain?trial=false&service=" + service + "&identity="
                + URLEncoder.encode(ALICE, StandardCharsets.UTF_8);
        try {
            LocalNetwork.awaitUntil(
                    "explain agrees", PATIENCE, () -> reached.test(last.updateAndGet(_ -> api.get(path))));
        } catch (NodeException e) {
            throw new AssertionError(String.valueOf(last.get()), e);
        }
    }

    private static void assertDialWorks() {
        explainUntil(ExplainIT::networkHolds);
        // A login in the second of a revocation is revoked, too.
        LocalNetwork.awaitUntil(
                "the dial works",
                PATIENCE,
                () -> await(ZitiContext.connect(system, alice)
                        .thenCompose(ziti -> Source.<ByteString>never()
                                .viaMat(ziti.outgoingConnection("db"), Keep.right())
                                .take(0)
                                .to(Sink.ignore())
                                .run(system)
                                .whenComplete((_, _) -> ziti.close()))
                        .handle((_, failure) -> failure == null)));
        assertNetworkHolds();
    }

    private static void assertNetworkHolds(String... options) {
        Said said = say(Stream.concat(Stream.of("explain", ALICE, "db"), Stream.of(options))
                .toArray(String[]::new));
        assertThat(said.text()).containsPattern("ok +target").doesNotContainPattern("(FAILED|UNKNOWN) +(?!client| )");
    }

    /** Whether nothing is wrong, except that alice is offline. */
    private static boolean networkHolds(JsonNode answer) {
        return answer.path("steps")
                .valueStream()
                .allMatch(step -> step.path("result").asText().equals("ok")
                        || step.path("step").asText().equals("client"));
    }

    /** Following the services keeps a connection to a router, as a tunneler does. */
    private static Said whileConnected(String service) {
        ZitiContext ziti = await(ZitiContext.connect(system, alice));
        try {
            ziti.serviceChanges(List.of()).runWith(Sink.ignore(), system);
            explainUntil(service, answer -> answer.path("result").asText().equals("ok"));
            return say("explain", ALICE, service);
        } finally {
            await(ziti.close());
        }
    }

    private static void run(String... words) {
        Said said = say(words);
        assertThat(said.code()).as("%s: %s", List.of(words), said.text()).isZero();
    }

    private static Said say(String... words) {
        Commands.Result result = cli.attempt(words);
        return new Said(result.code(), result.out());
    }

    private static <T> T await(CompletionStage<T> work) {
        return work.toCompletableFuture().join();
    }
}
