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
 * The model of one of several controllers. Refuses changes when no controller has led for some seconds, because they
 * would wait in vain. An ordinary election is shorter, so changes during an election wait for the new leader.
 * {@link #look} must run about once a second. Thread-safe.
 */
final class LeaderGate implements Model {
    static final Duration PATIENCE = Duration.ofSeconds(3);

    private final Model model;
    private final ControllerCluster cluster;
    private final LongSupplier nanos;
    /** The answers to changes that the log has not decided yet. */
    private final Set<CompletableFuture<Commit>> waiting = ConcurrentHashMap.newKeySet();

    private volatile long lastLed;

    /** @param nanos a clock like {@link System#nanoTime} */
    LeaderGate(Model model, ControllerCluster cluster, LongSupplier nanos) {
        this.model = model;
        this.cluster = cluster;
        this.nanos = nanos;
        this.lastLed = nanos.getAsLong();
    }

    /** Notes whether a controller leads at this time. Refuses the waiting changes if none has led for too long. */
    void look() {
        note();
        if (!waiting.isEmpty() && model.fault().isEmpty()) {
            fault().ifPresent(reason -> waiting.forEach(answer -> answer.completeExceptionally(new ModelException(
                    ModelException.Kind.NO_LEADER, reason + "; the next leader may still apply this change"))));
        }
    }

    private void note() {
        if (cluster.leader().isPresent()) {
            lastLed = nanos.getAsLong();
        }
    }

    @Override
    public Optional<String> fault() {
        Optional<String> fault = model.fault();
        if (fault.isPresent()) {
            return fault;
        }
        note();
        long seconds = Duration.ofNanos(nanos.getAsLong() - lastLed).toSeconds();
        return seconds < PATIENCE.toSeconds()
                ? Optional.empty()
                : Optional.of("no Raft leader for " + seconds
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
                return CompletableFuture.failedFuture(new ModelException(
                        ModelException.Kind.NO_LEADER, fault.get() + "; " + ModelException.UNTOUCHED));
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
