package io.zitipekko.bodies;

import com.fasterxml.jackson.databind.JsonNode;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.bodies.schema.Doc;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How clients reach a service of {@code expose}. */
@RecordBuilder
public record ExposedService(
        @Doc("Empty if it has none.") String target,
        List<String> addresses,
        List<String> ports,

        @Doc("Whether an application must host it with an SDK, because it has no target.")
        Optional<Boolean> application,

        Optional<List<String>> unenrolledHosts,
        Optional<List<String>> clients,
        Optional<Boolean> autoVerified,
        Optional<String> person,
        Optional<Web> web,
        Optional<Ssh> ssh,

        @Doc("The first hosts whose limits block the target, if the request has asked for a trial.")
        Optional<List<Refusal>> refusals) {
    public record Refusal(
            String host,

            @Doc("The host's own words, with the option that it needs.")
            String reason) {}

    public record Web(
            String url,
            String domain,
            @Doc("Whether a CA issues its certificate.") boolean acme,
            @Doc("Whether a host has answered the trial.") Optional<Boolean> tried,

            @Doc("What that host has found wrong; empty if nothing.")
            Optional<String> advice) {}

    public record Ssh(
            int machines,

            @Doc("What people type after 'ssh', for the first machines.")
            List<String> logins) {}

    public record Options(
            @Doc("Empty if 'expose' has not made it.") String version,

            @Doc("Null if other commands have made or changed it.") @Nullable
            JsonNode options) {}
}
