package io.zitipekko.actors.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class MemberSettingsTest {

    @Test
    void theMemberThatDiffersFromMostIsNamedEvenIfItLeads() {
        try (MemoryCluster cluster = new MemoryCluster()) {
            List<ControllerCluster> places =
                    Stream.of("a", "b", "c", "own").map(cluster::join).toList();
            MemberSettings seen = new MemberSettings(places.get(0), Map.of("events", "1", "public", "1"));
            new MemberSettings(places.get(1), Map.of("events", "2", "public", "1"));
            new MemberSettings(places.get(2), Map.of("events", "2", "public", "1"));
            new MemberSettings(places.get(3), Map.of("public", "1"));

            await().atMost(Duration.ofSeconds(30)).until(() -> seen.problem("a").isPresent());

            assertThat(seen.problem("a").orElseThrow())
                    .startsWith("has settings that differ from controller 'b' in events:");
            assertThat(Stream.of("b", "c", "own").flatMap(id -> seen.problem(id).stream()))
                    .isEmpty();
        }
    }
}
