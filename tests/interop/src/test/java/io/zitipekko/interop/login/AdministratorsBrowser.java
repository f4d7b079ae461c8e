package io.zitipekko.interop.login;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.node.LocalSystem;
import io.zitipekko.overlay.TemporaryFolder;
import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** A new network, and Chromium at a phone's width, in which its administrator has logged in. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
abstract class AdministratorsBrowser {
    static final ObjectMapper JSON = new ObjectMapper();
    static final String PASSWORD = "dashboard-secret";

    Browser browser;
    TemporaryFolder folder;
    LocalNetwork network;
    ManagementClient api;
    ActorSystem<Void> system;
    HttpServer receiver;
    final List<String> received = new CopyOnWriteArrayList<>();

    @BeforeAll
    void start() throws IOException {
        browser = Browser.start();
        folder = TemporaryFolder.create("ziti-pekko-administration-");
        NetworkHome home = new NetworkHome(folder.path().resolve("network"), FreePorts.neighbors(2), 1);
        home.prepare();
        receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        receiver.createContext("/", exchange -> {
            received.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(received.size() == 1 ? 200 : 500, -1);
            exchange.close();
        });
        receiver.start();
        Files.writeString(
                home.controllerFile(), """

                colour: red
                events:
                  chat:
                    subscriptions: [{type: alert}]
                    handler: {type: webhook, format: slack, url: "http://127.0.0.1:%s/hidden", allowedIPs: [127.0.0.1/32]}
                """.formatted(receiver.getAddress().getPort()), StandardOpenOption.APPEND);
        network = new LocalNetwork(home);
        network.startNewController("admin", PASSWORD);
        Path downloads = Files.createDirectories(ControllerConfigReader.readOnce(home.controllerFile())
                .downloads()
                .orElseThrow());
        Files.writeString(downloads.resolve("ziti-pekko-client-0.5.0-macos-arm64.tar.gz"), "a client");
        api = network.login("admin", PASSWORD);
        network.enrollRouter(0);
        network.startRouter(0);
        system = ActorSystem.create(Behaviors.empty(), "administration", LocalSystem.config("ziti-application"));
        browser.emulate(360, "Mozilla/5.0 (Linux; Android 14)");
        browser.downloadTo(folder.path());
        logIn("admin");
    }

    @AfterAll
    void stop() {
        if (browser != null) {
            browser.close();
        }
        if (system != null) {
            system.terminate();
        }
        if (network != null) {
            network.close();
            receiver.stop(0);
            folder.close();
        }
    }

    /** Chromium also logs each answer with an error status. */
    @AfterEach
    void theConsoleHasNoErrorOrViolation() {
        assertThat(browser.console()).allMatch(line -> line.matches(".* status of 40[049] .*"));
    }

    void logIn(String name) {
        logIn(network.home().apiUrl(), name);
    }

    void logIn(String url, String name) {
        browser.open(url + "/dashboard/");
        browser.awaitText("Use an administrator");
        browser.fill("[name=username]", name);
        browser.fill("[name=password]", PASSWORD + Browser.ENTER);
        browser.sees("Routers online");
    }

    void open(String page, String... texts) {
        browser.run("location.hash = '#/" + page + "'");
        browser.sees(texts);
    }

    void checks(String... texts) {
        browser.sees(texts);
        assertThat(browser.accessibilityViolations()).isEmpty();
    }

    void press(String control, String... texts) {
        browser.tabTo(control, Browser.ENTER);
        browser.sees(texts);
    }

    /** The name of the field that has the focus, and the error that describes it. */
    String errorAtFocus(String part) {
        checks(part);
        return browser.run(
                        "const at = document.querySelector(':focus[aria-invalid]'); return at.name + ': '"
                                + " + document.getElementById(at.getAttribute('aria-describedby').split(' ')[0]).innerText.trim()")
                .asText();
    }
}
