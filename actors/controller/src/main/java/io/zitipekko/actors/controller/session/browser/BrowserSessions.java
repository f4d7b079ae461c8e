package io.zitipekko.actors.controller.session.browser;

import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.access.AccessRefused;
import io.zitipekko.actors.controller.event.access.BrowserEvent;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.controller.session.token.TokenRevocations;
import io.zitipekko.actors.controller.work.RateLimit;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.EarlierRevocations;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.actors.model.type.web.WebApp;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.actors.token.SignedTokens;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Collections;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Signs and reads the tokens of {@link BrowserSession}s. Nothing but a logout is stored, so every controller accepts them,
 * also after a restart. Each kind counts only at its own place.
 *
 * <pre>
 *   app:    no cookie -> nonce cookie, and to the portal with the nonce's hash
 *   portal: its cookie -> to the app with a ticket for that host and that hash
 *   app:    ticket and nonce -> its cookie
 * </pre>
 *
 * Thread-safe.
 */
public final class BrowserSessions {
    private static final Duration TICKET_LIFETIME = Duration.ofMinutes(1);
    private static final String PORTAL = "browser";
    private static final String TICKET = "browser-ticket";
    private static final String APP = "browser-app";
    /** A page that polls would otherwise fill the event outputs. */
    private static final int REFUSALS_AT_ONCE = 20;

    /** Beyond this, the use that was seen longest ago may be recorded again. */
    private static final int KNOWN_USES = 20_000;

    private record Use(ApiSessionId session, ServiceId app, String address) {}

    /** Guarded by itself. The one that was seen longest ago is first. */
    private final Map<Use, Boolean> uses = new LinkedHashMap<>(16, 0.75f, true);

    private final Model model;
    private final SignedTokens tokens;
    private final TokenRevocations revocations;
    private final EventBus events;
    private final TimeOrderedIds ids;
    private final RateLimit<IdentityId> refusals;
    private final InstantSource clock;

    public BrowserSessions(Model model, SignedTokens tokens, EventBus events, InstantSource clock) {
        this.model = model;
        this.tokens = tokens;
        this.revocations = new TokenRevocations(model, BrowserSession.LIFETIME, clock);
        this.events = events;
        this.ids = new TimeOrderedIds(clock);
        this.refusals = new RateLimit<>(REFUSALS_AT_ONCE, Duration.ofSeconds(10), clock);
        this.clock = clock;
    }

    /**
     * The portal's cookie after a login.
     *
     * @param before the browser's session so far. It goes on if it is the same person's, so that a logout ends all its cookies.
     *     Another person's ends
     */
    public CompletionStage<String> begin(
            IdentityId device, Instant loginAt, boolean totp, Optional<BrowserSession> before, Proposal.Source source) {
        Optional<BrowserSession> own = before.filter(old -> old.device().equals(device));
        Instant latest =
                own.map(BrowserSession::loginAt).filter(loginAt::isBefore).orElse(loginAt);
        Instant login = Collections.min(List.of(latest, clock.instant()));
        Instant longest = login.plus(BrowserSession.LIFETIME);
        BrowserSession session = new BrowserSession(
                own.map(BrowserSession::id).orElseGet(() -> newId(device)),
                device,
                own.map(BrowserSession::since).orElseGet(clock::instant),
                login,
                LoginPeriods.end(model.view(), device, login)
                        .filter(longest::isAfter)
                        .orElse(longest),
                totp);
        String cookie = sign(PORTAL, "", session, session.expiresAt());
        return before.isPresent() && own.isEmpty()
                ? end(before.get(), source).thenApply(_ -> cookie)
                : CompletableFuture.completedStage(cookie);
    }

    /** A cookie has its time in whole seconds, so the id also names the revocations of this second. */
    private ApiSessionId newId(IdentityId device) {
        ModelView view = model.view();
        Stream<String> revocable = view.get(Identities.TYPE, device).stream()
                .flatMap(identity ->
                        Stream.of(device.value(), identity.authPolicyId().value()));
        return new ApiSessionId(ids.next()
                + EarlierRevocations.marks(view, revocable, clock.instant().truncatedTo(ChronoUnit.SECONDS)));
    }

    public CompletionStage<?> end(BrowserSession session, Proposal.Source source) {
        Proposal.Author author = Devices.owner(model.view(), session.device())
                .map(person -> new Proposal.Author("person", person.id().value(), person.name(), source))
                .orElse(Proposal.Author.CONTROLLER);
        return revocations
                .end(session.id(), session.device(), author)
                .thenRun(() -> report("logout", session, null, source.remoteAddress()));
    }

    /**
     * At any login in a browser. The apps would otherwise go on serving the person who was there before.
     *
     * @param cookies the request's {@code Cookie} headers
     */
    public CompletionStage<?> endOfOther(List<String> cookies, PersonId person, Proposal.Source source) {
        return BrowserCookie.PORTAL
                .in(cookies)
                .flatMap(this::ofPortal)
                .filter(old -> Devices.owner(model.view(), old.device())
                        .filter(owner -> owner.id().equals(person))
                        .isEmpty())
                .<CompletionStage<?>>map(old -> end(old, source))
                .orElseGet(() -> CompletableFuture.completedStage(null));
    }

    /** Records a logout from the portal by a browser that has opened no app. */
    public void leftPortal(PersonId person, String from) {
        events.publish(new BrowserEvent(clock.instant(), "logout", person, null, null, null, from));
    }

    /**
     * Records the first use for this app from each address, because a stolen cookie leaves no other trace.
     *
     * @param from with a port
     */
    public void used(BrowserSession session, WebApp app, String from) {
        Use use = new Use(session.id(), app.service().id(), from.substring(0, from.lastIndexOf(':') + 1));
        synchronized (uses) {
            if (uses.put(use, true) != null) {
                return;
            }
            if (uses.size() > KNOWN_USES) {
                uses.remove(uses.keySet().iterator().next());
            }
        }
        report("used", session, use.app(), from);
    }

    private void report(String what, BrowserSession session, @Nullable ServiceId app, String from) {
        Devices.owner(model.view(), session.device())
                .ifPresent(person -> events.publish(new BrowserEvent(
                        clock.instant(), what, person.id(), session.device(), session.id(), app, from)));
    }

    /** Empty unless the session stands. */
    public Optional<BrowserSession> ofPortal(String cookie) {
        return read(PORTAL, "", cookie).filter(this::stands);
    }

    /** Empty unless the session stands. */
    public Optional<BrowserSession> ofApp(String host, String cookie) {
        return read(APP, host, cookie).filter(this::stands);
    }

    private boolean stands(BrowserSession session) {
        return Verdicts.of(model.view(), session.origin(), clock.instant()).holds();
    }

    /** What the portal learns of a nonce. Its URLs reach the browser's history, and the nonce must not. */
    public static String hash(String nonce) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(nonce.getBytes(StandardCharsets.UTF_8));
            return Base64.getUrlEncoder().withoutPadding().encodeToString(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    public String ticket(BrowserSession session, String host, String nonceHash) {
        return sign(TICKET, host + " " + nonceHash, session, clock.instant().plus(TICKET_LIFETIME));
    }

    /** The app's cookie. It is not checked against the model, because this controller may not know the device yet. */
    public Optional<String> redeem(String ticket, String host, String nonce) {
        return read(TICKET, host + " " + hash(nonce), ticket)
                .map(session -> sign(APP, host, session, session.expiresAt()));
    }

    /** Records it, because no dial tells of it. */
    public void refused(IdentityId device, WebApp app, String from) {
        if (refusals.take(device)) {
            String service = app.service().id().value();
            boolean checked =
                    model.view().policies().allows(device, app.service().id(), PolicyType.DIAL);
            events.publish(new AccessRefused(
                    clock.instant(),
                    AccessRefused.RequestKind.SERVICE,
                    "identity " + device,
                    from,
                    "Dial service " + service,
                    checked ? "posture checks fail" : "no policy grants it",
                    device.value(),
                    service));
        }
    }

    private String sign(String type, String place, BrowserSession session, Instant end) {
        return tokens.sign(new JWTClaimsSet.Builder()
                .claim("z_t", type)
                .claim("z_at", place)
                .subject(session.device().value())
                .claim("sid", session.id().value())
                .issueTime(Date.from(session.since()))
                .claim("auth_time", session.loginAt().getEpochSecond())
                .claim("z_end", session.expiresAt().getEpochSecond())
                .claim("z_totp", session.totp())
                .expirationTime(Date.from(end))
                .build());
    }

    private Optional<BrowserSession> read(String type, String place, String token) {
        try {
            JWTClaimsSet claims = tokens.verify(token);
            return type.equals(claims.getClaim("z_t")) && place.equals(claims.getClaim("z_at"))
                    ? Optional.of(new BrowserSession(
                                    new ApiSessionId(claims.getStringClaim("sid")),
                                    new IdentityId(claims.getSubject()),
                                    claims.getIssueTime().toInstant(),
                                    Instant.ofEpochSecond(claims.getLongClaim("auth_time")),
                                    Instant.ofEpochSecond(claims.getLongClaim("z_end")),
                                    Boolean.TRUE.equals(claims.getClaim("z_totp"))))
                            .filter(session -> session.isPlausible(clock.instant()))
                    : Optional.empty();
        } catch (InvalidTokenException | ParseException forgedOrExpired) {
            return Optional.empty();
        }
    }
}
