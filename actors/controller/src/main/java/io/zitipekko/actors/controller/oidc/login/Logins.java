package io.zitipekko.actors.controller.oidc.login;

import io.zitipekko.actors.controller.event.access.AuthenticationEvent.Method;
import io.zitipekko.actors.controller.login.AuthQuery;
import io.zitipekko.actors.controller.login.CertificateLogin;
import io.zitipekko.actors.controller.login.LoginCheck;
import io.zitipekko.actors.controller.login.LoginReports;
import io.zitipekko.actors.controller.login.TokenAnswer;
import io.zitipekko.actors.controller.login.external.ExternalTokens;
import io.zitipekko.actors.controller.login.password.PasswordLogin;
import io.zitipekko.actors.controller.login.totp.TotpEnrollments;
import io.zitipekko.actors.controller.session.LoginRequest;
import io.zitipekko.actors.controller.session.token.TokenLogins;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.Apps;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.text.Cause;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Checks the factors of log-ins one after the other, until the client can get a code (protocol/05 section 6.3). The
 * steps of a log-in and its code must reach the controller where the log-in started. Requests with the tokens may go to
 * every controller. Thread-safe.
 */
public final class Logins {

    private static final int SECRET_BYTES = 24;

    private final Model model;
    private final CertificateLogin certificates;
    private final PasswordLogin passwords;
    private final ExternalTokens externalTokens;
    private final LoginReports reports;
    private final LoginClaims claims;
    private final SdkInfoUpdates news;
    private final OpenLogins open;
    private final SecondFactors secondFactors;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();

    public Logins(
            Model model,
            CertificateLogin certificates,
            PasswordLogin passwords,
            TotpEnrollments oneTimePasswords,
            ExternalTokens externalTokens,
            LoginReports reports,
            InstantSource clock) {
        this.model = model;
        this.certificates = certificates;
        this.passwords = passwords;
        this.externalTokens = externalTokens;
        this.reports = reports;
        this.claims = new LoginClaims(clock);
        this.news = new SdkInfoUpdates(model, clock);
        this.open = new OpenLogins(clock);
        this.secondFactors = new SecondFactors(model, oneTimePasswords, open, reports, clock);
        this.clock = clock;
    }

    /**
     * Further parts of a request with a credential.
     *
     * @param details information about the SDK and its host
     * @param bearers tokens of external signers, each of which can be a factor
     * @param csrPem request for a certificate of the API session; null if the client wants none
     */
    public record Accompanied(
            LoginRequest details,
            List<String> bearers,
            @Nullable String csrPem) {
        public Accompanied {
            bearers = List.copyOf(bearers);
        }

        @Override
        public String toString() {
            return "Accompanied[***]";
        }
    }

    /** Takes the leaf of a TLS connection as the first factor. */
    public CompletionStage<LoginStep> byCertificate(
            AuthorizationRequest request, PresentedCertificates presented, Accompanied by) {
        LoginCheck check = certificates.check(presented, model.view(), clock.instant());
        return admit(request, check, Method.CERTIFICATE, TokenLogins.CERTIFICATE, by, model.view());
    }

    /** Refuses an app of a person before its login begins, if {@link #byCertificate} would refuse it. Empty for all others. */
    public Optional<LoginCheck.Failed> lockout(PresentedCertificates presented, String remoteAddress) {
        ModelView view = model.view();
        Identity app = presented
                .leaf()
                .flatMap(leaf -> view.find(
                        Authenticators.TYPE,
                        Authenticators.BY_FINGERPRINT,
                        Fingerprint.of(leaf).hex()))
                .map(Authenticator::identityId)
                .filter(id -> Devices.owner(view, id).isPresent() && Apps.isOne(view, id))
                .flatMap(id -> view.get(Identities.TYPE, id))
                .orElse(null);
        Instant now = clock.instant();
        if (app == null || !(certificates.check(presented, view, now) instanceof LoginCheck.Failed failed)) {
            return Optional.empty();
        }
        reports.failed(failed, Method.CERTIFICATE, remoteAddress);
        return Optional.of(failed);
    }

    /** Takes a user name and password as the first factor. */
    public CompletionStage<LoginStep> byPassword(
            AuthorizationRequest request, String username, String password, Accompanied by) {
        // The login must count as earlier than a new password that comes during the check.
        ModelView before = model.view();
        return passwords
                .check(username, password, by.details().remoteAddress())
                .thenCompose(check -> admit(request, check, Method.PASSWORD, TokenLogins.PASSWORD, by, before))
                .exceptionally(failure -> {
                    if (Cause.of(failure) instanceof BoundedWork.Overloaded why) {
                        return new LoginStep.Busy(why);
                    }
                    throw new CompletionException(Cause.of(failure));
                });
    }

    /** Takes the first valid token of an external signer as the first factor. */
    public CompletionStage<LoginStep> byExternalToken(AuthorizationRequest request, Accompanied by) {
        return externalTokens
                .logIn(by.bearers())
                .thenCompose(check ->
                        admit(request, check, Method.EXTERNAL_TOKEN, TokenLogins.EXTERNAL_TOKEN, by, model.view()));
    }

    private CompletionStage<LoginStep> admit(
            AuthorizationRequest request,
            LoginCheck check,
            Method method,
            String factor,
            Accompanied by,
            ModelView view) {
        String remote = by.details().remoteAddress();
        if (!(check instanceof LoginCheck.Passed passed)) {
            LoginCheck.Failed failed = (LoginCheck.Failed) check;
            reports.failed(failed, method, remote);
            return CompletableFuture.completedFuture(
                    method == Method.EXTERNAL_TOKEN && failed.told() == null
                            ? new LoginStep.Refused(failed.reason(), failed.token(), signers(), null)
                            : new LoginStep.Refused(failed.reason(), null, List.of(), failed.told()));
        }
        reports.passed(passed, method, remote);
        OpenLogin login = new OpenLogin(
                request,
                claims.of(request, passed, factor, by.details(), view),
                false,
                Set.of(),
                by.csrPem(),
                null,
                secret());
        // If an external token is missing, SDKs repeat the first factor together with that token. A one-time password
        // that the client has given a short time ago stays valid.
        OpenLogin carried = open.get(request.key())
                .filter(before -> before.hasRecentOneTimePassword(clock.instant())
                        && before.claims().identityId().equals(passed.identity().id()))
                .map(before -> login.withOneTimePassword(before.claims().authTime()))
                .orElse(login);
        return withSigner(carried, passed.identity(), by.bearers()).thenApply(known -> {
            open.put(known.login());
            news.tell(passed.identity(), by.details());
            List<AuthQuery> queries = outstanding(known.login());
            return queries.isEmpty() ? new LoginStep.Complete() : new LoginStep.Outstanding(queries, known.token());
        });
    }

    private List<ExternalJwtSigner> signers() {
        return model.view().all(ExternalJwtSigners.TYPE).stream()
                .filter(ExternalJwtSigner::enabled)
                .toList();
    }

    /** @param token result for the token that the identity's policy requires; null if it requires none */
    private record Vouched(OpenLogin login, @Nullable TokenAnswer token) {}

    /** Accepts the external token that the identity's policy requires, if the request contains it. */
    private CompletionStage<Vouched> withSigner(OpenLogin login, Identity identity, List<String> bearers) {
        Optional<ExternalJwtSignerId> required = outstanding(login).stream()
                .filter(AuthQuery.ExternalToken.class::isInstance)
                .map(query -> ((AuthQuery.ExternalToken) query).id())
                .findFirst();
        return required.isEmpty()
                ? CompletableFuture.completedFuture(new Vouched(login, null))
                : externalTokens
                        .secondFactor(identity, required.get(), bearers)
                        .thenApply(answer -> new Vouched(
                                answer == TokenAnswer.GOOD ? login.withSigner(required.get()) : login, answer));
    }

    /** Handles one-time passwords after the first factor. */
    public SecondFactors secondFactors() {
        return secondFactors;
    }

    /** The missing factors of a log-in. The result is empty if the first factor is still missing. */
    public Optional<List<AuthQuery>> outstanding(AuthorizationRequest request) {
        return open.get(request.key()).map(this::outstanding);
    }

    /** The code of a log-in; empty while a factor is missing, or if the code has expired. */
    public Optional<String> code(AuthorizationRequest request) {
        return open.get(request.key()).filter(this::isComplete).map(OpenLogin::code);
    }

    /** The log-in of a code that nobody has redeemed yet. */
    public Optional<OpenLogin> byCode(String code) {
        return open.byCode(code).filter(this::isComplete);
    }

    private boolean isComplete(OpenLogin login) {
        return login.hasRecentFactor(clock.instant()) && outstanding(login).isEmpty();
    }

    /** Redeems a log-in. If several callers try this at the same time, only one gets true. */
    public boolean redeem(OpenLogin login) {
        return open.take(login);
    }

    private List<AuthQuery> outstanding(OpenLogin login) {
        ModelView view = model.view();
        Identity identity =
                view.get(Identities.TYPE, login.claims().identityId()).orElse(null);
        // A deleted identity needs no check here, because its code gives no tokens.
        return identity == null
                ? List.of()
                : AuthQuery.outstanding(view, identity, login.oneTimePassword(), login.signers());
    }

    private String secret() {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
