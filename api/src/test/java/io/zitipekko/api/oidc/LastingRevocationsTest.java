package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.api.oidc.SsoNetwork.Provider;
import io.zitipekko.provider.FakeProvider;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import io.zitipekko.transport.pki.KeyPairs;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A revocation holds until it is undone, whatever is deleted meanwhile. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class LastingRevocationsTest {
    private final SsoNetwork net = new SsoNetwork();

    @AfterAll
    void stop() {
        net.close();
    }

    private ObjectNode anyone() {
        return net.settings().put("anyone", true);
    }

    private JsonNode administer(String method, String path, JsonNode body) {
        Answer answer = net.administer(method, path, body);
        assertThat(refusal(answer)).isEmpty();
        return answer.json().path("data");
    }

    private static ObjectNode who(String who) {
        return Json.object().put("who", who);
    }

    private Answer logIn(Provider provider, String subject, String name, String... groups) {
        net.idp.logins.user = claims -> claims.subject(subject)
                .claim("oid", "oid-" + subject)
                .claim("email", name + "@example.com")
                .claim("email_verified", true)
                .claim("groups", List.of(groups));
        return net.openPortal(provider.token(Purpose.PORTAL));
    }

    private Answer logIn(Provider provider, String user) {
        return logIn(provider, user, user);
    }

    /** Returns the person's id. */
    private String revoked(Provider provider, String user) {
        logIn(provider, user);
        String id = provider.person(user).id().value();
        administer("POST", "people/revoke", who(id));
        return id;
    }

    private void remove(Provider provider) {
        administer("DELETE", "sso-providers/" + provider.id + "?withPeople=true", Json.object());
    }

    private List<String> listed(String user) {
        return administer("GET", "revoked-accounts?limit=500", Json.object())
                .valueStream()
                .filter(account -> account.path("subject").asText().equals(user))
                .map(account -> account.path("isDeleted").asText())
                .toList();
    }

    @Test
    void itHoldsWhenTheIssuerComesBackUnderAnotherNameAndPreset() {
        Provider first = net.add(anyone());
        revoked(first, "ann");
        logIn(first, "bob");
        assertThat(listed("ann")).containsExactly("false");

        remove(first);
        Provider again = net.add(anyone().put("issuer", first.issuer).put("preset", "entra"));

        assertThat(refusal(logIn(again, "ann"))).contains("revoked");
        assertThat(refusal(again.join())).contains("revoked");
        assertThat(refusal(logIn(again, "bob"))).isEmpty();
        assertThat(refusal(logIn(net.add(anyone()), "ann", "another-ann"))).isEmpty();
        assertThat(listed("ann")).containsExactly("true");
        assertThat(administer("GET", "sso-providers/" + again.id, Json.object())
                        .path("revokedAccounts")
                        .asInt())
                .isOne();

        administer("POST", "people/restore", who("person:ann@example.com"));

        assertThat(listed("ann")).isEmpty();
        assertThat(refusal(logIn(again, "ann"))).isEmpty();
    }

    @Test
    void anUndoDoesNotGuessBetweenADeletedPersonAndTheHeirOfTheirAddress() {
        Provider company = net.add(anyone());
        String id = revoked(company, "cai");
        administer("DELETE", "people/" + id, Json.object());
        assertThat(refusal(logIn(company, "heir", "cai"))).isEmpty();

        assertThat(refusal(net.administer("POST", "people/restore", who("cai@example.com"))))
                .contains("person:" + id, "person:" + company.person("heir").id());
        assertThat(refusal(logIn(company, "cai"))).contains("revoked");

        administer("POST", "people/restore", who("person:" + id));
        assertThat(refusal(logIn(company, "cai"))).isEmpty();
    }

    @Test
    void undoingAGroupsRevocationReachesItsDeletedMembersOnly() {
        Provider company = net.add(anyone());
        logIn(company, "dora", "dora", "interns");
        String group = "#group:" + company.person("dora").groups().iterator().next();
        administer("POST", "people/revoke", who(group));
        administer("DELETE", "people/" + company.person("dora").id(), Json.object());
        administer("DELETE", "people/" + revoked(company, "emil"), Json.object());

        administer("POST", "people/restore", who(group));

        assertThat(refusal(logIn(company, "dora"))).isEmpty();
        assertThat(refusal(logIn(company, "emil"))).contains("revoked");
    }

    @Test
    void anOrdinarySignerOfTheSameIssuerDoesNotEnrollTheAccount() {
        Provider company = net.add(anyone());
        revoked(company, "fay");
        String token = company.token("any");
        String keys = net.world.model.view().all(SsoProviders.TYPE).stream()
                .filter(provider -> provider.issuer().equals(company.issuer))
                .findFirst()
                .orElseThrow()
                .endpoints()
                .keys();
        remove(company);
        administer(
                "POST",
                "external-jwt-signers",
                Json.object()
                        .put("name", "plain")
                        .put("enabled", true)
                        .put("issuer", company.issuer)
                        .put("audience", FakeProvider.AUDIENCE)
                        .put("jwksEndpoint", keys)
                        .put("enrollToCertEnabled", true));

        assertThat(refusal(net.enroll(token, KeyPairs.p256()))).contains("revoked");
    }

    @Test
    void onlyAnAdministratorRemovesARevokedDevice() {
        Provider company = net.add(anyone());
        Laptop laptop = new Laptop(net, company, "gus");
        administer("POST", "identities/" + laptop.id + "/disable", Json.object().put("durationMinutes", 0));
        company.approve("gus");
        String session = logIn(company, "gus").json().at("/data/token").asText();

        Answer removed = net.nobody.call(
                "DELETE", "/portal/data/devices/" + laptop.id, "", "authorization", "Bearer " + session);

        assertThat(refusal(removed)).contains("revoked", "administrator");
        administer("DELETE", "identities/" + laptop.id, Json.object());
    }
}
