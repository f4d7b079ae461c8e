package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Table;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.terminal.Invocation;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code edge version}. */
@Command(name = "version", description = "Print the version of the controller.")
final class ControllerVersion implements Runnable {
    @Mixin
    JsonOutput json = new JsonOutput();

    @Override
    public void run() {
        JsonNode answer = SavedLogin.load().client().call("GET", "version", null);
        if (json.isRequested()) {
            Invocation.out().println(JsonOutput.text(answer));
            return;
        }
        Table table = new Table("VERSION", "REVISION", "BUILT", "RUNTIME");
        table.add(Stream.of("version", "revision", "buildDate", "runtimeVersion")
                .map(field -> answer.path("data").path(field).asText(""))
                .toArray(String[]::new));
        table.print(Invocation.out());
    }
}
