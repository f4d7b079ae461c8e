package io.zitipekko.command.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.tunneler.allow.PortUsers;
import io.zitipekko.command.Main;
import io.zitipekko.terminal.Invocation;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PortUserOptionTest {
    @Test
    void theOptionAddsToTheOwnerAndWhoeverRanSudo() {
        assertThat(users().others()).containsExactly("owner", "alice");
        assertThat(users("app,1000", "bob").others()).containsExactly("owner", "alice", "app", "1000", "bob");
        assertThat(users("none")).isEqualTo(PortUsers.OWN);
        assertThat(users("any")).isEqualTo(PortUsers.ANY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "bob,", "any,bob", "bob,none", "bob\n--forward=db:1"})
    void anUnclearValueIsRefused(String value) {
        assertThatThrownBy(() -> users(value)).hasMessageContaining("--port-user");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aUserWhomThisMachineLacksGetsAWarning(@TempDir Path folder) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        PrintStream printed = new PrintStream(err, true, StandardCharsets.UTF_8);

        var _ = Main.run(
                new Invocation(InputStream.nullInputStream(), printed, printed, folder),
                "proxy",
                "-i",
                folder.resolve("missing.json").toString(),
                "--port-user",
                "root,no-such-user,54321",
                "db:15432");

        assertThat(err.toString(StandardCharsets.UTF_8).lines().filter(line -> line.startsWith("warning: ")))
                .containsExactly(
                        "warning: this machine has no user 'no-such-user': correct --port-user, or create the user");
    }

    private static PortUsers users(String... values) {
        return PortUserOption.of(List.of(values), new PortUsers(false, List.of("owner")), Optional.of("alice"));
    }
}
