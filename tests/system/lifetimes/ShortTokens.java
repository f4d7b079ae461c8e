import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.event.access.TokenSessionEvent;
import io.zitipekko.actors.controller.settings.TokenDurations;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.registry.EntityTypes;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.node.controller.ControllerNode;
import io.zitipekko.transport.tls.JdkTlsSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs the controller of a config file with access tokens of three seconds, which no config file may ask for. Each second it writes
 * the refreshes of each identity, and the number of stored entities of each type, to a file.
 */
public final class ShortTokens {
    private static final Duration ACCESS = Duration.ofSeconds(3);

    private ShortTokens() {}

    public static void main(String[] arguments) throws Exception {
        JdkTlsSettings.apply();
        ControllerContext controller = start(ControllerConfigReader.read(Path.of(arguments[0])));
        Map<String, Integer> refreshes = new ConcurrentHashMap<>();
        controller.events().subscribe(TokenSessionEvent.class, event -> {
            // The Go SDK refreshes by a token exchange.
            if (!event.eventType().equals("created")) {
                controller.model().view().get(Identities.TYPE, event.identityId())
                        .ifPresent(identity -> refreshes.merge(identity.name(), 1, Integer::sum));
            }
        });
        System.out.println("The controller is running");
        Path draft = Path.of(arguments[1] + ".new");
        while (true) {
            ModelView view = controller.model().view();
            Map<String, Integer> stored = new TreeMap<>();
            EntityTypes.all().forEach(type -> stored.put(type.name(), view.count(type)));
            new ObjectMapper().writeValue(draft.toFile(), Map.of("refreshes", refreshes, "stored", stored));
            Files.move(draft, Path.of(arguments[1]), StandardCopyOption.ATOMIC_MOVE);
            Thread.sleep(Duration.ofSeconds(1));
        }
    }

    private static ControllerContext start(ControllerConfig file) {
        ControllerConfig changed = new ControllerConfig(
                file.settings().withTokens(new TokenDurations(ACCESS, Duration.ofMinutes(2), ACCESS)),
                file.dataDir(),
                file.web(),
                file.cluster(),
                file.events(),
                file.warnings());
        return ControllerNode.start(changed, Clock.systemUTC()).toCompletableFuture().join().context();
    }
}
