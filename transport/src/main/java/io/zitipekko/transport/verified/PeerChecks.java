package io.zitipekko.transport.verified;

import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.RefusalCode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The controllers' recent answers about peers. Only permissions are kept, so a new one counts at once. Thread-safe. */
final class PeerChecks {
    /** After this time an answer is still used, but requested again. */
    static final Duration FRESH = Duration.ofSeconds(30);

    static final Duration VALID = Duration.ofSeconds(60);
    /** The same for the answer that a peer needs no proof. It must end soon after the service has come to require one. */
    static final Duration EXCUSE_VALID = Duration.ofSeconds(2);
    /** How long a connection that need not be verified waits for a controller. */
    private static final Duration UNVERIFIED_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int CAPACITY = 4096;

    private record Request(CompletableFuture<Optional<VerifiedPeer>> answer, long nanos) {}

    private record Allowed(VerifiedPeer peer, long nanos) {}

    private final LocalEnd local;
    // Guarded by this.
    private final Map<PeerQuery, Allowed> allowed = new Recent<>(CAPACITY);
    private final Map<PeerQuery, Request> requests = new Recent<>(CAPACITY);

    /** The digest of the retirements that this end knew when it got the answers. Guarded by this. */
    private String answeredUnder = "";

    PeerChecks(LocalEnd local) {
        this.local = local;
    }

    /**
     * Fails with {@link VerificationException} if a controller says no. If none answers, it fails if {@code required}, and
     * is empty otherwise.
     */
    CompletionStage<Optional<VerifiedPeer>> check(PeerQuery query, boolean required) {
        String role = query.hosts() ? "host" : "dialer";
        return answer(query, required ? TIMEOUT : UNVERIFIED_TIMEOUT).handle((peer, failure) -> {
            if (failure == null && peer.isEmpty()) {
                throw new VerificationException("verification failed: the " + role
                        + "'s " + RefusalCode.NO_SUCH_IDENTITY.phrase() + (query.hosts() ? "bind" : "dial")
                        + " the service"
                        + (query.instance().isEmpty() ? "" : " as instance '" + PlainText.of(query.instance()) + "'"));
            }
            if (failure != null && required) {
                throw new VerificationException(
                        "verification failed: no controller has confirmed the " + role + ": " + reason(failure));
            }
            return failure == null ? peer : Optional.empty();
        });
    }

    /**
     * Fails with {@link VerificationException} unless a controller says that the peer needs no proof.
     *
     * @param query without a certificate
     * @param why there is no proof
     */
    CompletionStage<Void> excuse(PeerQuery query, String why) {
        return answer(query, TIMEOUT).handle((anyone, failure) -> {
            if (failure != null) {
                throw new VerificationException(
                        "no controller has said whether the service needs a verified connection (" + reason(failure)
                                + "), and " + why);
            }
            if (anyone.isEmpty()) {
                throw new VerificationException(
                        RefusalCode.VERIFICATION_REQUIRED.phrase() + " unless a controller vouches for the "
                                + (query.hosts() ? "host" : "dialer") + ", but " + why);
            }
            return null;
        });
    }

    /** As {@link #check}, for a resume. It is enough that the identity of the first check may still use the service. */
    CompletionStage<Optional<VerifiedPeer>> checkAgain(
            PeerQuery query, Optional<VerifiedPeer> first, boolean required) {
        return check(query.provedBy(first.map(VerifiedPeer::identityId).orElse("")), required);
    }

    /** Asks now what a {@link #check} would soon have to wait for. */
    void prepare(PeerQuery query) {
        recent(query, local.nanos().getAsLong());
    }

    private static String reason(Throwable failure) {
        Throwable cause = Cause.of(failure);
        return cause instanceof TimeoutException ? "timed out" : Explanation.of(cause);
    }

    private CompletionStage<Optional<VerifiedPeer>> answer(PeerQuery query, Duration patience) {
        long now = local.nanos().getAsLong();
        Request request = recent(query, now);
        return request.answer().isDone()
                ? request.answer()
                : request.answer().copy().orTimeout(patience.toNanos() - (now - request.nanos()), TimeUnit.NANOSECONDS);
    }

    /** A permission that is still valid, or else a request that is under way. */
    private Request recent(PeerQuery query, long now) {
        String retirements = local.identity()
                .get()
                .map(own -> own.anchors().retirements().get().digest())
                .orElse("");
        Allowed known;
        synchronized (this) {
            if (!retirements.equals(answeredUnder)) {
                answeredUnder = retirements;
                allowed.clear();
                requests.clear();
            }
            known = allowed.get(query);
        }
        boolean excuse = query.chain().isEmpty();
        if (known != null && now - known.nanos() < (excuse ? EXCUSE_VALID : VALID).toNanos()) {
            if (now - known.nanos() >= (excuse ? EXCUSE_VALID.dividedBy(2) : FRESH).toNanos()) {
                request(query, now);
            }
            return new Request(CompletableFuture.completedFuture(Optional.of(known.peer())), now);
        }
        return request(query, now);
    }

    private Request request(PeerQuery query, long now) {
        Request request = new Request(new CompletableFuture<>(), now);
        synchronized (this) {
            Request running = requests.get(query);
            if (running != null && now - running.nanos() < TIMEOUT.toNanos()) {
                return running;
            }
            requests.put(query, request);
        }
        CompletableFuture.completedStage(query).thenCompose(local.controllers()).whenComplete((peer, failure) -> {
            synchronized (this) {
                boolean latest = requests.remove(query, request);
                if (failure == null && peer.isEmpty()) {
                    allowed.remove(query);
                } else if (failure == null && latest) {
                    allowed.put(query, new Allowed(peer.get(), now));
                }
            }
            if (failure == null) {
                request.answer().complete(peer);
            } else {
                request.answer().completeExceptionally(failure);
            }
        });
        return request;
    }
}
