package io.zitipekko.command.request;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bodies.DecisionBody;
import io.zitipekko.bodies.GrantBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.LiftingConsent;
import io.zitipekko.command.local.NetworkOption;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Launcher;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code approve} and {@code deny}. */
public abstract class DecideCommand implements Runnable {
    @Parameters(paramLabel = "REQUEST", description = "Id of the request, as 'requests' shows it.")
    String id = "";

    @Option(names = "--comment", paramLabel = "TEXT", description = "A note for the requester.")
    String comment = "";

    @Option(
            names = {"-i", "--identity"},
            paramLabel = "FILE",
            description = "Decide as this identity (default: the saved login, or else the identity of 'up').")
    @Nullable
    Path file;

    @Mixin
    NetworkOption network = new NetworkOption();

    @Mixin
    JsonOutput json = new JsonOutput();

    @Command(name = "approve", description = "Approve someone else's access request. This starts its grant.")
    public static final class Approve extends DecideCommand {
        @Mixin
        LiftingConsent consent = new LiftingConsent();

        @Override
        public void run() {
            decide("approve", api -> {
                JsonNode request = api.get()
                        .apply(RequestApi.byFilter("id=\"" + id + "\" and status=\"pending\""))
                        .path(0);
                consent.obtain(Bodies.read(request, GrantBody.Preview.class));
            });
        }
    }

    @Command(name = "deny", description = "Deny an access request, or withdraw your own.")
    public static final class Deny extends DecideCommand {
        @Override
        public void run() {
            decide("deny", _ -> {});
        }
    }

    final void decide(String operation, Consumer<RequestApi> beforehand) {
        if (!id.matches("[A-Za-z0-9-]{1,64}")) {
            throw new CommandFailure("'" + id + "' is no request's id: see '" + Launcher.typed() + " requests'");
        }
        ObjectNode body = Bodies.json(new DecisionBody(Optional.of(comment)));
        JsonNode answer = RequestApi.asAnyone(file, network, api -> {
            beforehand.accept(api);
            return api.post().apply(RequestApi.COLLECTION + "/" + id + "/" + operation, body);
        });
        if (json.isRequested()) {
            json.printData(answer);
            return;
        }
        ShownRequest request = new ShownRequest(answer);
        request.print(
                switch (request.status()) {
                    case "approved" -> "Approved";
                    case "withdrawn" -> "Withdrew";
                    default -> "Denied";
                });
    }
}
