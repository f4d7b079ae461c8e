package io.zitipekko.actors.controller.posture;

import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelException.Kind;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.PostureData;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PostureCheckId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.PostureAnswers;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.transport.text.Cause;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Stores the posture answers of devices in the model. Every controller uses them to check service sessions, circuits
 * and terminators. They survive a restart, because SDKs send only changes. An answer that changes nothing is not
 * written. This class also keeps the last service sessions that were refused because of posture, in memory only.
 * Thread-safe.
 */
public final class Postures {
    /** Maximum number of stored refusals for one identity. */
    private static final int FAILURES = 100;

    /**
     * Maximum number of identities with stored refusals. If there are more, the identity whose last refusal is oldest
     * is removed.
     */
    private static final int FAILED_IDENTITIES = 1000;

    /** Attempts to write an answer while other requests change the same data. */
    private static final int TRIES = 20;

    private final Model model;
    private final ReportedPostures reported;
    private final InstantSource clock;
    private final Map<IdentityId, Deque<FailedServiceRequest>> failures = new LinkedHashMap<>();

    /**
     * @param longestToken longest lifetime of access tokens and refresh tokens
     * @param events tells which sessions got new tokens
     */
    public Postures(Model model, Duration longestToken, EventBus events, InstantSource clock) {
        this.model = model;
        this.reported = new ReportedPostures(longestToken, events, clock);
        this.clock = clock;
    }

    /** The states of devices with access tokens, for the routers. */
    public ReportedPostures reported() {
        return reported;
    }

    /** Takes answers of the session's device. The stage completes when they take effect, or are on their way to the routers. */
    public CompletionStage<Void> answered(AuthenticatedSession session, Collection<PostureResponse> responses) {
        ModelView view = model.view();
        List<PostureResponse> complete =
                responses.stream().map(response -> withPath(view, response)).toList();
        ApiSessionId id = session.session().id();
        if (session.access().isPresent()) {
            // Programs that report to a controller cannot give another one-time password after the log-in. So a device
            // that wakes or is unlocked must not need one.
            List<PostureResponse> lasting = complete.stream()
                    .filter(response -> !(response instanceof PostureResponse.EndpointState))
                    .toList();
            // Routers would take an empty state for the report of a device that has reported too much.
            if (!lasting.isEmpty()) {
                reported.answered(id, session.identity().id(), lasting);
            }
            return CompletableFuture.completedFuture(null);
        }
        return answered(id, complete, clock.instant(), TRIES);
    }

    /** Some clients send only the id of the check for a process. Then the check contains the path. */
    private static PostureResponse withPath(ModelView view, PostureResponse response) {
        if (response instanceof PostureResponse.Process process
                && process.path().isEmpty()
                && EntityId.isPossible(process.postureCheckId())) {
            return view.get(PostureChecks.TYPE, new PostureCheckId(process.postureCheckId()))
                    .map(PostureCheck::subtype)
                    .filter(PostureCheck.SingleProcess.class::isInstance)
                    .map(check -> ((PostureCheck.SingleProcess) check).process().path())
                    .map(process::at)
                    .orElse(process);
        }
        return response;
    }

    private CompletionStage<Void> answered(
            ApiSessionId id, List<PostureResponse> responses, Instant now, int triesLeft) {
        ModelView view = model.view();
        Optional<ApiSession> session = view.get(ApiSessions.TYPE, id);
        PostureData before = view.get(PostureAnswers.TYPE, id).orElse(null);
        DeviceState device = before == null ? DeviceState.SILENT : before.device();
        Map<String, PostureData.Answer> answers = new LinkedHashMap<>(before == null ? Map.of() : before.answers());
        for (PostureResponse response : responses) {
            DeviceState next = response.applied(device, now);
            if (!next.equals(device)) {
                answers.put(response.about(), new PostureData.Answer(response.postureCheckId(), now));
            }
            device = next;
        }
        if (session.isEmpty() || device.equals(before == null ? DeviceState.SILENT : before.device())) {
            return CompletableFuture.completedFuture(null);
        }
        PostureData after = new PostureData(
                id,
                before == null ? Meta.created(now, Map.of()) : before.meta().touched(now),
                session.get().identityId(),
                device,
                answers);
        return model.propose(new Proposal(
                        List.of(new Change.Put<>(PostureAnswers.TYPE, after, before)), Proposal.Author.CONTROLLER))
                .handle((commit, failure) -> {
                    if (failure == null) {
                        return CompletableFuture.<Void>completedFuture(null);
                    }
                    return triesLeft > 1 && overtaken(failure)
                            ? answered(id, responses, now, triesLeft - 1).toCompletableFuture()
                            : CompletableFuture.<Void>failedFuture(Cause.of(failure));
                })
                .thenCompose(done -> done);
    }

    /** Whether another answer of the same session, or the end of the session, was written meanwhile. */
    private static boolean overtaken(Throwable failure) {
        return Cause.of(failure) instanceof ModelException refusal
                && Set.of(Kind.CONFLICT, Kind.NOT_UNIQUE, Kind.NOT_FOUND, Kind.REFERENCE_NOT_FOUND)
                        .contains(refusal.kind());
    }

    /** Stores the refusal of a service session. */
    public void failed(IdentityId identity, FailedServiceRequest request) {
        synchronized (failures) {
            Deque<FailedServiceRequest> last =
                    Objects.requireNonNullElseGet(failures.remove(identity), ArrayDeque::new);
            failures.put(identity, last);
            last.addLast(request);
            if (last.size() > FAILURES) {
                last.removeFirst();
            }
            if (failures.size() > FAILED_IDENTITIES) {
                failures.remove(failures.keySet().iterator().next());
            }
        }
    }

    /** The last refusals for the identity at this controller, the oldest first. */
    public List<FailedServiceRequest> failures(IdentityId identity) {
        synchronized (failures) {
            return List.copyOf(failures.getOrDefault(identity, new ArrayDeque<>()));
        }
    }
}
