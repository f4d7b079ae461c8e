package io.zitipekko.actors.controller.login;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Ca;
import io.zitipekko.actors.model.entity.ClaimedId;
import io.zitipekko.actors.model.entity.ExternalIdClaim;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.CaId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.verdict.Verdict;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Cas;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.LoginRefusal;
import io.zitipekko.transport.identity.LoginRefusal.Reason;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.identity.trust.PeerIdentity;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.identity.trust.ProvedPaths;
import io.zitipekko.transport.identity.trust.UntrustedPeerException;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Reason.Code;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the identity of a TLS client certificate and checks whether it may log in (protocol/05 section 5.2). Either an
 * authenticator contains the certificate, or the certificate comes from a third party's authority and contains the
 * external id of the identity. Only the leaf counts, because the handshake proved its key. The other certificates only
 * help to build its path. This class remembers verified paths. It reads everything else from the model at each log-in.
 */
public final class CertificateLogin {
    private final ProvedPaths roots;
    private final ProvedPaths rootsAndIntermediates;
    private final ThirdPartyCas thirdParties = new ThirdPartyCas(Ca::admitsLogIn);

    public CertificateLogin(NetworkCa authority) {
        this.roots = new ProvedPaths(authority.roots());
        this.rootsAndIntermediates = new ProvedPaths(authority.rootsAndIntermediates());
    }

    /** The identity of the certificate, or a refusal with the reason for the log. Every doubt leads to a refusal. */
    public LoginCheck check(PresentedCertificates presented, ModelView view, Instant now) {
        Optional<X509Certificate> leaf = presented.leaf();
        if (leaf.isEmpty()) {
            return new LoginCheck.Failed(Code.NO_CERTIFICATE.with());
        }
        PeerIdentity peer;
        Optional<CaId> thirdParty = Optional.empty();
        boolean improperChain = false;
        try {
            peer = roots.verifyIgnoringLeafDates(presented, now);
        } catch (UntrustedPeerException first) {
            try {
                peer = rootsAndIntermediates.verifyIgnoringLeafDates(completed(presented, view), now);
                improperChain = true;
            } catch (UntrustedPeerException second) {
                try {
                    ThirdPartyCas.Proved proved = thirdParties.verify(presented, view, now);
                    peer = proved.peer();
                    thirdParty = Optional.of(proved.ca());
                } catch (UntrustedPeerException third) {
                    return new LoginCheck.Failed(Code.UNTRUSTED_CERTIFICATE.with(String.valueOf(second.getMessage())));
                }
            }
        }
        Fingerprint fingerprint = peer.fingerprint();
        Optional<Authenticator> authenticator =
                view.find(Authenticators.TYPE, Authenticators.BY_FINGERPRINT, fingerprint.hex());
        if (authenticator.isEmpty() && thirdParty.isPresent()) {
            return byExternalId(peer.leaf(), thirdParty.get(), view, now);
        }
        if (authenticator.isEmpty()) {
            return new LoginCheck.Failed(
                    new LoginRefusal(
                            Reason.IDENTITY_DELETED,
                            "the identity was deleted, or has another certificate now: no authenticator has "
                                    + fingerprint),
                    null,
                    null);
        }
        // The index also finds an authenticator by its pending renewed certificate, which may not log in yet.
        if (!(authenticator.get().credential() instanceof Authenticator.Certificate stored)
                || !stored.fingerprint().equals(fingerprint)) {
            return new LoginCheck.Failed(Code.UNKNOWN_CERTIFICATE.with(fingerprint, ""));
        }
        Optional<Identity> identity =
                view.get(Identities.TYPE, authenticator.get().identityId());
        if (identity.isEmpty()) {
            return new LoginCheck.Failed(
                    "authenticator " + authenticator.get().id() + " has no identity", authenticator.get());
        }
        return admit(
                new LoginCheck.Passed(
                        identity.get(),
                        authenticator.get().id(),
                        Optional.of(peer.leaf()),
                        improperChain,
                        thirdParty,
                        Optional.empty(),
                        Optional.empty()),
                peer.leaf(),
                view,
                now);
    }

    /** A leaf that comes alone, with the intermediates that its authenticator has stored. They only help to build its path. */
    public static PresentedCertificates completed(PresentedCertificates presented, ModelView view) {
        if (presented.chain().size() != 1) {
            return presented;
        }
        Fingerprint leaf = Fingerprint.of(presented.chain().getFirst());
        List<X509Certificate> stored = view.find(Authenticators.TYPE, Authenticators.BY_FINGERPRINT, leaf.hex())
                                        .map(Authenticator::credential)
                                        .orElse(null)
                                instanceof Authenticator.Certificate own
                        && own.issuedByNetwork()
                ? Pem.certificates(own.pem())
                : List.of();
        return new PresentedCertificates(
                Stream.concat(presented.chain().stream(), stored.stream().skip(1))
                        .toList());
    }

    /** Finds the identity by the external id in the certificate. The authority's claim says where that id is. */
    private static LoginCheck byExternalId(X509Certificate leaf, CaId thirdParty, ModelView view, Instant now) {
        ExternalIdClaim claim =
                view.get(Cas.TYPE, thirdParty).map(Ca::externalIdClaim).orElse(null);
        Optional<String> externalId = claim == null
                ? Optional.empty()
                : ExternalIds.known(claim, leaf, view).or(() -> ExternalIds.of(claim, leaf));
        Optional<Identity> identity =
                externalId.flatMap(id -> view.find(Identities.TYPE, Identities.BY_EXTERNAL_ID, id));
        if (claim == null || identity.isEmpty()) {
            return new LoginCheck.Failed(Code.UNKNOWN_CERTIFICATE.with(
                    Fingerprint.of(leaf),
                    externalId
                            .map(id -> ", and no identity has the external id '" + PlainText.of(id) + "'")
                            .orElse(", and it contains no external id")));
        }
        return admit(
                new LoginCheck.Passed(
                        identity.get(),
                        AuthenticatorId.INTERNAL,
                        Optional.of(leaf),
                        false,
                        Optional.of(thirdParty),
                        Optional.of(new ClaimedId(claim, externalId.get())),
                        Optional.empty()),
                leaf,
                view,
                now);
    }

    /**
     * Checks the identity, its authentication policy and the dates of the certificate. The path of the certificate is
     * already verified.
     */
    private static LoginCheck admit(LoginCheck.Passed proved, X509Certificate leaf, ModelView view, Instant now) {
        Identity identity = proved.identity();
        String name = "identity '" + identity.name() + "'";
        if (Verdicts.ofNextLogin(view, identity.id(), now) instanceof Verdict.Ended ended) {
            String person =
                    "'" + Devices.owner(view, identity.id()).map(Person::name).orElse("") + "'";
            Instant until = identity.disabledUntil();
            return switch (ended.why()) {
                case PERSON_REVOKED -> refused(proved, Reason.PERSON_REVOKED, "person " + person + " is revoked");
                case PERSON_DEACTIVATED ->
                    refused(proved, Reason.PERSON_DEACTIVATED, "person " + person + " is deactivated");
                case APPS_FORBIDDEN ->
                    refused(
                            proved,
                            Reason.APPS_FORBIDDEN,
                            name + " runs OpenZiti's tunneler, which its SSO provider does not allow");
                case RESTORE_UNCONFIRMED -> LoginCheck.Failed.untilConfirmed(identity.id(), proved.authenticatorId());
                case SSO_LOGIN_EXPIRED ->
                    refused(proved, Reason.LOGIN_EXPIRED, "the SSO login of " + person + " has expired");
                // Clients then offer a login at the provider, which is the only way back.
                case LOGGED_OUT -> refused(proved, Reason.LOGIN_EXPIRED, "the SSO login of " + person + " was ended");
                case MAY_NOT_JOIN -> refused(proved, Reason.LOGIN_EXPIRED, "person " + person + " may no longer join");
                default ->
                    refused(
                            proved,
                            Reason.IDENTITY_DISABLED,
                            name + " is disabled" + (until == null ? "" : " until " + until));
            };
        }
        Optional<AuthPolicy> policy = view.get(AuthPolicies.TYPE, identity.authPolicyId());
        if (policy.isEmpty() || !policy.get().certAllowed()) {
            return refused(
                    proved, Reason.AUTH_POLICY, "the auth policy of " + name + " does not allow certificate login");
        }
        if (!acceptsDates(view, identity.id(), leaf, now)) {
            return refused(
                    proved,
                    Reason.CERTIFICATE_DATES,
                    now.isAfter(leaf.getNotAfter().toInstant())
                            ? "the client certificate expired at "
                                    + leaf.getNotAfter().toInstant()
                                    + ": an administrator's 'status' says how to renew it"
                            : "the client certificate is only valid from "
                                    + leaf.getNotBefore().toInstant() + ": check the clocks");
        }
        return proved;
    }

    /** Whether the identity may log in with a certificate of these dates. */
    public static boolean acceptsDates(ModelView view, IdentityId identity, X509Certificate leaf, Instant now) {
        return !now.isBefore(leaf.getNotBefore().toInstant())
                && (!now.isAfter(leaf.getNotAfter().toInstant()) || AuthPolicies.admitExpired(view, identity));
    }

    private static LoginCheck refused(LoginCheck.Passed proved, Reason reason, String text) {
        return new LoginCheck.Failed(
                new LoginRefusal(reason, text), proved.identity().id(), proved.authenticatorId());
    }
}
