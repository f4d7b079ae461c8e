package io.zitipekko.bodies;

import io.zitipekko.bodies.schema.Doc;
import java.time.Instant;
import java.util.List;

/** A restore that awaits its confirmation. Until then, the network serves only administrators. */
public record RestoreBody(
        String id,

        @Doc("When the backup was made. The changes from then until `restoredAt` are missing.")
        Instant backupAt,

        Instant restoredAt,
        @Doc("Why access that has ended may be back.") List<String> reasons,

        @Doc("Up to 100 of the administrators whom the network has now.")
        List<String> administrators) {}
