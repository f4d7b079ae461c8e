package io.zitipekko.api.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.event.access.AuthenticationEvent;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.api.http.Json;
import io.zitipekko.provider.FakeProvider;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The history files a refusal under whom its event names. */
final class RefusedTokenEventsTest {
    private static final String MANAGEMENT = "/edge/management/v1";
    private static final String JSON = "application/json";

    @Test
    void aVerifiedTokensRefusalNamesItsSubjectAndItsPerson() throws Exception {
        OidcWorld world = new OidcWorld();
        try (FakeProvider provider = new FakeProvider()) {
            provider.keys.addEc("quick");
            LoginClient nobody = new LoginClient(world.nobody(), world.port);
            String id = add(provider, world);
            Person known = People.create(world.model.view(), new PersonId("p1"), "member", Instant.now())
                    .withProviderId(id)
                    .withSubject(provider.claims("company", "member", Instant.now())
                            .build()
                            .getSubject());
            world.change(new Change.Put<>(People.TYPE, known, null));
            List<AuthenticationEvent> events = new CopyOnWriteArrayList<>();
            world.events.subscribe(AuthenticationEvent.class, events::add);

            for (String user : List.of("member", "newcomer")) {
                for (String path :
                        List.of(MANAGEMENT + "/authenticate?method=ext-jwt", "/edge/client/v1/enroll/token")) {
                    String token = provider.sign(provider.claims("company", user, Instant.now()));
                    nobody.call("POST", path, "{}", "authorization", "Bearer " + token, "content-type", JSON);
                }
            }
            nobody.call(
                    "POST", MANAGEMENT + "/authenticate?method=ext-jwt", "", "authorization", "Bearer made.up.token");

            assertThat(events)
                    .extracting(AuthenticationEvent::success, AuthenticationEvent::personId, e -> e.subject() != null)
                    .containsExactly(
                            tuple(false, known.id(), true),
                            tuple(false, known.id(), true),
                            tuple(false, null, true),
                            tuple(false, null, true),
                            tuple(false, null, false));
        } finally {
            world.close();
        }
    }

    private static String add(FakeProvider provider, OidcWorld world) throws Exception {
        LoginClient root = new LoginClient(world.device("root"), world.port);
        Identity identity =
                world.model.view().get(Identities.TYPE, new IdentityId("root")).orElseThrow();
        world.change(new Change.Put<>(Identities.TYPE, identity.withAdmin(true), identity));
        String session = root.call("POST", MANAGEMENT + "/authenticate?method=cert", "")
                .json()
                .at("/data/token")
                .asText();
        ObjectNode settings = Json.object()
                .put("name", "company")
                .put("issuer", provider.issuer("company"))
                .put("clientId", "ziti")
                .put("boundOnly", false)
                .put("allowsApps", true)
                .put("adminGroup", "admins");
        settings.putArray("domains").add("example.com");
        return root.call(
                        "POST",
                        MANAGEMENT + "/sso-providers",
                        settings.toString(),
                        "zt-session",
                        session,
                        "content-type",
                        JSON)
                .json()
                .at("/data/id")
                .asText();
    }
}
