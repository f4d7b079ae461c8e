package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.config.MinimalConfigs;
import io.zitipekko.transport.address.TransportAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The script that starts a node in a container, with stand-ins for the program and for {@code sleep}. */
@Tag("full")
@Isolated("starts processes")
class StartNodeTest {
    @TempDir
    Path folder;

    @BeforeEach
    void programs() throws IOException {
        Path script = Path.of("../packaging/image/start-node.sh");
        program("start-node", Files.readString(script).replace("@name@", "ziti-pekko"));
        program("sleep", "#!/bin/sh\necho \"sleep $1\" >>calls\n");
        program("stat", "#!/bin/sh\necho '26214400 * 4096'\n");
        Files.writeString(folder.resolve("password"), "a-password-of-some-length");
    }

    private void program(String name, String text) throws IOException {
        Path file = Files.writeString(folder.resolve(name), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void start(String node, Map<String, String> variables) throws Exception {
        ProcessBuilder start = new ProcessBuilder(folder.resolve("start-node").toString(), node)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        start.environment()
                .putAll(Map.of("PATH", folder + ":" + System.getenv("PATH"), "ZITI_PEKKO_PASSWORD", "password"));
        start.environment().putAll(variables);
        assertThat(start.start().waitFor()).isZero();
    }

    /** A program that only writes the file of a controller. */
    private void controllerProgram() throws IOException {
        program("ziti-pekko", """
                #!/bin/sh
                echo "$*" >>calls
                [ "$1 $2" != 'create config' ] || cp smallest.yml controller.yml
                """);
        program("health", "#!/bin/sh\n");
    }

    private void smallestFile(String name, String address) throws IOException {
        Files.writeString(
                folder.resolve("smallest.yml"),
                MinimalConfigs.controller(Path.of("pki"), name, TransportAddress.parse("tls:" + address)));
    }

    private String controllerFile() throws IOException {
        return Files.readString(folder.resolve("controller.yml"));
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(folder.resolve("calls"));
    }

    private static final Map<String, String> ENROLLING = Map.of(
            "ZITI_PEKKO_ADDRESS", "inside:3022",
            "ZITI_PEKKO_CONTROLLER", "c:1280",
            "ZITI_PEKKO_CA", "ca",
            "ZITI_PEKKO_ROUTER", "net-router-1",
            "ZITI_PEKKO_ROUTER_TOKEN", "token");

    private static final String ENROLL = "router enroll router.yml --own net-router-1 --jwt token --ca ca";

    @Test
    void aRouterOfAnEarlierImageEnrollsOnceWithANewKeyAndWaitsForItsController() throws Exception {
        program("ziti-pekko", """
                #!/bin/sh
                echo "$*" >>calls
                [ -f again ] || { touch again; exit 1; }
                touch router/ca
                """);
        Files.createDirectories(folder.resolve("router"));
        for (String file : List.of("router.yml", "router/ca", "router/key")) {
            Files.createFile(folder.resolve(file));
        }

        start("token", ENROLLING);
        start("token", ENROLLING);

        assertThat(calls()).containsExactly(ENROLL, "sleep 5", ENROLL);
        assertThat(folder.resolve("router/key")).doesNotExist();
    }

    @Test
    void aControllerKeepsTheTokenOfItsRoutersAndFitsItsHistoryToASmallVolume() throws Exception {
        controllerProgram();
        program("stat", "#!/bin/sh\necho '524288 * 4096'\n");
        smallestFile("ctrl1", "a.example:1280");
        Map<String, String> variables =
                new HashMap<>(Map.of("ZITI_PEKKO_ADDRESS", "a.example:1280", "ZITI_PEKKO_TRUSTED", "r1,net-router-*"));
        start("controller", variables);
        String token = Files.readString(folder.resolve("router-token"));

        start("controller", variables);
        assertThat(folder.resolve("router-token")).hasContent(token).content().matches("\\p{XDigit}{64}\n");
        assertThat(controllerFile())
                .containsOnlyOnce("ownRouters: {tokenFile: \"router-token\", names: [\"r1\", \"net-router-*\"]}\n")
                .containsOnlyOnce("history: {maxSize: 256MiB}\n");

        variables.put("ZITI_PEKKO_SETTINGS", "history: {maxSize: 1GiB}");
        start("controller", variables);
        assertThat(controllerFile()).containsOnlyOnce("history:").contains("1GiB");
    }

    /** The chain of a certificate is written last. */
    @Test
    void aControllerMakesTheCertificatesThatAPowerCutHasLeftIncomplete() throws Exception {
        controllerProgram();
        smallestFile("ctrl1", "a.example:1280");
        for (String half : List.of(
                "root-ca/certs/root-ca", "intermediate-ca/certs/intermediate-ca", "intermediate-ca/certs/ctrl1")) {
            Path file = folder.resolve("pki/" + half + ".cert");
            Files.createDirectories(file.getParent());
            Files.createFile(file);
        }

        start("controller", Map.of("ZITI_PEKKO_ADDRESS", "a.example:1280"));

        assertThat(calls().subList(0, 3))
                .extracting(call -> call.replaceFirst(" --.*", ""))
                .containsExactly("pki create root", "pki create intermediate", "pki create node");
    }

    @Test
    void aControllerMovesToTheAddressOfItsVariable() throws Exception {
        controllerProgram();
        smallestFile("ctrl1", "a.example:1280");
        start("controller", Map.of("ZITI_PEKKO_ADDRESS", "a.example:1280"));
        String own = "  - name: own\n    bindPoints: [ { interface: 10.0.0.1:9000, address: a.example:9000 } ]\n";
        Files.writeString(folder.resolve("controller.yml"), own, StandardOpenOption.APPEND);
        Files.delete(folder.resolve("calls"));

        start("controller", Map.of("ZITI_PEKKO_ADDRESS", "b.example:443", "ZITI_PEKKO_PORT", "1280"));

        assertThat(calls())
                .containsExactly(
                        "pki renew --add-dns b.example,localhost pki/intermediate-ca/certs/ctrl1.chain.pem",
                        "controller run controller.yml");
        smallestFile("ctrl1", "b.example:443");
        assertThat(controllerFile().replace("\"b.example:443\"", "b.example:443"))
                .isEqualTo(
                        Files.readString(folder.resolve("smallest.yml")).replace("0.0.0.0:443", "0.0.0.0:1280") + own);
    }

    @Test
    void aControllerKeepsTheNetworkInterfaceThatSomebodyChose() throws Exception {
        controllerProgram();
        smallestFile("ctrl1", "a.example:1280");
        start("controller", Map.of("ZITI_PEKKO_ADDRESS", "a.example:1280"));
        Files.writeString(folder.resolve("controller.yml"), controllerFile().replace("0.0.0.0:", "10.0.0.5:"));

        start("controller", Map.of("ZITI_PEKKO_ADDRESS", "b.example:443"));

        assertThat(controllerFile())
                .contains("listener: tls:10.0.0.5:443\n", "- interface: 10.0.0.5:443\n")
                .doesNotContain("0.0.0.0", "1280");
    }

    @Test
    void oneOfSeveralControllersMayHaveAnIpv6Address() throws Exception {
        controllerProgram();
        smallestFile("ctrl1", "[fd00::1]:1280");

        start(
                "controller",
                Map.of(
                        "ZITI_PEKKO_ADDRESS", "[fd00::1]:1280",
                        "ZITI_PEKKO_CONTROLLERS", "[fd00::1]:1280",
                        "ZITI_PEKKO_CLUSTER", "[fd00::1]:6262"));

        assertThat(controllerFile())
                .contains("pekko: {host: \"fd00::1\", port: 6262, peers: [\"tls:[fd00::1]:1280\"]}");
    }

    @Test
    void oneOfSeveralControllersHasItsNameAndAddressByItsPlace() throws Exception {
        controllerProgram();
        smallestFile("ctrl2", "outside2:443");
        Path authority = Files.createDirectory(folder.resolve("given"));
        for (String file : List.of("tls.crt", "tls.key", "signer.crt", "signer.key")) {
            Files.writeString(authority.resolve(file), file);
        }
        Files.writeString(authority.resolve("domain"), "first.example\n");

        start(
                "controller",
                Map.of(
                        "ZITI_PEKKO_ADDRESS", "outside1:443,outside2:443,outside3:443",
                        "ZITI_PEKKO_PORT", "1280",
                        "ZITI_PEKKO_CONTROLLERS", "c1:1280,c2:1280,c3:1280",
                        "ZITI_PEKKO_CLUSTER", "c2:6262",
                        "ZITI_PEKKO_AUTHORITY", "given"));

        assertThat(calls())
                .as("it begins no network")
                .containsExactly(
                        "pki create node --pki-root pki --name ctrl2 --dns outside2,localhost,c2"
                                + " --spiffe-id spiffe://first.example/controller/ctrl2",
                        "create config controller --name ctrl2 --address outside2:443 -o controller.yml",
                        "controller run controller.yml");
        assertThat(controllerFile())
                .contains(
                        "  pekko: {host: \"c2\", port: 6262, peers: [\"tls:c1:1280\", \"tls:c2:1280\", \"tls:c3:1280\"]}\n");
        assertThat(folder.resolve("pki/intermediate-ca/keys/intermediate-ca.key"))
                .hasContent("signer.key");
    }

    /** The answer to the first request came too late, and each message has another time. */
    @Test
    void theFirstOfSeveralControllersIsNotAskedForEverForAnAdministratorThatItHas() throws Exception {
        controllerProgram();
        smallestFile("c1", "c1:1280");
        program("ziti-pekko", """
                #!/bin/sh
                case "$1 $2" in
                  'create config') cp smallest.yml controller.yml ;;
                  'controller edge')
                    echo "$1 $2" >>calls
                    echo "$(wc -l <calls) in use by another running controller" >&2
                    exit 1 ;;
                  'controller run')
                    left=200
                    until [ -f controller.made ] || [ $left = 0 ]; do left=$((left - 1)); /bin/sleep 0.05; done ;;
                esac
                """);

        start(
                "controller",
                Map.of(
                        "ZITI_PEKKO_ADDRESS", "c1:1280,c2:1280,c3:1280",
                        "ZITI_PEKKO_CONTROLLERS", "c1:1280,c2:1280,c3:1280",
                        "ZITI_PEKKO_CLUSTER", "c1:6262"));

        assertThat(folder.resolve("controller.made")).exists();
        assertThat(calls()).containsExactly("controller edge", "sleep 5", "controller edge");
    }

    @Test
    void aLoneControllerOfAnEarlierImageGetsItsPortForOthersOnce() throws Exception {
        controllerProgram();
        smallestFile("ctrl1", "a.example:1280");
        start("controller", Map.of("ZITI_PEKKO_ADDRESS", "a.example:1280"));
        Map<String, String> several = Map.of(
                "ZITI_PEKKO_ADDRESS", "a.example:1280",
                "ZITI_PEKKO_CONTROLLERS", "c1.net.svc:1280",
                "ZITI_PEKKO_CLUSTER", "c1.net.svc:6262");

        start("controller", several);
        start("controller", several);

        assertThat(controllerFile())
                .containsOnlyOnce("pekko: {host: \"c1.net.svc\", port: 6262, peers: [\"tls:c1.net.svc:1280\"]}");
        assertThat(calls()).filteredOn(call -> call.startsWith("pki renew")).hasSize(1);
    }

    @Test
    void theOtherControllersInTheFileOfAnEarlierImageGetTodaysKey() throws Exception {
        controllerProgram();
        smallestFile("ctrl1", "a.example:1280");
        start("controller", Map.of("ZITI_PEKKO_ADDRESS", "a.example:1280"));
        Files.writeString(
                folder.resolve("controller.yml"),
                controllerFile() + "  pekko: {host: \"c1\", port: 6262, others: [\"tls:c2:1280\"]}\n");

        start("controller", Map.of("ZITI_PEKKO_ADDRESS", "a.example:1280"));

        assertThat(controllerFile()).contains("port: 6262, peers: [\"tls:c2:1280\"]}");
    }

    @Test
    void aRouterAnswersHealthChecksWhateverItsFileHas() throws Exception {
        program("ziti-pekko", "#!/bin/sh\n");
        Files.writeString(folder.resolve("router.yml"), "v: 3\nweb:\n  - name: own\n    apis: []\n");
        Map<String, String> variables = Map.of("ZITI_PEKKO_ADDRESS", "r:3022", "ZITI_PEKKO_HEALTH", "8443");

        start("router", variables);
        start("router", variables);

        assertThat(folder.resolve("router.yml")).hasContent("""
                v: 3
                web:
                  - name: health
                    bindPoints: [ { interface: "0.0.0.0:8443", address: "r:8443" } ]
                    apis: [ { binding: health-checks } ]
                  - name: own
                    apis: []
                """);
    }

    @Test
    void aControllerServesMetricsOnlyWhileItsVariableIsSet() throws Exception {
        controllerProgram();
        smallestFile("ctrl1", "a.example:1280");
        Map<String, String> without = Map.of("ZITI_PEKKO_ADDRESS", "a.example:1280");
        Map<String, String> with = Map.of("ZITI_PEKKO_ADDRESS", "a.example:1280", "ZITI_PEKKO_METRICS", "9090");
        start("controller", without);
        String before = controllerFile();

        start("controller", with);
        start("controller", with);
        assertThat(controllerFile().replaceAll("#.*", ""))
                .containsOnlyOnce("binding: metrics")
                .contains("0.0.0.0:9090");

        start("controller", without);
        assertThat(controllerFile()).isEqualTo(before);
    }

    /** Both containers of the pod of an enrolled router. Returns the router's file. */
    private String startRouterWith(String publicAddresses) throws Exception {
        Files.createDirectories(folder.resolve("router"));
        Files.writeString(folder.resolve("router/ca"), "");
        Files.writeString(folder.resolve("calls"), "");
        Map<String, String> variables = new HashMap<>(ENROLLING);
        variables.put("ZITI_PEKKO_PUBLIC", publicAddresses);
        start("token", variables);
        start("router", variables);
        return Files.readString(folder.resolve("router.yml"));
    }

    @Test
    void aRouterEnrollsAgainOnlyForAPublicNameThatItsCertificateLacks() throws Exception {
        controllerProgram();
        Files.writeString(
                folder.resolve("router.yml"),
                MinimalConfigs.router(
                        "router",
                        TransportAddress.parse("tls:inside:3022"),
                        TransportAddress.parse("tls:c:1280"),
                        false));

        assertThat(startRouterWith("r0.example:443,r1.example:443"))
                .contains(
                        "advertise: \"r1.example:443\"\n",
                        "advertise: tls:inside:3022\n",
                        "dns: [\"r1.example\", \"inside\"]\n");
        assertThat(calls()).contains(ENROLL);
        assertThat(folder.resolve("router/ca")).doesNotExist();

        assertThat(startRouterWith("r0.example:443,r1.example:8443")).contains("advertise: \"r1.example:8443\"\n");
        assertThat(calls()).doesNotContain(ENROLL);

        assertThat(startRouterWith("r0.example:443,[fd00::1]:443"))
                .contains("advertise: \"[fd00::1]:443\"\n", "      ip: [\"fd00::1\"]\n");
        assertThat(calls()).contains(ENROLL);

        assertThat(startRouterWith("r0.example:443")).contains("advertise: \"inside:3022\"\n");
        assertThat(calls()).doesNotContain(ENROLL);
    }
}
