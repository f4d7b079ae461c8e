package io.zitipekko.actors.controller.history.use;

import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.ControllerMessage;
import io.zitipekko.actors.controller.cluster.Questions;
import io.zitipekko.actors.controller.cluster.WireName;
import io.zitipekko.actors.controller.history.History;
import io.zitipekko.actors.controller.history.RecordedDestinations;
import io.zitipekko.actors.controller.history.RecordedUse;
import io.zitipekko.actors.controller.history.Timeline;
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
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks all controllers for their {@link RecordedUse} or a {@link Timeline}, and answers them. Nothing is kept or retried. Thread-safe. */
public final class ClusterUse implements UseHistory {
    /** For more services, all are read. */
    private static final int FEW = 500;

    private static final int PLACES = 8;

    /** The use of all services takes some memory, so it is read once at a time. */
    private static final int PLACES_OF_ALL = PLACES / 2 + 1;

    private static final String BUSY = "too many queries of the history at once; try again";

    @WireName("Use$Question")
    record Question(long number, List<String> services) implements ControllerMessage {}

    @WireName("Use$Reply")
    record Reply(long number, @Nullable RecordedUse use, String problem) implements ControllerMessage {}

    @WireName("Timeline$Question")
    record TimelineQuestion(long number, Timeline.Query query) implements ControllerMessage {}

    @WireName("Timeline$Reply")
    record TimelineReply(long number, Timeline timeline) implements ControllerMessage {}

    @WireName("Destinations$Question")
    record DestinationsQuestion(long number, RecordedDestinations.Query query) implements ControllerMessage {}

    @WireName("Destinations$Reply")
    record DestinationsReply(long number, @Nullable RecordedDestinations found, String problem)
            implements ControllerMessage {}

    private final History own;
    private final ControllerCluster cluster;
    private final Supplier<List<Instant>> lost;
    private final InstantSource clock;
    private final Executor executor;
    private final Questions<Reply> questions;
    private final Semaphore places = new Semaphore(PLACES);
    private final Questions<DestinationsReply> destinations;
    private final Questions<TimelineReply> timelines;
    /** Charts have their own places, so that they never keep a preview from its answer. */
    private final Semaphore placesOfTimelines = new Semaphore(4);

    /** @param lost the ends of the gaps that removed controllers have left */
    public ClusterUse(
            History own,
            ControllerCluster cluster,
            Supplier<List<Instant>> lost,
            InstantSource clock,
            Executor executor) {
        this.own = own;
        this.cluster = cluster;
        this.lost = lost;
        this.clock = clock;
        this.executor = executor;
        this.questions = new Questions<>(cluster);
        cluster.receive(
                Question.class, (from, question) -> own(question).thenAccept(reply -> cluster.tell(from, reply)));
        cluster.receive(Reply.class, (from, reply) -> questions.replied(from, reply.number(), reply));
        this.destinations = new Questions<>(cluster);
        cluster.receive(
                DestinationsQuestion.class,
                (from, question) -> own(question).thenAccept(reply -> cluster.tell(from, reply)));
        cluster.receive(DestinationsReply.class, (from, reply) -> destinations.replied(from, reply.number(), reply));
        this.timelines = new Questions<>(cluster);
        cluster.receive(
                TimelineQuestion.class,
                (from, question) -> own(question).thenAccept(reply -> cluster.tell(from, reply)));
        cluster.receive(TimelineReply.class, (from, reply) -> timelines.replied(from, reply.number(), reply));
    }

    @Override
    public CompletionStage<NetworkUse> of(Set<ServiceId> services) {
        List<String> ids = services.size() > FEW
                ? List.of()
                : services.stream().map(ServiceId::value).toList();
        int needed = ids.isEmpty() ? PLACES_OF_ALL : 1;
        if (!places.tryAcquire(needed)) {
            return CompletableFuture.completedStage(
                    new NetworkUse(List.of(), List.of(BUSY), List.of(), clock.instant()));
        }
        Map<String, CompletableFuture<Reply>> replies = new TreeMap<>();
        cluster.members().forEach(member -> replies.put(member.id(), ask(member, ids)));
        return merged(
                        replies,
                        Reply::use,
                        Reply::problem,
                        (uses, problems) -> new NetworkUse(uses, problems, lost.get(), clock.instant()))
                .whenComplete((_, _) -> places.release(needed));
    }

    /** @param merge gets the answers, and the problems of the controllers that have none */
    private <R, A, M> CompletionStage<M> merged(
            Map<String, CompletableFuture<R>> replies,
            Function<R, @Nullable A> answer,
            Function<R, String> problem,
            BiFunction<List<A>, List<String>, M> merge) {
        return CompletableFuture.allOf(replies.values().toArray(CompletableFuture<?>[]::new))
                .thenApplyAsync(
                        _ -> {
                            List<A> answers = new ArrayList<>();
                            List<String> problems = new ArrayList<>();
                            replies.forEach((controller, done) -> {
                                A found = answer.apply(done.join());
                                if (found == null) {
                                    problems.add("controller '" + controller + "': " + problem.apply(done.join()));
                                } else {
                                    answers.add(found);
                                }
                            });
                            return merge.apply(answers, problems);
                        },
                        executor);
    }

    @Override
    public CompletionStage<NetworkDestinations> destinations(RecordedDestinations.Query query) {
        int needed = query.most() > FEW ? PLACES_OF_ALL : 1;
        if (!places.tryAcquire(needed)) {
            return CompletableFuture.completedStage(NetworkDestinations.of(List.of(), List.of(BUSY)));
        }
        Map<String, CompletableFuture<DestinationsReply>> replies = new TreeMap<>();
        cluster.members()
                .forEach(member -> replies.put(
                        member.id(),
                        ask(
                                member,
                                destinations,
                                number -> new DestinationsQuestion(number, query),
                                this::own,
                                why -> new DestinationsReply(0, null, why))));
        return merged(replies, DestinationsReply::found, DestinationsReply::problem, NetworkDestinations::of)
                .whenComplete((_, _) -> places.release(needed));
    }

    /** Never blocks or fails: the result says what is missing. */
    public CompletionStage<Timeline> timeline(Timeline.Query query) {
        if (!placesOfTimelines.tryAcquire()) {
            return CompletableFuture.completedStage(Timeline.unknown(BUSY));
        }
        return cluster.members().stream()
                .map(member -> ask(
                                member,
                                timelines,
                                number -> new TimelineQuestion(number, query),
                                this::own,
                                why -> new TimelineReply(0, Timeline.unknown(why)))
                        .thenApply(reply -> reply.timeline().of(member.id())))
                .reduce((some, others) -> some.thenCombineAsync(others, Timeline::plus, executor))
                .orElseGet(() -> CompletableFuture.completedFuture(Timeline.unknown("the cluster has no members yet")))
                .thenApply(sum -> lost.get().stream().anyMatch(query.from()::isBefore)
                        ? sum.plus(Timeline.unknown("records of a removed controller are lost"))
                        : sum)
                .whenComplete((_, _) -> placesOfTimelines.release());
    }

    private CompletableFuture<Reply> ask(ClusterMember member, List<String> ids) {
        return ask(member, questions, number -> new Question(number, ids), this::own, why -> new Reply(0, null, why));
    }

    /** @param instead stands for a reply that does not come, and says why */
    private <Q extends ControllerMessage, R> CompletableFuture<R> ask(
            ClusterMember member,
            Questions<R> waiting,
            LongFunction<Q> question,
            Function<Q, CompletionStage<R>> here,
            Function<String, R> instead) {
        R silence = instead.apply("it did not reply in time");
        if (member.id().equals(cluster.self())) {
            return here.apply(question.apply(0))
                    .toCompletableFuture()
                    .completeOnTimeout(silence, ClusterHistory.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        }
        if (!member.connected()) {
            return CompletableFuture.completedFuture(instead.apply("it is unreachable"));
        }
        return waiting.ask(member.id(), question::apply, ClusterHistory.TIMEOUT, silence);
    }

    private CompletionStage<TimelineReply> own(TimelineQuestion question) {
        return own.timeline(question.query())
                .exceptionally(failure -> Timeline.unknown(Cause.text(failure)))
                .thenApplyAsync(timeline -> new TimelineReply(question.number(), timeline), executor);
    }

    private CompletionStage<Reply> own(Question question) {
        return own.use(question.services())
                .handleAsync(
                        (use, failure) -> new Reply(question.number(), use, failure == null ? "" : Cause.text(failure)),
                        executor);
    }

    private CompletionStage<DestinationsReply> own(DestinationsQuestion question) {
        return own.destinations(question.query())
                .handleAsync(
                        (found, failure) -> new DestinationsReply(
                                question.number(), found, failure == null ? "" : Cause.text(failure)),
                        executor);
    }
}
