package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.JwtOutput;
import io.zitipekko.command.RoleAttributes;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.edge.access.AuthPolicyCommands;
import io.zitipekko.command.edge.access.AuthenticatorCommands;
import io.zitipekko.command.edge.access.CaCommands;
import io.zitipekko.command.edge.access.EnrollmentCommands;
import io.zitipekko.command.edge.access.PostureCheckCreation;
import io.zitipekko.command.edge.access.RevocationCommands;
import io.zitipekko.command.edge.access.SignerCommands;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code edge create KIND …}. Each kind has its own class, with the options of OpenZiti's command line. */
@Command(name = "create", description = "Create an entity.")
@Subcommands({
    CreateIdentity.class,
    CreateCommand.EdgeRouter.class,
    CreateCommand.TransitRouter.class,
    CreateCommand.Service.class,
    CreateCommand.Config.class,
    CreateCommand.ConfigType.class,
    CreatePolicy.OfServices.class,
    CreatePolicy.OfEdgeRouters.class,
    CreatePolicy.OfServicesAtEdgeRouters.class,
    CreateCommand.Terminator.class,
    AuthPolicyCommands.Create.class,
    SignerCommands.Create.class,
    PostureCheckCreation.class,
    CaCommands.Create.class,
    AuthenticatorCommands.Create.class,
    EnrollmentCommands.Create.class,
    RevocationCommands.Create.class
})
public final class CreateCommand {
    private CreateCommand() {}

    @Command(
            name = "edge-router",
            aliases = {"er", "gateway"},
            description = "Create an edge router and its one-time enrollment token.")
    static final class EdgeRouter extends Creation {
        @Mixin
        Named named = new Named();

        @Mixin
        RoleAttributes attributes = new RoleAttributes();

        @Mixin
        JwtOutput jwt = new JwtOutput();

        @Option(
                names = {"-t", "--tunneler-enabled"},
                description = "Allow the router to run a tunneler.")
        boolean tunneler;

        @Mixin
        RouterFields fields = new RouterFields();

        @Mixin
        AppData appData = new AppData();

        @Override
        public void run() {
            prepare(jwt);
            ObjectNode body = JSON.objectNode().put("name", named.name).put("isTunnelerEnabled", tunneler);
            fields.addTo(body);
            body.set("roleAttributes", texts(attributes.orEmpty()));
            appData.addTo(body);
            String id = create("edge-routers", body);
            jwt.write(client().get("edge-routers/" + id).path("enrollmentJwt").asText(), this::say);
        }
    }

    @Command(
            name = "transit-router",
            description =
                    "Create a transit router, which accepts no SDK connections, and its one-time enrollment token.")
    static final class TransitRouter extends Creation.Tagged {
        @Mixin
        Named named = new Named();

        @Mixin
        JwtOutput jwt = new JwtOutput();

        @Mixin
        RouterFields fields = new RouterFields();

        @Override
        public void run() {
            prepare(jwt);
            ObjectNode body = JSON.objectNode().put("name", named.name);
            String id = create("transit-routers", fields.addTo(body).body());
            jwt.write(
                    client().get("transit-routers/" + id).path("enrollmentJwt").asText(), this::say);
        }
    }

    @Command(name = "service", description = "Create a service.")
    static final class Service extends Creation.Tagged {
        @Mixin
        Named named = new Named();

        @Mixin
        ServiceFields fields = new ServiceFields();

        @Override
        public void run() {
            ObjectNode body = JSON.objectNode()
                    .put("name", named.name)
                    .put("encryptionRequired", true)
                    .put("terminatorStrategy", "smartrouting");
            create("services", fields.addTo(body, client()));
        }
    }

    @Command(name = "config", description = "Create a config: JSON settings for the applications that use a service.")
    public static class Config extends Creation.Tagged {
        @Spec
        CommandSpec spec = CommandSpec.create();

        // Optional for picocli, because 'create config router' has neither.
        @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "Name of the new config. Required.")
        String name = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "TYPE",
                description = "Config type, e.g. intercept.v1. Required.")
        String type = "";

        @Parameters(index = "2", arity = "0..1", paramLabel = "JSON", description = "Config data.")
        String data = "";

        @Option(
                names = {"-f", "--json-file"},
                paramLabel = "FILE",
                description = "Read the config data from this file.")
        Path file = Path.of("");

        @Override
        public void run() {
            if (type.isEmpty()) {
                throw new CommandLine.ParameterException(spec.commandLine(), "a config needs a NAME and a TYPE");
            }
            if (data.isEmpty() == file.toString().isEmpty()) {
                throw new CommandFailure("pass the config data either as JSON after the type, or with -f FILE");
            }
            ObjectNode body = JSON.objectNode().put("name", name);
            body.set("data", data.isEmpty() ? objectIn(file) : object("the config data", data));
            body.put("configTypeId", client().resolve("config-types", type));
            create("configs", body);
        }
    }

    @Command(name = "config-type", description = "Create a config type: a JSON schema for configs.")
    static final class ConfigType extends Creation.Tagged {
        @Mixin
        Named named = new Named();

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "SCHEMA",
                description = "JSON schema (default: accept any data).")
        String schema = "";

        @Option(
                names = {"-f", "--schema-file"},
                paramLabel = "FILE",
                description = "Read the schema from this file.")
        Path file = Path.of("");

        @Override
        public void run() {
            ObjectNode body = JSON.objectNode().put("name", named.name);
            if (!file.toString().isEmpty()) {
                body.set("schema", objectIn(file));
            } else if (!schema.isEmpty()) {
                body.set("schema", object("the schema", schema));
            }
            create("config-types", body);
        }
    }

    @Command(
            name = "terminator",
            description = "Create a terminator, which connects a service to a server through a router.")
    public static class Terminator extends Creation.Tagged {
        @Parameters(index = "0", paramLabel = "SERVICE", description = "Name or id of the service.")
        String service = "";

        @Parameters(index = "1", paramLabel = "ROUTER", description = "Name or id of the router.")
        String router = "";

        @Parameters(index = "2", paramLabel = "ADDRESS", description = "Server address, e.g. tcp:localhost:80.")
        String address = "";

        @Mixin
        TerminatorFields fields = new TerminatorFields();

        @Option(
                names = {"--identity", "--instance-id"},
                description = "Instance id of the terminator, so that clients can dial it by name.")
        String identity = "";

        @Override
        public void run() {
            ManagementClient client = client();
            ObjectNode body = JSON.objectNode()
                    .put("service", client.resolve("services", service))
                    .put("router", client.resolveRouter(router))
                    .put("binding", defaultBinding())
                    .put("address", address);
            fields.addTo(body);
            if (!identity.isEmpty()) {
                body.put(instanceField(), identity);
            }
            create("terminators", body);
        }

        protected String defaultBinding() {
            return "transport";
        }

        protected String instanceField() {
            return "identity";
        }
    }
}
