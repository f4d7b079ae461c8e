package io.zitipekko.bench.jmh;

import io.zitipekko.actors.controller.raft.entry.Replica;
import io.zitipekko.actors.controller.raft.entry.SnapshotFile;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.view.ModelState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Reads a snapshot of the model with many identities. A controller does this once, soon after its start. So each process
 * reads only once, without a warm-up.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 0)
@Measurement(iterations = 1)
@Fork(5)
public class SnapshotBenchmark {
    @Param({"10000", "100000"})
    public int identities;

    private Path file = Path.of("");

    /** Another process writes the file, so that this one has not yet compiled the code. */
    @Setup
    public void prepare() throws IOException, InterruptedException {
        file = Files.createTempFile("ziti-pekko-snapshot-", "");
        Process writer = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        SnapshotBenchmark.class.getName(),
                        file.toString(),
                        String.valueOf(identities))
                .inheritIO()
                .start();
        if (writer.waitFor() != 0) {
            throw new IOException("the snapshot was not written");
        }
    }

    @TearDown
    public void delete() throws IOException {
        Files.delete(file);
    }

    /** Writes a snapshot. Arguments: the file, and the number of identities. */
    public static void main(String[] arguments) throws IOException {
        Random random = new Random(1);
        List<Change> facts = new ArrayList<>();
        for (int i = 0; i < Integer.parseInt(arguments[1]); i++) {
            IdentityId id = new IdentityId(new UUID(random.nextLong(), random.nextLong()).toString());
            facts.add(new Change.Put<>(
                    Identities.TYPE,
                    Identities.unconfigured(
                            id,
                            Entity.Meta.created(Instant.now(), Map.of()),
                            "identity-" + i,
                            Identities.TYPE_DEFAULT,
                            Set.of("bulk"),
                            null),
                    null));
        }
        SnapshotFile.write(
                new Replica.Image(ModelState.begin("bench").restored(facts.size(), facts), List.of(), 0),
                Path.of(arguments[0]));
    }

    @Benchmark
    public Replica.Image read() throws IOException {
        return SnapshotFile.read(file);
    }
}
