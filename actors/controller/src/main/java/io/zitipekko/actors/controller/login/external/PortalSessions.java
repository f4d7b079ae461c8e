package io.zitipekko.actors.controller.login.external;

import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.controller.login.LoginReports;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * People's sessions in the portal. Each is a signed token of its own type, so every controller accepts it, and nothing
 * else does. It only names the person: what they may do is asked at each use. Thread-safe.
 */
public final class PortalSessions {
    /** Short, because a logout cannot take a signed token back. */
    public static final Duration LIFETIME = Duration.ofMinutes(15);

    private static final String TYPE = "portal";
    private static final String VERSION = "z_pv";
    private static final String DOMAIN = "z_dom";

    private final Model model;
    private final ExternalTokens external;
    private final SsoLogins logins;
    private final SignedTokens tokens;
    private final LoginReports reports;
    private final InstantSource clock;

    /** A session in use, with its person as they are now. */
    public record Session(Person person, SsoProvider provider, Instant loginAt) {}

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
            return logins.logIn(provider, verified, binding, source, (person, view, now) -> List.of())
                    .whenComplete((stored, failure) -> reports.portal(
                            People.bySubject(model.view(), provider.id().value(), subject)
                                    .map(Person::id)
                                    .orElse(null),
                            source.remoteAddress(),
                            failure == null ? "" : Explanation.of(Cause.of(failure))))
                    .thenApply(stored -> People.bySubject(
                                    model.view(), provider.id().value(), subject)
                            .orElseThrow(() -> new SsoRefusal("the person was deleted meanwhile: log in again")))
                    .thenApply(person -> tokens.sign(new JWTClaimsSet.Builder()
                            .subject(person.id().value())
                            .claim(VERSION, version(person))
                            .claim(DOMAIN, verified.of(provider).domain().orElse(""))
                            .expirationTime(Date.from(clock.instant().plus(LIFETIME)))
                            .claim("z_t", TYPE)
                            .build()));
        });
    }

    /** A revocation that was undone leaves no other trace, and must still end the session. */
    private static String version(Person person) {
        return Long.toString(person.meta().updatedAt().toEpochMilli());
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
        return view.get(People.TYPE, new PersonId(claims.getSubject()))
                .filter(person -> !person.blocked() && version(person).equals(claims.getClaim(VERSION)))
                .flatMap(person -> SsoProviders.of(view, person)
                        .filter(provider -> SsoProviders.mayJoin(view, provider, person))
                        // Tokens of release 0.4.0 name no domain.
                        .filter(provider -> !(claims.getClaim(DOMAIN) instanceof String domain)
                                || SsoClaims.admits(provider, domain))
                        .map(provider -> new Session(
                                person,
                                provider,
                                claims.getExpirationTime().toInstant().minus(LIFETIME))))
                // A login period can be shorter than a session.
                .filter(session -> clock.instant().isBefore(LoginPeriods.end(session.provider(), session.loginAt())));
    }
}
