package io.zitipekko.actors.controller.enrollment;

import static io.zitipekko.actors.model.type.Enrollments.BY_TOKEN;
import static io.zitipekko.actors.model.type.Enrollments.TYPE;

import io.zitipekko.actors.controller.enrollment.EnrollmentException.Code;
import io.zitipekko.actors.controller.enrollment.RouterCertificates.Requests;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.controller.login.password.PasswordHashing;
import io.zitipekko.actors.controller.login.password.PasswordRules;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Enrollment;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.Fleet;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.CaId;
import io.zitipekko.actors.model.id.EnrollmentId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.people.DeviceInvitations;
import io.zitipekko.actors.model.type.registry.Orphans;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.thread.Timers;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Creates enrollments and uses them. A {@code prepare…} method only creates the record. The caller stores it in the
 * same proposal as its identity or router. An {@code enroll…} method uses an enrollment and deletes it in a single
 * proposal, so each token works only once. The stages fail with {@link EnrollmentException}. The source of each call is
 * for the audit. Thread-safe.
 */
public final class Enrollments {
    public static final String METHOD_OTT = "ott";
    public static final String METHOD_OTTCA = "ottca";
    public static final String METHOD_UPDB = "updb";
    public static final String METHOD_EROTT = "erott";
    public static final String METHOD_TROTT = "trott";
    /** Ours, see {@link OwnRouterEnrollments}. */
    public static final String METHOD_OWN_ROUTER = "ownRouter";

    private static final int MAX_TOKEN_LENGTH = 256;
    private static final int NAMES_TRIED = 5;

    private final Model model;
    private final NetworkCa authority;
    private final EnrollmentSettings settings;
    private final EnrollmentTokens tokens;
    private final PasswordHashing passwords;
    private final BoundedWork signing;
    private final TimeOrderedIds ids;
    private final InstantSource clock;
    private final ThirdPartyEnrollments thirdParties;
    private final RouterNames names;
    private final FleetEnrollments fleets;
    private final KeyEnrollments keys;

    public Enrollments(
            Model model,
            NetworkCa authority,
            EnrollmentSettings settings,
            EnrollmentTokens tokens,
            PasswordHashing passwords,
            BoundedWork signing,
            RouterNames names,
            InstantSource clock,
            Timers timers) {
        this.model = model;
        this.authority = authority;
        this.settings = settings;
        this.tokens = tokens;
        this.passwords = passwords;
        this.signing = signing;
        this.ids = new TimeOrderedIds(clock);
        this.clock = clock;
        this.thirdParties = new ThirdPartyEnrollments(ids, clock);
        this.names = names;
        this.fleets = new FleetEnrollments(model, authority, tokens, signing, names, clock);
        this.keys = new KeyEnrollments(model, authority, signing, ids, clock, timers);
    }

    /** @param expiresAt null for the configured lifetime */
    public Enrollment prepareOtt(IdentityId identity, @Nullable Instant expiresAt) {
        return prepare(METHOD_OTT, identity, null, null, null, expiresAt);
    }

    /** Like {@link #prepareOtt}, for a person's device that is not stored yet. */
    public Enrollment prepareDevice(IdentityId identity, Instant expiresAt) {
        Enrollment plain = prepareOtt(identity, expiresAt);
        return plain.withJwt(
                tokens.issue(METHOD_OTT, identity.value(), plain.token(), plain.expiresAt(), true), clock.instant());
    }

    /** @param ca authority whose certificate the client must present */
    public Enrollment prepareOttCa(IdentityId identity, CaId ca, @Nullable Instant expiresAt) {
        return prepare(METHOD_OTTCA, identity, null, null, ca, expiresAt);
    }

    /** @param username user name with which the identity will log in */
    public Enrollment prepareUpdb(IdentityId identity, String username, @Nullable Instant expiresAt) {
        return prepare(METHOD_UPDB, identity, null, username, null, expiresAt);
    }

    /**
     * Creates an enrollment that replaces an authenticator. A user name gets the method {@code updb}, a certificate of
     * a known third party's authority {@code ottca}, and any other certificate {@code ott}.
     */
    public Enrollment prepareAgain(Authenticator authenticator, @Nullable Instant expiresAt) {
        IdentityId identity = authenticator.identityId();
        if (authenticator.credential() instanceof Authenticator.Password password) {
            return prepareUpdb(identity, password.username(), expiresAt);
        }
        return thirdParties
                .authorityOf(authenticator, model.view())
                .map(ca -> prepareOttCa(identity, ca, expiresAt))
                .orElseGet(() -> prepareOtt(identity, expiresAt));
    }

    /** Creates the enrollment of an edge router. */
    public Enrollment prepareRouter(RouterId router, @Nullable Instant expiresAt) {
        return prepare(METHOD_EROTT, null, router, null, null, expiresAt);
    }

    /** Creates the enrollment of a router without an edge. */
    public Enrollment prepareTransitRouter(RouterId router, @Nullable Instant expiresAt) {
        return prepare(METHOD_TROTT, null, router, null, null, expiresAt);
    }

    private Enrollment prepare(
            String method,
            @Nullable IdentityId identity,
            @Nullable RouterId router,
            @Nullable String username,
            @Nullable CaId ca,
            @Nullable Instant wanted) {
        String token = UUID.randomUUID().toString();
        Instant expiresAt = expiry(wanted, router != null);
        String subject = identity != null ? identity.value() : router == null ? "" : router.value();
        return new Enrollment(
                new EnrollmentId(ids.next()),
                Meta.created(clock.instant(), Map.of()),
                method,
                token,
                expiresAt,
                tokens.issue(method, subject, token, expiresAt, EnrollmentTokens.isDevice(identity, model.view())),
                identity,
                router,
                username,
                ca);
    }

    /** Creates a new token for an enrollment. The old token is valid until the caller has stored the result. */
    public Enrollment refresh(Enrollment old, @Nullable Instant wanted) {
        String token = UUID.randomUUID().toString();
        Instant expiresAt = expiry(wanted, old.routerId() != null);
        return new Enrollment(
                old.id(),
                old.meta().touched(clock.instant()),
                old.method(),
                token,
                expiresAt,
                tokens.issue(
                        old.method(),
                        EnrollmentTokens.subject(old),
                        token,
                        expiresAt,
                        EnrollmentTokens.isDevice(old.identityId(), model.view())),
                old.identityId(),
                old.routerId(),
                old.username(),
                old.caId());
    }

    /** Rounds to milliseconds, as the API writes times, so that clients read the time that they wrote. */
    private Instant expiry(@Nullable Instant wanted, boolean router) {
        Instant end = wanted != null
                ? wanted
                : clock.instant().plus(router ? settings.routerTokens() : settings.identityTokens());
        return end.truncatedTo(ChronoUnit.MILLIS);
    }

    /** Uses a token of method {@code ott}. Signs the request and creates the certificate authenticator. */
    public CompletionStage<EnrolledIdentity> enrollOtt(String token, String csrPem, Proposal.Source source) {
        return enrollOtt(token, csrPem, false, source);
    }

    private CompletionStage<EnrolledIdentity> enrollOtt(
            String token, String csrPem, boolean own, Proposal.Source source) {
        return signing.run(() -> signIdentity(live(token, METHOD_OTT), csrPem))
                .thenCompose(signed -> use(signed, own, source));
    }

    /**
     * Like {@link #enrollOtt(String, String, Proposal.Source)}, but also takes the token of an enrollment key, which
     * creates an identity.
     *
     * @param host becomes a part of a new identity's name; may be empty
     * @param own whether to mark the certificate as one of {@link OwnEnds}
     * @param ephemeral whether the client stores nothing. It would waste a token that is no key
     */
    public CompletionStage<EnrolledIdentity> enrollOtt(
            String token, String host, String csrPem, boolean own, boolean ephemeral, Proposal.Source source) {
        if (keys.knows(token)) {
            return keys.enroll(new KeyEnrollments.Request(token, host, own, ephemeral, source), csrPem);
        }
        return ephemeral
                ? CompletableFuture.failedStage(new EnrollmentException(
                        Code.INVALID_ENROLLMENT_NOT_ALLOWED,
                        "The token is for one identity, which needs a file: to join without one, create an enrollment key with"
                                + " 'invite NAME --uses N'"))
                : enrollOtt(token, csrPem, own, source);
    }

    private Signed<EnrolledIdentity> signIdentity(Enrollment enrollment, String csrPem) {
        IdentityId identity = identityOf(enrollment);
        IdentityCertificates signed = IdentityCertificates.sign(
                authority, identity, csrPem, new AuthenticatorId(ids.next()), Meta.created(clock.instant(), Map.of()));
        return new Signed<>(
                enrollment,
                new Change.Put<>(Authenticators.TYPE, signed.authenticator(), null),
                new EnrolledIdentity(identity, signed.chainPem()));
    }

    /**
     * Uses a token of method {@code ottca}. The identity will log in with the certificate that the connection proved.
     */
    public CompletionStage<IdentityId> enrollOttCa(
            String token, PresentedCertificates presented, Proposal.Source source) {
        return signing.run(() -> {
                    Enrollment enrollment = live(token, METHOD_OTTCA);
                    IdentityId identity = identityOf(enrollment);
                    return new Signed<>(
                            enrollment,
                            thirdParties.authenticator(enrollment, identity, presented, model.view()),
                            identity);
                })
                .thenCompose(signed -> use(signed, source));
    }

    /**
     * Creates an identity for a certificate whose authority enrolls without tokens.
     *
     * @param requestedName name that the client requests; null for none
     */
    public CompletionStage<IdentityId> enrollCa(
            PresentedCertificates presented, @Nullable String requestedName, Proposal.Source source) {
        return enrollCa(presented, requestedName, source, NAMES_TRIED);
    }

    /** Tries again with another name if another client that enrolls at the same time got the same name. */
    private CompletionStage<IdentityId> enrollCa(
            PresentedCertificates presented, @Nullable String requestedName, Proposal.Source source, int tries) {
        return signing.run(() -> thirdParties.identity(presented, requestedName, tries == 1, model.view()))
                .thenCompose(made -> {
                    Identity identity = made.identity();
                    Proposal.Author author =
                            new Proposal.Author("identity", identity.id().value(), identity.name(), source);
                    return model.propose(new Proposal(made.changes(), author))
                            .thenApply(_ -> identity.id())
                            .exceptionallyCompose(failure -> tries > 1 && ModelException.isTaken(failure, "name")
                                    ? enrollCa(presented, requestedName, source, tries - 1)
                                    : CompletableFuture.failedFuture(refused(failure)));
                });
    }

    /** Another identity may have got the certificate in the meantime. */
    private static Throwable refused(Throwable failure) {
        return ModelException.isTaken(failure, Authenticators.BY_FINGERPRINT.name())
                ? ThirdPartyEnrollments.inUse()
                : failure;
    }

    /**
     * Uses a token of method {@code updb}. The enrollment contains the user name.
     *
     * @return the user name
     */
    public CompletionStage<String> enrollUpdb(String token, String password, Proposal.Source source) {
        return CompletableFuture.supplyAsync(() -> live(token, METHOD_UPDB), Runnable::run)
                .thenCompose(enrollment -> {
                    IdentityId identity = identityOf(enrollment);
                    checkPassword(identity, password);
                    String username = usernameOf(enrollment);
                    return passwords.hash(username, password).thenCompose(hash -> {
                        Meta meta = Meta.created(clock.instant(), Map.of());
                        Authenticator authenticator =
                                new Authenticator(new AuthenticatorId(ids.next()), meta, identity, hash);
                        Change earned = new Change.Put<>(Authenticators.TYPE, authenticator, null);
                        return use(new Signed<>(enrollment, earned, username), source);
                    });
                });
    }

    private static String usernameOf(Enrollment enrollment) {
        if (enrollment.username() == null) {
            throw EnrollmentException.invalidToken();
        }
        return enrollment.username();
    }

    private void checkPassword(IdentityId identity, String password) {
        PasswordRules.broken(model.view(), identity, password).ifPresent(broken -> {
            throw new EnrollmentException(Code.COULD_NOT_VALIDATE, broken, "password", null);
        });
    }

    /**
     * Uses a token of method {@code erott} or {@code trott}: that of one router, or that of a fleet. A fleet's token creates a router.
     * Signs both requests. The router is then enrolled.
     *
     * @param requestedName name for a new router, e.g. its host name; empty for the first host name in the request
     */
    public CompletionStage<EnrolledRouter> enrollRouter(
            String token, String requestedName, String clientCsrPem, String serverCsrPem, Proposal.Source source) {
        return enrollRouter(token, requestedName, clientCsrPem, serverCsrPem, false, source);
    }

    /** @param own whether to mark the router as one of {@link OwnEnds}. Not with a fleet's token, because routers keep that */
    public CompletionStage<EnrolledRouter> enrollRouter(
            String token,
            String requestedName,
            String clientCsrPem,
            String serverCsrPem,
            boolean own,
            Proposal.Source source) {
        Optional<Fleet> fleet = fleets.withToken(token);
        if (fleet.isPresent()) {
            return fleets.enroll(fleet.get(), requestedName, clientCsrPem, serverCsrPem, source);
        }
        return signing.run(
                        () -> signRouter(live(token, METHOD_EROTT, METHOD_TROTT), clientCsrPem, serverCsrPem, source))
                .thenCompose(signed -> use(signed, own, source));
    }

    /** Enrolls one of the controller's {@link OwnRouterSettings}. */
    public CompletionStage<EnrolledRouter> enrollOwnRouter(
            String token, String name, String clientCsrPem, String serverCsrPem, Proposal.Source source) {
        return settings.ownRouters()
                .map(own -> new OwnRouterEnrollments(own, model, authority, signing, names, ids, clock))
                .orElseThrow(EnrollmentException::invalidToken)
                .enroll(token, name, clientCsrPem, serverCsrPem, source);
    }

    /** The token of a fleet, signed with this controller's key; empty if routers cannot enroll with it now. */
    public Optional<String> fleetToken(Fleet fleet) {
        return fleets.token(fleet);
    }

    private Signed<EnrolledRouter> signRouter(
            Enrollment enrollment, String clientCsrPem, String serverCsrPem, Proposal.Source source) {
        RouterId id = enrollment.routerId();
        EdgeRouter router =
                id == null ? null : model.view().get(EdgeRouters.TYPE, id).orElse(null);
        if (router == null) {
            throw EnrollmentException.invalidToken();
        }
        RouterCertificates.requirePresent(clientCsrPem, serverCsrPem);
        Requests requests = Requests.parse(clientCsrPem, serverCsrPem);
        names.check(router, requests, model.view(), source);
        // As with OpenZiti, only the request of an edge router must name its id.
        RouterCertificates certificates = enrollment.method().equals(METHOD_TROTT)
                ? RouterCertificates.sign(authority, router.id(), requests)
                : RouterCertificates.signOwn(authority, router.id(), requests);
        return new Signed<>(
                enrollment,
                new Change.Put<>(
                        EdgeRouters.TYPE,
                        router.withCertificate(certificates.fingerprint(), certificates.leafPem(), clock.instant()),
                        router),
                certificates.answer());
    }

    /**
     * Finds the method of a token.
     *
     * @param expected the only accepted method; empty accepts any
     * @throws EnrollmentException if the token is unknown, or else if it has another method. OpenZiti checks in the
     *     same order
     */
    public String methodOf(String token, String expected) {
        String method = fleets.withToken(token).isPresent()
                ? METHOD_EROTT
                : keys.knows(token) ? METHOD_OTT : find(token).method();
        if (!expected.isEmpty() && !expected.equals(method)) {
            throw wrongMethod(expected);
        }
        return method;
    }

    private Enrollment live(String token, String... methods) {
        Enrollment enrollment = find(token);
        if (!List.of(methods).contains(enrollment.method())) {
            throw wrongMethod(methods[0]);
        }
        if (!clock.instant().isBefore(enrollment.expiresAt())) {
            throw new EnrollmentException(
                    Code.ENROLLMENT_EXPIRED, "The enrollment expired at " + enrollment.expiresAt());
        }
        return enrollment;
    }

    private Enrollment find(String token) {
        if (token.isEmpty() || token.length() > MAX_TOKEN_LENGTH) {
            throw EnrollmentException.invalidToken();
        }
        ModelView view = model.view();
        return view.find(TYPE, BY_TOKEN, token)
                .filter(enrollment ->
                        Orphans.stands(view, TYPE, enrollment) && DeviceInvitations.admits(view, enrollment))
                .orElseThrow(EnrollmentException::invalidToken);
    }

    /**
     * Stores the result and deletes the enrollment in one proposal. So a second use of the token finds no enrollment
     * and fails.
     */
    private <T> CompletionStage<T> use(Signed<T> signed, Proposal.Source source) {
        return use(signed, false, source);
    }

    private <T> CompletionStage<T> use(Signed<T> signed, boolean own, Proposal.Source source) {
        Enrollment enrollment = signed.enrollment();
        String subject = EnrollmentTokens.subject(enrollment);
        Proposal.Author author =
                new Proposal.Author(enrollment.identityId() != null ? "identity" : "router", subject, subject, source);
        List<Change> changes = new ArrayList<>(List.of(new Change.Delete(TYPE, enrollment.id()), signed.change()));
        if (signed.change() instanceof Change.Put<?> enrolled) {
            changes.addAll(OwnEnds.after(enrolled.entity(), own, model.view()));
        }
        return model.propose(new Proposal(changes, author))
                .thenApply(_ -> signed.answer())
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        ModelException.is(failure, ModelException.Kind.NOT_FOUND)
                                ? EnrollmentException.invalidToken()
                                : refused(failure)));
    }

    private static IdentityId identityOf(Enrollment enrollment) {
        IdentityId identity = enrollment.identityId();
        if (identity == null) {
            throw EnrollmentException.invalidToken();
        }
        return identity;
    }

    private static EnrollmentException wrongMethod(String method) {
        return new EnrollmentException(
                Code.INVALID_ENROLL_METHOD, "The supplied enrollment method '" + method + "' is not that of the token");
    }

    /** A signed answer, before its change is stored. */
    private record Signed<T>(Enrollment enrollment, Change change, T answer) {}

    /**
     * An enrolled identity.
     *
     * @param certPem leaf, then intermediates, without the root
     */
    public record EnrolledIdentity(IdentityId identityId, String certPem) {}

    /**
     * An enrolled router with its certificates.
     *
     * @param certPem the client chain, leaf first, without the root
     * @param serverCertPem the server chain, in the same form
     * @param caPem all authorities that the network trusts
     */
    public record EnrolledRouter(RouterId routerId, String certPem, String serverCertPem, String caPem) {}
}
