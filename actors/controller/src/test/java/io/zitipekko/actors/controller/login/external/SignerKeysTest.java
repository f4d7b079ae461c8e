package io.zitipekko.actors.controller.login.external;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.provider.FakeProvider;
import java.io.IOException;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SignerKeysTest {
    private final FakeProvider provider = new FakeProvider();
    private final ExternalJwtSigner signer = signer("s1", provider.keysAddress());
    private final InMemoryModel model = InMemoryModel.create();
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private boolean down;
    private int fetched;

    private final KeyDownload download = new KeyDownload(LoopbackKeys.LOOPBACK);
    private final SignerKeys keys = new SignerKeys(
            address -> {
                fetched++;
                if (down) {
                    throw new IOException("down");
                }
                return download.get(address);
            },
            LoopbackKeys.LOOPBACK.settings().timeout(),
            new BoundedWork(waiting::add, 10, "fetching"),
            () -> now);

    private static ExternalJwtSigner signer(String id, String keysAddress) {
        return Samples.signer(id, id).withJwksEndpoint(keysAddress);
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    private CompletionStage<Optional<PublicKey>> ask(ExternalJwtSigner of, String kid) {
        return keys.key(KeySource.of(of), kid, model.view());
    }

    private Optional<PublicKey> key(String kid) {
        CompletableFuture<Optional<PublicKey>> key = ask(signer, kid).toCompletableFuture();
        work();
        return key.join();
    }

    private void work() {
        for (Runnable next = waiting.poll(); next != null; next = waiting.poll()) {
            next.run();
        }
    }

    private void after(Duration time) {
        now = now.plus(time);
    }

    @Test
    void keysAreFetchedOnceAndKeptForAWhile() {
        assertThat(key("first")).isPresent();
        after(SignerKeys.KEPT.minusSeconds(1));
        assertThat(key("first")).isPresent();
        assertThat(fetched).isEqualTo(1);

        provider.keys.addRsa("second");
        provider.keys.remove("first");
        after(Duration.ofSeconds(1));

        assertThat(key("first")).as("a key that its provider took back").isEmpty();
        assertThat(fetched).isEqualTo(2);
    }

    @Test
    void aNewKeyIsFetchedWhenATokenNamesIt() {
        key("first");
        provider.keys.addRsa("second");
        after(Duration.ofMillis(1500));

        assertThat(key("second")).isPresent();
        assertThat(fetched).isEqualTo(2);
    }

    @Test
    void aFloodOfUnknownKeyIdsAsksTheProviderOnceInAWhile() {
        for (int i = 0; i < 1000; i++) {
            assertThat(key("made-up-" + i)).isEmpty();
        }
        assertThat(fetched).isEqualTo(1);
        after(SignerKeys.PAUSE);
        for (int i = 0; i < 1000; i++) {
            assertThat(key("made-up-" + i)).isEmpty();
        }
        assertThat(fetched).isEqualTo(2);
        assertThat(key("first")).isPresent();
    }

    @Test
    void whoeverComesDuringAFetchWaitsForIt() {
        CompletableFuture<Optional<PublicKey>> one = ask(signer, "first").toCompletableFuture();
        CompletableFuture<Optional<PublicKey>> other = ask(signer, "first").toCompletableFuture();

        assertThat(waiting).hasSize(1);
        assertThat(other).isNotDone();
        work();

        assertThat(one.join()).isPresent().isEqualTo(other.join());
        assertThat(fetched).isEqualTo(1);
    }

    @Test
    void theLastKeysCountForADayWhileTheProviderIsDown() {
        key("first");
        down = true;
        after(Duration.ofHours(23));
        assertThat(key("first")).isPresent();
        after(Duration.ofHours(1));
        assertThat(key("first")).isEmpty();

        down = false;
        after(SignerKeys.PAUSE);
        assertThat(key("first")).isPresent();
    }

    @Test
    void aKnownKeyDoesNotWaitForAProviderThatIsDown() {
        key("first");
        down = true;
        after(Duration.ofMinutes(11));
        assertThat(key("first")).isPresent();
        after(Duration.ofSeconds(6));

        assertThat(ask(signer, "first")).isCompletedWithValueMatching(Optional::isPresent);
        assertThat(fetched).isEqualTo(2);
    }

    @Test
    void aProviderIsAskedAgainAfterTheClockWasSetBack() {
        down = true;
        assertThat(key("first")).isEmpty();
        down = false;
        after(Duration.ofHours(-2));

        assertThat(key("first")).isPresent();
    }

    @Test
    void theSameKeyIdOfTwoSignersIsTwoKeys() {
        try (FakeProvider another = new FakeProvider()) {
            CompletionStage<Optional<PublicKey>> its = ask(signer("s2", another.keysAddress()), "first");
            work();

            assertThat(its.toCompletableFuture().join()).isPresent().isNotEqualTo(key("first"));
            assertThat(key("first")).isPresent();
        }
    }

    @Test
    void keysAreForgottenWhenTheirAddressChanges() {
        key("first");
        try (FakeProvider another = new FakeProvider()) {
            another.keys.addRsa("another");
            CompletionStage<Optional<PublicKey>> moved = ask(signer("s1", another.keysAddress()), "another");
            work();

            assertThat(moved.toCompletableFuture().join()).isPresent();
        }
    }
}
