package io.zitipekko.actors.controller.session.store;

import io.zitipekko.actors.controller.session.ApiSessions;
import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.actors.controller.session.DialAuthorizer;
import io.zitipekko.actors.controller.session.DialDecision;
import io.zitipekko.actors.controller.session.DialDecision.Refusal;
import io.zitipekko.actors.controller.session.Parties;
import io.zitipekko.actors.controller.session.token.SessionArrivals;
import io.zitipekko.actors.controller.session.token.TokenSessions;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Session;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.SessionId;
import io.zitipekko.actors.model.policy.RouterRefusal;
import io.zitipekko.actors.model.policy.verdict.EndCause;
import io.zitipekko.actors.model.policy.verdict.SessionOrigin;
import io.zitipekko.actors.model.policy.verdict.StoredOrigin;
import io.zitipekko.actors.model.policy.verdict.Use;
import io.zitipekko.actors.model.policy.verdict.Verdict;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.actors.token.ServiceSessionClaims;
import io.zitipekko.actors.token.ServiceSessionTokens;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides by tokens, stored sessions and the newest policies, so that a lost right takes effect at once. */
public record PolicyDialAuthorizer(
        Model model,
        ApiSessions apiSessions,
        TokenSessions tokenSessions,
        SessionArrivals arrivals,
        ServiceSessionTokens tokens,
        InstantSource clock)
        implements DialAuthorizer {

    @Override
    public DialDecision decide(String apiSessionToken, String serviceSessionToken, PolicyType type, RouterId router) {
        DialDecision decision = judge(apiSessionToken, serviceSessionToken, type, router);
        return decision instanceof DialDecision.Denied denied
                ? early(denied, apiSessionToken, serviceSessionToken)
                : decision;
    }

    private DialDecision early(DialDecision.Denied denied, String... tokens) {
        boolean early = Stream.of(tokens).anyMatch(arrivals::mayArrive);
        return new DialDecision.Denied(denied.refusal(), denied.text(), early, denied.parties());
    }

    private DialDecision judge(String apiSessionToken, String serviceSessionToken, PolicyType type, RouterId router) {
        Optional<AuthenticatedSession> apiSession;
        try {
            apiSession = TokenSessions.isSigned(apiSessionToken)
                    ? Optional.of(tokenSessions.resolve(apiSessionToken))
                    : apiSessions.resolve(apiSessionToken);
        } catch (InvalidTokenException e) {
            return denied(
                    named(e, ""),
                    Refusal.INVALID_API_SESSION,
                    "the API session is unknown or expired: " + e.getMessage());
        }
        if (apiSession.isEmpty()) {
            return denied(Parties.UNKNOWN, Refusal.INVALID_API_SESSION, "the API session is unknown or expired");
        }
        AuthenticatedSession owner = apiSession.get();
        ServiceSessionClaims claims;
        try {
            claims = tokens.verify(serviceSessionToken);
        } catch (InvalidTokenException e) {
            return denied(
                    Parties.of(owner.identity().id(), ""),
                    Refusal.INVALID_SESSION,
                    "the service session token is not valid: " + e.getMessage());
        }
        Parties parties = Parties.of(owner.identity().id(), claims.serviceId().value());
        ModelView view = model.view();
        if (owner.access().isEmpty() && !Mfas.givenIn(view, owner.session())) {
            return denied(parties, Refusal.INVALID_API_SESSION, "the API session has not completed MFA");
        }
        Optional<Session> session = NamedSession.of(view, owner, claims);
        if (session.isEmpty()) {
            return denied(
                    parties,
                    Refusal.INVALID_SESSION,
                    "the service session is no longer valid, or belongs to another API session");
        }
        if (session.get().type() != type) {
            return denied(
                    parties,
                    Refusal.WRONG_SESSION_TYPE,
                    "a session for "
                            + ServiceSessionTokens.wireName(session.get().type()) + " (expected: "
                            + ServiceSessionTokens.wireName(type) + ")");
        }
        Optional<Service> service = view.get(Services.TYPE, session.get().serviceId());
        if (service.isEmpty()) {
            return denied(
                    parties,
                    Refusal.INVALID_SERVICE,
                    "service '" + session.get().serviceId() + "' does not exist");
        }
        SessionId id = session.get().id();
        return judge(
                view,
                new DialDecision.Allowed(owner.session(), owner.identity(), service.get(), id, right(owner, id)),
                type,
                router);
    }

    /** A token that has expired or was revoked still proves whose it was. */
    private static Parties named(InvalidTokenException refused, String service) {
        return new Parties(refused.subject().filter(EntityId::isPossible).map(IdentityId::new), service);
    }

    private static SessionOrigin right(AuthenticatedSession owner, SessionId session) {
        return owner.access()
                .<SessionOrigin>map(claims -> TokenSessions.right(claims, List.of(session.value())))
                .orElseGet(() -> new StoredOrigin(owner.session().id(), session));
    }

    @Override
    public DialDecision decide(String accessToken, IdentityId said, ServiceId service, RouterId router) {
        DialDecision decision = judge(accessToken, said, service, router);
        return decision instanceof DialDecision.Denied denied ? early(denied, accessToken) : decision;
    }

    private DialDecision judge(String accessToken, IdentityId said, ServiceId service, RouterId router) {
        AuthenticatedSession owner;
        try {
            owner = loggedIn(accessToken);
        } catch (InvalidTokenException e) {
            return invalid(e, service);
        }
        Parties parties = Parties.of(owner.identity().id(), service.value());
        if (!owner.identity().id().equals(said)) {
            return denied(
                    parties,
                    Refusal.INVALID_API_SESSION,
                    "the access token does not belong to identity '" + said + "'");
        }
        ModelView view = model.view();
        SessionOrigin right = TokenSessions.right(owner.access().orElseThrow(), List.of());
        Service known = view.get(Services.TYPE, service).orElse(null);
        EndCause cause = Verdicts.of(view, right, Use.over(router, service, PolicyType.DIAL), clock.instant())
                .cause()
                .orElse(null);
        if (known == null || cause == EndCause.NOT_PERMITTED) {
            return denied(
                    parties, Refusal.INVALID_SERVICE, "service '" + service + "' does not exist for this identity");
        }
        if (cause == EndCause.ROUTER_NOT_PERMITTED) {
            return denied(parties, Refusal.ACCESS_DENIED, RouterRefusal.text(view, said, service, router));
        }
        return cause == null
                ? new DialDecision.Allowed(owner.session(), owner.identity(), known, null, right)
                : denied(parties, Refusal.INVALID_API_SESSION, "the " + cause.text());
    }

    @Override
    public boolean mustVerify(String apiSessionToken, String serviceSessionToken) {
        return TokenSessions.isSigned(apiSessionToken) && !tokenSessions.remembers(apiSessionToken)
                || !serviceSessionToken.isEmpty() && !tokens.signatures().remembers(serviceSessionToken);
    }

    @Override
    public DialDecision decideBind(String accessToken, ServiceId service, RouterId router) {
        DialDecision decision = judgeBind(accessToken, service, router);
        return decision instanceof DialDecision.Denied denied ? early(denied, accessToken) : decision;
    }

    private DialDecision judgeBind(String accessToken, ServiceId service, RouterId router) {
        AuthenticatedSession owner;
        try {
            owner = loggedIn(accessToken);
        } catch (InvalidTokenException e) {
            return invalid(e, service);
        }
        ModelView view = model.view();
        Optional<Service> known = view.get(Services.TYPE, service);
        if (known.isEmpty()) {
            return denied(
                    Parties.of(owner.identity().id(), service.value()),
                    Refusal.INVALID_SERVICE,
                    "service '" + service + "' does not exist");
        }
        SessionOrigin right = TokenSessions.right(owner.access().orElseThrow());
        return judge(
                view,
                new DialDecision.Allowed(owner.session(), owner.identity(), known.get(), null, right),
                PolicyType.BIND,
                router);
    }

    /** A service session proves that the login had all its factors. Without one, that is checked here. */
    private AuthenticatedSession loggedIn(String accessToken) throws InvalidTokenException {
        AuthenticatedSession owner = tokenSessions.resolve(accessToken);
        if (!owner.authQueries().isEmpty()) {
            throw new InvalidTokenException(
                    InvalidTokenException.Reason.INVALID, "its login lacks a second factor that is now required");
        }
        return owner;
    }

    private static DialDecision invalid(InvalidTokenException reason, ServiceId service) {
        return denied(
                named(reason, service.value()),
                Refusal.INVALID_API_SESSION,
                "the access token is not valid: " + reason.getMessage());
    }

    @Override
    public DialDecision confirm(DialDecision.Allowed allowed, PolicyType type, RouterId router) {
        ModelView view = model.view();
        // Only its actor knows that a legacy session has timed out.
        if (allowed.right() instanceof StoredOrigin stored
                && apiSessions.find(stored.apiSessionId()).isEmpty()) {
            return denied(allowed.parties(), Refusal.INVALID_API_SESSION, "the API session is no longer valid");
        }

        return judge(view, allowed, type, router);
    }

    private DialDecision judge(ModelView view, DialDecision.Allowed wanted, PolicyType type, RouterId router) {
        ServiceId service = wanted.service().id();
        if (!(Verdicts.of(view, wanted.right(), Use.over(router, service, type), clock.instant())
                instanceof Verdict.Ended ended)) {
            return wanted;
        }
        return switch (ended.why()) {
            case NOT_PERMITTED ->
                denied(
                        wanted.parties(),
                        Refusal.INVALID_SESSION,
                        view.get(Services.TYPE, service).isEmpty()
                                ? "the service was deleted"
                                : "no policy allows the service session anymore");
            case ROUTER_NOT_PERMITTED ->
                denied(
                        wanted.parties(),
                        Refusal.INVALID_EDGE_ROUTER_FOR_SESSION,
                        RouterRefusal.text(view, wanted.identity().id(), service, router));
            // It may be only the service session's token. The next dial tells if it is the login.
            case REVOKED, SERVICE_SESSION_ENDED ->
                denied(
                        wanted.parties(),
                        Refusal.INVALID_SESSION,
                        "the " + ended.why().text());
            default ->
                denied(
                        wanted.parties(),
                        Refusal.INVALID_API_SESSION,
                        "the " + ended.why().text());
        };
    }

    private static DialDecision denied(Parties parties, Refusal refusal, String text) {
        return new DialDecision.Denied(refusal, text, false, parties);
    }
}
