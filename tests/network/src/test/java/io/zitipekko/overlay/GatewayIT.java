package io.zitipekko.overlay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.SignedJWT;
import io.zitipekko.actors.controller.session.browser.BrowserSession;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.WebKeys;
import io.zitipekko.overlay.WebClient.Response;
import io.zitipekko.sdk.TunnelerView;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.identity.pem.Pem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Browsers reach web apps through a controller's gateway. Each test has its own people. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
final class GatewayIT {
    private static final String SAME_ORIGIN = "Sec-Fetch-Site: same-origin";
    private static final String APP_COOKIE = "__Host-ziti-app";
    private static final String PORTAL_COOKIE = "__Host-ziti-portal";

    private WebNetwork net;
    private String exposed;
    private String wiki;
    private String other;

    @BeforeAll
    void start() throws IOException {
        net = new WebNetwork("{}");
        exposed = net.expose("wiki", "--allow", "group:staff");
        net.expose("other", "--allow", "group:staff", "--web-origin", "https://Login.example.com:443/");
        wiki = net.origin("wiki");
        other = net.origin("other");
    }

    @AfterAll
    void stop() throws IOException {
        net.close();
    }

    @Test
    void oneLoginOpensAllAppsAndKeepsTheDeepLink() throws IOException {
        WebClient browser = net.browser();
        int before = net.app.accepted.get();

        Response landed = browser.navigate(wiki + "/a%20b/c?d=e&f=%2F");
        assertThat(landed.url().toString())
                .isEqualTo(net.portal() + "/portal/?app=wiki&path=%2Fa%2520b%2Fc%3Fd%3De%26f%3D%252F");
        assertThat(net.app.accepted).hasValue(before);
        String session = net.portalSession("alice", "staff");
        net.data(browser, "POST", "apps/wiki/login", "{}", session);

        assertThat(browser.navigate(wiki + "/a%20b/c?d=e&f=%2F").body())
                .startsWith("GET /a%20b/c?d=e&f=%2F HTTP/1.1\r\nHost: wiki.net.example.com:" + net.port);
        assertThat(browser.navigate(other + "/").body()).startsWith("GET / HTTP/1.1\r\nHost: other.");
        assertThat(browser.send(
                                "POST",
                                wiki + "/form",
                                "a=b",
                                SAME_ORIGIN,
                                "Origin: " + wiki,
                                "Authorization: Basic own")
                        .body())
                .contains(
                        "\r\nOrigin: " + wiki + "\r\n",
                        "\r\nAuthorization: Basic own\r\n",
                        "\r\nX-Forwarded-For: 127.0.0.1\r\n",
                        "\r\nX-Forwarded-Proto: https\r\n")
                .endsWith("\r\n\r\na=b")
                .doesNotContain("__Host-");
        assertThat(exposed).contains("Browsers open it at " + wiki, "*.net.example.com");
        assertThat(net.data(browser, "GET", "services?search=wiki", "", session).findValuesAsText("url"))
                .contains(wiki);
        assertThat(net.data(browser, "GET", "me", "", session).path("joined").asBoolean())
                .isFalse();
    }

    @Test
    void noPathReachesTheAppWithoutALogin() throws IOException {
        int before = net.app.accepted.get();
        WebClient stranger = net.browser();

        for (String path : List.of(
                "/", "/manifest.json", "/.well-known/x", "/favicon.ico", "/.ziti", "/%2eziti/login", "//.ziti/login")) {
            assertThat(stranger.get(wiki + path, "Sec-Fetch-Mode: cors", SAME_ORIGIN)
                            .status())
                    .as(path)
                    .isEqualTo(401);
        }
        assertThat(stranger.get(wiki + "/.ziti/../secret").status()).isEqualTo(404);
        assertThat(stranger.send("POST", wiki + "/", "a", "Sec-Fetch-Mode: navigate", SAME_ORIGIN)
                        .body())
                .contains("<h1>401 Unauthorized</h1>");
        assertThat(stranger.send("OPTIONS", wiki + "/", "", "Origin: " + other, "Access-Control-Request-Method: PUT")
                        .status())
                .isEqualTo(403);
        assertThat(stranger.navigate(net.origin("unknown") + "/").url().toString())
                .isEqualTo(net.portal() + "/portal/?app=unknown&path=%2F");
        assertThat(net.app.accepted).hasValue(before);
    }

    @Test
    void aTokenCountsOnlyAtItsOwnPlace() throws IOException {
        WebClient bea = net.visitor("wiki", "bea");
        String ofWiki = bea.cookiesOf(wiki).get(APP_COOKIE);
        String ofPortal = bea.cookiesOf(net.portal()).get(PORTAL_COOKIE);
        String bearer = net.portalSession("bea", "staff").substring("Authorization: Bearer ".length());
        WebClient thief = net.browser();

        for (String token : List.of(ofWiki, ofPortal, bearer)) {
            assertThat(thief.get(other + "/", "Cookie: " + APP_COOKIE + "=" + token)
                            .status())
                    .isEqualTo(401);
        }
        for (String token : List.of(ofWiki, ofPortal)) {
            assertThat(thief.get(
                                    net.portal() + "/portal/data/me",
                                    "Authorization: Bearer " + token,
                                    "Cookie: " + PORTAL_COOKIE + "=" + token)
                            .status())
                    .isEqualTo(401);
            assertThat(thief.get(net.portal() + "/edge/client/v1/services", "Authorization: Bearer " + token)
                            .status())
                    .isEqualTo(401);
        }
        thief.cookiesOf(net.portal()).put(PORTAL_COOKIE, ofWiki);
        assertThat(thief.navigate(other + "/").url().getHost()).isEqualTo(WebNetwork.DOMAIN);
        assertThat(thief.get(wiki + "/", "Cookie: " + APP_COOKIE + "=" + ofWiki).status())
                .isEqualTo(200);
        assertThat(thief.get(
                                wiki + "/",
                                "Cookie: " + APP_COOKIE + "=" + ofWiki + "; " + APP_COOKIE + "=" + ofWiki,
                                SAME_ORIGIN)
                        .status())
                .isEqualTo(401);
    }

    @Test
    void aTicketWorksOnlyInTheBrowserThatAskedAndLeadsNowhereElse() throws IOException {
        WebClient cem = net.visitor("other", "cem");
        Response first = cem.get(wiki + "/", WebClient.NAVIGATION);
        Response secondTab = cem.get(wiki + "/two", WebClient.NAVIGATION);
        String login = cem.get(first.value("location"), WebClient.NAVIGATION).value("location");
        WebClient victim = net.browser();

        assertThat(secondTab.value("set-cookie"))
                .isEqualTo(first.value("set-cookie"))
                .contains("; Secure; HttpOnly; SameSite=Lax");
        assertThat(cem.get(first.value("location"), "Sec-Fetch-Mode: no-cors").status())
                .isEqualTo(401);
        assertThat(victim.get(login).status()).isEqualTo(403);
        victim.get(wiki + "/", WebClient.NAVIGATION);
        assertThat(victim.get(login).values("set-cookie")).isEmpty();
        cem.cookiesOf(other).putAll(cem.cookiesOf(wiki));
        assertThat(cem.get(login.replace(wiki, other)).values("set-cookie")).isEmpty();
        for (String path :
                List.of("@evil.example", ".evil.example", "https://evil.example", "%2F%0D%0ASet-Cookie:a=b", "%25zz")) {
            assertThat(cem.get(login.replaceFirst("path=.*", "path=" + path)).value("location"))
                    .isEqualTo(wiki + "/");
        }
        assertThat(cem.get(login.replaceFirst("path=.*", "path=//evil.example")).value("location"))
                .isEqualTo(wiki + "//evil.example");
        assertThat(cem.get(login).value("set-cookie"))
                .startsWith(APP_COOKIE + "=")
                .endsWith("; Secure; HttpOnly; SameSite=Lax")
                .doesNotContain("Domain");
    }

    @Test
    void aSiblingCannotUseTheSessionUnlessItIsNamed() throws IOException {
        WebClient dan = net.visitor("wiki", "dan");
        dan.cookiesOf(other).clear();
        String login = dan.get(dan.get(other + "/", WebClient.NAVIGATION).value("location"), WebClient.NAVIGATION)
                .value("location");
        assertThat(dan.get(login).value("set-cookie")).endsWith("SameSite=None");
        int before = net.app.requests.size();

        assertThat(dan.send(
                                "POST",
                                wiki + "/",
                                "a",
                                "Sec-Fetch-Site: same-site",
                                "Sec-Fetch-Mode: navigate",
                                "Origin: " + other)
                        .status())
                .isEqualTo(403);
        assertThat(dan.get(wiki + "/", "Connection: Upgrade", "Upgrade: websocket", "Origin: " + other)
                        .status())
                .isEqualTo(403);
        assertThat(dan.get(
                                wiki + "/",
                                "Sec-Fetch-Site: same-site",
                                "Sec-Fetch-Mode: navigate",
                                "Sec-Fetch-Dest: iframe")
                        .status())
                .isEqualTo(403);
        assertThat(dan.send("POST", net.portal() + "/portal/data/logout", "", "Sec-Fetch-Site: same-site")
                        .status())
                .isEqualTo(403);
        assertThat(dan.send(
                                "OPTIONS",
                                other + "/",
                                "",
                                "Origin: https://login.example.com",
                                "Access-Control-Request-Method: PUT")
                        .value("access-control-allow-origin"))
                .isEqualTo("https://login.example.com");
        assertThat(net.app.requests).hasSize(before);

        assertThat(dan.send(
                                "POST",
                                other + "/saml",
                                "a",
                                "Sec-Fetch-Site: cross-site",
                                "Origin: https://login.example.com")
                        .status())
                .isEqualTo(200);
        assertThat(dan.send(
                                "POST",
                                wiki + "/saml",
                                "a",
                                "Sec-Fetch-Site: cross-site",
                                "Origin: https://login.example.com")
                        .status())
                .isEqualTo(403);
        assertThat(dan.get(
                        wiki + "/",
                        "Answer: Set-Cookie: own=1; Domain=net.example.com",
                        "Answer: Set-Cookie: " + APP_COOKIE + "=planted",
                        "Answer: Location: http://127.0.0.1:" + net.app.port() + "/next"))
                .satisfies(response -> assertThat(response.values("set-cookie")).containsExactly("own=1"))
                .satisfies(response -> assertThat(response.value("location")).isEqualTo(wiki + "/next"));
    }

    @Test
    void onlyItsOwnAppAcceptsAnAssertionAndNoClientSendsOne() throws Exception {
        WebClient eve = net.visitor("wiki", "eve");

        String head = eve.get(
                        wiki + "/", "Ziti-Assertion: forged", "Ziti_Assertion: forged", "Connection: Ziti-Assertion")
                .body();

        assertThat(head).doesNotContain("forged");
        SignedJWT assertion =
                SignedJWT.parse(WebServer.field(head, "Ziti-Assertion").orElseThrow());
        assertThat(assertion.verify(verifier(wiki))).isTrue();
        assertThat(assertion.verify(verifier(other))).isFalse();
        assertThat(assertion.getJWTClaimsSet().getClaims())
                .containsAllEntriesOf(Map.of(
                        "iss",
                        net.portal(),
                        "aud",
                        List.of(wiki),
                        "email",
                        "eve@example.com",
                        "groups",
                        List.of("staff")));
        assertThat(eve.get(net.portal() + "/edge/client/v1/services", "Authorization: Bearer " + assertion.serialize())
                        .status())
                .isEqualTo(401);
        net.portalSession("eve", "staff", "leads");
        assertThat(SignedJWT.parse(WebServer.field(eve.get(wiki + "/").body(), "Ziti-Assertion")
                                .orElseThrow())
                        .getJWTClaimsSet()
                        .getStringListClaim("groups"))
                .containsExactly("leads", "staff");
    }

    private ECDSAVerifier verifier(String origin) throws Exception {
        JWK key = JWKSet.parse(net.browser().get(origin + "/.ziti/jwks.json").body())
                .getKeys()
                .get(0);
        assertThat(key.isPrivate()).isFalse();
        return new ECDSAVerifier(key.toECKey());
    }

    @Test
    void oneCommandReplacesTheAssertionKeysButNoCertificateFromFiles() throws Exception {
        net.expose("rekeyed", "--allow", "group:staff");
        String app = net.origin("rekeyed");
        WebClient kim = net.visitor("rekeyed", "kim");
        var stolen = verifier(app);

        net.cli.run("pki", "replace", "assertion-keys");

        assertThat(kim.get(app + "/", "Sec-Fetch-Mode: cors").status()).isEqualTo(401);
        // A session's start is in whole seconds.
        Instant replaced = Instant.now();
        await().atMost(MiniOverlay.PATIENCE)
                .until(() -> Instant.now().getEpochSecond() > replaced.getEpochSecond()
                        && net.view().count(WebKeys.TYPE) > 0);
        kim = net.visitor("rekeyed", "kim");
        SignedJWT assertion = SignedJWT.parse(
                WebServer.field(kim.get(app + "/").body(), "Ziti-Assertion").orElseThrow());
        assertThat(assertion.verify(stolen)).isFalse();
        assertThat(assertion.verify(verifier(app))).isTrue();
        assertThat(net.cli.refusal("pki", "replace", "tls-keys")).contains("replace public.cert and public.key");
        assertThat(net.cli.refusal("pki", "replace", "all")).contains("expected acme-account");
    }

    @Test
    void peopleShareNoConnectionToAnApp() throws IOException {
        String fay = net.visitor("wiki", "fay").cookieHeader(wiki);
        String gus = net.visitor("wiki", "gus").cookieHeader(wiki);

        try (WebClient.Connection shared = net.browser().connect(wiki)) {
            String first = shared.send("GET", wiki + "/", "", fay).value("socket");

            assertThat(shared.send("GET", wiki + "/", "", fay).value("socket")).isEqualTo(first);
            assertThat(shared.send("GET", wiki + "/", "", gus).value("socket")).isNotEqualTo(first);
            assertThat(shared.send("GET", wiki + "/", "").status()).isEqualTo(403);
        }
    }

    @Test
    void aRequestHiddenInABodyOrBehindAnUpgradeIsCheckedLikeAnyOther() throws IOException {
        WebClient hal = net.visitor("wiki", "hal");
        String hidden = "GET /hidden HTTP/1.1\r\nHost: " + URI.create(wiki).getAuthority() + "\r\n\r\n";

        try (WebClient.Connection connection = hal.connect(wiki)) {
            connection.write(
                    "POST / HTTP/1.1\r\nHost: " + URI.create(wiki).getAuthority() + "\r\n" + hal.cookieHeader(wiki)
                            + "\r\nConnection: Upgrade\r\nUpgrade: h2c\r\nTransfer-Encoding: chunked\r\n\r\n01;x=y\r\na\r\n0\r\nZiti-Assertion: forged\r\n\r\n"
                            + hidden);

            assertThat(connection.read(wiki).body())
                    .endsWith("\r\n\r\n1\r\na\r\n0\r\n\r\n")
                    .doesNotContain("Upgrade");
            assertThat(connection.read(wiki).status()).isEqualTo(403);
        }
        try (WebClient.Connection connection = hal.connect(wiki)) {
            assertThat(connection.send("GET", other + "/", "").status()).isEqualTo(421);
        }
        assertThat(net.app.requests).noneMatch(head -> head.contains("/hidden"));
    }

    @Test
    void anEventArrivesAtOnceAndAnUploadWaitsForItsApp() throws Exception {
        WebClient ida = net.visitor("wiki", "ida");
        try (WebClient.Connection events = ida.connect(wiki)) {
            events.send("GET", wiki + "/events", "");
            assertThat(WebServer.head(events.in)).isEqualTo("data: first\r\n\r\n");
        }
        int mebibytes = 96;
        AtomicInteger written = new AtomicInteger();

        try (WebClient.Connection upload = ida.connect(wiki)) {
            upload.write("PUT /slow HTTP/1.1\r\nHost: " + URI.create(wiki).getAuthority() + "\r\n"
                    + ida.cookieHeader(wiki) + "\r\nContent-Length: " + (mebibytes << 20) + "\r\n\r\n");
            FutureTask<Void> writing = new FutureTask<>(() -> {
                for (byte[] part = new byte[1 << 20]; written.get() < mebibytes; written.incrementAndGet()) {
                    upload.socket.getOutputStream().write(part);
                }
                return null;
            });
            new Thread(writing).start();
            AtomicInteger last = new AtomicInteger(-1);
            await().atMost(MiniOverlay.PATIENCE)
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> last.getAndSet(written.get()) == written.get());

            assertThat(written).as("MiB that the sockets and the circuit hold").hasValueLessThan(mebibytes * 2 / 3);
            net.app.reading.complete(null);
            assertThat(upload.read(wiki).body()).isEqualTo("took " + (mebibytes << 20));
            writing.get();
        }
    }

    @Test
    void aLogoutClosesThatBrowserForGoodAndNoOther() throws IOException {
        WebClient laptop = net.visitor("wiki", "jon");
        WebClient phone = net.visitor("wiki", "jon");
        net.logIn(laptop, "other", "jon", "staff");
        String copied = laptop.cookieHeader(net.portal());

        try (WebClient.Connection first = net.webSocket(laptop, "wiki");
                WebClient.Connection second = net.webSocket(laptop, "other");
                WebClient.Connection spared = net.webSocket(phone, "wiki")) {
            net.data(laptop, "POST", "logout", "{}", "Accept: */*");

            first.awaitEnd();
            second.awaitEnd();
            WebNetwork.assertEchoes(spared);
        }
        assertThat(laptop.get(wiki + "/").status()).isEqualTo(401);
        assertThat(laptop.get(laptop.get(wiki + "/", WebClient.NAVIGATION).value("location"), copied)
                        .value("location"))
                .startsWith("/portal/?app=wiki");
        assertThat(net.view().findAll(Revocations.TYPE, Revocations.BY_IDENTITY, net.device("jon")))
                .anyMatch(logout -> logout.expiresAt()
                        .isAfter(Instant.now().plus(BrowserSession.LIFETIME).minus(Duration.ofMinutes(10))));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theHistoryHasEachAddressOfASessionOnceAndEachLogout() throws IOException {
        WebClient uma = net.visitor("wiki", "uma");
        WebClient thief = net.browser().from("127.0.0.2");
        for (int i = 0; i < 3; i++) {
            assertThat(uma.get(wiki + "/").status()).isEqualTo(200);
            assertThat(thief.get(wiki + "/", uma.cookieHeader(wiki)).status()).isEqualTo(200);
        }
        net.data(uma, "POST", "logout", "{}", "Accept: */*");
        net.data(net.browser(), "POST", "logout", "{}", net.portalSession("uma", "staff"));

        assertThat(net.cli
                        .run("history", "--person", "uma@example.com", "--kind", "login")
                        .lines())
                .filteredOn(line -> line.contains("browser session") || line.contains("logout"))
                .satisfiesExactly(
                        line -> assertThat(line).endsWith("logout of the portal from 127.0.0.1"),
                        line -> assertThat(line).matches(".* logout of browser session \\S{8} from 127.0.0.1"),
                        line -> assertThat(line)
                                .matches(".* ok +uma.* wiki +browser session \\S{8} used from 127.0.0.2"),
                        line -> assertThat(line)
                                .matches(".* ok +uma.* wiki +browser session \\S{8} used from 127.0.0.1"));
    }

    @Test
    void anExposeIsOneRowOfTheHistoryThatSaysWhoGotWhat() throws IOException {
        net.expose("plans", "--allow", "group:board");
        net.portalSession("vic", "board");

        assertThat(net.cli
                        .run("history", "--service", "plans", "--kind", "change")
                        .lines()
                        .skip(1))
                .satisfiesExactly(
                        joined ->
                                assertThat(joined).contains("created person 'vic@example.com'", "may now dial 'plans'"),
                        expose -> assertThat(expose)
                                .contains("created service 'plans'; ", "lets '#group:board' dial '@plans'", " records)")
                                .endsWith(", from 127.0.0.1")
                                .doesNotContain("created config"));
        assertThat(net.cli.run("history", "--service", "plans", "--expand")).contains("created config 'plans.host'");
    }

    @Test
    void anotherPersonsLoginEndsTheBrowsersSession() throws IOException {
        WebClient browser = net.visitor("wiki", "kai");

        net.data(browser, "POST", "apps/other/login", "{}", net.portalSession("kim", "staff"));
        assertThat(browser.get(wiki + "/").status()).isEqualTo(401);

        assertThat(browser.navigate(wiki + "/").status()).isEqualTo(200);
        net.portalSession(browser, "kai", "staff");
        assertThat(browser.get(wiki + "/").status())
                .as("after a login to the portal alone")
                .isEqualTo(401);
    }

    @Test
    void aRevokedSessionClosesAndDoesNotComeBack() throws IOException {
        WebClient lea = net.visitor("wiki", "lea");

        try (WebClient.Connection socket = net.webSocket(lea, "wiki")) {
            net.cli.run("revoke", "lea@example.com");
            socket.awaitEnd();
        }
        await().atMost(MiniOverlay.PATIENCE)
                .until(() ->
                        net.cli.attempt("revoke", "--undo", "lea@example.com").code() == 0);

        assertThat(lea.get(wiki + "/").status()).isEqualTo(401);
        assertThat(lea.navigate(wiki + "/").url().getHost()).isEqualTo(WebNetwork.DOMAIN);
        net.overlay.clock().advance(Duration.ofSeconds(1));
        assertThat(net.logIn(lea, "wiki", "lea", "staff").get(wiki + "/").status())
                .isEqualTo(200);
    }

    @Test
    void removingTheDeviceLogsOutAllBrowsers() throws IOException {
        WebClient max = net.visitor("wiki", "max");
        String session = net.portalSession("max", "staff");

        try (WebClient.Connection socket = net.webSocket(max, "wiki")) {
            net.data(max, "DELETE", "devices/" + net.device("max"), "", session);
            socket.awaitEnd();
        }
        assertThat(net.cli.run("sso", "approve", "max@example.com")).contains("Approved max@example.com");
        net.visitor("wiki", "max");

        assertThat(max.get(wiki + "/").status()).isEqualTo(401);
    }

    @Test
    void aRefusedPersonAsksAndHasTheAppUntilTheGrantEnds() throws IOException {
        net.expose("notes", "--requesters", "group:staff");
        String notes = net.origin("notes");
        WebClient nia = net.visitor("notes", "nia");
        String session = net.portalSession("nia", "staff");
        assertThat(nia.navigate(notes + "/book").url().toString())
                .isEqualTo(net.portal() + "/portal/?app=notes&path=%2Fbook");

        String service =
                net.data(nia, "GET", "apps/notes", "", session).path("askable").asText();
        String request = net.data(
                        nia,
                        "POST",
                        "requests",
                        "{\"service\": \"" + service + "\", \"durationSeconds\": 60, \"reason\": \"work\"}",
                        session)
                .path("id")
                .asText();
        assertThat(net.data(nia, "GET", "apps/notes", "", session)
                        .path("request")
                        .asText())
                .isEqualTo(request);
        net.cli.run("approve", request);
        assertThat(net.data(nia, "GET", "apps/notes", "", session)
                        .path("allowed")
                        .asBoolean())
                .isTrue();
        assertThat(nia.navigate(notes + "/book").body()).startsWith("GET /book ");

        try (WebClient.Connection socket = net.webSocket(nia, "notes")) {
            net.overlay.clock().advance(Duration.ofSeconds(61));
            socket.awaitEnd();
        }
        assertThat(nia.get(notes + "/api").status()).isEqualTo(403);
        assertThat(nia.navigate(notes + "/book").url().getHost()).isEqualTo(WebNetwork.DOMAIN);
        await().atMost(MiniOverlay.PATIENCE)
                .untilAsserted(() -> assertThat(net.cli.run(
                                "history",
                                "--person",
                                "nia@example.com",
                                "--service",
                                "notes",
                                "--kind",
                                "connection",
                                "--csv"))
                        .contains(",refused,", ",ok,", "browser"));
    }

    @Test
    void thePortalTellsWhetherAServiceIsDownOrFailsAndNamesNoHost() throws IOException {
        net.expose("state-1", "--allow", "group:watchers");
        // A health check would find the closed port within three seconds, and the state would be 'server_down'.
        net.exposeAt(
                "state-2", "127.0.0.1:" + FreePorts.neighbors(1), "--no-health-check", "--allow", "group:watchers");
        net.overlay.network().enrollIdentity("absent");
        net.cli.attempt("expose", "state-3", "--on", "absent", "--to", "5432", "--allow", "group:watchers");
        WebClient wim = net.logIn(net.browser(), "state-2", "wim", "watchers");
        assertThat(wim.get(net.origin("state-2") + "/").status()).isGreaterThan(500);
        String session = net.portalSession("wim", "watchers");

        await().atMost(MiniOverlay.PATIENCE).untilAsserted(() -> {
            JsonNode page = net.data(wim, "GET", "services?limit=9&search=state-", "", session);
            assertThat(page.findValuesAsText("state")).containsExactly("online", "failing", "down");
            assertThat(page.toString()).doesNotContain("host1", "absent", "127.0.0.1");
        });
    }

    @Test
    void anAppThatSomebodyMayNotOpenLooksLikeNone() throws IOException {
        WebClient oda = net.logIn(net.browser(), "wiki", "oda", "guests");
        String session = net.portalSession("oda", "guests");

        Response known = oda.get(net.portal() + "/portal/data/apps/wiki", session);
        Response unknown = oda.get(net.portal() + "/portal/data/apps/none", session);

        assertThat(known.status()).isEqualTo(404);
        assertThat(WebNetwork.JSON.readTree(known.body()).at("/error/cause"))
                .isEqualTo(WebNetwork.JSON.readTree(unknown.body()).at("/error/cause"));
        assertThat(oda.cookiesOf(wiki)).doesNotContainKey(APP_COOKIE);
    }

    @Test
    void aBrowserPassesNoPostureCheckLiftsNoVerificationAndNeedsNoPublicAddress() throws IOException {
        net.overlay
                .management()
                .create(
                        "posture-checks",
                        (ObjectNode)
                                WebNetwork.JSON.readTree(
                                        "{\"name\": \"linux\", \"typeId\": \"OS\", \"operatingSystems\": [{\"type\": \"Linux\", \"versions\": []}]}"));
        assertThat(net.expose("checked", "--allow", "group:staff", "--posture", "linux"))
                .contains("refuses all browsers");
        net.expose("proved", "--allow", "group:staff", "--verified", "--via", "router-b,router-a");
        long relayed = net.overlay.routerWire(0).open(Relay.EDGE)
                + net.overlay.routerWire(1).open(Relay.EDGE);

        WebClient pia = net.visitor("proved", "pia");

        assertThat(pia.get(net.origin("proved") + "/").status()).isEqualTo(200);
        assertThat(net.overlay.routerWire(0).open(Relay.EDGE)
                        + net.overlay.routerWire(1).open(Relay.EDGE))
                .isEqualTo(relayed);
        assertThat(new AutoVerification(net.view()).lacksProof(net.device("pia")))
                .isFalse();
        assertThat(pia.navigate(net.origin("checked") + "/").url().getHost()).isEqualTo(WebNetwork.DOMAIN);
        assertThat(net.data(pia, "GET", "apps/checked", "", net.portalSession("pia", "staff"))
                        .path("checked")
                        .asBoolean())
                .isTrue();
        var explained = net.cli.attempt("explain", "pia@example.com", "checked");
        assertThat(explained.code()).isNotZero();
        assertThat(explained.out()).containsPattern("FAILED +pia@example.com on browser ");

        // Past the gateway's own check, a context of its kind still fails where this machine passes.
        ZitiIdentityFile identity = net.overlay.network().enrollIdentity("machine");
        net.cli.run("expose", "checked", "--allow", "machine");
        ZitiContext ofBrowser = MiniOverlay.await(
                TunnelerView.connectForBrowser(net.overlay.applications(), identity, ZitiOptions.DEFAULTS));
        assertThat(net.overlay.refusal(ofBrowser, "checked")).hasMessageContaining("posture");
        MiniOverlay.await(ofBrowser.close());
        net.overlay.open(net.overlay.connect(identity), "checked").close();
    }

    @Test
    void anAppWithHttpsIsVerified(@TempDir Path folder) throws Exception {
        TestPki own = new TestPki("app");
        try (WebServer secure = new WebServer(own.server().getServerSocketFactory())) {
            net.exposeAt("nas", "https://localhost:" + secure.port(), "--allow", "group:staff");
            String nas = net.origin("nas") + "/";
            WebClient quin = net.visitor("nas", "quin");
            assertThat(quin.get(nas))
                    .satisfies(refused -> assertThat(refused.status() + refused.body())
                            .startsWith("502")
                            .contains("--web-ca"));
            assertThat(secure.requests).isEmpty();

            net.cli.run(
                    "expose",
                    "nas",
                    "--web-ca",
                    Files.writeString(folder.resolve("ca.pem"), Pem.write(own.root.certificate()))
                            .toString());

            assertThat(quin.get(nas).body()).startsWith("GET / HTTP/1.1");
            net.webSocket(quin, "nas").close();
            Path file = Files.writeString(folder.resolve("network.yml"), net.cli.run("export"));
            assertThat(file)
                    .content()
                    .contains("https://localhost:" + secure.port(), "web: true", "webCa:", "https://login.example.com");
            assertThat(net.cli.run("plan", file.toString())).contains("No changes");
        }
        assertThat(net.visitor("nas", "quin").get(net.origin("nas") + "/").body())
                .contains("cannot reach this web app", "refused");
    }

    @Test
    void aRenamedAppKeepsItsAddressAndOneThatIsTurnedOffCloses(@TempDir Path folder) throws IOException {
        net.expose("old", "--allow", "group:staff");
        WebClient ron = net.visitor("old", "ron");

        try (WebClient.Connection socket = net.webSocket(ron, "old")) {
            assertThat(net.cli.run("expose", "old", "--rename", "new")).contains(net.origin("old"));
            assertThat(ron.get(net.origin("old") + "/").status()).isEqualTo(200);
            WebNetwork.assertEchoes(socket);
            assertThat(net.cli.refusal("expose", "old", "--on", "host1", "--to", "80", "--web"))
                    .contains("which service 'new' has", "--web-name");
            assertThat(net.cli.refusal(
                            "edge",
                            "create",
                            "config",
                            "rival",
                            "web-gateway.v1",
                            "{\"name\":\"old\",\"target\":\"http://a:80\"}"))
                    .contains("which service 'new' has");
            Path file = Files.writeString(
                    folder.resolve("rival.yml"),
                    "configs: {rival: {configType: web-gateway.v1, data: {name: old, target: 'http://a:80'}}}");
            assertThat(net.cli.attempt("plan", file.toString()).toString()).contains("which service 'new' has");

            assertThat(net.cli.attempt("expose", "new", "--no-web").toString())
                    .contains(
                            "browsers lose " + net.origin("old"),
                            "- ron@example.com on browser may no longer dial new (used it");
            socket.awaitEnd();
        }
        assertThat(ron.get(net.origin("old") + "/").status()).isEqualTo(403);
    }

    @Test
    void commandsKnowWebApps() throws IOException {
        net.visitor("wiki", "sue");

        assertThat(net.cli.run("list", "people")).contains("browser").doesNotContain("Linux");
        Path ca = Files.writeString(
                net.overlay.network().home().folder().resolve("signing.pem"),
                Pem.write(net.overlay.network().home().authority().certificate()));
        assertThat(net.cli.attempt("pki", "retire", ca.toString(), "--dry-run").out())
                .contains("host1")
                .doesNotContain("browser");
        assertThat(net.cli.run("explain", "sue@example.com", "wiki")).contains("a browser may open " + wiki);
        assertThat(net.cli.refusal("expose", "my_app", "--on", "host1", "--to", "80", "--web"))
                .contains("--web-name: 'my_app' cannot begin a DNS name");
        assertThat(net.cli.refusal("expose", "dns", "--on", "host1", "--to", "udp:53", "--web"))
                .contains("one host and one TCP port");
        assertThat(net.cli.refusal("expose", "sub", "--on", "host1", "--to", "http://me@a:1/path", "--web"))
                .contains("without a user");
        assertThat(net.cli.refusal("expose", "url", "--on", "host1", "--to", "https://a"))
                .contains("add --web, or write a:443");
        assertThat(net.expose("roles", "--allow", "#clients")).contains("'#clients' lets in no browser");
        assertThat(net.cli.attempt("explain", "group:staff", "roles").code()).isNotZero();
    }
}
