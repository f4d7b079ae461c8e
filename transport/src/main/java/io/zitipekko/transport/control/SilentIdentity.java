package io.zitipekko.transport.control;

import com.google.protobuf.UnknownFieldSet;
import io.zitipekko.transport.control.proto.edge.ConnectEvents.IdentityConnectEvents;
import java.time.Duration;
import java.util.Optional;

/**
 * Marks a connected identity in a router's report (20415) as silent. OpenZiti's controllers skip the field, and
 * see it as connected.
 */
public final class SilentIdentity {
    /** A varint: the milliseconds since the last contact. */
    private static final int FIELD = 50_001;

    private static final long MAX_LENGTH = Duration.ofDays(1).toMillis();

    private SilentIdentity() {}

    public static IdentityConnectEvents.Builder mark(IdentityConnectEvents.Builder event, Duration silence) {
        return event.setUnknownFields(UnknownFieldSet.newBuilder()
                .addField(
                        FIELD,
                        UnknownFieldSet.Field.newBuilder()
                                .addVarint(silence.toMillis())
                                .build())
                .build());
    }

    /** For how long the identity has been silent; empty if it is not. */
    public static Optional<Duration> of(IdentityConnectEvents event) {
        return event.getUnknownFields().getField(FIELD).getVarintList().stream()
                .findFirst()
                .map(millis -> Duration.ofMillis(Math.max(0, Math.min(MAX_LENGTH, millis))));
    }
}
