package io.zitipekko.command.edge.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.zitipekko.overlay.Commands;
import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.identity.pem.Pem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our own commands at a controller that responds as OpenZiti's does. */
@Tag("slow")
final class AtOpenZitisControllerIT {
    @TempDir
    Path folder;

    private final List<String> changes = new CopyOnWriteArrayList<>();
    private HttpsServer controller;
    private Commands cli;

    @BeforeEach
    void logIn() throws Exception {
        TestPki pki = new TestPki("test");
        controller = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        controller.setHttpsConfigurator(new HttpsConfigurator(pki.server()));
        controller.createContext("/", this::answer);
        controller.start();
        Files.writeString(
                folder.resolve("ziti-pekko.json"),
                new ObjectMapper()
                        .writeValueAsString(Map.of(
                                "url",
                                "https://localhost:" + controller.getAddress().getPort(),
                                "token",
                                "t",
                                "caPem",
                                Pem.write(pki.root.certificate()))));
        cli = new Commands(folder);
    }

    @AfterEach
    void stop() {
        controller.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        exchange.getRequestBody().readAllBytes();
        String path = exchange.getRequestURI().getPath().replace("/edge/management/v1/", "");
        switch (path) {
            case "identities" ->
                respond(
                        exchange,
                        200,
                        exchange.getRequestURI().getQuery().contains("ann")
                                ? "{'data': [{'id': 'i1', 'name': 'ann'}]}"
                                : "{'data': []}");
            case "authenticators" -> respond(exchange, 400, "{'error': {'code': 'INVALID_FILTER'}}");
            case "identities/i1/enable" -> {
                changes.add(path);
                respond(exchange, 200, "{'data': {}}");
            }
            default ->
                respond(
                        exchange,
                        404,
                        "{'error': {'code': 'NOT_FOUND', 'cause': {'message': 'path /" + path + " was not found'}}}");
        }
    }

    private static void respond(HttpExchange exchange, int status, String json) throws IOException {
        byte[] answer = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, answer.length);
        exchange.getResponseBody().write(answer);
        exchange.close();
    }

    @Test
    void undoingARevocationEnablesAnIdentity() {
        assertThat(cli.run("revoke", "--undo", "ann")).contains("Identity 'ann' is enabled.");
        assertThat(changes).containsExactly("identities/i1/enable");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "revoke --undo --dry-run ann",
                "revoke --undo --without key ann",
                "revoke --logins ann",
                "revoke --logins admin",
                "grant ann db --for 1h --reason test",
                "direct on",
                "trusted-routers",
                "unused",
                "export",
                "pki retire --list"
            })
    void whatItLacksIsRefusedInTheSameWords(String command) {
        assertThat(cli.refusal(command.split(" "))).contains("(expected: a current ziti-pekko controller)");
        assertThat(changes).isEmpty();
    }
}
