package io.zitipekko.interop.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.overlay.Commands;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.transport.address.FreePorts;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The first five minutes of the README, in Chromium. */
@Tag("full")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class SampleCompanyIT {
    @TempDir
    Path folder;

    @Test
    void aVisitorAsksApprovesOpensTheAppEndsTheAccessAndFindsAllThatInTheActivity() {
        int port = FreePorts.neighbors(1);
        String url = "https://company.localhost:" + port;
        // A browser is one person's.
        try (Browser browser = Browser.start("--no-proxy-server");
                Browser alice = Browser.start("--no-proxy-server");
                Commands.Background company = new Commands(folder)
                        .start("quickstart", "--company", "--port-base", "" + port)
                        .awaitOutput("Ctrl-C")) {
            assertThat(company.out()).contains("Open " + url + "/dashboard/", "click 'Log in with example'");
            logIn(browser, url + "/portal/", "bob", "wiki");
            click(browser, "Ask for wiki", "For how long");
            browser.fill("[name=reason]", "the tour" + Browser.ENTER);
            browser.sees("Pending");

            logIn(alice, url + "/dashboard/", "alice", "last month's figures");
            assertThat(alice.sees("Routers online", "2 of 2")).doesNotContain("Security");
            click(alice, "Approve: bob@example.com, wiki", "Approve a request");
            alice.fill("[name=comment]", Browser.ENTER);
            confirm(alice, "Approve");
            browser.open(url + "/portal/");
            browser.sees("Granted by alice@example.com");
            browser.open(browser.run("return document.querySelector('[aria-label=\"Open wiki\"]').href")
                    .asText());
            browser.sees("The live connection has been open");

            alice.run("location.hash = '#/grants'");
            alice.sees("the tour");
            alice.click("a[href^='#/end']");
            confirm(alice, "End");
            alice.run("location.hash = '#/activity'");
            alice.sees(
                    "bob@example.com joined by SSO",
                    "bob@example.com asked for wiki",
                    "alice@example.com approved the request of bob@example.com",
                    "bob@example.com on browser connected to wiki",
                    "alice@example.com ended the access of bob@example.com to wiki",
                    "monitor connected to reports");
            browser.sees("The live connection has closed.");
        }
    }

    @Test
    void theTrialLoginIsNotForOtherMachines() {
        assertThat(new Commands(folder).refusal("quickstart", "--company", "--address", "192.0.2.1"))
                .contains("--address does not work with --company, which takes only --port-base and --once");
    }

    private static void logIn(Browser browser, String page, String account, String then) {
        browser.open(page);
        browser.sees("Log in with example");
        browser.tabTo("Log in with example", Browser.ENTER);
        browser.sees("choose an example account");
        assertThat(browser.address()).startsWith("http://127.0.0.1:");
        browser.click("#" + account);
        browser.sees(then);
    }

    private static void click(Browser browser, String label, String then) {
        browser.click("[aria-label='" + label + "']");
        browser.sees(then);
    }

    private static void confirm(Browser browser, String verb) {
        browser.sees("The same as a command");
        browser.tabTo(verb, Browser.ENTER);
        await().atMost(MiniOverlay.PATIENCE).until(() -> !browser.sees().contains("The same as a command"));
    }
}
