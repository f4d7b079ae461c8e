package io.zitipekko.actors.controller.raft;

import static io.zitipekko.actors.model.Samples.*;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServiceBuilder;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.overlay.Jvm;
import io.zitipekko.overlay.Running;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Limits the files of a process to 2 MiB, which has the same effect as a full disk. */
@EnabledOnOs(OS.LINUX)
class DiskFullIT {
    @TempDir
    Path folder;

    @Test
    void refusesWritesAndLosesNothingThatWasAcknowledged() throws IOException, InterruptedException {
        String output = Running.start(Jvm.withSmallFiles(
                        2048, Jvm.of(DiskFullIT.class, folder.resolve("n1").toString())))
                .end(0);

        assertThat(output).contains("refused: UNWRITABLE", "then: UNWRITABLE", "free up disk space");
        int acknowledged = Integer.parseInt(output.replaceAll("(?s).*acknowledged: (\\d+).*", "$1"));
        assertThat(acknowledged).isPositive();
        try (TestControllers controllers = new TestControllers(folder)) {
            ReplicatedModel model = controllers.startAlone("n1");
            for (int i = 0; i < acknowledged; i++) {
                assertThat(model.view().get(Services.TYPE, new ServiceId("s" + i)))
                        .isPresent();
            }
            assertThat(model.propose(proposal(put(service("more"))))).succeedsWithin(java.time.Duration.ofSeconds(10));
        }
    }

    /** Writes until a write is refused. */
    public static void main(String[] arguments) {
        ActorSystem<Void> system = TestControllers.newSystem(0);
        ReplicatedModel model = TestControllers.await(
                ReplicatedModel.start(system, RaftSettings.alone(Path.of(arguments[0]), "n1", TestControllers.GROUP))
                        .toCompletableFuture());
        int acknowledged = 0;
        try {
            for (; acknowledged < 2000; acknowledged++) {
                write(model, acknowledged);
            }
            System.out.println("never refused");
        } catch (CompletionException e) {
            ModelException refusal = (ModelException) e.getCause();
            System.out.println("refused: " + refusal.kind() + " " + refusal.getMessage());
        }
        System.out.println("acknowledged: " + acknowledged);
        try {
            write(model, 9999);
        } catch (CompletionException e) {
            System.out.println("then: " + ((ModelException) e.getCause()).kind());
        }
        // Stop like a killed process, without any cleanup.
        Runtime.getRuntime().halt(0);
    }

    private static void write(ReplicatedModel model, int number) {
        Service large = ServiceBuilder.builder()
                .id(new ServiceId("s" + number))
                .meta(Entity.Meta.created(THEN, Map.of("note", "x".repeat(10_000))))
                .name("s" + number)
                .encryptionRequired(true)
                .terminatorStrategy("random")
                .build();
        TestControllers.await(model.propose(proposal(put(large))).toCompletableFuture());
    }
}
