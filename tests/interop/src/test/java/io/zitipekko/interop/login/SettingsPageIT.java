package io.zitipekko.interop.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.actors.model.type.people.DefaultPassword;
import io.zitipekko.bodies.BackupsBody;
import io.zitipekko.provider.FakeProvider;
import io.zitipekko.provider.SelfHosted;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An administrator sets up the company's name, webhooks and login, by keyboard. */
@Tag("full")
@Tag("long")
final class SettingsPageIT extends AdministratorsBrowser {
    @Test
    @Order(1)
    void theSettingsHaveTheCompanyAndItsWebhooks() {
        open("settings", "Default Admin Password", "From the config file");
        press("Change the company’s name", "Such as Example");
        assertThat(browser.sees()).doesNotContain("will show no name");
        browser.fill("[name=name]", "<b>Example</b>" + Browser.ENTER);
        browser.sees("ziti-pekko api PUT company --raw-field 'name=<b>Example</b>'");
        press("Save", "It is saved");
        assertThat(browser.run("return document.querySelector('#company').innerText")
                        .asText())
                .isEqualTo("<b>Example</b>");

        open("settings", "Send a test");
        press("Send a test: chat", "has accepted the test");
        assertThat(received).singleElement().asString().contains("webhook.test");
        press("Send a test: chat", "failed: the receiver responded with status 500");

        press("Add a webhook", "Events");
        browser.fill("[name=name]", "audit");
        browser.click("[value=json]");
        browser.fill("[name=url]", "https://127.0.0.1:" + receiver.getAddress().getPort() + "/hidden" + Browser.ENTER);
        browser.sees("it is private. Only a webhook in the controller’s config file");
        browser.fill("[name=url]", "https://audit.invalid/hidden" + Browser.ENTER);
        checks("--raw-field url=URL");
        press("Add", "whsec_", "It is not shown again");
        open("settings", "audit Signed JSON · Requests and decisions");
        checks();
        assertThat(api.get("webhooks").toString()).doesNotContain("hidden", "invalid", "whsec_");
        press("Remove: audit", "ziti-pekko api DELETE webhooks/audit");
        press("Remove", "It is removed");
        assertThat(api.get("webhooks").findValuesAsText("name")).containsExactly("chat");
    }

    @Test
    @Order(2)
    void aProviderIsAddedTriedChangedAndRemoved() {
        try (FakeProvider provider = new FakeProvider()) {
            provider.logins.redirectUri = network.home().apiUrl() + "/dashboard/";
            provider.logins.clientSecret = "client-secret";
            provider.logins.user = claims -> claims.subject("erin").claim("groups", List.of("admins"));
            open("add-provider", provider.logins.redirectUri, "http://localhost:20314/auth/callback");
            browser.fill("[name=issuer]", provider.issuer() + "/.well-known/openid-configuration");
            browser.fill("[name=clientId]", "ziti");
            browser.fill("[name=clientSecret]", "client-secret");
            browser.fill("[name=joinGroups]", "staff");
            browser.fill("[name=adminGroup]", "admins" + Browser.ENTER);
            checks("--client-secret-file FILE --group staff --admin-group admins");
            press("Add", "It is saved");
            press("Open the provider, and try a login", "Redirect URIs", "Turn on");
            press("Try a login", "may not join", "Groups: admins", "did not show the group staff");
            checks("Turn on");

            provider.logins.user = claims -> claims.subject("erin").claim("groups", List.of("staff", "admins"));
            press("Try a login", "erin may join, and is an administrator");
            assertThat(api.get("named-people?name=erin")).isEmpty();

            press("Turn on", "ziti-pekko sso scim company --new-token");
            press("Turn on", "scim_", "not shown again");
            press("Back to the provider", "Replace the token");
            assertThat(browser.sees()).doesNotContain("scim_");
            press("Turn off", "ziti-pekko sso scim company --off");
            press("Remove the token", "SCIM is off");

            browser.run("localStorage.clear(); " + DashboardIT.FORGET);
            browser.open(provider.logins.redirectUri);
            browser.sees("Log in with company");
            press("Log in with company", "Routers online");
            assertThat(browser.run("return document.querySelector('#user').innerText")
                            .asText())
                    .isEqualTo("erin");
            open("group?name=admins", "with a company login administer this network");
            open("person?name=erin", "Status No device", "Rights Administrator");
            assertThat(browser.sees()).doesNotContain("Never", "Last contact –");
            press("Change groups", "come from the company login, and stay: admins, staff");
            open("revoke?who=person:erin", "'erin' stops being an administrator", "This ends your own login");
            open("settings", "erin Company login or account", "The members of admins");
            assertThat(browser.sees()).doesNotContain("Change your password");
            press("Change the admin group of company", "Client ID");
            browser.fill("[name=joinGroups]", "sales");
            press("Preview", "No longer administrators: erin");
            browser.fill("[name=joinGroups]", "staff");
            browser.fill("[name=adminGroup]", "others" + Browser.ENTER);
            checks(
                    "This ends your own login",
                    "No longer administrators: erin",
                    "No administrator is left who is known to be able to log in",
                    "ziti-pekko sso update company --admin-group others");
            open(
                    "remove-provider?name=company",
                    "1 person is deleted",
                    "This ends your own login",
                    "sso remove company --with-people");

            browser.run(DashboardIT.FORGET);
            resetThePasswords();
            logIn("admin");
            open("edit-provider?name=company", "Client ID");
            browser.fill("[name=adminGroup]", Browser.ENTER);
            browser.sees("No longer administrators: erin");
            press("Apply", "It is saved");
            assertThat(api.get("sso-providers").at("/0/adminGroup").isNull()).isTrue();
            assertThat(api.get("sso-providers").at("/0/hasClientSecret").asBoolean())
                    .isTrue();
            api.patch(
                    "sso-providers",
                    api.get("sso-providers").at("/0/id").asText(),
                    JSON.createObjectNode().put("adminGroup", "bosses"));
            open("edit-groups?name=erin", "All their devices");
            browser.fill("[name=localGroups]", "group:bosses");
            press("Preview", "'erin' becomes an administrator");
            open("remove-provider?name=company", "1 person is deleted");
            press("Remove", "It is removed");
            assertThat(api.get("sso-providers")).isEmpty();
        }
    }

    @Test
    @Order(3)
    void aRuleThatAStrangerCouldSatisfyIsRefusedBeforeItIsApplied() {
        try (FakeProvider provider = new FakeProvider()) {
            provider.product = Optional.of(SelfHosted.GITEA);
            open("add-provider", "http://localhost:20314/auth/callback");
            browser.fill("[name=issuer]", provider.issuer());
            browser.fill("[name=clientId]", "ziti");
            browser.fill("[name=joinGroups]", "staff");
            press("Preview", "use --group ORG:TEAM");
            browser.click("[name=trustClaims]");
            press("Preview", "--trust-claims", "believes this provider");
            press("Add", "It is saved");

            open("edit-provider?name=company", "Client ID");
            browser.click("[name=trustClaims]");
            press("Preview", "use --group ORG:TEAM");
            browser.fill("[name=joinGroups]", "acme:staff");
            press("Preview", "--no-trust-claims");
            press("Apply", "It is saved", "Only the groups of acme count");
            open("remove-provider?name=company", "Nobody has joined");
            press("Remove", "It is removed");
        }
    }

    @Test
    @Order(4)
    void withoutAPublicNameTheRedirectUrisAreThoseOfTheControllers() {
        String advertised = network.home().apiUrl();
        String other = advertised.replace("localhost", "127.0.0.1");
        assertThat(other).isNotEqualTo(advertised);
        logIn(other, "admin");

        open("add-provider", advertised + "/dashboard/", other + "/dashboard/");
    }

    /** With an admin group, the default administrator's password works only after a reset. */
    private void resetThePasswords() {
        Model model = network.controller().context().model();
        List<Change> reset = model.view().all(Authenticators.TYPE).stream()
                .<Change>map(own ->
                        new Change.Put<>(Authenticators.TYPE, DefaultPassword.afterReset(own, Instant.now()), own))
                .toList();
        model.propose(new Proposal(reset, Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    @Test
    @Order(5)
    void theSettingsShowTheBackups() {
        open("settings", "its config file turns them off");

        Instant now = Instant.now();
        network.controller()
                .watchBackups(() -> new BackupsBody(
                        "/mnt/<b>nas</b>",
                        true,
                        Optional.of(now),
                        Optional.of("has no recent backup: the disk is full"),
                        Optional.of(new BackupsBody.Schedule(now, 7, true))));
        checks("Folder /mnt/<b>nas</b>", "Encrypted Yes", "Next", "the disk is full", "on the same disk");
        open("overview", "A config file has a mistake", "colour has no effect");
        checks();

        Model model = network.controller().context().model();
        Change restore =
                Restores.note("ctrl1", now.minusSeconds(3600), List.of("<b>db</b> was deleted"), model.view(), now);
        model.propose(new Proposal(List.of(restore), Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
        checks("This network was restored from a backup, and serves only administrators", "are missing");
        open("confirm-restore", "<b>db</b> was deleted", "Default Admin", "ops confirm-restore");
        checks();
        press("Confirm the restore", "The network serves everybody again");
        assertThat(Restores.awaitConfirmation(model.view())).isFalse();
        open("overview", "The network was restored from a backup", "has confirmed the restore");
    }

    @Test
    @Order(6)
    void aPasswordThatIsRefusedIsNeitherListedNorOffered() {
        browser.run(DashboardIT.FORGET);
        String page = browser.run("return location.origin").asText() + "/dashboard/";
        browser.open(page);
        browser.sees("Username");
        Model model = network.controller().context().model();
        AuthPolicy usual =
                model.view().get(AuthPolicies.TYPE, AuthPolicies.DEFAULT).orElseThrow();
        model.propose(new Proposal(
                        List.of(new Change.Put<>(AuthPolicies.TYPE, usual.withUpdbAllowed(false), usual)),
                        Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();

        // The controller keeps its answer for the login page for two seconds.
        await().ignoreException(ConditionTimeoutException.class).untilAsserted(() -> {
            browser.open(page);
            await().atMost(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertThat(browser.sees()).contains("Passwords are turned off"));
        });
        assertThat(browser.sees()).doesNotContain("Username");
    }
}
