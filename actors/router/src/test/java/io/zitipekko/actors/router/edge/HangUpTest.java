package io.zitipekko.actors.router.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class HangUpTest {
    private static final String BY_PEER = "peer closed the connection";

    private long now;
    private final HangUp hangUp = new HangUp(() -> now);

    private void pass(int seconds) {
        now += TimeUnit.SECONDS.toNanos(seconds);
    }

    @Test
    void aCloseByAPeerThatWasJustHeardIsTheEndOfItsProcess() {
        pass(30);

        assertThat(hangUp.explains(BY_PEER)).isTrue();
        assertThat(hangUp.explains("router is stopping")).isFalse();
    }

    @Test
    void aResetIsALostPath() {
        assertThat(hangUp.explains("Connection reset by peer")).isFalse();
        assertThat(hangUp.explains("Broken pipe")).isFalse();
    }

    @Test
    void aCloseThatAnOutageHasDelayedIsALostPath() {
        pass(50);
        assertThat(hangUp.explains(BY_PEER)).isFalse();

        hangUp.heard();
        pass(1);
        assertThat(hangUp.explains(BY_PEER)).as("behind the data of the outage").isFalse();

        pass(10);
        assertThat(hangUp.explains(BY_PEER)).isTrue();
    }
}
