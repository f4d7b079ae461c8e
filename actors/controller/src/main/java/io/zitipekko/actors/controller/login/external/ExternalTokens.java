package io.zitipekko.actors.controller.login.external;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.controller.event.access.TokenSubject;
import io.zitipekko.actors.controller.login.LoginCheck;
import io.zitipekko.actors.controller.login.TokenAnswer;
import io.zitipekko.actors.controller.login.account.AccountTokens;
import io.zitipekko.actors.controller.outbound.AddressGuard;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.SignerLogin;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.SignerLogins;
import io.zitipekko.actors.model.policy.verdict.EndCause;
import io.zitipekko.actors.model.policy.verdict.Verdict;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.token.ForeignSignature;
import io.zitipekko.actors.token.ForeignToken;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.actors.token.InvalidTokenException.Reason;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.actors.token.TrustedKeys;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Reason.Code;
import io.zitipekko.transport.thread.Timers;
import io.zitipekko.transport.tls.SystemRoots;
import java.io.IOException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Tokens of identity providers, verified with the keys of external signers (protocol/05 section 5.3). Thread-safe.
 *
 * <p>Checks the tokens of external signers against the newest state of the model. Only {@code iss} selects the signer. The
 * key id selects one of that signer's own keys, and a key id that belongs to a controller is refused, except for the built-in provider. The signature is
 * checked before audience and times, so that forged tokens reveal nothing about them.
 */
public final class ExternalTokens {
    static final int MAX_LENGTH = 60 * 1024;

    /** Tolerance for providers whose clocks are ahead. */
    static final Duration EARLY = Duration.ofSeconds(30);

    private static final String AUTHENTICATOR = "extJwtId:";

    private final Model model;
    private final TrustedKeys controllers;
    private final AddressGuard guard;
    private final KeyDownload download;
    private final BoundedWork threads;
    private final SignerKeys keys;
    private final SsoLogins people;
    private final UserInfoSeals seals;
    private final AccountTokens accounts;
    private final InstantSource clock;

    /** The result of checking one token. */
    private sealed interface Judgement {}

    private record Believed(Verified token) implements Judgement {}

    /** @param signer signer that the token names; null if there is no such enabled signer */
    private record Refused(
            TokenAnswer answer, String reason, @Nullable ExternalJwtSignerId signer) implements Judgement {}

    /**
     * Downloads keys over the network.
     *
     * @param controllers keys of controllers, whose key ids no signer may use
     * @param signed seals what UserInfo has said
     * @param cas the CAs of this network, to which logins at SSO providers are bound
     * @param threads runs the downloads, which block
     */
    public ExternalTokens(
            Model model,
            TrustedKeys controllers,
            SignedTokens signed,
            Supplier<List<X509Certificate>> cas,
            KeyFetch fetch,
            BoundedWork threads,
            InstantSource clock,
            Timers timers) {
        this.model = model;
        this.controllers = controllers;
        this.guard = fetch.settings().guard();
        this.download = new KeyDownload(fetch);
        this.threads = threads;
        this.people = new SsoLogins(model, cas, clock, timers);
        this.seals = new UserInfoSeals(signed);
        this.accounts = new AccountTokens(model, signed, clock);
        this.keys = new SignerKeys(download::get, fetch.settings().timeout(), threads, clock);
        this.clock = clock;
    }

    /**
     * The reason why the controller may never fetch a signer's keys from this address; empty if it may. Does not look
     * up the host name.
     */
    public Optional<String> refusalOfKeysAddress(String address) {
        try {
            guard.checked(address);
            return Optional.empty();
        } catch (AddressGuard.RefusedAddressException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Reads an issuer's discovery document, under the rules for keys. The stage fails with an {@link IOException} whose
     * message gives the address and the reason.
     */
    public CompletionStage<Discovery> discover(String issuer) {
        String address = Discovery.addressOf(issuer);
        return threads.run(() -> {
            try {
                Discovery.requireSecure(issuer);
                return Discovery.parse(issuer, download.get(address));
            } catch (IOException e) {
                throw new CompletionException(new IOException(
                        "OIDC discovery failed at " + PlainText.of(address) + ": " + SystemRoots.explained(e), e));
            }
        });
    }

    public SsoLogins ssoLogins() {
        return people;
    }

    /** As {@link Redemptions#redeem}, under the rules for keys. Fails with an {@link IOException}. */
    public CompletionStage<ObjectNode> redeem(SsoProvider provider, UnaryOperator<String> form) {
        if (provider.hasAccounts()) {
            return accounts.redeem(form);
        }
        return threads.run(() -> {
            try {
                return new Redemptions(model, download, seals, clock).redeem(provider, form);
            } catch (IOException e) {
                throw new CompletionException(e);
            }
        });
    }

    /**
     * Verifies a token. An enabled signer must have the token's {@code iss}, and one of its keys must have signed the
     * token. The token's {@code aud} must contain the signer's audience, and the token must not have expired. For all
     * other tokens the stage fails with {@link io.zitipekko.actors.token.InvalidTokenException}.
     */
    public CompletionStage<Verified> verify(String token) {
        return verify(token, this::signerOf);
    }

    /** The same for a signer that need not be stored. */
    public CompletionStage<Verified> verify(String token, ExternalJwtSigner signer) {
        return verify(
                token, issuer -> Optional.of(signer).filter(own -> own.issuer().equals(issuer)));
    }

    private CompletionStage<Verified> verify(String token, Function<String, Optional<ExternalJwtSigner>> signers) {
        return judge(token, signers).thenCompose(judgement -> {
            if (judgement instanceof Believed believed) {
                return CompletableFuture.completedFuture(believed.token());
            }
            Refused refused = (Refused) judgement;
            Reason reason = refused.answer() == TokenAnswer.EXPIRED ? Reason.EXPIRED : Reason.INVALID;
            return CompletableFuture.failedFuture(new InvalidTokenException(reason, refused.reason()));
        });
    }

    /** Logs in by the first valid token, as the first factor. The stage fails only if the model cannot be written. */
    public CompletionStage<LoginCheck> logIn(List<String> bearers) {
        return judge(bearers).thenCompose(judgements -> {
            ModelView view = model.view();
            LoginCheck.Failed failed = new LoginCheck.Failed(Code.NO_TOKEN.with());
            for (Judgement judgement : judgements) {
                if (judgement instanceof Believed believed) {
                    Optional<SsoProvider> provider = SsoProviders.ofSigner(
                            view, believed.token().signer().id());
                    if (provider.isPresent()) {
                        return admit(believed.token(), provider.get())
                                .thenApply(check -> check.of(believed.token().subject()));
                    }
                }
                LoginCheck check = switch (judgement) {
                    case Believed believed ->
                        admit(believed.token(), view).of(believed.token().subject());
                    case Refused refused -> new LoginCheck.Failed(refused.reason(), refused.answer());
                };
                if (!(check instanceof LoginCheck.Failed other)) {
                    return CompletableFuture.completedStage(check);
                }
                failed = telling(failed, other);
            }
            return CompletableFuture.completedStage(failed);
        });
    }

    /** Returns the failure with the later {@link TokenAnswer}; if both are equal, the second one. */
    private static LoginCheck.Failed telling(LoginCheck.Failed one, LoginCheck.Failed other) {
        return one.token().compareTo(other.token()) > 0 ? one : other;
    }

    /** No claim of an SSO provider names an identity. */
    private CompletionStage<LoginCheck> admit(Verified token, SsoProvider provider) {
        SsoClaims claims = token.of(provider);
        if (claims.nonce().flatMap(LoginNonce::parse).isEmpty()) {
            return CompletableFuture.completedStage(new LoginCheck.Failed(
                    "the login of '" + PlainText.of(claims.wantedName())
                            + "' is an app's user session, or otherwise not"
                            + " bound to this network. Administrators use the dashboard, or 'login --browser'",
                    TokenAnswer.UNBOUND));
        }
        return people.administrator(provider, token)
                .thenApply(identity ->
                        admit(token.signer(), identity, identity.id().value(), model.view()))
                .exceptionallyCompose(failure -> Cause.of(failure) instanceof SsoRefusal refusal
                        ? CompletableFuture.completedStage(new LoginCheck.Failed(refusal.reason(), TokenAnswer.REFUSED))
                        : CompletableFuture.failedStage(failure));
    }

    private LoginCheck admit(Verified token, ModelView view) {
        ExternalJwtSigner signer = token.signer();
        Optional<String> claim = ClaimSelector.text(token.claims(), signer.claimsProperty());
        if (claim.isEmpty()) {
            return new LoginCheck.Failed(
                    "the token has no string claim at '" + signer.claimsProperty() + "'", TokenAnswer.INVALID);
        }
        Optional<Identity> named = identity(signer, claim.get(), view);
        if (named.isEmpty()) {
            return new LoginCheck.Failed(Code.UNKNOWN_SUBJECT.with(
                    signer.useExternalId() ? "external id" : "id", PlainText.of(claim.get())));
        }
        if (!SignerLogins.mayName(view, signer, named.get())) {
            return new LoginCheck.Failed(
                    "identity " + named.get().id() + " belongs to a person of an SSO provider", TokenAnswer.MISSING);
        }
        return admit(signer, named.get(), claim.get(), view);
    }

    private LoginCheck admit(ExternalJwtSigner signer, Identity identity, String claim, ModelView view) {
        AuthenticatorId authenticator = new AuthenticatorId(AUTHENTICATOR + signer.id());
        if (Verdicts.ofNextLogin(view, identity.id(), clock.instant()) instanceof Verdict.Ended ended) {
            return ended.why() == EndCause.RESTORE_UNCONFIRMED
                    ? LoginCheck.Failed.untilConfirmed(identity.id(), authenticator)
                    : new LoginCheck.Failed(
                            "identity " + identity.id() + " may not log in: its "
                                    + ended.why().text(),
                            identity.id(),
                            authenticator,
                            TokenAnswer.MISSING);
        }
        if (!SignerLogins.isAdmitted(view, signer, identity)) {
            return new LoginCheck.Failed(
                    "the authentication policy of identity " + identity.id() + " does not allow tokens from signer "
                            + signer.id(),
                    identity.id(),
                    authenticator,
                    TokenAnswer.MISSING);
        }
        return LoginCheck.Passed.byToken(identity, authenticator, new SignerLogin(signer.id(), signer.rules(), claim));
    }

    private static Optional<Identity> identity(ExternalJwtSigner signer, String claim, ModelView view) {
        if (signer.useExternalId()) {
            return view.find(Identities.TYPE, Identities.BY_EXTERNAL_ID, claim);
        }
        return EntityId.isPossible(claim) ? view.get(Identities.TYPE, new IdentityId(claim)) : Optional.empty();
    }

    /**
     * Checks whether one of the tokens is the second factor of an identity. The required signer must have issued it for
     * the same identity. The stage never fails.
     *
     * @param signer signer that the identity's policy requires
     */
    public CompletionStage<TokenAnswer> secondFactor(
            Identity identity, ExternalJwtSignerId signer, List<String> bearers) {
        return judge(bearers).thenApply(judgements -> {
            TokenAnswer answer = TokenAnswer.MISSING;
            for (Judgement judgement : judgements) {
                TokenAnswer one = ofSecond(judgement, signer, identity);
                if (one == TokenAnswer.GOOD) {
                    return one;
                }
                answer = one.compareTo(answer) > 0 ? one : answer;
            }
            return answer;
        });
    }

    /** Ignores tokens of other signers. */
    private TokenAnswer ofSecond(Judgement judgement, ExternalJwtSignerId signer, Identity identity) {
        if (judgement instanceof Refused refused) {
            return signer.equals(refused.signer()) ? refused.answer() : TokenAnswer.MISSING;
        }
        Verified token = ((Believed) judgement).token();
        if (!signer.equals(token.signer().id())) {
            return TokenAnswer.MISSING;
        }
        // An SSO provider's token works only once, so it is no second factor.
        return ClaimSelector.text(token.claims(), token.signer().claimsProperty())
                .filter(claim -> token.signer().names(identity, claim)
                        && SsoProviders.ofSigner(model.view(), signer).isEmpty())
                .map(_ -> TokenAnswer.GOOD)
                .orElse(TokenAnswer.INVALID);
    }

    private CompletionStage<List<Judgement>> judge(List<String> tokens) {
        CompletionStage<List<Judgement>> all = CompletableFuture.completedFuture(new ArrayList<>());
        for (String token : tokens) {
            all = all.thenCombine(judge(token, this::signerOf), (judged, next) -> {
                judged.add(next);
                return judged;
            });
        }
        return all;
    }

    private Optional<ExternalJwtSigner> signerOf(String issuer) {
        return model.view()
                .find(ExternalJwtSigners.TYPE, ExternalJwtSigners.BY_ISSUER, issuer)
                .filter(ExternalJwtSigner::enabled);
    }

    private CompletionStage<Judgement> judge(String token, Function<String, Optional<ExternalJwtSigner>> signers) {
        if (token.length() > MAX_LENGTH) {
            return unknown("a token of " + token.length() + " characters (expected: at most " + MAX_LENGTH + ")");
        }
        ForeignToken jwt;
        JWTClaimsSet claims;
        Optional<JWTClaimsSet> userInfo;
        try {
            jwt = ForeignToken.parse(UserInfoSeals.idToken(token));
            claims = jwt.claims();
            userInfo = seals.userInfo(token);
        } catch (ParseException | IllegalArgumentException _) {
            return unknown("not a valid signed JWT");
        } catch (InvalidTokenException _) {
            return unknown("no controller has sealed these claims for this token: log in again");
        }
        ModelView view = model.view();
        String issuer = claims.getIssuer();
        Optional<ExternalJwtSigner> found = Optional.ofNullable(issuer).flatMap(signers);
        if (found.isEmpty()) {
            return unknown(
                    "no enabled external JWT signer has the issuer '" + PlainText.of(String.valueOf(issuer)) + "'");
        }
        ExternalJwtSigner signer = found.get();
        if (SsoProviders.ofSigner(view, signer.id())
                .filter(SsoProvider::hasAccounts)
                .isPresent()) {
            return CompletableFuture.completedFuture(
                    accounts.isIdToken(token)
                            ? new Believed(new Verified(signer, claims, Optional.empty(), token))
                            : invalid(
                                    signer,
                                    "no controller has issued this token, or it has expired, or its account has changed"));
        }
        String kid = jwt.header().getKeyID();
        if (kid == null || kid.isEmpty() || isOfController(kid)) {
            return CompletableFuture.completedFuture(invalid(
                    signer,
                    kid == null || kid.isEmpty() ? "token has no kid" : "token has the key id of a controller"));
        }
        return keys.key(KeySource.of(signer), kid, view).thenApply(key -> judge(jwt, claims, userInfo, signer, key));
    }

    private boolean isOfController(String kid) {
        try {
            return controllers.key(new Fingerprint(kid)).isPresent();
        } catch (IllegalArgumentException notEvenSimilar) {
            return false;
        }
    }

    private Judgement judge(
            ForeignToken jwt,
            JWTClaimsSet claims,
            Optional<JWTClaimsSet> userInfo,
            ExternalJwtSigner signer,
            Optional<PublicKey> key) {
        String kid = PlainText.of(jwt.header().getKeyID());
        if (key.isEmpty()) {
            return invalid(signer, "signer " + signer.id() + " has no key '" + kid + "'");
        }
        if (!ForeignSignature.verifies(jwt, key.get())) {
            return invalid(signer, "the signature does not match key '" + kid + "' of signer " + signer.id());
        }
        if (!claims.getAudience().contains(signer.audience())) {
            return invalid(
                    signer,
                    "token audience is " + PlainText.of(claims.getAudience().toString()) + " (expected: '"
                            + signer.audience() + "')");
        }
        Instant now = clock.instant();
        if (claims.getExpirationTime() == null) {
            return invalid(signer, "token has no exp");
        }
        if (!claims.getExpirationTime().toInstant().isAfter(now)) {
            return new Refused(
                    TokenAnswer.EXPIRED,
                    "the token expired at " + claims.getExpirationTime().toInstant(),
                    signer.id());
        }
        if (claims.getNotBeforeTime() != null
                && claims.getNotBeforeTime().toInstant().isAfter(now.plus(EARLY))) {
            return invalid(
                    signer,
                    "the token is not valid before " + claims.getNotBeforeTime().toInstant());
        }
        return new Believed(new Verified(signer, claims, userInfo, jwt.signedText() + "." + jwt.signature()));
    }

    private static Judgement invalid(ExternalJwtSigner signer, String reason) {
        return new Refused(TokenAnswer.INVALID, reason, signer.id());
    }

    private static CompletionStage<Judgement> unknown(String reason) {
        return CompletableFuture.completedFuture(new Refused(TokenAnswer.MISSING, reason, null));
    }

    /**
     * A verified token.
     *
     * @param userInfo empty unless a controller has asked for it
     */
    public record Verified(
            ExternalJwtSigner signer, JWTClaimsSet claims, Optional<JWTClaimsSet> userInfo, String text) {
        public SsoClaims of(SsoProvider provider) {
            return new SsoClaims(provider, claims, userInfo);
        }

        public TokenSubject subject() {
            return new TokenSubject(
                    signer.id(),
                    ClaimSelector.text(claims, signer.claimsProperty()).orElse(""));
        }

        @Override
        public String toString() {
            return "Verified[" + signer.id() + ", ***]";
        }
    }
}
