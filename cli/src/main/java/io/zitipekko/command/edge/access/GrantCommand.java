package io.zitipekko.command.edge.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.DurationOption;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Launcher;
import io.zitipekko.command.LiftingConsent;
import io.zitipekko.command.TerminalText;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grant}: creates, extends or ends a grant. */
@Command(
        name = "grant",
        description =
                "Let a person or an identity dial a service for a limited time. Its connections close at the end.",
        footer = {"", "Example: grant alice db --for 2h --reason \"incident 412\""})
public final class GrantCommand implements Runnable {
    private static final String GRANTS = "grants";

    @Parameters(
            index = "0",
            paramLabel = "WHO",
            description =
                    "A person, by name, address or short name, or an identity. If both fit: person:NAME, or name:NAME for the identity.")
    String who = "";

    @Parameters(index = "1", paramLabel = "SERVICE", description = "Name or id.")
    String service = "";

    @Option(names = "--for", paramLabel = "DURATION", description = "How long, e.g. 30m, 2h or 7d (maximum: 90d).")
    String duration = "";

    @Option(names = "--reason", paramLabel = "TEXT", description = "Why. Required with --for.")
    String reason = "";

    @Option(names = "--extend", paramLabel = "DURATION", description = "Add this time to the grant that ends last.")
    String extension = "";

    @Option(names = "--end", description = "End all grants of WHO for the service now.")
    boolean end;

    @Mixin
    JsonOutput json = new JsonOutput();

    @Mixin
    LiftingConsent consent = new LiftingConsent();

    /** @param field of a grant in the API */
    private record Holder(String field, String id) {}

    @Override
    public void run() {
        if (Stream.of(!duration.isEmpty(), !extension.isEmpty(), end)
                        .filter(given -> given)
                        .count()
                != 1) {
            throw new CommandFailure("pass one of --for, --extend and --end, e.g. --for 2h --reason \"incident 412\"");
        }
        if (duration.isEmpty() != reason.isBlank()) {
            throw new CommandFailure(
                    duration.isEmpty()
                            ? "--reason goes with --for only: a grant keeps its reason"
                            : "--for needs a reason, e.g. --reason \"incident 412\"");
        }
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        if (!end) {
            body.put(
                    "durationSeconds",
                    duration.isEmpty() ? seconds("--extend", extension) : seconds("--for", duration));
        }
        ManagementClient client = SavedLogin.load().client();
        if (client.getIfPresent(GRANTS + "?limit=1").isMissingNode()) {
            throw new CommandFailure("this controller has no grants: they need ziti-pekko 0.3.0 or later");
        }
        Holder holder = holder(client);
        String serviceId = client.resolve("services", service);
        if (end) {
            end(client, grants(client, holder, serviceId));
            return;
        }
        String path = GRANTS;
        if (duration.isEmpty()) {
            path += "/" + grants(client, holder, serviceId).path(0).path("id").asText() + "/extend";
        } else {
            body.put(holder.field(), holder.id()).put("serviceId", serviceId).put("reason", reason);
        }
        // An older controller has no preview, and its grants lift nothing.
        JsonNode preview = client.getIfPresent(GRANTS + "/preview?" + holder.field() + "="
                + URLEncoder.encode(holder.id(), StandardCharsets.UTF_8) + "&serviceId="
                + URLEncoder.encode(serviceId, StandardCharsets.UTF_8));
        consent.obtain(preview);
        print(client.create(path, body), preview);
    }

    private static long seconds(String option, String text) {
        long seconds = DurationOption.read(option, text).toSeconds();
        if (seconds < 1) {
            throw new CommandFailure(option + " '" + text + "' (expected: at least 1s)");
        }
        return seconds;
    }

    private Holder holder(ManagementClient client) {
        if (who.startsWith(ReservedAttributes.PERSON)) {
            return new Holder("personId", client.resolve("people", who.substring(ReservedAttributes.PERSON.length())));
        }
        Optional<String> identity = client.find("identities", who);
        Optional<String> person = who.matches("(?s)(id|name):.*") ? Optional.empty() : client.find("people", who);
        if (identity.isPresent() && person.isPresent()) {
            throw new CommandFailure("'" + who + "' is an identity and a person, so nothing was changed: write 'name:"
                    + who + "' for the identity, or 'person:" + who + "'");
        }
        return person.map(id -> new Holder("personId", id))
                .or(() -> identity.map(id -> new Holder("identityId", id)))
                .orElseThrow(() -> new CommandFailure(
                        who.startsWith(ReservedAttributes.GROUP)
                                ? "a grant is for one person or identity, not for '" + who + "'"
                                : "'" + who + "' is no person or identity: see '" + Launcher.typed()
                                        + " list people' and 'list identities'"));
    }

    /** One page, with at least one grant. The first ends last. */
    private JsonNode grants(ManagementClient client, Holder holder, String serviceId) {
        JsonNode found = page(client, holder.field(), holder.id(), serviceId);
        if (found.isEmpty()) {
            throw new CommandFailure(
                    "'" + who + "' has no grant for '" + service + "': see '" + Launcher.typed() + " list grants'");
        }
        return found;
    }

    private static JsonNode page(ManagementClient client, String field, String id, String serviceId) {
        return client.list(
                        GRANTS,
                        field + "=" + ManagementClient.quoted(id) + " and serviceId="
                                + ManagementClient.quoted(serviceId) + " sort by expiresAt desc limit 500")
                .path("data");
    }

    private void end(ManagementClient client, JsonNode first) {
        JsonNode one = first.path(0);
        String field = one.has("personId") ? "personId" : "identityId";
        ArrayNode ended = JsonNodeFactory.instance.arrayNode();
        for (JsonNode left = first;
                !left.isEmpty();
                left = page(
                        client,
                        field,
                        one.path(field).asText(),
                        one.path("serviceId").asText())) {
            // One may expire meanwhile.
            left.forEach(
                    grant -> client.deleteIfPresent(GRANTS, grant.path("id").asText()));
            left.forEach(ended::add);
        }
        if (json.isRequested()) {
            json.printData(ended);
            return;
        }
        say("Ended " + (ended.size() == 1 ? "the grant" : ended.size() + " grants") + " of " + holder(one) + " for '"
                + one.path("serviceName").asText() + "'.");
        printOtherAccess(one);
    }

    private void print(JsonNode grant, JsonNode preview) {
        if (json.isRequested()) {
            json.printData(grant);
            return;
        }
        say("Granted: " + holder(grant) + " may dial '"
                + grant.path("serviceName").asText() + "' until "
                + grant.path("expiresAt").asText().replaceFirst("\\.\\d+Z$", "Z") + " (grant "
                + grant.path("id").asText() + ").");
        printOtherAccess(grant);
        if (grant.has("warning") && !preview.path("liftsVerification").asBoolean()) {
            say(grant.path("warning").asText());
        }
    }

    private static void printOtherAccess(JsonNode grant) {
        if (!grant.path("alsoAllowedBy").isEmpty()) {
            say("Access does not end with it: policy " + names(grant.path("alsoAllowedBy")) + " also allows it.");
        }
    }

    private static String holder(JsonNode grant) {
        return (grant.has("personId") ? "person '" : "identity '")
                + grant.path("holderName").asText() + "'" + atProvider(grant);
    }

    /** Two providers can have people of one address. */
    static String atProvider(JsonNode answer) {
        return answer.hasNonNull("provider") ? " at " + answer.path("provider").asText() : "";
    }

    private static String names(JsonNode names) {
        return names.valueStream().map(name -> "'" + name.asText() + "'").collect(Collectors.joining(", "));
    }

    private static void say(String line) {
        Invocation.out().println(TerminalText.line(line));
    }
}
