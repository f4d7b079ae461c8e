package io.zitipekko.actors.controller.session;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.controller.cleanup.Presence;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.QuorumRounds;
import io.zitipekko.actors.controller.enrollment.AuthenticatorRenewals;
import io.zitipekko.actors.controller.enrollment.EnrollmentTokens;
import io.zitipekko.actors.controller.enrollment.Enrollments;
import io.zitipekko.actors.controller.enrollment.JobEnrollments;
import io.zitipekko.actors.controller.enrollment.RouterNames;
import io.zitipekko.actors.controller.enrollment.RouterRenewals;
import io.zitipekko.actors.controller.enrollment.TokenEnrollments;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.identity.LiveIdentities;
import io.zitipekko.actors.controller.login.CertificateLogin;
import io.zitipekko.actors.controller.login.LoginReports;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.controller.login.account.AccountLogins;
import io.zitipekko.actors.controller.login.account.AccountTokens;
import io.zitipekko.actors.controller.login.external.ExternalTokens;
import io.zitipekko.actors.controller.login.external.JobTokens;
import io.zitipekko.actors.controller.login.external.PortalSessions;
import io.zitipekko.actors.controller.login.password.GuessLimit;
import io.zitipekko.actors.controller.login.password.PasswordHashing;
import io.zitipekko.actors.controller.login.password.PasswordLogin;
import io.zitipekko.actors.controller.login.totp.TotpEnrollments;
import io.zitipekko.actors.controller.session.browser.BrowserSessions;
import io.zitipekko.actors.controller.session.store.PolicyDialAuthorizer;
import io.zitipekko.actors.controller.session.store.ServiceChanges;
import io.zitipekko.actors.controller.session.store.ServiceSessions;
import io.zitipekko.actors.controller.session.store.SessionCertificates;
import io.zitipekko.actors.controller.session.store.StoredApiSessions;
import io.zitipekko.actors.controller.session.token.SessionArrivals;
import io.zitipekko.actors.controller.session.token.TokenRevocations;
import io.zitipekko.actors.controller.session.token.TokenSessions;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.token.ServiceSessionTokens;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.actors.token.oidc.OidcTokens;
import io.zitipekko.actors.token.oidc.TotpTokens;
import io.zitipekko.transport.identity.RootPins;
import io.zitipekko.transport.thread.Timers;
import java.time.Clock;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * The services of one controller for log-in, sessions and enrollment. {@link #start} needs an actor system
 * with {@code ziti-sessions.conf} in its configuration. The actors end with the system.
 *
 * @param identities the actors of identities and API sessions
 * @param presence knows which ephemeral identities are present
 * @param apiSessions log-in and legacy API sessions
 * @param tokenSessions API sessions of access tokens
 * @param arrivals waits for sessions that another controller has just made
 * @param accessTokens signs and verifies access tokens
 * @param revocations revokes access tokens and refresh tokens
 * @param serviceSessions permissions to dial and bind services
 * @param postures the posture data of devices
 * @param certificates certificates of API sessions
 * @param certificateSigner signs these certificates
 * @param serviceSessionTokens signs and verifies the tokens of service sessions
 * @param dialAuthorizer decides about dials and terminators for routers
 * @param peers tells the ends of verified connections who the other is
 * @param serviceChanges tells an identity when its services last changed
 * @param enrollments enrolls identities and routers
 * @param jobEnrollments enrolls CI jobs by join rules
 * @param enrollmentTokens signs enrollment tokens
 * @param authenticatorRenewals renews the certificates and passwords of identities
 * @param routerRenewals renews the certificates of routers
 * @param passwords creates and checks password hashes
 * @param passwordLogin finds the identity for a user name and a password
 * @param loginReports tells of refused log-ins
 * @param oneTimePasswords one-time passwords as second factors
 * @param totpTokens signs tokens that prove a one-time password to routers
 * @param externalTokens verifies the tokens of external JWT signers
 * @param portal the sessions of people in the portal
 * @param browsers their sessions in web apps
 * @param tokenEnrollments enrolls identities by such tokens
 */
@RecordBuilder
public record SessionServices(
        LiveIdentities identities,
        Presence presence,
        ApiSessions apiSessions,
        TokenSessions tokenSessions,
        SessionArrivals arrivals,
        OidcTokens accessTokens,
        TokenRevocations revocations,
        ServiceSessions serviceSessions,
        PostureReports postures,
        SessionCertificates certificates,
        SessionCertificateSigner certificateSigner,
        ServiceSessionTokens serviceSessionTokens,
        DialAuthorizer dialAuthorizer,
        PeerLookup peers,
        ServiceChanges serviceChanges,
        Enrollments enrollments,
        JobEnrollments jobEnrollments,
        EnrollmentTokens enrollmentTokens,
        AuthenticatorRenewals authenticatorRenewals,
        RouterRenewals routerRenewals,
        PasswordHashing passwords,
        PasswordLogin passwordLogin,
        LoginReports loginReports,
        TotpEnrollments oneTimePasswords,
        TotpTokens totpTokens,
        ExternalTokens externalTokens,
        AccountLogins accounts,
        PortalSessions portal,
        BrowserSessions browsers,
        TokenEnrollments tokenEnrollments) {
    private static final int WAITING_FOR_HASHES = 64;
    private static final int WAITING_FOR_SIGNATURES = 256;
    private static final int WAITING_FOR_PEERS = 1024;
    private static final int WAITING_FOR_JOBS = 512;
    private static final int WAITING_FOR_KEYS = 64;

    /**
     * Starts the actors and creates the services.
     *
     * @param model the model of this controller
     * @param cluster the controllers of the network
     * @param events receives an event for each log-in
     */
    public static SessionServices start(
            ActorSystem<?> system,
            Model model,
            ControllerCluster cluster,
            SessionSettings settings,
            EventBus events,
            Clock clock) {
        BoundedWork hashing = new BoundedWork(
                system.dispatchers().lookup(DispatcherSelector.fromConfig("ziti.password-hashing")),
                WAITING_FOR_HASHES,
                "password hashing");
        BoundedWork signing = new BoundedWork(
                system.dispatchers().lookup(DispatcherSelector.fromConfig("ziti.certificate-signing")),
                WAITING_FOR_SIGNATURES,
                "certificate signing");

        TimeOrderedIds ids = new TimeOrderedIds(clock);
        PasswordHashing passwords = new PasswordHashing(hashing);
        LiveIdentities identities = LiveIdentities.start(
                system, model, cluster, passwords, settings.timeout(), settings.longestToken(), events, clock);
        Presence presence = Presence.start(system, model, cluster, identities.snapshots()::hasChannel);
        SessionCertificateSigner certificateSigner = new SessionCertificateSigner(settings.authority(), signing, ids);
        SignedTokens signed = new SignedTokens(
                settings.signingKey(),
                settings.trustedKeys(),
                clock,
                () -> model.view().index());
        SessionArrivals arrivals = new SessionArrivals(cluster, model, signed, clock, system.executionContext());
        ServiceSessionTokens serviceTokens = new ServiceSessionTokens(signed, settings.edgeApiAddress(), clock);
        EnrollmentTokens enrollmentTokens = new EnrollmentTokens(
                new SignedTokens(settings.servedKey(), settings.trustedKeys(), clock),
                settings.edgeApiAddress(),
                settings.enrollment().controlAddresses(),
                () -> RootPins.of(
                        model.view().count(Controllers.TYPE) == 0
                                ? List.of()
                                : settings.authority().publishedRoots()));
        ExternalTokens externalTokens = new ExternalTokens(
                model,
                settings.trustedKeys(),
                signed,
                settings.authority()::own,
                settings.keyFetch(),
                new BoundedWork(
                        system.dispatchers().lookup(DispatcherSelector.blocking()), WAITING_FOR_KEYS, "JWKS fetching"),
                clock,
                Timers.of(system));
        JobTokens jobTokens = new JobTokens(
                settings.keyFetch(),
                new BoundedWork(
                        system.dispatchers().lookup(DispatcherSelector.blocking()), WAITING_FOR_KEYS, "JWKS fetching"),
                new BoundedWork(
                        system.dispatchers().lookup(DispatcherSelector.fromConfig("ziti.certificate-signing")),
                        WAITING_FOR_JOBS,
                        "verification of jobs"),
                clock);
        GuessLimit guesses = new GuessLimit(clock, Timers.of(system));
        PasswordLogin passwordLogin = new PasswordLogin(model, passwords, identities, guesses, clock);
        LoginReports loginReports = new LoginReports(model, events, clock);
        ApiSessions apiSessions = new StoredApiSessions(
                model,
                settings.timeout(),
                new CertificateLogin(settings.authority()),
                passwordLogin,
                externalTokens,
                identities,
                loginReports,
                ids,
                clock);

        OidcTokens accessTokens = new OidcTokens(settings.signedTokens(model, clock), settings.longestToken(), clock);
        TokenSessions tokenSessions = new TokenSessions(model, accessTokens, settings.authority(), clock);
        RouterNames routerNames = new RouterNames(settings.enrollment().controlAddresses(), settings.edgeApiAddress());
        return SessionServicesBuilder.builder()
                .identities(identities)
                .presence(presence)
                .accounts(new AccountLogins(new AccountTokens(model, signed, clock), passwords, guesses, loginReports))
                .apiSessions(apiSessions)
                .tokenSessions(tokenSessions)
                .arrivals(arrivals)
                .accessTokens(accessTokens)
                .revocations(new TokenRevocations(model, settings.longestToken(), clock))
                .serviceSessions(new ServiceSessions(model, serviceTokens, ids, identities, events, clock))
                .postures(new PostureReports(model, identities, clock))
                .certificates(new SessionCertificates(
                        model, settings.authority(), certificateSigner, accessTokens, settings.longestToken(), clock))
                .certificateSigner(certificateSigner)
                .serviceSessionTokens(serviceTokens)
                .dialAuthorizer(
                        new PolicyDialAuthorizer(model, apiSessions, tokenSessions, arrivals, serviceTokens, clock))
                .peers(new PeerLookup(
                        model,
                        settings.authority(),
                        new Vouchers(signed, clock),
                        new BoundedWork(
                                system.dispatchers().lookup(DispatcherSelector.fromConfig("ziti.certificate-signing")),
                                WAITING_FOR_PEERS,
                                "peer verification"),
                        new QuorumRounds(cluster, Timers.of(system))::confirmCurrent,
                        cluster::hasFormerMember,
                        clock))
                .serviceChanges(new ServiceChanges(model, identities.snapshots()::devices, clock))
                .enrollments(new Enrollments(
                        model,
                        settings.authority(),
                        settings.enrollment(),
                        enrollmentTokens,
                        passwords,
                        signing,
                        routerNames,
                        clock,
                        Timers.of(system)))
                .jobEnrollments(new JobEnrollments(model, jobTokens, settings.authority(), signing, ids, clock))
                .enrollmentTokens(enrollmentTokens)
                .authenticatorRenewals(
                        new AuthenticatorRenewals(model, settings.authority(), passwords, identities, signing, clock))
                .routerRenewals(new RouterRenewals(model, settings.authority(), signing, routerNames, clock))
                .passwords(passwords)
                .passwordLogin(passwordLogin)
                .loginReports(loginReports)
                .oneTimePasswords(new TotpEnrollments(model, identities, settings.totpIssuer(), ids, clock))
                .totpTokens(new TotpTokens(signed, settings.edgeApiAddress(), clock))
                .externalTokens(externalTokens)
                .portal(new PortalSessions(model, externalTokens, signed, loginReports, clock))
                .browsers(new BrowserSessions(model, signed, events, clock))
                .tokenEnrollments(new TokenEnrollments(
                        model, externalTokens, settings.authority(), signing, ids, loginReports, clock))
                .build();
    }
}
