package io.zitipekko.actors.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.event.ClusterEvent;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterEventPublisherTest {
    private final EventBus events = new EventBus();
    private final List<String> published = new ArrayList<>();
    private final TestCluster cluster = new TestCluster("a", "b", "c");

    ClusterEventPublisherTest() {
        events.subscribe(
                ClusterEvent.class,
                event -> published.add(event.eventType()
                        + event.peers().stream().map(ClusterEvent.Peer::id).toList()
                        + event.leader().orElse("")));
    }

    private List<String> look(ClusterEventPublisher news) {
        published.clear();
        news.look(Instant.EPOCH);
        return published;
    }

    @Test
    void eachChangeAmongTheControllersIsAnEvent() {
        ClusterEventPublisher news = new ClusterEventPublisher(cluster.of("a"), InMemoryModel.create(), events);
        assertThat(look(news))
                .containsExactly(
                        "members.changed[a, b, c]",
                        "peer.connected[b]",
                        "peer.connected[c]",
                        "leadership.gained[a, b, c]",
                        "state.has_leader[]a");
        assertThat(look(news)).isEmpty();

        cluster.cutOff("c");
        assertThat(look(news)).containsExactly("peer.disconnected[c]");

        cluster.nobodyLeads();
        assertThat(look(news)).containsExactly("leadership.lost[]", "state.is_leaderless[]");

        cluster.lead("b");
        assertThat(look(news)).containsExactly("state.has_leader[]b");
    }

    @Test
    void aLoneControllerHasNoNews() {
        assertThat(look(new ClusterEventPublisher(ControllerCluster.alone("a"), InMemoryModel.create(), events)))
                .isEmpty();
    }
}
