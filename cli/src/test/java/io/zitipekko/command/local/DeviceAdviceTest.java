package io.zitipekko.command.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.command.credentials.LoginState;
import io.zitipekko.command.tunnel.StoredLimits;
import io.zitipekko.transport.identity.LoginRefusal;
import io.zitipekko.transport.identity.LoginRefusal.Reason;
import io.zitipekko.transport.identity.trust.UntrustedPeerException;
import io.zitipekko.transport.tls.ServerMismatch;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DeviceAdviceTest {
    @Test
    void adviceToForgetNamesTheSameStateDirectory() {
        for (Reason reason : List.of(Reason.UNTRUSTED_CONTROLLER, Reason.CERTIFICATE_DATES)) {
            assertThat(LoginState.advise(
                            new LoginRefusal(reason, "refused"), "sudo z up --home /run/up", Path.of("db1.json")))
                    .contains("'sudo z down --forget --home /run/up'");
        }
    }

    @Test
    void adviceThatNeedsATokenSaysToStopTheTunneler() {
        for (Reason reason : List.of(Reason.UNTRUSTED_CONTROLLER, Reason.IDENTITY_DELETED)) {
            assertThat(LoginState.advise(new LoginRefusal(reason, "refused"), "up", Path.of("db1.json")))
                    .contains("Before you use a token, stop a running tunneler with");
        }
    }

    @Test
    void theReasonForDistrustComesFromTheAddressThatIsNotTrusted() {
        IOException failure = new UnknownHostException("old.test");
        IOException untrusted = new SSLHandshakeException("certificate 'CN=ctrl1' is not trusted");
        untrusted.initCause(new CertificateException("certificate 'CN=ctrl1' is not trusted"));
        failure.addSuppressed(untrusted);

        assertThat(LoginState.untrusted(failure).orElseThrow().text())
                .contains("CN=ctrl1")
                .doesNotContain("unknown host");
    }

    private static String adviceFor(ServerMismatch mismatch) {
        IOException failure = new SSLHandshakeException("refused");
        failure.initCause(
                new ServerMismatch.Refusal(mismatch, new UntrustedPeerException("not trusted"), Instant.now()));
        return LoginState.advise(LoginState.untrusted(failure).orElseThrow(), "sudo z up", Path.of("db1.json"));
    }

    @Test
    void onlyANodeWithOtherKeysIsAReasonToForgetTheNetwork() {
        assertThat(adviceFor(ServerMismatch.OTHER_NETWORK))
                .contains("reinstalled", "down --forget")
                .doesNotContain("proxy", "clock");
        assertThat(adviceFor(ServerMismatch.DATES))
                .containsOnlyOnce("correct the clock")
                .doesNotContain("--forget", "proxy");
        assertThat(adviceFor(ServerMismatch.OTHER_PROGRAM))
                .containsOnlyOnce("reverse proxy")
                .contains("captive portal", "'sudo z down'")
                .doesNotContain("--forget");
    }

    @Test
    void theAdministratorsCommandSaysWhomItNeeds() {
        assertThat(LoginState.advise(new LoginRefusal(Reason.PERSON_REVOKED, "revoked"), "up", Path.of("db1.json")))
                .contains("'ziti-pekko revoke --undo person:NAME'");
        assertThat(LoginState.advise(new LoginRefusal(Reason.IDENTITY_DISABLED, "disabled"), "up", Path.of("db1.json")))
                .contains("'ziti-pekko revoke --undo NAME'");
    }

    @Test
    void limitsThatAPowerCutHasZeroedCountAsEmpty(@TempDir Path home) throws IOException {
        Files.write(home.resolve(StoredLimits.FILE), new byte[82]);

        assertThatThrownBy(new StoredLimits(home)::read).hasMessageContaining("the file is empty or truncated");
    }

    @Test
    void aDamagedIdentityIsNamedWhenTheTunnelerIsNotRunning(@TempDir Path home) throws IOException {
        Path file = Files.createFile(home.resolve("db1.json"));

        assertThat(UpIdentity.notRunning(List.of(file))).contains("is not running", "db1.json", "Restore the file");
        assertThat(UpIdentity.notRunning(List.of(home.resolve("unreadable.json"))))
                .contains("start it with");
    }
}
