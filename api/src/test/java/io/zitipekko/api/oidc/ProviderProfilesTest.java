package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.type.trust.SpentTokens;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.api.oidc.SsoNetwork.Provider;
import io.zitipekko.provider.Account;
import io.zitipekko.provider.Logins;
import io.zitipekko.provider.Profile;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Logins and SCIM as each product does them, and what else OpenID Connect lets a provider choose. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ProviderProfilesTest {
    private static final Account.Group ENG = Account.Group.named("eng");
    private static final Account ALICE = Account.of("alice", "eng");

    private SsoNetwork net;

    @BeforeAll
    void start() {
        net = new SsoNetwork();
    }

    @AfterAll
    void stop() {
        net.close();
    }

    @AfterEach
    void reset() {
        net.world.ahead = Duration.ZERO;
        net.idp.logins.clientSecret = "";
        net.idp.logins.secretMethod = Logins.POST;
        net.idp.logins.secretMethods = List.of(Logins.BASIC, Logins.POST);
    }

    static Stream<Profile> withGroups() {
        return Stream.of(Profile.values()).filter(Profile::hasGroups);
    }

    static Stream<Profile> withScim() {
        return Stream.of(Profile.values()).filter(Profile::hasScim);
    }

    /** Alice logs in next. The rule is the domain, or anyone. */
    private ObjectNode settings(Profile profile, boolean byDomain) {
        net.idp.logins.next(profile, ALICE);
        ObjectNode settings = net.settings().put("preset", profile.preset());
        if (profile.needsSecret()) {
            net.idp.logins.clientSecret = "secret";
            settings.put("clientSecret", "secret");
        }
        return byDomain ? settings.set("domains", Json.array().add("example.com")) : settings.put("anyone", true);
    }

    private Answer trial(ObjectNode settings) {
        JsonNode grant = Json.tree(net.idp.logins.grant(settings.path("issuer").asText(), "trial"));
        JsonNode redeemed = net.manage("POST", "/trial", settings.deepCopy().set("grant", grant))
                .json();
        return net.manage("POST", "/trial", settings.deepCopy().set("token", redeemed.at("/data/redeemed/id_token")));
    }

    @ParameterizedTest
    @EnumSource
    void aPersonJoinsRenewsAndApproves(Profile profile) {
        Provider company = net.add(settings(profile, profile.vouchesForAddresses()));
        KeyPair keys = KeyPairs.p256();

        Answer enrolled = net.enroll(company.token(Purpose.JOIN, keys), keys);

        assertThat(refusal(enrolled)).isEmpty();
        assertThat(company.person("alice").email()).isEqualTo(profile.vouchesForAddresses() ? ALICE.email() : null);
        assertThat(company.person("alice").groups())
                .hasSize(profile.hasGroups() ? 1 : 0)
                .allMatch(key -> key.endsWith(profile.inToken(ENG)));
        assertThat(refusal(net.renew(company.token(Purpose.RENEW, keys), enrolled, keys)))
                .isEmpty();
        assertThat(refusal(net.openPortal(company.token(Purpose.PORTAL)))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aTrialListsTheClaimsAndNamesTheSettingThatADomainNeeds(Profile profile) {
        Answer trial = trial(settings(profile, true));

        assertThat(trial.status()).isEqualTo(profile.vouchesForAddresses() ? 200 : 400);
        assertThat(trial.response().body())
                .contains(
                        switch (profile) {
                            case ENTRA ->
                                List.of(
                                        "optional claims 'email' and 'xms_edov' to optionalClaims.idToken in the application's manifest",
                                        "claims came: aud, email, exp, groups");
                            case AUTHENTIK ->
                                List.of("replace the scope mapping 'email'", "claims came: aud, email, email_verified");
                            case OKTA, GOOGLE -> List.of("\"claims\":[\"aud\"", "\"email_verified\"");
                        });
    }

    @Test
    void aTrialWithoutGroupsNamesTheSettingAndFailsOnlyIfARuleNeedsThem() {
        ObjectNode settings = settings(Profile.ENTRA, false);
        net.idp.logins.next(Profile.ENTRA, Account.of("alice"));

        assertThat(trial(settings).json().at("/data/login/advice").asText()).contains("Token configuration");
        assertThat(refusal(trial(settings.put("adminGroup", "admins")))).contains("Token configuration", "claims came");
    }

    @ParameterizedTest
    @EnumSource
    void aTokenIsFreshForMinutesAndStaysSpentForAsLong(Profile profile) {
        Provider company = net.add(settings(profile, profile.vouchesForAddresses()));
        KeyPair keys = KeyPairs.p256();
        String token = company.token(Purpose.JOIN, keys);
        net.world.ahead = Duration.ofMinutes(4);

        assertThat(refusal(net.enroll(token, keys))).isEmpty();
        assertThat(refusal(net.enroll(token, keys))).contains("used already");
        assertThat(net.world
                        .model
                        .view()
                        .findAll(
                                SpentTokens.TYPE,
                                SpentTokens.BY_USE,
                                company.person("alice").id()))
                .singleElement()
                .matches(spent -> spent.expiresAt().isAfter(Instant.now().plus(Duration.ofMinutes(9))));
    }

    @ParameterizedTest
    @MethodSource("withGroups")
    void whoeverLeavesTheirLastGroupLosesItEvenIfTheyAreRefusedForThat(Profile profile) {
        Provider company = net.add(settings(profile, false).put("adminGroup", profile.inToken(ENG)));
        assertThat(refusal(net.administer(company.token(Purpose.ADMINISTER)))).isEmpty();

        net.idp.logins.next(profile, Account.of("alice"));

        assertThat(refusal(net.administer(company.token(Purpose.ADMINISTER))))
                .contains("not in the administrators' group");
        assertThat(company.person("alice").groups()).isEmpty();
        assertThat(refusal(company.join())).isEmpty();
    }

    @Test
    void entrasOverageTakesNoGroupAway() {
        Provider company = net.add(settings(Profile.ENTRA, false));
        company.join();

        net.idp.logins.next(
                Profile.ENTRA,
                Account.of(
                        "alice", IntStream.range(0, 201).mapToObj(i -> "g" + i).toArray(String[]::new)));

        assertThat(refusal(company.join())).contains("more groups than fit");
        assertThat(company.person("alice").groups()).hasSize(1);
    }

    @Test
    void aThinTokenWithoutItsUserInfoTakesNoGroupAway() {
        Provider company = net.add(settings(Profile.OKTA, false));
        company.join();
        String thin = company.token("random").replaceFirst("~.*", "");
        net.idp.logins.userInfo = Optional.empty();

        assertThat(refusal(net.enroll(thin, KeyPairs.p256()))).contains("came without the provider's UserInfo");
        assertThat(refusal(company.redeem("random"))).contains("UserInfo endpoint failed", "401");
        assertThat(company.person("alice").groups()).hasSize(1);
    }

    @Test
    void aFailingUserInfoBlocksNoLoginThatDoesNotDependOnIt() {
        Provider company = net.add(settings(Profile.OKTA, false).put("groupsClaim", ""));
        net.idp.logins.userInfo = Optional.empty();

        assertThat(refusal(company.join())).isEmpty();
    }

    @Test
    void userInfoAboutAnotherSubjectIsRefused() {
        Provider company = net.add(settings(Profile.OKTA, false));
        net.idp.logins.userInfo = Optional.of(Profile.OKTA.userInfo(Account.of("boss", "admins")));

        assertThat(refusal(company.redeem("random"))).contains("another subject");
    }

    @Test
    void aClientSuppliesNoClaims() {
        Provider company = net.add(settings(Profile.OKTA, false));
        String[] own = company.token("random").split("~", 3);
        net.idp.logins.next(Profile.OKTA, Account.of("boss", "admins"));
        String[] other = company.token("random").split("~", 3);

        for (List<String> parts : List.of(
                List.of(own[0], other[1]), List.of(own[0], other[1], own[2]), List.of(own[0], other[1], other[2]))) {
            assertThat(refusal(net.enroll(String.join("~", parts), KeyPairs.p256())))
                    .contains("no controller has sealed");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "client_secret_basic, client_secret_basic",
        "client_secret_basic, client_secret_basic client_secret_post",
        "client_secret_post, client_secret_post",
        "client_secret_post, private_key_jwt"
    })
    void theSecretIsPresentedAsTheClientIsRegistered(String registered, String offered) {
        net.idp.logins.clientSecret = "s3:cr+t/=";
        net.idp.logins.secretMethod = registered;
        net.idp.logins.secretMethods = List.of(offered.split(" ", -1));
        Provider company = net.add(settings(Profile.OKTA, true).put("clientSecret", net.idp.logins.clientSecret));

        assertThat(refusal(company.join())).isEmpty();
        net.idp.logins.clientSecret = "replaced";
        assertThat(refusal(company.redeem("random"))).contains("invalid_client");
    }

    @ParameterizedTest
    @MethodSource("withScim")
    void scimFindsThePersonAndTheGroupOfLoginsAndTakesBothAway(Profile profile) {
        Provider company = net.add(settings(profile, false).put("adminGroup", profile.inToken(ENG)));
        company.join();
        Set<String> byLogin = company.person("alice").groups();
        String token = net.manage("PUT", "/" + company.id + "/scim", Json.object())
                .json()
                .at("/data/token")
                .asText();

        String user = scim(token, "POST", "Users", profile.scimUser(ALICE));
        String group = scim(token, "POST", "Groups", profile.scimGroup(ENG));
        scim(token, "PATCH", "Groups/" + group, profile.scimJoin(user));
        assertThat(company.person("alice").scimGroups()).isEqualTo(byLogin);
        assertThat(refusal(net.administer(company.token(Purpose.ADMINISTER)))).isEmpty();

        scim(token, "PATCH", "Groups/" + group, profile.scimRename(group, new Account.Group(ENG.id(), "platform")));
        assertThat(company.person("alice").groups()).isEqualTo(byLogin);

        scim(token, "PATCH", "Groups/" + group, profile.scimLeave(user));
        assertThat(refusal(company.join())).isEmpty();
        assertThat(company.person("alice").groups()).isEmpty();

        scim(token, profile.scimDeactivationMethod(), "Users/" + user, profile.scimDeactivation(ALICE));
        assertThat(refusal(company.join())).contains("deactivated at the provider");
    }

    /** Returns the resource's id. */
    private String scim(String token, String method, String path, Map<String, Object> body) {
        Answer answer = net.nobody.call(
                method, "/scim/v2/" + path, Json.tree(body).toString(), "authorization", "Bearer " + token);
        assertThat(refusal(answer)).isEmpty();
        return method.equals("POST") ? answer.json().path("id").asText() : "";
    }
}
