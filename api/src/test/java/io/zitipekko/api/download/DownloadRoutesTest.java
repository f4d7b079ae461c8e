package io.zitipekko.api.download;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.api.TestApiSettings;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.DocumentCheck;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.TestListener;
import io.zitipekko.api.http.caller.CallerResolver;
import io.zitipekko.api.http.server.ApiServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The downloads of a controller, and its script in a real shell. Only tests/system/install.sh has a real curl and client. */
@EnabledOnOs(OS.LINUX)
@Isolated("starts processes")
final class DownloadRoutesTest {
    private static final String ARCHIVE = "/downloads/ziti-pekko-client-0.5.0-linux-x64.tar.gz";
    private static final FileTime BUILT = FileTime.from(Instant.parse("2026-01-02T03:04:05Z"));
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private static ActorTestKit kit;
    private static PublicKey key;

    @TempDir
    Path folder;

    private final DocumentCheck documents = new DocumentCheck();
    private final List<TestListener> listeners = new ArrayList<>();
    private volatile Instant now = Instant.EPOCH;
    private Path home;
    private Path base;
    private Path tools;

    @BeforeAll
    static void start() throws Exception {
        kit = ActorTestKit.create();
        key = KeyPairGenerator.getInstance("EC").generateKeyPair().getPublic();
    }

    @AfterAll
    static void stop() {
        kit.shutdownTestKit();
    }

    @BeforeEach
    void makeAMachineOfAnOrdinaryUser() throws IOException {
        home = Files.createDirectories(folder.resolve("a home"));
        base = home.resolve(".local/share/ziti-pekko-client");
        tools = folder.resolve("tools");
        program(tools.resolve("id"), "echo 1000");
        program(tools.resolve("uname"), "[ $1 = -s ] && echo Linux || echo x86_64");
        program(tools.resolve("sleep"), "");
        program(tools.resolve("sync"), "");
        // As a snap, each writes a file that it is named to a /tmp of its own, and may not use an open one.
        String confined = "[ -p /dev/stdout ] || exit 23; cat \"$HOME/../served\"";
        program(tools.resolve("curl"), "case \" $* \" in *' -o '*) exit 0 ;; esac; " + confined);
        program(tools.resolve("wget"), "case \" $* \" in *' -O- '*) ;; *) exit 0 ;; esac; " + confined);
    }

    @AfterEach
    void allIsDescribed() {
        listeners.forEach(TestListener::close);
        documents.assertNoFindings();
    }

    @Test
    void offersItsOwnClientAndTheNewestOfEachOtherPlatform() throws Exception {
        Path directory = Files.createDirectories(folder.resolve("downloads"));
        for (String name : List.of(
                "0.9.0-macos-arm64.tar.gz",
                "0.10.0-macos-arm64.tar.gz",
                "0.6.0-linux-x64.tar.gz",
                "0.5.0-windows-x64.zip",
                "0.5.0-$(id)-macos-x64.tar.gz",
                "0.5.0-linux-arm64.tar.gz.part")) {
            Files.writeString(directory.resolve("ziti-pekko-client-" + name), name);
        }
        serve("0.5.0");
        JsonNode data = Json.mapper()
                .readTree(get("/edge/management/v1/downloads").body())
                .path("data");
        assertThat(data.path("files"))
                .extracting(JsonNode::asText)
                .containsExactly(
                        "ziti-pekko-client-0.5.0-linux-x64.tar.gz",
                        "ziti-pekko-client-0.10.0-macos-arm64.tar.gz",
                        "ziti-pekko-client-0.5.0-windows-x64.zip");
        assertThat(data.at("/install/macos").asText()).startsWith("sh -c ").endsWith(" ziti-pekko");
        assertThat(folder.resolve("client.tar.gz"))
                .as("a list costs no archive")
                .doesNotExist();
        assertThat(text("/downloads/ziti-pekko-client-0.5.0-windows-x64.zip")).isEqualTo("0.5.0-windows-x64.zip");
        assertThat(get("/downloads/ziti-pekko-client-0.9.0-macos-arm64.tar.gz").statusCode())
                .isEqualTo(404);
        assertThat(get("/downloads/..%2Fclient.tar.gz").statusCode()).isEqualTo(404);
        String script = text("/install.cmd");
        assertThat(script).contains("\r\n").doesNotContainPattern("@[a-z0-9]+@");
        Files.writeString(directory.resolve("ziti-pekko-client-0.5.0-windows-x64.zip"), "replaced");
        assertThat(text("/install.cmd")).as("has the new file's hash").isNotEqualTo(script);
    }

    @Test
    void offersNothingWhenTurnedOff() throws Exception {
        serve(new ClientArchives(Optional.empty(), Optional.empty(), Runnable::run));
        assertThat(Json.mapper().readTree(get("/downloads").body()).at("/data/install"))
                .isEmpty();
        assertThat(Stream.of("/install.sh", "/install.cmd", ARCHIVE))
                .allMatch(path -> get(path).statusCode() == 404);
    }

    @Test
    void aLineSkipsTheCheckOfTheCaOnlyWithAPin() {
        InstallLines pinned = new InstallLines("[::1]:1280", List.of(key), Optional.empty());
        String source = "--pinnedpubkey " + pinned.pin() + " \"https://[::1]:1280/install.";
        assertThat(pinned.sh()).contains("curl -fsSk " + source, "--no-check-certificate " + source);
        assertThat(pinned.cmd()).contains("curl -fsSk " + source);
        InstallLines named =
                new InstallLines("ziti.example.com:443", List.of(key), Optional.of("https://net.example.com"));
        assertThat(named.sh() + named.cmd()).doesNotContain("-fsSk", "--no-check", "ziti.example.com");
    }

    @Test
    void installsTheListedFilesWithTheirTimesAndRunsTheCommand() throws Exception {
        assertThat(install("0.5.0", "up", "a token")).contains("client 0.5.0: up a token");
        Path installed =
                home.resolve(".local/bin/ziti-pekko").toRealPath().getParent().getParent();
        assertThat(Files.getLastModifiedTime(installed.resolve("lib/client.jar")))
                .isEqualTo(BUILT);
        assertThat(installed.resolve("lib/link")).isSymbolicLink().hasContent("a jar");
        assertThat(installed.resolve("lib/controller.jar")).doesNotExist();
        assertThat(install("0.5.0", "status"))
                .as("a restart gives the same archive")
                .contains("up to date", "0.5.0: status");
    }

    @Test
    void upgradesBesideARunningClientAndRemovesOnlyUnusedVersions() throws Exception {
        install("0.5.0");
        Process running = new ProcessBuilder(
                        "sh",
                        "-c",
                        "read -r line",
                        base.resolve("bin/ziti-pekko").toRealPath().toString(),
                        "Main",
                        "up")
                .start();
        try {
            assertThat(install("0.6.0", "up", "token"))
                    .contains("keeps its old version")
                    .doesNotContain(": up token");
            install("0.7.0");
            install("0.10.0");
            assertThat(versions()).containsExactly("0.10.0", "0.5.0", "0.7.0");
        } finally {
            running.destroyForcibly().waitFor();
        }
        assertThat(install("0.9.0", "up")).as("never downgrades").contains("client 0.10.0: up");
        assertThat(install("0.11.0", "up")).contains("client 0.11.0: up");
        assertThat(versions()).containsExactly("0.10.0", "0.11.0");
    }

    @Test
    void aScriptThatIsCutShortDoesNothing() throws Exception {
        String script = offer("0.5.0");
        for (int length = script.indexOf('{') + 1; length < script.lastIndexOf('}'); length += 97) {
            assertThat(sh(script.substring(0, length), "up")).startsWith("failed");
        }
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void aDamagedOrMissingDownloadChangesNothing() throws Exception {
        install("0.5.0");
        String script = offer("0.6.0");
        byte[] whole = Files.readAllBytes(folder.resolve("served"));
        Files.write(folder.resolve("served"), Arrays.copyOf(whole, whole.length - 1));
        assertThat(sh(script, "up")).startsWith("failed").contains("wrong SHA-256");
        Files.delete(folder.resolve("served"));
        assertThat(sh(script, "up")).startsWith("failed").contains("Retrying", "nothing has changed");
        assertThat(versions()).containsExactly("0.5.0");
    }

    @Test
    void wgetServesWhereCurlIsMissing() throws Exception {
        program(tools.resolve("curl"), "exit 1");
        assertThat(sh(offer("0.5.0").replace("has curl", "false"), "up")).contains("client 0.5.0: up");
    }

    @Test
    void aFullTempDirectoryIsNamedAndNotRetried() throws Exception {
        program(tools.resolve("mktemp"), "echo /dev/null/unwritable");
        assertThat(install("0.5.0")).startsWith("failed").contains("set TMPDIR").doesNotContain("Retrying");
    }

    @Test
    void aClientThatDoesNotRunIsNotInstalledAndABrokenOneIsRepaired() throws Exception {
        install("0.5.0");
        Files.writeString(base.resolve("bin/ziti-pekko"), "#!/bin/sh\nexit 1");
        assertThat(install("0.5.0", "up")).contains("Downloading", "client 0.5.0: up");
        assertThat(install("0.6.0-broken", "up")).startsWith("failed").contains("does not run on this system");
        assertThat(versions()).containsExactly("0.5.0");
    }

    @Test
    void leavesAnotherInstallationAloneAndUsesIt() throws Exception {
        program(tools.resolve("ziti-pekko"), "echo package: \"$@\"");
        assertThat(install("0.5.0", "up")).contains("stays as it is", "package: up");
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void namesAPlatformThatTheServerLacks() throws Exception {
        program(tools.resolve("uname"), "[ $1 = -s ] && echo Darwin || echo arm64");
        assertThat(install("0.5.0")).startsWith("failed").contains("no client for macos-arm64");
    }

    @Test
    void refusesMoreDownloadsUntilUnreadOnesExpire() throws Exception {
        serve("0.5.0");
        for (int i = 0; i < DownloadSlots.PER_ADDRESS; i++) {
            assertThat(send("HEAD", ARCHIVE).statusCode()).isEqualTo(200);
        }
        assertThat(get(ARCHIVE).statusCode()).isEqualTo(429);
        assertThat(get("/install.sh").statusCode()).isEqualTo(200);
        now = now.plus(DownloadSlots.UNTIL_FIRST_READ);
        assertThat(get(ARCHIVE).statusCode()).isEqualTo(200);
    }

    @Test
    void slowReadersHoldTheirSlotsOnlyForALimitedTime() throws Exception {
        Path file = Files.write(folder.resolve("large"), new byte[4 << 20]);
        DownloadSlots slots = new DownloadSlots(() -> now);
        List<SinkQueueWithCancel<ByteString>> readers = new ArrayList<>();
        for (int i = 0; i < DownloadSlots.AT_ONCE; i++) {
            readers.add(slots.open(address(i), file).orElseThrow().runWith(Sink.queue(), kit.system()));
            readers.get(i).pull().toCompletableFuture().join();
        }
        now = now.plus(DownloadSlots.MAX_DURATION).minusSeconds(1);
        assertThat(slots.open(address(99), file)).isEmpty();
        now = now.plusSeconds(1);
        assertThat(slots.open(address(99), file)).isPresent();
        assertThat(Source.unfoldAsync(
                                0,
                                _ -> readers.get(0)
                                        .pull()
                                        .thenApply(piece -> piece.map(bytes -> Pair.create(0, bytes))))
                        .runWith(Sink.ignore(), kit.system())
                        .toCompletableFuture()
                        .handle((_, failure) -> failure)
                        .join())
                .hasStackTraceContaining("too long");
    }

    @Test
    void aFinishedDownloadFreesItsSlotButCountsAgainstItsAddress() throws Exception {
        Path file = Files.writeString(folder.resolve("small"), "content");
        DownloadSlots slots = new DownloadSlots(() -> now);
        for (int i = 0; i < DownloadSlots.BURST; i++) {
            slots.open(address(1), file)
                    .orElseThrow()
                    .runWith(Sink.ignore(), kit.system())
                    .toCompletableFuture()
                    .join();
        }
        assertThat(slots.open(address(1), file)).isEmpty();
        assertThat(slots.open(address(2), file)).isPresent();
    }

    private static InetAddress address(int number) throws IOException {
        return InetAddress.getByAddress(new byte[] {(byte) 192, 0, 2, (byte) number});
    }

    /** Also fails for what an installation has left behind. */
    private List<String> versions() throws IOException {
        try (Stream<Path> all = Files.list(base)) {
            return all.map(path -> path.getFileName().toString().replaceFirst("-.*", ""))
                    .filter(name -> !name.equals("bin"))
                    .sorted()
                    .toList();
        }
    }

    private String install(String version, String... arguments) throws Exception {
        return sh(offer(version), arguments);
    }

    /** Returns the script, and leaves the archive where this machine's curl finds it. */
    private String offer(String version) throws IOException {
        serve(version);
        Files.write(
                folder.resolve("served"), get(ARCHIVE.replace("0.5.0", version)).body());
        return text("/install.sh");
    }

    private String sh(String script, String... arguments) throws Exception {
        // This machine may have the Debian package.
        String isolated = script.replace("/usr/bin/ziti-pekko", "/nowhere");
        ProcessBuilder builder =
                new ProcessBuilder(Stream.concat(Stream.of("sh", "-c", isolated, "ziti-pekko"), Stream.of(arguments))
                        .toList());
        builder.environment().clear();
        builder.environment().putAll(Map.of("HOME", home.toString(), "PATH", tools + ":/usr/bin:/bin"));
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return (process.waitFor() == 0 ? "" : "failed: ") + output;
    }

    private static void program(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void serve(String version) throws IOException {
        Path root = folder.resolve("package-" + version);
        if (Files.notExists(root)) {
            program(
                    root.resolve("bin/ziti-pekko"),
                    version.endsWith("broken") ? "exit 1" : "echo client " + version + ": \"$@\"");
            Path lib = Files.createDirectories(root.resolve("lib"));
            Files.setLastModifiedTime(Files.writeString(lib.resolve("client.jar"), "a jar"), BUILT);
            Files.writeString(lib.resolve("controller.jar"), "another");
            Files.createSymbolicLink(lib.resolve("link"), Path.of("client.jar"));
            Files.write(root.resolve(OwnClient.LIST), List.of("bin/ziti-pekko", "lib/client.jar", "lib/link"));
        }
        serve(new ClientArchives(
                Optional.of(folder.resolve("downloads")),
                Optional.of(new OwnClient(root, version, "linux-x64", folder.resolve("client.tar.gz"))),
                ForkJoinPool.commonPool()));
    }

    private void serve(ClientArchives archives) {
        ApiContext context = new ApiContext(
                kit.system(),
                TestApiSettings.at("localhost:1280"),
                InMemoryModel.create(),
                _ -> CompletableFuture.completedFuture(new CallerResolver.Nobody()),
                new EventBus(),
                () -> now);
        DownloadRoutes routes = new DownloadRoutes(
                "0.5.0",
                "unknown",
                archives,
                () -> new InstallLines("localhost:1280", List.of(key), Optional.empty()),
                () -> now);
        listeners.add(TestListener.bind(
                kit.system(),
                ApiServer.handler(context, documents.watch(routes.routes(Set.of("edge-client", "edge-management"))))));
    }

    private String text(String path) {
        return new String(get(path).body(), StandardCharsets.UTF_8);
    }

    private HttpResponse<byte[]> get(String path) {
        return send("GET", path);
    }

    private HttpResponse<byte[]> send(String method, String path) {
        URI uri = URI.create(listeners.get(listeners.size() - 1).url(path));
        return CLIENT.sendAsync(
                        HttpRequest.newBuilder(uri)
                                .method(method, HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.ofByteArray())
                .join();
    }
}
