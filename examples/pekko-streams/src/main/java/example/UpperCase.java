package example;

import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Framing;
import org.apache.pekko.stream.javadsl.FramingTruncation;
import org.apache.pekko.stream.javadsl.StreamConverters;
import org.apache.pekko.util.ByteString;

/** Hosts or dials the service {@code upper-case}. Back-pressure reaches from the reader to the writer. */
public final class UpperCase {
    private static final String SERVICE = "upper-case";
    private static final Flow<ByteString, String, NotUsed> LINES = Framing.delimiter(
                    ByteString.fromString("\n"), 4096, FramingTruncation.ALLOW)
            .map(ByteString::utf8String);

    private UpperCase() {}

    public static void main(String[] args) throws IOException {
        if (args.length != 2 || !args[0].matches("host|dial")) {
            System.err.println("usage: host|dial IDENTITY-FILE");
            System.exit(2);
        }
        ActorSystem system = ActorSystem.create();
        try {
            ZitiContext ziti = await(ZitiContext.connect(system, Path.of(args[1]), ZitiOptions.DEFAULTS));
            await(args[0].equals("host") ? host(ziti, system) : dial(ziti, system));
            await(ziti.close());
        } finally {
            system.terminate();
        }
    }

    /** Each client gets its lines back in upper case. */
    private static CompletionStage<Done> host(ZitiContext ziti, ActorSystem system) {
        var upperCase = LINES.map(line -> ByteString.fromString(line.toUpperCase(Locale.ROOT) + "\n"));
        return ziti.bind(SERVICE)
                .mapMaterializedValue(bound -> bound.thenRun(() -> System.out.println("hosting " + SERVICE)))
                .runForeach(connection -> connection.handleWith(upperCase, system), system);
    }

    /** Sends standard input and prints the answers. */
    private static CompletionStage<Done> dial(ZitiContext ziti, ActorSystem system) {
        return StreamConverters.fromInputStream(() -> System.in)
                .via(ziti.outgoingConnection(SERVICE))
                .via(LINES)
                .runForeach(System.out::println, system);
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
