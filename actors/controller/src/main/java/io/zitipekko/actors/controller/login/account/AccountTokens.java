package io.zitipekko.actors.controller.login.account;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Account;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.people.Accounts;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.trust.SpentTokens;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.actors.token.SignedTokens;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The built-in provider's cookies, codes and ID tokens. Each is a signed token of its own type, so every controller takes it without
 * shared state. All of them end when their account changes, with a logout, and with a restore. Thread-safe.
 */
public record AccountTokens(Model model, SignedTokens tokens, InstantSource clock) {
    /** As long as a browser's session in a web app. */
    public static final Duration SESSION = Duration.ofHours(12);

    /** Leaves the time to paste a URL from a browser on another machine. */
    private static final Duration CODE = Duration.ofMinutes(2);

    private static final Duration ID_TOKEN = Duration.ofMinutes(5);
    private static final String TYPE = "z_t";
    private static final String VERSION = "z_av";
    private static final String LOGOUT = "z_lo";
    private static final String AUTH_TIME = "auth_time";
    private static final Pattern VERIFIER = Pattern.compile("[A-Za-z0-9._~-]{43,128}");

    /**
     * @param at when the person gave their password and a TOTP code
     * @param session names the browser's session in its cookie and in all tokens that this gets, so that one logout ends them all
     */
    public record Login(Account account, Instant at, String session) {
        Login(Account account, Instant at) {
            this(account, at, UUID.randomUUID().toString());
        }

        /** The same login as a part of that browser's earlier session. */
        public Login continuing(Login earlier) {
            return new Login(account, at, earlier.session());
        }
    }

    /** @param challenge of the method S256 */
    public record Request(String redirectUri, String nonce, String challenge) {}

    public String cookie(Login login) {
        return tokens.sign(claims("account-session", login, SESSION).build());
    }

    /** Empty once the person has logged out, or was logged out. */
    public Optional<Login> session(String cookie) {
        ModelView view = model.view();
        return verified("account-session", cookie)
                .filter(_ -> !SpentTokens.has(view, cookie))
                .flatMap(this::login)
                .filter(login -> view.get(People.TYPE, login.account().id())
                        .filter(person -> Verdicts.of(person).holds())
                        .isPresent());
    }

    /** Ends the cookie, and the codes, ID tokens and portal sessions that it has got. */
    public CompletionStage<?> logOut(Login login) {
        return spend(login.session() + ".", clock.instant().plus(SESSION));
    }

    public String code(Login login, Request request) {
        return tokens.sign(claims("account-code", login, CODE)
                .claim("redirect_uri", request.redirectUri())
                .claim("nonce", request.nonce())
                .claim("code_challenge", request.challenge())
                .build());
    }

    /** The answer of a token endpoint. A code works once in the whole cluster. */
    public CompletionStage<ObjectNode> redeem(UnaryOperator<String> form) {
        String code = form.apply("code");
        JWTClaimsSet claims = verified("account-code", code)
                .filter(own -> form.apply("redirect_uri").equals(own.getClaim("redirect_uri"))
                        && answers(form.apply("code_verifier"), own))
                .orElse(null);
        Login login = claims == null ? null : login(claims).orElse(null);
        if (claims == null || login == null) {
            return CompletableFuture.completedStage(refusal());
        }
        return spend(code, claims.getExpirationTime().toInstant())
                .thenApply(first -> first
                        ? JsonNodeFactory.instance.objectNode().put("id_token", idToken(login, claims))
                        : refusal());
    }

    private String idToken(Login login, JWTClaimsSet code) {
        return tokens.sign(claims("account-id", login, ID_TOKEN)
                .issuer(Accounts.ISSUER)
                .audience(Accounts.CLIENT_ID)
                .claim("nonce", code.getClaim("nonce"))
                .claim(
                        "preferred_username",
                        model.view()
                                .get(People.TYPE, login.account().id())
                                .map(Person::name)
                                .orElse(null))
                .claim("amr", List.of("pwd", "otp", "mfa"))
                .build());
    }

    /** Whether a controller has issued this ID token, for an account that is unchanged. So none brings a deleted person back. */
    public boolean isIdToken(String token) {
        return verified("account-id", token).flatMap(this::login).isPresent();
    }

    private static ObjectNode refusal() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("error", "invalid_grant")
                .put("error_description", "the code is used, has expired, or belongs to another login: log in again");
    }

    /** Completes with false if it was spent already. The record outlasts the token, because the clocks of controllers differ. */
    CompletionStage<Boolean> spend(String token, Instant expiresAt) {
        SsoProvider provider = Accounts.provider(model.view()).orElse(null);
        if (provider == null) {
            return CompletableFuture.completedStage(false);
        }
        Change spent = SpentTokens.spend(token, provider.id(), expiresAt.plus(Duration.ofMinutes(5)), clock.instant());
        return model.propose(new Proposal(List.of(spent), Proposal.Author.CONTROLLER))
                .thenApply(_ -> true)
                .exceptionallyCompose(failure -> SpentTokens.isReplay(failure)
                        ? CompletableFuture.completedStage(false)
                        : CompletableFuture.failedStage(failure));
    }

    private JWTClaimsSet.Builder claims(String type, Login login, Duration lifetime) {
        Instant now = clock.instant();
        return new JWTClaimsSet.Builder()
                .claim(TYPE, type)
                .jwtID(UUID.randomUUID().toString())
                .subject(login.account().id().value())
                .claim("sid", login.session())
                .claim(VERSION, version(login.account()))
                .claim(LOGOUT, lastLogout(model.view(), login.account()))
                .claim(AUTH_TIME, login.at().getEpochSecond())
                .issueTime(Date.from(now))
                .expirationTime(Date.from(now.plus(lifetime)));
    }

    private static Long version(Account account) {
        return account.meta().updatedAt().toEpochMilli();
    }

    /** A token names the logout that it follows, because a login in the same second could have come before or after it. */
    private static @Nullable Long lastLogout(ModelView view, Account account) {
        return view.get(People.TYPE, account.id())
                .map(People::loggedOutAt)
                .filter(at -> at.isAfter(Instant.MIN))
                .map(Instant::getEpochSecond)
                .orElse(null);
    }

    private Optional<JWTClaimsSet> verified(String type, String token) {
        try {
            return Optional.of(tokens.verify(token)).filter(claims -> type.equals(claims.getClaim(TYPE)));
        } catch (InvalidTokenException forgedOrExpired) {
            return Optional.empty();
        }
    }

    private Optional<Login> login(JWTClaimsSet claims) {
        ModelView view = model.view();
        String session = claims.getClaim("sid") instanceof String named ? named : claims.getJWTID();
        return view.get(Accounts.TYPE, new PersonId(claims.getSubject()))
                .filter(_ -> !SpentTokens.has(view, session + "."))
                .filter(account -> version(account).equals(claims.getClaim(VERSION)))
                .filter(account -> Objects.equals(lastLogout(view, account), claims.getClaim(LOGOUT)))
                .filter(_ -> !isOlderThanRestore(view, claims.getIssueTime().toInstant()))
                .map(account -> new Login(
                        account, Instant.ofEpochSecond(((Number) claims.getClaim(AUTH_TIME)).longValue()), session));
    }

    /** The backup does not know whether something from before has been used or ended since. */
    private static boolean isOlderThanRestore(ModelView view, Instant issuedAt) {
        return SpentTokens.mayBeForgotten(view, AuthPolicies.DEFAULT, issuedAt);
    }

    private static boolean answers(String verifier, JWTClaimsSet code) {
        return VERIFIER.matcher(verifier).matches()
                && Base64URL.encode(sha256(verifier)).toString().equals(code.getClaim("code_challenge"));
    }

    static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }
}
