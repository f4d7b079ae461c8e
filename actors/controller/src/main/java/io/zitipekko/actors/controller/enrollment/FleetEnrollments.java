package io.zitipekko.actors.controller.enrollment;

import io.zitipekko.actors.controller.enrollment.EnrollmentException.Code;
import io.zitipekko.actors.controller.enrollment.Enrollments.EnrolledRouter;
import io.zitipekko.actors.controller.enrollment.RouterCertificates.Requests;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelException.Kind;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.EdgeRouterBuilder;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.Fleet;
import io.zitipekko.actors.model.id.FleetId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Fleets;
import io.zitipekko.transport.text.Cause;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Enrolls routers with the token of their fleet. The id of a router follows from its key, so a router that missed the
 * answer and asks again stays the same router. Thread-safe.
 */
record FleetEnrollments(
        Model model,
        NetworkCa authority,
        EnrollmentTokens tokens,
        BoundedWork signing,
        RouterNames names,
        InstantSource clock) {
    private static final int MAX_NAME_LENGTH = 200;
    private static final int MARK = 6;
    private static final int TRIES = 5;

    /** The fleet with this secret. Its token may have expired. */
    Optional<Fleet> withToken(String secret) {
        return secret.isEmpty() ? Optional.empty() : model.view().find(Fleets.TYPE, Fleets.BY_TOKEN, secret);
    }

    Optional<String> token(Fleet fleet) {
        String secret = fleet.token();
        return secret == null || !fleet.isOpen(clock.instant())
                ? Optional.empty()
                : Optional.of(tokens.issue(
                        Enrollments.METHOD_EROTT,
                        fleet.id().value(),
                        secret,
                        fleet.expiresAt().truncatedTo(ChronoUnit.SECONDS)));
    }

    CompletionStage<EnrolledRouter> enroll(
            Fleet fleet, String requestedName, String clientCsrPem, String serverCsrPem, Proposal.Source source) {
        if (!fleet.isOpen(clock.instant())) {
            return CompletableFuture.failedFuture(new EnrollmentException(
                    Code.ENROLLMENT_EXPIRED,
                    "The token of fleet '" + fleet.name() + "' expired at " + fleet.expiresAt()));
        }
        return signing.run(() -> {
                    RouterCertificates.requirePresent(clientCsrPem, serverCsrPem);
                    Requests requests = Requests.parse(clientCsrPem, serverCsrPem);
                    RouterId id = idOf(fleet.id(), requests.client().publicKey());
                    String name = wanted(requestedName, requests, fleet);
                    ModelView view = model.view();
                    EdgeRouter router = view.get(EdgeRouters.TYPE, id).orElseGet(() -> created(id, name, fleet, view));
                    names.check(router, requests, view, source);
                    return new Candidate(fleet, name, RouterCertificates.sign(authority, id, requests));
                })
                .thenCompose(candidate -> put(candidate, source, TRIES));
    }

    private record Candidate(Fleet fleet, String name, RouterCertificates certificates) {
        RouterId id() {
            return certificates.answer().routerId();
        }
    }

    /** Tries again if the state has changed meanwhile, e.g. because another router took the same name. */
    private CompletionStage<EnrolledRouter> put(Candidate candidate, Proposal.Source source, int tries) {
        ModelView view = model.view();
        // The token may have been revoked while the request waited for its signature.
        String secret = candidate.fleet().token();
        Fleet fleet = view.get(Fleets.TYPE, candidate.fleet().id())
                .filter(now -> Objects.equals(now.token(), secret))
                .orElse(null);
        if (fleet == null) {
            return CompletableFuture.failedFuture(EnrollmentException.invalidToken());
        }
        EdgeRouter before = view.get(EdgeRouters.TYPE, candidate.id()).orElse(null);
        EdgeRouter router = (before == null
                        ? created(candidate.id(), candidate.name(), candidate.fleet(), view)
                        : before)
                .withCertificate(
                        candidate.certificates().fingerprint(),
                        candidate.certificates().leafPem(),
                        clock.instant());
        Proposal.Author author = new Proposal.Author("router", router.id().value(), router.name(), source);
        // The fleet stays as it is. But if its token is revoked before this change is stored, the writer refuses it.
        List<Change> changes = List.of(
                new Change.Put<>(EdgeRouters.TYPE, router, before), new Change.Put<>(Fleets.TYPE, fleet, fleet));
        return model.propose(new Proposal(changes, author))
                .thenApply(_ -> candidate.certificates().answer())
                .exceptionallyCompose(failure -> {
                    Throwable cause = Cause.of(failure);
                    if (!(cause instanceof ModelException refusal)) {
                        return CompletableFuture.failedFuture(cause);
                    }
                    if (tries > 1 && ModelException.is(refusal, Kind.CONFLICT, Kind.NOT_FOUND, Kind.NOT_UNIQUE)) {
                        return put(candidate, source, tries - 1);
                    }
                    return CompletableFuture.failedFuture(
                            refusal.field().filter("fleet"::equals).isPresent() ? refused(refusal) : refusal);
                });
    }

    private static EnrollmentException refused(ModelException refusal) {
        if (refusal.kind() == Kind.REFERENCE_NOT_FOUND) {
            return EnrollmentException.invalidToken();
        }
        return new EnrollmentException(Code.INVALID_ENROLLMENT_NOT_ALLOWED, String.valueOf(refusal.getMessage()));
    }

    private EdgeRouter created(RouterId id, String wanted, Fleet fleet, ModelView view) {
        String name = wanted;
        if (view.find(EdgeRouters.TYPE, EdgeRouters.BY_NAME, name).isPresent()) {
            name += "-" + id.value().substring(0, MARK);
        }
        return EdgeRouterBuilder.builder()
                .id(id)
                .meta(Meta.created(clock.instant(), Map.of()))
                .name(name)
                .roleAttributes(fleet.roleAttributes())
                .appData(Map.of())
                .configs(List.of())
                .ctrlChanListeners(Map.of())
                .fleet(fleet.id())
                .build();
    }

    private static String wanted(String requested, Requests requests, Fleet fleet) {
        String name = requested.strip();
        if (name.isEmpty()) {
            name = requests.client().requestedNames().dns().stream()
                    .filter(host -> !host.isBlank() && !host.equalsIgnoreCase("localhost"))
                    .findFirst()
                    .orElse(fleet.name());
        }
        return name.substring(0, Math.min(MAX_NAME_LENGTH, name.length()));
    }

    private static RouterId idOf(FleetId fleet, PublicKey key) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(fleet.value().getBytes(StandardCharsets.UTF_8));
            digest.update((byte) 0);
            byte[] half = Arrays.copyOf(digest.digest(key.getEncoded()), 16);
            // The leading one keeps the id as long as the others, whatever the first bits are.
            return new RouterId(new BigInteger(1, half).setBit(128).toString(36).substring(1));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }
}
