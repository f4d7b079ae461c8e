package io.zitipekko.actors.controller.session.store;

import static io.zitipekko.actors.model.type.ApiSessions.BY_TOKEN;
import static io.zitipekko.actors.model.type.ApiSessions.TYPE;

import io.zitipekko.actors.controller.event.access.AuthenticationEvent.Method;
import io.zitipekko.actors.controller.identity.LiveIdentities;
import io.zitipekko.actors.controller.login.AuthQuery;
import io.zitipekko.actors.controller.login.CertificateLogin;
import io.zitipekko.actors.controller.login.LoginCheck;
import io.zitipekko.actors.controller.login.LoginReports;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.controller.login.external.ExternalTokens;
import io.zitipekko.actors.controller.login.password.PasswordLogin;
import io.zitipekko.actors.controller.session.ApiSessions;
import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.actors.controller.session.AuthenticationResult;
import io.zitipekko.actors.controller.session.LoginRequest;
import io.zitipekko.actors.controller.session.TokenExposure;
import io.zitipekko.actors.controller.session.WantedConfigTypes;
import io.zitipekko.actors.controller.session.token.SessionToken;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelException.Kind;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.ApiSessionBuilder;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.ApiSessionCertificateId;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.policy.EarlierRevocations;
import io.zitipekko.actors.model.policy.verdict.StoredOrigin;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.ApiSessionCertificates;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.PostureAnswers;
import io.zitipekko.actors.model.type.StrictModes;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.text.Cause;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Legacy API sessions in the model. The actor of each one keeps its activity and expires it. */
public record StoredApiSessions(
        Model model,
        Duration timeout,
        CertificateLogin certificates,
        PasswordLogin passwords,
        ExternalTokens externalTokens,
        LiveIdentities identities,
        LoginReports reports,
        TimeOrderedIds ids,
        InstantSource clock)
        implements ApiSessions {
    private static final Logger LOG = LoggerFactory.getLogger(StoredApiSessions.class);
    private static final int MAX_TOKEN_LENGTH = 256;

    @Override
    public CompletionStage<AuthenticationResult> authenticateByCertificate(
            PresentedCertificates presented, LoginRequest request) {
        ModelView before = model.view();
        return admit(certificates.check(presented, before, clock.instant()), Method.CERTIFICATE, request, before);
    }

    @Override
    public CompletionStage<AuthenticationResult> authenticateByPassword(
            String username, String password, LoginRequest request) {
        ModelView before = model.view();
        return passwords
                .check(username, password, request.remoteAddress())
                .thenCompose(check -> admit(check, Method.PASSWORD, request, before))
                .exceptionally(failure -> {
                    if (Cause.of(failure) instanceof BoundedWork.Overloaded why) {
                        return new AuthenticationResult.Busy(why);
                    }
                    throw new CompletionException(Cause.of(failure));
                });
    }

    @Override
    public CompletionStage<AuthenticationResult> authenticateByExternalToken(
            List<String> bearers, LoginRequest request) {
        return externalTokens
                .logIn(bearers)
                .thenCompose(check -> admit(check, Method.EXTERNAL_TOKEN, request, model.view()));
    }

    /** @param before a state from before the check, so that the login counts as earlier than a change during the check */
    private CompletionStage<AuthenticationResult> admit(
            LoginCheck check, Method method, LoginRequest request, ModelView before) {
        if (check instanceof LoginCheck.Passed passed) {
            return open(passed, request, before).thenApply(result -> {
                if (result instanceof AuthenticationResult.Authenticated) {
                    reports.passed(passed, method, request.remoteAddress());
                }
                return result;
            });
        }
        LoginCheck.Failed failed = (LoginCheck.Failed) check;
        reports.failed(failed, method, request.remoteAddress());
        return CompletableFuture.completedFuture(new AuthenticationResult.Refused(
                failed.reason(),
                method == Method.EXTERNAL_TOKEN && failed.told() == null ? failed.token() : null,
                failed.told(),
                failed.code()));
    }

    private CompletionStage<AuthenticationResult> open(
            LoginCheck.Passed passed, LoginRequest request, ModelView before) {
        Identity identity = passed.identity();
        Meta meta = Meta.created(clock.instant(), Map.of());
        Stream<String> revocable =
                Stream.of(identity.id().value(), passed.authenticatorId().value());
        ApiSessionId id = new ApiSessionId(ids.next() + EarlierRevocations.marks(before, revocable, meta.createdAt()));
        ApiSession session = ApiSessionBuilder.builder()
                .id(id)
                .meta(meta)
                .token(SessionToken.at(clock.instant()))
                .identityId(identity.id())
                .authenticatorId(passed.authenticatorId())
                .configTypes(WantedConfigTypes.ids(model.view(), request.configTypes()))
                .ipAddress(request.remoteAddress())
                .certFingerprints(
                        passed.leaf().map(Fingerprint::of).map(List::of).orElseGet(List::of))
                .improperClientCertChain(passed.improperChain())
                .caId(passed.thirdParty().orElse(null))
                .claimed(passed.claimed().orElse(null))
                .signerLogin(passed.signerLogin().orElse(null))
                .forManagement(request.forManagement()
                        || (passed.leaf().isEmpty()
                                && !TokenExposure.isOwn(before, identity.id(), request.presented())))
                .bound(passed.leaf().isPresent() && binds(request))
                .build();
        List<Change> changes = new ArrayList<>();
        changes.add(new Change.Put<>(TYPE, session, null));
        passed.leaf()
                .map(leaf -> SessionCertificates.describe(new ApiSessionCertificateId(ids.next()), meta, id, leaf))
                .ifPresent(
                        certificate -> changes.add(new Change.Put<>(ApiSessionCertificates.TYPE, certificate, null)));
        if (passed.leaf().isEmpty() || passed.claimed().isPresent()) {
            return store(identity, session, changes, request, true);
        }
        return identities.inheritedPosture(session).thenCompose(inherited -> {
            inherited.ifPresent(answers -> changes.add(new Change.Put<>(PostureAnswers.TYPE, answers, null)));
            return store(identity, session, changes, request, true);
        });
    }

    /**
     * Whether the token of a certificate login needs that certificate from now on. SDKs describe themselves, and always
     * present it. Scripts may send the token alone, so only a strict network binds theirs.
     */
    private boolean binds(LoginRequest request) {
        ModelView view = model.view();
        return !request.forManagement()
                && (StrictModes.isOn(view) || !request.sdkInfo().isEmpty());
    }

    /**
     * @param withInfo whether to store the SDK's description of itself and its host, if it is new. If the identity
     *     changes at the same time, the login succeeds without it
     */
    private CompletionStage<AuthenticationResult> store(
            Identity identity, ApiSession session, List<Change> login, LoginRequest request, boolean withInfo) {
        List<Change> changes = new ArrayList<>(login);
        Identity informed = withInfo && !BrowserDevices.isOne(model.view(), identity.id())
                ? identity.withInfo(request.envInfo(), request.sdkInfo())
                : identity;
        boolean newInfo = !informed.equals(identity)
                && !(request.envInfo().isEmpty() && request.sdkInfo().isEmpty());
        if (newInfo) {
            changes.add(new Change.Put<>(Identities.TYPE, informed, identity));
        }
        Proposal.Author author = new Proposal.Author("identity", identity.id().value(), identity.name());
        return model.propose(new Proposal(changes, author))
                .<AuthenticationResult>thenApply(
                        commit -> new AuthenticationResult.Authenticated(described(commit.after(), session, informed)))
                .exceptionallyCompose(failure -> {
                    if (newInfo && ModelException.is(failure, Kind.CONFLICT)) {
                        return store(identity, session, login, request, false);
                    }
                    if (!ModelException.is(failure, Kind.REFERENCE_NOT_FOUND)) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    // The identity or its credential lost the permission to log in while the session was being stored.
                    String reason = Cause.text(failure);
                    LOG.debug("login from {} refused: {}", request.remoteAddress(), reason);
                    return CompletableFuture.completedFuture(new AuthenticationResult.Refused(reason));
                });
    }

    @Override
    public Optional<AuthenticatedSession> resolve(String token) {
        if (token.isEmpty() || token.length() > MAX_TOKEN_LENGTH) {
            return Optional.empty();
        }
        ModelView view = model.view();
        return view.find(TYPE, BY_TOKEN, token).flatMap(session -> live(view, session));
    }

    @Override
    public Optional<AuthenticatedSession> resolve(String token, PresentedCertificates presented) {
        return resolve(token)
                .filter(found -> !found.session().bound()
                        || presented
                                .leaf()
                                .filter(leaf -> isBoundTo(model.view(), found.session(), Fingerprint.of(leaf)))
                                .isPresent());
    }

    /** The authenticator's own certificate counts, because an SDK may go on with its session after a renewal. */
    private static boolean isBoundTo(ModelView view, ApiSession session, Fingerprint leaf) {
        return session.certFingerprints().contains(leaf)
                || Optional.ofNullable(session.authenticatorId())
                        .flatMap(id -> view.get(Authenticators.TYPE, id))
                        .filter(known -> known.credential() instanceof Authenticator.Certificate own
                                && own.fingerprint().equals(leaf))
                        .isPresent();
    }

    @Override
    public Optional<AuthenticatedSession> find(ApiSessionId id) {
        ModelView view = model.view();
        return view.get(TYPE, id).flatMap(session -> live(view, session));
    }

    private Optional<AuthenticatedSession> live(ModelView view, ApiSession session) {
        if (identities.snapshots().expired(session.id())
                || !Verdicts.of(view, new StoredOrigin(session.id()), clock.instant())
                        .holds()) {
            return Optional.empty();
        }
        return view.get(Identities.TYPE, session.identityId()).map(identity -> described(view, session, identity));
    }

    private AuthenticatedSession described(ModelView view, ApiSession session, Identity identity) {
        Instant lastUsed = identities.snapshots().lastUsed(session);
        List<AuthQuery> queries = AuthQuery.outstanding(view, identity, session.totpAt() != null, Set.of());
        return new AuthenticatedSession(session, identity, lastUsed, timeout, queries, Optional.empty());
    }

    @Override
    public void touch(ApiSessionId id) {
        identities.used(id, Duration.ZERO);
    }

    @Override
    public Set<String> heartbeat(Collection<String> tokens) {
        Set<String> unknown = new HashSet<>();
        for (String token : tokens) {
            resolve(token).ifPresentOrElse(known -> touch(known.session().id()), () -> unknown.add(token));
        }
        return unknown;
    }

    @Override
    public CompletionStage<Void> delete(ApiSessionId id, Proposal.Author author) {
        if (model.view().get(TYPE, id).isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return model.propose(new Proposal(List.of(new Change.Delete(TYPE, id)), author))
                .thenAccept(_ -> {})
                .exceptionallyCompose(failure -> ModelException.is(failure, Kind.NOT_FOUND)
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.failedFuture(failure));
    }
}
