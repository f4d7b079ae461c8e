package io.zitipekko.actors.controller.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.event.access.SdkEvent;
import io.zitipekko.actors.controller.event.fabric.UsageEvent;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.id.IdentityId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WaitingEventsTest {
    private static final Proposal.Author ADMIN = new Proposal.Author("identity", "a1", "Admin");

    private final WaitingEvents waiting = new WaitingEvents(10 << 20);

    @Test
    void longEventsAreDroppedBeforeTheirNumberFillsTheQueue() {
        List<String> names = IntStream.range(0, 10_000).mapToObj(i -> "@i" + i).toList();
        Entity policy = Samples.servicePolicy("p1", PolicyType.DIAL, Semantic.ANY_OF, names, List.of("#all"));
        Entity shortPolicy =
                Samples.servicePolicy("p2", PolicyType.DIAL, Semantic.ANY_OF, List.of("#a"), List.of("#all"));
        Event change = new EntityChangeEvent(
                Instant.EPOCH,
                "updated",
                "service-policies",
                "p1",
                1,
                ADMIN,
                policy,
                policy,
                Set.of("service-policies"),
                new EntityChangeEvent.Origin("", true));
        Event usage = new UsageEvent(
                Instant.EPOCH,
                "r1",
                0,
                Duration.ofMinutes(1),
                Collections.nCopies(10_000, new UsageEvent.Circuit("c1", Map.of(), Map.of())));

        for (Event event : List.of(change, usage)) {
            int taken = 0;
            while (waiting.take(event)) {
                taken++;
                assertThat(taken).isLessThan(100);
            }
            assertThat(taken).isPositive();
            assertThat(waiting.take(new SdkEvent(Instant.EPOCH, "sdk-online", new IdentityId("i1"))))
                    .as("a short event")
                    .isTrue();
            Event shortChange = new EntityChangeEvent(
                    Instant.EPOCH,
                    "updated",
                    "service-policies",
                    "p2",
                    1,
                    ADMIN,
                    shortPolicy,
                    shortPolicy,
                    Set.of("service-policies"),
                    new EntityChangeEvent.Origin("", true));
            assertThat(waiting.take(shortChange)).as("a short change").isTrue();
            waiting.give(shortChange);

            for (; taken > 0; taken--) {
                waiting.give(event);
            }
            assertThat(waiting.take(event)).isTrue();
            waiting.give(event);
        }
    }
}
