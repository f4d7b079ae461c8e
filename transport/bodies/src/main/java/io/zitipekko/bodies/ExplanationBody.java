package io.zitipekko.bodies;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.bodies.schema.Doc;
import io.zitipekko.bodies.schema.SchemaRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The steps between an identity and a service. */
@RecordBuilder
public record ExplanationBody(
        String identity,
        String service,

        @Doc("Of a person's device: its owner and host. For a group, the device that the result is about.")
        Optional<String> displayName,

        @SchemaRef("StepResult") String result,

        @Doc("For a person, those of the device that gets furthest.")
        List<Step> steps,

        @Doc("For a person who is not blocked, and the one device that was checked for a group.")
        Optional<List<Device>> devices,

        Map<String, String> appData,

        @Doc("That of the dial. For an SSH service with many machines, the controller chooses one.")
        Optional<String> instance,

        List<ConnectionBody> connections,

        @Doc("Whether connections take a direct path, or why not. Empty if no host was found.")
        String path) {

    public record Step(
            @SchemaRef("StepKind") String step,
            @SchemaRef("StepResult") String result,
            String text,
            String advice,
            List<String> commands,
            Map<String, String> details,

            @Doc("What the command does, for pages: CHANGE_SERVICE, APPROVE, UNDO_REVOCATION or LIST_SERVICES.")
            Optional<ReasonBody> remedy) {}

    public record Device(
            @Doc("Null for a device that does not exist yet.") @Nullable
            String identity,

            String displayName,

            @Doc(
                    "False if it is revoked or has not enrolled, and for a new device next to a browser. Its result then does not count for the person's.")
            boolean inUse,

            @SchemaRef("StepResult") String result,

            @Doc("The step that decides a result other than ok.")
            Optional<Step> obstacle) {}
}
