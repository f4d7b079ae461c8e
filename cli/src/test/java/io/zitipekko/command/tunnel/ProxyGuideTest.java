package io.zitipekko.command.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.tunneler.socks.LocalProxy;
import io.zitipekko.command.local.ProxyClient;
import io.zitipekko.terminal.Shell;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProxyGuideTest {
    private static String guide(Shell shell, String program, boolean ofUp, String passwordFile) {
        return new ProxyGuide(shell, program, ofUp)
                .text(
                        new LocalProxy.Listening("127.0.0.1:1080", "http://127.0.0.1:1080/proxy.pac"),
                        new ProxyClient(1080, Optional.of(Path.of(passwordFile))));
    }

    @Test
    void sshNeedsNoOtherProgram() {
        assertThat(guide(Shell.POSIX, "ziti-pekko", true, "/a b/pw"))
                .contains("curl -x \"socks5h://me:$(cat '/a b/pw')@127.0.0.1:1080\" http://NAME/")
                .contains("ssh -o 'ProxyCommand=ziti-pekko connect %h %p' NAME", " forward SERVICE:PORT");
    }

    @Test
    void windowsGetsPowerShell() {
        assertThat(guide(Shell.POWERSHELL, "C:\\z\\ziti-pekko.cmd", true, "C:\\o'b\\pw"))
                .contains("curl.exe -x \"socks5h://me:$(Get-Content -LiteralPath 'C:\\o''b\\pw')@127.0.0.1:1080\"")
                .contains("ssh -o 'ProxyCommand=C:\\z\\ziti-pekko.cmd connect %h %p' NAME");
    }

    @Test
    void aPathWithASpaceGoesIntoTheSshConfigOnWindows() {
        assertThat(guide(Shell.POWERSHELL, "C:\\a b\\ziti-pekko.cmd", true, "pw"))
                .contains(".ssh\\config: ProxyCommand \"C:\\a b\\ziti-pekko.cmd\" connect %h %p");
    }

    @Test
    void aProxyWithoutUpIsNamed() {
        assertThat(guide(Shell.POSIX, "/100%/z", false, "/pw"))
                .contains("'ProxyCommand=/100%%/z connect --proxy-port 1080 --password-file /pw %h %p'")
                .doesNotContain("forward");
    }
}
