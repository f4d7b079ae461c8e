package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.util.List;

/** A device that has joined by SSO. It counts as an app, because it does not ask for the mark of an own end. */
final class Laptop {
    final IdentityId id;
    final LoginClient client;
    private final SsoNetwork net;
    private final SsoNetwork.Provider provider;
    private final String user;
    private final KeyPair keys = KeyPairs.p256();
    private final Answer enrolled;

    Laptop(SsoNetwork net, SsoNetwork.Provider provider, String user) {
        this.net = net;
        this.provider = provider;
        this.user = user;
        List<Device> before = List.copyOf(net.world.model.view().all(Devices.TYPE));
        enrolled = net.enroll(token(Purpose.JOIN), keys);
        assertThat(refusal(enrolled)).isEmpty();
        client = new LoginClient(net.world.with(enrolled.json().at("/data/cert").asText(), keys), net.world.port);
        id = Devices.of(net.world.model.view(), provider.person(user).id()).stream()
                .map(Device::id)
                .filter(own -> before.stream().noneMatch(old -> old.id().equals(own)))
                .findFirst()
                .orElseThrow();
    }

    private String token(Purpose purpose) {
        net.idp.logins.user = claims -> claims.subject(user);
        return provider.token(purpose, keys);
    }

    void renew() {
        assertThat(refusal(net.renew(token(Purpose.RENEW), enrolled, keys))).isEmpty();
    }

    /** Opens a legacy session, and uses it. */
    boolean works() {
        Answer opened = client.call("POST", "/edge/client/v1/authenticate?method=cert", "");
        String session = opened.json().at("/data/token").asText();
        return opened.status() == 200
                && client.get("/edge/client/v1/services", "zt-session", session).status() == 200;
    }
}
