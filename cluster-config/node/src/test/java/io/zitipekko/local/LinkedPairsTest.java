package io.zitipekko.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.controller.status.LinkStatus;
import io.zitipekko.actors.controller.status.LinkStatus.State;
import io.zitipekko.actors.model.id.RouterId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkedPairsTest {
    private static LinkStatus link(String source, String dest, State state) {
        return new LinkStatus(
                new LinkId(source + dest),
                1,
                new RouterId(source),
                new RouterId(dest),
                "tls",
                "",
                state,
                false,
                1,
                Duration.ZERO,
                Duration.ZERO,
                1,
                List.of());
    }

    @Test
    void failedLinksAndASecondLinkOfOnePairMakeNoMesh() {
        assertThat(LocalNetwork.linkedPairs(List.of(
                        link("a", "b", State.CONNECTED),
                        link("b", "a", State.CONNECTED),
                        link("a", "c", State.FAILED),
                        link("b", "c", State.DUPLICATE))))
                .isOne();
    }
}
