package io.zitipekko.command.edge.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Table;
import io.zitipekko.command.TerminalText;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code revoke}: disables an identity, and prints what the routers and controllers have confirmed. */
@Command(
        name = "revoke",
        description = {
            "Disable an identity, and wait until every router has closed its connections.",
            "Run it again for a new receipt. Undo it with 'edge update identity IDENTITY --disabled=false'."
        },
        footer = {"", "Exits with 1 if a router or controller has not confirmed. The identity stays disabled."})
public final class RevokeCommand implements Callable<Integer> {
    @Parameters(paramLabel = "IDENTITY", description = "Name or id of the identity.")
    String identity = "";

    @Mixin
    JsonOutput json = new JsonOutput();

    @Override
    public Integer call() {
        ManagementClient client = SavedLogin.load().client();
        String id = URLEncoder.encode(client.resolve("identities", identity), StandardCharsets.UTF_8);
        JsonNode receipt = client.create(
                "identities/" + id.replace("+", "%20") + "/revoke", JsonNodeFactory.instance.objectNode());
        if (json.isRequested()) {
            json.printData(receipt);
        } else {
            print(receipt);
        }
        return receipt.path("complete").asBoolean() ? 0 : 1;
    }

    private static void print(JsonNode receipt) {
        say("Identity '" + receipt.path("identity").asText() + "' is disabled.");
        printConnections(receipt.path("connections"));
        printNodes("Router", receipt.path("routers"));
        printNodes("Controller", receipt.path("controllers"));
        if (!receipt.path("complete").asBoolean()) {
            say("Unconfirmed nodes may still serve this identity until they catch up. Repair or stop them, then run"
                    + " this command again.");
        }
    }

    private static void printConnections(JsonNode connections) {
        if (connections.isEmpty()) {
            say("It had no open connections.");
            return;
        }
        Table table = new Table("SERVICE", "ROLE", "PEER", "ROUTER", "STATE");
        connections.forEach(each -> table.add(
                each.path("service").asText(),
                each.path("hosted").asBoolean() ? "host" : "client",
                each.path("peer").asText(),
                each.path("router").asText(),
                each.path("closed").asBoolean() ? "closed" : "MAY BE OPEN"));
        System.out.println();
        table.print(System.out);
        System.out.println();
    }

    private static void printNodes(String kind, JsonNode nodes) {
        List<String> others = new ArrayList<>();
        for (JsonNode node : nodes) {
            String name = node.path("name").asText();
            switch (node.path("state").asText()) {
                case "confirmed" -> {}
                case "inspected" ->
                    others.add(name + ": cannot confirm (OpenZiti or an older release), but inspection shows that it"
                            + " has the change and that the identity is not connected");
                case "disabled" -> others.add(name + ": disabled, and has stopped or was dismissed");
                default ->
                    others.add(name + ": UNCONFIRMED, " + node.path("reason").asText());
            }
        }
        say(kind + "s: " + (nodes.size() - others.size()) + " of " + nodes.size() + " confirmed");
        others.forEach(line -> say("  " + line));
    }

    private static void say(String line) {
        System.out.println(TerminalText.line(line));
    }
}
