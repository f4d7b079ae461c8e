package io.zitipekko.command.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.tunneler.protocol.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** As on macOS, a port gets another number if the command can be told. {@code ~} is a blank inside a word. */
final class CommandWayTest {
    private final Map<String, String> environment = new TreeMap<>();
    private final List<String> targets = new ArrayList<>();
    private final List<String> said = new ArrayList<>();

    private static CommandWords words(String line) {
        return new CommandWords(
                Stream.of(line.split(" ")).map(word -> word.replace('~', ' ')).toList());
    }

    private static ObjectNode way(boolean subnet) {
        return (ObjectNode) JsonText.orMissing("""
                {"port": 1080, "connect": "zp connect", "intercept":
                 {"protocols": ["tcp"], "addresses": [%s], "portRanges": [{"low": %s, "high": %s}]}}""".formatted(
                        subnet ? "\"0.0.0.0/0\", \"fd00::/64\", \"*.corp\"" : "\"db.ziti\"",
                        subnet ? 1 : 5432,
                        subnet ? 65_535 : 5432));
    }

    private String lead(String line, ObjectNode way) {
        CommandWay.Ports ports = (target, _, anyNumber) -> {
            if (target.port() == 13) {
                throw new CommandFailure("it is cut out");
            }
            targets.add(target.toString());
            return new HostPort("127.0.0.1", anyNumber ? 9 : target.port());
        };
        return String.join(
                " ",
                new CommandWay(words(line), environment, ports, said::add)
                        .rewriteFor(Bodies.read(way, Response.Way.class)).stream()
                                .map(word -> word.replace(' ', '~'))
                                .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nc db.ziti 5432 | nc 127.0.0.1 9 | db.ziti:5432",
                "tool --host=DB.ziti -n 5432x | tool --host=127.0.0.1 -n 5432x | db.ziti:5432",
                "tool -p 4 -h db.ziti --port 5432 | tool -p 4 -h 127.0.0.1 --port 9 | db.ziti:5432",
                "tool postgres://me@db.ziti/x /tmp/db.ziti | tool postgres://me@127.0.0.1:9/x /tmp/db.ziti | db.ziti:5432",
                "tool redis://db.ziti -h db.ziti --host=db.ziti | tool redis://127.0.0.1:9 -h 127.0.0.1 --host=127.0.0.1 | db.ziti:5432",
                "redis-cli -h db.ziti set k db.ziti | redis-cli -h 127.0.0.1 -p 9 set k db.ziti | db.ziti:5432",
                "psql -h db.ziti -p 5432 -c select~db.ziti | psql -h db.ziti -p 9 -c select~db.ziti | db.ziti:5432",
                "psql host=db.ziti~port=5432 | psql host=db.ziti~port=9 | db.ziti:5432",
                "psql -h db.ziti -U git ziti-pekko | psql -h db.ziti -U git ziti-pekko | db.ziti:5432",
                "./script | ./script | db.ziti:5432",
                "mysql -p1234 -h10.0.0.5 | mysql -p1234 -h127.0.0.1 -P 9 | 10.0.0.5:3306",
                "tool redis://a.corp 127.0.0.1:80 | tool redis://127.0.0.1:9 127.0.0.1:80 | a.corp:6379",
                "nc fd00::5 25 | nc 127.0.0.1 9 | [fd00::5]:25",
                "xfreerdp /v:[fd00::5]:3389 | xfreerdp /v:127.0.0.1:9 | [fd00::5]:3389"
            })
    void anAddressInTheArgumentsLeadsToALocalPort(String given, String run, String target) {
        assertThat(lead(given, way(!target.startsWith("db.")))).isEqualTo(run);
        assertThat(targets).containsExactly(target);
        assertThat(environment).containsKeys(CommandWay.HOST_VARIABLE, CommandWay.PORT_VARIABLE);
    }

    @Test
    void aMistypedProgramIsKnownBeforeAnybodyIsAsked(@TempDir Path folder) throws IOException {
        Path tool = Files.createFile(folder.resolve("tool"));

        assertThat(words("tool").lacksProgram("/nowhere:" + folder)).isFalse();
        assertThat(words(tool.toString()).lacksProgram("/nowhere")).isFalse();
        assertThat(words("toll").lacksProgram("/nowhere:" + folder)).isTrue();
        assertThat(words("./tool").lacksProgram(folder.toString())).isTrue();
    }

    @Test
    void psqlKeepsTheNameForItsCertificate() {
        assertThat(lead("timeout 9 psql -h db.ziti", way(false))).isEqualTo("timeout 9 psql -h db.ziti");
        assertThat(environment).containsEntry("PGHOSTADDR", "127.0.0.1").containsEntry("PGPORT", "9");
    }

    @ParameterizedTest
    @ValueSource(strings = {"psql -h localhost", "./script", "sh -c pg_dump~-h~db.ziti~|~psql"})
    void noOtherServersClientIsSentToTheService(String line) {
        assertThat(lead(line, way(false))).isEqualTo(line);
        assertThat(environment).doesNotContainKeys("PGHOSTADDR", "PGPORT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"psql -h 10.0.0.5 -p 13", "tool 10.0.0.5"})
    void withoutAPortTheCommandStaysAsItIs(String line) {
        assertThat(lead(line, way(true))).isEqualTo(line);
        assertThat(environment).isEmpty();
        assertThat(said).singleElement().asString().contains("no way to 10.0.0.5");
    }

    @Test
    void aWebProgramGetsTheProxyWithItsPassword(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("password"), "a b@c\n");

        assertThat(lead("curl https://db.ziti/", way(false).put("passwordFile", file.toString())))
                .isEqualTo("curl https://db.ziti/");
        assertThat(environment)
                .containsEntry("https_proxy", "http://me:a%20b%40c@127.0.0.1:1080")
                .doesNotContainKey("http_proxy");
        assertThat(targets).isEmpty();
    }

    @Test
    void sshGetsConnectOrTheTunnelersConfig() {
        assertThat(lead("ssh me@db.ziti psql", way(false)))
                .isEqualTo("ssh -o ProxyCommand=zp~connect~%h~%p me@db.ziti psql");
        assertThat(lead("scp a box.ziti:", way(false).put("ssh", true).put("sshConfig", "/c")))
                .isEqualTo("scp -F /c a box.ziti:");
        assertThat(lead("git clone git@db.ziti:x", way(false))).isEqualTo("git clone git@db.ziti:x");
        assertThat(environment).containsEntry("GIT_SSH_COMMAND", "ssh -o 'ProxyCommand=zp connect %h %p'");
        assertThat(targets).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/opt/ziti-pekko exec nc db.ziti 5432",
                "curl -x socks5h://127.0.0.1:1080 db.ziti:5432",
                "ssh -J jump db.ziti"
            })
    void aCommandWithItsOwnWayIsLeftAlone(String line) {
        assertThat(lead(line, way(false))).isEqualTo(line);
        assertThat(environment).isEmpty();
    }

    @Test
    void theUserLearnsBeforeTheRequestWhatWillNotWork() {
        CommandWords script = words("sh -c psql~-h~db.ziti");

        assertThatThrownBy(() -> DeviceReach.LED.notice(script))
                .hasMessageContainingAll("nothing was requested", CommandWay.HOST_VARIABLE, "--as-is");
        assertThat(DeviceReach.LED.notice(words("./script")).orElseThrow()).contains("local port");
        assertThat(DeviceReach.LED.notice(words("tool 10.0.0.5")).orElseThrow()).contains("no port for 10.0.0.5");
        assertThat(DeviceReach.NO_TUNNELER.notice(script).orElseThrow()).contains("its own way");
        assertThat(DeviceReach.INTERCEPTED.notice(script)).isEmpty();
        assertThat(DeviceReach.AS_IS.notice(script)).isEmpty();
    }
}
