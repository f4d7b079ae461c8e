package io.zitipekko.overlay;

import static io.zitipekko.actors.model.policy.verdict.EndCause.APPS_FORBIDDEN;
import static io.zitipekko.actors.model.policy.verdict.EndCause.CERTIFICATE_EXPIRED;
import static io.zitipekko.actors.model.policy.verdict.EndCause.CREDENTIAL_REFUSED;
import static io.zitipekko.actors.model.policy.verdict.EndCause.IDENTITY_DELETED;
import static io.zitipekko.actors.model.policy.verdict.EndCause.IDENTITY_DISABLED;
import static io.zitipekko.actors.model.policy.verdict.EndCause.KEYS_REPLACED;
import static io.zitipekko.actors.model.policy.verdict.EndCause.LOGGED_OUT;
import static io.zitipekko.actors.model.policy.verdict.EndCause.MAY_NOT_JOIN;
import static io.zitipekko.actors.model.policy.verdict.EndCause.NEW_PASSWORD;
import static io.zitipekko.actors.model.policy.verdict.EndCause.NOT_PERMITTED;
import static io.zitipekko.actors.model.policy.verdict.EndCause.PERSON_DEACTIVATED;
import static io.zitipekko.actors.model.policy.verdict.EndCause.PERSON_REVOKED;
import static io.zitipekko.actors.model.policy.verdict.EndCause.REVOKED;
import static io.zitipekko.actors.model.policy.verdict.EndCause.RE_ENROLLED;
import static io.zitipekko.actors.model.policy.verdict.EndCause.ROUTER_NOT_PERMITTED;
import static io.zitipekko.actors.model.policy.verdict.EndCause.SECOND_FACTOR_MISSING;
import static io.zitipekko.actors.model.policy.verdict.EndCause.SERVICE_SESSION_ENDED;
import static io.zitipekko.actors.model.policy.verdict.EndCause.SESSION_ENDED;
import static io.zitipekko.actors.model.policy.verdict.EndCause.SSO_LOGIN_EXPIRED;
import static io.zitipekko.actors.model.policy.verdict.EndCause.STRICT_MODE;
import static io.zitipekko.overlay.Victim.Kind.MACHINE;
import static io.zitipekko.overlay.Victim.Kind.PASSWORD_USER;
import static io.zitipekko.overlay.Victim.Kind.SHORT_LIVED;
import static io.zitipekko.overlay.Victim.Kind.SSO_DEVICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.raft.folder.NetworkMarker;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.policy.verdict.BrowserOrigin;
import io.zitipekko.actors.model.policy.verdict.CommandOrigin;
import io.zitipekko.actors.model.policy.verdict.EndCause;
import io.zitipekko.actors.model.policy.verdict.Origin;
import io.zitipekko.actors.model.policy.verdict.PortalOrigin;
import io.zitipekko.actors.model.policy.verdict.StoredOrigin;
import io.zitipekko.actors.model.policy.verdict.TokenOrigin;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.actors.model.type.Sessions;
import io.zitipekko.actors.model.type.StrictModes;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.web.KeyReplacements;
import io.zitipekko.sdk.ZitiContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the table "When access ends" of the manual: each row's action, against a victim who has each column's thing. The rows share a
 * clock and a network, and the last ones change that network, so they run in the table's order.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("slow")
final class AccessEndsIT {
    private static final Path PAGE = Path.of("../../docs/guides/revocation.md");
    private static final String STAYS = "stays";
    private static final String AT_ONCE = "at once";

    private interface Action {
        void run(Victim victim) throws IOException;
    }

    private interface Check {
        boolean test(Victim victim) throws IOException;
    }

    private record Row(Victim.Kind kind, Set<EndCause> causes, Action action) {}

    private record Column(Set<Class<?>> origins, Check lasts) {}

    private final Map<String, Row> rows = new LinkedHashMap<>();
    private final Map<String, Column> columns = new LinkedHashMap<>();
    private WebNetwork net;
    private ZitiContext client;

    @BeforeAll
    void start() throws IOException {
        net = new WebNetwork("{}");
        client = Victim.prepare(net);
        defineColumns();
        defineRows();
    }

    @AfterAll
    void stop() throws IOException {
        net.close();
    }

    private void defineColumns() {
        columns.put(
                "OIDC login", new Column(Set.of(TokenOrigin.class), victim -> victim.isLoggedIn(victim.oidc.token())));
        columns.put("Its connections", new Column(Set.of(), victim -> victim.oidc.isConnected()));
        columns.put(
                "Legacy login",
                new Column(Set.of(StoredOrigin.class), victim -> victim.isLoggedIn(victim.legacy.token())));
        columns.put("Legacy connections", new Column(Set.of(), victim -> victim.legacy.isConnected()));
        columns.put("Browser in a web app", new Column(Set.of(BrowserOrigin.class), this::isInApp));
        columns.put("Portal", new Column(Set.of(PortalOrigin.class), Victim::isInPortal));
        columns.put("SSH commands", new Column(Set.of(CommandOrigin.class), Victim::commandGoesOn));
    }

    /** A browser's open connection must end with its right to make new requests. */
    private boolean isInApp(Victim victim) throws IOException {
        if (victim.browser.get(net.origin("wiki") + "/").status() == 200) {
            return true;
        }
        victim.webSocket.awaitEnd();
        return false;
    }

    private void defineRows() {
        row(
                "A device is revoked, even for a moment",
                SSO_DEVICE,
                Set.of(IDENTITY_DISABLED),
                victim -> revokeAndUndo("id:" + victim.device));
        row(
                "An administrator deletes a device",
                SSO_DEVICE,
                Set.of(IDENTITY_DELETED),
                victim -> delete("identities", victim.device.value()));
        row(
                "An identity without SSO is revoked",
                MACHINE,
                Set.of(IDENTITY_DISABLED),
                victim -> revokeAndUndo("id:" + victim.device));
        row(
                "An identity without SSO is deleted",
                MACHINE,
                Set.of(IDENTITY_DELETED),
                victim -> delete("identities", victim.device.value()));
        row(
                "An identity is re-enrolled",
                MACHINE,
                Set.of(RE_ENROLLED),
                victim -> net.cli.run("invite", victim.device.value(), "--re-enroll"));
        row(
                "`revoke --logins` of an identity",
                MACHINE,
                Set.of(LOGGED_OUT),
                victim -> net.cli.run("revoke", "--logins", victim.device.value()));
        row(
                "`revoke --logins` of a person",
                SSO_DEVICE,
                Set.of(LOGGED_OUT),
                victim -> net.cli.run("revoke", "--logins", "person:" + victim.person));
        row(
                "A person is revoked, even for a moment",
                SSO_DEVICE,
                Set.of(PERSON_REVOKED),
                victim -> revokeAndUndo("person:" + victim.person));
        row(
                "SCIM deactivates a person",
                SSO_DEVICE,
                Set.of(PERSON_DEACTIVATED),
                victim -> victim.commit(
                        new Change.Put<>(People.TYPE, victim.owner().withActive(false), victim.owner())));
        row(
                "A person is deleted",
                SSO_DEVICE,
                Set.of(IDENTITY_DELETED),
                victim -> delete("people", victim.person.value()));
        row(
                "A person leaves the domain or group that may join",
                SSO_DEVICE,
                Set.of(MAY_NOT_JOIN),
                victim -> net.cli.run("sso", "update", victim.name, "--group", "others"));
        row("An SSO login expires", SSO_DEVICE, Set.of(SSO_LOGIN_EXPIRED), victim -> {
            net.overlay.clock().advance(Duration.ofSeconds(61));
            net.cli.run("sso", "update", victim.name, "--login-period", "1m");
        });
        row(
                "`--no-apps`, for a device with OpenZiti's tunneler",
                SSO_DEVICE,
                Set.of(APPS_FORBIDDEN),
                victim -> net.cli.run("sso", "update", victim.name, "--no-apps"));
        row(
                "The login's password is changed from another login",
                PASSWORD_USER,
                Set.of(NEW_PASSWORD),
                victim -> patch("authenticators", victim.authenticator(), "{'password': 'another long password'}"));
        row(
                "The login's credential is deleted, or its auth policy forbids it",
                MACHINE,
                Set.of(CREDENTIAL_REFUSED),
                victim -> delete("authenticators", victim.authenticator()));
        row(
                "The login's certificate expires",
                SHORT_LIVED,
                Set.of(CERTIFICATE_EXPIRED),
                _ -> net.overlay.clock().advance(Duration.ofSeconds(601)));
        row(
                "The auth policy starts to demand TOTP",
                SSO_DEVICE,
                Set.of(SECOND_FACTOR_MISSING),
                victim -> patch("auth-policies", victim.authPolicy, "{'secondary': {'requireTotp': true}}"));
        row(
                "OpenZiti's API revokes an identity's tokens",
                MACHINE,
                Set.of(REVOKED),
                victim -> net.cli.run("edge", "create", "revocation", "identity", victim.device.value()));
        row(
                "A single API session or web app session is logged out, expires or is deleted",
                SSO_DEVICE,
                Set.of(SESSION_ENDED),
                victim -> {
                    net.cli.run("edge", "create", "revocation", "api-session", victim.oidc.id());
                    delete("api-sessions", victim.legacy.id());
                    // With the portal's token, it would end that session too.
                    net.data(victim.browser, "POST", "logout", "{}", "Accept: application/json");
                });
        row(
                "An administrator deletes a service session",
                MACHINE,
                Set.of(SERVICE_SESSION_ENDED),
                victim -> net.view()
                        .findAll(Sessions.TYPE, Sessions.BY_IDENTITY, victim.device)
                        .forEach(session -> delete("sessions", session.id().value())));
        row(
                "No policy, group or grant allows the service",
                SSO_DEVICE,
                Set.of(NOT_PERMITTED),
                victim -> List.of(victim.dialPolicy, victim.bindPolicy)
                        .forEach(policy -> delete("service-policies", policy)));
        row("A posture check fails", SSO_DEVICE, Set.of(NOT_PERMITTED), victim -> {
            String check = net.overlay
                    .management()
                    .create("posture-checks", json("{'name': 'code', 'typeId': 'MFA', 'timeoutSeconds': -1}"))
                    .path("id")
                    .asText();
            List.of(victim.dialPolicy, victim.bindPolicy)
                    .forEach(policy -> patch("service-policies", policy, "{'postureCheckRoles': ['@" + check + "']}"));
        });
        row(
                "No policy lets the device use any router of the service",
                MACHINE,
                Set.of(ROUTER_NOT_PERMITTED),
                victim -> delete("edge-router-policies", victim.routerPolicy));
        row(
                "The machine that the user has logged in to by SSH is revoked",
                SSO_DEVICE,
                Set.of(),
                victim -> net.cli.run("revoke", victim.sshHost));
        row("`pki replace assertion-keys`", SSO_DEVICE, Set.of(KEYS_REPLACED), victim -> {
            victim.commit(KeyReplacements.replace(
                            net.view(),
                            KeyReplacements.Keys.ASSERTION_KEYS,
                            net.overlay.clock().instant())
                    .toArray(Change[]::new));
            net.overlay.clock().advance(Duration.ofSeconds(1));
        });
        row("A backup is restored", SSO_DEVICE, Set.of(REVOKED, EndCause.RESTORE_UNCONFIRMED), victim -> {
            Path data = net.overlay.network().home().folder().resolve("controller");
            net.overlay.network().stopController();
            Files.write(data.resolve(NetworkMarker.FILE), NetworkMarker.ofBackup(data));
            net.overlay.network().startController();
            net.overlay.network().login(MiniOverlay.USER, MiniOverlay.PASSWORD);
            assertThat(Verdicts.ofNextLogin(
                                    net.view(),
                                    victim.device,
                                    net.overlay.clock().instant())
                            .cause())
                    .contains(EndCause.RESTORE_UNCONFIRMED);
            net.overlay
                    .network()
                    .management()
                    .call(
                            "POST",
                            "unconfirmed-restores/"
                                    + Restores.all(net.view()).getLast().id() + "/confirm",
                            null);
            assertThat(Verdicts.ofNextLogin(
                                    net.view(),
                                    victim.device,
                                    net.overlay.clock().instant())
                            .cause())
                    .as("the device's login at its provider")
                    .contains(LOGGED_OUT);
        });
        row(
                "You turn on `server --strict`, and the login was by password",
                PASSWORD_USER,
                Set.of(STRICT_MODE),
                victim -> victim.commit(StrictModes.on(net.overlay.clock().instant())));
    }

    private void row(String text, Victim.Kind kind, Set<EndCause> causes, Action action) {
        rows.put(text, new Row(kind, causes, action));
    }

    private void revokeAndUndo(String who) {
        net.cli.run("revoke", who);
        // An undo is refused while the sessions from before are being deleted.
        await().atMost(MiniOverlay.PATIENCE)
                .pollDelay(Duration.ZERO)
                .until(() -> net.cli.attempt("revoke", "--undo", who).code() == 0);
    }

    private void delete(String collection, String id) {
        net.overlay.management().delete(collection, id);
    }

    private void patch(String collection, String id, String fields) {
        net.overlay.management().patch(collection, id, json(fields));
    }

    private static ObjectNode json(String text) {
        return (ObjectNode) Samples.json(text.replace('\'', '"'));
    }

    /** The cells of each line, with the heading first. */
    private static List<List<String>> table() throws IOException {
        return Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.equals("## When access ends"))
                .dropWhile(line -> !line.startsWith("|"))
                .takeWhile(line -> line.startsWith("|"))
                .filter(line -> !line.startsWith("|---"))
                .map(line -> Stream.of(line.substring(1).split("\\|"))
                        .map(String::strip)
                        .toList())
                .toList();
    }

    @Test
    void theTableHasEachCauseAndEachWayInAndNoEmptyCell() throws IOException {
        List<List<String>> table = table();
        // The last two origins are no logins: routers and each new login ask with them.
        Stream<Class<?>> origins = Stream.of(Origin.class.getPermittedSubclasses())
                .<Class<?>>flatMap(
                        origin -> origin.isSealed() ? Stream.of(origin.getPermittedSubclasses()) : Stream.of(origin))
                .filter(origin -> origin != Origin.NextLogin.class && origin != Origin.Tunneler.class);

        assertThat(rows.values().stream().flatMap(row -> row.causes().stream())).contains(EndCause.values());
        assertThat(columns.values().stream().<Class<?>>flatMap(column -> column.origins().stream()))
                .containsExactlyInAnyOrderElementsOf(origins.toList());
        assertThat(table.get(0).stream().skip(1)).containsExactlyElementsOf(columns.keySet());
        assertThat(table.stream().skip(1).map(line -> line.get(0))).containsExactlyElementsOf(rows.keySet());
        assertThat(table.stream().skip(1))
                .allSatisfy(line -> assertThat(line.subList(1, line.size()))
                        .hasSize(columns.size())
                        .isSubsetOf(STAYS, AT_ONCE, "1 s", "5 s", "10 s"));
    }

    @TestFactory
    Stream<DynamicTest> eachCellHolds() throws IOException {
        List<List<String>> table = table();
        return IntStream.range(1, table.size())
                .mapToObj(number -> DynamicTest.dynamicTest(
                        table.get(number).get(0), () -> run("v" + number, table.get(0), table.get(number))));
    }

    private void run(String name, List<String> heading, List<String> cells) throws IOException {
        Row row = Objects.requireNonNull(rows.get(cells.get(0)), cells.get(0));
        try (Victim victim = new Victim(net, client, name, row.kind())) {
            row.action().run(victim);
            Stopwatch since = new Stopwatch();

            for (String time : List.of(AT_ONCE, "1 s", "5 s", "10 s", STAYS)) {
                for (int i = 1; i < cells.size(); i++) {
                    if (cells.get(i).equals(time)) {
                        check(
                                victim,
                                cells.get(0) + ": " + heading.get(i),
                                columns.get(heading.get(i)).lasts(),
                                time,
                                since);
                    }
                }
            }
            for (Victim.Login login : List.of(victim.oidc, victim.legacy)) {
                if (login.isConnected()) {
                    login.dialed().assertEchoes("still here");
                    login.hosted().assertEchoes("still here");
                } else {
                    await("the peer's end")
                            .atMost(MiniOverlay.PATIENCE)
                            .pollDelay(Duration.ZERO)
                            .until(() -> !login.hosted().isOpen());
                }
            }
        }
    }

    private static void check(Victim victim, String cell, Check lasts, String time, Stopwatch since)
            throws IOException {
        if (time.equals(STAYS) || time.equals(AT_ONCE)) {
            assertThat(lasts.test(victim)).as("whether it lasts: %s", cell).isEqualTo(time.equals(STAYS));
        } else {
            Duration limit = Duration.ofSeconds(Long.parseLong(time.replace(" s", "")));
            await(cell)
                    .atMost(MiniOverlay.PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> {
                        // The time is read first, so that a slow look counts for the product.
                        Duration passed = since.running();
                        boolean goesOn = lasts.test(victim);
                        assertThat(goesOn ? passed : Duration.ZERO)
                                .as("how long it has lasted: %s", cell)
                                .isLessThan(limit);
                        return !goesOn;
                    });
        }
    }
}
