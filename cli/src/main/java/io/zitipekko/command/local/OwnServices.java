package io.zitipekko.command.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.NetworkText;
import io.zitipekko.command.Table;
import io.zitipekko.command.TerminalText;
import io.zitipekko.command.application.Applications;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.run.Foreground;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.transport.ssh.SshNames;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** {@code list services} for a user who is no administrator: what the identities of {@code up} may dial, host or ask for. */
public final class OwnServices {
    private static final String MAY_ASK = "mayAskFor";
    private static final String NETWORK = "network";
    private static final String REACHED_AT = "reachedAt";

    private OwnServices() {}

    /** Asks the tunneler. If none runs, logs in itself. */
    public static JsonNode list() {
        Optional<JsonNode> rows = LocalTunneler.rowsOfAll(LocalTunneler.Request.SERVICES);
        if (rows.isPresent() && UpIdentity.areSeveral()) {
            TunnelerStatus.ask().stream()
                    .flatMap(status -> status.engine().identities().stream())
                    .filter(identity -> !identity.problem().isEmpty())
                    .forEach(identity -> Invocation.err()
                            .println(TerminalText.line("warning: the services of " + identity.key()
                                    + identity.inNetwork() + " are missing: " + NetworkText.of(identity.problem()))));
        }
        if (rows.isEmpty() && UpIdentity.areSeveral()) {
            throw new CommandFailure(UpIdentity.notRunning());
        }
        return rows.orElseGet(
                () -> Applications.once(UpIdentity.file(), new CredentialOptions(), ziti -> of(List.of(ziti))));
    }

    /** Adds the network to a row, and replaces the name and the addresses by those that lead to the service on this machine. */
    public static ObjectNode asReached(ObjectNode row, DialTable table, String identity) {
        String network = table.owners().networkOf(identity);
        String name = row.path("name").asText();
        ObjectNode shown = row.deepCopy().put(NETWORK, network);
        if (table.ownerOf(name).filter(owner -> !owner.equals(network)).isPresent()) {
            shown.put("name", name + "@" + network);
        }
        table.named(name + "@" + network)
                .filter(service -> !service.share().lostAddresses().isEmpty())
                .ifPresent(service -> service.intercept().stream()
                        .flatMap(intercept -> intercept.addresses().stream())
                        .forEach(shown.putArray(REACHED_AT)::add));
        return shown;
    }

    /** Blocks. */
    public static JsonNode of(Collection<ZitiContext> identities) {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        identities.stream()
                .flatMap(
                        ziti -> Foreground.await(ziti.services(List.of("intercept.v1", SshNames.CONFIG_TYPE))).stream())
                .sorted(Comparator.comparing(ServiceDetail::name))
                .forEach(service -> {
                    ObjectNode row = rows.addObject().put("id", service.id()).put("name", service.name());
                    ArrayNode permissions = row.putArray("permissions");
                    if (service.mayDial()) {
                        permissions.add("Dial");
                    }
                    if (service.mayBind()) {
                        permissions.add("Bind");
                    }
                    row.putObject("config").setAll(service.config());
                });
        Set<String> known = new HashSet<>(rows.findValuesAsText("id"));
        identities.stream()
                .flatMap(OwnServices::requestable)
                .filter(service -> known.add(service.path("id").asText()))
                .sorted(Comparator.comparing(service -> service.path("name").asText()))
                .forEach(rows::add);
        return rows;
    }

    /** The services that this identity may ask for. Blocks. */
    public static Stream<JsonNode> requestable(ZitiContext ziti) {
        return Foreground.await(ziti.get("diagnosis/requestable")
                        .exceptionallyCompose(failure ->
                                // OpenZiti's controllers lack the operation.
                                ZitiException.unwrapped(failure) instanceof ApiException refused
                                                && refused.status() == 404
                                        ? CompletableFuture.completedStage(MissingNode.getInstance())
                                        : CompletableFuture.failedStage(failure)))
                .valueStream();
    }

    /** Scripts expect only usable services in {@code data}. */
    public static JsonNode json(JsonNode services) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        ArrayNode usable = json.putArray("data");
        ArrayNode requestable = json.putArray("requestable");
        services.forEach(service -> (service.has(MAY_ASK) ? requestable : usable).add(service));
        return json;
    }

    public static Table table(JsonNode services) {
        boolean several = services.valueStream().anyMatch(service -> service.has(NETWORK));
        Table table = new Table(Stream.of("NAME", "ADDRESSES", "PORTS", "PERMISSIONS", "NETWORK")
                .limit(several ? 5 : 4)
                .toArray(String[]::new));
        for (JsonNode service : services) {
            JsonNode intercept = service.path("config").path("intercept.v1");
            JsonNode ssh = service.path("config").path(SshNames.CONFIG_TYPE);
            table.add(Stream.of(
                            service.path("name").asText(),
                            service.has(REACHED_AT)
                                    ? joined(service.path(REACHED_AT), JsonNode::asText)
                                    : ssh.isObject()
                                            ? logins(service, ssh).collect(Collectors.joining(", "))
                                            : joined(intercept.path("addresses"), JsonNode::asText),
                            joined(intercept.path("portRanges"), OwnServices::ports),
                            service.has(MAY_ASK)
                                    ? "on request, for up to "
                                            + service.path(MAY_ASK).asText()
                                    : joined(service.path("permissions"), JsonNode::asText),
                            service.path(NETWORK).asText())
                    .limit(several ? 5 : 4)
                    .toArray(String[]::new));
        }
        return table;
    }

    /** @param ssh the data of the service's {@value SshNames#CONFIG_TYPE} config */
    public static Stream<String> logins(JsonNode service, JsonNode ssh) {
        return SshNames.commands(
                service.path("name").asText(),
                ssh.path("user").asText(),
                ssh.path("names").valueStream().map(JsonNode::asText),
                ssh.path("perMachine").asBoolean());
    }

    /** One element of {@code portRanges}. */
    public static String ports(JsonNode range) {
        String low = range.path("low").asText();
        String high = range.path("high").asText();
        return low.equals(high) ? low : low + "-" + high;
    }

    private static String joined(JsonNode list, Function<JsonNode, String> text) {
        return StreamSupport.stream(list.spliterator(), false).map(text).collect(Collectors.joining(", "));
    }
}
