package io.zitipekko.command.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.tunneler.namespace.Host;
import io.zitipekko.actors.tunneler.namespace.Lab;
import io.zitipekko.command.local.UpFolder;
import io.zitipekko.overlay.Jvm;
import io.zitipekko.overlay.Running;
import io.zitipekko.provider.Account;
import io.zitipekko.provider.FakeProvider;
import io.zitipekko.provider.Profile;
import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.identity.pem.Pem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's commands for a team. It needs a machine of its own, because the browser returns to a fixed port. */
@Tag("long")
final class SsoIT {
    @TempDir
    Path folder;

    /** The company's provider and a server at port 5432, beside the {@link LineCommands}. Its user is bob of engineering. */
    static final class Company {
        public static void main(String[] args) throws Exception {
            TestPki pki = new TestPki("company");
            Files.writeString(Path.of(System.getenv("SSL_CERT_FILE")), Pem.write(pki.root.certificate()));
            try (FakeProvider provider = new FakeProvider(pki.server());
                    ServerSocket db = new ServerSocket(5432, 50, InetAddress.getLoopbackAddress())) {
                provider.logins.next(Profile.OKTA, Account.of("bob", "engineering"));
                System.out.println("port " + db.getLocalPort() + ", issuer " + provider.issuer());
                LineCommands.main(args);
            }
        }
    }

    @Test
    void aPersonJoinsWithTheBrowserAndReachesOnlyWhatTheirGroupMay() throws IOException {
        Path browser = Files.writeString(folder.resolve("browser"), """
                #!/bin/sh
                echo "$1" >"$0.page"
                page=$1
                # The provider refuses the browser's own account, if there is one.
                [ ! -e "$0.wrong" ] || case $1 in *prompt=*) ;; *)
                  page="http://localhost:20314/auth/callback?error=access_denied&$(echo "$1" | grep -o 'state=[^&]*')"
                esac
                exec curl -fsSL "$page"
                """);
        assertThat(browser.toFile().setExecutable(true)).isTrue();
        List<String> command = new ArrayList<>(List.of(
                "env",
                "BROWSER=" + browser,
                "SSL_CERT_FILE=" + folder.resolve("ca.pem"),
                "CURL_CA_BUNDLE=" + folder.resolve("ca.pem"),
                "ZITI_CONFIG_DIR=" + folder.resolve("logins")));
        command.addAll(Jvm.of(Company.class));
        try (Lab lab = Lab.open("curl", "nft")) {
            Host machine = lab.host();
            Running shell = machine.start(command);
            String issuer = shell.awaitMatch("issuer (\\S+)");
            shell.send("& server --address localhost:8443 --router-port 8443 --home " + folder.resolve("net"))
                    .awaitLine("is running");
            String url = LineCommands.run(
                            shell,
                            "sso add company --issuer " + issuer + " --client-id ziti --domain example.com"
                                    + " --admin-group engineering --apps")
                    .replaceFirst("(?s).* up '?(https://[^'\\s]+).*", "$1");
            assertThat(LineCommands.run(shell, "sso update company --no-bound-only"))
                    .contains("could use their token", "sso update company --bound-only");
            assertThat(LineCommands.run(shell, "sso update company --bound-only"))
                    .doesNotContain("could use their token");
            assertThat(LineCommands.run(
                            shell,
                            "sso add other --no-bound-only --no-trial --anyone --client-id ziti --issuer " + issuer
                                    + "2"))
                    .contains("could use their token", "sso update other --bound-only");
            LineCommands.run(shell, "sso remove other");
            LineCommands.run(shell, "sso prepare eve@example.com");
            assertThat(LineCommands.run(shell, "list people")).containsPattern("eve@example.com .* prepared");
            LineCommands.run(shell, "expose db --on router1 --to 127.0.0.1:5432 --allow group:engineering");
            LineCommands.run(shell, "expose books --on router1 --to 127.0.0.1:5432 --allow group:finance");

            LineCommands.run(shell, "up " + url + " --enroll-only --home " + folder.resolve("laptop"));

            assertThat(folder.resolve("browser.page")).content().contains("prompt=login");
            String bob = " -i "
                    + new UpFolder(folder.resolve("laptop")).identityFiles().get(0);
            await().pollInSameThread().untilAsserted(() -> LineCommands.run(shell, "ping db" + bob));
            assertThat(LineCommands.attempt(shell, "ping books" + bob).exitCode())
                    .isNotZero();
            await().pollInSameThread()
                    .untilAsserted(() -> assertThat(LineCommands.run(shell, "history --service db"))
                            .containsPattern("connection +ok +bob@example.com .* db "));
            anApproverIsWarnedBeforehand(shell, bob);
            assertThat(LineCommands.attempt(shell, "status").output()).containsPattern("ok +providers +1 of 1");
            machine.run("nft 'add table inet down; add chain inet down out { type filter hook output priority 0; };"
                    + " add rule inet down out tcp dport " + URI.create(issuer).getPort() + " reject with tcp reset'");
            assertThat(LineCommands.attempt(shell, "status").output())
                    .containsPattern("PROBLEM +providers +0 of 1 healthy\\s+company cannot log people in: ");
            machine.run("nft delete table inet down");

            shell.send("& up --home " + folder.resolve("laptop")).awaitLine("Connected as");
            assertThat(asked(shell, "up --home " + folder.resolve("laptop"))).contains("login_hint=bob%40example.com");
            aRefusedAccountCanBeChanged(shell, "up --home " + folder.resolve("laptop"));
            Instant before = loginEnd(shell);
            LineCommands.run(shell, "sso update company --login-period 1d");
            assertThat(loginEnd(shell)).isEqualTo(before.minus(Duration.ofDays(6)));
            String device = LineCommands.run(shell, "list identities --all")
                    .replaceFirst("(?s).* (bob@example.com-\\S+).*", "$1");
            assertThat(LineCommands.run(shell, "revoke " + device))
                    .contains(
                            "sso approve person:bob@example.com",
                            "this is not enough",
                            "revoke --undo person:bob@example.com");
            for (String asked : List.of("status", "connect db.ziti 5432", "explain db")) {
                await().pollInSameThread()
                        .untilAsserted(() -> assertThat(
                                        LineCommands.attempt(shell, asked).output())
                                .contains("'" + device + "' is disabled", "revoke --undo")
                                .doesNotContain("may have expired", "lasts until"));
            }

            String login = "login localhost:8443 --yes --browser";
            assertThat(LineCommands.attempt(shell, "up " + url + " --enroll-only --home " + folder.resolve("thief"))
                            .output())
                    .contains("needs an administrator's approval", "sso approve bob@example.com");
            LineCommands.run(shell, "sso approve bob");
            aRefusedAccountCanBeChanged(shell, login);
            LineCommands.run(shell, "edge logout");
            assertThat(asked(shell, login)).contains("prompt=login");
            assertThat(LineCommands.run(shell, "api GET people")).contains("bob@example.com");
            String token = LineCommands.run(shell, "login token").replaceFirst("(?s).*?(eyJ\\S+).*", "$1");
            LineCommands.run(shell, "login localhost:8443 --yes --token " + token);
            assertThat(LineCommands.run(shell, "revoke bob"))
                    .contains("Revoked person 'bob@example.com' at ")
                    .doesNotContain("this is not enough");
        }
    }

    /** Without trusted routers, the approver is warned before the result is printed, and before Bob has an app. */
    private void anApproverIsWarnedBeforehand(Running shell, String bob) {
        String warning = "No trusted router leads to books";
        LineCommands.run(shell, "expose books --requesters group:engineering --max-duration 2h");
        String id = LineCommands.run(shell, "request books --for 1h --reason audit -j" + bob)
                .replaceFirst("(?s).*?\"id\" *: \"([^\"]+).*", "$1");

        assertThat(LineCommands.run(shell, "requests")).contains("pending").doesNotContain(warning);
        LineCommands.run(shell, "edge create edge-router planned");
        LineCommands.run(shell, "expose books --via planned");
        assertThat(LineCommands.run(shell, "requests")).contains(warning);
        assertThat(LineCommands.run(
                        shell,
                        "api POST /dashboard/data/preview -f method=POST -f path=access-requests/" + id + "/approve"))
                .contains(warning);
        assertThat(LineCommands.run(shell, "approve " + id)).containsSubsequence(warning, "Approved");
        assertThat(LineCommands.run(shell, "grant bob books --extend 1h")).containsSubsequence(warning, "Granted");
        LineCommands.run(shell, "grant bob books --end");
        LineCommands.run(shell, "expose books --via router1");
    }

    private void aRefusedAccountCanBeChanged(Running shell, String command) throws IOException {
        Path wrong = Files.createFile(folder.resolve("browser.wrong"));
        assertThat(LineCommands.attempt(shell, command).output()).contains("access_denied");

        assertThat(asked(shell, command)).contains("prompt=login").doesNotContain("login_hint");

        Files.delete(wrong);
        assertThat(asked(shell, command)).doesNotContain("prompt=");
    }

    /** The page that the command opens. */
    private String asked(Running shell, String command) throws IOException {
        Files.delete(folder.resolve("browser.page"));
        LineCommands.run(shell, command);
        return Files.readString(folder.resolve("browser.page"));
    }

    private static Instant loginEnd(Running shell) {
        return Instant.parse(LineCommands.attempt(shell, "status -j")
                .output()
                .replaceFirst("(?s).*\"expiresAt\" *: \"([^\"]+).*", "$1"));
    }
}
