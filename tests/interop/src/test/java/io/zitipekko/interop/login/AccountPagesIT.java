package io.zitipekko.interop.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.provider.TotpApp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The account pages, the portal of somebody with an account, and the previews of the forms about people. */
@Tag("full")
final class AccountPagesIT extends AdministratorsBrowser {
    private static final String FIRST = "seven unrelated words make it strong";
    private static final String SECOND = "quite another phrase of words";

    private TotpApp app = new TotpApp("");
    private long step;

    private JsonNode call(String method, String path, String body) {
        try {
            return api.call(method, path, (ObjectNode) JSON.readTree(body.replace('\'', '"')))
                    .path("data");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String link(String name) {
        return call("POST", "people/account", "{'name':'" + name + "'}")
                .path("link")
                .asText();
    }

    /** Each code works once. The server also takes that of the period before and of the next one. */
    private String nextCode() {
        step = Math.max(step + 1, Instant.now().getEpochSecond() / 30);
        await().atMost(Duration.ofSeconds(40))
                .until(() -> step - 1 <= Instant.now().getEpochSecond() / 30);
        return app.code(Instant.ofEpochSecond(step * 30));
    }

    /** The second click comes before the first one's answer. */
    private void clickTwice() {
        browser.run("const go = document.querySelector('form button'); go.click(); setTimeout(() => go.click(), 20)");
    }

    private void fillSetUp(String link) {
        browser.open(link);
        app = new TotpApp(browser.value("[name=secret]"));
        step = 0;
        browser.fill("[name=new]", FIRST);
        browser.fill("[name=repeated]", FIRST);
    }

    private void setUp(String link) {
        fillSetUp(link);
        browser.fill("[name=firstCode]", nextCode() + Browser.ENTER);
        browser.awaitText("Your account is ready");
    }

    private void openPortal(String text) {
        browser.open(network.home().apiUrl() + "/portal/");
        browser.sees("Log in with team");
        press("Log in with team", text);
    }

    @Test
    @Order(1)
    void theFormForAnAccountPreviewsWhatTheServerWouldDo() {
        call(
                "POST",
                "people/invite",
                "{'name':'bob','localGroups':['eng'],'expiresAt':'"
                        + Instant.now().plusSeconds(600) + "'}");
        call(
                "POST",
                "people/invite",
                "{'name':'sam','localGroups':['sales'],'expiresAt':'"
                        + Instant.now().plusSeconds(600) + "'}");
        call("POST", "identities", "{'name':'gateway','type':'Default','isAdmin':false}");
        call("POST", "network/apply", "{'file':{'expose':{'db':{'on':'gateway','to':'5432','allow':'group:eng'}}}}");
        open("account?name=bob", "Give a person an account");
        press("Preview", "has no built-in provider");

        // The default administrator's password ends with the provider, but not their session.
        call("POST", "sso-providers", "{'name':'team','preset':'built-in','allowsApps':true}");
        call("POST", "people/account", "{'name':'tom','administrator':true}");
        call("PUT", "company", "{'name':'Example Ltd'}");
        open("provider?name=team", "People with an account");
        assertThat(browser.sees()).doesNotContain("SCIM");
        open("account?name=bob", "Give a person an account");
        press("Preview", "They get a link");
        press("Save", "Give them this link");
        browser.run("location.reload()");
        checks("You have made this change already");

        press("Make another change", "Preview");
        browser.tabTo("Groups", "sales" + Browser.ENTER);
        press("Preview", "eng → sales", "bob may no longer reach db");
        assertThat(browser.sees()).doesNotContain("They get a link");

        browser.tabTo("Groups", "team:admins" + Browser.ENTER);
        press("Preview", "would make 'bob' an administrator");
        browser.click("[name=administrator]");
        press("Preview", "'bob' becomes an administrator");
        assertThat(api.get("people/" + api.resolve("people", "bob"))
                        .path("localGroups")
                        .toString())
                .isEqualTo("[\"eng\"]");
    }

    @Test
    @Order(2)
    void aRowsButtonActsOnItsOwnGrant() {
        String grant = "{'personId':'%s','serviceId':'%s','reason':'%s','durationSeconds':%s}";
        String bob = api.resolve("people", "bob");
        String db = api.resolve("services", "db");
        JsonNode longer = call("POST", "grants", grant.formatted(bob, db, "the long one", 86_400));
        call("POST", "grants", grant.formatted(bob, db, "the short one", 600));
        String ofShortOne = "[...document.querySelectorAll('tr')].find(row => row.innerText.includes('the short one'))";

        open("grants", "the short one");
        browser.run(ofShortOne + ".querySelector('a[href*=extend]').click()");
        browser.fill("[name=duration]", "90d" + Browser.ENTER);
        assertThat(browser.sees("90 days")).doesNotContain("will expire at");
        browser.fill("[name=duration]", "1h" + Browser.ENTER);
        browser.sees("will expire at");
        press("Extend", "This grant lets");

        open("grants", "the short one");
        browser.run(ofShortOne + ".querySelector('a[href*=\"/end\"]').click()");
        checks("which stays");
        press("End", "The grant has ended");

        assertThat(api.get("grants"))
                .singleElement()
                .satisfies(left -> assertThat(left.path("expiresAt")).isEqualTo(longer.path("expiresAt")));
    }

    @Test
    @Order(3)
    void formsRefuseWhatCannotWork() {
        String kiosk = call("POST", "identities", "{'name':'kiosk','type':'Default','isAdmin':false}")
                .path("id")
                .asText();
        call("POST", "identities/" + kiosk + "/revoke", "{}");
        open("invite-machine?name=kiosk", "Roles");
        press("Preview", "This machine is revoked");

        open("add-webhook", "Events");
        browser.fill("[name=name]", "local");
        browser.fill("[name=url]", "https://localhost:8443/" + Browser.ENTER);
        assertThat(errorAtFocus("is private")).startsWith("url: ");
    }

    @Test
    @Order(4)
    void aRevocationEndsAPendingRequestAndItsRepeatIsRecorded() {
        call("POST", "network/apply", "{'file':{'expose':{'vault':{'on':'gateway','to':'8200','requesters':'#all'}}}}");
        browser.inNewTab(() -> {
            setUp(link("carl"));
            openPortal("vault");
            browser.run("location.hash = '#/ask?id=" + api.resolve("services", "vault") + "'");
            browser.fill("[name=reason]", "an audit" + Browser.ENTER);
            await().until(() -> api.get("access-requests").toString().contains("pending"));
        });

        call("POST", "people/revoke", "{'who':'person:carl'}");
        call("POST", "people/revoke", "{'who':'person:carl'}");

        assertThat(api.get("access-requests").toString()).doesNotContain("pending");
        open("activity", "revoked carl");
        await().untilAsserted(() -> assertThat(browser.sees()).containsSubsequence("revoked carl", "revoked carl"));
    }

    @Test
    @Order(5)
    void aDoubleClickAndAReloadKeepASuccessAndAWrongCodeKeepsThePasswords() {
        browser.inNewTab(() -> {
            browser.prefer("dark");
            fillSetUp(link("dana"));
            assertThat(browser.awaitText("Example Ltd"))
                    .contains("An authenticator app on your phone", "Back to the portal");
            assertThat(browser.run("return getComputedStyle(document.body).backgroundColor")
                            .asText())
                    .isEqualTo("rgb(17, 22, 28)");
            assertThat(browser.accessibilityViolations()).isEmpty();
            browser.fill("[name=firstCode]", "000000" + Browser.ENTER);
            browser.awaitText("The code of the new app is wrong");
            assertThat(browser.value("[name=new]")).isEqualTo(FIRST);

            browser.fill("[name=firstCode]", nextCode());
            clickTwice();
            browser.awaitText("Your account is ready");
            browser.run("location.reload()");
            browser.awaitText("It is saved");

            openPortal("dana");
            assertThat(browser.run("return performance.getEntriesByType('navigation')[0].name")
                            .asText())
                    .contains("/portal/?");
            press("Account", "Change the password");
            browser.click("a[href='/accounts/password']");
            browser.fill("[name=password]", FIRST);
            browser.fill("[name=new]", SECOND);
            browser.fill("[name=repeated]", SECOND);
            browser.fill("[name=code]", nextCode());
            clickTwice();
            browser.awaitText("Your password is changed");
        });
    }

    @Test
    @Order(6)
    void anInvitationOutlastsAReloadAndARemovalAsksFirst() {
        browser.inNewTab(() -> {
            setUp(link("erin"));
            openPortal("erin");
            open("add?system=android", "Create an invitation");
            press("Create an invitation", "Save the file");
            browser.run("location.reload()");
            browser.sees("Save the file");

            open("devices", "Invited");
            browser.click("td a[href*='#/device?']");
            browser.sees("Lost, or no longer in use?");
            press("Remove", "Remove as lost or stolen Remove: I still have it Cancel", "change your password");
            press("Cancel", "Lost, or no longer in use?");
            press("Remove", "Cancel");
            press("Remove: I still have it", "The device is removed");
        });
    }

    @Test
    @Order(7)
    void aSetUpEndsThePreviousPersonsPortalAndDashboard() {
        String first = call("POST", "people/account", "{'name':'fay','administrator':true}")
                .path("link")
                .asText();
        String second = link("gus");
        browser.click("#logout");
        browser.sees("You are logged out");
        setUp(first);
        openPortal("fay");
        browser.open(network.home().apiUrl() + "/dashboard/");
        browser.sees("Log in with team");
        press("Log in with team", "Log in to administer the network");
        browser.fill("[name=username]", "fay");
        browser.fill("[name=password]", FIRST);
        browser.fill("[name=code]", nextCode());
        clickTwice();
        browser.sees("Routers online");
        browser.run("history.back()");
        await().until(() -> !browser.address().endsWith("/dashboard/"));
        assertThat(browser.sees()).doesNotContain("did not start in this browser");

        setUp(second);

        browser.open(network.home().apiUrl() + "/portal/");
        assertThat(browser.sees("Log in with team")).doesNotContain("fay");
        browser.open(network.home().apiUrl() + "/dashboard/");
        browser.sees("Somebody else has used this browser");
        await().untilAsserted(
                        () -> assertThat(api.get("api-sessions").toString()).doesNotContain("fay-admin"));
    }

    /** A session that has ended answers 401. */
    @Override
    @AfterEach
    void theConsoleHasNoErrorOrViolation() {
        assertThat(browser.console()).allMatch(line -> line.matches(".* status of 40[0149] .*"));
    }
}
