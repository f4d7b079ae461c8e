package io.zitipekko.actors.controller.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.diagnosis.Condition;
import io.zitipekko.actors.controller.diagnosis.Trouble;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Outage;
import io.zitipekko.actors.model.type.Outages;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three controllers watch one model. */
class OutageWatchTest {
    private final InMemoryModel model = InMemoryModel.create();
    private final List<String> announced = new ArrayList<>();
    private final List<BehaviorTestKit<OutageWatch.Command>> controllers = new ArrayList<>();
    private int leader;
    private boolean wanted = true;
    private Optional<Trouble> trouble = Optional.empty();

    @BeforeEach
    void start() {
        model.subscribe(commit -> commit.changeSet()
                .changes()
                .forEach(change -> announced.add(
                        change instanceof Change.Put
                                ? "down"
                                : commit.changeSet().author().equals(Outages.RECOVERY) ? "up" : "removed")));
        IntStream.range(0, 3).forEach(number -> controllers.add(watch(number)));
    }

    @Test
    void aServerThatIsCutOffIsAnnouncedWithinThreeMinutes() {
        // The check's interval, twice, and two lookups that time out.
        Duration untilNoticed = Duration.ofSeconds(30 + 5 + 30 + 5);

        look(new Trouble(Outage.Kind.SERVICE, "db", "db", "its health check fails", List.of(), true, false), (int)
                Duration.ofSeconds(160).minus(untilNoticed).dividedBy(OutageWatch.LOOK_EVERY));

        assertThat(announced).containsExactly("down");
    }

    @Test
    void aServiceInACrashLoopIsAnnouncedOnceAndSoIsItsReturn() {
        Trouble crashed = new Trouble(Outage.Kind.SERVICE, "db", "db", "has no host", List.of(), true, false);
        for (int crash = 0; crash < 8; crash++) {
            look(crashed, 8);
            look(null, 4);
        }
        assertThat(announced).containsExactly("down");
        assertThat(model.view().all(Outages.TYPE))
                .extracting(Outage::reason)
                .containsExactly("keeps failing, and now has no host");

        look(null, OutageWatch.LOOKS_OF_A_LOOP);
        assertThat(announced).containsExactly("down", "up");
    }

    @Test
    void aBriefRestartAndAClosedLaptopAreNotAnnounced() {
        for (int restart = 0; restart < 3; restart++) {
            look(host(true), OutageWatch.LOOKS_UNTIL_DOWN - 1);
            look(null, 1);
        }
        look(host(false), 2 * OutageWatch.LOOKS_UNTIL_DOWN);

        assertThat(announced).isEmpty();
    }

    @Test
    void aClusterAnnouncesOnceThroughElectionsRestartsAndFlapping() {
        look(host(true), OutageWatch.LOOKS_UNTIL_DOWN - 1);
        leader = 1;
        look(host(true), 1);
        assertThat(model.view().all(Outages.TYPE))
                .singleElement()
                .extracting(Outage::name, Outage::reason, Outage::services)
                .containsExactly("db1", "is offline", List.of("db", "wiki"));

        controllers.set(1, watch(1));
        look(host(true), 2 * OutageWatch.LOOKS_UNTIL_DOWN);
        look(null, OutageWatch.LOOKS_UNTIL_UP - 1);
        look(host(true), 1);
        assertThat(announced).containsExactly("down");

        look(null, OutageWatch.LOOKS_UNTIL_UP);
        assertThat(announced).containsExactly("down", "up");
    }

    @Test
    void aFollowerAnnouncesOnlyTheDialsThatFailAtIt() {
        leader = -1;
        look(host(true), OutageWatch.LOOKS_UNTIL_DOWN);
        assertThat(announced).isEmpty();

        look(
                new Trouble(
                        Outage.Kind.SERVICE, "db", "db", "has a host, but its last dial failed", List.of(), true, true),
                OutageWatch.LOOKS_UNTIL_DOWN);
        assertThat(announced).containsExactly("down");
    }

    @Test
    void withoutASubscriberNothingStaysStored() {
        look(host(true), OutageWatch.LOOKS_UNTIL_DOWN);
        wanted = false;
        look(host(true), 2 * OutageWatch.LOOKS_UNTIL_DOWN);

        assertThat(announced).containsExactly("down", "removed");
    }

    private static Trouble host(boolean unexpected) {
        return new Trouble(Outage.Kind.HOST, "id", "db1", "is offline", List.of("db", "wiki"), unexpected, false);
    }

    private BehaviorTestKit<OutageWatch.Command> watch(int number) {
        return BehaviorTestKit.create(OutageWatch.create(new OutageWatch.Parts(
                model,
                () -> CompletableFuture.completedFuture(condition()),
                () -> leader == number,
                () -> wanted,
                () -> Samples.THEN)));
    }

    private Condition condition() {
        return new Condition(
                trouble.stream().toList(),
                model.view().all(Outages.TYPE).stream()
                        .collect(Collectors.toMap(
                                Outage::id, _ -> trouble.isPresent() ? Condition.State.DOWN : Condition.State.UP)));
    }

    private void look(@Nullable Trouble found, int times) {
        trouble = Optional.ofNullable(found);
        for (int i = 0; i < times; i++) {
            for (BehaviorTestKit<OutageWatch.Command> controller : controllers) {
                controller.run(new OutageWatch.Look());
                while (controller.selfInbox().hasMessages()) {
                    controller.runOne();
                }
            }
        }
    }
}
