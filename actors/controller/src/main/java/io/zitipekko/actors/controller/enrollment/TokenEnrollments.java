package io.zitipekko.actors.controller.enrollment;

import io.zitipekko.actors.controller.enrollment.EnrollmentException.Code;
import io.zitipekko.actors.controller.login.LoginReports;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.controller.login.external.ClaimSelector;
import io.zitipekko.actors.controller.login.external.ExternalTokens;
import io.zitipekko.actors.controller.login.external.SsoLogins;
import io.zitipekko.actors.controller.login.external.SsoRefusal;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.TypedText;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates an identity for the owner of an external JWT signer's token (protocol/05 section 7.3). Verifies the token as
 * for a log-in, even if the request names a signer. The settings of the signer determine the name, the roles and the
 * authentication policy of the new identity. Thread-safe.
 */
public final class TokenEnrollments {
    private static final Logger LOG = LoggerFactory.getLogger(TokenEnrollments.class);

    private final Model model;
    private final ExternalTokens tokens;
    private final NetworkCa authority;
    private final BoundedWork signing;
    private final TimeOrderedIds ids;
    private final InstantSource clock;
    private final DeviceEnrollments devices;

    public TokenEnrollments(
            Model model,
            ExternalTokens tokens,
            NetworkCa authority,
            BoundedWork signing,
            TimeOrderedIds ids,
            LoginReports reports,
            InstantSource clock) {
        this.model = model;
        this.tokens = tokens;
        this.authority = authority;
        this.signing = signing;
        this.ids = ids;
        this.clock = clock;
        this.devices = new DeviceEnrollments(model, tokens, authority, signing, ids, reports, clock);
    }

    /** Handles the tokens of SSO providers. */
    public DeviceEnrollments devices() {
        return devices;
    }

    /**
     * What a client asks for.
     *
     * @param csrPem request for a certificate; empty for an identity that logs in with tokens of the same signer
     * @param host the name that a person's device claims; may be empty
     * @param ownEnd whether such a device asks for the mark of an own end
     */
    public record Request(String csrPem, String host, boolean ownEnd, Proposal.Source source) {}

    /**
     * An enrolled identity.
     *
     * @param certPem leaf, then intermediates; empty for an identity that logs in with tokens
     * @param caPem all authorities that the network trusts
     */
    public record Enrolled(IdentityId identityId, Optional<String> certPem, String caPem) {}

    /** The names and role attributes of a new identity, from the claims of its token. */
    private record Claims(ExternalJwtSigner signer, String externalId, String name, List<String> attributes) {}

    /**
     * Enrolls with the first valid token.
     *
     * @param signer id of the only accepted signer; empty accepts any. The token is verified in both cases
     * @return fails with an {@link EnrollmentException}
     */
    public CompletionStage<Enrolled> enroll(List<String> bearers, Optional<String> signer, Request request) {
        return verified(bearers, signer, 0, null).thenCompose(token -> {
            Optional<SsoProvider> provider =
                    SsoProviders.ofSigner(model.view(), token.signer().id());
            if (provider.isPresent()) {
                return devices.enroll(provider.get(), token, request);
            }
            try {
                SsoLogins.checkNotRevoked(token, model.view());
            } catch (SsoRefusal revoked) {
                throw new EnrollmentException(
                        EnrollmentException.Code.INVALID_ENROLLMENT_TOKEN, String.valueOf(revoked.getMessage()));
            }
            String csrPem = request.csrPem();
            Claims claims = claims(token);
            checkAllowed(claims, !csrPem.isEmpty(), model.view());
            return signing.run(() -> made(claims, csrPem)).thenCompose(made -> put(made, request.source()));
        });
    }

    /** @param refusal why the previous token was refused. It tells nothing that the public list of signers does not */
    private CompletionStage<ExternalTokens.Verified> verified(
            List<String> bearers, Optional<String> signer, int at, @Nullable String refusal) {
        if (at == bearers.size()) {
            return CompletableFuture.failedFuture(new EnrollmentException(
                    Code.INVALID_ENROLLMENT_TOKEN, "The supplied token is not valid", null, refusal));
        }
        return tokens.verify(bearers.get(at))
                .handle((token, failure) -> {
                    if (failure == null
                            && signer.filter(
                                            id -> !id.equals(token.signer().id().value()))
                                    .isEmpty()) {
                        return CompletableFuture.completedFuture(token);
                    }
                    String reason = failure == null
                            ? "it was issued by signer " + token.signer().id()
                            : Cause.text(failure);
                    LOG.debug("enrollment token refused: {}", reason);
                    return verified(bearers, signer, at + 1, reason).toCompletableFuture();
                })
                .thenCompose(stage -> stage);
    }

    private static Claims claims(ExternalTokens.Verified token) {
        ExternalJwtSigner signer = token.signer();
        Optional<String> externalId = ClaimSelector.text(token.claims(), signer.claimsProperty());
        Optional<String> name = ClaimSelector.text(token.claims(), signer.enrollNameClaimsSelector());
        Optional<List<String>> attributes = signer.enrollAttributeClaimsSelector() == null
                ? Optional.of(List.of())
                : ClaimSelector.texts(token.claims(), signer.enrollAttributeClaimsSelector());
        if (externalId.isEmpty() || name.isEmpty() || attributes.isEmpty()) {
            LOG.debug(
                    "cannot enroll with a token of signer {}: missing {}",
                    signer.id(),
                    externalId.isEmpty()
                            ? signer.claimsProperty()
                            : name.isEmpty()
                                    ? signer.enrollNameClaimsSelector()
                                    : "strings at " + signer.enrollAttributeClaimsSelector());
            throw EnrollmentException.invalidToken();
        }
        // Whoever may create a group at the provider could otherwise spell it to look like another one, and get its
        // role.
        List<String> plain = attributes.get().stream()
                .filter(attribute -> attribute.equals(TypedText.normalized(attribute)))
                .toList();
        return new Claims(signer, externalId.get(), name.get(), plain);
    }

    private static void checkAllowed(Claims claims, boolean toCertificate, ModelView view) {
        ExternalJwtSigner signer = claims.signer();
        if (view.find(Identities.TYPE, Identities.BY_EXTERNAL_ID, claims.externalId())
                .isPresent()) {
            throw alreadyEnrolled();
        }
        if (!(toCertificate ? signer.enrollToCertEnabled() : signer.enrollToTokenEnabled())) {
            throw notAllowed("signer " + signer.id() + " does not allow enrollment to a "
                    + (toCertificate ? "certificate" : "token"));
        }
        if (!toCertificate && !signer.useExternalId()) {
            throw notAllowed("signer " + signer.id()
                    + " matches identities by id, so the new identity could never log in: enable useExternalId on"
                    + " the signer");
        }
        Optional<AuthPolicy> policy = view.get(AuthPolicies.TYPE, signer.enrollAuthPolicyId());
        if (policy.filter(known ->
                        toCertificate ? known.certAllowed() : known.extJwt().admits(signer.id()))
                .isEmpty()) {
            throw notAllowed(
                    "authentication policy " + signer.enrollAuthPolicyId() + " would not let the new identity log in");
        }
    }

    private record Made(Identity identity, List<Change> changes, Enrolled answer) {}

    private Made made(Claims claims, String csrPem) {
        IdentityId id = new IdentityId(ids.next());
        Meta meta = Meta.created(clock.instant(), Map.of());
        Identity identity = Identities.unconfigured(
                        id,
                        meta,
                        claims.name(),
                        Identities.TYPE_DEFAULT,
                        new TreeSet<>(claims.attributes()),
                        claims.externalId())
                .withAuthPolicyId(claims.signer().enrollAuthPolicyId());
        List<Change> changes = new ArrayList<>();
        changes.add(new Change.Put<>(Identities.TYPE, identity, null));
        Optional<String> certPem = Optional.empty();
        if (!csrPem.isEmpty()) {
            IdentityCertificates signed =
                    IdentityCertificates.sign(authority, id, csrPem, new AuthenticatorId(ids.next()), meta);
            changes.add(new Change.Put<>(Authenticators.TYPE, signed.authenticator(), null));
            certPem = Optional.of(signed.chainPem());
        }
        return new Made(identity, changes, new Enrolled(id, certPem, authority.publishedPem()));
    }

    private CompletionStage<Enrolled> put(Made made, Proposal.Source source) {
        Identity identity = made.identity();
        Proposal.Author author = new Proposal.Author("identity", identity.id().value(), identity.name(), source);
        return model.propose(new Proposal(made.changes(), author)).handle((_, failure) -> {
            if (failure == null) {
                return made.answer();
            }
            // If two requests with the same claims come at the same time, the later one finds that the identity exists.
            boolean taken = ModelException.isTaken(failure, Identities.BY_EXTERNAL_ID.name());
            throw new CompletionException(taken ? alreadyEnrolled() : Cause.of(failure));
        });
    }

    private static EnrollmentException alreadyEnrolled() {
        return new EnrollmentException(
                Code.ENROLLMENT_IDENTITY_ALREADY_ENROLLED,
                "The token supplied for this enrollment already has a matching identity, cannot enroll again");
    }

    private static EnrollmentException notAllowed(String why) {
        return new EnrollmentException(
                Code.INVALID_ENROLLMENT_NOT_ALLOWED, "The configuration does not allow this enrollment", null, why);
    }
}
