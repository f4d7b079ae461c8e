package io.zitipekko.command.request;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bodies.AccessRequestBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.DurationOption;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.local.NetworkOption;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.tunneler.protocol.NetworkRow;
import io.zitipekko.tunneler.service.NetworksFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code request}: asks the approvers of a service for a grant. */
@Command(
        name = "request",
        description = "Ask for access to a service, for a limited time. The time starts with the approval."
                + " With a command, it waits for the approval, runs the command, and gives the access back.",
        footer = {
            "%nExamples:%n  ziti-pekko request db --for 2h --reason \"incident 412\"%n  ziti-pekko request db --reason \"incident 412\" -- psql -h db.ziti",
            "",
            "With a command, it exits with that command's code, or with 125 if the request is not approved."
        })
public final class RequestCommand implements Callable<Integer> {
    @Parameters(
            index = "0",
            paramLabel = "SERVICE",
            description = "Name or id of the service. NAME@NETWORK chooses one of several networks.")
    String service = "";

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            description = "After --: the command that needs the access, with its arguments.")
    List<String> command = List.of();

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "How long, e.g. 30m, 2h or 7d (default: 1h, or less if you may not ask for that).")
    @Nullable
    String duration;

    @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "Why you need it.")
    String reason = "";

    @Option(
            names = {"-i", "--identity"},
            paramLabel = "FILE",
            description = "Ask as this identity (default: that of 'up').")
    @Nullable
    Path file;

    @Option(
            names = "--as-is",
            description =
                    "Run the command unchanged. Without interception, it otherwise gets a local port or the proxy.")
    boolean asIs;

    @Mixin
    NetworkOption network = new NetworkOption();

    @Mixin
    JsonOutput json = new JsonOutput();

    @Spec
    @Nullable
    CommandSpec spec;

    @Override
    public Integer call() {
        Optional<Long> seconds = Optional.ofNullable(duration)
                .map(text -> DurationOption.read("--for", text).toSeconds());
        if (!command.isEmpty()) {
            try {
                return runCommand(seconds);
            } catch (CommandFailure | ZitiException e) {
                Invocation.err().println("ziti-pekko: " + TerminalText.line(NetworkText.explain(e)));
                return CommandAccess.NOT_APPROVED;
            }
        }
        Optional<NetworkRow> chosen = network.choose(file, service);
        JsonNode answer = ask(chosen, api -> api.post().apply(RequestApi.COLLECTION, body(chosen, seconds)));
        if (json.isRequested()) {
            json.printData(answer);
            return 0;
        }
        ShownRequest request = new ShownRequest(answer);
        request.print("Made");
        Invocation.out()
                .println("An approver"
                        + chosen.map(row -> " in network " + row.name()).orElse("") + " can now run: "
                        + ProgramName.typed() + " approve " + Launcher.quoted(request.id()));
        Invocation.out()
                .println("'" + Launcher.typed() + " requests"
                        + chosen.map(row -> " --network " + row.name()).orElse("") + "' shows the decision.");
        return 0;
    }

    /** A controller does not know what this machine calls its network. */
    private <T> T ask(Optional<NetworkRow> chosen, Function<RequestApi, T> task) {
        try {
            return RequestApi.asIdentity(file, chosen, task);
        } catch (CommandFailure | ZitiException e) {
            throw chosen.<RuntimeException>map(
                            row -> new CommandFailure("network " + row.name() + ": " + NetworkText.explain(e), e))
                    .orElse(e);
        }
    }

    private ObjectNode body(Optional<NetworkRow> chosen, Optional<Long> seconds) {
        String suffix =
                chosen.map(row -> "@" + row.name()).filter(service::endsWith).orElse("");
        return Bodies.json(new AccessRequestBody.Create(
                service.substring(0, service.length() - suffix.length()), seconds, reason));
    }

    private int runCommand(Optional<Long> seconds) {
        // A reason without quotes would otherwise lose its second word to the command.
        if (!Objects.requireNonNull(spec)
                .commandLine()
                .getParseResult()
                .originalArgs()
                .contains("--")) {
            throw new CommandFailure(
                    "'" + command.getFirst() + "' is no option: put a reason in quotes, and -- before a command");
        }
        if (json.isRequested()) {
            throw new CommandFailure(
                    "-j does not work with a command, whose own output it would mix with: leave it out");
        }
        DeviceReach reach = DeviceReach.find(file, asIs);
        reach.notice(new CommandWords(command)).ifPresent(CommandAccess::say);
        Optional<NetworkRow> chosen = network.choose(file, service);
        // With -i, the tunneler must still be asked for the service of that identity's network.
        Optional<String> name = file == null ? chosen.map(NetworkRow::name) : NetworksFile.toName(file);
        return ask(chosen, api -> new CommandAccess(api, reach, name).run(body(chosen, seconds), command));
    }
}
