package io.zitipekko.actors.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.RemovedController;
import io.zitipekko.actors.model.id.ControllerId;
import io.zitipekko.actors.model.type.RemovedControllers;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Also provides lists of removed controllers for other tests. */
public class RemovedMembersTest {
    private final InMemoryModel model = InMemoryModel.create();

    public static RemovedMembers listing(String removed) {
        RemovedMembers former = new RemovedMembers();
        list(former, removed);
        return former;
    }

    public static void list(RemovedMembers former, String removed) {
        InMemoryModel model = InMemoryModel.create();
        propose(model, RemovedControllers.removal(new ControllerId(removed), model.view(), Instant.EPOCH));
        ModelView view = model.view();
        former.listedIn(() -> view);
    }

    private static void propose(InMemoryModel model, List<Change> changes) {
        model.propose(Samples.proposal(changes.toArray(Change[]::new)))
                .toCompletableFuture()
                .join();
    }

    @Test
    void aRemovedControllerIsRefusedUntilAnAdministratorAddsIt() {
        ControllerId id = new ControllerId("n2");
        RemovedMembers former = new RemovedMembers();
        assertThat(former.refusal("n2")).isEmpty();
        former.listedIn(model::view);

        propose(model, RemovedControllers.removal(id, model.view(), Instant.EPOCH));
        assertThat(former.refusal("n2"))
                .hasValueSatisfying(why -> assertThat(why).contains("'n2' was removed"));
        assertThat(former.refusal("n1")).isEmpty();
        assertThat(former.refusal("x".repeat(300))).isEmpty();

        propose(model, RemovedControllers.readmission(id, model.view(), Instant.EPOCH));
        assertThat(former.refusal("n2")).isEmpty();

        propose(model, RemovedControllers.removal(id, model.view(), Instant.EPOCH));
        assertThat(former.refusal("n2")).isPresent();
        assertThat(RemovedControllers.removal(id, model.view(), Instant.EPOCH)).isEmpty();
    }

    @Test
    void theEndOfTheLogCountsUntilTheModelHasIt() {
        RemovedMembers former = listing("n2");
        RemovedController n3 = new RemovedController(new ControllerId("n3"), Samples.META, false);

        former.removedInLog(Map.of("n2", Optional.empty(), "n3", Optional.of(new RemovedMembers.Removal(n3, 7))));
        assertThat(former.refusal("n2")).as("it was added again").isEmpty();
        assertThat(former.removals())
                .extracting(removal -> removal.entry().id().value())
                .containsExactly("n3");

        former.modelIsReady();
        assertThat(former.refusal("n2")).isPresent();
        assertThat(former.refusal("n3")).isEmpty();
    }
}
