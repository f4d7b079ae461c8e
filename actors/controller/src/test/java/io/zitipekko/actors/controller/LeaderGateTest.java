package io.zitipekko.actors.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.raft.RaftSettings;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.transport.text.Reason;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LeaderGateTest {
    private final AtomicLong nanos = new AtomicLong(-5);
    private Optional<String> leader = Optional.of("ctrl2");
    private final ControllerCluster cluster = (ControllerCluster) Proxy.newProxyInstance(
            ControllerCluster.class.getClassLoader(), new Class<?>[] {ControllerCluster.class}, (_, method, _) -> {
                assertThat(method.getName()).isEqualTo("leader");
                return leader;
            });
    private final LeaderGate gate =
            new LeaderGate(InMemoryModel.create(), cluster, RaftSettings.Timing.DEFAULT.longestElection(), nanos::get);

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    private void lookFor(int seconds, LeaderGate at) {
        for (int i = 0; i < seconds; i++) {
            pass(Duration.ofSeconds(1));
            at.look();
        }
    }

    private void write(String id) {
        gate.propose(Samples.proposal(Samples.put(Samples.service(id))))
                .toCompletableFuture()
                .join();
    }

    @Test
    void aPauseOfThisProcessDoesNotUseUpTheTimeOfTheElectionThatItCauses() {
        pass(Duration.ofMinutes(1));
        leader = Optional.empty();
        write("after-the-pause");
        lookFor(3, gate);

        write("during-the-election");
        assertThat(gate.view().count(Services.TYPE)).isEqualTo(2);
    }

    @Test
    void refusesChangesAtOnceAfterFiveSecondsWithoutALeaderUntilThereIsOne() {
        pass(Duration.ofHours(1));
        gate.look();
        leader = Optional.empty();
        lookFor(4, gate);
        pass(Duration.ofMillis(900));
        write("during-an-election");

        pass(Duration.ofMillis(200));

        assertThatThrownBy(() -> write("too-late"))
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOfSatisfying(
                        ModelException.class,
                        refusal -> assertThat(refusal.kind()).isEqualTo(ModelException.Kind.NO_LEADER))
                .hasMessageContaining("quorum is needed, so a majority of the controllers must be running")
                .as("clients may ask another controller")
                .hasMessageContaining("nothing was changed")
                .isInstanceOfSatisfying(
                        ModelException.class,
                        refusal -> assertThat(refusal.reason().code()).isEqualTo(Reason.Code.NOTHING_CHANGED));
        assertThat(gate.fault()).isPresent();
        assertThat(gate.storeFault())
                .as("reads and dials go on, so this controller stays ready")
                .isEmpty();
        assertThat(gate.view().count(Services.TYPE)).isEqualTo(1);

        leader = Optional.of("ctrl3");
        write("afterwards");
        assertThat(gate.fault()).isEmpty();
    }

    @Test
    void refusesWaitingChangesWhenTheElectionTakesTooLong() {
        CompletableFuture<Model.Commit> undecided = new CompletableFuture<>();
        Model silent = (Model) Proxy.newProxyInstance(
                Model.class.getClassLoader(),
                new Class<?>[] {Model.class},
                (_, method, _) -> method.getName().equals("fault") ? Optional.empty() : undecided);
        LeaderGate waiting = new LeaderGate(silent, cluster, RaftSettings.Timing.DEFAULT.longestElection(), nanos::get);
        leader = Optional.empty();
        CompletableFuture<Model.Commit> answer =
                waiting.propose(Samples.proposal()).toCompletableFuture();

        lookFor(4, waiting);
        assertThat(answer).isNotDone();
        lookFor(1, waiting);

        assertThat(answer).isCompletedExceptionally();
        assertThatThrownBy(answer::join)
                .hasMessageContaining("the next leader may still apply this change")
                .hasMessageNotContaining("nothing was changed");
    }
}
