package io.zitipekko.actors.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.pki.KeyPairs;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class SigningKeysTest {
    private final SigningKey first = SignedTokensTest.signingKey(KeyPairs.p256());
    private final SigningKey second = SignedTokensTest.signingKey(KeyPairs.p256());
    private final AtomicReference<SigningKey> served = new AtomicReference<>(first);
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    private final List<X509Certificate> remembered = new ArrayList<>();
    private Instant rememberedAt = Instant.EPOCH;

    @Test
    void aNewKeySignsOnceItWasAnnounced() {
        SigningKeys keys = keys(List.of());
        AtomicInteger told = new AtomicInteger();
        keys.onChange(told::incrementAndGet);

        served.set(second);
        keys.refresh();

        assertThat(told).hasValue(1);
        assertThat(keys.get()).as("before routers have the new one").isEqualTo(first);
        assertThat(keys.certificates()).containsExactly(first.certificate(), second.certificate());

        keys.announced(List.of(first.certificate()));
        assertThat(keys.get()).as("another announcement").isEqualTo(first);

        keys.announced(keys.certificates());
        assertThat(keys.get()).isEqualTo(second);
        assertThat(keys.key(first.kid())).as("tokens that it signed").contains(first.publicKey());
        assertThat(keys.key(second.kid())).contains(second.publicKey());
    }

    @Test
    void aKeyThatWasReplacedWhileTheControllerWasStoppedIsBelievedUntilItsTokensHaveEnded() {
        keys(List.of());
        served.set(second);

        SigningKeys restarted = keys(List.copyOf(remembered));

        assertThat(restarted.get()).isEqualTo(second);
        assertThat(restarted.key(first.kid())).contains(first.publicKey());

        now.set(first.certificate()
                .getNotAfter()
                .toInstant()
                .plus(ServiceSessionTokens.LIFETIME)
                .plus(Duration.ofDays(1)));
        assertThat(keys(List.copyOf(remembered)).key(first.kid())).isEmpty();
    }

    @Test
    void tokensOutliveAStartWithACertificateThatWasMadeLongBefore() {
        keys(List.of());
        served.set(second);
        now.set(now.get().plus(Duration.ofDays(5)));

        SigningKeys restarted = keys(List.copyOf(remembered));

        Instant replaced = now.get();
        assertThat(restarted.replacedAt(first.kid())).contains(replaced);
        assertThat(restarted.replacedAt(second.kid())).isEmpty();

        now.set(replaced.plus(Duration.ofHours(1)));
        assertThat(keys(List.copyOf(remembered)).replacedAt(first.kid()))
                .as("after another start")
                .contains(replaced);
    }

    @Test
    void tokensOutliveTheReturnToAnOlderCertificate() {
        SigningKeys keys = keys(List.of());
        served.set(second);
        keys.refresh();
        now.set(now.get().plus(Duration.ofDays(5)));
        served.set(first);
        keys.refresh();
        Instant replaced = now.get();

        now.set(replaced.plus(Duration.ofHours(1)));

        assertThat(keys(List.copyOf(remembered)).replacedAt(second.kid())).contains(replaced);
    }

    private SigningKeys keys(Collection<X509Certificate> former) {
        return new SigningKeys(served::get, former, rememberedAt, now::get, certificates -> {
            rememberedAt = now.get();
            remembered.clear();
            remembered.addAll(certificates);
        });
    }
}
