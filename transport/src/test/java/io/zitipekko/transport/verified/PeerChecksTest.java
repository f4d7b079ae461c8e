package io.zitipekko.transport.verified;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class PeerChecksTest {
    private static final PeerQuery QUERY = new PeerQuery("db", true, List.of());
    private static final Optional<VerifiedPeer> HOST = Optional.of(new VerifiedPeer("id", "db1"));

    private final List<CompletableFuture<Optional<VerifiedPeer>>> requests = new ArrayList<>();
    private long nanos;
    private final PeerChecks checks = new PeerChecks(new LocalEnd(
            Optional::empty,
            query -> {
                requests.add(new CompletableFuture<>());
                return requests.get(requests.size() - 1);
            },
            Runnable::run,
            () -> nanos));

    @BeforeEach
    void allowTheHost() {
        assertThat(check()).isNotDone();
        requests.get(0).complete(HOST);
    }

    private CompletableFuture<Optional<VerifiedPeer>> check() {
        return checks.check(QUERY, true).toCompletableFuture();
    }

    @Test
    void anOlderAnswerIsUsedUntilTheControllerTakesItBack() {
        nanos = PeerChecks.FRESH.toNanos();
        assertThat(check()).isCompletedWithValue(HOST);

        requests.get(1).complete(Optional.empty());

        assertThat(check()).isNotDone();
    }

    @Test
    void anExpiredAnswerDoesNotStandInForASilentController() {
        nanos = PeerChecks.VALID.toNanos();
        CompletableFuture<Optional<VerifiedPeer>> checked = check();

        requests.get(1).completeExceptionally(new IOException("unreachable"));

        assertThat(checked).isCompletedExceptionally();
    }
}
