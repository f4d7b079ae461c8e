package io.zitipekko.actors.controller;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.transport.text.Cause;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The model of one of several controllers. Refuses changes when no controller has led for longer than an election takes, because they
 * would wait in vain. {@link #look} must run about once a second. Thread-safe.
 */
public final class LeaderGate implements Model {
    /** A longer time between two looks means that this process was paused. It could elect nobody then, so that does not count. */
    private static final Duration STEP_TIMEOUT = Duration.ofMillis(1500);

    private final Model model;
    private final ControllerCluster cluster;
    private final Duration election;
    private final LongSupplier nanos;
    /** The answers to changes that the log has not decided yet. */
    private final Set<CompletableFuture<Commit>> waiting = ConcurrentHashMap.newKeySet();

    private long lastLook;
    private Duration leaderless = Duration.ZERO;

    /**
     * @param election the longest that an ordinary one takes
     * @param nanos a clock like {@link System#nanoTime}
     */
    public LeaderGate(Model model, ControllerCluster cluster, Duration election, LongSupplier nanos) {
        this.election = election;
        this.model = model;
        this.cluster = cluster;
        this.nanos = nanos;
        this.lastLook = nanos.getAsLong();
    }

    /** Notes whether a controller leads at this time. Refuses the waiting changes if none has led for too long. */
    void look() {
        leaderless(cluster.leader().isPresent());
        if (!waiting.isEmpty() && model.fault().isEmpty()) {
            fault().ifPresent(reason -> waiting.forEach(answer -> answer.completeExceptionally(new ModelException(
                    ModelException.Kind.NO_LEADER, reason + "; the next leader may still apply this change"))));
        }
    }

    private synchronized Duration leaderless(boolean led) {
        long now = nanos.getAsLong();
        leaderless = led ? Duration.ZERO : leaderless.plusNanos(Math.min(now - lastLook, STEP_TIMEOUT.toNanos()));
        lastLook = now;
        return leaderless;
    }

    @Override
    public Optional<String> fault() {
        Optional<String> fault = model.fault();
        if (fault.isPresent()) {
            return fault;
        }
        Duration time = leaderless(cluster.leader().isPresent());
        return time.compareTo(election) < 0
                ? Optional.empty()
                : Optional.of("no Raft leader for " + time.toSeconds()
                        + " s: quorum is needed, so a majority of the controllers must be running and connected to"
                        + " each other");
    }

    @Override
    public Optional<String> storeFault() {
        return model.storeFault();
    }

    @Override
    public CompletionStage<Commit> propose(Proposal proposal) {
        if (model.fault().isEmpty()) {
            Optional<String> fault = fault();
            if (fault.isPresent()) {
                return CompletableFuture.failedFuture(ModelException.untried(fault.get()));
            }
        }
        CompletableFuture<Commit> answer = new CompletableFuture<>();
        waiting.add(answer);
        model.propose(proposal).whenComplete((commit, failure) -> {
            waiting.remove(answer);
            if (failure == null) {
                answer.complete(commit);
            } else {
                answer.completeExceptionally(Cause.of(failure));
            }
        });
        return answer;
    }

    @Override
    public ModelView view() {
        return model.view();
    }

    @Override
    public Subscription subscribe(Consumer<Commit> listener) {
        return model.subscribe(listener);
    }
}
