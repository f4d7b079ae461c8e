package io.zitipekko.actors.model.type;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CrowdedSessionsTest {
    private static final long HEAP = 1L << 30;

    @Test
    void anIdentityWithVeryManySessionsGetsNoMoreWhileAllNeedMuchOfTheHeap() {
        assertThat(ApiSessions.hasRoom(HEAP, 110_000, 5_000)).isTrue();
        assertThat(ApiSessions.hasRoom(HEAP, 120_000, 5_000)).isFalse();
        assertThat(ApiSessions.hasRoom(HEAP, 120_000, 999)).isTrue();
        assertThat(ApiSessions.hasRoom(8 * HEAP, 120_000, 5_000)).isTrue();
    }
}
