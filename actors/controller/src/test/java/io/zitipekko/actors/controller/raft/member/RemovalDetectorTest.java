package io.zitipekko.actors.controller.raft.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.cluster.KnownControllers;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RemovalDetectorTest {
    private final InMemoryModel model = InMemoryModel.create();
    private final Map<String, Boolean> answers = new HashMap<>();
    private final List<String> asked = new ArrayList<>();
    private final List<String> named = new ArrayList<>();
    private long now;
    private boolean removed;
    private final Map<String, String> found = new HashMap<>();
    private final RemovalDetector watch = new RemovalDetector(
            "c1",
            new KnownControllers(model::view),
            new RemovalQuestion() {
                @Override
                public CompletionStage<Answer> ask(String address) {
                    asked.add(address);
                    Boolean answer = answers.get(address);
                    return answer == null
                            ? CompletableFuture.failedFuture(new IOException("no answer"))
                            : CompletableFuture.completedFuture(new Answer(answer, Map.of(address, "new:6262")));
                }

                @Override
                public List<String> named() {
                    return named;
                }
            },
            () -> removed = true,
            found::putAll,
            () -> now);

    @BeforeEach
    void threeControllers() {
        for (String id : List.of("c1", "c2", "c3")) {
            model.propose(Samples.proposal(Samples.put(Controllers.TYPE, Samples.controller(id))))
                    .toCompletableFuture()
                    .join();
        }
    }

    private void after(int seconds, boolean alone) {
        now += Duration.ofSeconds(seconds).toNanos();
        watch.look(alone);
    }

    @Test
    void asksTheOthersOnlyAfterAWhileWithoutThem() {
        after(10, false);
        after(3, true);
        assertThat(asked).isEmpty();

        after(3, true);
        assertThat(asked).containsExactly("tls:c2:1280", "tls:c3:1280");
        assertThat(removed).isFalse();
    }

    @Test
    void oneAnswerIsEnoughWhenTheOtherControllerIsDown() {
        answers.put("tls:c3:1280", true);

        after(6, true);

        assertThat(removed).isTrue();
    }

    @Test
    void controllersWithNewAddressesAreFoundByTheFileOfThisOne() {
        named.addAll(List.of("tls:c2:1280", "tls:moved:1280"));
        answers.put("tls:moved:1280", false);

        after(6, true);

        assertThat(asked).containsExactly("tls:c2:1280", "tls:c3:1280", "tls:moved:1280");
        assertThat(found).containsOnly(Map.entry("tls:moved:1280", "new:6262"));
    }

    @Test
    void aControllerThatWasRemovedItselfCannotRemoveThisOne() {
        answers.put("tls:c2:1280", true);
        answers.put("tls:c3:1280", false);

        after(6, true);

        assertThat(removed).isFalse();
    }
}
