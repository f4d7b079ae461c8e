package io.zitipekko.actors.controller.history.use;

import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.ControllerMessage;
import io.zitipekko.actors.controller.cluster.Questions;
import io.zitipekko.actors.controller.cluster.WireName;
import io.zitipekko.actors.controller.history.History;
import io.zitipekko.actors.controller.history.RecordedUse;
import io.zitipekko.actors.controller.history.query.ClusterHistory;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.transport.text.Cause;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks all controllers for their {@link RecordedUse}, and answers them. Nothing is kept or retried. Thread-safe. */
public final class ClusterUse implements UseHistory {
    /** For more services, all are read. */
    private static final int FEW = 500;

    private static final int PLACES = 8;

    /** The use of all services takes some memory, so it is read once at a time. */
    private static final int PLACES_OF_ALL = PLACES / 2 + 1;

    @WireName("Use$Question")
    record Question(long number, List<String> services) implements ControllerMessage {}

    @WireName("Use$Reply")
    record Reply(long number, @Nullable RecordedUse use, String problem) implements ControllerMessage {}

    private final History own;
    private final ControllerCluster cluster;
    private final Predicate<String> answers;
    private final Supplier<List<Instant>> lost;
    private final InstantSource clock;
    private final Executor executor;
    private final Questions<Reply> questions;
    private final Semaphore places = new Semaphore(PLACES);

    /**
     * @param answers whether the controller with this id knows the question
     * @param lost the ends of the gaps that removed controllers have left
     */
    public ClusterUse(
            History own,
            ControllerCluster cluster,
            Predicate<String> answers,
            Supplier<List<Instant>> lost,
            InstantSource clock,
            Executor executor) {
        this.own = own;
        this.cluster = cluster;
        this.answers = answers;
        this.lost = lost;
        this.clock = clock;
        this.executor = executor;
        this.questions = new Questions<>(cluster);
        cluster.receive(
                Question.class, (from, question) -> own(question).thenAccept(reply -> cluster.tell(from, reply)));
        cluster.receive(Reply.class, (from, reply) -> questions.replied(from, reply.number(), reply));
    }

    @Override
    public CompletionStage<NetworkUse> of(Set<ServiceId> services) {
        List<String> ids = services.size() > FEW
                ? List.of()
                : services.stream().map(ServiceId::value).toList();
        int needed = ids.isEmpty() ? PLACES_OF_ALL : 1;
        if (!places.tryAcquire(needed)) {
            return CompletableFuture.completedStage(new NetworkUse(
                    List.of(),
                    List.of("too many queries of the history at once; try again"),
                    List.of(),
                    clock.instant()));
        }
        Map<String, CompletableFuture<Reply>> replies = new TreeMap<>();
        cluster.members().forEach(member -> replies.put(member.id(), ask(member, ids)));
        return CompletableFuture.allOf(replies.values().toArray(CompletableFuture<?>[]::new))
                .thenApplyAsync(all -> merged(replies), executor)
                .whenComplete((use, failure) -> places.release(needed));
    }

    private NetworkUse merged(Map<String, CompletableFuture<Reply>> replies) {
        List<RecordedUse> uses = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        replies.forEach((controller, done) -> {
            Reply reply = done.join();
            RecordedUse use = reply.use();
            if (use == null) {
                problems.add("controller '" + controller + "': " + reply.problem());
            } else {
                uses.add(use);
            }
        });
        return new NetworkUse(uses, problems, lost.get(), clock.instant());
    }

    private CompletableFuture<Reply> ask(ClusterMember member, List<String> ids) {
        Reply silence = new Reply(0, null, "it did not reply in time");
        if (member.id().equals(cluster.self())) {
            return own(new Question(0, ids))
                    .toCompletableFuture()
                    .completeOnTimeout(silence, ClusterHistory.PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        }
        if (!member.connected() || !answers.test(member.id())) {
            return CompletableFuture.completedFuture(
                    new Reply(0, null, member.connected() ? "it needs an upgrade" : "it is unreachable"));
        }
        return questions.ask(member.id(), number -> new Question(number, ids), ClusterHistory.PATIENCE, silence);
    }

    private CompletionStage<Reply> own(Question question) {
        return own.use(question.services())
                .handleAsync(
                        (use, failure) -> new Reply(
                                question.number(),
                                use,
                                failure == null
                                        ? ""
                                        : String.valueOf(Cause.of(failure).getMessage())),
                        executor);
    }
}
