package io.zitipekko.actors.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class FleetLifecycleTest {
    @Test
    void aSystemThatDoesNotEndLetsItsNodeStop() {
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(),
                "stuck",
                ConfigFactory.load(ConfigFactory.parseString("pekko.coordinated-shutdown.default-phase-timeout = 1h")));
        CompletableFuture<Done> stuck = new CompletableFuture<>();
        CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseServiceStop(), "stuck", () -> stuck);
        FleetLifecycle life = new FleetLifecycle();
        life.began(system);

        try {
            assertThat(life.end()).succeedsWithin(Duration.ofSeconds(20));
            assertThat(system.getWhenTerminated()).isNotDone();
        } finally {
            stuck.complete(Done.getInstance());
        }
        assertThat(system.getWhenTerminated()).succeedsWithin(Duration.ofMinutes(1));
    }
}
