package io.zitipekko.actors.controller.raft.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.id.ControllerId;
import io.zitipekko.actors.model.type.RemovedControllers;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReadmissionDetectorTest {
    private static final ControllerId ADDED_AGAIN = new ControllerId("n2");

    private final InMemoryModel model = InMemoryModel.create();
    private final RemovedMembers former = new RemovedMembers();
    private final List<String> asked = new ArrayList<>();
    private Optional<String> leader = Optional.empty();

    private void propose(List<Change> changes) {
        model.propose(Samples.proposal(changes.toArray(Change[]::new)))
                .toCompletableFuture()
                .join();
    }

    private void remove(Instant at) {
        propose(RemovedControllers.removal(ADDED_AGAIN, model.view(), at));
    }

    private void add() {
        propose(List.of(new Change.Delete(RemovedControllers.TYPE, ADDED_AGAIN)));
    }

    /** A controller that was away since {@code own}, and hears of another one that has {@code others}. */
    private ReadmissionDetector watch(ModelView own, ModelView others) {
        former.listedIn(() -> own);
        return new ReadmissionDetector(former, () -> leader, address -> {
            asked.add(address);
            return CompletableFuture.completedFuture(ReadmissionDetector.answer(others, -1));
        });
    }

    @Test
    void aControllerThatWasAddedAgainIsAccepted() {
        remove(Instant.EPOCH);
        ModelView own = model.view();
        add();

        watch(own, model.view()).heard("n1:1", model.view().index());

        assertThat(asked).containsExactly("n1:1");
        assertThat(former.refusal("n2")).isEmpty();
        remove(Instant.EPOCH.plusSeconds(1));
        former.listedIn(model::view);
        assertThat(former.refusal("n2")).as("after a later removal").isPresent();
    }

    @Test
    void anOlderModelDoesNotCount() {
        ModelView old = model.view();
        remove(Instant.EPOCH);

        watch(model.view(), old).heard("n1:1", Long.MAX_VALUE);

        assertThat(asked).isNotEmpty();
        assertThat(former.refusal("n2")).isPresent();
    }

    @Test
    void nobodyIsAskedWithoutNeed() {
        remove(Instant.EPOCH);
        ModelView own = model.view();
        add();
        ReadmissionDetector watch = watch(own, model.view());

        watch.heard("n1:1", own.index());
        leader = Optional.of("n1");
        watch.heard("n1:1", model.view().index());

        assertThat(asked).isEmpty();
        assertThat(former.refusal("n2")).isPresent();
    }
}
