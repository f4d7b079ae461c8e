package io.zitipekko.management;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HandshakesTest {
    private final Handshakes handshakes = new Handshakes(Duration.ofMillis(1), Duration.ofMillis(50));
    private final List<String> tried = new ArrayList<>();

    private Optional<String> first(String... urls) throws InterruptedException {
        return handshakes.first(List.of(urls), url -> {
            tried.add(url);
            return switch (url) {
                case "well" -> CompletableFuture.completedFuture(null);
                case "stopped" -> CompletableFuture.failedFuture(new IOException("refused"));
                default -> new CompletableFuture<Void>();
            };
        });
    }

    @Test
    void aSilentControllerDoesNotHoldUpTheNext() throws InterruptedException {
        assertThat(first("frozen", "stopped", "well", "spare")).contains("well");
        assertThat(tried).containsExactly("frozen", "stopped", "well");
    }

    @Test
    void aCommandWaitsForSilentControllersOnlyOnce() throws InterruptedException {
        assertThat(first("frozen", "cut off", "stopped")).isEmpty();
        assertThat(first("frozen", "cut off", "stopped")).isEmpty();

        assertThat(tried).containsExactly("frozen", "cut off", "stopped", "stopped");
    }
}
