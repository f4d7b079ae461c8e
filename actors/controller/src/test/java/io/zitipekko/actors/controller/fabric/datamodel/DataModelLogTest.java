package io.zitipekko.actors.controller.fabric.datamodel;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.control.proto.edge.DataState.Event;
import java.util.Map;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

final class DataModelLogTest {
    private static final long LONGEST = 100_000;

    private final DataModelLog log = new DataModelLog(LONGEST);

    private static DataModelChange change(long index, int bytes) {
        Event event = Event.newBuilder()
                .setIdentity(DataState.Identity.newBuilder().setId("i").setName("x".repeat(bytes)))
                .build();
        ByteString body = ByteString.fromArrayUnsafe(
                DataState.ChangeSet.newBuilder().addChanges(event).build().toByteArray());
        return new DataModelChange(index, body, Map.of(), Map.of(), Map.of());
    }

    @Test
    void keepsManySmallOrFewLargeChanges() {
        for (int i = 1; i <= 100; i++) {
            log.add(change(i, 10));
        }
        assertThat(log.leadingTo(1)).isNotNull();

        for (int i = 101; i <= 120; i++) {
            log.add(change(i, 30_000));
            assertThat(log.bytes()).isLessThanOrEqualTo(LONGEST);
        }

        assertThat(log.leadingTo(117)).isNull();
        assertThat(log.leadingTo(118)).isNotNull();
        assertThat(log.leadingTo(120)).isNotNull();
        assertThat(log.leadingTo(121)).isNull();
        assertThat(log.bytesAfter(119)).isBetween(30_000L, 31_000L);
    }

    @Test
    void keepsTheNewestChangeWhateverItsSize() {
        log.add(change(1, 10));
        log.add(change(2, 1_000_000));

        assertThat(log.leadingTo(1)).isNull();
        assertThat(log.leadingTo(2)).isNotNull();
    }
}
