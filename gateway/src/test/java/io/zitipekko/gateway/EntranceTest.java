package io.zitipekko.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.access.AccessRefused;
import io.zitipekko.actors.controller.event.access.BrowserEvent;
import io.zitipekko.actors.controller.event.access.WebRequest;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.session.browser.BrowserSession;
import io.zitipekko.actors.controller.session.browser.BrowserSessions;
import io.zitipekko.actors.controller.session.token.TokenRevocations;
import io.zitipekko.actors.controller.session.token.TokenSessions;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.WebWorld;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.web.WebApps;
import io.zitipekko.actors.model.type.web.WebDomain;
import io.zitipekko.actors.token.oidc.OidcClaims;
import io.zitipekko.actors.token.oidc.OidcClaimsBuilder;
import io.zitipekko.actors.token.oidc.OidcTokens;
import io.zitipekko.actors.tunneler.proxy.Handshake;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.http.HttpHead;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class EntranceTest {
    private static final String PORTAL = "https://example.com";
    private static final String HOST = "wiki.example.com";
    private static final String PAGE = "Sec-Fetch-Mode: navigate";
    private static final String SCRIPT = "Sec-Fetch-Mode: cors";
    private static final String FRIEND = "Sec-Fetch-Site: cross-site|Origin: https://friend.example";
    private static final String NONCE = "n".repeat(32);

    private final WebWorld world = new WebWorld(SampleProviders.named("company"));
    private final EventBus events = new EventBus();
    private final BrowserSessions sessions = new BrowserSessions(world.model, world.tokens, events, world.clock);
    private final WebDomain domain = new WebDomain("example.com", 443, Set.of());
    private final Sites sites = new Sites(world.model, domain, PORTAL, world.clock);
    private Entrance entrance = new Entrance("wiki", domain, PORTAL, sites, sessions);
    private final BrowserSession alice = logIn(world.browser("alice", "staff"));

    private BrowserSession logIn(IdentityId device) {
        return sessions.ofPortal(sessions.begin(device, world.now, false, Optional.empty(), WebWorld.SOURCE)
                        .toCompletableFuture()
                        .join())
                .orElseThrow();
    }

    private String ticket(BrowserSession session) {
        return sessions.ticket(session, HOST, BrowserSessions.hash(NONCE));
    }

    private String cookie(BrowserSession session) {
        return "Cookie: __Host-ziti-app="
                + sessions.redeem(ticket(session), HOST, NONCE).orElseThrow();
    }

    private Entrance.Decision decide(String line, String... headers) throws BadMessageException {
        return entrance.decide(
                BrowserRequestTest.request(line + " HTTP/1.1|Host: " + HOST + "|" + String.join("|", headers)),
                world.model.view(),
                "192.0.2.1");
    }

    /** As the browser gets it; "admitted" for a request that reaches the app. */
    private String answer(String line, String... headers) throws BadMessageException {
        return decide(line, headers) instanceof Entrance.Answered answered
                ? answered.answer().bytes("GET").utf8String()
                : "admitted";
    }

    @Test
    void aMissingKeyAndASilentAppAreFailuresOnlyForSomebodyWhoMayOpenTheApp() {
        world.app("wiki", "");
        List<WebRequest> seen = new ArrayList<>();
        events.subscribe(WebRequest.class, seen::add);
        var shared = new BrowserConnection.Shared(world.model, events, null, null, null, null, world.clock);
        var idle = new RequestReport.IdleException(Duration.ofHours(1));

        for (IdentityId device : List.of(alice.device(), world.browser("guest"))) {
            RequestReport keyless = new RequestReport(shared, entrance, "192.0.2.1:1");
            keyless.by(device);
            keyless.answered(Answer.refusal("503 Service Unavailable", "no key", false));
            keyless.publish(new Handshake.Outcome(0, 0, 1, true, false, null));
            RequestReport silent = new RequestReport(shared, entrance, "192.0.2.1:1");
            silent.by(device);
            silent.read(new HttpHead.RequestLine("GET", "https://user:secret@a/", true));
            silent.publish(new Handshake.Outcome(0, 0, 0, false, false, idle));
        }

        assertThat(seen)
                .extracting(WebRequest::cause)
                .containsExactly(WebRequest.Cause.KEY, WebRequest.Cause.RESPONSE, null, null);
        assertThat(seen).allMatch(request -> request.path().isEmpty());
    }

    @Test
    void onlyASessionOfSomebodyWhoMayOpenTheAppGetsIn() throws BadMessageException {
        List<AccessRefused> refusals = new ArrayList<>();
        events.subscribe(AccessRefused.class, refusals::add);
        List<BrowserEvent> uses = new ArrayList<>();
        events.subscribe(BrowserEvent.class, uses::add);
        assertThat(answer("GET /", SCRIPT, cookie(alice))).as("no such app").contains("403 Forbidden");
        world.app("wiki", "");
        BrowserSession bob = logIn(world.browser("bob"));

        assertThat(answer("GET /", SCRIPT, cookie(alice))).isEqualTo("admitted");
        assertThat(answer("GET /", SCRIPT, "Sec-Fetch-Site: same-origin"))
                .contains("401 Unauthorized", "open https://" + HOST);
        assertThat(answer("GET /", SCRIPT, cookie(bob))).contains("403 Forbidden", "not open to you");
        assertThat(answer("GET /", PAGE, cookie(bob))).contains("302 Found");
        assertThat(refusals).hasSize(1);
        assertThat(uses).as("one of each person").hasSize(2);
    }

    @Test
    void aProgramLearnsWhatToDoAndGetsNo401() throws BadMessageException {
        world.app("wiki", "");

        for (String program : List.of("User-Agent: git/2.39", SCRIPT, "User-Agent: Mozilla/5.0 PowerShell/7.4")) {
            assertThat(answer("GET /", program)).contains("403 Forbidden", "'ziti-pekko up " + PORTAL + "'");
        }
        for (String browser : List.of("User-Agent: Mozilla/5.0 (KHTML, like Gecko)", "Cookie: __Host-ziti-app=old")) {
            assertThat(answer("GET /", browser)).contains("401 Unauthorized");
        }
    }

    /** With a certificate login, or without any certificate. */
    private DevicePass pass(String app, IdentityId device, boolean bound) throws BadMessageException {
        TestPki pki = new TestPki("network", world.now.minusSeconds(60));
        List<X509Certificate> chain = pki.node("laptop").clientChain();
        OidcTokens tokens = new OidcTokens(world.tokens);
        String token = tokens.sign(OidcClaimsBuilder.builder()
                .type(OidcClaims.Type.ACCESS)
                .tokenId("token")
                .issuer(PORTAL)
                .identityId(device)
                .apiSessionId(new ApiSessionId("of-" + device))
                .clientId("native")
                .authTime(world.now)
                .issuedAt(world.now)
                .expiresAt(world.now.plusSeconds(600))
                .expiredCertificates(true)
                .certFingerprints(bound ? List.of(Fingerprint.of(chain.get(0))) : List.of())
                .build());
        NetworkCa ca = new NetworkCa("test", List.of(pki.root.certificate()), pki.intermediate, List.of());
        return DevicePass.of(
                app, token, new PresentedCertificates(chain), new TokenSessions(world.model, tokens, ca, world.clock));
    }

    private Entrance onDevice(DevicePass pass) {
        return new Entrance("wiki", domain, PORTAL, sites, sessions, Optional.of(pass));
    }

    @Test
    void aDeviceCountsOnlyForItsProgramsAndForTheAppOfItsTunnel() throws BadMessageException {
        List<AccessRefused> refusals = new ArrayList<>();
        events.subscribe(AccessRefused.class, refusals::add);
        entrance = onDevice(pass("wiki", alice.device(), true));
        assertThat(answer("GET /", SCRIPT)).as("no such app").contains("not open to this device");
        world.app("wiki", "\"https://friend.example\"");

        assertThat(answer("GET /", SCRIPT)).isEqualTo("admitted");
        for (String page : List.of("Sec-Fetch-Site: none", "User-Agent: Gecko", "Origin: https://friend.example")) {
            assertThat(answer("GET /", page)).as(page).contains("401 Unauthorized");
        }
        entrance = onDevice(pass("other", alice.device(), true));
        assertThat(answer("GET /", SCRIPT)).contains("403 Forbidden");
        entrance = onDevice(pass("wiki", world.browser("bob"), true));
        assertThat(answer("GET /", SCRIPT)).contains("403 Forbidden", "not open to this device");
        assertThat(refusals).hasSize(1);
        assertThatThrownBy(() -> pass("wiki", alice.device(), false)).hasMessageContaining("not bound");
    }

    @Test
    void aProgramsConnectionOutlastsItsTokenButNeitherItsRightNorItsLogin() throws BadMessageException {
        world.app("wiki", "");
        entrance = onDevice(pass("wiki", alice.device(), true));
        Entrance.Admitted admitted = (Entrance.Admitted) decide("GET /", SCRIPT);

        for (int minutes = 0; minutes < 30; minutes += 2) {
            world.now = world.now.plusSeconds(120);
            assertThat(entrance.stillAdmits(admitted, world.model.view())).isTrue();
        }
        world.edit(
                ServicePolicies.TYPE,
                _ -> Samples.servicePolicy(
                        "wiki", PolicyType.DIAL, Semantic.ANY_OF, List.of("#other"), List.of("@wiki")));
        assertThat(entrance.stillAdmits(admitted, world.model.view())).isFalse();
        world.edit(
                ServicePolicies.TYPE,
                _ -> Samples.servicePolicy(
                        "wiki", PolicyType.DIAL, Semantic.ANY_OF, List.of("#all"), List.of("@wiki")));
        assertThat(entrance.stillAdmits(admitted, world.model.view())).isTrue();
        new TokenRevocations(world.model, Duration.ofDays(1), world.clock)
                .end(admitted.pass().orElseThrow().session(), alice.device(), Proposal.Author.CONTROLLER)
                .toCompletableFuture()
                .join();
        assertThat(entrance.stillAdmits(admitted, world.model.view())).isFalse();
        assertThat(answer("GET /", SCRIPT)).contains("403 Forbidden", "login has ended");
    }

    @Test
    void aPageOfAnotherOriginNeedsAnInvitationUnlessItOnlyLinks() throws BadMessageException {
        world.app("wiki", "\"https://friend.example\"");
        String stranger = FRIEND.replace("friend", "stranger");
        String preflight = "Access-Control-Request-Method: PUT";

        assertThat(answer("POST /", FRIEND, cookie(alice))).isEqualTo("admitted");
        assertThat(answer("GET /", stranger, PAGE, cookie(alice))).isEqualTo("admitted");
        assertThat(answer("POST /", stranger, cookie(alice))).contains("403", "a page of https://stranger.example");
        assertThat(answer("POST /", "Sec-Fetch-Site: same-site|Origin: null", cookie(alice)))
                .contains("403", "a page of another origin");
        assertThat(answer("OPTIONS /", FRIEND, preflight))
                .contains("200 OK", "Allow-Origin: https://friend.example", "Allow-Methods: PUT");
        assertThat(answer("OPTIONS /", stranger, preflight, cookie(alice))).contains("403");
    }

    private void appWith(String options) {
        world.app("wiki", "");
        world.edit(
                Configs.TYPE,
                _ -> Samples.config(
                        "wiki",
                        WebApps.CONFIG_TYPE,
                        "{\"name\": \"wiki\", \"target\": \"http://a:80\", " + options + "}"));
    }

    @Test
    void anotherSiteMayPostOnlyATabsFormAndOnlyToAListedPath() throws BadMessageException {
        appWith("\"formPaths\": [\"/saml\", \"/index.php?sso\"]");
        String cookie = cookie(alice);
        String tab = FRIEND + "|" + PAGE + "|Sec-Fetch-Dest: document";

        for (String line : List.of("POST /saml", "POST /saml?state=1", "POST /index.php?sso")) {
            assertThat(answer(line, tab, cookie)).as(line).isEqualTo("admitted");
        }
        for (String line : List.of("POST /other", "POST /index.php?delete", "PUT /saml")) {
            assertThat(answer(line, tab, cookie)).as(line).contains("403");
        }
        assertThat(answer("POST /saml", tab.replace("document", "iframe"), cookie))
                .contains("403");
        assertThat(answer("POST /saml", tab.replace(PAGE, SCRIPT), cookie)).contains("403");
    }

    @Test
    void onlyWhoMayOpenTheAppIsLedToItsFirstPage() throws BadMessageException {
        appWith("\"path\": \"/start\"");

        assertThat(answer("GET /", PAGE, cookie(alice))).contains("Location: https://" + HOST + "/start\r");
        assertThat(answer("GET /other", PAGE, cookie(alice))).isEqualTo("admitted");
        assertThat(answer("POST /", cookie(alice))).isEqualTo("admitted");
        assertThat(answer("GET /", PAGE)).doesNotContain("start");
    }

    @Test
    void aRefusedRequestIsOfItsCookieOrElseOfTheProgramsDevice() throws BadMessageException {
        IdentityId laptop = world.browser("bob");
        entrance = onDevice(pass("wiki", laptop, true));

        assertThat(entrance.caller(BrowserRequestTest.get(cookie(alice)))).contains(alice.device());
        assertThat(entrance.caller(BrowserRequestTest.get("User-Agent: curl"))).contains(laptop);
        assertThat(entrance.caller(BrowserRequestTest.get("Sec-Fetch-Site: none")))
                .isEmpty();
    }

    @Test
    void aNewPostureCheckEndsABrowsersConnectionAndLeavesAProgramsToTheRouter() throws BadMessageException {
        world.app("wiki", "");
        entrance = onDevice(pass("wiki", alice.device(), true));
        Entrance.Admitted program = (Entrance.Admitted) decide("GET /", SCRIPT);
        Entrance.Admitted browser = (Entrance.Admitted) decide("GET /", cookie(alice));

        world.change(Samples.put(
                PostureChecks.TYPE, Samples.postureCheck("office", new PostureCheck.Domains(List.of("example.com")))));
        world.edit(ServicePolicies.TYPE, policy -> Samples.guarded(policy, "@office"));

        assertThat(entrance.stillAdmits(browser, world.model.view())).isFalse();
        assertThat(entrance.stillAdmits(program, world.model.view())).isTrue();
    }

    @Test
    void aTabWithoutASessionGoesToThePortalWithTheHashOfItsNonce() throws BadMessageException {
        String first = answer("GET /a?b", PAGE, "Cookie: __Host-ziti-nonce=short");
        String nonce = first.replaceFirst("(?s).*__Host-ziti-nonce=([\\w-]{32});.*", "$1");

        assertThat(first)
                .contains(PORTAL + "/portal/apps/open?app=wiki&nonce=" + BrowserSessions.hash(nonce)
                        + "&path=%2Fa%3Fb\r");
        assertThat(answer("GET /", PAGE)).doesNotContain(nonce);
        assertThat(answer("GET /", PAGE, "Cookie: __Host-ziti-nonce=" + NONCE)).contains(BrowserSessions.hash(NONCE));
        assertThat(answer("GET /" + "a".repeat(13_997), PAGE)).contains("&path=%2Faaa");
        assertThat(answer("GET /" + "a".repeat(13_998), PAGE)).contains("&path=%2F\r");
    }

    @Test
    void aTicketBecomesACookieOnlyWithItsNonceAndLeadsOnlyToThisApp() throws BadMessageException {
        String login = "GET /.ziti/login?ticket=" + ticket(alice) + "&path=";
        String nonce = "Cookie: __Host-ziti-nonce=" + NONCE;
        world.app("wiki", "");

        assertThat(answer(login + "%2Fa", nonce))
                .contains("Location: https://" + HOST + "/a\r", "__Host-ziti-app=", "SameSite=Lax");
        assertThat(answer(login + ".evil.example", nonce)).contains("Location: https://" + HOST + "/\r");
        assertThat(answer(login, PAGE)).contains("403").doesNotContain("Set-Cookie");
        assertThat(answer(login, nonce + "x")).contains("302").doesNotContain("Set-Cookie");

        world.change(
                Samples.delete(Services.TYPE, "wiki"),
                Samples.delete(Configs.TYPE, "wiki"),
                Samples.delete(ServicePolicies.TYPE, "wiki"));
        world.app("wiki", "\"https://friend.example\"");
        assertThat(answer(login, nonce)).contains("SameSite=None");
    }

    @Test
    void aServiceWorkerCannotKeepATabFromTheLogin() throws BadMessageException {
        world.app("wiki", "");
        String passedOn = "Sec-Fetch-Mode: same-origin|Sec-Fetch-Dest: empty|Accept: text/html";

        assertThat(answer("GET /", passedOn, "Upgrade-Insecure-Requests: 1")).contains("302 Found");
        assertThat(answer("GET /", passedOn)).doesNotContain("302 Found");
        assertThat(answer("GET /sw.js", "Service-Worker: script")).contains("200 OK", "text/javascript", "skipWaiting");
        assertThat(answer("GET /sw.js", "Service-Worker: script", cookie(alice)))
                .isEqualTo("admitted");
    }

    @Test
    void officeMayTryALinkButSavesNothing() throws BadMessageException {
        world.app("wiki", "");
        String word = "User-Agent: Microsoft Office Word 2014";

        assertThat(answer("OPTIONS /a/", word)).contains("200 OK");
        assertThat(answer("GET /a/b", "User-Agent: Mozilla/4.0 (compatible; ms-office; MSOffice 16)"))
                .contains("200 OK", "Content-Length: 0");
        assertThat(answer("PUT /a/b", word)).startsWith("HTTP/1.1 4");
    }

    @Test
    void theGatewaysOwnPathsNeverReachTheApp() throws BadMessageException {
        world.app("wiki", "");
        assertThat(answer("GET /.ziti/jwks.json", SCRIPT)).contains("404");
        sites.storeMissingKeys();

        assertThat(answer("GET /.ziti/jwks.json", SCRIPT))
                .contains("200 OK", "P-256")
                .doesNotContain("\"d\"");
        assertThat(answer("GET /.ziti/logout", cookie(alice))).contains("Location: " + PORTAL + "/portal/#/logout");
        assertThat(answer("GET /.ziti/other", cookie(alice))).contains("404");
    }

    @Test
    void anOpenConnectionLosesItsAdmissionWithTheSessionThePolicyOrTheService() throws BadMessageException {
        world.app("wiki", "");
        Entrance.Admitted admitted = (Entrance.Admitted) decide("GET /", cookie(alice));
        assertThat(entrance.stillAdmits(admitted, world.model.view())).isTrue();

        world.now = alice.expiresAt();
        assertThat(entrance.stillAdmits(admitted, world.model.view())).isFalse();
        world.now = WebWorld.START;

        world.change(Samples.delete(ServicePolicies.TYPE, "wiki"));
        assertThat(entrance.stillAdmits(admitted, world.model.view())).isFalse();

        world.change(
                Samples.delete(Services.TYPE, "wiki"),
                Samples.put(Samples.service("successor", "wiki", List.of(new ConfigId("wiki")))),
                Samples.put(Samples.servicePolicy(
                        "all", PolicyType.DIAL, Semantic.ANY_OF, List.of("#all"), List.of("#all"))));
        assertThat(answer("GET /", cookie(alice))).isEqualTo("admitted");
        assertThat(entrance.stillAdmits(admitted, world.model.view())).isFalse();
    }
}
