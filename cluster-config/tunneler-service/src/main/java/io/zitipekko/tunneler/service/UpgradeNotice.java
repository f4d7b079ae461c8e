package io.zitipekko.tunneler.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.DownloadsBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.version.ProductVersion;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tells {@code status} of a controller that is newer than this process. It asks only when somebody wants the status. */
public final class UpgradeNotice {
    private static final int ASK_EVERY_SECONDS = 20;
    private static final String NUMBER = "\\d+\\.\\d+\\.\\d+(-\\w[\\w.]*)?";
    private static final String DATE = "\\d[\\d :TZ-]{9,24}";

    /** @param where names the network, if the machine is in several */
    public record Asked(String where, CompletionStage<JsonNode> downloads) {}

    private final ProductVersion own;
    private final Supplier<Stream<Asked>> downloads;
    private final InstantSource clock;

    // Guarded by this.
    private Instant askAgain = Instant.MIN;
    private List<CompletableFuture<Optional<String>>> notices = List.of();

    /** @param downloads asks the controller of each identity for its downloads */
    public UpgradeNotice(ProductVersion own, Supplier<Stream<Asked>> downloads, InstantSource clock) {
        this.own = own;
        this.downloads = downloads;
        this.clock = clock;
    }

    /** Blocks for up to a second. A controller that does not answer, or lacks the operation, gives no notice. */
    public synchronized Optional<String> text() {
        if (!clock.instant().isBefore(askAgain)) {
            askAgain = clock.instant().plusSeconds(ASK_EVERY_SECONDS);
            notices = downloads
                    .get()
                    .map(asked -> asked.downloads()
                            .thenApply(answer -> notice(answer, asked.where()))
                            .exceptionally(_ -> Optional.empty())
                            .toCompletableFuture())
                    .toList();
            CompletableFuture.allOf(notices.toArray(CompletableFuture[]::new))
                    .completeOnTimeout(null, 1, TimeUnit.SECONDS)
                    .join();
        }
        return notices.stream()
                .flatMap(notice -> notice.getNow(Optional.empty()).stream())
                .findFirst();
    }

    private Optional<String> notice(JsonNode downloads, String where) {
        DownloadsBody server = Bodies.read(downloads, DownloadsBody.class);
        String version = server.version();
        String built = server.buildDate();
        if (!version.matches(NUMBER) || !own.number().matches(NUMBER)) {
            return Optional.empty();
        }
        int order = Version.parse(own.number()).compareTo(Version.parse(version));
        // The dates sort as text, and an unknown one of our own sorts last.
        if (order > 0
                || (order == 0
                        && !(built.matches("\\d.*")
                                && own.onTheWire().buildDate().compareTo(built) < 0))) {
            return Optional.empty();
        }
        return Optional.of("this client, " + own + ", is older than its server" + where + ", " + version
                + (built.matches(DATE) ? " of " + built : "") + ". " + way(Launcher.installed()));
    }

    /** Prints no install command. A server could claim a newer release, to have its script run by the machine's owner. */
    static String way(Optional<Path> installed) {
        return installed
                .map(script -> "Unless you already have, repeat the command that installed it, and then restart 'up'."
                        + " That command runs the server's script" + (script.startsWith("/opt") ? " as root" : "")
                        + ", which can change this machine's limits.")
                .orElse("Install a newer package, and restart 'up'.");
    }
}
