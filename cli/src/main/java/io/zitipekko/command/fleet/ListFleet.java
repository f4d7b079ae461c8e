package io.zitipekko.command.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.ActorClusterMember;
import io.zitipekko.bodies.FleetBody;
import io.zitipekko.bodies.FleetMemberBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.bodies.json.DateText;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Table;
import io.zitipekko.command.TableOutput;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fabric fleet list}. */
@Command(
        name = "list",
        description = "List all fleets and the members of the actor cluster, or the routers of one fleet.")
final class ListFleet implements Runnable {
    @Parameters(arity = "0..1", paramLabel = "FLEET", description = "Name or id of a fleet (default: list all fleets).")
    String fleet = "";

    @Option(names = "--actor-cluster", description = "List only the members of the actor cluster, also as JSON or CSV.")
    boolean actorCluster;

    @Mixin
    JsonOutput json = new JsonOutput();

    @Mixin
    TableOutput output = new TableOutput();

    @Override
    public void run() {
        if (actorCluster && !fleet.isEmpty()) {
            throw new CommandFailure(
                    "--actor-cluster lists the members of all fleets: leave out it or '" + fleet + "'");
        }
        SavedLogin login = SavedLogin.load();
        ManagementClient client = login.client();
        if (actorCluster) {
            listActorCluster(client, login.url());
            return;
        }
        JsonNode answer = client.fabric(
                "GET", fleet.isEmpty() ? "fleets?limit=500" : NamedFleet.path(client, fleet) + "/members", null);
        if (json.isRequested()) {
            json.printData(answer);
        } else if (fleet.isEmpty()) {
            printFleets(answer);
            if (!output.isCsv()) {
                appendActorCluster(client);
            }
        } else {
            printMembers(answer);
        }
    }

    private void listActorCluster(ManagementClient client, String url) {
        JsonNode members = client.fabric("GET", "actor-cluster", null);
        if (json.isRequested()) {
            json.printData(members);
        } else {
            printActorCluster(members);
        }
        if (members.isEmpty()) {
            Invocation.err().println("the controller at " + url + " is in no actor cluster: see 'server --fleet-port'");
        }
    }

    private void appendActorCluster(ManagementClient client) {
        JsonNode members = client.fabric("GET", "actor-cluster", null);
        if (!members.isEmpty()) {
            Invocation.out().println();
            printActorCluster(members);
        }
    }

    private void printActorCluster(JsonNode members) {
        Table table = new Table("ACTOR CLUSTER MEMBER", "TYPE", "ADDRESS", "STATE");
        for (ActorClusterMember member : Bodies.readAll(members, ActorClusterMember.class)) {
            table.add(member.name(), member.type(), member.address(), member.isReachable() ? "up" : "unreachable");
        }
        output.print(table);
    }

    private void printFleets(JsonNode fleets) {
        Table table = new Table("NAME", "ROUTERS", "ONLINE", "LIMIT", "TOKEN UNTIL", "ROLE ATTRIBUTES");
        for (FleetBody fleet : Bodies.readAll(fleets, FleetBody.class)) {
            table.add(
                    fleet.name(),
                    Integer.toString(fleet.routerCount()),
                    Long.toString(fleet.onlineCount()),
                    Integer.toString(fleet.limit()),
                    fleet.isRevoked()
                            ? "revoked"
                            : fleet.enrollmentJwt() != null ? DateText.of(fleet.expiresAt()) : "expired",
                    String.join(",", Objects.requireNonNullElse(fleet.roleAttributes(), List.of())));
        }
        output.print(table);
    }

    private void printMembers(JsonNode members) {
        Table table =
                new Table("NAME", "ID", "STATE", "VERSION", "CONTROLLERS", "LINKS", "TERMINATORS", "ACTOR CLUSTER");
        for (FleetMemberBody member : Bodies.readAll(members, FleetMemberBody.class)) {
            String version = member.version();
            table.add(
                    member.name(),
                    member.id(),
                    member.state(),
                    version.isEmpty() ? "-" : version,
                    member.connectedControllers() + " of " + member.controllerCount(),
                    Integer.toString(member.links()),
                    Integer.toString(member.terminators()),
                    member.inActorCluster() ? "member" : "-");
        }
        output.print(table);
    }
}
