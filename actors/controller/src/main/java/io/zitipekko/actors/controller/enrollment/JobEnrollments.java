package io.zitipekko.actors.controller.enrollment;

import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.controller.enrollment.EnrollmentException.Code;
import io.zitipekko.actors.controller.enrollment.Enrollments.EnrolledIdentity;
import io.zitipekko.actors.controller.login.CertificateLogin;
import io.zitipekko.actors.controller.login.LoginCheck;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.controller.login.external.ClaimSelector;
import io.zitipekko.actors.controller.login.external.JobTokens;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.controller.work.RateLimit;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelException.Kind;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.JobIdentity;
import io.zitipekko.actors.model.entity.JoinRule;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.JoinRuleId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Ephemeral;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.access.JobIdentities;
import io.zitipekko.actors.model.type.access.JoinRules;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import io.zitipekko.actors.model.type.trust.SpentTokens;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Cause;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Gives CI jobs an identity by a {@link JoinRule}. One proposal creates the identity and spends the token, so a refusal changes
 * nothing. The identity ends when its job leaves, when it stays away, or with its certificate. The stages fail with
 * {@link EnrollmentException}. Thread-safe.
 */
public final class JobEnrollments {
    /** A matrix of GitHub Actions starts up to 256 jobs at once. */
    static final int BURST = 300;

    private static final Duration INTERVAL = Duration.ofMillis(200);

    /** For a job that was killed before it could leave. */
    static final String ABSENCE = "10m";

    /** The tags are for people, and grant nothing. */
    public static final String RULE_TAG = "ziti-pekko-join-rule";

    public static final String SUBJECT_TAG = "ziti-pekko-job-subject";

    private final Model model;
    private final JobTokens tokens;
    private final NetworkCa authority;
    private final CertificateLogin certificates;
    private final BoundedWork signing;
    private final TimeOrderedIds ids;
    private final InstantSource clock;

    /** Counts only tokens that satisfy the rule, so that strangers cannot use it up. */
    private final RateLimit<JoinRuleId> rate;

    public JobEnrollments(
            Model model,
            JobTokens tokens,
            NetworkCa authority,
            BoundedWork signing,
            TimeOrderedIds ids,
            InstantSource clock) {
        this.model = model;
        this.tokens = tokens;
        this.authority = authority;
        this.certificates = new CertificateLogin(authority);
        this.signing = signing;
        this.ids = ids;
        this.clock = clock;
        this.rate = new RateLimit<>(BURST, INTERVAL, clock);
    }

    /** @param own whether the job asks for the mark of an own end */
    public record Request(String rule, String token, String csrPem, boolean own, Proposal.Source source) {
        @Override
        public String toString() {
            return "Request[***]";
        }
    }

    public CompletionStage<EnrolledIdentity> join(Request request) {
        ModelView view = model.view();
        JoinRule rule =
                view.find(JoinRules.TYPE, JoinRules.BY_NAME, request.rule()).orElse(null);
        if (rule == null) {
            return CompletableFuture.failedFuture(noRule(request.rule()));
        }
        return tokens.verify(rule, request.token(), view)
                .thenCompose(claims -> {
                    admit(rule, request.token(), claims);
                    return signing.run(() -> store(rule, claims, request)).thenCompose(stored -> stored);
                })
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(explained(rule, Cause.of(failure))));
    }

    /** What the writer would refuse costs no signature. */
    private void admit(JoinRule rule, String token, JWTClaimsSet claims) {
        ModelView view = model.view();
        if (isSingleUse(rule) && SpentTokens.has(view, token)) {
            throw replayed(rule);
        }
        if (isSingleUse(rule) && precedesRestore(claims, view)) {
            throw refused(
                    rule, "it was issued before a backup was restored, and may have been used: run the job again");
        }
        JobIdentities.requireRoom(rule, view);
        if (!rate.take(rule.id())) {
            throw new EnrollmentException(
                    Code.SERVER_TOO_MANY_REQUESTS,
                    "Too many jobs have joined by rule '" + rule.name() + "' just now: retry in a few seconds");
        }
    }

    private static boolean precedesRestore(JWTClaimsSet claims, ModelView view) {
        Instant issued = claims.getIssueTime() == null
                ? Instant.EPOCH
                : claims.getIssueTime().toInstant();
        return SpentTokens.mayBeForgotten(view, JoinRules.AUTH_POLICY, issued);
    }

    private static boolean isSingleUse(JoinRule rule) {
        return rule.preset() != JoinRule.Preset.KUBERNETES;
    }

    private CompletionStage<EnrolledIdentity> store(JoinRule rule, JWTClaimsSet claims, Request request) {
        Instant now = clock.instant();
        Meta meta = Meta.created(now, Map.of());
        Identity identity = identity(rule, claims, now);
        IdentityCertificates signed = IdentityCertificates.sign(
                authority,
                identity.id(),
                request.csrPem(),
                new AuthenticatorId(ids.next()),
                meta,
                Duration.ofSeconds(rule.lifetimeSeconds()));
        Instant end =
                Pem.certificates(signed.chainPem()).getFirst().getNotAfter().toInstant();
        List<Change> changes = new ArrayList<>();
        if (isSingleUse(rule)) {
            changes.add(SpentTokens.spend(
                    request.token(), rule.id(), claims.getExpirationTime().toInstant(), now));
        }
        changes.add(new Change.Put<>(Identities.TYPE, identity, null));
        changes.add(new Change.Put<>(JobIdentities.TYPE, new JobIdentity(identity.id(), meta, rule.id(), end), null));
        changes.add(new Change.Put<>(Authenticators.TYPE, signed.authenticator(), null));
        changes.addAll(OwnEnds.after(signed.authenticator(), request.own(), model.view()));
        return model.propose(new Proposal(changes, author(identity, request.source())))
                .thenApply(_ -> new EnrolledIdentity(identity.id(), signed.chainPem()));
    }

    private Identity identity(JoinRule rule, JWTClaimsSet claims, Instant now) {
        String run = switch (rule.preset()) {
            case GITHUB -> "run_id";
            case KUBERNETES -> "/kubernetes.io/pod/name";
            case GITLAB, OIDC -> "job_id";
        };
        String subject = PlainText.of(ClaimSelector.text(claims, "sub").orElse(""));
        return Identities.unconfigured(
                        new IdentityId(ids.next()),
                        Meta.created(now, Map.of(Ephemeral.TAG, ABSENCE, RULE_TAG, rule.name(), SUBJECT_TAG, subject)),
                        Identities.generatedName(rule.name(), String.join("", ClaimSelector.scalars(claims, run))),
                        Identities.TYPE_DEFAULT,
                        rule.roleAttributes(),
                        null)
                .withAuthPolicyId(JoinRules.AUTH_POLICY);
    }

    /**
     * The identity of the job that presents its certificate. One that an enrollment key has made ephemeral counts as a job's.
     *
     * @throws EnrollmentException if that has ended, or is no job's
     */
    public Identity running(PresentedCertificates presented) {
        ModelView view = model.view();
        if (certificates.check(presented, view, clock.instant()) instanceof LoginCheck.Passed passed
                && (JobIdentities.has(view, passed.identity().id()) || isEphemeralOfKey(passed.identity()))) {
            return passed.identity();
        }
        throw new EnrollmentException(Code.UNAUTHORIZED, "The client certificate is not that of a running job");
    }

    private static boolean isEphemeralOfKey(Identity identity) {
        return identity.meta().tags().containsKey(KeyEnrollments.KEY_TAG)
                && Ephemeral.timeout(identity).isPresent();
    }

    /** Deletes the identity of a {@linkplain #running running} job. */
    public CompletionStage<Model.Commit> leave(PresentedCertificates presented, Proposal.Source source) {
        Identity job = running(presented);
        return model.propose(new Proposal(List.of(new Change.Delete(Identities.TYPE, job.id())), author(job, source)));
    }

    private static Proposal.Author author(Identity identity, Proposal.Source source) {
        return new Proposal.Author("identity", identity.id().value(), identity.name(), source);
    }

    private static Throwable explained(JoinRule rule, Throwable failure) {
        if (failure instanceof JobTokens.Refusal invalid) {
            return refused(rule, String.valueOf(invalid.getMessage()));
        }
        if (SpentTokens.isReplay(failure)) {
            return replayed(rule);
        }
        if (ModelException.is(failure, Kind.OVERLOADED)) {
            return new EnrollmentException(Code.SERVER_TOO_MANY_REQUESTS, Cause.text(failure));
        }
        return ModelException.is(failure, Kind.REFERENCE_NOT_FOUND) ? noRule(rule.name()) : failure;
    }

    private static EnrollmentException replayed(JoinRule rule) {
        return refused(
                rule,
                "it has been used already, and each join needs a new token"
                        + (rule.preset() == JoinRule.Preset.GITLAB
                                ? ": put the job's commands in one script under 'exec', or give it several id_tokens"
                                : ""));
    }

    private static EnrollmentException refused(JoinRule rule, String reason) {
        return new EnrollmentException(
                Code.INVALID_ENROLLMENT_TOKEN, "Join rule '" + rule.name() + "' refuses the token: " + reason);
    }

    private static EnrollmentException noRule(String name) {
        return new EnrollmentException(
                Code.NOT_FOUND,
                "The network has no join rule '" + PlainText.of(name) + "': see 'ci list' on the server");
    }
}
