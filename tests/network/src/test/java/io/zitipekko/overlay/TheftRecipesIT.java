package io.zitipekko.overlay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.command.local.UpFolder;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.login.LoginException;
import io.zitipekko.sdk.login.LoginKind;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the manual's recipes for stolen devices and logins, with the commands that it prints. The thief has all that the victim has, and
 * logs in again after each command. {@code StolenKeysIT} has the recipes for routers and controllers.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("slow")
final class TheftRecipesIT {
    private static final Path PAGE = Path.of("../../docs/guides/revocation.md");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");
    private static final String THIEFS_KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHIo/SpnkznGvRK/8EyE5BcM00BOJTbg5m1ctdWayTGy";

    private WebNetwork net;
    private ZitiContext client;

    @BeforeAll
    void start() throws IOException {
        net = new WebNetwork("{}");
        client = Victim.prepare(net);
    }

    @AfterAll
    void stop() throws IOException {
        net.close();
    }

    @Test
    void aStolenLaptopKeepsNothingAndItsOwnerReturns() throws IOException {
        try (Victim victim = new Victim(net, client, "alice", Victim.Kind.SSO_DEVICE)) {
            net.data(victim.browser, "POST", "ssh-keys", "{\"key\": \"" + THIEFS_KEY + "\"}", victim.portal);
            List<String> recipe = recipe("A stolen laptop", 3);
            Thief thief = new Thief(victim);
            String idToken = net.idToken(victim.name, victim.name);
            net.overlay.clock().advance(Duration.ofSeconds(2));
            String alice = "person:alice@example.com";
            String owner = "person:" + victim.person;

            thief.after(run(net.cli, recipe.get(0), Map.of(alice, owner)));
            String listed = thief.after(run(net.cli, recipe.get(1), Map.of(alice, owner)));
            assertThat(listed).contains("device", "SSH key");
            thief.after(run(net.cli, recipe.get(2), Map.of(alice, owner, "ID,ID", ids(listed, _ -> true))));

            thief.assertHasNothing();
            assertThat(victim.isInPortal()).isFalse();
            assertThatThrownBy(() -> net.portalSessionBy(net.browser(), idToken))
                    .hasMessageContaining("logged out after");
            victim.webSocket.awaitEnd();
            assertThat(victim.browser.get(net.origin("wiki") + "/").status()).isNotEqualTo(200);
            // The provider sends no auth_time.
            net.cli.run("sso", "approve", owner);
            net.overlay.clock().advance(Duration.ofSeconds(2));
            String session = net.portalSessionAt(victim.name, net.browser(), victim.name);
            assertThat(net.data(net.browser(), "GET", "ssh-keys", "", session).toString())
                    .doesNotContain("SHA256");
            WebClient returned = net.browser();
            net.data(returned, "POST", "apps/wiki/login", "{}", session);
        }
    }

    @Test
    void aStolenMachineKeepsNothingAndItsSuccessorEnrolls(@TempDir Path home) throws IOException {
        try (Victim victim = new Victim(net, client, "kiosk", Victim.Kind.MACHINE)) {
            Thief thief = new Thief(victim);
            net.cli.run(
                    "edge",
                    "create",
                    "authenticator",
                    "updb",
                    victim.device.value(),
                    "thief",
                    "the thief's own password");
            List<String> said = new ArrayList<>(List.of(""));
            for (String line : recipe("A stolen device without SSO", 4)) {
                String others = ids(said.get(said.size() - 1), row -> !row.contains("enrollment token"));
                said.add(thief.after(run(net.cli, line, Map.of("kiosk", victim.device.value(), "ID,ID", others))));
            }

            thief.assertHasNothing();
            assertThat(net.view().findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, victim.device))
                    .isEmpty();
            String token = said.get(2).replaceFirst("(?s).*?(eyJ\\S+).*", "$1");
            net.cli.run("up", token, "--enroll-only", "--home", home.toString());
            ZitiIdentityFile successor =
                    ZitiIdentityFile.read(new UpFolder(home).identityFiles().get(0));
            assertThat(logIn(successor, LoginKind.OIDC)).isPresent();
        }
    }

    @Test
    void aStolenLoginOfTheDefaultAdministratorKeepsNothing(@TempDir Path folder) throws IOException {
        try (MiniOverlay own = MiniOverlay.empty(1)) {
            String url = own.network().home().apiUrl();
            Commands owner = own.commands();
            Commands byPassword = new Commands(folder.resolve("password"));
            Commands byKey = new Commands(folder.resolve("key"));
            String[] withPassword = {"edge", "login", url, "-u", MiniOverlay.USER, "-p", MiniOverlay.PASSWORD, "-y"};
            owner.run(withPassword);
            byPassword.run(withPassword);
            addCertificateToAdministrator(own);
            String token = own.management()
                    .create(
                            "enrollments",
                            WebNetwork.JSON
                                    .createObjectNode()
                                    .put("method", "ott")
                                    .put("identityId", own.identityId("Default Admin"))
                                    .put("expiresAt", "2100-01-01T00:00:00Z"))
                    .path("id")
                    .asText();
            String[] withKey = {
                "login", "-f", own.network().home().identityFile("thief").toString()
            };
            byKey.run(withKey);
            byKey.run("edge", "create", "identity", "proof");

            String said = "";
            for (String line : recipe("A stolen login by password", 3)) {
                Commands typing = owner.withInput(new ByteArrayInputStream(
                        "a new long password\n".repeat(2).getBytes(UTF_8)));
                said = run(typing, line, Map.of("ID,ID", ids(said, row -> !row.contains("password"))));
                assertThat(byPassword.attempt(withPassword).code()).isNotZero();
                byKey.attempt(withKey);
            }

            assertThat(said).contains("password").doesNotContain("certificate", token);
            for (Commands thief : List.of(byPassword, byKey)) {
                assertThat(thief.refusal("edge", "create", "identity", "second", "--admin"))
                        .containsPattern("log ?in");
            }
            assertThatThrownBy(() -> own.management().get("identities")).hasMessageContaining("401");
            owner.run("edge", "login", url, "-u", MiniOverlay.USER, "-p", "a new long password", "-y");
            assertThat(owner.run("edge", "list", "enrollments", "--all")).doesNotContain(token);
        }
    }

    /** Its key is in the identity file "thief". */
    private static void addCertificateToAdministrator(MiniOverlay own) {
        KeyPair keys = KeyPairs.p256();
        String admin = own.identityId("Default Admin");
        CertificateAuthority ca =
                new PkiFolder(own.network().home().folder().resolve("pki"), own.clock()).authority("intermediate-ca");
        List<X509Certificate> chain = ca.presented(ca.issueClient(
                CertificateSubject.of(admin, keys.getPublic(), AlternativeNames.NONE), Duration.ofDays(1)));
        own.network().keepIdentity("thief", chain, keys.getPrivate());
        own.management()
                .create(
                        "authenticators",
                        WebNetwork.JSON
                                .createObjectNode()
                                .put("method", "cert")
                                .put("identityId", admin)
                                .put("certPem", Pem.write(chain.subList(0, 1))));
    }

    /** Has the victim's logins and key, and keeps each login that he gets later. */
    private final class Thief {
        private final Victim victim;
        private final List<String> tokens = new ArrayList<>();

        Thief(Victim victim) {
            this.victim = victim;
            tokens.addAll(List.of(victim.oidc.token(), victim.legacy.token()));
            assertThat(logInAgain()).as("new logins before the recipe").hasSize(2);
        }

        String after(String said) {
            logInAgain();
            return said;
        }

        private List<String> logInAgain() {
            List<String> fresh = Stream.of(LoginKind.OIDC, LoginKind.LEGACY)
                    .flatMap(how -> logIn(victim.file, how).stream())
                    .toList();
            tokens.addAll(fresh);
            return fresh;
        }

        void assertHasNothing() {
            assertThat(logInAgain()).as("new logins").isEmpty();
            assertThat(tokens.stream().map(victim::isLoggedIn))
                    .as("whether each login lasts")
                    .containsOnly(false);
            assertThat(victim.commandGoesOn())
                    .as("whether an SSH command goes on")
                    .isFalse();
            await().atMost(MiniOverlay.PATIENCE)
                    .until(() -> !victim.oidc.isConnected() && !victim.legacy.isConnected());
        }
    }

    /** The token of a new login; empty if the controller refuses it. The login stays open until the network stops. */
    private Optional<String> logIn(ZitiIdentityFile file, LoginKind how) {
        try {
            return Optional.of(MiniOverlay.await(net.overlay
                            .connect(file, Victim.options(net.overlay, how))
                            .apiSession())
                    .token());
        } catch (CompletionException refused) {
            assertThat(refused).hasCauseInstanceOf(LoginException.class);
            return Optional.empty();
        }
    }

    /** Those in a list of credentials, as {@code --without} takes them. */
    private static String ids(String listed, Predicate<String> rows) {
        return listed.lines()
                .filter(row -> row.endsWith("would work again") || row.endsWith("can log in"))
                .filter(rows)
                .map(row -> row.split(" ", 2)[0])
                .collect(Collectors.joining(","));
    }

    /** The commands of the section's blocks for a shell. */
    private static List<String> recipe(String heading, int commands) throws IOException {
        List<String> lines = Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.equals("### " + heading))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .map(String::strip)
                .filter(line -> line.startsWith("ziti-pekko ") && !line.contains("…"))
                .toList();
        assertThat(lines).hasSize(commands);
        return lines;
    }

    /** @param values for the words that the reader replaces */
    private static String run(Commands cli, String line, Map<String, String> values) {
        return cli.run(WORD.matcher(line)
                .results()
                .skip(1)
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .map(word -> values.getOrDefault(word, word))
                .toArray(String[]::new));
    }
}
