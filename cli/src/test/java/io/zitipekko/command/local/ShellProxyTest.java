package io.zitipekko.command.local;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShellProxyTest {
    private static JsonNode status(String host, String port, boolean intercepts) {
        return JsonText.orMissing("""
                {%s "proxy": {"address": "127.0.0.1:1080"}, "identities": [{"dialed": [
                  {"service": "web", "protocols": ["tcp"], "addresses": ["%s"], "ports": ["%s"], "confirmed": true}]}]}""".formatted(intercepts ? "\"interception\": {}," : "", host, port));
    }

    private static ShellProxy shell(String variables) {
        return new ShellProxy(Stream.of(variables.split(" "))
                .map(each -> each.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http_proxy=p                                    | wiki.ziti   | 80    | true  | Add .ziti to no_proxy.
            http_proxy=p                                    | wiki.ziti   | 3000  | true  | Add .ziti to no_proxy.
            HTTPS_PROXY=p                                   | wiki.corp   | 443   | true  | Add wiki.corp to no_proxy.
            ALL_PROXY=socks5://p                            | *.corp      | 1-999 | true  | Add .corp to no_proxy.
            http_proxy=p no_proxy=*.ziti                    | wiki.ziti   | 80    | true  | Add .ziti to no_proxy.
            http_proxy=p no_proxy=iki.ziti                  | wiki.ziti   | 80    | true  | Add .ziti to no_proxy.
            http_proxy=p no_proxy=10.0.0.0/25               | 10.0.0.0/24 | 80    | true  | Add 10.0.0.0/24 to no_proxy.
            http_proxy=p                                    | wiki.ziti   | 443   | true  |
            https_proxy=p                                   | wiki.ziti   | 80    | true  |
            http_proxy=p                                    | db.ziti     | 5432  | true  |
            http_proxy=                                     | wiki.ziti   | 80    | true  |
            http_proxy=p no_proxy=a,.ziti                   | Wiki.ziti   | 80    | true  |
            http_proxy=p NO_PROXY=ziti                      | wiki.ziti   | 80    | true  |
            http_proxy=p no_proxy=*                         | wiki.ziti   | 80    | true  |
            http_proxy=p no_proxy=10.0.0.0/8                | 10.1.2.3    | 80    | true  |
            http_proxy=http://u:s@localhost:1080            | wiki.ziti   | 80    | false |
            http_proxy=http://127.0.0.1:3128                | wiki.ziti   | 80    | false | Set it to the tunneler's proxy, 127.0.0.1:1080.
            all_proxy=socks5h://127.0.0.1:1080 no_proxy=ziti | wiki.ziti  | 80    | false | Take it out of no_proxy.
            """)
    void namesTheVariableThatKeepsWebProgramsFromAService(
            String variables, String host, String port, boolean intercepts, @Nullable String advice) {
        assertThat(shell(variables)
                        .detour(TunnelerStatus.read(status(host, port, intercepts)), "web", "")
                        .map(ShellProxy.Detour::advice))
                .isEqualTo(Optional.ofNullable(advice));
    }

    @Test
    void aChosenAddressCountsInPlaceOfTheSubnet() {
        ShellProxy shell = shell("http_proxy=p no_proxy=10.0.0.5");
        TunnelerStatus status = TunnelerStatus.read(status("10.0.0.0/24", "1-65535", true));

        assertThat(shell.detour(status, "web", "10.0.0.5:80")).isEmpty();
        assertThat(shell.detour(status, "web", "tcp:10.0.0.6:80")).isPresent();
    }

    @Test
    void theStatusConfirmsNoSuchServiceAndShowsNoPassword() {
        JsonNode status = shell("http_proxy=http://me:secret@p").applyTo(status("wiki.ziti", "80", true));

        assertThat(status.at("/identities/0/dialed/0/confirmed").asBoolean()).isFalse();
        assertThat(status.toString()).contains("http_proxy sends").doesNotContain("secret");
    }
}
