package io.zitipekko.actors.model.policy.verdict;

import static io.zitipekko.actors.model.Samples.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.WebWorld;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.ApiSessionCertificate;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Logout;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Session;
import io.zitipekko.actors.model.id.ApiSessionCertificateId;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.ApiSessionCertificates;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Cas;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.HistoryLosses;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.StrictModes;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.web.KeyReplacements;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.pem.Pem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each cause, for each origin that it ends. Alice has a laptop and a browser, and the kiosk belongs to nobody. */
final class VerdictsTest {
    private static final Instant START = WebWorld.START;
    private static final Duration PERIOD = SsoProviders.USUAL_PERIOD;
    private static final IdentityId LAPTOP = new IdentityId("laptop");
    private static final IdentityId KIOSK = new IdentityId("kiosk");
    private static final ApiSessionId SESSION = new ApiSessionId("session");
    private static final Use DIAL = Use.of(new ServiceId("db"), PolicyType.DIAL);

    private final WebWorld world = new WebWorld(SampleProviders.named("company"));
    private final IdentityId browsers = world.browser("alice", "staff");

    @BeforeEach
    void everybodyHasACredential() {
        // The sample certificates have no dates.
        editPolicy(policy -> policy.withCertAllowExpired(true));
        world.change(Devices.create(alice(), LAPTOP, "laptop", AuthPolicies.DEFAULT, START, START));
        world.change(
                put(Samples.identity("kiosk")),
                put(Samples.certificate("key", "laptop")),
                put(Samples.password("password", "kiosk", "kiosk")),
                put(Samples.service("db")),
                put(Samples.servicePolicy("dial", PolicyType.DIAL, Semantic.ANY_OF, List.of("#all"), List.of("@db"))));
        world.now = START.plusSeconds(10);
    }

    private ModelView view() {
        return world.model.view();
    }

    private Person alice() {
        return view().get(People.TYPE, new PersonId("alice")).orElseThrow();
    }

    private Identity identity(IdentityId id) {
        return view().get(Identities.TYPE, id).orElseThrow();
    }

    private Verdict verdict(Origin origin) {
        return Verdicts.of(view(), origin, world.now);
    }

    private void assertEnded(EndCause cause, Origin... origins) {
        assertThat(origins).allSatisfy(origin -> assertThat(verdict(origin)).isEqualTo(new Verdict.Ended(cause)));
    }

    private void assertHold(Origin... origins) {
        assertThat(origins).allMatch(origin -> verdict(origin).holds());
    }

    private static TokenOrigin token(IdentityId identity, String credential) {
        return new TokenOrigin(List.of("token"), SESSION, identity, List.of(credential), START);
    }

    private static TokenOrigin token(IdentityId identity, FirstFactor.Method method, String vouchedBy, boolean bearer) {
        return token(identity, "any").with(new FirstFactor(Set.of(method), vouchedBy, bearer, Instant.MAX));
    }

    private StoredOrigin stored(IdentityId identity, String credential) {
        ApiSession session = Samples.apiSession(identity + "-session", identity.value(), credential)
                .withMeta(Entity.Meta.created(START, Map.of()));
        if (view().get(Authenticators.TYPE, new AuthenticatorId(credential))
                        .orElseThrow()
                        .credential()
                instanceof Authenticator.Certificate own) {
            session = session.withCertFingerprints(List.of(own.fingerprint()));
        }
        world.change(put(session));
        return new StoredOrigin(session.id());
    }

    private CommandOrigin command(IdentityId identity) {
        return CommandOrigin.read(
                        identity,
                        CommandOrigin.of(view(), identity(identity), world.now).text())
                .orElseThrow();
    }

    private BrowserOrigin browser(boolean totp) {
        return new BrowserOrigin(SESSION, browsers, START, START, START.plusSeconds(100), totp);
    }

    private PortalOrigin portal(String domain) {
        return PortalOrigin.of(view(), alice(), SsoProviders.of(view(), alice()).orElseThrow(), domain, START);
    }

    @Test
    void untilARestoreIsConfirmedOnlyAdministratorsLogInAndNobodyUsesAService() {
        Origin root = new Origin.NextLogin(new IdentityId("root"));
        Origin[] others = allOfAlice();
        world.change(
                put(Samples.administrator("root")),
                Restores.note("ctrl1", START, List.of("a reason"), view(), world.now));

        assertEnded(EndCause.RESTORE_UNCONFIRMED, others);
        assertEnded(EndCause.RESTORE_UNCONFIRMED, new Origin.Tunneler(KIOSK));
        assertHold(root);
        assertThat(Verdicts.of(view(), root, DIAL, world.now))
                .isEqualTo(new Verdict.Ended(EndCause.RESTORE_UNCONFIRMED));

        world.change(Restores.confirm(view().all(HistoryLosses.TYPE).iterator().next(), "root", world.now));

        assertHold(others);
        assertThat(Verdicts.of(view(), root, DIAL, world.now).holds()).isTrue();
    }

    private Origin[] allOfAlice() {
        return new Origin[] {
            token(LAPTOP, "key"),
            stored(LAPTOP, "key"),
            command(LAPTOP),
            browser(false),
            portal("example.com"),
            new Origin.NextLogin(LAPTOP)
        };
    }

    private Origin[] allOfKiosk() {
        return new Origin[] {token(KIOSK, "password"), stored(KIOSK, "password"), command(KIOSK)};
    }

    private void editPolicy(UnaryOperator<AuthPolicy> edit) {
        world.edit(
                AuthPolicies.TYPE,
                policy -> edit.apply(policy).withMeta(policy.meta().touched(world.now)));
    }

    /** The state without the revocations that follow, as at a controller whose login came just after them. */
    private Verdict assuming(Change change, Origin origin) {
        return Verdicts.of(Draft.assuming(view(), change), origin, world.now);
    }

    @Test
    void aLoginOfAPersonLastsForThePeriodAndThatOfAMachineForGood() {
        Origin[] all = allOfAlice();
        assertThat(Stream.of(all).map(origin -> verdict(origin).deadline()))
                .containsOnly(START.plus(PERIOD), START.plusSeconds(100));
        assertThat(allOfKiosk()).allMatch(origin -> verdict(origin).equals(Verdict.UNLIMITED));

        world.now = START.plusSeconds(100);
        assertEnded(EndCause.SESSION_ENDED, browser(false));
        world.now = START.plus(PERIOD);
        assertEnded(EndCause.SSO_LOGIN_EXPIRED, all);
    }

    @Test
    void aLoginByAProvidersTokenHasItsOwnPeriod() {
        world.change(Samples.replace(Devices.TYPE, device(), device().loggedIn(START.plusSeconds(5))));

        assertThat(verdict(token(LAPTOP, FirstFactor.Method.EXTERNAL_TOKEN, "company", true))
                        .deadline())
                .isEqualTo(START.plus(PERIOD));
        assertThat(verdict(token(LAPTOP, FirstFactor.Method.CERTIFICATE, null, false))
                        .deadline())
                .isEqualTo(START.plus(PERIOD).plusSeconds(5));
        assertThat(verdict(stored(LAPTOP, "key")).deadline())
                .isEqualTo(START.plus(PERIOD).plusSeconds(5));
    }

    private Device device() {
        return view().get(Devices.TYPE, LAPTOP).orElseThrow();
    }

    @Test
    void aBlockedOrDeletedPersonLosesEverything() {
        Origin[] all = allOfAlice();

        world.edit(People.TYPE, person -> person.withActive(false));
        assertEnded(EndCause.PERSON_DEACTIVATED, all);
        assertThat(Verdicts.isDisabled(view(), identity(LAPTOP), world.now)).isTrue();
        world.edit(People.TYPE, person -> person.withRevokedAt(world.now));
        assertEnded(EndCause.PERSON_REVOKED, all);
        assertThat(Verdicts.isDisabled(view(), identity(LAPTOP), world.now)).isTrue();
        world.change(new Change.Delete(People.TYPE, alice().id()));
        assertThat(Stream.of(all).flatMap(origin -> verdict(origin).cause().stream()))
                .hasSize(all.length)
                .containsOnly(EndCause.IDENTITY_DELETED, EndCause.SESSION_ENDED);
    }

    @Test
    void whatADisablingHasEndedStaysEndedAfterItsRevocationHasExpired() {
        Origin token = token(KIOSK, "password");
        Origin command = command(KIOSK);
        world.change(Devices.disable(identity(KIOSK), world.now, null, view()));
        assertThat(Verdicts.isDisabled(view(), identity(KIOSK), world.now)).isTrue();

        world.change(Samples.replace(
                Identities.TYPE, identity(KIOSK), identity(KIOSK).withDisabled(null, null)));
        assertThat(Verdicts.isDisabled(view(), identity(KIOSK), world.now)).isFalse();
        assertEnded(EndCause.IDENTITY_DISABLED, token, command);
        assertHold(command(KIOSK));

        world.change(new Change.Delete(Revocations.TYPE, new RevocationId("kiosk")));
        assertEnded(EndCause.IDENTITY_DISABLED, command);
    }

    @Test
    void aSessionFromBeforeALockoutDoesNotReturnWhenThatExpires() {
        Origin session = stored(KIOSK, "password");

        Change expired = put(identity(KIOSK).withDisabled(START, START.plusSeconds(1)));

        assertThat(assuming(expired, session).cause()).contains(EndCause.IDENTITY_DISABLED);
    }

    @ParameterizedTest
    @CsvSource({"ORDERED, LOGGED_OUT", "RE_ENROLLED, RE_ENROLLED", "MAY_NOT_JOIN, MAY_NOT_JOIN"})
    void aLogoutEndsEachKindOfLoginButNoLaterOne(Logout.Reason reason, EndCause cause) {
        Origin[] all = allOfKiosk();

        world.change(Devices.logOut(identity(KIOSK), reason, START, view()));

        assertEnded(cause, all);
        Origin later = command(KIOSK);
        assertHold(later, new Origin.NextLogin(KIOSK));
        world.change(Devices.logOut(identity(KIOSK), reason, START, view()));
        assertEnded(cause, later);
    }

    @Test
    void aDeviceThatIsLoggedOutNeedsItsProviderAgain() {
        Origin portal = portal("example.com");
        world.change(Devices.logOut(identity(LAPTOP), Logout.Reason.ORDERED, world.now, view()));
        world.change(People.endPortalSessions(alice(), world.now));
        assertEnded(EndCause.LOGGED_OUT, new Origin.NextLogin(LAPTOP), portal);

        world.change(Samples.replace(Devices.TYPE, device(), device().loggedIn(world.now)));
        assertHold(new Origin.NextLogin(LAPTOP), portal("example.com"));
    }

    @Test
    void whoeverMayNoLongerJoinLosesEverything() {
        Origin[] all = allOfAlice();
        assertEnded(EndCause.MAY_NOT_JOIN, portal("elsewhere.example"));

        world.edit(SsoProviders.TYPE, provider -> provider.withJoinGroups(List.of("others")));

        assertEnded(EndCause.MAY_NOT_JOIN, all);

        world.edit(SsoProviders.TYPE, provider -> provider.withJoinGroups(List.of()));
        assertThat(all).noneMatch(origin -> verdict(origin).holds());
    }

    @Test
    void anIdTokenFromBeforeALogoutOpensNoLogin() {
        Person loggedOut = People.loggedOut(alice(), START.plusMillis(1500));

        assertThat(Verdicts.of(alice(), START).holds()).isTrue();
        assertThat(Verdicts.of(loggedOut, START).cause()).contains(EndCause.LOGGED_OUT);
        assertThat(Verdicts.of(loggedOut, START.plusSeconds(1)).holds()).isTrue();
    }

    @Test
    void theLatestRevocationOfATokenCountsAndNamesItsOwnCause() {
        TokenOrigin token = token(KIOSK, "password");
        assertThat(token.isRevoked(view())).isFalse();

        world.change(Devices.logOut(identity(KIOSK), Logout.Reason.ORDERED, START, view()));
        assertThat(token.isRevoked(view())).isTrue();
        world.change(Revocations.ofIdentity(identity(KIOSK), START.plusSeconds(5), view()));
        assertEnded(EndCause.REVOKED, token);

        world.change(Revocations.ofAll(view(), START.plusSeconds(2)));
        assertThat(token.revokedUntil(view())).isEqualTo(START.plusSeconds(5));
        world.change(Revocations.ofAll(view(), START.plusSeconds(8)));
        assertThat(token.revokedUntil(view())).isEqualTo(START.plusSeconds(8));
    }

    @Test
    void aForbiddenAppEndsButNotTheBrowser() {
        world.edit(SsoProviders.TYPE, provider -> provider.withAppsForbidden(true));

        assertEnded(EndCause.APPS_FORBIDDEN, token(LAPTOP, "key"));
        assertHold(browser(false));
    }

    @Test
    void aNewPasswordEndsAllLoginsButTheOneThatSetIt() {
        Origin[] all = allOfKiosk();
        Authenticator before = Samples.password("password", "kiosk", "kiosk");
        Authenticator.Password second =
                new Authenticator.Password("kiosk", "bmV3", "bmV3").withSetBy(new ApiSessionId("kiosk-session"));

        world.change(Samples.replace(
                Authenticators.TYPE,
                before,
                new Authenticator(before.id(), before.meta().touched(world.now), KIOSK, second)));

        assertEnded(EndCause.NEW_PASSWORD, all[0], all[2]);
        assertHold(all[1], command(KIOSK));
        ApiSession other = Samples.apiSession("other", "kiosk", "password");
        assertThat(assuming(put(other), new StoredOrigin(other.id())).cause()).contains(EndCause.NEW_PASSWORD);
    }

    @Test
    void aDeletedCredentialEndsItsCommandsAlsoAfterItsRevocationHasExpired() {
        Origin command = command(KIOSK);

        world.change(new Change.Delete(Authenticators.TYPE, new AuthenticatorId("password")));
        assertEnded(EndCause.CREDENTIAL_REFUSED, token(KIOSK, "password"), command);

        world.change(new Change.Delete(Revocations.TYPE, new RevocationId("password")));
        assertEnded(EndCause.CREDENTIAL_REFUSED, command);
    }

    @Test
    void aCommandNamesTheThirdPartiesThatCanVouchForItsIdentity() {
        world.change(
                put(Cas.TYPE, Samples.ca("open", true)),
                put(Cas.TYPE, Samples.ca("closed", false)),
                put(Samples.identity("bare")));
        world.change(put(ExternalJwtSigners.TYPE, Samples.signer("off", "off").withEnabled(false)));
        assertThat(command(KIOSK).credentials()).containsExactly("password");
        assertThat(command(LAPTOP).credentials()).containsExactly("key");
        assertThat(command(new IdentityId("bare")).credentials()).containsExactly("company");

        world.change(Samples.replace(
                Identities.TYPE, identity(KIOSK), identity(KIOSK).withExternalId("kiosk-7")));

        assertThat(command(KIOSK).credentials()).containsExactly("password", "open", "company");
    }

    @Test
    void aCommandEndsWithItsCertificateUnlessThePolicyAcceptsExpiredOnes() {
        Instant end = WebWorld.CA.getNotAfter().toInstant();
        Authenticator.Certificate real = new Authenticator.Certificate(
                Fingerprint.of(WebWorld.CA), Pem.write(List.of(WebWorld.CA)), true, null, null);
        world.change(put(new Authenticator(new AuthenticatorId("real"), Samples.META, KIOSK, real)));
        world.now = end.minusSeconds(1);
        assertThat(verdict(command(KIOSK))).isEqualTo(Verdict.UNLIMITED);

        editPolicy(policy -> policy.withCertAllowExpired(false));
        Origin command = command(KIOSK);
        assertThat(verdict(command)).isEqualTo(new Verdict.Until(end));

        world.now = end;
        assertEnded(EndCause.CERTIFICATE_EXPIRED, command);
        assertThat(command(KIOSK).credentials()).containsExactly("password");
        assertHold(command(KIOSK));
    }

    @Test
    void aLoginEndsWithItsCertificateUnlessThePolicyAcceptsExpiredOnes() {
        StoredOrigin session = stored(LAPTOP, "key");
        ApiSessionCertificate other =
                Samples.apiSessionCertificate("issued", session.apiSessionId().value());
        Fingerprint proved = view().get(ApiSessions.TYPE, session.apiSessionId())
                .orElseThrow()
                .certFingerprints()
                .get(0);
        world.change(put(
                ApiSessionCertificates.TYPE,
                new ApiSessionCertificate(
                        other.id(),
                        other.meta(),
                        other.apiSessionId(),
                        other.subject(),
                        other.fingerprint(),
                        other.validFrom(),
                        world.now,
                        other.pem())));
        Change strict = put(
                AuthPolicies.TYPE,
                view().get(AuthPolicies.TYPE, AuthPolicies.DEFAULT)
                        .orElseThrow()
                        .withCertAllowExpired(false));
        assertThat(assuming(strict, session).holds())
                .as("with an expired certificate for routers")
                .isTrue();
        world.change(put(
                ApiSessionCertificates.TYPE,
                new ApiSessionCertificate(
                        new ApiSessionCertificateId("own"),
                        other.meta(),
                        other.apiSessionId(),
                        other.subject(),
                        proved,
                        other.validFrom(),
                        world.now,
                        other.pem())));
        assertHold(session);

        assertThat(assuming(strict, session).cause()).contains(EndCause.CERTIFICATE_EXPIRED);
        assertEnded(
                EndCause.CERTIFICATE_EXPIRED,
                token(KIOSK, "any").with(new FirstFactor(Set.of(), null, false, world.now)));
    }

    @Test
    void aTokenEndsWhenItsPolicyOrWhoeverVouchedForItRefusesItsFirstFactor() {
        world.change(put(Cas.TYPE, Samples.ca("open", true)), put(Cas.TYPE, Samples.ca("closed", false)));
        List<Origin> usual = List.of(
                token(KIOSK, FirstFactor.Method.PASSWORD, null, true),
                token(KIOSK, FirstFactor.Method.CERTIFICATE, null, true),
                token(KIOSK, FirstFactor.Method.CERTIFICATE, "open", true),
                token(KIOSK, FirstFactor.Method.EXTERNAL_TOKEN, null, true),
                token(KIOSK, FirstFactor.Method.EXTERNAL_TOKEN, "company", true));
        AuthPolicy nothing = view().get(AuthPolicies.TYPE, AuthPolicies.DEFAULT)
                .orElseThrow()
                .with()
                .updbAllowed(false)
                .certAllowed(false)
                .extJwt(new AuthPolicy.ExternalTokens(false, List.of()))
                .build();

        assertHold(usual.toArray(Origin[]::new));
        assertThat(usual)
                .allMatch(origin ->
                        assuming(put(AuthPolicies.TYPE, nothing), origin).endedBy(EndCause.CREDENTIAL_REFUSED));
        assertEnded(
                EndCause.CREDENTIAL_REFUSED,
                token(KIOSK, FirstFactor.Method.CERTIFICATE, "closed", true),
                token(KIOSK, FirstFactor.Method.CERTIFICATE, "", true),
                token(KIOSK, FirstFactor.Method.EXTERNAL_TOKEN, "unknown", true));
    }

    @Test
    void strictModeEndsOnlyEarlierLoginsWhoseTokensWorkAlone() {
        Origin bearer = token(KIOSK, FirstFactor.Method.PASSWORD, null, true);
        Change later = StrictModes.on(START.plusSeconds(1));

        assertThat(assuming(later, bearer).cause()).contains(EndCause.STRICT_MODE);
        assertThat(assuming(later, stored(KIOSK, "password")).cause()).contains(EndCause.STRICT_MODE);
        assertThat(assuming(later, token(KIOSK, FirstFactor.Method.PASSWORD, null, false))
                        .holds())
                .isTrue();
        assertThat(assuming(StrictModes.on(START), bearer).holds()).isTrue();
    }

    @Test
    void aStricterPolicyAndARestoreRevokeAllButLegacySessionsAndNoLaterLogin() {
        Origin[] all = {token(LAPTOP, "key"), command(LAPTOP), browser(true), portal("example.com")};

        world.change(Revocations.ofAll(view(), world.now));

        assertEnded(EndCause.REVOKED, all);
        assertHold(command(LAPTOP), portal("example.com"));
    }

    @Test
    void aBrowserNeedsItsCodeAndAPolicyThatItCanMeet() {
        AuthPolicy usual = view().get(AuthPolicies.TYPE, AuthPolicies.DEFAULT).orElseThrow();
        Change totp = put(AuthPolicies.TYPE, usual.withSecondary(new AuthPolicy.SecondFactors(true, null)));

        assertThat(assuming(totp, browser(false)).cause()).contains(EndCause.SECOND_FACTOR_MISSING);
        assertThat(assuming(totp, browser(true)).holds()).isTrue();

        assertThat(assuming(put(AuthPolicies.TYPE, usual.withCertAllowed(false)), browser(true))
                        .holds())
                .isFalse();

        world.change(KeyReplacements.replace(view(), KeyReplacements.Keys.ASSERTION_KEYS, world.now));
        assertEnded(EndCause.KEYS_REPLACED, browser(true));
    }

    @Test
    void onlyALoginWithADeviceCanPassAPostureCheck() {
        List<Origin> withDevice = List.of(token(LAPTOP, "key"), command(LAPTOP), new Origin.NextLogin(LAPTOP));
        List<Origin> without = List.of(browser(false), new Origin.Tunneler(KIOSK), stored(LAPTOP, "key"));
        assertThat(without)
                .allMatch(origin -> Verdicts.of(view(), origin, DIAL, world.now).holds());

        world.change(put(Samples.postureCheck("domain", new PostureCheck.Domains(List.of("corp")))));
        world.edit(ServicePolicies.TYPE, policy -> Samples.guarded(policy, "@domain"));

        assertThat(withDevice)
                .allMatch(origin -> Verdicts.of(view(), origin, DIAL, world.now).holds());
        assertThat(without)
                .allMatch(origin -> Verdicts.of(view(), origin, DIAL, world.now).endedBy(EndCause.NOT_PERMITTED));
    }

    @Test
    void aUseNeedsARouterThatBothPoliciesAllow() {
        Use over = Use.over(new RouterId("r1"), DIAL.service(), PolicyType.DIAL);
        stored(KIOSK, "password");
        Session session = Samples.session("dial", "kiosk-session", "kiosk", "db");
        world.change(
                put(Samples.router("r1", false)),
                put(Samples.serviceEdgeRouterPolicy("all", Semantic.ANY_OF, List.of("#all"), List.of("#all"))));
        assertThat(Verdicts.of(view(), token(KIOSK, "password"), over, world.now)
                        .cause())
                .contains(EndCause.ROUTER_NOT_PERMITTED);
        assertThat(Verdicts.of(view(), session, world.now).cause()).contains(EndCause.ROUTER_NOT_PERMITTED);

        world.change(put(Samples.edgeRouterPolicy("all", Semantic.ANY_OF, List.of("#all"), List.of("#all"))));

        assertThat(Verdicts.of(view(), token(KIOSK, "password"), over, world.now)
                        .holds())
                .isTrue();
        assertThat(Verdicts.of(view(), session, world.now).holds()).isTrue();
    }

    @Test
    void theOriginOfACommandHasALimit() {
        assertThat(CommandOrigin.read(KIOSK, "/" + "x".repeat(65_535))).isPresent();
        assertThat(CommandOrigin.read(KIOSK, "/" + "x".repeat(65_536))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no slash", "/%"})
    void otherTextIsNoOriginOfACommand(String text) {
        assertThat(CommandOrigin.read(KIOSK, text)).isEmpty();
    }
}
