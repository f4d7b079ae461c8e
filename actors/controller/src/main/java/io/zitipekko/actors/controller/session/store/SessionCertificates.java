package io.zitipekko.actors.controller.session.store;

import static io.zitipekko.actors.model.type.ApiSessionCertificates.BY_API_SESSION;
import static io.zitipekko.actors.model.type.ApiSessionCertificates.TYPE;

import io.zitipekko.actors.controller.enrollment.EnrollmentException;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.actors.controller.session.SessionCertificateSigner;
import io.zitipekko.actors.controller.session.TokenExposure;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.ApiSessionCertificate;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.id.ApiSessionCertificateId;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.type.ApiSessionCertificates;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.trust.SpentTokens;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.actors.token.oidc.OidcClaims;
import io.zitipekko.actors.token.oidc.OidcTokens;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.Retirements;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Certificates of API sessions. A session sees only its own ones (protocol/05 section 5.6, GHSA-6v5r-p2wr-q492).
 * Thread-safe.
 *
 * <p>Certificates of API sessions in the model. An SDK may open edge connections for its session with each of them. The
 * certificates for access tokens are not stored, because their name contains the session.
 *
 * <p>A certificate is worth nothing without its session. So it may live as long as an enrolled one: some SDKs make it only
 * once for a log-in, which can last for months.
 */
public final class SessionCertificates {
    private static final Duration LIFETIME = Duration.ofDays(365);
    private static final int TRIES = 5;

    private final Model model;
    private final NetworkCa authority;
    private final SessionCertificateSigner signer;
    private final OidcTokens tokens;
    private final Duration longestToken;
    private final InstantSource clock;

    public SessionCertificates(
            Model model,
            NetworkCa authority,
            SessionCertificateSigner signer,
            OidcTokens tokens,
            Duration longestToken,
            InstantSource clock) {
        this.longestToken = longestToken;
        this.model = model;
        this.authority = authority;
        this.signer = signer;
        this.tokens = tokens;
        this.clock = clock;
    }

    /**
     * Signs the public key of a certificate request. Ignores the subject and the extensions of the request.
     *
     * @param presented certificates of the caller's connection
     * @param refreshToken if it is the session's, the certificate also counts in verified connections
     * @throws EnrollmentException through the stage, if the request is unusable, or could be a router's
     */
    public CompletionStage<Issued> issue(
            AuthenticatedSession session,
            PresentedCertificates presented,
            String csrPem,
            @Nullable String refreshToken) {
        boolean marked = refreshToken != null && isRefreshTokenOf(session, refreshToken);
        return signer.sign(session.identity().id(), session.session().id(), csrPem, LIFETIME, marked)
                .thenCompose(signed -> {
                    Issued issued = issued(session, signed);
                    Request request =
                            new Request(session, presented, signed.leaf().getPublicKey());
                    return (session.access().isPresent() ? recordKey(request) : store(request, issued, TRIES))
                            .thenApply(_ -> issued);
                });
    }

    private record Request(AuthenticatedSession session, PresentedCertificates presented, PublicKey key) {}

    /** The first certificate for a bearer token fixes the session's key, before any router can see the token. */
    private CompletionStage<Void> recordKey(Request request) {
        AuthenticatedSession session = request.session();
        ModelView view = model.view();
        OidcClaims claims = TokenExposure.withSessionKey(view, session.access().orElseThrow());
        String key = Retirements.hash(request.key());
        if (!claims.isBearer() || !OidcClaims.NO_KEY_YET.equals(claims.sessionKey())) {
            boolean exposed = TokenExposure.of(view, claims, request.presented()) == TokenExposure.EXPOSED;
            return exposed && !key.equals(claims.sessionKey())
                    ? CompletableFuture.failedFuture(otherKey())
                    : CompletableFuture.completedFuture(null);
        }
        Instant now = clock.instant();
        Change spent = SpentTokens.spend(
                claims.apiSessionId(), claims.identityId(), key, now.plus(longestToken.multipliedBy(2)), now);
        return model.propose(new Proposal(List.of(spent), author(session)))
                .thenAccept(_ -> {})
                .exceptionallyCompose(failure -> {
                    if (!SpentTokens.isReplay(failure)) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    // OpenZiti's Go SDK may ask twice at once.
                    return SpentTokens.sessionKey(model.view(), claims.apiSessionId())
                                    .equals(Optional.of(key))
                            ? CompletableFuture.completedFuture(null)
                            : CompletableFuture.failedFuture(otherKey());
                });
    }

    private static EnrollmentException otherKey() {
        return new EnrollmentException(
                EnrollmentException.Code.UNAUTHORIZED,
                "routers may have this token, so it gets no certificate for another key: use the key of the"
                        + " session's certificate, present that certificate, or log in again");
    }

    private boolean isRefreshTokenOf(AuthenticatedSession session, String token) {
        try {
            OidcClaims claims = tokens.verify(token, OidcClaims.Type.REFRESH);
            return claims.apiSessionId().equals(session.session().id())
                    && claims.identityId().equals(session.identity().id());
        } catch (InvalidTokenException invalid) {
            return false;
        }
    }

    private Issued issued(AuthenticatedSession session, SessionCertificateSigner.Signed signed) {
        Meta meta = Meta.created(clock.instant(), Map.of());
        return new Issued(
                describe(signed.id(), meta, session.session().id(), signed.leaf()),
                signed.chainPem(),
                authority.publishedPem());
    }

    static ApiSessionCertificate describe(
            ApiSessionCertificateId id, Meta meta, ApiSessionId session, X509Certificate leaf) {
        return new ApiSessionCertificate(
                id,
                meta,
                session,
                leaf.getSubjectX500Principal().getName(),
                Fingerprint.of(leaf),
                leaf.getNotBefore().toInstant(),
                leaf.getNotAfter().toInstant(),
                Pem.write(leaf));
    }

    private CompletionStage<Void> store(Request request, Issued issued, int tries) {
        AuthenticatedSession session = request.session();
        ApiSession before = current(session);
        ModelView view = model.view();
        if (TokenExposure.of(view, before, request.presented()) == TokenExposure.EXPOSED
                && !TokenExposure.hasKey(view, before, request.key())) {
            return CompletableFuture.failedFuture(otherKey());
        }
        List<Fingerprint> prints = new ArrayList<>(before.certFingerprints());
        List<Change> changes = new ArrayList<>();
        for (ApiSessionCertificate replaced : replaced(session, before)) {
            prints.remove(replaced.fingerprint());
            changes.add(new Change.Delete(TYPE, replaced.id()));
        }
        prints.add(issued.certificate().fingerprint());
        changes.addFirst(new Change.Put<>(
                ApiSessions.TYPE, before.withCertFingerprints(prints).withForManagement(false), before));
        changes.add(new Change.Put<>(TYPE, issued.certificate(), null));
        return propose(session, changes, tries, () -> store(request, issued, tries - 1));
    }

    /**
     * The oldest certificates, if the session has as many as it may have. Leaves the first one, because it tells the
     * end of the session.
     */
    private List<ApiSessionCertificate> replaced(AuthenticatedSession session, ApiSession stored) {
        List<ApiSessionCertificate> all = of(session);
        return all.stream()
                .filter(certificate -> stored.certFingerprints().indexOf(certificate.fingerprint()) != 0)
                .sorted(Comparator.comparing(certificate -> certificate.meta().createdAt()))
                .limit(Math.max(0, all.size() + 1 - ApiSessionCertificates.MAX_COUNT))
                .toList();
    }

    /** All certificates of a session, with the certificate of its log-in. */
    public List<ApiSessionCertificate> of(AuthenticatedSession session) {
        return model.view().findAll(TYPE, BY_API_SESSION, session.session().id());
    }

    /** Finds a certificate of a session. Empty if it belongs to another session. */
    public Optional<ApiSessionCertificate> find(AuthenticatedSession session, ApiSessionCertificateId id) {
        return model.view()
                .get(TYPE, id)
                .filter(found -> found.apiSessionId().equals(session.session().id()));
    }

    /** Deletes a certificate of a session. Completes with false if the session has no certificate with this id. */
    public CompletionStage<Boolean> delete(AuthenticatedSession session, ApiSessionCertificateId id) {
        Optional<ApiSessionCertificate> certificate = find(session, id);
        if (certificate.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        // The session ends with the certificate of its log-in. So this one must remain known.
        if (io.zitipekko.actors.model.type.ApiSessions.loginCertificate(model.view(), current(session))
                .filter(certificate.get().fingerprint()::equals)
                .isPresent()) {
            return CompletableFuture.failedFuture(new ModelException(
                    ModelException.Kind.REFERENCED,
                    "the API session was authenticated with certificate '" + id
                            + "' and depends on it: delete the session instead"));
        }
        return take(session, certificate.get(), TRIES).thenApply(_ -> true);
    }

    private CompletionStage<Void> take(AuthenticatedSession session, ApiSessionCertificate certificate, int tries) {
        ApiSession before = current(session);
        List<Fingerprint> prints = new ArrayList<>(before.certFingerprints());
        prints.remove(certificate.fingerprint());
        List<Change> changes = List.of(
                new Change.Delete(TYPE, certificate.id()),
                new Change.Put<>(ApiSessions.TYPE, before.withCertFingerprints(prints), before));
        return propose(session, changes, tries, () -> take(session, certificate, tries - 1));
    }

    private ApiSession current(AuthenticatedSession session) {
        return model.view()
                .get(ApiSessions.TYPE, session.session().id())
                .orElseThrow(() -> new ModelException(
                        ModelException.Kind.NOT_FOUND,
                        "API session '" + session.session().id() + "' no longer exists"));
    }

    private CompletionStage<Void> propose(
            AuthenticatedSession session, List<Change> changes, int tries, Supplier<CompletionStage<Void>> again) {
        return model.propose(new Proposal(changes, author(session)))
                .thenAccept(_ -> {})
                .exceptionallyCompose(failure -> tries > 1 && ModelException.is(failure, ModelException.Kind.CONFLICT)
                        ? again.get()
                        : CompletableFuture.failedFuture(failure));
    }

    private static Proposal.Author author(AuthenticatedSession session) {
        return new Proposal.Author(
                "identity", session.identity().id().value(), session.identity().name());
    }

    /**
     * A new certificate.
     *
     * @param certificate the certificate with its id and session
     * @param chainPem leaf first, without the root
     * @param casPem the network's own certificate authorities
     */
    public record Issued(ApiSessionCertificate certificate, String chainPem, String casPem) {}
}
