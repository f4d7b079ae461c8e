package io.zitipekko.command.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.api.specification.OpenApi;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.overlay.Commands;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.sdk.auth.SessionToken;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.transport.tls.SslContexts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code api} and {@code login token}, at a controller with all its routes. */
@Tag("slow")
class ApiCommandIT {
    private static MiniOverlay overlay;
    private static String url;

    private final Commands cli = overlay.commands();

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        overlay = MiniOverlay.empty(1);
        url = overlay.network().home().apiUrl();
        logIn(overlay.commands());
    }

    @AfterAll
    static void stop() {
        overlay.close();
    }

    private static void logIn(Commands user, String... options) {
        user.run(Stream.concat(
                        Stream.of("login", url, "-u", "admin", "-p", MiniOverlay.PASSWORD, "-y"), Stream.of(options))
                .toArray(String[]::new));
    }

    @Test
    void eachRouteHasADescriptionAndEachDescriptionARoute() throws IOException {
        Set<String> served = new HashSet<>();
        for (String base : List.of("/edge/management/v1", "/edge/client/v1", "/fabric/v1")) {
            Set<String> ids = new HashSet<>();
            json("GET", base + "/openapi.json")
                    .required("paths")
                    .forEachEntry((path, methods) -> methods.forEachEntry((method, operation) -> {
                        assertThat(operation.has("operationId")
                                        && ids.add(operation.get("operationId").asText()))
                                .as(
                                        "%s %s%s has a description with its own id: see design/api-descriptions.md",
                                        method, base, path)
                                .isTrue();
                    }));
            served.addAll(ids);
        }

        for (String file : List.of("shared", "management", "client", "fabric")) {
            try (InputStream in = Objects.requireNonNull(OpenApi.class.getResourceAsStream(file + ".yaml"))) {
                assertThat(new String(in.readAllBytes(), UTF_8).lines().filter(line -> line.contains("operationId: ")))
                        .isNotEmpty()
                        .allMatch(line -> served.contains(line.replaceFirst(".*: ", "")), "has a route");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"password", "legacy", "certificate", "server"})
    void eachKindOfLoginCallsTheApiAndGivesATokenThatWorksWithoutACertificate(String kind) throws IOException {
        Commands user = new Commands(folder);
        String ca = cli.login().caPem();
        Path identity = folder.resolve("own.json");
        boolean byPassword = List.of("password", "legacy").contains(kind);
        if (!byPassword) {
            overlay.client(kind).write(identity);
        }
        switch (kind) {
            case "password" -> logIn(user);
            case "legacy" -> logIn(user, "--no-oidc");
            case "certificate" -> user.run("login", "-f", identity.toString());
            default -> user.call(() -> SavedLogin.lasting(url, identity, ca).offer(true));
        }

        String name = JsonText.parse(user.run("api", "GET", "current-identity"))
                .at("/data/name")
                .asText();
        String token = user.run("login", "token").strip();

        assertThat(name).isEqualTo(byPassword ? "Default Admin" : kind);
        ManagementClient curl = new ManagementClient(
                url, List.of(SessionToken.bearer(token)), SslContexts.anonymousClientOfControllers(ca));
        assertThat(curl.get("current-identity").path("name").asText()).isEqualTo(name);
        assertThat(user.run("login", "token", "--headers"))
                .matches((kind.equals("password") ? "Authorization: Bearer " : "zt-session: ") + "\\S+\\R");
    }

    @Test
    void anEndedSessionGivesNoToken() {
        Commands user = new Commands(folder);
        logIn(user, "--no-oidc");
        user.run("api", "DELETE", "current-api-session");

        Commands.Result result = user.failure("login", "token");

        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("login has expired");
    }

    @Test
    void aBodyComesFromFieldsAFileOrStandardInput() throws IOException {
        String path = "services/"
                + json(
                                "post",
                                "services",
                                "-f",
                                "name=a&b",
                                "-F",
                                "encryptionRequired=true",
                                "-f",
                                "roleAttributes[]=web")
                        .at("/data/id")
                        .asText();
        Path file = Files.writeString(folder.resolve("body.json"), "{\"maxIdleTimeMillis\": 7}");
        cli.run("api", "PATCH", path, "--input", file.toString());
        cli.withInput(new ByteArrayInputStream("{\"tags\": {\"room\": \"Küche\"}}".getBytes(UTF_8)))
                .run("api", "PATCH", path, "--input", "-");

        JsonNode service =
                json("GET", "services", "-f", "filter=name = \"a&b\"").at("/data/0");

        assertThat(service.at("/roleAttributes/0").asText()).isEqualTo("web");
        assertThat(service.path("maxIdleTimeMillis").asInt()).isEqualTo(7);
        assertThat(service.at("/tags/room").asText()).isEqualTo("Küche");
    }

    @Test
    void allPagesOfAListAndOfTheHistoryAreFetched() throws IOException {
        List<String> names = List.of("page1", "page2", "page3");
        names.forEach(name -> cli.run("api", "POST", "config-types", "-f", "name=" + name));

        assertThat(pages("config-types?limit=2&filter=name contains \"page\""))
                .hasSize(2)
                .flatMap(page -> page.path("data").findValuesAsText("name"))
                .containsExactlyInAnyOrderElementsOf(names);
        await().pollInSameThread()
                .untilAsserted(() -> assertThat(pages("history?kind=change&limit=2"))
                        .hasSizeGreaterThan(1)
                        .flatMap(page -> page.at("/data/records").findValuesAsText("detail"))
                        .filteredOn(detail -> detail.toString().contains("page"))
                        .hasSize(names.size()));
        assertThat(cli.refusal("api", "GET", "config-types?filter=true skip 0 limit 1", "--paginate"))
                .contains("the list is incomplete");
    }

    @Test
    void aStoredWebhookIsWatchedButNeverShowsItsUrl() throws IOException {
        assertThat(cli.refusal(webhook("http://hidden.invalid/", "accessRequest")))
                .contains("expected an https URL")
                .doesNotContain("hidden");
        assertThat(cli.refusal(webhook("https://hidden.invalid/", "requests"))).contains("expected some of");

        assertThat(cli.run(webhook("https://hidden.invalid/", "accessRequest"))).contains("whsec_");
        assertThat(cli.refusal(webhook("https://hidden.invalid/", "accessRequest")))
                .contains("another webhook");
        assertThat(cli.run("api", "GET", "webhooks")).contains("audit").doesNotContain("hidden", "whsec_");
        assertThat(json("GET", "diagnosis/status").at("/data/webhooks/total").asInt())
                .isOne();

        cli.run("api", "DELETE", "webhooks/audit");
        assertThat(json("GET", "diagnosis/status").at("/data/webhooks/total").asInt())
                .isZero();
    }

    private static String[] webhook(String url, String event) {
        return new String[] {
            "api",
            "POST",
            "webhooks",
            "-f",
            "name=audit",
            "-f",
            "format=json",
            "-f",
            "url=" + url,
            "-f",
            "events[]=" + event
        };
    }

    @Test
    void theCompanysNameIsOneLineAndCanBeRemoved() throws IOException {
        assertThat(json("PUT", "company", "-f", "name= Zoë & Co ")
                        .at("/data/name")
                        .asText())
                .isEqualTo("Zoë & Co");
        assertThat(cli.refusal("api", "PUT", "company", "-f", "name=two\nlines"))
                .contains("expected one line");
        assertThat(json("PUT", "company", "-f", "name=").at("/data/name").asText())
                .isEmpty();
    }

    @Test
    void aRefusalIsPrintedAndExplainedAndATextIsPrintedAsItIs() throws IOException {
        Commands.Result missing = cli.failure("api", "GET", "services/none");

        assertThat(missing.code()).isEqualTo(1);
        assertThat(JsonText.parse(missing.out()).at("/error/code").asText()).isEqualTo("NOT_FOUND");
        assertThat(missing.err()).contains("GET services/none: HTTP 404");
        assertThat(cli.run("api", "GET", "docs")).startsWith("<!doctype html>");
        assertThat(cli.refusal("api", "GET", "services", "-H", "accept: text/csv"))
                .contains("HTTP 406");
        assertThat(cli.failure("api", "FETCH", "services").code()).isEqualTo(2);
        assertThat(cli.failure("api", "POST", "services", "--paginate").code()).isEqualTo(2);
    }

    @Test
    void aReadOnlyLoginOnlyGets() {
        Commands user = new Commands(folder);
        logIn(user, "--read-only");

        user.run("api", "GET", "services");
        assertThat(user.refusal("api", "POST", "config-types", "-f", "name=never"))
                .contains("read-only");
    }

    @Test
    void noPathLeadsToAnotherHost() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            String host = "localhost:" + other.getLocalPort();
            for (String path : List.of("https://" + host + "/", "//" + host + "/", "/\\" + host, host + "/x")) {
                assertThat(cli.failure("api", "GET", path).code()).as(path).isEqualTo(2);
            }
            for (String path : List.of("@" + host + "/", "/@" + host + "/", "../../../../" + host, "/.//" + host)) {
                assertThat(cli.refusal("api", "GET", path)).as(path).contains("HTTP 404");
            }

            other.setSoTimeout(1);
            assertThatThrownBy(other::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    private JsonNode json(String... arguments) throws IOException {
        return JsonText.parse(
                cli.run(Stream.concat(Stream.of("api"), Stream.of(arguments)).toArray(String[]::new)));
    }

    private List<JsonNode> pages(String path) throws IOException {
        return new ObjectMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(cli.run("api", "GET", path, "--paginate"))
                .readAll(new ArrayList<JsonNode>());
    }
}
