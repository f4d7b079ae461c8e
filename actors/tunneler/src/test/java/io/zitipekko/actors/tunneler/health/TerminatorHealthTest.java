package io.zitipekko.actors.tunneler.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.tunneler.config.HealthCheck;
import io.zitipekko.actors.tunneler.overlay.Precedence;
import io.zitipekko.actors.tunneler.overlay.Rank;
import io.zitipekko.transport.address.TransportAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.Effect;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The automatic check of a terminator that is configured as required. */
final class TerminatorHealthTest implements TerminatorHealth.Listener {
    private final List<String> heard = new ArrayList<>();
    private Optional<String> failure = Optional.empty();
    private BehaviorTestKit<TerminatorHealth.Command> actor;

    @BeforeEach
    void start() {
        actor = BehaviorTestKit.create(TerminatorHealth.create(
                "db",
                List.of(HealthCheck.automatic(TransportAddress.parse("tcp:db:5432"), Duration.ofSeconds(5))),
                new Rank(0, Precedence.REQUIRED),
                check -> CompletableFuture.completedFuture(failure),
                Clock.systemUTC(),
                this));
        assertThat(look("")).isLessThan(3);
        heard.clear();
    }

    @Test
    void aSingleFailureChangesNothing() {
        assertThat(List.of(look("refused"), look(""), look("refused"), look("")))
                .containsExactly(30L, 5L, 30L, 5L);
        assertThat(heard).isEmpty();
    }

    @Test
    void twoFailuresMarkTheTerminatorWithTheLatestReasonUntilACheckPasses() {
        assertThat(List.of(look("refused"), look("refused"), look("timed out"), look(""), look("")))
                .containsExactly(30L, 5L, 10L, 10L, 30L);
        assertThat(heard).containsExactly("refused", "FAILED", "timed out", "healthy", "REQUIRED");
    }

    /** Returns the seconds that the actor has waited for this look. */
    private long look(String reason) {
        failure = Optional.of(reason).filter(text -> !text.isEmpty());
        Effect.TimerScheduled<?> timer = actor.getAllEffects().stream()
                .filter(Effect.TimerScheduled.class::isInstance)
                .map(effect -> (Effect.TimerScheduled<?>) effect)
                .findFirst()
                .orElseThrow();
        actor.run((TerminatorHealth.Command) timer.msg());
        while (actor.selfInbox().hasMessages()) {
            actor.runOne();
        }
        return timer.delay().toSeconds();
    }

    @Override
    public void onRank(Rank rank) {
        heard.add(rank.precedence().name());
    }

    @Override
    public void onHealth(Optional<String> reason) {
        heard.add(reason.orElse("healthy"));
    }

    @Override
    public void onEvent(boolean passed) {
        heard.add("event");
    }
}
