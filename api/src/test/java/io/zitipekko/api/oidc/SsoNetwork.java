package io.zitipekko.api.oidc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.provider.FakeProvider;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** A controller and a provider, and the requests of clients that log people in. */
final class SsoNetwork implements AutoCloseable {
    private static final String CLIENT = "/edge/client/v1";
    private static final String MANAGEMENT = "/edge/management/v1";
    private static final String JSON = "application/json";

    final OidcWorld world;
    final FakeProvider idp = new FakeProvider();
    final LoginClient nobody;

    private final String session;
    private int providers;

    SsoNetwork() {
        this(new OidcWorld());
    }

    SsoNetwork(OidcWorld world) {
        this.world = world;
        nobody = new LoginClient(world.nobody(), world.port);
        idp.keys.addEc("quick");
        idp.logins.clock = () -> Instant.now().plus(world.ahead);
        LoginClient root = new LoginClient(world.device("root"), world.port);
        Identity identity =
                world.model.view().get(Identities.TYPE, new IdentityId("root")).orElseThrow();
        world.change(new Change.Put<>(Identities.TYPE, identity.withAdmin(true), identity));
        session = root.call("POST", MANAGEMENT + "/authenticate?method=cert", "")
                .json()
                .at("/data/token")
                .asText();
    }

    /** Those of a new provider that admits OpenZiti's apps. They lack only the rule on who may join. */
    ObjectNode settings() {
        String name = "provider" + providers++;
        return Json.object()
                .put("name", name)
                .put("issuer", idp.issuer(name))
                .put("clientId", FakeProvider.AUDIENCE)
                .put("boundOnly", false)
                .put("allowsApps", true);
    }

    Answer manage(String method, String path, JsonNode body) {
        return administer(method, "sso-providers" + path, body);
    }

    Answer administer(String method, String path, JsonNode body) {
        return nobody.call(
                method, MANAGEMENT + "/" + path, body.toString(), "zt-session", session, "content-type", JSON);
    }

    Provider add(ObjectNode settings) {
        Answer added = manage("POST", "", settings);
        if (added.status() != 201) {
            throw new IllegalStateException(added.response().body());
        }
        return new Provider(
                added.json().at("/data/id").asText(), settings.path("issuer").asText());
    }

    Answer enroll(String token, KeyPair keys) {
        return enroll(token, keys, "");
    }

    Answer enroll(String token, KeyPair keys, String query) {
        String csr = Csr.create(CertificateSubject.commonName("device"), AlternativeNames.NONE, keys)
                .pem();
        String body = Json.object().put("clientCsr", csr).toString();
        return nobody.call(
                "POST",
                CLIENT + "/enroll/token" + query,
                body,
                "authorization",
                "Bearer " + token,
                "content-type",
                JSON);
    }

    /** @param enrolled the answer to the enrollment of these keys */
    Answer renew(String token, Answer enrolled, KeyPair keys) {
        return new LoginClient(world.with(enrolled.json().at("/data/cert").asText(), keys), world.port)
                .call("POST", CLIENT + "/sso/login", "", "authorization", "Bearer " + token);
    }

    Answer administer(String token) {
        return nobody.call("POST", MANAGEMENT + "/authenticate?method=ext-jwt", "", "authorization", "Bearer " + token);
    }

    Answer openPortal(String token) {
        return nobody.call("POST", "/portal/data/session", "", "authorization", "Bearer " + token);
    }

    /** Empty if the request was accepted. */
    static String refusal(Answer answer) {
        return answer.status() < 300
                ? ""
                : answer.status() + " " + answer.response().body();
    }

    final class Provider {
        final String id;
        final String issuer;

        private Provider(String id, String issuer) {
            this.id = id;
            this.issuer = issuer;
        }

        /** Lets the controller redeem the code of whoever logs in next. */
        Answer redeem(String nonce) {
            return nobody.post(
                    CLIENT + "/sso/providers/" + id + "/token",
                    idp.logins.grant(issuer, nonce).entrySet().stream()
                            .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
                            .toArray(String[]::new));
        }

        String token(String nonce) {
            Answer redeemed = redeem(nonce);
            if (redeemed.status() != 200) {
                throw new IllegalStateException(redeemed.response().body());
            }
            return redeemed.json().path("id_token").asText();
        }

        String token(Purpose purpose) {
            return token(world.nonce(purpose, Optional.empty()));
        }

        String token(Purpose purpose, KeyPair keys) {
            return token(world.nonce(purpose, Optional.of(keys.getPublic())));
        }

        Answer join() {
            KeyPair keys = KeyPairs.p256();
            return enroll(token(Purpose.JOIN, keys), keys);
        }

        /** Lets the person in again after a theft, because the provider sends no auth_time. */
        void approve(String subject) {
            Answer approved = administer(
                    "POST",
                    "people/approve",
                    Json.object().put("who", "person:" + person(subject).id()));
            if (approved.status() != 200) {
                throw new IllegalStateException(approved.response().body());
            }
        }

        Person person(String subject) {
            return People.bySubject(world.model.view(), id, subject).orElseThrow();
        }
    }

    @Override
    public void close() {
        idp.close();
        world.close();
    }
}
