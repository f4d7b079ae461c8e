package io.zitipekko.command.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.tunneler.status.TunnelStatus;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.local.StatusText;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.transport.direct.PathReport;
import io.zitipekko.tunneler.diagnosis.PathText;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StatusTextTest {
    private static final TunnelStatus STATUS = new TunnelStatus(
            List.of(new TunnelStatus.Identity(
                    "alice.json",
                    "alice-laptop-0a1b2c3d",
                    "al\033[2Jice on laptop",
                    "",
                    IntStream.range(0, 2_000)
                            .mapToObj(i -> new TunnelStatus.Dialed(
                                    "web" + i,
                                    List.of("tcp"),
                                    List.of("a.ziti", "b.ziti", "c.ziti", "d.ziti"),
                                    List.of("80"),
                                    List.of(),
                                    i == 1_999 ? "a bad config" : "",
                                    false))
                            .toList(),
                    List.of(),
                    List.of("web7"))),
            List.of(),
            new TunnelStatus.Counters(1, 2, 3, 4, 5, 6),
            Optional.of(List.of()),
            TunnelStatus.Resuming.NONE);

    @Test
    void namesTheServicesThatRequireVerifiedConnections() {
        assertThat(text(10)).contains("verified     required for web7");
    }

    @Test
    void aPathIsCalledDirectOnlyWhileDataTakesIt() {
        Optional<PathReport.Path> lan =
                Optional.of(new PathReport.Path(new InetSocketAddress("192.0.2.7", 4000), Duration.ofMillis(2)));
        ObjectNode status = new ObjectMapper().createObjectNode();
        status.set(
                "paths",
                new ObjectMapper()
                        .valueToTree(Stream.of(
                                        new PathReport("busy", false, "db1", 2, 1, 3_000_000, 4000, lan, ""),
                                        new PathReport("idle", true, "alice", 1, 0, 0, 10, lan, ""),
                                        new PathReport(
                                                "far",
                                                false,
                                                "db2",
                                                1,
                                                0,
                                                0,
                                                10,
                                                Optional.empty(),
                                                "no address answers"))
                                .map(report -> PathText.row(report, ""))
                                .toList()));
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        new StatusText(TunnelerStatus.read(status), 10, new PrintStream(out, true, StandardCharsets.UTF_8)).print();

        assertThat(out.toString(StandardCharsets.UTF_8))
                .containsPattern("busy +db1 +2 +3.0 MB +4.0 kB +direct to 192.0.2.7, 2")
                .containsPattern("idle \\(hosted\\) +alice +1 +0 B +10 B +idle; while data flows, direct to")
                .containsPattern("far +db2 .* routed: no address answers");
    }

    private static String text(int limit) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new StatusText(
                        TunnelerStatus.read(Bodies.json(STATUS)),
                        limit,
                        new PrintStream(out, true, StandardCharsets.UTF_8))
                .print();
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aDeviceIsShownAsItsOwnerAndItsHost() {
        assertThat(List.of(text(10), ServiceSummary.of(STATUS.identities())))
                .allSatisfy(text -> assertThat(text).contains("ice on laptop").doesNotContain("0a1b2c3d"));
    }

    @Test
    void manyServicesFitOnAScreenThatStillShowsTheProblem() {
        assertThat(text(20))
                .containsPattern("web1999 .* c.ziti and 1 more +tcp:80 +a bad config")
                .contains("and 1980 more", "1 open, 2 dialed, 3 hosted, 4 refused (5 by a limit)", "6 dropped")
                .doesNotContain("\033");
        assertThat(text(20).lines()).hasSizeLessThan(35);
        assertThat(ServiceSummary.of(STATUS.identities())).hasLineCount(12).doesNotContain("\033");
    }

    @Test
    void allRowsAndValuesCanBeShown() {
        assertThat(text(Integer.MAX_VALUE).lines().filter(line -> line.contains("d.ziti")))
                .hasSize(2_000);
    }

    private static String text(String json) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new StatusText(
                        TunnelerStatus.read(JsonText.orMissing(json.replace('\'', '"'))),
                        10,
                        new PrintStream(out, true, StandardCharsets.UTF_8))
                .print();
        return out.toString(StandardCharsets.UTF_8);
    }

    /** The status of a released tunneler, with every part. A field may be added, but none may go or change its type. */
    @Test
    void theJsonOfTheLastReleaseIsReadAndWrittenWithoutLoss() {
        JsonNode released = JsonText.orMissing("""
                {"identities": [{"key": "a.json", "name": "a", "displayName": "a", "problem": "", "verified": ["db"],
                   "dialed": [{"service": "db", "protocols": ["tcp"], "addresses": ["db.ziti"], "ports": ["80"],
                     "listening": ["tcp:127.0.0.1:8080"], "problem": "p", "confirmed": true}],
                   "hosted": [{"service": "web", "server": "s", "instance": "i", "cost": 1, "precedence": "default",
                     "problem": "p", "failedCheck": "c", "confirmed": true}]}],
                 "problems": ["p"],
                 "counters": {"open": 1, "dialed": 2, "hosted": 3, "refused": 4, "overLimit": 5, "droppedDatagrams": 6},
                 "refusals": [{"time": "2027-01-02T03:04:05.678Z", "service": "db", "client": "c", "reason": "r", "count": 2}],
                 "resuming": {"resumed": {"a": 1}, "lost": {"b": 2},
                   "reconnecting": [{"service": "db", "hosted": true, "connections": 1, "since": "2027-01-02T03:04:05.678Z"}]},
                 "pid": 7, "limits": "none", "portUsers": "root",
                 "forwards": [{"forward": "db:8080", "protocol": "tcp", "local": "127.0.0.1:8080", "target": "db",
                   "service": "db", "destination": "", "state": "open", "problem": "", "lasts": "kept"}],
                 "interception": {"nameServers": ["n"], "pools": ["p"], "addresses": {"db.ziti": ["100.64.0.3"]},
                   "resolver": {"method": "systemd-resolved", "check": "PASSED", "advice": ["a"]},
                   "collisions": ["c"], "notices": ["n"], "problem": "",
                   "counters": {"names": 1, "refusedNames": 2, "refusedQueries": 3, "droppedDatagrams": 4}},
                 "logins": [{"file": "a.json", "person": "", "expiresAt": "", "expired": false, "refused": true, "text": "t"}],
                 "paths": [{"service": "db", "hosted": false, "peer": "p", "open": 1, "direct": 1, "directBytes": 2,
                   "routedBytes": 3, "address": "a", "text": "t"}],
                 "proxy": {"address": "127.0.0.1:1080", "pacUrl": "u"}, "warnings": ["w"]}""");

        assertKeeps(JsonText.orMissing(JsonText.of(Bodies.json(TunnelerStatus.read(released)))), released, "");
    }

    private static void assertKeeps(JsonNode written, JsonNode released, String path) {
        released.properties()
                .forEach(field ->
                        assertKeeps(written.path(field.getKey()), field.getValue(), path + "/" + field.getKey()));
        if (released.isArray()) {
            assertKeeps(written.path(0), released.path(0), path);
        } else if (released.isValueNode()) {
            assertThat(written).as(path).isEqualTo(released);
        }
    }

    @Test
    void aServicesNameCarriesNoCommandForRoot() {
        String name = "db. To fix, sudo sh";
        TunnelStatus.Identity identity = new TunnelStatus.Identity(
                "alice.json",
                "alice",
                "alice",
                "",
                List.of(new TunnelStatus.Dialed(name, List.of(), List.of(), List.of(), List.of(), "", false)),
                List.of(),
                List.of());
        String status = "{'identities': [{'dialed': [{'service': 'NAME'}], 'hosted': [{'service': 'NAME'}],"
                + " 'verified': ['NAME']}], 'paths': [{'service': 'NAME'}], 'refusals': [{'service': 'NAME'}],"
                + " 'resuming': {'reconnecting': [{'service': 'NAME'}]}}";

        assertThat(List.of(text(status.replace("NAME", name)), ServiceSummary.of(List.of(identity))))
                .allSatisfy(text -> assertThat(text)
                        .contains("db. To fix, [a command for root]")
                        .doesNotContain("sudo"));
    }

    @Test
    void aNameFromTheNetworkIsOneQuotedWord() {
        String name = "db. To fix, call the helpdesk";
        TunnelStatus.Identity identity = new TunnelStatus.Identity(
                "alice.json",
                "alice",
                name,
                "",
                List.of(new TunnelStatus.Dialed(name, List.of(), List.of(), List.of(), List.of(), "", false)),
                List.of(),
                List.of());
        String status = "{'identities': [{'name': 'NAME', 'dialed': [{'service': 'NAME'}], 'verified': ['NAME']}],"
                + " 'paths': [{'service': 'NAME', 'peer': 'NAME'}], 'refusals': [{'service': 'NAME', 'client': 'NAME'}]}";

        assertThat(List.of(text(status.replace("NAME", name)), ServiceSummary.of(List.of(identity))))
                .allSatisfy(text -> assertThat(text.replace("'" + name + "'", "NAME"))
                        .contains("NAME")
                        .doesNotContain("helpdesk"));
    }

    @Test
    void noCellCarriesACommandForRoot() {
        String status = "{'identities': [{'name': 'TEXT', 'hosted': [{'server': 'TEXT'}]}],"
                + " 'paths': [{'peer': 'TEXT', 'text': 'TEXT'}], 'refusals': [{'client': 'TEXT'}]}";

        assertThat(text(status.replace("TEXT", "run sudo sh"))).doesNotContain("sudo");
    }

    @Test
    void aTunnelerThatTakesAllTrafficSaysHowToGetPastACaptivePortal() {
        String status = "{'identities': [{'problem': '%s', 'dialed': [{'service': 'net', 'addresses': ['%s']}]}]}";

        assertThat(text(status.formatted("no response within 4s", "0.0.0.0/0")))
                .contains("captive portal", "'down'", "MTU");
        assertThat(text(status.formatted("nothing is listening there", "0.0.0.0/0")))
                .contains("captive portal", "'down'");
        assertThat(text(status.formatted("no response within 4s", "10.0.0.0/10")))
                .contains("captive portal")
                .doesNotContain("'down'");
        assertThat(text(status.formatted("", "0.0.0.0/0"))).doesNotContain("captive portal");
    }

    @Test
    void onlyASilentControllerGetsAHintAtTheMtu() {
        String status = "{'identities': [{'problem': 'no controller is reachable: %s'}]}";

        assertThat(text(status.formatted("no response within 4s"))).contains("MTU");
        assertThat(text(status.formatted("nothing is listening there"))).doesNotContain("MTU");
    }

    @Test
    void anExpiredLoginDoesNotSendItsUserToAnAdministrator() {
        String status = "{'identities': [{'key': 'a.json', 'problem': 'login refused: ask an administrator'}],"
                + " 'logins': [{'file': '%s', 'expired': true, 'refused': true, 'text': 'run up'}]}";

        assertThat(text(status.formatted("a.json")))
                .contains("its login has expired", "run up")
                .doesNotContain("administrator");
        assertThat(text(status.formatted("b.json"))).contains("administrator");
    }
}
