package io.zitipekko.actors.model.policy.verdict;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.ApiSessionCertificate;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Logout;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.entity.Session;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.SessionId;
import io.zitipekko.actors.model.policy.ClientKind;
import io.zitipekko.actors.model.policy.EarlierRevocations;
import io.zitipekko.actors.model.policy.PostureAccess;
import io.zitipekko.actors.model.type.ApiSessionCertificates;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Logouts;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.Sessions;
import io.zitipekko.actors.model.type.StrictModes;
import io.zitipekko.actors.model.type.people.Apps;
import io.zitipekko.actors.model.type.people.DefaultPassword;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.Leavers;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ProviderPolicies;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.registry.Orphans;
import io.zitipekko.actors.model.type.web.KeyReplacements;
import io.zitipekko.transport.identity.Fingerprint;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether something that lasts may go on. Callers ask at each use, so access ends with the commit that removes its basis,
 * even if an actor closes the session later. Routers have their own check. Pure.
 */
public final class Verdicts {
    private Verdicts() {}

    /** Whether the login holds. One that lacks a second factor does, so that it can give that factor. */
    public static Verdict of(ModelView view, Origin origin, Instant now) {
        return switch (origin) {
            case TokenOrigin token -> token(view, token, now);
            case StoredOrigin stored ->
                Orphans.standing(view, ApiSessions.TYPE, stored.apiSessionId())
                        .map(session -> stored(view, session, now))
                        .orElse(new Verdict.Ended(EndCause.SESSION_ENDED));
            case BrowserOrigin browser -> browser(view, browser, now);
            case PortalOrigin portal -> portal(view, portal, now);
            case CommandOrigin command -> command(view, command, now);
            case Origin.NextLogin _, Origin.Tunneler _ -> identity(view, identityOf(view, origin), Instant.MAX, now);
        };
    }

    /** Whether the login holds, and may use a service. */
    public static Verdict of(ModelView view, Origin origin, Use use, Instant now) {
        Verdict login = of(view, origin, now);
        return login.holds() ? login.and(use(view, origin, use, now)) : login;
    }

    /** Whether a legacy service session has a permission, and a router at which to use it. It may wait for a second factor. */
    public static Verdict of(ModelView view, Session session, Instant now) {
        Use use = Use.of(session.serviceId(), session.type());
        return permission(view, new StoredOrigin(session.apiSessionId()), session.identityId(), use, now)
                .and(unless(
                        view.policies()
                                .routers(session.identityId(), use.service(), use.type())
                                .isEmpty(),
                        EndCause.ROUTER_NOT_PERMITTED));
    }

    /** Whether the identity could log in now, if it had a credential. */
    public static Verdict ofNextLogin(ModelView view, IdentityId identity, Instant now) {
        return of(view, new Origin.NextLogin(identity), now);
    }

    /** The same, if neither the identity nor its person were shut out. */
    public static Verdict onceEnabled(ModelView view, IdentityId identity, Instant now) {
        return enabled(view, identity, Instant.MAX, now);
    }

    /** Whether an administrator or a provider has shut the identity out at this time. {@link Instant#MAX} leaves out lockouts that expire. */
    public static boolean isDisabled(ModelView view, Identity identity, Instant now) {
        return ofNextLogin(view, identity.id(), now).isDisabled();
    }

    private static IdentityId identityOf(ModelView view, Origin origin) {
        return switch (origin) {
            case TokenOrigin token -> token.identityId();
            case StoredOrigin stored ->
                view.get(ApiSessions.TYPE, stored.apiSessionId()).orElseThrow().identityId();
            case BrowserOrigin browser -> browser.device();
            case CommandOrigin command -> command.identity();
            case Origin.NextLogin next -> next.identity();
            case Origin.Tunneler tunneler -> tunneler.identity();
            case PortalOrigin _ ->
                throw new IllegalArgumentException(origin + " has no identity, and so uses no service");
        };
    }

    /**
     * What all logins of an identity share.
     *
     * @param ssoLogin when a provider's token opened this login; {@link Instant#MAX} for other credentials
     */
    private static Verdict identity(ModelView view, IdentityId id, Instant ssoLogin, Instant now) {
        Identity identity = view.get(Identities.TYPE, id).orElse(null);
        if (identity == null) {
            return new Verdict.Ended(EndCause.IDENTITY_DELETED);
        }
        if (identity.disabled(now)) {
            // A person who is blocked has only disabled devices.
            return Devices.owner(view, id)
                    .map(Verdicts::of)
                    .orElse(Verdict.UNLIMITED)
                    .and(new Verdict.Ended(EndCause.IDENTITY_DISABLED));
        }
        return enabled(view, id, ssoLogin, now);
    }

    private static Verdict enabled(ModelView view, IdentityId id, Instant ssoLogin, Instant now) {
        Device device = view.get(Devices.TYPE, id).orElse(null);
        if (device != null && Apps.forbiddenBy(view, id).isPresent()) {
            return new Verdict.Ended(EndCause.APPS_FORBIDDEN);
        }
        // Before the end of an SSO login, so that no client asks its user for a login that would be refused.
        if (Restores.awaitConfirmation(view)
                && view.get(Identities.TYPE, id).filter(Identity::admin).isEmpty()) {
            return new Verdict.Ended(EndCause.RESTORE_UNCONFIRMED);
        }
        if (device == null) {
            return Verdict.UNLIMITED;
        }
        if (device.loggedOutAt() != null) {
            boolean left = Devices.owner(view, id)
                    .filter(person -> Leavers.includes(view, person, now))
                    .isPresent();
            return new Verdict.Ended(left ? EndCause.MAY_NOT_JOIN : EndCause.LOGGED_OUT);
        }
        return until(LoginPeriods.end(view, id, ssoLogin).orElse(Instant.MAX), EndCause.SSO_LOGIN_EXPIRED, now);
    }

    /** Whether a person may have any access. */
    public static Verdict of(Person person) {
        return unless(person.revokedAt() != null, EndCause.PERSON_REVOKED)
                .and(unless(!person.active(), EndCause.PERSON_DEACTIVATED));
    }

    /** Whether a person may log in with an ID token that their provider has issued at this time. */
    public static Verdict of(Person person, Instant issuedAt) {
        return of(person).and(unless(issuedAt.isBefore(People.loggedOutAt(person)), EndCause.LOGGED_OUT));
    }

    private static Verdict token(ModelView view, TokenOrigin token, Instant now) {
        FirstFactor factor = token.firstFactor().orElse(null);
        boolean bySso = factor != null && factor.methods().contains(FirstFactor.Method.EXTERNAL_TOKEN);
        Verdict verdict = identity(view, token.identityId(), bySso ? token.since() : Instant.MAX, now)
                .and(revoked(view, token.revocation(view)));
        if (factor == null || !verdict.holds()) {
            return verdict;
        }
        // Routers may have the bearer tokens of a login from before strict mode, and their clients would keep sending
        // them.
        boolean lax = factor.bearer()
                && StrictModes.since(view)
                        .filter(since -> token.since().getEpochSecond() < since.getEpochSecond())
                        .isPresent();
        return verdict.and(until(factor.certificateEnd(), EndCause.CERTIFICATE_EXPIRED, now))
                .and(unless(lax, EndCause.STRICT_MODE))
                .and(
                        factor.methods().contains(FirstFactor.Method.PASSWORD)
                                ? password(view, token.identityId(), now)
                                : Verdict.UNLIMITED)
                .and(unless(!factor.isAdmitted(view, policy(view, token.identityId())), EndCause.CREDENTIAL_REFUSED));
    }

    private static Verdict password(ModelView view, IdentityId id, Instant now) {
        Instant end = view.get(Identities.TYPE, id)
                .map(identity -> DefaultPassword.end(view, identity, now))
                .orElse(Instant.MAX);
        return until(end, EndCause.CREDENTIAL_REFUSED, now);
    }

    private static Verdict stored(ModelView view, ApiSession session, Instant now) {
        IdentityId id = session.identityId();
        Instant since = session.meta().createdAt();
        String marks = session.id().value();
        // A lockout may expire before the sessions from before it are deleted.
        Instant lockout =
                view.get(Identities.TYPE, id).map(Identity::disabledAt).orElse(Instant.MIN);
        Optional<Revocation> newPassword = Optional.ofNullable(session.authenticatorId())
                .flatMap(own -> Revocations.find(view, Revocation.Type.CREDENTIAL, own.value()))
                .filter(revocation -> revocation.ends(since) && !EarlierRevocations.spares(revocation, marks));
        return identity(view, id, session.signerLogin() == null ? Instant.MAX : since, now)
                .and(unless(!since.isAfter(lockout), EndCause.IDENTITY_DISABLED))
                .and(loggedOut(view, id, since, marks))
                .and(revoked(view, newPassword))
                .and(unless(!ApiSessions.byStrictMode(view, session), EndCause.STRICT_MODE))
                .and(unless(!ApiSessions.admitted(view, session), EndCause.CREDENTIAL_REFUSED))
                .and(
                        session.signerLogin() == null && !ApiSessions.byCertificate(view, session)
                                ? password(view, id, now)
                                : Verdict.UNLIMITED)
                .and(until(certificateEnd(view, session), EndCause.CERTIFICATE_EXPIRED, now));
    }

    private static Instant certificateEnd(ModelView view, ApiSession session) {
        if (AuthPolicies.admitExpired(view, session.identityId())) {
            return Instant.MAX;
        }
        return ApiSessions.loginCertificate(view, session)
                .flatMap(proved -> endOf(view, session, proved)
                        .map(end -> Optional.ofNullable(session.authenticatorId())
                                .flatMap(own -> Authenticators.renewedUntil(view, own, proved))
                                .orElse(end)))
                .orElse(Instant.MAX);
    }

    private static Optional<Instant> endOf(ModelView view, ApiSession session, Fingerprint proved) {
        return view.findAll(ApiSessionCertificates.TYPE, ApiSessionCertificates.BY_API_SESSION, session.id()).stream()
                .filter(certificate -> certificate.fingerprint().equals(proved))
                .findFirst()
                .map(ApiSessionCertificate::validTo);
    }

    private static Verdict browser(ModelView view, BrowserOrigin browser, Instant now) {
        IdentityId device = browser.device();
        // The thief of a controller may have had an earlier session signed by another controller.
        Instant replaced = KeyReplacements.last(view, KeyReplacements.Keys.ASSERTION_KEYS);
        boolean suffices = LoginPeriods.provider(view, device)
                .filter(provider ->
                        ProviderPolicies.unmetInBrowser(view, provider).isEmpty()
                                && (browser.totp() || !ProviderPolicies.demandsTotp(view, provider)))
                .isPresent();
        return identity(view, device, browser.loginAt(), now)
                .and(until(browser.expiresAt(), EndCause.SESSION_ENDED, now))
                .and(unless(!browser.since().isAfter(replaced), EndCause.KEYS_REPLACED))
                .and(unless(!suffices, EndCause.SECOND_FACTOR_MISSING))
                .and(revoked(
                        view,
                        new TokenOrigin(List.of(), browser.id(), device, List.of(), browser.since()).revocation(view)));
    }

    private static Verdict portal(ModelView view, PortalOrigin portal, Instant now) {
        Person person = view.get(People.TYPE, portal.person()).orElse(null);
        SsoProvider provider =
                person == null ? null : SsoProviders.of(view, person).orElse(null);
        if (person == null || provider == null) {
            return new Verdict.Ended(EndCause.IDENTITY_DELETED);
        }
        String domain = portal.domain();
        Optional<Revocation> ofPolicy = Revocations.find(
                        view,
                        Revocation.Type.CREDENTIAL,
                        provider.authPolicyId().value())
                .filter(revocation ->
                        revocation.ends(portal.loginAt()) && !EarlierRevocations.spares(revocation, portal.earlier()));
        return of(person)
                .and(unless(Restores.awaitConfirmation(view), EndCause.RESTORE_UNCONFIRMED))
                .and(unless(
                        Leavers.includes(view, person, now) || (domain != null && !provider.admitsDomain(domain)),
                        EndCause.MAY_NOT_JOIN))
                .and(unless(!PortalOrigin.version(person).equals(portal.version()), EndCause.LOGGED_OUT))
                .and(revoked(view, ofPolicy))
                .and(until(LoginPeriods.end(provider, portal.loginAt()), EndCause.SSO_LOGIN_EXPIRED, now));
    }

    private static Verdict command(ModelView view, CommandOrigin command, Instant now) {
        IdentityId id = command.identity();
        Verdict verdict = identity(view, id, Instant.MAX, now).and(loggedOut(view, id, Instant.MIN, command.earlier()));
        if (!verdict.holds()) {
            return verdict;
        }
        Identity identity = view.get(Identities.TYPE, id).orElseThrow();
        return verdict.and(revoked(
                        view,
                        Revocations.ofLogins(view, id, command.credentials()).stream()
                                .filter(revocation -> !EarlierRevocations.spares(revocation, command.earlier()))
                                .findFirst()))
                .and(unless(
                        !CommandOrigin.credentials(view, identity).containsAll(command.credentials()),
                        EndCause.CREDENTIAL_REFUSED))
                .and(until(certificateEnd(view, command), EndCause.CERTIFICATE_EXPIRED, now));
    }

    private static Instant certificateEnd(ModelView view, CommandOrigin command) {
        return view.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, command.identity()).stream()
                .filter(own -> command.credentials().contains(own.id().value()))
                .map(own -> CommandOrigin.end(view, own))
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    private static Verdict loggedOut(ModelView view, IdentityId id, Instant since, String marks) {
        return view.get(Logouts.TYPE, id)
                .filter(logout ->
                        !since.isAfter(logout.at()) && !EarlierRevocations.precedes(id.value(), logout.at(), marks))
                .<Verdict>map(logout -> new Verdict.Ended(cause(logout)))
                .orElse(Verdict.UNLIMITED);
    }

    private static EndCause cause(Logout logout) {
        return switch (logout.reason()) {
            case DISABLED -> EndCause.IDENTITY_DISABLED;
            case RE_ENROLLED -> EndCause.RE_ENROLLED;
            case MAY_NOT_JOIN -> EndCause.MAY_NOT_JOIN;
            case ORDERED -> EndCause.LOGGED_OUT;
        };
    }

    private static Verdict revoked(ModelView view, Optional<Revocation> found) {
        return found.isEmpty() ? Verdict.UNLIMITED : new Verdict.Ended(cause(view, found.get()));
    }

    private static EndCause cause(ModelView view, Revocation revocation) {
        String id = revocation.id().value();
        return switch (revocation.type()) {
            case JTI -> EndCause.REVOKED;
            case API_SESSION -> EndCause.SESSION_ENDED;
            case IDENTITY ->
                view.get(Logouts.TYPE, new IdentityId(id))
                        .filter(logout -> logout.meta()
                                .updatedAt()
                                .equals(revocation.meta().createdAt()))
                        .map(Verdicts::cause)
                        .orElse(EndCause.REVOKED);
            case CREDENTIAL ->
                view.get(Authenticators.TYPE, new AuthenticatorId(id)).isPresent()
                        ? (StrictModes.since(view)
                                        .equals(Optional.of(revocation.meta().createdAt()))
                                ? EndCause.STRICT_MODE
                                : EndCause.NEW_PASSWORD)
                        : view.get(AuthPolicies.TYPE, new AuthPolicyId(id)).isPresent()
                                ? EndCause.REVOKED
                                : EndCause.CREDENTIAL_REFUSED;
        };
    }

    private static Verdict use(ModelView view, Origin origin, Use use, Instant now) {
        IdentityId identity = identityOf(view, origin);
        Verdict verdict = Verdict.UNLIMITED;
        if (origin instanceof StoredOrigin stored) {
            SessionId session = stored.session();
            // A required token of an external signer came with the request for the service session.
            verdict = unless(
                            !Mfas.givenIn(
                                    view,
                                    view.get(ApiSessions.TYPE, stored.apiSessionId())
                                            .orElseThrow()),
                            EndCause.SECOND_FACTOR_MISSING)
                    .and(unless(
                            session != null
                                    && Orphans.standing(view, Sessions.TYPE, session)
                                            .isEmpty(),
                            EndCause.SERVICE_SESSION_ENDED));
        }
        RouterId router = use.router().orElse(null);
        // An administrator may log in to confirm, but may be one who was revoked.
        return verdict.and(unless(Restores.awaitConfirmation(view), EndCause.RESTORE_UNCONFIRMED))
                .and(permission(view, origin, identity, use, now))
                .and(unless(
                        router != null && !view.policies().mayUse(identity, use.service(), router, use.type()),
                        EndCause.ROUTER_NOT_PERMITTED));
    }

    /** The model has only the posture of legacy sessions. Routers know that of other devices, and a browser has none. */
    private static Verdict permission(ModelView view, Origin origin, IdentityId identity, Use use, Instant now) {
        return switch (origin) {
            case StoredOrigin stored -> {
                Instant end =
                        PostureAccess.grantedUntil(view, stored.apiSessionId(), identity, use.service(), use.type());
                yield until(end, EndCause.NOT_PERMITTED, now);
            }
            case BrowserOrigin _ -> permission(view, ClientKind.BROWSER, identity, use);
            case Origin.Tunneler _ -> permission(view, ClientKind.ROUTER, identity, use);
            case TokenOrigin _, CommandOrigin _, PortalOrigin _, Origin.NextLogin _ ->
                permission(view, ClientKind.DEVICE, identity, use);
        };
    }

    private static Verdict permission(ModelView view, ClientKind kind, IdentityId identity, Use use) {
        return unless(!kind.hasPolicy(view, identity, use.service(), use.type()), EndCause.NOT_PERMITTED);
    }

    /** An identity refers to its policy, so that cannot be deleted. */
    private static AuthPolicy policy(ModelView view, IdentityId identity) {
        return view.get(Identities.TYPE, identity)
                .flatMap(known -> view.get(AuthPolicies.TYPE, known.authPolicyId()))
                .orElseThrow();
    }

    private static Verdict unless(boolean ended, EndCause cause) {
        return ended ? new Verdict.Ended(cause) : Verdict.UNLIMITED;
    }

    private static Verdict until(Instant deadline, EndCause cause, Instant now) {
        return deadline.equals(Instant.MAX) || now.isBefore(deadline)
                ? new Verdict.Until(deadline)
                : new Verdict.Ended(cause);
    }
}
