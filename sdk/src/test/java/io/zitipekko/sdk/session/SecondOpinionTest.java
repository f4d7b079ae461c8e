package io.zitipekko.sdk.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.session.SecondOpinion.Answered;
import io.zitipekko.transport.staleness.StaleHeaders;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

final class SecondOpinionTest {
    private static final URI OWN = URI.create("https://own");
    private static final URI OTHER = URI.create("https://other");
    private static final HttpAnswer CURRENT = new HttpAnswer(200, "current");
    private static final HttpAnswer STALE = new HttpAnswer(200, "stale", Map.of(StaleHeaders.STALE, List.of("true")));

    private final SecondOpinion opinion = new SecondOpinion();
    private final List<URI> asked = new CopyOnWriteArrayList<>();
    private final AtomicInteger searches = new AtomicInteger();

    private Answered ask(CompletionStage<HttpAnswer> own, CompletionStage<URI> found) {
        return opinion.of(
                        OWN,
                        controller -> {
                            asked.add(controller);
                            return controller.equals(OWN) ? own : CompletableFuture.completedStage(CURRENT);
                        },
                        SecondOpinion.TIMEOUT,
                        () -> {
                            searches.incrementAndGet();
                            return found;
                        })
                .toCompletableFuture()
                .orTimeout(25, TimeUnit.SECONDS)
                .join();
    }

    @Test
    void aCurrentAnswerNeedsNoSearch() {
        assertThat(ask(CompletableFuture.completedStage(CURRENT), CompletableFuture.completedStage(OTHER)))
                .isEqualTo(new Answered(OWN, CURRENT));
        assertThat(searches).hasValue(0);
    }

    @Test
    void aStaleAnswerGivesWayToACurrentOne() {
        assertThat(ask(CompletableFuture.completedStage(STALE), CompletableFuture.completedStage(OTHER)))
                .isEqualTo(new Answered(OTHER, CURRENT));
    }

    @Test
    void aStaleAnswerServesWhereNoControllerIsCurrent() {
        assertThat(ask(CompletableFuture.completedStage(STALE), CompletableFuture.completedStage(OWN)))
                .isEqualTo(new Answered(OWN, STALE));
        assertThat(asked).containsExactly(OWN);
    }

    @Test
    void aStaleAnswerServesIfTheSearchFails() {
        assertThat(ask(CompletableFuture.completedStage(STALE), CompletableFuture.failedStage(new IOException("none"))))
                .isEqualTo(new Answered(OWN, STALE));
    }

    @Test
    void theQueryOfAFrozenControllerGoesToAnotherOne() {
        assertThat(ask(new CompletableFuture<>(), CompletableFuture.completedStage(OTHER)))
                .isEqualTo(new Answered(OTHER, CURRENT));
    }

    @Test
    void aSlowQueryIsNotRepeatedWhileItsControllerAnswers() {
        CompletableFuture<HttpAnswer> slow = new CompletableFuture<>();
        var _ = CompletableFuture.runAsync(() -> {
            Awaitility.await().until(() -> searches.get() > 0);
            slow.complete(CURRENT);
        });

        assertThat(ask(slow, CompletableFuture.completedStage(OWN))).isEqualTo(new Answered(OWN, CURRENT));
        assertThat(asked).containsExactly(OWN);
    }
}
