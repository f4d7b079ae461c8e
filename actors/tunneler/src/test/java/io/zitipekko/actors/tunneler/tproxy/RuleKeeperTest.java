package io.zitipekko.actors.tunneler.tproxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class RuleKeeperTest implements Kernel {
    private final ActorTestKit kit = ActorTestKit.create();
    private final TestProbe<Runnable> calls = kit.createTestProbe();
    private final List<Wanted> seen = new ArrayList<>();
    private final ActorRef<RuleKeeper.Command> keeper = kit.spawn(RuleKeeper.create(this, calls.ref()::tell, () -> {}));
    private boolean refusing;

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Override
    public Surroundings converge(Wanted wanted) throws IOException {
        seen.add(wanted);
        if (refusing) {
            throw new IOException("nft failed");
        }
        return Surroundings.NONE;
    }

    @Override
    public void close() {}

    private static Wanted state(int number) {
        return new Wanted(
                List.of(),
                List.of(),
                Set.of(),
                Set.of(),
                List.of("eth" + number),
                List.of(),
                List.of(),
                Wanted.OwnLan.AUTO);
    }

    private CompletableFuture<Surroundings> apply(int number) {
        CompletableFuture<Surroundings> applied = new CompletableFuture<>();
        keeper.tell(new RuleKeeper.Apply(state(number), applied));
        return applied;
    }

    @Test
    void ofTheStatesThatArriveDuringAChangeOnlyTheLastIsApplied() {
        var applied = List.of(apply(1), apply(2), apply(3));

        calls.receiveMessage().run();
        Runnable second = calls.receiveMessage();
        assertThat(applied.get(1)).isNotDone();
        second.run();

        assertThat(applied).allSatisfy(each -> assertThat(each).succeedsWithin(Duration.ofSeconds(30)));
        assertThat(seen).containsExactly(state(1), state(3));
    }

    @Test
    void aFailedChangeIsReportedAndRetried() {
        refusing = true;
        var applied = apply(1);

        calls.receiveMessage().run();
        calls.receiveMessage().run();

        assertThat(applied).isCompletedExceptionally();
        assertThat(seen).containsExactly(state(1), state(1));
    }
}
