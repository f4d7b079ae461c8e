package io.zitipekko.command.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import io.zitipekko.overlay.Commands;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.session.ControllerClient;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code request}, {@code requests}, {@code approve} and {@code deny} at a {@code server} that tells Slack. */
class RequestsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final List<String> SLACK = new CopyOnWriteArrayList<>();

    @TempDir
    static Path folder;

    private static Commands cli;
    private static HttpServer receiver;
    private static Commands.Background server;
    private static String laptop;
    private static String phone;
    private static String bob;
    private static String eve;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        cli = new Commands(folder);
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            try (exchange) {
                SLACK.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                exchange.sendResponseHeaders(200, -1);
            }
        });
        receiver.start();
        int port = receiver.getAddress().getPort();

        serve("--address", "localhost:" + FreePorts.neighbors(1));
        server.close();
        Files.writeString(folder.resolve("net/controller.yml"), """

                events:
                  approvers:
                    subscriptions: [{type: accessRequest}]
                    handler: {type: webhook, format: slack, url: "http://127.0.0.1:%s/", allowedIPs: [127.0.0.1]}
                """.formatted(port), StandardOpenOption.APPEND);
        serve();

        laptop = join("laptop", "laptop --person alice --group eng,leads");
        phone = join("phone", "phone --person alice");
        bob = join("bob", "--person bob --group leads");
        eve = join("eve", "eve");
        for (String service : List.of("db", "wiki", "vault")) {
            run("expose " + service + " --on router1 --to " + port
                    + " --requesters group:eng --approvers group:leads --max-duration 4h");
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        server.close();
        receiver.stop(0);
    }

    @Test
    void aNameWithACommaStandsInDoubleQuotes() {
        run("invite", "printer, first floor");

        assertThat(run("expose", "spool", "--on", "router1", "--to", "9", "--allow", "\"printer, first floor\",eve"))
                .contains("printer, first floor may dial spool");
    }

    @Test
    void aRefusedUserAsksAndAnotherPersonApproves() {
        assertThat(explain(eve)).contains("does not exist").doesNotContain("ask for");
        assertThat(explain(laptop)).contains("for up to 4h:", "request db --for 1h --reason REASON");
        assertThat(refusal("request db --for 5h --reason why -i " + laptop))
                .isEqualTo("ziti-pekko: duration '5h': expected 1s to 4h for this service");
        assertThat(refusal("request db --for 1h --reason why -i " + eve)).contains("'eve' may not ask");

        String id = ask("db", "incident 412 <!channel>\u001b[2J");

        assertThat(explain(phone)).contains("Your request " + id + " waits");
        assertThat(cli.attempt("explain", "person:alice", "db").out())
                .contains("approve " + id)
                .doesNotContain("--allow");
        assertThat(run("requests -i " + bob))
                .containsPattern(id + " .* alice +alice-laptop\\S* +db +2h +pending +incident 412")
                .doesNotContain("\u001b");
        assertThat(run("requests -i " + eve)).isEqualTo("No requests.\n");
        assertThat(refusal("approve " + id + " -i " + eve)).contains("no request '" + id + "' that you may decide");
        assertThat(refusal("approve " + id + " -i " + phone)).contains("is your own");

        assertThat(run("approve " + id + " -i " + bob))
                .contains("Approved request " + id + ": person 'alice' to reach 'db' for 2h, until ")
                .doesNotContain("\u001b");

        await().atMost(PATIENCE).pollInSameThread().untilAsserted(() -> run("ping db -i " + phone));
        assertThat(explain(phone)).contains("can dial 'db'.");
        assertThat(run("requests -i " + phone)).containsPattern(id + " .* approved +bob");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(SLACK)
                        .filteredOn(message -> message.contains("incident 412 &lt;!channel&gt;"))
                        .satisfiesExactly(
                                asked -> assertThat(asked)
                                        .contains(
                                                "Person: alice", "Service: db", "For: 2h", "ziti-pekko approve " + id),
                                approved -> assertThat(approved).contains("Access request approved", "By: bob")));
    }

    @Test
    void theServersOwnAdministratorsLiftNoVerification() {
        assertThat(run("expose", "news", "--on", "router1", "--to", "80", "--allow", "#all"))
                .doesNotContain("without proof");
    }

    @Test
    void anAdministratorDecidesTooAndARequesterCanWithdraw() {
        assertThat(run("deny " + ask("wiki", "typo") + " -i " + phone)).startsWith("Withdrew");
        String id = ask("wiki", "curious");

        assertThat(run("deny " + id + " --comment later")).startsWith("Denied");

        assertThat(run("requests")).containsPattern("(?s)withdrawn +alice +typo.*denied +ctrl1-admin +later +curious");
        assertThat(refusal("approve " + id))
                .isEqualTo("ziti-pekko: request " + id + " was already denied by ctrl1-admin");
        assertThat(run("history --limit 1000").lines().filter(line -> line.contains(id)))
                .as("newest first, and not also as an administrator's change")
                .satisfiesExactly(
                        denied -> assertThat(denied).contains("alice", "wiki", "denied by ctrl1-admin", "later"),
                        asked -> assertThat(asked).contains("alice", "wiki", "requested", "curious"));
        assertThat(run("list request-policies")).containsPattern("wiki.requests +@wiki .*eng .*leads +4h");
    }

    /** {@code DashboardIT} and {@code AdministrationIT} use the same routes with a browser. */
    @Test
    void theDashboardListsServicesAndPreviewsWhoWouldLoseThem() {
        run("expose payroll --on router1 --to 80 --allow person:bob");

        assertThat(run("api GET /dashboard/")).contains("/dashboard/files/main.js");
        assertThat(run("api GET /dashboard/files/main.js")).contains("import ");
        await().atMost(PATIENCE)
                .pollInSameThread()
                .untilAsserted(() -> assertThat(run("api GET /dashboard/data/services?search=payroll"))
                        .contains("payroll"));
        assertThat(run("api POST /dashboard/data/preview -f method=POST -f path=people/revoke -f body[who]=person:bob"))
                .contains("payroll");
        assertThat(
                        run(
                                "api POST /dashboard/data/preview -f method=POST -f path=people/revoke -f body[who]=person:alice"))
                .doesNotContain("payroll");
        assertThat(explain(bob)).doesNotContain("revoked");
    }

    /** Without {@code sdkInfo}, a login's token works alone, and routers know it. */
    @Test
    void aTokenThatARouterCouldUseNeitherAsksNorDecidesNorLists() throws IOException {
        String id = ask("vault", "audit");
        ZitiIdentityFile file = ZitiIdentityFile.read(Path.of(bob));
        ControllerClient client = new ControllerClient(
                file.controllers(),
                SslContexts.client(Identity.load(file.identityConfig().orElseThrow())),
                PATIENCE);
        ObjectNode empty = JsonNodeFactory.instance.objectNode();
        String token = client.post("/authenticate?method=cert", empty, null)
                .toCompletableFuture()
                .join()
                .path("token")
                .asText();

        for (var call : List.of(
                client.get("/access-requests", token),
                client.post("/access-requests", empty, token),
                client.post("/access-requests/" + id + "/approve", empty, token),
                client.post("/access-requests/" + id + "/deny", empty, token))) {
            assertThatThrownBy(call.toCompletableFuture()::join)
                    .hasMessageContaining("need a login with a certificate");
        }
    }

    private static String ask(String service, String reason) {
        return run("request", service, "--for", "2h", "--reason", reason, "-i", laptop)
                .replaceFirst("(?s).*ziti-pekko approve (\\w+).*", "$1");
    }

    private static String explain(String identity) {
        return cli.attempt("explain", "db", "-i", identity).out();
    }

    /** Returns the identity file. */
    private static String join(String machine, String invitation) throws IOException {
        String token = run("invite " + invitation).strip().replaceFirst(".* ", "");
        run("up", token, "--enroll-only", "--home", folder.resolve(machine).toString());
        try (Stream<Path> files = Files.list(folder.resolve(machine).resolve("identities"))) {
            return files.map(Path::toString)
                    .filter(file -> file.endsWith(".json"))
                    .findAny()
                    .orElseThrow();
        }
    }

    private static String run(String... words) {
        String[] all = words.length == 1 ? words[0].split(" ") : words;
        return cli.run(all);
    }

    private static String refusal(String line) {
        return cli.refusal(line.split(" ")).strip();
    }

    private static void serve(String... options) {
        server = cli.server(folder.resolve("net"), options).serving();
    }
}
