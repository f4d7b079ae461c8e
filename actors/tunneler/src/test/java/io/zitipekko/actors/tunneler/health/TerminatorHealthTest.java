package io.zitipekko.actors.tunneler.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.tunneler.config.HealthCheck;
import io.zitipekko.actors.tunneler.overlay.Precedence;
import io.zitipekko.actors.tunneler.overlay.Rank;
import io.zitipekko.transport.address.TransportAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.testkit.typed.Effect;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The automatic check of a terminator that is configured as required. */
final class TerminatorHealthTest implements TerminatorHealth.Listener {
    private final List<String> heard = new ArrayList<>();
    private Optional<String> failure = Optional.empty();
    private Supplier<CompletionStage<Optional<String>>> target = () -> CompletableFuture.completedFuture(failure);
    private final List<Instant> syns = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private Optional<Instant> connected = Optional.empty();
    private boolean passing;
    private Optional<String> warning = Optional.empty();
    private BehaviorTestKit<TerminatorHealth.Command> actor;

    @BeforeEach
    void start() {
        start(HealthCheck.automatic(TransportAddress.parse("tcp:db:5432"), Duration.ofSeconds(5)));
    }

    private void start(HealthCheck check) {
        actor = BehaviorTestKit.create(TerminatorHealth.create(
                "db",
                List.of(check),
                new Rank(0, Precedence.REQUIRED),
                _ -> {
                    syns.add(now);
                    return target.get();
                },
                _ -> connected,
                ((InstantSource) () -> now).withZone(ZoneOffset.UTC),
                this));
    }

    private void startHealthy() {
        assertThat(look("")).isLessThan(3);
        heard.clear();
    }

    @Test
    void aHostThatStartsDuringAnOutageReportsItWithItsFirstCheck() {
        look("refused");

        assertThat(heard).endsWith("refused", "FAILED");
    }

    @Test
    void onlyACheckThatHasRunCountsAsPassing() {
        assertThat(passing).isFalse();
        look("");
        assertThat(passing).isTrue();
        look("refused");
        assertThat(passing).isFalse();

        target = () -> CompletableFuture.failedStage(new ServerProbes.Unsupported());
        look("");
        assertThat(passing).isFalse();
        assertThat(heard).doesNotContain("FAILED");
    }

    @Test
    void aConnectionStandsInForACheck() {
        look("refused");
        connected = Optional.of(now.plusSeconds(10));

        look("refused");

        assertThat(syns).hasSize(1);
        assertThat(heard).endsWith("healthy", "REQUIRED");
        assertThat(look("")).isEqualTo(10);
        assertThat(syns).hasSize(2);
    }

    /** As iptables' {@code recent --update}, which also counts what it drops. Users have just tripped it. */
    @ParameterizedTest
    @CsvSource({"6, 30, 1", "4, 60, 2", "3, 300, 20", "4, 300, 20", "10, 300, 25"})
    void aFirewallsBlockEndsForGood(int hits, int seconds, int minutes) {
        startHealthy();
        syns.addAll(Collections.nCopies(hits, now));
        target = () -> CompletableFuture.completedStage(Optional.of("timed out")
                .filter(_ -> syns.stream()
                                .filter(syn -> syn.plusSeconds(seconds).isAfter(now))
                                .count()
                        >= hits));
        Instant began = now;
        while (now.isBefore(began.plusSeconds(60L * minutes))) {
            look("");
        }

        while (now.isBefore(began.plus(Duration.ofHours(12)))) {
            look("");
            assertThat(passing).as("after %s", Duration.between(began, now)).isTrue();
        }
    }

    @Test
    void aSingleFailureChangesNothing() {
        startHealthy();
        assertThat(List.of(look("refused"), look(""), look("refused"), look("")))
                .containsExactly(30L, 30L, 30L, 30L);
        assertThat(heard).isEmpty();
    }

    @Test
    void twoFailuresMarkTheTerminatorWithTheLatestReasonUntilACheckPasses() {
        startHealthy();
        assertThat(List.of(look("refused"), look("refused"), look("timed out"), look(""), look("")))
                .containsExactly(30L, 30L, 30L, 30L, 30L);
        assertThat(heard).containsExactly("refused", "FAILED", "timed out", "healthy", "REQUIRED");
    }

    @Test
    void aThirdOutageWithinTenMinutesIsAWarningUntilTheServerHasWorkedForThreeMinutes() {
        startHealthy();
        for (int outage = 0; outage < 3; outage++) {
            assertThat(warning).isEmpty();
            List.of("refused", "refused", "").forEach(this::look);
        }
        List.of("", "", "", "").forEach(this::look);
        assertThat(warning).get().asString().contains("keeps failing");

        look("");
        assertThat(warning).isEmpty();
    }

    @Test
    void aMarkThatNoActionTakesBackIsAWarning() {
        HealthCheck usual = HealthCheck.automatic(TransportAddress.parse("tcp:db:5432"), Duration.ofSeconds(5));
        start(new HealthCheck(
                usual.probe(),
                usual.interval(),
                usual.timeout(),
                usual.actions().stream()
                        .filter(action -> action.effect() instanceof HealthCheck.MarkUnhealthy)
                        .toList(),
                true));
        startHealthy();
        assertThat(warning).isEmpty();

        List.of("refused", "refused", "").forEach(this::look);

        assertThat(warning).get().asString().contains("stays marked", "'mark healthy'");
    }

    /** Returns the seconds that the actor has waited for this look. */
    private long look(String reason) {
        failure = Optional.of(reason).filter(text -> !text.isEmpty());
        Effect.TimerScheduled<?> timer = actor.getAllEffects().stream()
                .filter(Effect.TimerScheduled.class::isInstance)
                .map(effect -> (Effect.TimerScheduled<?>) effect)
                .findFirst()
                .orElseThrow();
        now = now.plusMillis(timer.delay().toMillis());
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
    public void onPassing(boolean passes) {
        passing = passes;
    }

    @Override
    public void onWarning(Optional<String> text) {
        warning = text;
    }

    @Override
    public void onEvent(boolean passed) {
        heard.add("event");
    }
}
