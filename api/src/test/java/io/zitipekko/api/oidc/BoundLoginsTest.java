package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.type.people.ProviderUpgrade;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.api.oidc.SsoNetwork.Provider;
import io.zitipekko.provider.Account;
import io.zitipekko.provider.Profile;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A login counts only for the network, the purpose and the key that it was made for. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class BoundLoginsTest {
    private final KeyPair laptop = KeyPairs.p256();
    private SsoNetwork net;

    @BeforeAll
    void start() {
        net = new SsoNetwork();
    }

    @AfterAll
    void stop() {
        net.close();
    }

    private Provider company(boolean boundOnly) {
        net.idp.logins.next(Profile.AUTHENTIK, Account.of("carol", "admins"));
        return net.add(
                net.settings().put("anyone", true).put("adminGroup", "admins").put("boundOnly", boundOnly));
    }

    /** The route for this purpose. Carol has joined with her laptop. */
    private Function<String, Answer> route(Provider company, Purpose purpose) {
        Answer enrolled = net.enroll(company.token(Purpose.JOIN, laptop), laptop);
        return switch (purpose) {
            case JOIN -> token -> net.enroll(token, laptop);
            case RENEW -> token -> net.renew(token, enrolled, laptop);
            case ADMINISTER -> net::administer;
            case PORTAL -> net::openPortal;
            case TRIAL -> throw new IllegalArgumentException("a trial opens nothing");
        };
    }

    private Optional<PublicKey> keyFor(Purpose purpose) {
        return Optional.of(laptop.getPublic()).filter(_ -> purpose == Purpose.JOIN || purpose == Purpose.RENEW);
    }

    @ParameterizedTest
    @EnumSource(names = "TRIAL", mode = EnumSource.Mode.EXCLUDE)
    void aLoginForAnotherNetworkPurposeOrKeyIsRefusedAndChangesNothing(Purpose purpose) {
        Provider company = company(false);
        Function<String, Answer> route = route(company, purpose);
        Optional<PublicKey> key = keyFor(purpose);
        CertificateAuthority foreign = CertificateAuthority.selfSignedRoot(
                CertificateSubject.commonName("root"), KeyPairs.p256(), "test", Duration.ofDays(1));
        net.idp.logins.next(Profile.AUTHENTIK, Account.of("carol", "admins", "new"));
        Set<String> before = company.person("carol").groups();

        assertThat(refusal(route.apply(company.token(LoginNonce.of(purpose, List.of(foreign.certificate()), key)
                        .fresh()))))
                .contains("another network");
        assertThat(refusal(route.apply(company.token(purpose, KeyPairs.p256()))))
                .contains("another key");
        Stream.of(Purpose.values())
                .filter(other -> other != purpose)
                .forEach(other -> assertThat(refusal(route.apply(company.token(net.world.nonce(other, key)))))
                        .contains("another purpose"));
        assertThat(company.person("carol").groups()).isEqualTo(before);
        assertThat(refusal(route.apply(company.token(net.world.nonce(purpose, key)))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "JOIN, false, true",
        "RENEW, false, true",
        "JOIN, true, false",
        "RENEW, true, false",
        "ADMINISTER, false, false",
        "PORTAL, false, false"
    })
    void anUnboundLoginServesOnlyDevicesAndOnlyIfTheProviderAllowsIt(
            Purpose purpose, boolean boundOnly, boolean works) {
        Provider company = company(boundOnly);

        String refusal = refusal(route(company, purpose).apply(company.token("random")));

        assertThat(refusal).matches(works ? "" : "(?s).*bound to this network.*");
    }

    @Test
    void theDashboardLearnsTheNetworkFromItsController() {
        Provider company = company(false);
        String network = net.nobody
                .get("/edge/management/v1/sso/providers")
                .json()
                .at("/data/0/network")
                .asText();

        assertThat(refusal(net.administer(company.token("ziti1.administer." + network + "..random"))))
                .isEmpty();
    }

    @Test
    void anUnboundProviderIsBoundAtTheUpgradeUnlessAnAdministratorHasChosenThat() {
        SsoProvider chosen = stored(company(false));
        SsoProvider older = chosen.withMeta(Entity.Meta.created(chosen.meta().createdAt(), Map.of()));

        assertThat(upgrade(chosen)).isEmpty();
        assertThat(upgrade(older.withDeviceCodes(true))).isEmpty();
        assertThat(upgrade(older).orElseThrow().changes())
                .singleElement()
                .matches(change -> change instanceof Change.Put<?> put
                        && put.entity() instanceof SsoProvider provider
                        && provider.boundOnly());
    }

    @Test
    void loginsAreBoundAgainWhenTheDeviceCodesGo() {
        Provider company = company(true);

        net.manage("PATCH", "/" + company.id, Json.object().put("deviceCodes", true));
        assertThat(stored(company).boundOnly()).isFalse();

        net.manage("PATCH", "/" + company.id, Json.object().put("deviceCodes", false));
        assertThat(stored(company).boundOnly()).isTrue();
    }

    private SsoProvider stored(Provider company) {
        return net.world
                .model
                .view()
                .get(SsoProviders.TYPE, new SsoProviderId(company.id))
                .orElseThrow();
    }

    private Optional<ProviderUpgrade> upgrade(SsoProvider provider) {
        return ProviderUpgrade.of(net.world.model.view(), provider, List.of(), Instant.now());
    }

    @Test
    void deviceCodesContradictBoundOnly() {
        ObjectNode settings =
                net.settings().put("anyone", true).put("boundOnly", true).put("deviceCodes", true);

        assertThat(refusal(net.manage("POST", "", settings))).contains("cannot be bound");
    }
}
