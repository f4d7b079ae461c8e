package io.zitipekko.transport.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The keys and the fingerprint are from OpenSSH's ssh-keygen. */
class SshPublicKeyTest {
    private static final String ED25519 =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHIo/SpnkznGvRK/8EyE5BcM00BOJTbg5m1ctdWayTGy";
    private static final String ECDSA =
            "ecdsa-sha2-nistp256 AAAAE2VjZHNhLXNoYTItbmlzdHAyNTYAAAAIbmlzdHAyNTYAAABBBH7otzlWY0GcS95eymNnXWcwDXe7EyB6cHYNkKjREsO36QOrj7frLj9Bgj6cqZieaCemydGivyCES8eyGXq4nRk=";
    private static final String RSA =
            "ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAABAQCzD9q4WxJbtAZ6RCS7rv+olzVseCDu/QWueu8v3Pz1YmdeGtzzVxNZuS7CtRTQYuJkUdnXtNT8/E8LznMz7pX08pvL7Gh/QjI1LQFTJc9mxhFQie5nJm+b4oMmDyBthCo57dH2ZWjqrduk+t3nEVWqdse2/J7hs5BQtgpY2jDZWkYiVZKycV/CG6ndn9gu0npJ2dJhGmXikSpzP63DNLXGoC3PoahJl15jLfxVy0HxE1kfyQBeqpumQrbJ92l2kp8HBMoBPawebARvDNXb45HyaQYccqyd+cvsUWWQX+fen1LoWMznak4vnEdIyAdcYOAqFdqSqVe5bSd3Dj/CrHDx";
    private static final String SHORT_RSA =
            "ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAAgQCxliIqh5stKTiLgdJxSXUPAW2Nk6sHCONJ3eVVlTxjhNAgotuR9dGXdqXMtS+RWxccaZi9yny63Ph3YvHOjPlAodIE4hJQ26+QCT/9orHqa392YmDSErR85aV+Oy59hP9PC5VS9rPcoCTG7FXqUh4jrbsSEbPTZGtfqQOpy2FGpw==";

    @Test
    void theFingerprintIsThatOfOpenSsh() {
        assertThat(SshPublicKey.parse(ED25519).fingerprint())
                .isEqualTo("SHA256:ZYahgpomUFzq5QpdyLY+EPwUoWU3Lt4YrhpENxHL2HE");
    }

    static Stream<Arguments> saved() {
        return Stream.of(ED25519, ECDSA, RSA).flatMap(key -> {
            String base64 = key.substring(key.indexOf(' ') + 1);
            String wrapped = base64.replaceAll("(.{64})", "$1\r\n");
            return Stream.of(
                            key + " alice@laptop\n",
                            "\ufeff" + key + " Zoë's new key\r\n\r\n",
                            "  " + key.replace(' ', '\t'),
                            key.replace(' ', '\u00a0'),
                            key.replace(base64, wrapped) + " alice",
                            base64,
                            "---- BEGIN SSH2 PUBLIC KEY ----\r\nComment: \"my key\"\r\n" + wrapped
                                    + "\r\n---- END SSH2 PUBLIC KEY ----\r\n")
                    .map(text -> arguments(text, key));
        });
    }

    @ParameterizedTest
    @MethodSource("saved")
    void aKeyIsReadAsPeopleSaveAndPasteIt(String text, String key) {
        assertThat(SshPublicKey.parse(text)).hasToString(key).isEqualTo(SshPublicKey.parse(key));
    }

    static Stream<Arguments> refused() {
        return Stream.of(
                arguments("-----BEGIN OPENSSH PRIVATE KEY-----\nhunter2", "private key"),
                arguments("PuTTY-User-Key-File-3: ssh-ed25519\nhunter2", "private key"),
                arguments("command=\"hunter2\" " + ED25519, "options"),
                arguments(ED25519 + " a\n" + ECDSA, "several keys"),
                arguments(SHORT_RSA, "1024 bits"),
                arguments(ED25519.substring(0, ED25519.length() - 4), "no whole public key"),
                arguments(ED25519 + " " + "x".repeat(SshPublicKey.MAX_LENGTH), "no whole public key"),
                arguments("hunter2", "no whole public key"),
                arguments("", "no whole public key"));
    }

    @ParameterizedTest
    @MethodSource("refused")
    void aRefusalNamesTheCauseAndQuotesNothing(String text, String cause) {
        assertThatThrownBy(() -> SshPublicKey.parse(text))
                .hasMessageContaining(cause)
                .hasMessageNotContaining("hunter2");
        assertThat(SshPublicKey.tryParse(text)).isEmpty();
    }
}
