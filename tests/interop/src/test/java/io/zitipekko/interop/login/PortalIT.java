package io.zitipekko.interop.login;

import static io.zitipekko.interop.login.DashboardIT.HOSTILE;
import static io.zitipekko.interop.login.DashboardIT.SHOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.zxing.ReaderException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.decoder.Decoder;
import com.sun.net.httpserver.HttpServer;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.entity.SshHost;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.AccessRequestId;
import io.zitipekko.actors.model.id.GrantId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.RequestPolicyId;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Companies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.access.AccessRequests;
import io.zitipekko.actors.model.type.access.Decider;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.ssh.SshHosts;
import io.zitipekko.actors.model.type.ssh.SshKeys;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.overlay.TemporaryFolder;
import io.zitipekko.provider.FakeProvider;
import io.zitipekko.sdk.auth.TokenClaims;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.ssh.SshNames;
import io.zitipekko.transport.ssh.SshPublicKey;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** People use the portal with a real browser. Staff may ask, and leads approve. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("full")
@Tag("long")
final class PortalIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PASSWORD = "approvals-secret";
    private static final Entity.Meta META = Entity.Meta.created(Instant.EPOCH, Map.of());
    private static final String REASON = "incident " + HOSTILE + " " + "W".repeat(150);

    private static final String PHONE = "Mozilla/5.0 (Linux; Android 15; K) Chrome/140.0 Mobile Safari/537.36";
    private static final String PC = "Mozilla/5.0 (Windows NT 10.0; Win64; x64) Chrome/140.0 Safari/537.36";

    private final List<String> slackMessages = new CopyOnWriteArrayList<>();
    private Browser browser;
    private TemporaryFolder folder;
    private HttpServer slack;
    private LocalNetwork network;
    private FakeProvider provider;
    private String providerId;
    private Model model;
    private String dashboard;
    private String portal;

    @BeforeAll
    void start() throws Exception {
        browser = Browser.start();
        folder = TemporaryFolder.create("ziti-pekko-approvals-");
        slack = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        slack.createContext("/", exchange -> {
            slackMessages.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        slack.start();
        NetworkHome home = new NetworkHome(folder.path().resolve("network"), FreePorts.neighbors(2), 1);
        home.prepare();
        Files.writeString(
                home.controllerFile(), """

                events:
                  slack:
                    subscriptions: [{type: accessRequest}]
                    handler: {type: webhook, format: slack, url: "http://127.0.0.1:%s/", allowedIPs: [127.0.0.1/32]}
                """.formatted(slack.getAddress().getPort()), StandardOpenOption.APPEND);
        network = new LocalNetwork(home);
        network.startNewController("admin", PASSWORD);
        ManagementClient api = network.login("admin", PASSWORD);
        model = network.controller().context().model();
        dashboard = home.apiUrl() + "/dashboard/";
        portal = home.apiUrl() + "/portal/";
        provider = new FakeProvider();
        provider.logins.redirectUri = dashboard;
        provider.logins.clientSecret = "client-secret";
        ObjectNode settings = JSON.createObjectNode()
                .put("name", "company")
                .put("issuer", provider.issuer())
                .put("clientId", "ziti")
                .put("boundOnly", false)
                .put("allowsApps", true)
                .put("clientSecret", provider.logins.clientSecret)
                .put("anyone", true)
                .put("adminGroup", "admins");
        // It waits for all controllers' capabilities.
        JsonNode added = await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> api.create("sso-providers", settings), Objects::nonNull);
        providerId = added.path("id").asText();
        network.createService("db " + HOSTILE, true, "db");
        network.createService("unrelated", true);
        String config = api.create("configs", (ObjectNode) JSON.readTree("""
                {"name": "shell", "configTypeId": "g7cIWbcGg",
                 "data": {"protocols": ["tcp"], "addresses": ["shell.ziti", "%s.ziti"], "portRanges": [{"low": 22, "high": 22}]}}
                """.formatted("w".repeat(60))))
                .path("id")
                .asText();
        ObjectNode shell =
                JSON.createObjectNode().put("name", "shell " + HOSTILE).put("encryptionRequired", true);
        shell.putArray("configs").add(config);
        network.createPolicy(
                "service-policies",
                "shell",
                "Dial",
                List.of("#group:sales"),
                List.of("@" + api.create("services", shell).path("id").asText()));
        commit(new Change.Put<>(
                RequestPolicies.TYPE,
                new RequestPolicy(
                        new RequestPolicyId("ask"),
                        META,
                        "ask " + HOSTILE,
                        List.of("#db"),
                        List.of("#group:staff"),
                        List.of("#group:<b>leads"),
                        8 * 3600),
                null));
        person("lena");
    }

    @AfterAll
    void stop() {
        if (browser != null) {
            browser.close();
        }
        if (network != null) {
            network.close();
            provider.close();
            slack.stop(0);
            folder.close();
        }
    }

    /** Chromium also logs each answer with an error status. */
    @AfterEach
    void theConsoleHasNoErrorOrViolation() {
        browser.run("sessionStorage.clear(); localStorage.clear()");
        browser.open("about:blank");
        assertThat(browser.console())
                .allMatch(line -> line.matches(".*/(dashboard|portal)/data/.* status of 40[0134] .*"));
    }

    private void commit(Change change) {
        model.propose(new Proposal(List.of(change), Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    private Person person(String name) {
        Person person = People.create(model.view(), new PersonId(name), name, Instant.now())
                .withProviderId(providerId)
                .withSubject(name)
                .withLoginGroups(Set.of("staff"));
        commit(new Change.Put<>(People.TYPE, person, null));
        return person;
    }

    /** A new person's request, whose id is their name. */
    private void ask(String name) {
        PersonId person = person(name).id();
        IdentityId id = new IdentityId(name + "-laptop");
        commit(new Change.Put<>(
                Identities.TYPE,
                Identities.unconfigured(id, META, name + " " + HOSTILE, Identities.TYPE_DEFAULT, Set.of(), null),
                null));
        commit(new Change.Put<>(Devices.TYPE, new Device(id, META, person, null, null), null));
        Identity device = model.view().get(Identities.TYPE, id).orElseThrow();
        commit(AccessRequests.ask(
                model.view(),
                new AccessRequestId(name),
                Decider.of(model.view(), device),
                "db " + HOSTILE,
                Duration.ofHours(2),
                REASON,
                Instant.now()));
    }

    private void logIn(String address, String name, String group) {
        provider.logins.user = claims -> claims.subject(name).claim("groups", List.of("staff", group));
        browser.open(address);
        pressLogIn();
    }

    private void pressLogIn() {
        browser.sees("Log in with company");
        browser.click("[aria-label='Log in with company']");
    }

    /** Waits for the texts. The page then passes axe-core, and none of its tables must be scrolled sideways. */
    private String fine(String... texts) {
        String page = browser.sees(texts);
        // A pin or a token is random, and may have these letters.
        assertThat(page.replaceAll("[\\w-]{43,}", "")).doesNotContain("JWT", "unnamed device");
        assertThat(browser.accessibilityViolations()).isEmpty();
        assertThat(browser.run(
                                "return [...document.querySelectorAll('.rows')].some(rows => rows.scrollWidth > rows.clientWidth)")
                        .asBoolean())
                .isFalse();
        return page;
    }

    /** Sends what the page would not offer, with the page's session. */
    private String forced(String method, String path) {
        return browser.run("const token = sessionStorage.getItem('ziti-pekko-portal');"
                        + " return fetch('" + path + "', {method: '" + method
                        + "', headers: {authorization: 'Bearer ' + token}})"
                        + ".then(async answer => answer.status + ' ' + await answer.text())")
                .asText();
    }

    @Test
    void slacksLinkOpensTheRequestAfterTheLoginAndTheApproverApprovesIt() {
        ask("alice");
        String link = portal + "#alice";
        LocalNetwork.awaitUntil(
                "Slack has the link", () -> slackMessages.toString().contains("<" + link + "|"));

        logIn(link, "lena", "<b>leads");
        browser.sees(
                "Who alice Asked from alice on alice " + SHOWN + " Service db " + SHOWN + " For 2h",
                "Reason " + REASON.replace(HOSTILE, SHOWN),
                "Status Pending");
        assertThat(browser.address()).isEqualTo(link);
        browser.fill("[name=comment]", "fine " + HOSTILE);
        browser.click("[aria-label=Approve]");

        assertThat(browser.sees("Status Approved By lena Comment fine " + SHOWN))
                .doesNotContain("Deny");
        assertThat(model.view()
                        .get(Grants.TYPE, new GrantId("alice"))
                        .orElseThrow()
                        .grantedBy())
                .isEqualTo("lena");
    }

    @Test
    void anApproverDeniesFromTheListAndSeesNothingElse() {
        ask("bob");
        browser.open(dashboard);
        browser.sees("Open the portal");
        logIn(browser.run("return document.querySelector('main a').href").asText(), "lena", "<b>leads");
        assertThat(browser.sees("Your services", "waiting")).containsPattern("Approvals ?\\d+ waiting");
        browser.click("#approvals");

        assertThat(fine("bob db " + SHOWN + " for 2h incident " + SHOWN)).doesNotContain("unrelated");
        browser.click("[href='#bob']");
        fine("Status Pending");
        browser.click("[aria-label=Deny]");

        browser.sees("Status Denied By lena");
        assertThat(model.view().get(Grants.TYPE, new GrantId("bob"))).isEmpty();
        assertThat(forced("GET", "/dashboard/data/services")).startsWith("401");
        assertThat(browser.run("return document.cookie + Object.entries(localStorage).sort()")
                        .asText())
                .as("no token outlasts the tab")
                .matches(
                        "ziti-pekko-accounts,\\{},ziti-pekko-finished,\\[\"portal\\.\\.[\\w-]{43}\"],ziti-pekko-logins,\\[],ziti-pekko-person,lena,ziti-pekko-visitor,lena");
        assertThat(browser.run("return fetch('.').then(answer => answer.headers.get('content-security-policy'))")
                        .asText())
                .contains("frame-ancestors 'none'");
        browser.click("#logout");
        assertThat(browser.sees("You are logged out")).doesNotContain("bob");
    }

    @Test
    void anApproverCannotApproveTheirOwnRequest() {
        ask("sam");

        logIn(portal + "#sam", "sam", "<b>leads");

        assertThat(browser.sees("is your own: someone else must approve it")).doesNotContain("Approve ");
        assertThat(forced("POST", "/portal/data/requests/sam/approve"))
                .startsWith("403")
                .contains("is your own");
        assertThat(model.view().get(Grants.TYPE, new GrantId("sam"))).isEmpty();
    }

    @Test
    void somebodyWhoIsNoApproverSeesNothingAndARevocationEndsTheirSession() {
        ask("carol");
        person("nick");

        logIn(portal + "#carol", "nick", "sales");
        assertThat(browser.sees("There is no request 'carol' that you may decide"))
                .doesNotContain("incident");
        browser.open(portal + "#/approvals");
        browser.sees("No request waits for your decision");

        Person nick = People.byName(model.view(), "nick").orElseThrow();
        commit(new Change.Put<>(People.TYPE, nick.withRevokedAt(Instant.now()), nick));
        browser.run("dispatchEvent(new Event('refresh'))");
        browser.sees("Your session has ended");
        pressLogIn();
        browser.sees("'nick' is revoked");

        assertThat(network.management().get("history?person=nick").toString())
                .contains("\"SSO from 127.0.0.1\"", "SSO from 127.0.0.1: 'nick' is revoked");
    }

    @Test
    void aServiceShowsWhyItIsDownBeforeAnybodyHasDialedIt() throws IOException {
        int port = FreePorts.neighbors(2);
        Path file = network.home().routerFile(0);
        Files.writeString(
                file,
                Files.readString(file)
                                .replace(
                                        "\nlisteners:\n",
                                        "\nlisteners:\n  - {binding: tunnel, options: {mode: host}}\n")
                        + "\nallow: {targets: ['127.0.0.1:" + port + "']}\n");
        network.enrollRouter(0, true);
        network.startRouter(0);
        ManagementClient api = network.management();
        String router = NetworkHome.routerName(0);
        try {
            api.create("network/apply", (ObjectNode) JSON.readTree("""
                    {"file": {"expose": {"stopped": {"on": "%1$s", "to": "%2$s", "allow": "group:night"},
                                         "outside": {"on": "%1$s", "to": "%3$s", "allow": "group:night"}}}}""".formatted(router, port, port + 1)));

            logIn(portal, "owl", "night");

            await().atMost(Duration.ofMinutes(1)).pollInSameThread().untilAsserted(() -> {
                browser.run("dispatchEvent(new Event('refresh'))");
                assertThat(browser.sees("stopped"))
                        .contains(
                                "stopped Down: its server fails the health check",
                                "outside Down: its host’s owner does not allow its server");
            });
        } finally {
            api.create("network/apply", (ObjectNode) JSON.readTree("{\"unexpose\": [\"stopped\", \"outside\"]}"));
            network.stopRouter(0);
            api.delete("edge-routers", api.resolve("edge-routers", "name:" + router));
        }
    }

    @Test
    void aNewcomerAsksForAccessByKeyboardAndSeesHowToConnect() {
        browser.emulate(1280, PC);
        browser.prefer("dark");
        logIn(network.home().apiUrl() + "/", "nell " + HOSTILE, "sales");

        fine(
                "You reach services from a device that has joined",
                "shell " + SHOWN + " Down: no machine serves it shell.ziti:22 Copy ssh shell.ziti Copy",
                "On request, for up to 8h Ask");
        browser.run("navigator.clipboard.writeText = async text => window.copied = text");
        browser.tabTo("Copy ssh shell.ziti", Browser.ENTER);
        assertThat(browser.run("return window.copied").asText()).isEqualTo("ssh shell.ziti");
        browser.tabTo("Ask for db " + HOSTILE, Browser.ENTER);
        fine("For how long");
        assertThat(browser.value("[name=duration]")).isEqualTo("3600");
        browser.tabTo("For how long", "2");
        browser.tabTo("Reason", "outage" + Browser.ENTER);
        fine("For 2h", "Reason outage", "Status Pending", "someone else must approve it");
        AccessRequestId id = new AccessRequestId(URI.create(browser.address()).getFragment());
        Person lead = person("lars").withLoginGroups(Set.of("<b>leads"));
        commit(new Change.Put<>(
                People.TYPE, lead, People.byName(model.view(), "lars").orElseThrow()));
        model.propose(new Proposal(
                        AccessRequests.approve(model.view(), id, Decider.of(lead), "", Instant.now()),
                        Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();

        browser.tabTo("Services", Browser.ENTER);
        assertThat(fine("m left Ask for more time", "Granted by lars: outage")).containsOnlyOnce("db " + SHOWN);
        browser.tabTo("Ask for more time on db " + HOSTILE, Browser.ENTER);
        browser.sees("counts from the approval");
        browser.tabTo("Reason", "still out" + Browser.ENTER);
        browser.sees("Status Pending");
        browser.tabTo("Services", Browser.ENTER);
        assertThat(fine("m left Withdraw", "Your request for 1h waits")).doesNotContain("Ask");
        browser.tabTo("Withdraw the request for db " + HOSTILE, Browser.ENTER);
        browser.sees("You have withdrawn", "m left Ask for more time");
        browser.tabTo("Give it back: db " + HOSTILE, Browser.ENTER);
        browser.sees("You have given back your access");
        assertThat(model.view().get(Grants.TYPE, new GrantId(id.value()))).isEmpty();
        browser.tabTo("Add a device", Browser.ENTER);
        assertThat(fine("1. Join with Ziti Desktop Edge for Windows", "Waiting for the device to join"))
                .doesNotContain("removed", "Command Prompt");
        browser.click("summary");
        fine("Command Prompt", "ziti-pekko up \"https://", "#ca=");
        browser.tabTo("Mac", Browser.ENTER);
        browser.sees("Get it from the App Store");
        assertThat(browser.run("return document.querySelector('.joining a').host")
                        .asText())
                .isEqualTo("apps.apple.com");
        browser.tabTo("Linux", Browser.ENTER);
        assertThat(fine("sudo ziti-pekko up 'https://")).doesNotContain("invitation");
    }

    @Test
    void withoutAppsAMacIsToldOfOurClientAndThePageSeesItJoin() {
        browser.emulate(1280, PC);
        allowApps(false);
        try {
            logIn(portal + "#/add?system=mac", "mona", "sales");
            assertThat(fine(
                            "1. Join with ziti-pekko (preview)",
                            "Ask your administrator for the package",
                            "--service",
                            "Waiting for the device"))
                    .doesNotContain("invitation");

            Person mona = People.byName(model.view(), "mona").orElseThrow();
            model.propose(new Proposal(
                            Devices.create(
                                    mona,
                                    new IdentityId("monas"),
                                    "macbook",
                                    AuthPolicies.DEFAULT,
                                    Instant.now(),
                                    Instant.now()),
                            Proposal.Author.CONTROLLER))
                    .toCompletableFuture()
                    .join();
            browser.run("location.reload()");
            fine("macbook has joined", "ssh shell.ziti", "Waiting for the first connection");
            browser.tabTo("Android", Browser.ENTER);
            fine("which your network does not accept");
        } finally {
            allowApps(true);
        }
    }

    private void allowApps(boolean allowed) {
        SsoProvider before = model.view()
                .get(SsoProviders.TYPE, new SsoProviderId(providerId))
                .orElseThrow();
        commit(new Change.Put<>(SsoProviders.TYPE, before.withAppsForbidden(!allowed), before));
    }

    @Test
    void aPhoneJoinsFromTheQrCodeAndIsRenewedAndRemoved() throws Exception {
        browser.emulate(360, PHONE);
        browser.prefer("light");
        browser.downloadTo(folder.path());
        browser.open(portal + "#/add");
        fine("Log in with company");
        logIn(portal + "#/add", "pia", "sales");
        assertThat(fine("Ziti Mobile Edge", "Google Play", "Waiting for the device"))
                .doesNotContain("ziti-pekko up");

        assertThat(browser.value("[name=name]")).isEqualTo("android");
        browser.tabTo("Create an invitation", Browser.ENTER);
        fine("It works once");
        browser.tabTo("Services", Browser.ENTER);
        browser.sees("You reach services from a device that has joined");
        browser.tabTo("Add a device", Browser.ENTER);
        browser.sees("It works once");
        browser.tabTo("Save the file", Browser.ENTER);
        String token = qrCodeOnScreen();
        IdentityId id = new IdentityId(
                TokenClaims.of(token).flatMap(claims -> claims.text("sub")).orElseThrow());
        Path file = folder.path()
                .resolve(URI.create(portal).getHost().replace('.', '-') + "-"
                        + id.value().substring(id.value().length() - 6) + ".jwt");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(file).hasContent(token));

        Enrollment.withOneTimeToken(token);
        Identity identity = model.view().get(Identities.TYPE, id).orElseThrow();
        commit(new Change.Put<>(
                Identities.TYPE,
                identity.withInfo(Map.of("hostname", HOSTILE, "os", HOSTILE + "W".repeat(100)), Map.of()),
                identity));
        Device device = model.view().get(Devices.TYPE, id).orElseThrow();
        commit(new Change.Put<>(Devices.TYPE, device.withLastLogin(Instant.now().minus(Duration.ofDays(8))), device));
        browser.run("dispatchEvent(new Event('refresh'))");
        assertThat(fine("android has joined", "Waiting for the first connection"))
                .doesNotContain("is online");

        browser.tabTo("See your services", Browser.ENTER);
        fine(
                "Logins to renew",
                "It reaches no service, because its login has expired",
                "Renew only a device that you still have",
                "shell.ziti:22");
        browser.tabTo("Renew login of android", Browser.ENTER);
        fine("The login of android is renewed");
        assertThat(Verdicts.ofNextLogin(model.view(), id, Instant.now()).holds())
                .isTrue();

        browser.open(portal + "#/device?id=" + id);
        fine("Name android", "System " + HOSTILE.substring(0, 20), "State Offline", "Renew login");

        browser.tabTo("Name this device", "lena@example.com" + Browser.ENTER);
        fine("letters from a to z");
        browser.fill("[name=name]", "Pia's Phone" + Browser.ENTER);
        fine("Name pias-phone", "The name is saved");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(
                                network.management().get("history?person=pia").toString())
                        .contains("named a device 'pias-phone'"));

        browser.tabTo("Remove", Browser.ENTER);
        browser.tabTo("Remove: I still have it", Browser.ENTER);
        fine("No device has joined yet");
        assertThat(model.view().get(Identities.TYPE, id)).isEmpty();
    }

    @Test
    void aPersonOnAPhoneSeesTheHostsFingerprintsAndAddsAnSshKey() {
        String key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI" + "A".repeat(43);
        String fingerprint = SshPublicKey.parse(key).fingerprint();
        IdentityId host = new IdentityId("db1");
        commit(new Change.Put<>(
                Identities.TYPE,
                Identities.unconfigured(host, META, "db1", Identities.TYPE_DEFAULT, Set.of(), null),
                null));
        for (String name : List.of("db1-root", "fleet")) {
            ObjectNode config = JSON.createObjectNode().put("name", name).put("configTypeId", SshNames.CONFIG_TYPE);
            config.putObject("data").put("user", "root").put("perMachine", name.equals("fleet"));
            ObjectNode service = JSON.createObjectNode().put("name", name).put("encryptionRequired", true);
            service.putArray("configs")
                    .add(network.management()
                            .create("configs", config)
                            .path("id")
                            .asText());
            List<String> role = List.of("@"
                    + network.management()
                            .create("services", service)
                            .path("id")
                            .asText());
            network.createPolicy("service-policies", name + " dial", "Dial", List.of("#group:dba"), role);
            network.createPolicy("service-policies", name + " bind", "Bind", List.of("@db1"), role);
        }
        browser.emulate(360, PHONE);
        logIn(portal, "dirk", "dba");
        fine("ssh root@db1-root.ziti", "No host allows the user root yet");

        commit(new Change.Put<>(SshHosts.TYPE, new SshHost(host, META, key, List.of("root")), null));
        browser.run("dispatchEvent(new Event('refresh'))");
        assertThat(fine("Host key " + fingerprint)).doesNotContain("No host allows");
        browser.tabTo("Choose a machine of fleet", Browser.ENTER);
        fine("ssh root@db1.fleet.ziti", "Host key " + fingerprint);

        browser.tabTo("Devices", Browser.ENTER);
        browser.sees("Add an SSH key");
        browser.run(
                "const real = fetch; window.sent = ''; window.fetch = (to, how) => (sent += how.body, real(to, how))");
        browser.fill("[name=key]", "-----BEGIN OPENSSH PRIVATE KEY----- secret");
        browser.tabTo("Add key", Browser.ENTER);
        fine("This is a private key");
        assertThat(browser.run("return sent").asText()).contains("PRIVATE KEY").doesNotContain("secret");
        browser.fill("[name=key]", key + " <b>phone");
        browser.tabTo("Add key", Browser.ENTER);
        fine("The key is added", "<b>phone " + fingerprint);
        browser.tabTo("Remove <b>phone", Browser.ENTER);
        browser.sees("The key is removed");
        assertThat(SshKeys.of(
                        model.view(),
                        People.byName(model.view(), "dirk").orElseThrow().id()))
                .isEmpty();
    }

    /** Reads the screen at the center of each dot. ZXing's own search misses 2 % of flawless codes of this size. */
    private String qrCodeOnScreen() throws IOException, ReaderException {
        JsonNode box = browser.run("""
                const qr = document.querySelector('.qr');
                qr.scrollIntoView({block: 'center'});
                const {x, y, width} = qr.getBoundingClientRect();
                return {x, y, width, dots: qr.viewBox.baseVal.width, scale: devicePixelRatio}""");
        BufferedImage screen = ImageIO.read(new ByteArrayInputStream(browser.screenshot()));
        int dots = box.get("dots").asInt();
        double dot = box.get("width").asDouble() / dots;
        double scale = box.get("scale").asDouble();
        assertThat(dot).as("CSS pixels of a dot").isGreaterThan(3);
        int margin = 4;
        BitMatrix code = new BitMatrix(dots - 2 * margin);
        for (int y = 0; y < dots; y++) {
            for (int x = 0; x < dots; x++) {
                int color = screen.getRGB((int) ((box.get("x").asDouble() + (x + 0.5) * dot) * scale), (int)
                        ((box.get("y").asDouble() + (y + 0.5) * dot) * scale));
                if (color != Color.WHITE.getRGB()) {
                    assertThat(color).as("dot %d, %d", x, y).isEqualTo(Color.BLACK.getRGB());
                    assertThat(List.of(x, y)).as("a dark dot").allMatch(at -> at >= margin && at < dots - margin);
                    code.set(x - margin, y - margin);
                }
            }
        }
        return new Decoder().decode(code).getText();
    }

    @Test
    void anAnswerWithAnotherStateOrNonceLogsNobodyIn() {
        browser.open(dashboard + "?code=stolen&state=portal..other");
        browser.sees("That login did not start in this browser", "open the dashboard");

        provider.logins.user = claims ->
                claims.subject("lena").claim("groups", List.of("staff")).claim("nonce", "other");
        pressLogIn();
        browser.sees("belongs to another login");
    }

    @Test
    void aLoginThatIsFinishedInANewTabKeepsItsLink() {
        provider.logins.user = claims -> claims.subject("nora").claim("groups", List.of("staff"));
        browser.open(portal + "#/devices");
        browser.sees("Log in with company");
        // A new tab has an empty sessionStorage.
        browser.run("addEventListener('pagehide', () => sessionStorage.clear())");

        pressLogIn();

        browser.sees("Log out");
        assertThat(browser.run("return location.pathname + location.hash").asText())
                .isEqualTo("/portal/#/devices");
    }

    @Test
    void aSecondTabIsLoggedInUntilEitherLogsOutAndShowsTheCompany() {
        ask("tess");
        Companies.rename("Acme <b>", model.view(), Instant.now()).forEach(this::commit);
        logIn(portal, "lena", "<b>leads");
        browser.sees("Acme <b> Services");
        int logins = provider.logins.authorizations.size();

        browser.inNewTab(() -> {
            browser.open(portal + "#tess");
            browser.sees("Who tess", "Status Pending");
            assertThat(provider.logins.authorizations).hasSize(logins);
            browser.click("#logout");
            browser.sees("You are logged out");
        });

        browser.sees("You are logged out");
        browser.inNewTab(() -> {
            browser.open(portal);
            browser.sees("Acme <b>", "Log in with company");
        });
    }

    @Test
    void aLoginAtThePortalOrTheDashboardEndsAnotherPersonsSessionAtTheOther() {
        logIn(portal, "lena", "nobody");
        browser.sees("Services");

        browser.inNewTab(() -> {
            logIn(dashboard, "boss", "admins");
            browser.sees("Routers online");
        });
        browser.sees("You are logged out");

        logIn(dashboard, "boss", "admins");
        browser.sees("Routers online");
        browser.inNewTab(() -> {
            logIn(portal, "lena", "nobody");
            browser.sees("Services");
        });
        browser.sees("Somebody else has used this browser");
    }

    private Map<String, String> lastAuthorization() {
        return provider.logins.authorizations.get(provider.logins.authorizations.size() - 1);
    }

    @Test
    void thePersonChoosesAnAccountAfterARefusalOrALogoutAndIsOtherwiseNamed() {
        logIn(dashboard, "ida", "nobody");
        browser.sees(
                "not in the administrators' group. Your services and devices are in the portal.", "Open the portal");
        provider.logins.user = claims -> claims.subject("ina")
                .claim("email", "ina@example.com")
                .claim("email_verified", true)
                .claim("groups", List.of("admins"));
        pressLogIn();
        browser.sees("Log out");
        assertThat(lastAuthorization()).containsEntry("prompt", "login");

        browser.click("#logout");
        browser.open(portal);
        pressLogIn();
        browser.sees("Log out");
        assertThat(lastAuthorization()).containsEntry("prompt", "login");

        browser.run("sessionStorage.clear(); dispatchEvent(new Event('hashchange'))");
        pressLogIn();
        browser.sees("Log out");
        assertThat(lastAuthorization())
                .containsEntry("login_hint", "ina@example.com")
                .doesNotContainKey("prompt");

        browser.click("#logout");
        pressLogIn();
        browser.sees("Log out");
        assertThat(lastAuthorization()).containsEntry("prompt", "login").doesNotContainKey("login_hint");
        assertThat(browser.console()).allMatch(line -> line.contains("status of 401"));
    }

    @Test
    void afterATheftThePageAsksOnceForAFreshLogin() {
        Instant earlier = Instant.now().minusSeconds(3600);
        provider.logins.sessionSince = Optional.of(earlier);
        try {
            logIn(portal, "uma", "nobody");
            browser.sees("Log out");
            Person uma = People.byName(model.view(), "uma").orElseThrow();
            commit(new Change.Put<>(People.TYPE, People.loggedOut(uma, Instant.now()), uma));
            provider.logins.obeysMaxAge = false;
            int before = provider.logins.authorizations.size();

            browser.run("sessionStorage.clear(); dispatchEvent(new Event('hashchange'))");
            pressLogIn();
            browser.sees("must log in at the provider afresh");
            assertThat(provider.logins.authorizations).hasSize(before + 2);

            provider.logins.obeysMaxAge = true;
            pressLogIn();
            browser.sees("Log out");
            assertThat(lastAuthorization()).containsEntry("prompt", "login").containsEntry("max_age", "60");
            assertThat(browser.console()).allMatch(line -> line.contains("status of 401"));
        } finally {
            provider.logins.sessionSince = Optional.empty();
            provider.logins.obeysMaxAge = true;
        }
    }

    @Test
    void withoutAFreshLoginThePersonIsToldToAskAndAnAdministratorApprovesInTheDashboard() {
        Person vera = person("vera");
        commit(new Change.Put<>(
                People.TYPE, People.loggedOut(vera, Instant.now().minusSeconds(5)), vera));
        logIn(portal, "vera", "nobody");
        assertThat(browser.sees("needs an administrator’s approval", "end your sessions"))
                .doesNotContain("sso approve");

        logIn(dashboard, "chief", "admins");
        browser.sees("Log out");
        browser.open(dashboard + "#/person?name=vera");
        browser.sees("need an approval");
        browser.click("a[href*='approve-person']");
        browser.sees("First end their sessions", "ziti-pekko sso approve person:vera");
        browser.click("button.primary");
        browser.sees("They can log in again");

        logIn(portal, "vera", "nobody");
        browser.sees("Log out");
    }

    @Test
    void aBusyControllerIsAskedAgain() {
        browser.open(portal);
        browser.sees("Log in with company");

        JsonNode asked = browser.run("""
                sessionStorage.setItem('ziti-pekko-sso', JSON.stringify({provider: 'p', state: 's', verifier: 'v'}));
                history.replaceState(null, '', '?state=s&code=c');
                const statuses = [429, 400];
                window.fetch = async () => Response.json({error_description: statuses[0]}, {status: statuses.shift()});
                return import('/portal/shared/sso.js').then(sso => sso.finish()).catch(error => error.message)
                """);

        assertThat(asked.asText()).isEqualTo("The login failed: 400");
    }

    @Test
    void anAdministratorSeesWhoAsksAndGrantsUnderTheirOwnName() {
        ask("dora");

        logIn(dashboard, "root", "admins");

        browser.sees("Pending requests", "dora db " + SHOWN + " 2h incident " + SHOWN);
        browser.press("[href^='#/service?name=db']", Browser.ENTER);
        browser.sees("Who may ask", "group staff group <b>leads 8h ask " + SHOWN);

        browser.tabTo("Grant access", Browser.ENTER);
        browser.sees("Such as 30m", "Reason");
        browser.tabTo("Who", "dora");
        browser.tabTo("Reason", "a look" + Browser.ENTER);
        browser.sees("The same as a command");
        browser.tabTo("Grant", Browser.ENTER);
        browser.sees("This grant lets dora reach");
        browser.run("location.hash = '#/grants'");
        browser.sees("a look");
        browser.press("[aria-label^='End: dora']", Browser.ENTER);
        browser.sees("This ends the grant");
        browser.tabTo("End", Browser.ENTER);
        browser.sees("The grant has ended");
        browser.run("location.hash = '#/activity?person=dora&kind=grant'");
        assertThat(browser.sees(" granted dora", " ended the access of dora"))
                .containsPattern("root\\S* granted dora")
                .doesNotContainPattern("-admin-\\S+ (granted|ended)");
    }
}
