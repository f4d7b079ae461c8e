package io.zitipekko.actors.controller.login.account;

import static io.zitipekko.actors.model.Samples.THEN;
import static io.zitipekko.actors.model.Samples.put;
import static io.zitipekko.actors.model.Samples.replace;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.access.AuthenticationEvent;
import io.zitipekko.actors.controller.login.LoginReports;
import io.zitipekko.actors.controller.login.account.AccountLogins.Credentials;
import io.zitipekko.actors.controller.login.account.AccountLogins.NewApp;
import io.zitipekko.actors.controller.login.account.AccountTokens.Login;
import io.zitipekko.actors.controller.login.external.ExternalTokens;
import io.zitipekko.actors.controller.login.external.LoopbackKeys;
import io.zitipekko.actors.controller.login.password.GuessLimit;
import io.zitipekko.actors.controller.login.password.PasswordHashing;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.people.Accounts;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.actors.token.SigningKey;
import io.zitipekko.actors.token.TrustedKeys;
import io.zitipekko.provider.TotpApp;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.thread.Timers;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ann has a link to an account at the built-in provider. */
final class AccountLoginsTest {
    private static final SsoProvider TEAM = SampleProviders.named("team")
            .withPreset(SsoProvider.Preset.BUILT_IN)
            .withIssuer(Accounts.ISSUER)
            .withDomains(List.of())
            .withAnyone(true)
            .withBoundOnly(true)
            .withGroupsClaim(null)
            .withGroupPrefix("team")
            .withAdminGroup(Accounts.ADMIN_GROUP);
    private static final KeyPair KEYS = KeyPairs.p256();
    private static final SigningKey KEY = SigningKey.of(
            CertificateAuthority.selfSignedRoot(CertificateSubject.commonName("ca"), KEYS, "test", Duration.ofDays(1))
                    .certificate(),
            KEYS.getPrivate());
    private static final PersonId ANN = new PersonId("p1");
    private static final String PASSWORD = "fifteen letters";
    private static final String OTHER = "quite another phrase";
    private static final Proposal.Source SOURCE = new Proposal.Source("rest", "", "", "192.0.2.1", "POST");

    /** The example of RFC 7636, appendix B. */
    private static final String VERIFIER = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";

    private static final AccountTokens.Request REQUEST = new AccountTokens.Request(
            "https://net.test/dashboard/", "nonce", "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM");

    private final InMemoryModel model = InMemoryModel.create();
    private final EventBus events = new EventBus();
    private final List<AuthenticationEvent> refusals = new ArrayList<>();
    private final String link = AccountLinks.newToken();
    private final TotpApp app = new TotpApp(NewCredentials.totpSecret());
    private Instant now = THEN;
    private final InstantSource clock = () -> now;
    private final SignedTokens signed =
            new SignedTokens(() -> KEY, TrustedKeys.only(() -> KEY), clock.withZone(ZoneOffset.UTC));
    private final AccountTokens tokens = new AccountTokens(model, signed, clock);
    private final AccountLogins logins = new AccountLogins(
            tokens,
            new PasswordHashing(new BoundedWork(Runnable::run, 4, "password hashing")),
            new GuessLimit(clock, Timers.withoutSystem()),
            new LoginReports(model, events, clock));

    @BeforeEach
    void start() {
        events.subscribe(AuthenticationEvent.class, refusals::add);
        commit(List.of(put(SsoProviders.TYPE, TEAM)));
        commit(Accounts.link(
                model.view(), TEAM, People.create(model.view(), ANN, "ann", now), AccountLinks.hash(link), now));
    }

    private void commit(List<Change> changes) {
        done(model.propose(new Proposal(changes, Proposal.Author.CONTROLLER)));
    }

    private static <T> T done(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static void assertRefused(CompletionStage<?> stage, String reason) {
        assertThatThrownBy(() -> done(stage))
                .cause()
                .isInstanceOf(AccountRefusal.class)
                .hasMessageContaining(reason);
    }

    private CompletionStage<Login> setUp(String password) {
        return logins.setUp(link, password, new NewApp(app.secret(), app.code(now)), SOURCE);
    }

    private Login setUp() {
        return done(setUp(PASSWORD));
    }

    private String nextCode() {
        now = now.plusSeconds(30);
        return app.code(now);
    }

    private static Credentials given(String name, String password, String code) {
        return new Credentials(name, password, code, "192.0.2.1");
    }

    private void assertRefused(Credentials given, String logged) {
        assertRefused(logins.logIn(given), "The name, the password or the code is wrong");
        assertThat(refusals.get(refusals.size() - 1).reason()).contains(logged);
    }

    private Person ann() {
        return model.view().get(People.TYPE, ANN).orElseThrow();
    }

    private ObjectNode redeem(String code, String redirectUri, String verifier) {
        return done(tokens.redeem(Map.of("code", code, "redirect_uri", redirectUri, "code_verifier", verifier)::get));
    }

    private ObjectNode redeem(String code) {
        return redeem(code, REQUEST.redirectUri(), VERIFIER);
    }

    @Test
    void theControllerRedeemsItsOwnCodesAndBelievesOnlyItsOwnIdTokens() {
        ExternalTokens external = new ExternalTokens(
                model,
                TrustedKeys.only(() -> KEY),
                signed,
                List::of,
                LoopbackKeys.LOOPBACK,
                new BoundedWork(Runnable::run, 4, "keys"),
                clock,
                Timers.withoutSystem());
        String code = tokens.code(setUp(), REQUEST);

        String idToken = done(external.redeem(
                        TEAM,
                        Map.of("code", code, "redirect_uri", REQUEST.redirectUri(), "code_verifier", VERIFIER)::get))
                .path("id_token")
                .asText();

        assertThat(done(external.verify(idToken)).claims().getIssuer()).isEqualTo(Accounts.ISSUER);
        String unsigned = idToken.substring(0, idToken.lastIndexOf('.') + 1) + "A".repeat(86);
        assertThatThrownBy(() -> done(external.verify(unsigned))).hasMessageContaining("no controller has issued");
    }

    @Test
    void eachLinkAndSecretIsNew() {
        assertThat(AccountLinks.newToken()).hasSize(43).isNotEqualTo(link);
        assertThat(NewCredentials.totpSecret()).isNotEqualTo(app.secret());
        assertThat(NewCredentials.totpSecret(app.secret(), link))
                .hasSize(32)
                .isNotEqualTo(NewCredentials.totpSecret(app.secret(), ""));
        assertThat(AccountLinks.owner(model.view(), AccountLinks.newToken(), now))
                .isEmpty();
    }

    @Test
    void aLinkEndsWithItsUseItsTimeARestoreAndARevocation() {
        assertThat(AccountLinks.owner(model.view(), link, now.plus(Duration.ofDays(3))))
                .isEmpty();
        assertThat(Accounts.endLinks(model.view())).hasSize(1);
        commit(List.of(replace(People.TYPE, ann(), ann().withRevokedAt(now))));
        assertThat(AccountLinks.owner(model.view(), link, now)).isEmpty();
        commit(List.of(replace(People.TYPE, ann(), ann().withRevokedAt(null))));

        assertThat(setUp().account().hasCredentials()).isTrue();

        assertRefused(setUp(OTHER), "nothing was saved");
        assertThat(Accounts.endLinks(model.view())).isEmpty();
    }

    @Test
    void ofTwoUsesOfALinkAtOnceOnlyOneCounts() {
        List<Runnable> hashes = new ArrayList<>();
        AccountLogins slow = new AccountLogins(
                tokens,
                new PasswordHashing(new BoundedWork(hashes::add, 4, "password hashing")),
                new GuessLimit(clock, Timers.withoutSystem()),
                new LoginReports(model, events, clock));
        CompletionStage<Login> late = slow.setUp(link, OTHER, new NewApp(app.secret(), app.code(now)), SOURCE);
        setUp();

        hashes.forEach(Runnable::run);

        assertRefused(late, "nothing was saved");
        assertRefused(given("ann", OTHER, nextCode()), "wrong password");
    }

    @ParameterizedTest
    @CsvSource({
        "thirteen char, must have",
        "fourteen chars, ''",
        "Password1234567890, too easy",
        "annbcdefannbcdef-, ''",
        "xyzuv-xyzuv-xyzuv, ''",
        "annxyzuvannxyzuv, too easy"
    })
    void aPasswordNeedsLengthAndVariety(String password, String refusal) {
        if (refusal.isEmpty()) {
            assertThat(done(setUp(password)).account().hasCredentials()).isTrue();
        } else {
            assertRefused(setUp(password), refusal);
        }
    }

    @Test
    void theLongestPasswordWorksAndALongerOneDoesNot() {
        String longest = (PASSWORD + "12 34").repeat(5);
        assertRefused(setUp(longest + "x"), "must have");
        done(setUp(longest));

        assertThat(done(logins.logIn(given("ann", longest, nextCode()))).at()).isEqualTo(now);
        assertRefused(given("ann", longest + "x", nextCode()), "wrong password");
    }

    @Test
    void anAppNeedsAFullSecretAndItsCode() {
        assertRefused(logins.setUp(link, PASSWORD, new NewApp(app.secret(), ""), SOURCE), "new app is wrong");
        assertRefused(
                logins.setUp(link, PASSWORD, new NewApp("AAAAAAAB", new TotpApp("AAAAAAAB").code(now)), SOURCE),
                "new app is wrong");
    }

    @Test
    void theLogHasTheReasonThatThePageKeepsBack() {
        assertRefused(given("nobody", PASSWORD, nextCode()), "no account has this name");
        assertRefused(given("ann", PASSWORD, nextCode()), "has not set up an account");
        assertThat(refusals.getLast().personId()).isEqualTo(ANN);
        setUp();

        assertRefused(given("ann", PASSWORD, app.code(now)), "used already");
        assertRefused(given("bob", PASSWORD, nextCode()), "no account has this name");
        assertRefused(given("ann", OTHER, nextCode()), "wrong password");
        assertRefused(given("ann", PASSWORD, "none"), "code is wrong");
        String code = nextCode();
        assertThat(done(logins.logIn(given(" Ann ", PASSWORD, code.substring(0, 3) + " " + code.substring(3))))
                        .account()
                        .id())
                .isEqualTo(ANN);
        assertRefused(given("ann", PASSWORD, code), "used already");
        commit(List.of(replace(People.TYPE, ann(), ann().withRevokedAt(now))));
        assertRefused(given("ann", PASSWORD, nextCode()), "revoked");
    }

    @Test
    void aPasswordWorksWithEitherSpellingOfAnAccent() {
        done(setUp("cre\u0300me and many other words"));

        for (String password : List.of("cr\u00e8me and many other words", "cre\u0300me and many other words")) {
            assertThat(done(logins.logIn(given("ann", password, nextCode()))).at())
                    .isEqualTo(now);
        }
    }

    @Test
    void theLogNamesAWrongClock() {
        setUp();

        assertRefused(given("ann", PASSWORD, app.code(now.plusSeconds(120))), "120 s from now: check the clocks");
    }

    @Test
    void aNameWorksWithASeparateAccent() {
        String token = AccountLinks.newToken();
        Person renee =
                People.create(model.view(), new PersonId("p2"), "renee", now).withName("ren\u00e9e");
        commit(Accounts.link(model.view(), TEAM, renee, AccountLinks.hash(token), now));
        done(logins.setUp(token, PASSWORD, new NewApp(app.secret(), app.code(now)), SOURCE));

        assertThat(done(logins.logIn(given("rene\u0301e", PASSWORD, nextCode())))
                        .at())
                .isEqualTo(now);
    }

    @Test
    void onlyWrongCodesUseUpAPersonsAttempts() {
        setUp();
        for (int i = 0; i < 7; i++) {
            done(logins.logIn(given("ann", PASSWORD, nextCode())));
        }
        for (int i = 0; i < 5; i++) {
            assertRefused(given("ann", PASSWORD, "none"), "code is wrong");
        }

        assertRefused(given("ann", PASSWORD, nextCode()), "too many");
        commit(Accounts.link(model.view(), TEAM, ann(), AccountLinks.hash(link), now));
        setUp();
        assertThat(done(logins.logIn(given("ann", PASSWORD, nextCode()))).at())
                .as("after a reset")
                .isEqualTo(now);
    }

    @Test
    void aChangeNeedsThePresentFactorsAndEndsTheCookie() {
        String cookie = tokens.cookie(setUp());
        TotpApp fresh = new TotpApp(NewCredentials.totpSecret());
        assertRefused(logins.changePassword(given("ann", PASSWORD, nextCode()), "short", SOURCE), "must have");
        assertRefused(logins.changePassword(given("ann", PASSWORD, ""), OTHER, SOURCE), "is wrong");
        assertThat(tokens.session(cookie)).isPresent();

        assertThat(done(logins.changePassword(given("ann", PASSWORD, nextCode()), OTHER, SOURCE))
                        .hasCredentials())
                .isTrue();
        assertThat(tokens.session(cookie)).isEmpty();
        Credentials present = given("ann", OTHER, nextCode());
        assertThat(done(logins.changeApp(present, new NewApp(fresh.secret(), fresh.code(now)), SOURCE))
                        .totpSecret())
                .isEqualTo(fresh.secret());

        assertRefused(given("ann", OTHER, fresh.code(now)), "used already");
        assertRefused(given("ann", OTHER, nextCode()), "code is wrong");
        assertThat(done(logins.logIn(given("ann", OTHER, fresh.code(now)))).at())
                .isEqualTo(now);
    }

    @Test
    void aCookieEndsWithItsLogoutThePersonsAndItsTime() {
        Login login = setUp();
        String first = tokens.cookie(login);
        String second = tokens.cookie(new Login(login.account(), login.at()));

        done(tokens.logOut(login));
        done(tokens.logOut(login));

        assertThat(tokens.session(first)).isEmpty();
        now = THEN.plus(Duration.ofHours(12));
        assertThat(tokens.session(second)).isEmpty();
        now = THEN.plus(Duration.ofHours(11));
        assertThat(tokens.session(second).map(Login::at)).contains(THEN.truncatedTo(ChronoUnit.SECONDS));
        commit(List.of(replace(People.TYPE, ann(), People.loggedOut(ann(), now))));
        assertThat(tokens.session(second)).isEmpty();
    }

    @Test
    void aLogoutInTheSecondOfALoginEndsOnlyWhatCameBefore() {
        Login login = setUp();
        String before = tokens.cookie(login);

        commit(List.of(replace(People.TYPE, ann(), People.loggedOut(ann(), now))));

        assertThat(tokens.session(before)).isEmpty();
        assertThat(tokens.session(tokens.cookie(new Login(login.account(), now))))
                .isPresent();
    }

    @Test
    void aRestoreEndsCookiesAndCodes() {
        Login login = setUp();
        String cookie = tokens.cookie(login);
        String code = tokens.code(login, REQUEST);

        commit(Revocations.ofAll(model.view(), now.plusSeconds(1)));

        assertThat(tokens.session(cookie)).isEmpty();
        assertThat(redeem(code).has("id_token")).isFalse();
    }

    @Test
    void aCodeGivesOneIdTokenToWhoeverHasAskedForIt() throws Exception {
        Login login = setUp();
        String code = tokens.code(login, REQUEST);

        assertThat(List.of(
                        redeem(code, "https://other.test/", VERIFIER),
                        redeem(code, REQUEST.redirectUri(), VERIFIER + "x"),
                        redeem(tokens.cookie(login))))
                .allMatch(answer -> answer.path("error").asText().equals("invalid_grant"));
        String token = redeem(code).path("id_token").asText();

        assertThat(signed.verify(token).getClaims())
                .containsEntry("sub", ANN.value())
                .containsEntry("nonce", "nonce")
                .containsEntry("preferred_username", "ann");
        assertThat(redeem(code).path("error").asText()).isEqualTo("invalid_grant");
        assertThat(tokens.isIdToken(token)).isTrue();
        assertThat(tokens.isIdToken(code)).isFalse();
        assertThat(tokens.session(token)).isEmpty();
        commit(Accounts.link(model.view(), TEAM, ann(), "another", now));
        assertThat(tokens.isIdToken(token)).isFalse();
    }
}
