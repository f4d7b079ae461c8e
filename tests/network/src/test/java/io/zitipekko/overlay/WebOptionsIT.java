package io.zitipekko.overlay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jwt.SignedJWT;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.web.WebSecrets;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.identity.pem.Pem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.slf4j.LoggerFactory;

/** What single web apps need, and apps that only browsers forgive. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("slow")
final class WebOptionsIT {
    private final int httpPort = FreePorts.neighbors(1);
    private WebNetwork net;

    @BeforeAll
    void start() throws IOException {
        net = new WebNetwork("{httpPort: " + httpPort + "}");
    }

    @AfterAll
    void stop() throws IOException {
        net.close();
    }

    @Test
    void anAppGetsItsHostItsFirstPageAndNoGroups(@TempDir Path folder) throws Exception {
        String url = "http://127.0.0.1:" + net.app.port() + "/admin/?a=b";
        net.exposeAt("db", url, "--allow", "group:staff", "--web-host", "DB.lan", "--no-web-groups");

        String head = net.visitor("db", "ann").navigate(net.origin("db") + "/").body();

        assertThat(head)
                .startsWith("GET /admin/?a=b HTTP/1.1\r\nHost: db.lan\r\n")
                .doesNotContain("Via:");
        assertThat(SignedJWT.parse(WebServer.field(head, "Ziti-Assertion").orElseThrow())
                        .getJWTClaimsSet()
                        .getClaims())
                .containsEntry("groups_omitted", true)
                .doesNotContainKey("groups");
        Path file = Files.writeString(folder.resolve("network.yml"), net.cli.run("export"));
        assertThat(file).content().contains(url, "webHost: db.lan", "webGroups: false");
        assertThat(net.cli.run("plan", file.toString())).contains("No changes");
        assertThat(net.cli.refusal("expose", "db", "--web-host", "a\r\nB: c")).contains("--web-host");
    }

    @Test
    void anApplicationHostsAWebAppThatATunnelerWithTheSameRightLeavesAlone() throws IOException {
        LocalNetwork network = net.overlay.network();
        ZitiIdentityFile identity = network.enrollIdentity("shop1");

        assertThat(net.cli.run("expose", "shop", "--on", "shop1,host1", "--web", "--allow", "group:staff"))
                .contains("An application must host it", "Browsers open it")
                .doesNotContain("tried");

        ByteString response = ByteString.fromString("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nshop");
        ActorSystem<Void> system = net.overlay.applications();
        MiniOverlay.await(net.overlay
                .connect(identity)
                .bind("shop", BindOptions.DEFAULTS)
                .to(Sink.foreach(connection ->
                        connection.handleWith(Flow.<ByteString>create().map(_ -> response), system)))
                .run(system));
        await().atMost(MiniOverlay.PATIENCE)
                .ignoreExceptions()
                .until(() -> net.browser()
                                .get(net.origin("shop") + "/.ziti/jwks.json")
                                .status()
                        == 200);

        assertThat(net.visitor("shop", "cy").navigate(net.origin("shop") + "/").body())
                .isEqualTo("shop");
        ServiceId shop = net.view()
                .find(Services.TYPE, Services.BY_NAME, "shop")
                .orElseThrow()
                .id();
        assertThat(network.controller().context().fabric().terminators(shop))
                .extracting(status -> status.terminator().hostId())
                .containsOnly(new IdentityId(net.overlay.identityId("shop1")));
    }

    @Test
    void aFixedHeaderReachesOnlyItsAppAndIsNeverShown(@TempDir Path folder) throws IOException {
        net.expose("api", "--allow", "group:staff");
        WebClient bo = net.visitor("api", "bo");
        String given = net.cli
                .withInput(new ByteArrayInputStream("Bearer hush\r\n".getBytes(ISO_8859_1)))
                .run("expose", "api", "--web-header", "X-Api-Key=-", "-j");
        Path file = Files.writeString(folder.resolve("network.yml"), net.cli.run("export"));

        assertThat(bo.get(net.origin("api") + "/", "X_Api_Key: my own", "Connection: X-Api-Key")
                        .body())
                .contains("\r\nX-Api-Key: Bearer hush\r\n")
                .doesNotContain("my own");
        assertThat(net.cli.run("plan", file.toString())).contains("No changes");
        assertThat(List.of(
                        given,
                        Files.readString(file),
                        net.view().all(Configs.TYPE).toString(),
                        net.view().all(WebSecrets.TYPE).toString(),
                        net.cli.run("history", "--kind", "change", "-j"),
                        net.cli.refusal("expose", "api", "--web-header", "X-Api-Key=hush"),
                        net.cli.refusal("expose", "api", "--web-header", "X-Api-Key: hush")))
                .allSatisfy(shown -> assertThat(shown).doesNotContain("hush"));
        assertThat(net.cli.refusal("expose", "api", "--to", "127.0.0.1:9")).contains("give --web-header again");
        Path lines = Files.writeString(folder.resolve("lines"), "a\nB: hush");
        assertThat(net.cli.refusal("expose", "api", "--web-header", "A=" + lines))
                .contains("one line")
                .doesNotContain("hush");

        net.cli.run("expose", "api", "--web-header", "");
        assertThat(net.view().all(WebSecrets.TYPE)).isEmpty();
        assertThat(net.cli.attempt("apply", file.toString()).toString()).contains("lacks the value of its header");
        assertThat(bo.get(net.origin("api") + "/").status()).isEqualTo(503);
        assertThat(net.cli.attempt("status").out()).contains("lacks the value of its header X-Api-Key");
    }

    @Test
    void onlyANamedPathTakesTheFormOfAnotherSite() throws IOException {
        net.expose("saml", "--allow", "group:staff", "--web-form-path", "/saml/acs,/index.php?acs");
        String app = net.origin("saml");
        WebClient cy = net.visitor("saml", "cy");
        String[] form = {"Origin: null", "Sec-Fetch-Site: cross-site", "Sec-Fetch-Mode: navigate"};

        for (String path : List.of("/saml/acs", "/saml/acs?a=b", "/index.php?acs")) {
            assertThat(cy.send("POST", app + path, "a=b", form).status())
                    .as(path)
                    .isEqualTo(200);
        }
        for (String path : List.of("/", "/saml/acs/../../x", "/saml/acs/%2e%2e", "/saml/acs;x", "/index.php?acs&x")) {
            assertThat(cy.send("POST", app + path, "a=b", form).body()).as(path).contains("403", "--web-form-path");
        }
        assertThat(cy.send("POST", app + "/saml/acs", "a", form[0], form[1], "Sec-Fetch-Mode: cors")
                        .status())
                .isEqualTo(403);
        assertThat(net.browser().send("POST", app + "/saml/acs", "a", form).status())
                .isNotEqualTo(200);
        cy.cookiesOf(app).clear();
        String login = cy.get(cy.get(app + "/", WebClient.NAVIGATION).value("location"), WebClient.NAVIGATION)
                .value("location");
        assertThat(cy.get(login).value("set-cookie")).endsWith("SameSite=None");
        assertThat(net.cli.refusal("expose", "saml", "--web-form-path", "/a/../b"))
                .contains("--web-form-path: '/a/../b'");
    }

    @Test
    void aLogoutClosesTheAppsEndAtOnce() throws IOException {
        net.expose("chat", "--allow", "group:staff");
        // A router reports its first broken circuit at once, and later ones only after a pause.
        for (String person : List.of("di", "ed", "flo")) {
            WebClient browser = net.visitor("chat", person);
            await().atMost(MiniOverlay.PATIENCE).until(() -> net.app.open.get() == 0);
            try (WebClient.Connection socket = net.webSocket(browser, "chat")) {
                net.data(browser, "POST", "logout", "{}", "Accept: */*");
                socket.awaitEnd();
                await().atMost(Duration.ofSeconds(4)).until(() -> net.app.open.get() == 0);
            }
        }
    }

    private interface Script {
        void play(Socket socket) throws IOException;
    }

    /** It serves one connection after another, and closes each. */
    private static ServerSocket serving(Script script) throws IOException {
        ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread thread = new Thread(() -> {
            while (!listener.isClosed()) {
                try (Socket socket = listener.accept()) {
                    script.play(socket);
                } catch (IOException e) {
                    LoggerFactory.getLogger(WebOptionsIT.class).debug("a socket has ended: {}", e.toString());
                }
            }
        });
        thread.setDaemon(true);
        thread.start();
        return listener;
    }

    @Test
    void aDeviceMayEndWithoutCloseNotifyAndGetsItsHostInTheHandshake(@TempDir Path folder) throws Exception {
        TestPki own = new TestPki("device");
        Path ca = Files.writeString(folder.resolve("ca.pem"), Pem.write(own.root.certificate()));
        SSLSocketFactory sockets = own.server().getSocketFactory();
        List<String> names = new CopyOnWriteArrayList<>();
        try (ServerSocket device = serving(socket -> {
            SSLSocket tls = (SSLSocket) sockets.createSocket(socket, null, false);
            WebServer.head(tls.getInputStream());
            names.add(((ExtendedSSLSession) tls.getSession())
                    .getRequestedServerNames()
                    .toString());
            tls.getOutputStream().write("HTTP/1.0 200 OK\r\nodd\r\n\r\nto the end".getBytes(ISO_8859_1));
        })) {
            net.exposeAt(
                    "nas",
                    "https://localhost:" + device.getLocalPort(),
                    "--allow",
                    "group:staff",
                    "--web-ca",
                    ca.toString(),
                    "--web-host",
                    "nas.lan");

            try (WebClient.Connection tab = net.visitor("nas", "gus").connect(net.origin("nas"))) {
                assertThat(tab.send("GET", net.origin("nas") + "/", "").status())
                        .isEqualTo(200);
                assertThat(tab.in.readAllBytes()).asString(ISO_8859_1).isEqualTo("to the end");
            }
            assertThat(names).isNotEmpty().allMatch(name -> name.contains("nas.lan"));
        }
    }

    /** Repeats the command until the host has had the time to answer. */
    private void assertAdvice(String name, String target, String advice, String... options) {
        await().atMost(MiniOverlay.PATIENCE)
                .pollInSameThread()
                .untilAsserted(() -> assertThat(net.cli
                                .attempt(Stream.concat(
                                                Stream.of("expose", name, "--on", "host1", "--to", target, "--web"),
                                                Stream.of(options))
                                        .toArray(String[]::new))
                                .toString())
                        .contains(advice));
    }

    @Test
    void exposeNamesTheOptionThatSeemsToBeMissing() throws Exception {
        String closed;
        try (WebServer secure = new WebServer(new TestPki("app").server().getServerSocketFactory());
                ServerSocket picky = serving(socket -> {
                    if (socket.getInputStream().read() != 'G') {
                        socket.getOutputStream().write("HTTP/1.1 400 What\r\n\r\n".getBytes(ISO_8859_1));
                        return;
                    }
                    String head = WebServer.head(socket.getInputStream());
                    int status = head.contains("Host: try.") ? 403 : head.contains(" /app/ ") ? 200 : 404;
                    socket.getOutputStream().write(("HTTP/1.1 " + status + " So\r\n\r\n").getBytes(ISO_8859_1));
                })) {
            String tls = "localhost:" + secure.port();
            String plain = "127.0.0.1:" + picky.getLocalPort();
            closed = plain;

            assertAdvice("try", tls, "speaks HTTPS: try --to https://" + tls);
            assertAdvice("try", "https://" + tls, "--web-ca");
            assertAdvice("try", "http://" + plain + "/app/", "with 403: try --web-host " + plain);
            assertAdvice("try", "https://" + plain, "speaks plain HTTP: try --to http://" + plain);
            assertAdvice("try", plain, "has no page at /", "--web-host", plain);
            assertAdvice("try", "http://" + plain + "/app/", "Its host has tried it, and it answers.");
            assertAdvice("try", "http://" + plain + "/other/", "check the path in --to");
            assertAdvice("try", plain, "answers with 403", "--web-host", "try.example");
            assertThat(secure.requests).isEmpty();
        }
        assertAdvice("try", closed, "cannot reach the target");
    }

    private String plain(String line, String host) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), httpPort)) {
            socket.getOutputStream().write((line + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n").getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    @Test
    void aPlainLinkLeadsToHttpsAndNowhereElse() throws IOException {
        net.expose("link");

        await().atMost(MiniOverlay.PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(plain("GET /a?b", "Link.net.example.com"))
                        .contains("Location: " + net.origin("link") + "/a?b\r\n"));
        assertThat(plain("HEAD /", "net.example.com:80")).contains("Location: " + net.portal() + "/\r\n");
        assertThat(List.of(
                        plain("GET /", "evil.example"),
                        plain("GET @evil.example", "net.example.com"),
                        plain("POST /", "link.net.example.com")))
                .allMatch(answer -> answer.startsWith("HTTP/1.1 400"));
        assertThat(plain("PROXY TCP4 203.0.113.7 192.0.2.1 4711 80\r\nGET /far", "link.net.example.com"))
                .contains("Location: " + net.origin("link") + "/far\r\n");
    }

    @Test
    void aDeviceWithoutACommonCipherIsExplained() throws IOException {
        try (ServerSocket device = serving(socket -> {
            socket.getOutputStream().write(new byte[] {21, 3, 3, 0, 2, 2, 40});
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        })) {
            net.exposeAt("old", "https://localhost:" + device.getLocalPort(), "--allow", "group:staff");

            assertThat(net.visitor("old", "hal").get(net.origin("old") + "/").body())
                    .contains("only RSA key exchange");
        }
    }
}
