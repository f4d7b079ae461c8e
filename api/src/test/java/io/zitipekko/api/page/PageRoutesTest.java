package io.zitipekko.api.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.api.TestApiSettings;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.TestListener;
import io.zitipekko.api.http.caller.CallerResolver;
import io.zitipekko.api.http.server.ApiServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A folder with a web application, as browsers ask for it. */
final class PageRoutesTest {
    private static final String SCRIPT = "console.log('ä');\n".repeat(20_000);

    @TempDir
    static Path folder;

    private static ActorTestKit kit;
    private static TestListener listener;
    private static HttpClient client;

    @BeforeAll
    static void start() throws IOException {
        Path page = Files.createDirectories(folder.resolve("page"));
        Files.createDirectories(page.resolve("assets/pictures"));
        Files.writeString(page.resolve("index.html"), "the application");
        Files.writeString(page.resolve("main.js"), SCRIPT);
        Files.writeString(page.resolve("assets/pictures/a b.svg"), "<svg/>");
        Files.writeString(folder.resolve("secret.txt"), "secret");
        Files.createSymbolicLink(page.resolve("link.txt"), folder.resolve("secret.txt"));

        kit = ActorTestKit.create();
        ApiContext context = new ApiContext(
                kit.system(),
                TestApiSettings.at("localhost:1280"),
                InMemoryModel.create(),
                (CallerResolver) _ -> {
                    throw new IllegalStateException("a page asks nobody for a session");
                },
                new EventBus(),
                InstantSource.system());
        listener = TestListener.bind(
                kit.system(),
                ApiServer.handler(
                        context, PageRoutes.routes("zac", page, "index.html", List.of("assets"), context.handlers())));
        client = HttpClient.newHttpClient();
    }

    @AfterAll
    static void stop() {
        listener.close();
        kit.shutdownTestKit();
    }

    @Test
    void filesHaveTheirTypesAndPathsOfTheApplicationGetItsIndex() {
        assertThat(get("/zac/main.js").body()).isEqualTo(SCRIPT.getBytes(StandardCharsets.UTF_8));
        assertThat(type("/zac/main.js")).isEqualTo("text/javascript; charset=UTF-8");
        assertThat(type("/zac/assets/pictures/a%20b.svg")).isEqualTo("image/svg+xml");
        assertThat(text("/assets/pictures/a%20b.svg"))
                .as("as old builds of the console ask")
                .isEqualTo("<svg/>");

        for (String path : List.of("/zac", "/zac/", "/zac/identities/x1", "/zac/assets", "/zac//login?a=b")) {
            assertThat(text(path)).as(path).isEqualTo("the application");
            assertThat(type(path)).as(path).isEqualTo("text/html; charset=UTF-8");
        }
        assertThat(get("/zacharias").statusCode()).isEqualTo(404);
    }

    @Test
    void nothingOutsideTheFolderIsShown() {
        for (String path : List.of(
                "/zac/../secret.txt",
                "/zac/..%2Fsecret.txt",
                "/zac/%2e%2e%2fsecret.txt",
                "/zac/assets%2F..%2F..%2Fsecret.txt",
                "/assets/..%2F..%2Fsecret.txt",
                "/zac/%2Fetc%2Fpasswd",
                "/zac/a%00b",
                "/zac/link.txt")) {
            assertThat(raw(path)).as(path).doesNotContain("secret\n", "root:").matches("(?s).*(the application|404).*");
        }
    }

    @Test
    void aBrowserGetsAFileCompressedAndOnlyOnce() throws IOException {
        HttpResponse<byte[]> first = get("/zac/main.js", "Accept-Encoding", "gzip, deflate, br");
        assertThat(first.headers().firstValue("content-encoding")).contains("gzip");
        assertThat(first.headers().firstValue("vary")).contains("Accept-Encoding");
        assertThat(new GZIPInputStream(new java.io.ByteArrayInputStream(first.body())).readAllBytes())
                .isEqualTo(SCRIPT.getBytes(StandardCharsets.UTF_8));

        String tag = first.headers().firstValue("etag").orElseThrow();
        HttpResponse<byte[]> again = get("/zac/main.js", "If-None-Match", tag);
        assertThat(again.statusCode()).isEqualTo(304);
        assertThat(again.body()).isEmpty();
        assertThat(get("/zac/index.html", "If-None-Match", tag).statusCode()).isEqualTo(200);
    }

    private static String type(String path) {
        return get(path).headers().firstValue("content-type").orElse("");
    }

    private static String text(String path) {
        return new String(get(path).body(), StandardCharsets.UTF_8);
    }

    private static HttpResponse<byte[]> get(String path, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(listener.url(path)));
        if (headers.length > 0) {
            request.headers(Arrays.copyOf(headers, headers.length));
        }
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray())
                .join();
    }

    /** The answer to a path that an HTTP client would clean before it sends it. */
    private static String raw(String path) {
        try (Socket socket =
                new Socket(listener.address().getAddress(), listener.address().getPort())) {
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .lines()
                    .collect(Collectors.joining("\n", "", "\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
