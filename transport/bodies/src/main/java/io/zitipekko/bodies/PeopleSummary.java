package io.zitipekko.bodies;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.zitipekko.bodies.schema.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of a person or a group's members after an action. */
public record PeopleSummary(
        String who,
        @Nullable String provider,
        int people,
        long blockedPeople,

        @Doc("Those whose browsers and new devices need an approval.")
        long waitingPeople,

        int devices,
        long disabledDevices,
        List<LikelyTwin> twins) {
    public record Revoked(
            @JsonUnwrapped RevocationReceiptBody receipt,
            @JsonUnwrapped PeopleSummary summary) {}

    public record LoggedOut(
            @JsonUnwrapped Revoked revoked,
            @Doc("Those that are left.") List<RestoredCredential> credentials) {}

    public record Approved(
            @Doc("The names of those who needed it.") List<String> people) {}

    public record Restored(@JsonUnwrapped PeopleSummary summary, List<RestoredCredential> credentials) {}
}
