package io.zitipekko.actors.controller.login.external;

import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.controller.login.LoginReports;
import io.zitipekko.actors.controller.login.account.AccountTokens;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.policy.verdict.PortalOrigin;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.trust.SpentTokens;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.transport.identity.LoginNonce;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * People's sessions in the portal. Each is a signed token of its own type, so every controller accepts it, and nothing
 * else does. It only names the person: what they may do is asked at each use. Thread-safe.
 */
public final class PortalSessions {
    /** Short, because most people close the page without a logout. */
    public static final Duration LIFETIME = Duration.ofMinutes(15);

    /** For this long after giving their password and a code, the owner of an account may add a credential. */
    public static final Duration RECENT = Duration.ofMinutes(5);

    private static final String TYPE = "portal";
    private static final String VERSION = "z_pv";
    private static final String DOMAIN = "z_dom";
    private static final String EARLIER = "z_rev";
    private static final String TOTP = "z_totp";
    private static final String SESSION = "sid";
    private static final String AUTH_TIME = "auth_time";

    private final Model model;
    private final ExternalTokens external;
    private final SsoLogins logins;
    private final SignedTokens tokens;
    private final LoginReports reports;
    private final InstantSource clock;

    /**
     * A session in use, with its person as they are now.
     *
     * @param totp whether they have given a TOTP code
     */
    public record Session(Person person, SsoProvider provider, PortalOrigin origin, boolean totp, Browser browser) {
        /** Another provider decides by itself when it asks for a password. */
        public boolean isRecent(Instant now) {
            return !provider.hasAccounts() || browser.authTime().plus(RECENT).isAfter(now);
        }

        public Instant loginAt() {
            return origin.loginAt();
        }
    }

    /**
     * @param session with an account, that of the browser at the built-in provider, so that either logout ends both
     * @param authTime when the person gave their password; the epoch if that is unknown
     */
    public record Browser(String session, Instant authTime) {}

    public PortalSessions(
            Model model, ExternalTokens external, SignedTokens tokens, LoginReports reports, InstantSource clock) {
        this.model = model;
        this.external = external;
        this.logins = external.ssoLogins();
        this.tokens = tokens;
        this.reports = reports;
        this.clock = clock;
    }

    /**
     * Spends an ID token, and returns the token of a new session. Stores the person as any login does, but no device.
     * Fails with {@link SsoRefusal} or {@link InvalidTokenException}.
     */
    public CompletionStage<String> open(String idToken, Proposal.Source source) {
        return external.verify(idToken).thenCompose(verified -> {
            SsoProvider provider = SsoProviders.ofSigner(
                            model.view(), verified.signer().id())
                    .orElseThrow(() -> new SsoRefusal("the token is not from an SSO provider"));
            String subject = verified.of(provider).subject();
            LoginBinding binding = new LoginBinding(LoginNonce.Purpose.PORTAL, Optional.empty());
            return logins.logIn(provider, verified, binding, source, (_, _, _) -> List.of())
                    .whenComplete((_, failure) -> reports.portal(
                            People.bySubject(model.view(), provider.id().value(), subject)
                                    .map(Person::id)
                                    .orElse(null),
                            source.remoteAddress(),
                            failure))
                    .thenApply(_ -> People.bySubject(model.view(), provider.id().value(), subject)
                            .orElseThrow(() -> new SsoRefusal("the person was deleted meanwhile: log in again")))
                    .thenApply(person -> sign(
                            PortalOrigin.of(
                                    model.view(),
                                    person,
                                    provider,
                                    verified.of(provider).domain().orElse(""),
                                    clock.instant()),
                            false,
                            browser(verified.of(provider))));
        });
    }

    private Browser browser(SsoClaims claims) {
        return new Browser(
                claims.provider().hasAccounts() && claims.claims().getClaim(SESSION) instanceof String session
                        ? session
                        : UUID.randomUUID().toString(),
                claims.authTime(clock.instant()).orElse(Instant.EPOCH));
    }

    /** Ends the session at every controller. The record outlasts the cookie of an account. */
    public CompletionStage<Void> end(Session session) {
        Instant now = clock.instant();
        Duration kept = session.provider().hasAccounts() ? AccountTokens.SESSION : LIFETIME;
        Change spent = SpentTokens.spend(
                session.browser().session() + ".",
                session.provider().id(),
                now.plus(kept).plus(SsoClaims.SKEW),
                now);
        return model.propose(new Proposal(List.of(spent), Proposal.Author.CONTROLLER))
                .<Void>thenApply(_ -> null)
                .exceptionallyCompose(failure -> SpentTokens.isReplay(failure)
                        ? CompletableFuture.completedStage(null)
                        : CompletableFuture.failedStage(failure));
    }

    /** The token for the same session, once its person has given a TOTP code. */
    public String withTotp(Session session) {
        return sign(session.origin(), true, session.browser());
    }

    private String sign(PortalOrigin origin, boolean totp, Browser browser) {
        return tokens.sign(new JWTClaimsSet.Builder()
                .subject(origin.person().value())
                .claim(VERSION, origin.version())
                .claim(EARLIER, origin.earlier())
                .claim(DOMAIN, origin.domain())
                .claim(TOTP, totp)
                .claim(SESSION, browser.session())
                .claim(AUTH_TIME, browser.authTime().getEpochSecond())
                .expirationTime(Date.from(origin.loginAt().plus(LIFETIME)))
                .claim("z_t", TYPE)
                .build());
    }

    /** Empty unless the person is unchanged, and could log in again. */
    public Optional<Session> find(String token) {
        JWTClaimsSet claims;
        try {
            claims = tokens.verify(token);
        } catch (InvalidTokenException forgedOrExpired) {
            return Optional.empty();
        }
        if (!TYPE.equals(claims.getClaim("z_t"))) {
            return Optional.empty();
        }
        ModelView view = model.view();
        PortalOrigin origin = new PortalOrigin(
                new PersonId(claims.getSubject()),
                String.valueOf(claims.getClaim(VERSION)),
                claims.getClaim(EARLIER) instanceof String earlier ? earlier : "",
                claims.getClaim(DOMAIN) instanceof String domain ? domain : null,
                claims.getExpirationTime().toInstant().minus(LIFETIME));
        Browser browser = new Browser(
                claims.getClaim(SESSION) instanceof String session ? session : claims.toString(),
                Instant.ofEpochSecond(claims.getClaim(AUTH_TIME) instanceof Number seconds ? seconds.longValue() : 0));
        if (!Verdicts.of(view, origin, clock.instant()).holds() || SpentTokens.has(view, browser.session() + ".")) {
            return Optional.empty();
        }
        Person person = view.get(People.TYPE, origin.person()).orElseThrow();
        return Optional.of(new Session(
                person,
                SsoProviders.of(view, person).orElseThrow(),
                origin,
                Boolean.TRUE.equals(claims.getClaim(TOTP)),
                browser));
    }
}
