package io.zitipekko.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import picocli.CommandLine.Option;

/** The option {@code -j} of commands that call the controller's API. */
public final class JsonOutput {
    @Option(
            names = {"-j", "--output-json"},
            description = "Print the controller's response as JSON.")
    boolean requested;

    public boolean isRequested() {
        return requested;
    }

    /** Prints the payload of a response in the API's envelope, as OpenZiti's CLI does. */
    public void printData(JsonNode data) {
        Invocation.out().println(text(JsonNodeFactory.instance.objectNode().set("data", data)));
    }

    /** The same value, with escapes also for the characters that JSON allows but a terminal would act on. */
    public static String text(JsonNode value) {
        return TerminalText.lines(JsonText.pretty(value).replace("\r\n", "\n"));
    }
}
