package io.zitipekko.command.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.util.Base64URL;
import io.zitipekko.command.local.UpFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PastedInvitationTest {
    private static final String TOKEN = Base64URL.encode("{\"alg\":\"ES256\"}") + "."
            + Base64URL.encode("{\"em\":\"erott\",\"sub\":\"../x\"}") + ".c2ln-_";

    @Test
    void findsTheTokenHoweverItWasPasted() {
        for (String text : List.of(
                TOKEN,
                "$ sudo ziti-pekko up '" + TOKEN + "'\r\n",
                "Hi, please run\n\n> ziti-pekko up " + TOKEN.replaceAll("(.{20})", "$1\r\n> ") + "\r\n>\r\n> Regards",
                "ziti-pekko up " + TOKEN.replaceAll("(.{20})", "$1\\\\\n"))) {
            assertThat(PastedInvitation.of(text).jwt()).as(text).isEqualTo(TOKEN);
        }
    }

    @Test
    void readsTheAddressOfARouter() {
        PastedInvitation line = PastedInvitation.of("ziti-pekko up " + TOKEN + " --address '[2001:db8::1]:3022'\n");

        assertThat(line.jwt()).isEqualTo(TOKEN);
        assertThat(line.address()).contains("[2001:db8::1]:3022");
    }

    @Test
    void aTruncatedTokenIsRefusedWithoutBeingRepeated() {
        assertThatThrownBy(() -> PastedInvitation.of(TOKEN.substring(0, 40)))
                .hasMessageContaining("copy the whole line")
                .hasMessageNotContaining("eyJ");
    }

    @Test
    void aTokenDoesNotChooseTheFolderOfItsIdentity() {
        UpHome home = new UpHome(Path.of("state"));

        assertThat(home.identityFile(PastedInvitation.of(TOKEN)).getParent()).isEqualTo(home.identities());
    }

    @Test
    void theStateDirectoryDependsOnWhoRunsTheCommand() {
        assertThat(UpFolder.usual(Map.of("STATE_DIRECTORY", "/var/lib/a:/var/lib/b"), "root")
                        .path())
                .hasToString("/var/lib/a");
        assertThat(UpFolder.usual(Map.of("HOME", "/home/joe"), "root").path()).hasToString("/var/lib/ziti-pekko-up");
        assertThat(UpFolder.usual(Map.of("HOME", "/home/joe"), "joe").path())
                .hasToString("/home/joe/.local/state/ziti-pekko");
        assertThat(UpFolder.usual(Map.of("XDG_STATE_HOME", "/state"), "joe").path())
                .hasToString("/state/ziti-pekko");
    }
}
