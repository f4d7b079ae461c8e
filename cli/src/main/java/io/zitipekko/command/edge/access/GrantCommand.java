package io.zitipekko.command.edge.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.bodies.EntityFields;
import io.zitipekko.bodies.GrantBody;
import io.zitipekko.bodies.GrantBody.Holder;
import io.zitipekko.bodies.NewGrant;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.DurationOption;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.LiftingConsent;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.TerminalText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
        long seconds = end ? 0 : duration.isEmpty() ? seconds("--extend", extension) : seconds("--for", duration);
        ManagementClient client = SavedLogin.load().client();
        Holder holder = holder(client);
        String serviceId = client.resolve("services", service);
        if (end) {
            end(client, holder, serviceId);
            return;
        }
        String path = duration.isEmpty()
                ? GRANTS + "/"
                        + Bodies.read(grants(client, holder, serviceId).path(0), EntityFields.class)
                                .id() + "/extend"
                : GRANTS;
        Record body = duration.isEmpty()
                ? new GrantBody.Extension(seconds)
                : new GrantBody.Create(
                        Optional.empty(), holder, serviceId, reason, Optional.of(seconds), Optional.empty());
        GrantBody.Preview preview = client.get(
                GRANTS + "/preview?" + field(holder) + "=" + URLEncoder.encode(id(holder), StandardCharsets.UTF_8)
                        + "&serviceId=" + URLEncoder.encode(serviceId, StandardCharsets.UTF_8),
                GrantBody.Preview.class);
        consent.obtain(preview);
        print(client.create(path, body), preview);
    }

    private static String field(Holder holder) {
        return holder.personId().isPresent() ? "personId" : "identityId";
    }

    private static String id(Holder holder) {
        return holder.personId().or(holder::identityId).orElseThrow();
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
            return new Holder(
                    Optional.of(client.resolve("people", who.substring(ReservedAttributes.PERSON.length()))),
                    Optional.empty());
        }
        Optional<String> identity = client.find("identities", who);
        Optional<String> person = who.matches("(?s)(id|name):.*") ? Optional.empty() : client.find("people", who);
        if (identity.isPresent() && person.isPresent()) {
            throw new CommandFailure("'" + who + "' is an identity and a person, so nothing was changed: write 'name:"
                    + who + "' for the identity, or 'person:" + who + "'");
        }
        return person.or(() -> identity)
                .map(_ -> new Holder(person, identity))
                .orElseThrow(() -> new CommandFailure(
                        who.startsWith(ReservedAttributes.GROUP)
                                ? "a grant is for one person or identity, not for '" + who + "'"
                                : "'" + who + "' is no person or identity: see '" + Launcher.typed()
                                        + " list people' and 'list identities'"));
    }

    /** One page, with at least one grant. The first ends last. */
    private JsonNode grants(ManagementClient client, Holder holder, String serviceId) {
        JsonNode found = page(client, holder, serviceId);
        if (found.isEmpty()) {
            throw new CommandFailure(
                    "'" + who + "' has no grant for '" + service + "': see '" + Launcher.typed() + " list grants'");
        }
        return found;
    }

    private static JsonNode page(ManagementClient client, Holder holder, String serviceId) {
        return client.list(
                        GRANTS,
                        field(holder) + "=" + ManagementClient.quoted(id(holder)) + " and serviceId="
                                + ManagementClient.quoted(serviceId) + " sort by expiresAt desc limit 500")
                .path("data");
    }

    private void end(ManagementClient client, Holder holder, String serviceId) {
        ArrayNode ended = JsonNodeFactory.instance.arrayNode();
        for (JsonNode left = grants(client, holder, serviceId);
                !left.isEmpty();
                left = page(client, holder, serviceId)) {
            // One may expire meanwhile.
            Bodies.readAll(left, EntityFields.class).forEach(grant -> client.deleteIfPresent(GRANTS, grant.id()));
            left.forEach(ended::add);
        }
        GrantBody one = Bodies.read(ended.path(0), GrantBody.class);
        if (json.isRequested()) {
            json.printData(ended);
            return;
        }
        say("Ended " + (ended.size() == 1 ? "the grant" : ended.size() + " grants") + " of " + holder(one) + " for '"
                + one.serviceName() + "'.");
        printOtherAccess(one);
    }

    private void print(JsonNode response, GrantBody.Preview preview) {
        if (json.isRequested()) {
            json.printData(response);
            return;
        }
        NewGrant made = Bodies.read(response, NewGrant.class);
        GrantBody grant = made.grant();
        say("Granted: " + holder(grant) + " may dial '" + grant.serviceName() + "' until "
                + grant.expiresAt().truncatedTo(ChronoUnit.SECONDS) + " (grant "
                + grant.entity().id() + ").");
        printOtherAccess(grant);
        made.notes().orElse(List.of()).forEach(GrantCommand::say);
        if (!preview.liftsVerification()) {
            made.effects().warning().ifPresent(GrantCommand::say);
        }
    }

    private static void printOtherAccess(GrantBody grant) {
        if (!grant.alsoAllowedBy().isEmpty()) {
            say("Access does not end with it: policy '" + String.join("', '", grant.alsoAllowedBy())
                    + "' also allows it.");
        }
    }

    private static String holder(GrantBody grant) {
        return (grant.holder().personId().isPresent() ? "person '" : "identity '") + grant.holderName() + "'"
                + atProvider(grant.provider());
    }

    /** Two providers can have people of one address. */
    static String atProvider(@Nullable String provider) {
        return provider == null ? "" : " at " + provider;
    }

    private static void say(String line) {
        Invocation.out().println(TerminalText.line(line));
    }
}
