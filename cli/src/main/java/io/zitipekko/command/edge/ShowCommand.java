package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.Invocation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code edge show config|config-type}. */
@Command(name = "show", description = "Print the data of a config, or the schema of a config type.")
@Subcommands({ShowCommand.Config.class, ShowCommand.ConfigType.class})
final class ShowCommand {
    private ShowCommand() {}

    abstract static class Show implements Runnable {
        @Parameters(paramLabel = "NAME", description = "Name or id.")
        String name = "";

        @Mixin
        JsonOutput json = new JsonOutput();

        void show(String collection, String field) {
            ManagementClient client = SavedLogin.load().client();
            JsonNode answer = client.call("GET", collection + "/" + client.resolve(collection, name), null);
            JsonNode value = answer.path("data").path(field);
            Invocation.out()
                    .println(
                            json.isRequested()
                                    ? JsonOutput.text(answer)
                                    : value.isMissingNode() ? "null" : JsonOutput.text(value));
        }
    }

    @Command(name = "config", description = "Print the data of a config as JSON.")
    static final class Config extends Show {
        @Override
        public void run() {
            show("configs", "data");
        }
    }

    @Command(name = "config-type", description = "Print the JSON schema of a config type.")
    static final class ConfigType extends Show {
        @Override
        public void run() {
            show("config-types", "schema");
        }
    }
}
