package io.zitipekko.actors.controller.fabric.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.MemoryCluster;
import io.zitipekko.transport.thread.Timers;
import org.junit.jupiter.api.Test;

class OtherControllersTest {
    @Test
    void onlyOthersCanDecideInPlaceOfAControllerWithoutALeader() {
        try (MemoryCluster cluster = new MemoryCluster()) {
            ControllerCluster first = cluster.join("ctrl1");
            cluster.cut("ctrl1");
            assertThat(new OtherControllers(first, Timers.withoutSystem()).followed())
                    .as("its log has failed, and it is the only one")
                    .isTrue();

            cluster.join("ctrl2");
            assertThat(new OtherControllers(first, Timers.withoutSystem()).followed())
                    .isFalse();
        }
    }
}
