package io.zitipekko.interop.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.node.LocalSystem;
import io.zitipekko.overlay.TemporaryFolder;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.RestartSettings;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.RestartSource;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** An administrator looks at a running network with a real browser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("full")
final class DashboardIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PASSWORD = "dashboard-secret";
    /** A script that makes the tab drop its session, which it then offers to no other tab. */
    static final String FORGET = "return import('/dashboard/files/api.js').then(api => api.forget())";

    static final String HOSTILE = "<img src=x onerror=alert(1)> \"'&amp;?a=%20#" + Character.toString(0x202E);
    static final String SHOWN = HOSTILE.replace(Character.toString(0x202E), "[U+202E]");
    private static final String SERVICE = "db " + HOSTILE;
    private static final String LONG = "W".repeat(1000);

    private Browser browser;
    private TemporaryFolder folder;
    private LocalNetwork network;
    private ManagementClient api;
    private ActorSystem<Void> system;

    @BeforeAll
    void start() throws IOException {
        browser = Browser.start();
        folder = TemporaryFolder.create("ziti-pekko-dashboard-");
        NetworkHome home = new NetworkHome(folder.path().resolve("network"), FreePorts.neighbors(3), 2);
        home.prepare();
        network = new LocalNetwork(home);
        network.startNewController("admin", PASSWORD);
        api = network.login("admin", PASSWORD);
        for (int i = 0; i < 2; i++) {
            Files.writeString(home.routerFile(i), "\nmetrics: {reportInterval: 1s}\n", StandardOpenOption.APPEND);
            network.enrollRouter(i);
            network.startRouter(i);
        }
        network.enrollIdentity("alice", "staff");
        network.enrollIdentity("db1", "hosts");
        api.patch("services", network.createService(SERVICE, true, "db"), configs());
        api.call(
                "POST",
                "people/invite",
                named("erin")
                        .put("expiresAt", Instant.now().plusSeconds(3600).toString())
                        .set("localGroups", JSON.valueToTree(List.of("<b>ops</b>"))));
        network.createService("unhosted", true);
        network.createPolicy("edge-router-policies", "staff", "", List.of("#staff"), List.of("#a"));
        network.createPolicy("edge-router-policies", "hosts", "", List.of("#hosts"), List.of("#b"));
        network.createPolicy("service-edge-router-policies", "all", "", List.of("#all"), List.of("#all"));
        network.createPolicy("service-policies", "dial", "Dial", List.of("#staff"), List.of("#all"));
        network.createPolicy("service-policies", "bind", "Bind", List.of("#hosts"), List.of("#db"));
        network.createPolicy("service-policies", LONG, "Dial", List.of("#group:<b>ops</b>"), List.of("#db"));
        api.patch("identities", api.resolve("identities", "alice"), named("alice " + HOSTILE));
        api.patch("edge-routers", api.resolve("edge-routers", "router-b"), named("b " + HOSTILE));
        addUser("carol", true);
        addUser("dave", false);
        network.awaitMesh();

        system = ActorSystem.create(Behaviors.empty(), "dashboard", LocalSystem.config("ziti-application"));
        connect("db1")
                .bind(SERVICE, BindOptions.DEFAULTS.withKeepsTrying(true))
                .to(Sink.foreach(client -> client.flow().join(Flow.create()).run(system)))
                .run(system);
        ZitiContext alice = connect("alice");
        Duration pause = Duration.ofMillis(200);
        RestartSource.withBackoff(
                        RestartSettings.create(pause, pause, 0),
                        () -> Source.tick(Duration.ZERO, pause, ByteString.fromArray(new byte[4000]))
                                .via(alice.outgoingConnection(SERVICE)))
                .run(system);
        alice.outgoingConnection("unhosted").runWith(Source.maybe(), Sink.ignore(), system);
    }

    private ObjectNode configs() throws IOException {
        ObjectNode service = JSON.createObjectNode();
        service.putArray("configs")
                .add(config("ziti-tunneler-client.v1", "{\"hostname\":\"db.ziti\",\"port\":5432}"))
                .add(config("host.v1", "{\"protocol\":\"tcp\",\"address\":\"10.0.0.5\",\"port\":5433}"));
        return service;
    }

    private String config(String type, String data) throws IOException {
        ObjectNode config = named(type).put("configTypeId", api.resolve("config-types", type));
        return api.create("configs", config.set("data", JSON.readTree(data)))
                .path("id")
                .asText();
    }

    private ZitiContext connect(String identity) throws IOException {
        return ZitiContext.connect(system, network.home().identityFile(identity), ZitiOptions.DEFAULTS)
                .toCompletableFuture()
                .join();
    }

    private static ObjectNode named(String name) {
        return JSON.createObjectNode().put("name", name);
    }

    private void addUser(String name, boolean admin) {
        String id = api.create("identities", named(name).put("type", "Default").put("isAdmin", admin))
                .path("id")
                .asText();
        api.create(
                "authenticators",
                JSON.createObjectNode()
                        .put("method", "updb")
                        .put("username", name)
                        .put("password", PASSWORD)
                        .put("identityId", id));
    }

    @AfterAll
    void stop() {
        if (browser != null) {
            browser.close();
        }
        if (system != null) {
            system.terminate();
        }
        if (network != null) {
            network.close();
            folder.close();
        }
    }

    @BeforeEach
    void openTheControllersAddress() {
        browser.open(network.home().apiUrl());
        browser.awaitText("Use an administrator");
    }

    /** Chromium also logs each answer with an error status. */
    @AfterEach
    void theConsoleHasNoErrorOrViolation() {
        browser.run(FORGET);
        assertThat(browser.console())
                .allMatch(line -> line.matches(
                        ".*(/authenticate|/dashboard/data/|/unconfirmed-restores).* status of 40[014] .*"));
    }

    private void logIn(String name, String password) {
        browser.fill("[name=username]", name);
        browser.fill("[name=password]", password + Browser.ENTER);
    }

    private String token() {
        return browser.run("return JSON.parse(sessionStorage.getItem('ziti-pekko-session')).token")
                .asText();
    }

    private int status(String path, String token) {
        return browser.run("return fetch('" + path + "', {headers: {'zt-session': '" + token
                        + "'}}).then(answer => answer.status)")
                .asInt();
    }

    private void awaitEnd(String token) {
        LocalNetwork.awaitUntil("the session has ended", () -> status("/dashboard/data/counts", token) == 401);
    }

    private String sees(String... texts) {
        return browser.sees(texts);
    }

    private void follow(String link) {
        browser.press("[href" + link + "]", Browser.ENTER);
    }

    @Test
    void leadsFromAServiceToItsPeopleWithAllNamesAsText() {
        logIn("admin", PASSWORD);
        sees(
                "Services without warnings 1 of 2 People online 0 of 1 Routers online 2 of 2",
                "unhosted Service It has no host",
                "db " + SHOWN + " db.ziti:5432 Accepts connections db1 #staff group <b>ops</b>");

        follow("^='#/service?name=db'");
        sees(
                "Address db.ziti:5432 Target 10.0.0.5:5433",
                "alice " + SHOWN + " Online Has the role #staff policy dial",
                "erin Offline In group <b>ops</b> policy " + LONG,
                "alice " + SHOWN + " db1 router-a → b " + SHOWN,
                "Reported by both sides",
                "Where it runs Machine Status Routers db1 Hosts it");

        follow("='#/person?name=erin'");
        sees(
                "Groups <b>ops</b>",
                "Last contact Never",
                "Invited, not joined yet",
                "db.ziti:5432 Accepts connections In group <b>ops</b>");

        follow("='#/machines'");
        follow("='#/identities'");
        sees("db1 Machine Online " + System.getProperty("os.name"));
        follow("^='#/machine?name=alice'");
        sees(
                "Machine alice " + SHOWN,
                "Client ziti-pekko-sdk",
                "Last contact Now",
                "unhosted – It has no host Has the role #staff policy dial");

        browser.run("location.hash = '#/person?name=<b>nobody'");
        assertThat(sees("No person has the name '<b>nobody'")).doesNotContain("controller answered");
    }

    @Test
    void theSearchLeadsToPagesThatShowTheirUse() {
        logIn("admin", PASSWORD);
        sees("Routers online");
        browser.press("body", "/");
        browser.tabTo("Search", "DB1" + Browser.ENTER);
        sees("Machine db1", "May host", "Open connections");
        LocalNetwork.awaitUntil(
                "the chart counts what db1 has hosted",
                () -> sees().matches(".*Use [1-9]\\d* connection.* in 24 hours.*"));
        browser.tabTo("30 days", Browser.ENTER);
        browser.tabTo("Show as a table", Browser.ENTER);
        sees("in 30 days", "Day Connections Refused or failed");
        assertThat(browser.run("return document.querySelectorAll('.use tbody tr').length")
                        .asInt())
                .isEqualTo(30);

        browser.fill("#search input", "ops");
        sees("<b>ops</b> Group 1 result");
        for (String scheme : List.of("dark", "light")) {
            browser.prefer(scheme);
            assertThat(browser.accessibilityViolations()).isEmpty();
        }
        String down = "\uE015";
        browser.tabTo("Search", down + Browser.ENTER);
        sees("Group <b>ops</b>", "group <b>ops</b> Reach db " + SHOWN, "erin Offline");

        follow("='#/machines'");
        String[] tables = sees("db1 Online", "System Client Last contact Login expires", "erin on ")
                .split("device of a person");
        assertThat(tables[0]).doesNotContain("carol", "erin", "Default Admin –", "Default Admin Offline");
        assertThat(tables[1]).contains("erin on ").doesNotContain("db1");
        browser.run("location.hash = '#/policies'");
        sees("bind #hosts Host db " + SHOWN, "staff #staff Connect to router-a");
        browser.run("location.hash = '#/circuits'");
        sees("alice " + SHOWN + " db " + SHOWN + " db1");
        assertThat(browser.run("return import('/dashboard/files/cells.js').then(({working}) => ["
                                + "{problem: '', open: 0}, {problem: 'has a host, but its last 2 dials failed: timeout'}"
                                + "].map(status => working(status).textContent).join('|'))")
                        .asText())
                .isEqualTo("Hosted, not used lately|It has a host, but its last 2 dials failed: timeout");
    }

    @Test
    void showsTheMapWithRoutersAndLinks() {
        logIn("admin", PASSWORD);
        sees("Routers online");

        follow("='#/machines'");
        follow("='#/network'");

        sees("Serves this page", "1 × TLS 1.3 X25519", "kB/s", "b " + SHOWN);
        LocalNetwork.awaitUntil(
                "the map is drawn",
                () -> browser.run("return !!document.querySelector('.map')._cyreg")
                        .asBoolean());
        assertThat(
                        browser.run(
                                "return document.querySelector('.map')._cyreg.cy.nodes('.router').map(node => node.data('router'))"))
                .map(name -> name.asText())
                .containsExactlyInAnyOrder("router-a", "b " + HOSTILE);
    }

    @Test
    void aRefusalLeadsToItsExplanation() {
        logIn("admin", PASSWORD);
        sees("Routers online");
        follow("='#/activity'");
        follow("='#/refusals'");
        sees("alice " + SHOWN + " unhosted No machine hosts it");

        browser.click("a[href^='#/explain'][href$='unhosted']");

        sees("alice " + SHOWN + " cannot reach unhosted", "Failed Hosting", "ziti-pekko edge ");
    }

    @Test
    void onlyAdministratorsSeeAnything() {
        logIn("dave", "wrong password");
        browser.awaitText("Login failed");
        logIn("dave", PASSWORD);

        assertThat(browser.awaitText("only for administrators")).doesNotContain("Overview");
        assertThat(status("/dashboard/data/counts", "")).isEqualTo(401);
        assertThat(status("/dashboard/data/counts", tokenOf("dave"))).isEqualTo(401);
    }

    private String tokenOf(String user) {
        return browser.run("return fetch('/edge/management/v1/authenticate?method=password', {method: 'POST',"
                        + " headers: {'content-type': 'application/json'}, body: JSON.stringify({username: '" + user
                        + "', password: '" + PASSWORD + "'})}).then(answer => answer.json())")
                .at("/data/token")
                .asText();
    }

    @Test
    void anAdministratorWithMfaIsAskedForACode() throws Exception {
        ManagementClient carol = new ManagementClient(
                network.home().apiUrl(),
                tokenOf("carol"),
                Files.readString(network.home().authorities()));
        carol.call("POST", "current-identity/mfa", JSON.createObjectNode());
        String key = carol.get("current-identity/mfa")
                .path("provisioningUrl")
                .asText()
                .replaceAll(".*secret=([A-Z2-7]+).*", "$1");
        carol.call(
                "POST", "current-identity/mfa/verify", JSON.createObjectNode().put("code", LoginPagesIT.code(key, 0)));

        logIn("carol", PASSWORD);
        browser.awaitText("Enter the code");
        browser.fill("[name=code]", "abcdef" + Browser.ENTER);
        browser.awaitText("That code did not work");
        browser.fill("[name=code]", LoginPagesIT.code(key, 1) + Browser.ENTER);

        browser.awaitText("Routers online");
    }

    @Test
    void aSessionEndsByLogoutByInactivityAndAtTheController() {
        logIn("admin", PASSWORD);
        browser.awaitText("Routers online");
        String first = token();
        assertThat(browser.run(
                                "return location.href + document.cookie + Object.values({...localStorage, 'ziti-pekko-guide': '', 'ziti-pekko-input': ''}).join('')")
                        .asText())
                .endsWith("/dashboard/");
        browser.click("#logout");
        assertThat(browser.awaitText("You are logged out")).doesNotContain("Routers");
        awaitEnd(first);

        logIn("admin", PASSWORD);
        browser.awaitText("Routers online");
        String second = token();
        browser.run("const now = Date.now; Date.now = () => now() + 31 * 60_000; dispatchEvent(new Event('refresh'))");
        browser.awaitText("logged out for inactivity");
        awaitEnd(second);

        logIn("admin", PASSWORD);
        browser.awaitText("Routers online");
        browser.run(
                "return fetch('/edge/management/v1/current-api-session', {method: 'DELETE', headers: {'zt-session': '"
                        + token() + "'}}).then(() => dispatchEvent(new Event('refresh')))");
        browser.awaitText("Your session has ended");
    }

    @Test
    void tabsShareALoginItsIdleTimeAndItsLogout() {
        logIn("admin", PASSWORD);
        browser.awaitText("Routers online");
        String shared = token();
        String later = "const now = Date.now; Date.now = () => now() + %s * 60_000;";

        browser.inNewTab(() -> {
            browser.open(network.home().apiUrl() + "/dashboard/#/settings");
            sees("Administrators");
            assertThat(token()).isEqualTo(shared);
            browser.run(later.formatted(20) + " dispatchEvent(new Event('wheel'))");
        });
        browser.run(later.formatted(40) + " dispatchEvent(new Event('refresh'))");
        assertThat(token()).isEqualTo(shared);

        // The tabs have the same clock again.
        browser.open(network.home().apiUrl());
        sees("Routers online");
        browser.inNewTab(() -> {
            browser.open(network.home().apiUrl() + "/dashboard/");
            sees("Routers online");
            browser.click("#logout");
            awaitEnd(shared);
        });
        sees("Your session has ended");
    }

    @Test
    void apiClientsStillGetTheVersionAtTheRootAndThePageHasAStrictPolicy() {
        assertThat(browser.run("return fetch('/', {headers: {accept: 'text/html, */*'}}).then(answer => answer.json())")
                        .at("/data/apiVersions"))
                .isNotEmpty();
        assertThat(browser.run(
                                "return fetch('/dashboard/').then(answer => answer.headers.get('content-security-policy'))")
                        .asText())
                .startsWith("default-src 'none'")
                .doesNotContain("unsafe");
    }

    @Test
    void servicesAndPeopleShowTheirHistoryAsTextAndInPages() {
        for (int i = 0; i < 10; i++) {
            api.patch(
                    "services",
                    api.resolve("services", "unhosted"),
                    JSON.createObjectNode().put("maxIdleTimeMillis", 60_000 + i));
        }
        logIn("admin", PASSWORD);
        browser.awaitText("Routers online");

        follow("^='#/service?name=db'");
        sees("The history starts at");
        browser.click("[aria-label=Connections]");
        await().until(() -> !sees("alice " + SHOWN + " is connected to db").contains("created the service"));
        browser.click(".activity summary");
        sees("Host db1 Allowed by Policy dial Verified Yes");

        browser.run("location.hash = '#/service?name=unhosted'");
        assertThat(sees("Newer Older")).doesNotContain("created the service");
        browser.click("[aria-label=Older]");
        sees("Default Admin created the service unhosted");

        browser.run("location.hash = '#/person?name=erin'");
        sees("Person erin", "Default Admin invited erin as a member of group <b>ops</b>");
    }
}
