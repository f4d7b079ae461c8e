package io.zitipekko.command.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.api.client.factor.QrCode;
import io.zitipekko.command.KnownHomes;
import io.zitipekko.command.edge.login.JoinUrl;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.quickstart.VerifiedExchange;
import io.zitipekko.node.LocalSystem;
import io.zitipekko.node.controller.StoreCopy;
import io.zitipekko.node.trace.TracedSystem;
import io.zitipekko.overlay.Commands;
import io.zitipekko.overlay.Jvm;
import io.zitipekko.overlay.Running;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.sdk.session.ControllerClient;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.tls.SslContexts;
import io.zitipekko.transport.tls.SystemRoots;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code server}, {@code invite}, {@code up} and the backup archive, on one network. */
class ServerIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int PORT = FreePorts.neighbors(2);

    @TempDir
    static Path folder;

    private static Commands cli;
    private static Path home;
    private static Commands.Background server;
    private static String firstOutput;

    @BeforeAll
    static void start() throws IOException {
        cli = new Commands(folder);
        home = folder.resolve("net");
        // What a first run leaves that is killed while it creates the CA.
        Files.createDirectories(home.resolve("pki/root-ca/certs"));
        Files.writeString(home.resolve("pki/root-ca/certs/root-ca.chain.pem"), "-----BEGIN");
        Files.createFile(home.resolve("server.lock"));
        firstOutput = serve("--address", "localhost:" + PORT, "--router-port", Integer.toString(PORT + 1));
    }

    @AfterAll
    static void stop() throws InterruptedException {
        server.close();
    }

    private static String serve(String... options) {
        server = cli.server(home, options);
        return server.serving().out();
    }

    private static String run(String... words) {
        return cli.run(words);
    }

    private static String invite(String arguments) {
        String line = run(("invite " + arguments).split(" "));
        assertThat(line).matches("ziti-pekko up [\\w.-]+\\R");
        return line.strip().substring("ziti-pekko up ".length());
    }

    private static String machine(String name) {
        return folder.resolve(name).toString();
    }

    /** Returns the identity file. */
    private static Path up(String machine, String token) throws IOException {
        run("up", token, "--enroll-only", "--home", machine(machine));
        try (Stream<Path> files = Files.list(Path.of(machine(machine), "identities"))) {
            List<Path> identities =
                    files.filter(file -> file.toString().endsWith(".json")).toList();
            assertThat(identities).hasSize(1);
            return identities.get(0);
        }
    }

    private static JsonNode list(String collection, String filter) {
        return cli.login().client().list(collection, filter).path("data");
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    @Test
    void theFirstRunNamesItsPortsButNotThePassword() throws IOException {
        String password = Files.readString(home.resolve("admin-password")).strip();

        assertThat(firstOutput)
                .contains(
                        "localhost:" + PORT,
                        "localhost:" + (PORT + 1),
                        "You are logged in",
                        "invite",
                        "root-ca/keys offline")
                .doesNotContain(password);
        assertThat(mode(home.resolve("admin-password"))).isEqualTo("rw-------");
        assertThat(mode(home.resolve("server-admin.json"))).isEqualTo("rw-------");
        assertThat(list("edge-routers", "name=\"router1\" and online=true")).hasSize(1);
    }

    @Test
    void aSecondServerIsRefusedForItsHomeOrItsPort() {
        assertThat(cli.refusal("server", "--home", home.toString())).contains("is in use");
        assertThat(cli.refusal("server", "--home", machine("other"), "--address", "localhost:" + PORT))
                .contains("port " + PORT + " is unavailable");
        assertThat(cli.refusal("server", "--home", machine("other"))).contains("add --address");
    }

    @Test
    void aRefusalLeadsWithItsReason() {
        assertThat(cli.refusal("status", "--limit", "501"))
                .isEqualToIgnoringNewLines(
                        "ziti-pekko: expected 0 to 500 (GET diagnosis/status, field 'limit': HTTP 400 COULD_NOT_VALIDATE)");
        Commands other = new Commands(folder.resolve("refused"));
        assertThat(other.refusal("login", "localhost:" + PORT, "--yes", "-u", "nobody", "-p", "wrong-password"))
                .startsWith("ziti-pekko: login failed: wrong username or password")
                .contains("HTTP 401 INVALID_AUTH)");
        other.run("login", "localhost:" + PORT, "--yes", "--token", "expired");
        assertThat(other.refusal("list", "services")).startsWith("ziti-pekko: the login has expired");
    }

    @Test
    void loginTakesTheUrlOfUpWithoutAQuestionAndRefusesAnotherPin() throws IOException {
        String url =
                cli.call(() -> JoinUrl.of(cli.login(), cli.login().client())).orElseThrow();
        String password = Files.readString(home.resolve("admin-password")).strip();
        Commands laptop = new Commands(folder.resolve("pinned"));

        assertThat(laptop.refusal(
                        "login", url.replaceFirst("=.*", "=" + "A".repeat(43)), "--yes", "-u", "admin", "-p", password))
                .contains("no controller with a SPIFFE id under the pinned CA");
        assertThat(laptop.refusal("login", "localhost:" + PORT, "-u", "admin", "-p", password))
                .contains("cannot confirm the CA certificates");
        laptop.run("login", url, "-u", "admin", "-p", password);
        laptop.run("login", "-u", "admin", "-p", password);

        assertThat(laptop.run("list", "edge-routers")).contains("router1");
    }

    @Test
    void aLoginSaysWhenItReplacesThatOfAnotherNetwork() throws IOException {
        Commands laptop = new Commands(folder.resolve("two networks"));
        X509Certificate other = CertificateAuthority.selfSignedRoot(
                        CertificateSubject.commonName("other"), KeyPairs.p256(), "other", Duration.ofDays(1))
                .certificate();
        laptop.call(() -> SavedLogin.lasting(
                        "https://other.example.com", folder.resolve("other.json"), Pem.write(List.of(other)))
                .offer(true));
        String[] login = {"login", "-f", home.resolve("server-admin.json").toString()};

        assertThat(laptop.attempt(login).err())
                .contains("replaces the login to another network, at https://other.example.com.");
        assertThat(laptop.attempt(login).err()).isEmpty();
    }

    @Test
    void aLoginWhoseServerWasDeletedSaysWhatToDo() {
        Commands laptop = new Commands(folder.resolve("deleted server"));
        Path gone = folder.resolve("gone/server-admin.json");
        laptop.call(() -> SavedLogin.lasting(
                        "https://localhost:1", gone, cli.login().caPem())
                .offer(true));

        assertThat(laptop.refusal("invite", "app"))
                .contains("the saved login for https://localhost:1 needs " + gone, "start 'server' again")
                .containsOnlyOnce(gone.toString());
    }

    @Test
    void aControllerThatIsInNoActorClusterIsNamed() {
        assertThat(cli.attempt("fabric", "fleet", "list", "--actor-cluster").err())
                .contains("the controller at " + cli.login().url() + " is in no actor cluster");
    }

    @Test
    @Tag("full")
    void aPublicNameLeadsALoginToTheControllerAndItsPortAnswersWithoutSni() throws Exception {
        TestPki web = new TestPki("web");
        KeyPair keys = KeyPairs.p256();
        int port = FreePorts.neighbors(1);
        Path chain = Files.writeString(
                folder.resolve("public.pem"),
                Pem.write(web.node("net", keys, List.of("net.test"))
                        .serverChains()
                        .get(0)
                        .chain()));
        Path key = Files.writeString(folder.resolve("public.key"), Pem.write(keys.getPrivate()));
        Path roots = Files.writeString(folder.resolve("roots.pem"), Pem.write(web.root.certificate()));
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost net.test\n");
        Path config = home.resolve("controller.yml");
        String before = Files.readString(config);
        server.close();
        Files.writeString(
                config,
                before + "\npublic: {address: 'net.test:" + port + "', cert: " + chain + ", key: " + key + "}\n");
        serve();
        // The server has read it, and other tests expect no public name after a restart.
        Files.writeString(config, before);
        try {
            String password = Files.readString(home.resolve("admin-password")).strip();
            for (List<String> proof : List.of(
                    List.of("-u", "admin", "-p", password),
                    List.of("-f", home.resolve("server-admin.json").toString()))) {
                List<String> login = Jvm.program();
                login.add(1, "-Djdk.net.hosts.file=" + hosts);
                login.addAll(List.of("login", "https://net.test:" + port));
                login.addAll(proof);
                try (Running process = Running.start(
                        Map.of("SSL_CERT_FILE", roots.toString(), "ZITI_CONFIG_DIR", machine("public")), login)) {
                    assertThat(process.end(0))
                            .contains("logged in to https://localhost:" + PORT)
                            .doesNotContain("SHA-1");
                }
            }
            assertThat(new Commands(Path.of(machine("public"))).run("list", "edge-routers"))
                    .contains("router1");

            // Java sends no SNI for an IP address.
            String byAddress = "https://127.0.0.1:" + port;
            assertThat(new HttpsCalls(
                                    SystemRoots.tls(SystemRoots.under(List.of(web.root.certificate()))),
                                    PATIENCE,
                                    1 << 20)
                            .sendAndWait("GET", URI.create(byAddress + "/dashboard/"), Map.of(), null)
                            .status())
                    .isEqualTo(200);
            assertThat(new Commands(folder.resolve("wary"))
                            .refusal("login", byAddress, "--yes", "-u", "admin", "-p", password))
                    .contains("has no certificate that this machine trusts", "#ca=PIN");
        } finally {
            server.close();
            serve();
        }
    }

    @Test
    void aPersonIsOnlineWithoutServicesAndShownOnceWithTheHostsOfTheirDevices() throws Exception {
        Path laptop = up("olga1", invite("laptop --person olga --group ops2"));
        up("olga2", invite("desk --person olga"));
        up("abe1", invite("laptop --person abe --group ops2"));
        run("revoke", "abe");
        ActorSystem<Void> system = TracedSystem.ofApplication("application", LocalSystem.config("ziti-application"));
        try {
            ZitiContext ziti = ZitiContext.connect(system, laptop, ZitiOptions.DEFAULTS)
                    .toCompletableFuture()
                    .join();
            var _ = ziti.serviceChanges(List.of()).run(system);

            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(run("list", "people", "name=\"olga\""))
                                    .containsPattern(
                                            " laptop (\\[.+] )?with \\w+ \\(online\\), desk \\(offline\\) +olga-laptop-\\w+,olga-desk-\\w+"));
            assertThat(ziti.get("current-identity")
                            .toCompletableFuture()
                            .join()
                            .path("displayName")
                            .asText())
                    .isEqualTo("olga on laptop");

            assertThat(run("expose", "shown", "--on", "router1", "--to", "127.0.0.1:" + PORT, "--allow", "group:ops2"))
                    .contains("+ olga may dial shown", " explain person:olga shown");
            assertThat(cli.attempt("explain", "person:olga", "shown").out())
                    .contains("'olga on laptop' dial 'shown'")
                    .doesNotContain("olga-");
            String desk = list("identities", "name contains \"olga-desk\"")
                    .path(0)
                    .path("name")
                    .asText();
            assertThat(cli.attempt("revoke", desk).out()).contains("Identity 'olga on desk' is disabled.");
            assertThat(cli.attempt("explain", desk, "shown").out())
                    .contains("'olga on desk' cannot dial 'shown'", " " + desk);
            assertThat(run("expose", "shown", "--allow", desk))
                    .contains("- olga may no longer dial shown")
                    .doesNotContain("explain");
        } finally {
            system.terminate();
            cli.attempt("unexpose", "shown");
        }
    }

    @Test
    void upEnrollsOnceAndAnEnrolledIdentityIsInvitedAgainOnlyOnPurpose() throws IOException {
        String replaced = invite("alice");
        String token = invite("alice --role staff");
        assertThat(cli.refusal("up", replaced, "--home", machine("laptop")))
                .matches(
                        "ziti-pekko: the token is not valid: it was used.*'invite --uses'.*\\(enrollment at localhost:\\d+: HTTP 400 INVALID_ENROLLMENT_TOKEN\\)\\R")
                .doesNotContain(replaced);

        Path mail =
                Files.writeString(folder.resolve("mail"), "> ziti-pekko up " + token.replaceAll("(.{60})", "$1\r\n> "));
        Path file = up("laptop", mail.toString());
        String first = Files.readString(file);
        up("laptop", token);

        assertThat(file).hasContent(first);
        assertThat(mode(file)).isEqualTo("rw-------");
        assertThat(list("identities", "name=\"alice\"").findValue("roleAttributes"))
                .hasToString("[\"staff\"]");
        assertThat(cli.refusal("invite", "alice")).contains("already enrolled", "--re-enroll");
        assertThat(Files.readString(up("laptop", invite("alice --re-enroll")))).isNotEqualTo(first);
    }

    @Test
    void aReEnrollmentNamesTheExternalIdThatStillLogsIn() {
        run("edge", "create", "identity", "badge", "--external-id", "badge-7");

        assertThat(cli.attempt("invite", "badge", "--re-enroll").err())
                .contains("warning:", "external ID 'badge-7'", "revoke badge");
    }

    @Test
    void anInvitationForAnAppIsTheTokenAloneAsAPrivateFileAndAQrCode() throws IOException {
        Path file = folder.resolve("phone.jwt");
        Path picture = folder.resolve("phone.png");
        assertThat(cli.refusal("invite", "--person", "quinn", "--qr-file", folder.toString()))
                .contains(folder.toString());

        String shown =
                run("invite", "--person", "quinn", "-o", file.toString(), "--qr-file", picture.toString(), "--qr");

        String token = Files.readString(file);
        assertThat(token).matches("[\\w-]+\\.[\\w-]+\\.[\\w-]+").hasSizeLessThanOrEqualTo(520);
        assertThat(picture).hasBinaryContent(QrCode.png(token));
        assertThat(shown).isEqualTo(QrCode.forTerminal(token));
        for (Path secret : List.of(file, picture)) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)))
                    .isEqualTo("rw-------");
        }
        assertThat(list("identities", "name contains \"quinn-\"")).hasSize(1);
        assertThat(cli.refusal("invite", "far", "--router", "--qr")).contains("leave out");
    }

    @Test
    void aPersonsDevicesHostNothingByDefaultAndEndWithOneReceipt() throws IOException {
        String first = invite("--person pia --group eng");
        assertThat(run("up", first, "--enroll-only", "--strict", "--home", machine("pia1")))
                .contains("Limits: targets none;");
        assertThat(run("up", "--enroll-only", "--home", machine("pia1"))).contains("Limits: targets none;");
        assertThat(run(
                        "up",
                        invite("desk --person pia"),
                        "--enroll-only",
                        "--allow-target",
                        "127.0.0.1:80",
                        "--home",
                        machine("pia2")))
                .contains("Limits: targets 127.0.0.1:80;");
        assertThat(run("update", "person", "pia", "--group", "group:eng,ops")).contains("eng, ops");
        assertThat(run("list", "people"))
                .containsPattern("pia +active +eng,ops +.+ \\(offline\\), desk \\(offline\\) +pia-\\w+,pia-desk-\\w+");

        assertThat(cli.attempt("revoke", "pia").out())
                .contains("Revoked person 'pia'. Devices disabled: 2.", "Routers: ")
                .doesNotContain("router1: UNCONFIRMED");
        assertThat(cli.refusal("invite", "--person", "pia")).contains("is revoked");
        assertThat(cli.refusal("revoke", "--undo", "--dry-run", "person:typo")).contains("is no identity or person");
        assertThat(cli.refusal("revoke", "--logins", "person:typo")).contains("is no identity or person");
        assertThat(run("revoke", "--undo", "person:pia")).contains("Devices enabled: 2 of 2.");
        invite("pia");
        assertThat(cli.refusal("revoke", "pia")).contains("is an identity and a person");
        assertThat(run("revoke", "--logins", "--dry-run", "person:pia"))
                .containsPattern("device +pia-desk-\\w+ +\\S+ +can log in");
        assertThat(cli.attempt("revoke", "person:pia").out())
                .containsPattern("NOT REVOKED: identity 'pia' may be the same person as 'pia'. .* revoke name:pia\\R$");
        assertThat(run("delete", "person", "pia")).contains("deleted pia");
        assertThat(list("identities", "name contains \"pia-\"")).isEmpty();
    }

    @Test
    void theHistoryTellsWhoReachedWhatAndEachPersonOnlyTheirOwn() throws Exception {
        String hostToken = invite("books1");
        int port = FreePorts.neighbors(1);
        String laptop =
                up("hana1", invite("laptop --person hana --group audit")).toString();
        String phone = up("hana2", invite("phone --person hana")).toString();
        Path ivan = up("ivan", invite("--person ivan"));
        run("expose", "books", "--on", "books1", "--to", Integer.toString(port), "--allow", "group:audit");
        ServerSocket listening = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        Commands.Background host =
                cli.start("host", "-i", up("books1", hostToken).toString(), "books", "127.0.0.1:" + port);
        try (listening) {
            await().atMost(PATIENCE)
                    .until(() -> !list("terminators", "service.name=\"books\"").isEmpty());
            run("ping", "books", "-i", laptop);
            assertThat(askForSession(ivan, cli.login().client().resolve("services", "books")))
                    .isNotEqualTo(201);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(history("--service books --since 7d"))
                            .containsPattern("connection +refused +ivan +ivan-\\w+ +books ")
                            .containsPattern("connection +ok +hana +hana-laptop-\\w+ +books +\\d+m?s .*"
                                    + "policy books.dial, host books1, verified"));
            // The router's usual report would take a minute or more.
            await().atMost(Duration.ofSeconds(15))
                    .untilAsserted(() -> assertThat(history("--service books --result ok"))
                            .containsPattern("books +\\d+m?s +[\\d.]+ k?B +[\\d.]+ k?B "));
        } finally {
            host.close();
        }
        run("update", "service", "books", "--name", "ledger");

        // The second connection of 'ping' has searched a direct path.
        assertThat(history("--service ledger --kind connection --result ok --csv"))
                .hasLineCount(3)
                .contains(",books,books1,books.dial,");
        assertThat(history("--service ledger --kind change"))
                .containsPattern("ctrl1-admin +ledger +updated service 'ledger': tags, name");
        assertThat(history("--service ledger --until 1h")).isEqualTo("No records match.\n");
        assertThat(history("--person HANA --kind login"))
                .contains("hana-laptop-")
                .doesNotContain("ivan");
        assertThat(history("--limit 3 --csv")).hasLineCount(4);
        assertThat(JsonText.orMissing(history("--device books1 -j")).findValuesAsText("kind"))
                .contains("login");
        assertThat(cli.refusal("history", "--result", "good")).contains("ok, refused, failed");
        assertThat(cli.refusal("history", "--person", "")).contains("person", "expected one value");

        assertThat(history("-i " + phone))
                .containsPattern("connection +ok +hana +hana-laptop-\\w+ +books ")
                .doesNotContain("ivan", "books1", "books.dial");
        assertThat(history("--kind connection -i " + ivan))
                .containsPattern("(?m)refused +ivan +ivan-\\w+ +books$")
                .doesNotContain("hana");
        assertThat(cli.refusal("history", "--person", "hana", "-i", ivan.toString()))
                .contains("only your own");

        run("delete", "service", "ledger");
        run("delete", "person", "hana");
        assertThat(history("--service books --person hana --kind connection")).contains("hana-laptop-");
        assertThat(history("-i " + up("hana3", invite("--person hana --force"))))
                .doesNotContain("hana-laptop-");
        assertThat(history("--person hana")).contains("created person 'hana'").doesNotContain("hana-laptop-");
        run("delete", "person", "hana");
        assertThat(cli.refusal("history", "--person", "hana")).contains("'hana' fits 2 deleted people: ask for id:");
    }

    private static String history(String options) {
        return run(("history " + options).split(" "));
    }

    /** An SDK does not ask for a service that it does not see. Returns the status. */
    private static int askForSession(Path identity, String serviceId) throws IOException {
        ZitiIdentityFile file = ZitiIdentityFile.read(identity);
        HttpsCalls calls = new HttpsCalls(
                SslContexts.client(Identity.load(file.identityConfig().orElseThrow())), PATIENCE, 1 << 20);
        String api = "https://localhost:" + PORT + "/edge/client/v1/";
        String login = calls.send(
                        "POST",
                        URI.create(api + "authenticate?method=cert"),
                        Map.of("Content-Type", "application/json"),
                        "{}")
                .toCompletableFuture()
                .join()
                .body();
        String token = JsonText.orMissing(login).at("/data/token").asText();
        return calls.send(
                        "POST",
                        URI.create(api + "sessions"),
                        Map.of("Content-Type", "application/json", "zt-session", token),
                        "{\"type\": \"Dial\", \"serviceId\": \"" + serviceId + "\"}")
                .toCompletableFuture()
                .join()
                .status();
    }

    @Test
    void aUrlBeforeATokenMustLeadToItsNetworkAndStartsNoLogin() {
        String url =
                cli.call(() -> JoinUrl.of(cli.login(), cli.login().client())).orElseThrow();
        String other = url.replaceFirst("=.*", "=" + "A".repeat(43));
        String token = invite("pod");

        assertThat(cli.refusal("up", other, token, "--enroll-only", "--home", machine("pod")))
                .contains("under the pinned CA");
        run("up", url, token, "--enroll-only", "--home", machine("pod"));

        assertThat(list("identities", "name=\"pod\"").at("/0/authenticators").has("cert"))
                .isTrue();
        // A later start asks no server, so it works during an outage too.
        run("up", other, token, "--enroll-only", "--home", machine("pod"));
    }

    @Test
    void aKeyEnrollsEachMachineOnceUntilItIsRevoked() throws IOException {
        String key = invite("ci --uses 5 --expires 2d --role runners --ephemeral");

        up("runner1", key);
        up("runner1", key);
        up("runner2", key);

        assertThat(list("identities", "name contains \"ci-\" and anyOf(roleAttributes)=\"runners\""))
                .hasSize(2);
        assertThat(run("invite", "--list")).containsPattern("ci +key +2 of 5 +\\S+ +runners +1h");
        run("invite", "--revoke", "ci");
        assertThat(cli.refusal("up", key, "--home", machine("runner3"))).contains("INVALID_ENROLLMENT_TOKEN");
    }

    @Test
    void aServiceBetweenEndsOfUpIsVerifiedUntilAnotherIdentityMayUseIt() throws Exception {
        String token = invite("web1");
        int port = FreePorts.neighbors(1);
        String expose = "expose web --on web1 --to " + port + " --allow #web";
        assertThat(run(expose.split(" "))).contains("must be verified").doesNotContain("is optional for");
        String wendy = up("wendy", invite("wendy --role web")).toString();
        up("robot", invite("robots --uses 1 --role web"));
        ServerSocket listening = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        Commands.Background host = cli.start("host", "-i", up("web1", token).toString(), "web", "127.0.0.1:" + port);
        try (listening) {
            await().atMost(PATIENCE)
                    .until(() -> !list("terminators", "service.name=\"web\"").isEmpty());

            assertThat(explain()).contains("accepted a trial connection", "verification required (auto)");
            assertThat(run("ping", "web", "-i", wendy)).contains("verified, post-quantum");
            assertThat(status()).doesNotContain("is optional for");
            assertThat(needsNoProof(wendy, "Bind")).isFalse();

            Path dave = Files.writeString(folder.resolve("dave.jwt"), invite("dave"));
            run("enroll", dave.toString(), "-o", machine("dave.json"));
            Path file = Files.writeString(folder.resolve("web.yml"), "identities: {dave: {roleAttributes: web}}");
            String lifts = "! dave may dial web without proof";

            assertThat(run("plan", file.toString())).doesNotContain(lifts);
            run("apply", file.toString());
            assertThat(status()).doesNotContain("is optional for");

            assertThat(run("expose", "--verified", "web")).contains("verified: (not set) -> true");
            assertThat(run("expose", "web", "--no-verified")).contains("verified: true -> false");
            assertThat(status()).contains("unverified connections are accepted by");
            assertThat(run("expose", "web", "--verified", "auto")).contains("must be verified");
            assertThat(cli.refusal("expose", "web", "--verified=maybe")).contains("one of auto, true, false");
            assertThat(needsNoProof(wendy, "Bind")).isFalse();
            assertThat(run("expose", "web", "--on", "web1,router1,dave")).doesNotContain("without proof");
            assertThat(needsNoProof(wendy, "Bind")).isTrue();
        } finally {
            host.close();
            run("unexpose", "web");
        }
    }

    /** The exit code says that the client is offline. */
    private static String explain() {
        return cli.attempt("explain", "wendy", "web").out();
    }

    /** Asks as an own end does before it goes on with a peer of the service {@code web} that gives no proof. */
    private static boolean needsNoProof(String identityFile, String type) throws IOException {
        ZitiIdentityFile identity = ZitiIdentityFile.read(Path.of(identityFile));
        ActorSystem<Void> system = TracedSystem.ofApplication("application", LocalSystem.config("ziti-application"));
        try {
            ZitiContext ziti =
                    ZitiContext.connect(system, identity).toCompletableFuture().join();
            ServiceDetail web = ziti.knownService("web").toCompletableFuture().join();
            assertThat(web.autoVerified()).isTrue();
            ApiSession session = ziti.apiSession().toCompletableFuture().join();
            return new ControllerClient(identity.controllers(), SslContexts.client(session.routerIdentity()), PATIENCE)
                    .post(
                            "/services/" + web.id() + "/verify-peer",
                            JsonNodeFactory.instance
                                    .objectNode()
                                    .put("type", type)
                                    .put("unproved", true),
                            session.token())
                    .toCompletableFuture()
                    .join()
                    .path("allowed")
                    .asBoolean();
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }
    }

    @Test
    void aRouterBehindNatLinksButAdvertisesNothingAndKeepsToItsLimits() throws InterruptedException, IOException {
        Commands.Background router =
                cli.start("up", invite("office --router"), "--home", machine("office"), "--no-host");
        try (ServerSocketChannel lan = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0))) {
            var client = cli.login().client();
            await().atMost(PATIENCE).until(() -> client.links().size() == 1);

            assertThat(list("edge-routers", "name=\"office\"").findValue("supportedProtocols"))
                    .isEmpty();
            assertThat(run("expose", "lan", "--on", "office", "--to", "1", "--dry-run"))
                    .doesNotContain("is optional for");

            int port = lan.socket().getLocalPort();
            run("expose", "nas", "--on", "office", "--to", "127.0.0.1:" + port, "--allow", "router1");
            awaitExplained("FAILED +host +host 'office' refuses: .*--no-host");
            invite("--person nora");
            run("expose", "nas", "--add", "--allow", "person:nora");
            run("expose", "printer", "--on", "office", "--to", "printer.lan:" + port, "--allow", "person:nora");
            assertThat(cli.attempt("explain", "person:nora", "nas").out())
                    .as("for a person whose device has not enrolled")
                    .containsPattern("host 'office' refuses: .*--no-host")
                    .doesNotContain("they may dial");
            run("unexpose", "printer");
            for (String binding : List.of("transport", "edge_transport")) {
                run("fabric", "create", "terminator", "nas", "office", "tcp:127.0.0.1:" + port, "--binding", binding);
                awaitExplained("FAILED +target .*--no-host");
                client.delete(
                        "terminators",
                        client.list("terminators", "binding=\"" + binding + "\"")
                                .at("/data/0/id")
                                .asText());
            }
            run("unexpose", "nas");
            run("delete", "person", "nora");
            lan.configureBlocking(false);
            assertThat(lan.accept()).isNull();
        } finally {
            router.close();
        }
        // A stopped router would keep the receipts of other tests incomplete.
        run("edge", "delete", "edge-router", "office");
        run("edge", "dismiss", "office");
    }

    private static void awaitExplained(String pattern) {
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(500))
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                cli.attempt("explain", "router1", "nas").out())
                        .containsPattern(pattern));
    }

    @Test
    void upKeepsItsLimitsAndDoesNotStartWithoutThem() throws IOException {
        String[] up = {"up", invite("limited"), "--enroll-only", "--home", machine("limited")};

        assertThat(run(up)).contains("Limits: open");
        assertThat(run(with(up, "--strict")))
                .contains("Limits: targets localhost; names *.ziti; routes none; no direct paths.");
        assertThat(run(with(up, "--no-host")))
                .contains("Limits: targets none; names *.ziti; routes none; no direct paths.");
        assertThat(cli.refusal(with(up, "--allow-route", ""))).contains("--allow-route: ''");
        assertThat(run(with(up, "--no-strict"))).contains("Limits: targets none; names open; routes open.");

        Files.writeString(Path.of(machine("limited"), "limits"), "--no-hots");
        assertThat(cli.refusal(up)).contains("cannot use the limits", "--no-hots");
    }

    private static String[] with(String[] command, String... options) {
        return Stream.concat(Stream.of(command), Stream.of(options)).toArray(String[]::new);
    }

    @Test
    void anEncryptedArchiveWithoutTheRootKeyRestoresTheNetworkElsewhere() throws Exception {
        ZitiIdentityFile identity = ZitiIdentityFile.read(up("db1", invite("db1")));
        for (String entity : List.of(
                "service echo",
                "service-policy dial Dial --identity-roles @db1 --service-roles @echo",
                "service-policy bind Bind --identity-roles @db1 --service-roles @echo",
                "edge-router-policy db1 --identity-roles @db1 --edge-router-roles #all",
                "service-edge-router-policy echo --service-roles @echo --edge-router-roles #all")) {
            run(("edge create " + entity).split(" "));
        }
        Path archive = folder.resolve("backup.zip");
        run("controller", "backup", home.toString(), archive.toString());
        KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
        String key = "--decrypt-with="
                + Files.write(folder.resolve("key"), pair.getPrivate().getEncoded());
        String encrypted = machine("backup.zip.age");
        assertThat(run(
                        "controller",
                        "backup",
                        home.toString(),
                        encrypted,
                        "--encrypt-to=" + pair.getPublic(),
                        "--without-root-key"))
                .contains("left out " + home.resolve("pki/root-ca/keys/root-ca.key"));
        server.close();
        StoreCopy.delete(home);
        home = folder.resolve("else where");

        assertThat(cli.refusal("controller", "restore", encrypted, home.toString()))
                .contains("is encrypted");
        run("controller", "restore", encrypted, home.toString(), key);
        run("controller", "restore", archive.toString(), machine("whole"));
        String config = Files.readString(home.resolve("controller.yml"));
        assertThat(cli.refusal("server", "--home", home.toString(), "--address", "other.example.net"))
                .contains("has the address localhost:" + PORT);
        assertThat(serve()).contains("You are logged in");
        run("ops", "confirm-restore", "--yes");

        ActorSystem<Void> system = TracedSystem.ofApplication("application", LocalSystem.config("ziti-application"));
        try {
            VerifiedExchange.host(system, identity, "echo", PATIENCE);
            assertThat(VerifiedExchange.exchange(system, identity, "echo", 1 << 16)
                            .bytes())
                    .isEqualTo(1 << 16);
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }
        assertThat(home.resolve("controller.yml")).hasContent(config);
        assertThat(mode(archive)).isEqualTo("rw-------");
        assertThat(home.resolve("pki/root-ca/keys")).doesNotExist();
        assertThat(KnownHomes.in(folder))
                .as("the homes that exec hides")
                .containsAll(Stream.of("net", "db1", "whole")
                        .map(folder.toRealPath()::resolve)
                        .toList());
        up("after the restore", invite("carol"));
        assertThat(folder.resolve("whole/pki/root-ca/keys"))
                .as("of the unencrypted archive")
                .doesNotExist();
        assertThat(mode(folder.resolve("whole/pki/intermediate-ca/keys/intermediate-ca.key")))
                .isEqualTo("rw-------");
        assertThat(cli.refusal("controller", "restore", archive.toString(), home.toString()))
                .contains("is not empty");
        assertThat(run("controller", "compare", archive.toString(), encrypted, key)
                        .lines())
                .hasSize(1);
        assertThat(run(
                                "controller",
                                "compare",
                                archive.toString(),
                                folder.resolve("whole").toString())
                        .lines())
                .hasSize(1);
        assertThat(cli.attempt("controller", "compare", archive.toString(), encrypted, key)
                        .err())
                .doesNotContain("warning");
        assertThat(cli.attempt(
                                "controller",
                                "compare",
                                archive.toString(),
                                folder.resolve("whole").toString())
                        .err())
                .contains("warning: this list may miss revocations", "has not run yet");
    }

    @Test
    void aNetworkStaysStrictUntilAStartSaysOtherwise() throws InterruptedException {
        assertThat(status())
                .containsPattern("open +security +not strict")
                .doesNotContainPattern("names are not fixed.*'router1'");

        server.close();
        serve("--strict");
        server.close();
        serve();

        assertThat(status()).containsPattern("security +strict");
        assertThat(status("-j")).containsPattern("\"strict\" ?: true");

        server.close();
        serve("--no-strict");

        assertThat(status()).containsPattern("open +security +not strict");
    }

    /** Other tests leave problems behind, so the exit code varies. */
    private static String status(String... options) {
        return cli.attempt(
                        Stream.concat(Stream.of("status"), Stream.of(options)).toArray(String[]::new))
                .out();
    }

    @Test
    void anExcludedRouterKeepsReceiptsIncompleteUntilItConfirmsOrIsDismissed()
            throws IOException, InterruptedException {
        up("leaver", invite("leaver"));
        for (String name : List.of("lost", "back")) {
            run("up", invite(name + " --router"), "--enroll-only", "--home", machine(name));
            run("edge", "delete", "edge-router", name);
        }
        server.close();
        serve();

        Commands.Result incomplete = cli.attempt("revoke", "leaver");
        assertThat(incomplete.code()).isOne();
        assertThat(incomplete.out()).contains("lost: UNCONFIRMED, it was deleted", "back: UNCONFIRMED");
        assertThat(status()).containsPattern("unconfirmed .*'lost'");
        assertThat(cli.refusal("edge", "dismiss", "router1")).contains("disable or delete it first");

        Commands.Background router = cli.start("up", "--home", machine("back"));
        try {
            await().atMost(PATIENCE)
                    .until(() -> !list("unconfirmed-routers", "")
                            .findValuesAsText("name")
                            .contains("back"));
        } finally {
            router.close();
        }
        assertThat(run("edge", "dismiss")).containsPattern("lost.*deleted");
        run("edge", "dismiss", "lost");

        assertThat(cli.attempt("revoke", "leaver").out()).doesNotContain("lost:", "back:");
    }
}
