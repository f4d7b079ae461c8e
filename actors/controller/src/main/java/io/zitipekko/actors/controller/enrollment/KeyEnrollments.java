package io.zitipekko.actors.controller.enrollment;

import io.zitipekko.actors.controller.enrollment.EnrollmentException.Code;
import io.zitipekko.actors.controller.enrollment.Enrollments.EnrolledIdentity;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelException.Kind;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.EnrollmentKey;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.EnrollmentKeys;
import io.zitipekko.actors.model.type.Ephemeral;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.thread.Background;
import io.zitipekko.transport.thread.Timers;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Enrolls machines with an {@link EnrollmentKey}. One proposal creates the identity and counts the use, and the writer
 * refuses it if the key has changed or is gone. So no key is used too often, whichever controllers are asked. Thread-safe.
 */
public final class KeyEnrollments {
    /** The tag of an identity with the name of its key. It is for people, and grants nothing. */
    public static final String KEY_TAG = "ziti-pekko-enrollment-key";

    private static final int MAX_WAITING = 1_000;
    private static final int ATTEMPTS = 100;
    private static final Backoff.Policy RETRY = Backoff.Policy.doubling(Duration.ofMillis(2), Duration.ofMillis(50));

    private final Semaphore places = new Semaphore(MAX_WAITING);
    /** Completes when the last waiting enrollment has had its turn. */
    private final AtomicReference<CompletableFuture<Void>> last =
            new AtomicReference<>(CompletableFuture.completedFuture(null));

    private final Model model;
    private final NetworkCa authority;
    private final BoundedWork signing;
    private final TimeOrderedIds ids;
    private final InstantSource clock;
    private final Timers timers;

    KeyEnrollments(
            Model model,
            NetworkCa authority,
            BoundedWork signing,
            TimeOrderedIds ids,
            InstantSource clock,
            Timers timers) {
        this.model = model;
        this.authority = authority;
        this.signing = signing;
        this.ids = ids;
        this.clock = clock;
        this.timers = timers;
    }

    /** What a key stores of its secret. The secret is random, so a slow hash would add nothing. */
    public static String hash(String secret) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(secret.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    /** Whether a key has this secret. It may have expired, or be used up. */
    boolean knows(String secret) {
        return find(secret).isPresent();
    }

    private Optional<EnrollmentKey> find(String secret) {
        return model.view().find(EnrollmentKeys.TYPE, EnrollmentKeys.BY_SECRET_HASH, hash(secret));
    }

    /**
     * @param host the name that the machine claims; may be empty
     * @param ephemeral whether the identity ends with its process, whatever the key says
     */
    record Request(String secret, String host, boolean own, boolean ephemeral, Proposal.Source source) {
        @Override
        public String toString() {
            return "Request[***]";
        }
    }

    CompletionStage<EnrolledIdentity> enroll(Request request, String csrPem) {
        IdentityId id = new IdentityId(ids.next());
        return signing.run(() -> {
                    // A key that is no longer valid costs no signature.
                    valid(request.secret());
                    Meta meta = Meta.created(clock.instant(), Map.of());
                    return IdentityCertificates.sign(authority, id, csrPem, new AuthenticatorId(ids.next()), meta);
                })
                .thenCompose(signed -> inTurn(() -> store(request, signed, new Backoff(RETRY)))
                        .thenApply(_ -> new EnrolledIdentity(id, signed.chainPem())));
    }

    private EnrollmentKey valid(String secret) {
        EnrollmentKey key = find(secret).orElseThrow(EnrollmentException::invalidToken);
        if (!clock.instant().isBefore(key.expiresAt())) {
            throw new EnrollmentException(Code.ENROLLMENT_EXPIRED, "The enrollment key expired at " + key.expiresAt());
        }
        if (key.uses() >= key.maxUses()) {
            throw new EnrollmentException(
                    Code.INVALID_ENROLLMENT_NOT_ALLOWED,
                    "The enrollment key is used up (limit: " + key.maxUses() + "): ask for a new one");
        }
        return key;
    }

    /** Of a thousand proposals that change the same key at once, all but one would be refused. */
    private CompletionStage<Void> inTurn(Supplier<CompletionStage<Void>> work) {
        if (!places.tryAcquire()) {
            return CompletableFuture.failedFuture(new BoundedWork.Overloaded("enrollment with keys"));
        }
        CompletableFuture<Void> over = new CompletableFuture<>();
        return last.getAndSet(over)
                .thenComposeAsync(_ -> work.get(), Background.THREADS)
                .whenComplete((_, _) -> {
                    places.release();
                    over.complete(null);
                });
    }

    /** Tries again if another controller has counted a use meanwhile. */
    private CompletionStage<Void> store(Request request, IdentityCertificates signed, Backoff backoff) {
        EnrollmentKey key = valid(request.secret());
        Identity identity = identity(signed.authenticator().identityId(), key, request);
        List<Change> changes = new ArrayList<>(List.of(
                new Change.Put<>(EnrollmentKeys.TYPE, key.withUses(key.uses() + 1), key),
                new Change.Put<>(Identities.TYPE, identity, null),
                new Change.Put<>(Authenticators.TYPE, signed.authenticator(), null)));
        changes.addAll(OwnEnds.after(signed.authenticator(), request.own(), model.view()));
        Proposal.Author author =
                new Proposal.Author("identity", identity.id().value(), identity.name(), request.source());
        return model.propose(new Proposal(changes, author))
                .<Void>thenApply(_ -> null)
                .exceptionallyCompose(failure -> {
                    if (!ModelException.is(failure, Kind.CONFLICT, Kind.NOT_FOUND, Kind.NOT_UNIQUE)) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    if (backoff.failures() + 1 >= ATTEMPTS) {
                        return CompletableFuture.failedFuture(new BoundedWork.Overloaded("enrollment with keys"));
                    }
                    return CompletableFuture.runAsync(() -> {}, timers.after(backoff.next()))
                            .thenCompose(_ -> store(request, signed, backoff));
                });
    }

    private Identity identity(IdentityId id, EnrollmentKey key, Request request) {
        Map<String, Object> tags = new HashMap<>(Map.of(KEY_TAG, key.name()));
        if (key.ephemeralTimeout() != null) {
            tags.put(Ephemeral.TAG, key.ephemeralTimeout());
        } else if (request.ephemeral()) {
            tags.put(Ephemeral.TAG, JobEnrollments.ABSENCE);
        }
        return Identities.unconfigured(
                id,
                Meta.created(clock.instant(), tags),
                Identities.generatedName(key.name(), request.host()),
                Identities.TYPE_DEFAULT,
                key.roleAttributes(),
                null);
    }
}
