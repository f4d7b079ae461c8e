package io.zitipekko.command.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.Table;
import io.zitipekko.command.application.Applications;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.ssh.SshNames;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import io.zitipekko.tunneler.protocol.ServiceRow;
import io.zitipekko.tunneler.service.ServiceRows;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** {@code list services} for a user who is no administrator: what the identities of {@code up} may dial, host or ask for. */
public final class OwnServices {

    private OwnServices() {}

    /** Asks the tunneler. If none runs, logs in itself. */
    public static List<ServiceRow> list() {
        List<Response.Services> ofTunnelers = LocalTunneler.askAll(new Request.Services());
        if (!ofTunnelers.isEmpty() && UpIdentity.areSeveral()) {
            LocalTunneler.status().stream()
                    .flatMap(status -> status.engine().identities().stream())
                    .filter(identity -> !identity.problem().isEmpty())
                    .forEach(identity -> Invocation.err()
                            .println(TerminalText.line("warning: the services of " + identity.key()
                                    + identity.inNetwork() + " are missing: " + NetworkText.of(identity.problem()))));
        }
        if (!ofTunnelers.isEmpty()) {
            return ofTunnelers.stream().flatMap(each -> each.rows().stream()).toList();
        }
        if (UpIdentity.areSeveral()) {
            throw new CommandFailure(UpIdentity.notRunning());
        }
        return Applications.once(UpIdentity.file(), new CredentialOptions(), ziti -> ServiceRows.of(List.of(ziti)));
    }

    /** Scripts expect only usable services in {@code data}. */
    public static JsonNode json(List<ServiceRow> services) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        ArrayNode usable = json.putArray("data");
        ArrayNode requestable = json.putArray("requestable");
        services.forEach(service -> (service.mayAskFor().isPresent() ? requestable : usable).add(Bodies.json(service)));
        return json;
    }

    public static Table table(List<ServiceRow> services) {
        int columns = services.stream().anyMatch(service -> service.network().isPresent()) ? 5 : 4;
        Table table = new Table(Stream.of("NAME", "ADDRESSES", "PORTS", "PERMISSIONS", "NETWORK")
                .limit(columns)
                .toArray(String[]::new));
        for (ServiceRow service : services) {
            JsonNode config = service.config().orElseGet(MissingNode::getInstance);
            table.add(Stream.of(
                            service.name(),
                            String.join(", ", service.reachedAt().orElseGet(() -> addresses(service.name(), config))),
                            joined(config.path("intercept.v1").path("portRanges"), OwnServices::ports),
                            service.mayAskFor()
                                    .map("on request, for up to "::concat)
                                    .orElse(String.join(
                                            ", ", service.permissions().orElse(List.of()))),
                            service.network().orElse(""))
                    .limit(columns)
                    .toArray(String[]::new));
        }
        return table;
    }

    private static List<String> addresses(String service, JsonNode config) {
        JsonNode ssh = config.path(SshNames.CONFIG_TYPE);
        return ssh.isObject()
                ? logins(service, ssh).toList()
                : config.path("intercept.v1")
                        .path("addresses")
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList();
    }

    /** @param ssh the data of the service's {@value SshNames#CONFIG_TYPE} config */
    public static Stream<String> logins(String service, JsonNode ssh) {
        return SshNames.commands(
                service,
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
