package io.zitipekko.command.quickstart;

import io.zitipekko.management.ManagementClient;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiIdentityFile;
import java.util.List;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Uses a network as its users will: log-ins, calls of the API, dials. The build of a distribution runs it, because the
 * JVM can keep from one run which code the nodes need. Then they answer sooner after each start. Blocks.
 */
final class TrainingRun {
    private static final int LOG_INS = 12;
    private static final int DIALS_PER_LOG_IN = 50;
    private static final int DIALS_AT_ONCE = 8;
    private static final List<String> LISTS =
            List.of("services", "identities", "edge-routers", "service-policies", "terminators");
    private static final ByteString GREETING = ByteString.fromString("hello");

    private TrainingRun() {}

    /**
     * @param administrator logs in to the management API
     * @param identity may dial {@code service}, which is an echo
     */
    static void run(
            Supplier<ManagementClient> administrator,
            ActorSystem<?> system,
            ZitiIdentityFile identity,
            String service) {
        for (int i = 0; i < LOG_INS; i++) {
            LISTS.forEach(administrator.get()::get);
            ZitiContext ziti = VerifiedExchange.await(ZitiContext.connect(system, identity));
            VerifiedExchange.await(Source.range(1, DIALS_PER_LOG_IN)
                    .mapAsyncUnordered(DIALS_AT_ONCE, dial -> Source.single(GREETING)
                            .via(ziti.outgoingConnection(service))
                            .runWith(Sink.ignore(), system))
                    .runWith(Sink.ignore(), system));
            VerifiedExchange.await(ziti.close());
        }
    }
}
