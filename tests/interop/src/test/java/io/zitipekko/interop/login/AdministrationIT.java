package io.zitipekko.interop.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.overlay.Commands;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.sdk.host.BindOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An administrator does the daily work of a new network, by keyboard. */
@Tag("full")
final class AdministrationIT extends AdministratorsBrowser {
    private static final String REASON = "=1+1 " + DashboardIT.HOSTILE;

    private static final String DOWN = "\uE015";

    private ZitiContext bob;

    private ZitiContext join(String name) throws IOException {
        String token = browser.run("return document.querySelector('.token').innerText")
                .asText()
                .replace("ziti-pekko up ", "");
        Path file = folder.path().resolve(name + ".json");
        Enrollment.withOneTimeToken(token).write(file);
        return ZitiContext.connect(system, file, ZitiOptions.DEFAULTS)
                .toCompletableFuture()
                .join();
    }

    /** @return the end of a connection that has carried data */
    private CompletableFuture<Done> dial() {
        return await().atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .until(
                        () -> {
                            CompletableFuture<ByteString> echo = new CompletableFuture<>();
                            CompletableFuture<Done> end = Source.single(ByteString.fromString("hello"))
                                    .concat(Source.never())
                                    .via(bob.outgoingConnection("db"))
                                    .runForeach(echo::complete, system)
                                    .toCompletableFuture();
                            CompletableFuture.anyOf(echo, end).get(20, TimeUnit.SECONDS);
                            return end;
                        },
                        end -> !end.isDone());
    }

    private String step() {
        return browser.run("return document.querySelector('[aria-current=step]').innerText")
                .asText();
    }

    private void byOther(String options) throws IOException {
        api.call("POST", "network/apply", (ObjectNode) JSON.readTree(options.replace('\'', '"')));
    }

    @Test
    @Order(1)
    void theNextStepsLeadToAWorkingService() throws IOException {
        checks("Get to your first connection", "Root CA's key is on this server");
        press("Skip");
        await().until(() -> step().startsWith("2"));
        press("Invite a machine", "Roles");
        browser.tabTo("Name", "db1" + Browser.ENTER);
        checks("The policies give everybody the same services as before", "ziti-pekko invite db1");
        press("Invite", "The token works once");
        checks("On macOS, this line installs", "--pinnedpubkey sha256//", "echo false)\" ziti-pekko up eyJ");
        ZitiContext host = join("db1");
        // Like a tunneler, it asks for its services, which is how a controller knows of it before it has a router.
        host.serviceChanges(List.of()).runWith(Sink.ignore(), system);

        press("Overview", "db1 is online.");
        assertThat(step()).contains("First service");
        press("Expose a service", "Target");
        browser.tabTo("Name", "db");
        browser.tabTo("Hosts", "db2");
        browser.tabTo("Target", "5432" + Browser.ENTER);
        assertThat(errorAtFocus("Did you mean"))
                .isEqualTo("on: No machine, person or group is named 'db2'. Did you mean 'db1'?");
        browser.fill("[name=on]", "b1");
        checks("db1 Machine, o");
        browser.press("[name=on]", Browser.ENTER);
        await().until(() ->
                browser.run("return document.querySelector('.chip') !== null").asBoolean());
        browser.tabTo("Who may ask for it", "group:support, group:ops");
        press(
                "Preview",
                "Who may ask for it: group:support, group:ops",
                "db1 may host db",
                "ziti-pekko expose db --to 5432 --on db1 --requesters group:support,group:ops",
                "Approvers is empty");
        assertThat(browser.run("return document.querySelector('.primary').getBoundingClientRect().bottom < innerHeight")
                        .asBoolean())
                .as("the whole preview is in view")
                .isTrue();
        press("Expose", "Clients reach it at db.ziti, port 5432");
        host.bind("db", BindOptions.DEFAULTS.withKeepsTrying(true))
                .to(Sink.foreach(client -> client.flow().join(Flow.create()).run(system)))
                .run(system);

        press("Overview", "db is hosted.");
        press("Invite a person", "Groups");
        browser.tabTo("Name", "bob");
        browser.fill("[name=group]", "sales");
        browser.tabTo("Preview", Browser.ENTER);
        assertThat(errorAtFocus("does not exist yet")).startsWith("group: 'sales'");
        browser.click("[name=group]");
        browser.sees("sales New group");
        browser.fill("[name=group]", "supp");
        browser.sees("support Group, 0 people");
        browser.click("[role=option]");
        browser.fill("[name=device]", "laptop");
        press("Preview", "ziti-pekko invite laptop --person bob --group support");
        press("Invite", "The token works once");
        checks();
        bob = join("bob");
        open("groups", "support 1");
        checks();
        press("support", "bob");
    }

    @Test
    @Order(2)
    void aGrantIsMadeExtendedAndEndedWithItsUseInView() {
        open("person?name=bob", "Grant access");
        press("Grant access", "Reason");
        browser.fill("[name=who]", "support");
        browser.tabTo("Service", "bd");
        browser.tabTo("Reason", REASON + Browser.ENTER);
        assertThat(errorAtFocus("is a group")).startsWith("who: 'support' is a group");
        browser.fill("[name=who]", "bob" + Browser.ENTER);
        assertThat(errorAtFocus("Did you mean")).startsWith("service: ").endsWith("'db'?");
        browser.fill("[name=service]", "db" + Browser.ENTER);
        checks(
                "bob may reach db",
                "ziti-pekko grant person:bob db --for 2h --reason '=1+1 <img src=x onerror=alert(1)> \"'\\''&amp;");
        assertThat(api.get("grants")).isEmpty();
        press("Grant", "This grant lets bob reach db until");
        CompletableFuture<Done> connection = dial();
        open("", "The first connection was made", "bob has connected.");
        press("Hide");
        await().until(() -> !browser.sees().contains("The first connection was made"));

        open("grants", DashboardIT.SHOWN);
        checks();
        assertThat(browser.run("return document.querySelector('td .actions').getBoundingClientRect().right")
                        .asInt())
                .as("the buttons are in view")
                .isLessThanOrEqualTo(360);
        press("Extend: bob, db", "Extend a grant", "Preview");
        press("Preview", "ziti-pekko grant person:bob db --extend 2h");
        JsonNode grant = api.get("grants").path(0);
        api.create(
                "grants/" + grant.path("id").asText() + "/extend",
                JSON.createObjectNode().put("durationSeconds", 60));
        press("Extend", "Check the new preview", "Before: The grant of", "Now: The grant of");
        press("Extend", "This grant lets bob reach db until");
        assertThat(Instant.parse(api.get("grants").at("/0/expiresAt").asText()))
                .isEqualTo(Instant.parse(grant.path("expiresAt").asText()).plusSeconds(7260));

        press("All requests and grants", "Granted by");
        press(
                "End: bob, db",
                "bob may no longer reach db (used it ",
                "last just now)",
                "1 from bob on laptop to db",
                "ziti-pekko grant person:bob db --end");
        assertThat(connection).isNotDone();
        press("End", "The grant has ended");
        await().until(connection::isDone);
    }

    @Test
    @Order(3)
    void aRequestIsDeniedAndTheNextOneApproved() {
        for (String verb : List.of("Deny", "Approve")) {
            bob.post(
                            "access-requests",
                            JSON.createObjectNode()
                                    .put("service", "db")
                                    .put("durationSeconds", 3600)
                                    .put("reason", "for " + verb))
                    .toCompletableFuture()
                    .join();
            open("", "1 waiting", "Pending requests", "for " + verb);
            press(
                    verb + ": bob, db",
                    "Comment",
                    "bob asks for db for 1h: for " + verb,
                    verb.equals("Deny") ? "the same services as before" : "bob may reach db");
            api.call(
                    "POST",
                    "people/invite",
                    JSON.createObjectNode()
                            .put("name", "bob")
                            .put("host", "meanwhile")
                            .put("expiresAt", Instant.now().plusSeconds(600).toString()));
            press(verb, "The request is " + (verb.equals("Deny") ? "denied" : "approved"));
            api.delete(
                    "identities",
                    api.list("identities", "name contains \"meanwhile\"")
                            .at("/data/0/id")
                            .asText());
        }
        assertThat(api.get("grants").findValuesAsText("grantedBy")).containsExactly("Default Admin");

        open("revoke?who=person:bob", "bob loses the grant for db");
        open("edit-groups?name=bob", "All their devices", "support");
        press("Remove support");
        press("Preview", "bob loses the grant for db");
    }

    @Test
    @Order(4)
    void aFormRefusesAServiceThatHasChangedAndWarnsOfItsFile() throws IOException {
        byOther("{'file': {'name': 'office', 'expose': {'wiki': {'on': 'db1', 'to': 80, 'allow': 'group:support'}}}}");
        open("invite-person?name=bob", "Groups");
        press("Preview", "'bob' exists", "bob on new-device may reach db, wiki");
        press("Invite", "The token works once");
        open("expose?service=wiki", "Target");
        press("Remove group:support");
        browser.fill("[name=allow]", "db1");
        press(
                "Preview",
                "comes from the network file 'office'",
                "bob may no longer reach wiki (not used in ",
                "db1 may reach wiki",
                "ziti-pekko expose wiki --allow db1");
        byOther("{'merge': true, 'file': {'expose': {'wiki': {'to': 81}}}}");
        press("Apply", "Check the new preview", "Now: Somebody else has changed Target: 127.0.0.1:80 → 127.0.0.1:81");
        assertThat(api.get("network/exposed?service=wiki").at("/options/allow").asText())
                .isEqualTo("group:support");

        open("service?name=wiki", "Who may reach it");
        press("Change", "Target");
        press("Remove group:support");
        browser.fill("[name=allow]", "db1");
        press("Preview", "Who may reach it: group:support → db1", "db1 may reach wiki");
        api.call("POST", "people/invite", (ObjectNode)
                JSON.readTree("{\"name\": \"dave\", \"localGroups\": [\"support\"], \"expiresAt\": \""
                        + Instant.now().plusSeconds(600) + "\"}"));
        press("Apply", "Before: bob may no longer reach wiki", "Now: bob, dave may no longer reach wiki");
        checks();
        press("Apply", "port 81");
        open("activity?service=wiki", "Default Admin exposed wiki on db1 to group support");
        assertThat(browser.sees("let db1 reach wiki and stopped letting group support reach wiki", "from 80 to 81"))
                .doesNotContain("config");
        press("Details", "As recorded", "updated service policy 'wiki.dial'");
        open("unexpose?service=wiki", "db1 may no longer reach wiki", "ziti-pekko unexpose wiki");
        press("Remove", "It is deleted");
        assertThat(api.find("services", "wiki")).isEmpty();
    }

    @Test
    @Order(5)
    void theHistoryIsFilteredAndSavedWithoutAFormula() throws IOException {
        open("activity", "bob on laptop connected to db", "Default Admin invited db1");
        assertThat(browser.sees("exposed db on db1")).doesNotContain("logged in with", "new certificate");
        browser.click("[name=routine]");
        browser.sees("logged in with a password");
        browser.click("[name=routine]");
        browser.press("[aria-label=Connections]", Browser.ENTER);
        await().until(() -> !browser.sees("connected to db").contains("exposed"));
        open("activity?kind=grant", "Default Admin granted bob access to db until");
        browser.fill("[name=person]", "bob");
        assertThat(browser.sees("Filter")).doesNotContain("Save as CSV");
        press("Filter", "Save as CSV", "“=1+1 <img");
        checks();
        press("Save as CSV", "Saved ");

        Path file = folder.path().resolve("history.csv");
        await().until(() -> Files.exists(file));
        assertThat(Files.readString(file))
                .startsWith("TIME,KIND,RESULT,COUNT,PERSON,")
                .contains(",grant,ok,1,bob,", "(=1+1 <img src=x onerror=alert(1)> \"\"'")
                .doesNotContain(",connection,");
        Commands commands = new Commands(folder.path().resolve("logins"));
        String authorities = network.home().authorities().toString();
        commands.run("login", network.home().apiAddress(), "-u", "admin", "-p", PASSWORD, "--ca", authorities);
        assertThat(Files.readString(file))
                .isEqualTo(commands.run("history", "--csv", "--person", "bob", "--kind", "grant"));
        assertThat(browser.run(
                                "return import('/dashboard/files/csv.js').then(({line}) => line({allowedBy: [], at: '@a', kind: '007', result: ' =b'}))")
                        .asText())
                .startsWith("'@a,'007,' =b,");

        open("activity?since=2026-12-24T10:00&until=2026-12-23T10:00", "Nothing matches");
        assertThat(browser.run("return document.querySelector('[name=until]').validationMessage")
                        .asText())
                .startsWith("Since is not before Until");
    }

    @Test
    @Order(6)
    void aRevocationHasItsReceiptAndCanBeUndone() throws IOException {
        CompletableFuture<Done> connection = dial();
        open("explain?identity=person:bob&service=db", "OK bob on laptop", "is not enrolled");
        assertThat(browser.sees()).contains(" dial 'db'").doesNotContainPattern("disabled by|\\dT\\d\\d:");
        checks();
        open("person?name=bob", "Revoke");
        checks("May reach", "bob on laptop is connected to db");
        press("Revoke", "bob may no longer reach db (used it", "1 from bob on ", "ziti-pekko revoke person:bob");
        String twin = api.create(
                        "identities",
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("name", "bobs-phone")
                                .put("type", "Default")
                                .put("isAdmin", false))
                .path("id")
                .asText();
        press("Revoke", "The revocation is in force", "Routers: 1 of 1 confirmed", "with db: closed");
        checks("Not revoked", "bobs-phone may be the same person as bob");
        api.delete("identities", twin);
        await().until(connection::isDone);

        open("revoke?who=name:db1", "Then no machine may host db");
        open("revoke?who=name:Default Admin", "The default administrator cannot be disabled");
        byOther("{'file': {'expose': {'nas': {'on': 'db1', 'to': 445, 'allow': 'group:support'}}}}");
        open("service?name=nas", "Need not prove who they are: ");
        open("explain?identity=person:bob&service=db", "is revoked", "Undo the revocation");
        open("person?name=bob", "Undo the revocation", "Not while revoked");
        press("Undo the revocation", "ziti-pekko revoke person:bob --undo");
        press("Undo the revocation", "It is undone");
        assertThat(api.get("named-people?name=bob").at("/0/state").asText()).isEqualTo("active");
    }

    @Test
    @Order(7)
    void aServiceGoesFromATargetToAnApplicationAndBack() throws IOException {
        byOther("{'file': {'identities': {'pod': {}}, 'expose': {'shop': {'on': 'pod', 'to': 80}}}}");
        open("expose?service=shop", "Target");
        browser.click("[value=app]");
        press("Preview", "expose shop --to ''", "tunnelers stop hosting");
        press("Apply", "an application must host it");

        open("service?name=shop", "None: an application hosts it");
        open("expose?service=shop", "Who may reach it");
        browser.click("[value=port]");
        browser.fill("[name=to]", "80");
        press("Preview", "expose shop --to 80");
        byOther("{'unexpose': ['shop']}");
    }

    @Test
    @Order(7)
    void aServiceChangesItsKindAndKeepsWhatTheFormDoesNotShow() throws IOException {
        byOther("{'file': {'identities': {'box': {'roleAttributes': '<img src=x>'}}, 'expose': {'shell':"
                + " {'on': 'box', 'to': 2222, 'port': 22, 'roleAttributes': 'kept', 'verified': true}}}}");
        open("expose?service=shell", "Target");
        browser.click("[value=ssh]");
        browser.fill("[name=ssh]", "deploy");
        press("Preview", "expose shell --to '' --ssh deploy --port ''");
        press("Apply", "People log in with ssh deploy@");

        open("services", "shell");
        open("expose?service=shell", "Unix user");
        browser.fill("[name=allow]", "img");
        browser.sees("<img src=x> Role, 1 machine");
        for (String scheme : List.of("dark", "light")) {
            browser.prefer(scheme);
            checks();
        }
        browser.press("[name=allow]", DOWN + Browser.ENTER);
        press("More options", "Verified connections");
        browser.tabTo("Verified connections", "N");
        press("Preview", "Always required → Not required", "--verified false");
        press("Apply", "People log in with");
        assertThat(api.get("network/exposed?service=shell")
                        .path("options")
                        .toString()
                        .replace('"', '\''))
                .isEqualTo(
                        "{'on':'box','ssh':'deploy','allow':'#<img src=x>','roleAttributes':'kept','verified':false}");

        open("services", "shell");
        open("expose?service=shell", "Unix user");
        browser.click("[value=port]");
        browser.fill("[name=to]", "http://box.lan" + Browser.ENTER);
        assertThat(errorAtFocus("is a URL")).endsWith("choose “Web app”, or write box.lan:80.");
        browser.click("[value=web]");
        press("Preview", "--ssh '' --web");

        open("explain", "Explain", "Who Service");
        assertThat(browser.sees()).doesNotContain("is required", "Check again");
        open("explain?identity=bax&service=shell");
        assertThat(errorAtFocus("Did you mean"))
                .startsWith("identity: No machine")
                .contains("'box'");
        open("invite-machine?name=box", "Allow SSH as");
        browser.fill("[name=ssh]", "deploy, root" + Browser.ENTER);
        browser.sees("will allow SSH");
        press("Invite", "sudo ziti-pekko up eyJ", " --service --allow-ssh deploy,root");
        open("unexpose?service=shell", "ziti-pekko unexpose shell");
        checks();
        browser.click("button.danger");
        browser.sees("It is deleted");
    }

    @Test
    @Order(7)
    void groupsAndRolesAreChangedWithTheirPreview() throws IOException {
        byOther("{'file': {'name': 'lab', 'identities': {'pi': {'roleAttributes': 'old'}},"
                + " 'expose': {'logs': {'on': '#loggers', 'to': 514, 'allow': 'group:audit'}}}}");
        String person = api.get("named-people?name=bob").at("/0/id").asText();
        api.create(
                "grants",
                JSON.createObjectNode()
                        .put("personId", person)
                        .put("serviceId", api.find("services", "logs").orElseThrow())
                        .put("durationSeconds", 600)
                        .put("reason", "must not hide the gain"));
        open("person?name=bob", "Change groups");
        press("Change groups", "All their devices", "support");
        press("Preview", "You have changed nothing");
        press("Remove support");
        browser.fill("[name=localGroups]", "group:audit");
        press(
                "Preview",
                "Groups: support → audit",
                "bob may no longer reach nas",
                "bob may reach logs",
                "'bob' may no longer ask for db",
                "may reach logs unverified",
                "ziti-pekko update person bob --group audit");
        checks("bob keeps a grant for logs");
        api.patch("people", person, (ObjectNode) JSON.readTree("{\"localGroups\": [\"support\", \"late\"]}"));
        press("Apply", "Check the new preview", "Now: Groups: late, support → audit, late");
        press("Apply", "It is saved");
        assertThat(api.get("people/" + person).path("groups").toString()).isEqualTo("[\"audit\",\"late\"]");

        open("machine?name=pi", "Change roles");
        press("Change roles", "in place of each machine", "old");
        browser.fill("[name=roleAttributes]", "#group:audit");
        press("Preview");
        assertThat(errorAtFocus("reserved")).startsWith("roleAttributes: 'group:audit'");
        press("Remove group:audit");
        browser.fill("[name=roleAttributes]", "#loggers");
        press(
                "Preview",
                "'pi' comes from the network file 'lab'",
                "pi may host logs",
                "ziti-pekko update identity pi --role-attributes old,loggers");
        press("Apply", "It is saved");
        assertThat(api.list("identities", "name=\"pi\"").at("/data/0/roleAttributes"))
                .map(JsonNode::asText)
                .containsExactlyInAnyOrder("old", "loggers");

        open("expose?service=logs", "Target");
        browser.fill("[name=to]", "515" + Browser.ENTER);
        browser.sees("set “Port”, under “More options”, to 514");
        browser.click("summary");
        browser.fill("[name=port]", "514" + Browser.ENTER);
        browser.sees("--port 514");
        press("Apply", "logs.ziti, port 514");
    }

    @Test
    @Order(7)
    void aRequestOfAnotherSiteCarriesNoLogin() {
        assertThat(browser.run(
                                "return fetch('/edge/management/v1/people/revoke', {method: 'POST', credentials: 'include', body: '{\"who\": \"bob\"}'}).then(answer => answer.status + document.cookie)")
                        .asText())
                .isEqualTo("401");
        assertThat(browser.console()).singleElement().asString().contains("status of 401");
        assertThat(browser.run(
                                "return fetch('/dashboard/').then(answer => answer.headers.get('content-security-policy'))")
                        .asText())
                .contains("frame-ancestors 'none'");
    }

    @Test
    @Order(8)
    void aReadOnlyAdministratorChangesNothingButTheirPassword() throws IOException {
        String id = api.create(
                        "identities",
                        (ObjectNode)
                                JSON.readTree(
                                        "{\"name\": \"reader\", \"type\": \"Default\", \"isAdmin\": false, \"permissions\": [\"admin_readonly\"]}"))
                .path("id")
                .asText();
        api.create(
                "authenticators",
                JSON.createObjectNode()
                        .put("method", "updb")
                        .put("username", "reader")
                        .put("password", PASSWORD)
                        .put("identityId", id));
        browser.run(DashboardIT.FORGET);
        logIn("reader");

        Map.of(
                        "services",
                        "db.ziti",
                        "service?name=db",
                        "Who may reach it",
                        "person?name=bob",
                        "Joins by",
                        "identity?name=db1",
                        "Last contact",
                        "grants",
                        "Grants",
                        "revoke?who=bob",
                        "may only read",
                        "settings",
                        "From the config file",
                        "network",
                        "Serves this page")
                .forEach((page, text) -> {
                    open(page, text);
                    assertThat(browser.run("return document.querySelectorAll('.action, .primary').length")
                                    .asInt())
                            .as(page)
                            .isZero();
                    checks();
                });

        open("settings", "Change your password");
        press("Change your password", "New password again");
        browser.fill("[name=currentPassword]", "wrong");
        browser.fill("[name=password]", "another-long-secret");
        browser.fill("[name=again]", "another-sercet" + Browser.ENTER);
        assertThat(errorAtFocus("differ")).startsWith("again: ");
        browser.fill("[name=again]", "another-long-secret" + Browser.ENTER);
        assertThat(errorAtFocus("is wrong")).isEqualTo("currentPassword: The current password is wrong.");
        assertThat(browser.console()).singleElement().asString().contains("status of 401");
        browser.fill("[name=currentPassword]", PASSWORD + Browser.ENTER);
        checks("Your password is changed");
        assertThat(api.get("history?kind=login").toString())
                .contains("password")
                .doesNotContain("enrollment");
        assertThat(network.login("reader", "another-long-secret")
                        .get("current-identity")
                        .path("name")
                        .asText())
                .isEqualTo("reader");
    }
}
