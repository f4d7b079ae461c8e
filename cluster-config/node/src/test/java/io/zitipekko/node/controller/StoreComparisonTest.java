package io.zitipekko.node.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.TerminatorId;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoreComparisonTest {
    private static Terminator terminator(int secret, int data) {
        return new Terminator(
                new TerminatorId("t1"),
                Entity.Meta.created(Instant.EPOCH, Map.of()),
                new ServiceId("web"),
                new RouterId("r1"),
                "transport",
                "tcp:localhost:80",
                "instance",
                new byte[] {(byte) secret},
                0,
                Precedence.DEFAULT,
                Map.of(1, new byte[] {(byte) data}),
                null);
    }

    @Test
    void comparesTheBytesOfATerminatorByTheirContent() {
        assertThat(StoreComparison.changed(terminator(1, 2), terminator(1, 2))).isEmpty();
        assertThat(StoreComparison.changed(terminator(1, 2), terminator(3, 4)))
                .containsExactly("instanceSecret", "peerData");
    }
}
