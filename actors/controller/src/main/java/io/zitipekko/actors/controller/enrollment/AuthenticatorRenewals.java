package io.zitipekko.actors.controller.enrollment;

import io.zitipekko.actors.controller.enrollment.EnrollmentException.Code;
import io.zitipekko.actors.controller.login.LoginAttempts;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.login.password.PasswordHashing;
import io.zitipekko.actors.controller.login.password.PasswordRules;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.access.JobIdentities;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.identity.trust.LeafVerifier;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.identity.trust.UntrustedPeerException;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets an identity renew its own authenticators: a certificate in two steps, or a user name and password (protocol/05
 * section 7.6). The caller has checked that the authenticator belongs to the identity. The stages fail with
 * {@link EnrollmentException}. Thread-safe.
 */
public final class AuthenticatorRenewals {
    private static final Logger LOG = LoggerFactory.getLogger(AuthenticatorRenewals.class);
    private static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(365);

    private final Model model;
    private final NetworkCa authority;
    private final PasswordHashing passwords;
    private final LoginAttempts attempts;
    private final BoundedWork signing;
    private final InstantSource clock;

    public AuthenticatorRenewals(
            Model model,
            NetworkCa authority,
            PasswordHashing passwords,
            LoginAttempts attempts,
            BoundedWork signing,
            InstantSource clock) {
        this.model = model;
        this.authority = authority;
        this.passwords = passwords;
        this.attempts = attempts;
        this.signing = signing;
        this.clock = clock;
    }

    /**
     * Signs a new certificate. The old one stays valid until {@link #verify}. Refuses if the new one would only repeat
     * the old one, unless an administrator requested the renewal.
     *
     * @param presented certificates of the connection; the leaf must be the authenticator's current certificate
     * @param source for the audit
     */
    public CompletionStage<Renewal> extend(
            Authenticator authenticator, PresentedCertificates presented, String csrPem, Proposal.Source source) {
        if (!(authenticator.credential() instanceof Authenticator.Certificate current) || !current.issuedByNetwork()) {
            return CompletableFuture.failedFuture(new EnrollmentException(
                    Code.INVALID_CLIENT_CERT, "only certificates issued by this network can be renewed"));
        }
        if (JobIdentities.has(model.view(), authenticator.identityId())) {
            return CompletableFuture.failedFuture(new EnrollmentException(
                    Code.CAN_NOT_UPDATE_AUTHENTICATOR, "a job's certificate cannot be renewed: join again"));
        }
        Optional<Fingerprint> leaf = presented.leaf().map(Fingerprint::of);
        if (leaf.isEmpty() || !leaf.get().equals(current.fingerprint())) {
            return CompletableFuture.failedFuture(new EnrollmentException(
                    Code.UNAUTHORIZED, "the connection's client certificate is not the one being renewed"));
        }
        boolean leafAlone = growingChains().getsLeafAlone(authenticator, presented);
        Meta meta = leafAlone
                ? authenticator.meta().touched(clock.instant())
                : GrowingChains.unmarked(authenticator.meta(), clock.instant());
        return signing.run(() -> sign(authenticator, current, presented, csrPem))
                .thenCompose(certificate -> {
                    String leafPem = Pem.write(certificate);
                    String chainPem = Pem.write(authority.signing().presented(certificate));
                    // Other controllers find the intermediate in the store if the client does not get it.
                    Authenticator.Certificate pending = new Authenticator.Certificate(
                            current.fingerprint(),
                            current.pem(),
                            true,
                            Fingerprint.of(certificate),
                            leafAlone ? chainPem : leafPem,
                            current.extendRequest());
                    return propose(authenticator, meta, pending, source)
                            .thenApply(_ -> new Renewal(leafAlone ? leafPem : chainPem, authority.publishedPem()));
                });
    }

    public GrowingChains growingChains() {
        return new GrowingChains(model, authority, clock);
    }

    private X509Certificate sign(
            Authenticator authenticator,
            Authenticator.Certificate current,
            PresentedCertificates presented,
            String csrPem) {
        Csr csr = CertificateRequests.parse(csrPem);
        if (current.extendRequest() == null && repeats(presented, csr)) {
            X509Certificate signer = authority.signing().certificate();
            throw new EnrollmentException(
                    Code.CAN_NOT_UPDATE_AUTHENTICATOR,
                    "a new certificate would not be valid any longer than the current one, because the"
                            + " signing CA '" + CertificateNames.commonName(signer) + "' expires at "
                            + signer.getNotAfter().toInstant()
                            + ": an operator must set a new CA in edge.enrollment.signingCert");
        }
        SpiffeId name = SpiffeId.identity(
                authority.trustDomain(), authenticator.identityId().value());
        return authority
                .signing()
                .issueClient(CertificateSubject.of(csr, AlternativeNames.of(name)), CERTIFICATE_LIFETIME);
    }

    /**
     * Whether a new certificate would have the same key and end no later. OpenZiti's programs renew at each log-in during
     * the last 30 days, and each renewal ends their connections and their log-in. Without a refusal they never stop.
     */
    private boolean repeats(PresentedCertificates presented, Csr csr) {
        X509Certificate leaf = presented.chain().getFirst();
        return !leaf.getNotAfter().before(authority.signing().certificate().getNotAfter())
                && leaf.getPublicKey().equals(csr.publicKey())
                && hasWholeChain(presented);
    }

    /** Programs also renew to get the intermediates that they lack. */
    private boolean hasWholeChain(PresentedCertificates presented) {
        try {
            LeafVerifier.verify(presented, authority.roots(), clock.instant());
            return true;
        } catch (UntrustedPeerException _) {
            return false;
        }
    }

    /** Replaces the old certificate by the new one. The identity calls this to show that it has the new certificate. */
    public CompletionStage<Void> verify(Authenticator authenticator, String clientCertPem, Proposal.Source source) {
        if (!(authenticator.credential() instanceof Authenticator.Certificate current)
                || current.pendingFingerprint() == null
                || current.pendingPem() == null) {
            return CompletableFuture.failedFuture(
                    new EnrollmentException(Code.INVALID_CLIENT_CERT, "no renewal is pending verification"));
        }
        Fingerprint shown;
        try {
            shown = Fingerprint.of(Pem.certificates(clientCertPem).getFirst());
        } catch (InvalidIdentityException e) {
            return CompletableFuture.failedFuture(new EnrollmentException(
                    Code.INVALID_CLIENT_CERT, "the certificate cannot be read: " + e.getMessage()));
        }
        if (!shown.equals(current.pendingFingerprint())) {
            return CompletableFuture.failedFuture(new EnrollmentException(
                    Code.INVALID_CLIENT_CERT, "the certificate does not match the one that was issued"));
        }
        boolean keepsKey = current.keyRollRequested() && hasSameKey(current.pem(), current.pendingPem());
        return propose(
                        authenticator,
                        new Authenticator.Certificate(
                                current.pendingFingerprint(), current.pendingPem(), true, null, null),
                        source)
                .thenApply(_ -> {
                    if (keepsKey) {
                        // Keep no request: SDKs that cannot make a new key would renew again at each log-in.
                        LogLine.warn(LOG)
                                .identity(authenticator.identityId())
                                .log(
                                        "identity {} renewed its certificate with the old key, although a new"
                                                + " key was requested: re-enroll it to replace the key",
                                        authenticator.identityId());
                    }
                    return null;
                });
    }

    private static boolean hasSameKey(String pem, String otherPem) {
        try {
            return Pem.certificates(pem)
                    .getFirst()
                    .getPublicKey()
                    .equals(Pem.certificates(otherPem).getFirst().getPublicKey());
        } catch (InvalidIdentityException _) {
            return false;
        }
    }

    /** Changes the user name, the password or both, if the current password is right. Null keeps the present value. */
    public CompletionStage<Void> changePassword(
            Authenticator authenticator,
            String currentPassword,
            @org.jspecify.annotations.Nullable String newUsername,
            @org.jspecify.annotations.Nullable String newPassword,
            ApiSessionId session,
            Proposal.Source source) {
        if (!(authenticator.credential() instanceof Authenticator.Password stored)) {
            return CompletableFuture.failedFuture(new EnrollmentException(
                    Code.CAN_NOT_UPDATE_AUTHENTICATOR, "a certificate authenticator has no password to change"));
        }
        String username = newUsername == null ? stored.username() : newUsername;

        Optional<String> broken = newPassword == null
                ? Optional.empty()
                : PasswordRules.broken(model.view(), authenticator.identityId(), newPassword);
        if (broken.isPresent()) {
            return CompletableFuture.failedFuture(
                    new EnrollmentException(Code.COULD_NOT_VALIDATE, broken.get(), "password", null));
        }
        return attempts.password(authenticator.id(), currentPassword)
                .thenCompose(outcome -> outcome == LoginAttempts.Outcome.RIGHT
                        ? replacement(stored, username, newPassword, session)
                        : CompletableFuture.failedFuture(new EnrollmentException(
                                Code.UNAUTHORIZED, "the current password is wrong", "currentPassword", null)))
                .thenCompose(hash -> propose(counted(authenticator), hash, source))
                .thenApply(_ -> null);
    }

    /** A new user name alone ends no login. */
    private CompletionStage<Authenticator.Password> replacement(
            Authenticator.Password stored,
            String username,
            @org.jspecify.annotations.Nullable String password,
            ApiSessionId session) {
        return password == null
                ? CompletableFuture.completedStage(stored.withUsername(username))
                : passwords.hash(username, password).thenApply(hashed -> hashed.withSetBy(session));
    }

    /** The authenticator with its newest count of wrong passwords. The right password may just have reset it. */
    private Authenticator counted(Authenticator before) {
        return model.view()
                .get(Authenticators.TYPE, before.id())
                .filter(now -> now.credential() instanceof Authenticator.Password is
                        && before.credential() instanceof Authenticator.Password was
                        && is.salt().equals(was.salt()))
                .orElse(before);
    }

    private CompletionStage<Model.Commit> propose(
            Authenticator before, Authenticator.Credential credential, Proposal.Source source) {
        return propose(before, before.meta().touched(clock.instant()), credential, source);
    }

    private CompletionStage<Model.Commit> propose(
            Authenticator before, Meta meta, Authenticator.Credential credential, Proposal.Source source) {
        Authenticator after = new Authenticator(before.id(), meta, before.identityId(), credential);
        return model.propose(new Proposal(
                List.of(new Change.Put<>(Authenticators.TYPE, after, before)),
                new Proposal.Author(
                        "identity",
                        before.identityId().value(),
                        before.identityId().value(),
                        source)));
    }

    /**
     * A renewed certificate.
     *
     * @param clientCertPem leaf, then intermediates, without the root
     * @param caPem the network's own certificate authorities
     */
    public record Renewal(String clientCertPem, String caPem) {}
}
