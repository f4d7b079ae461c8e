package io.zitipekko.command.fabric;

import io.zitipekko.command.Subcommands;
import io.zitipekko.command.SwitchOption;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementChannel;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.management.ManagementContentType;
import io.zitipekko.transport.management.proto.ChannelMessage;
import io.zitipekko.transport.management.proto.StreamTracesRequest;
import io.zitipekko.transport.management.proto.TogglePipeTracesRequest;
import io.zitipekko.transport.management.proto.TraceFilterType;
import io.zitipekko.transport.management.proto.TraceToggleVerbosity;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code fabric stream traces} and {@code fabric stream traces toggle pipe}. */
@Command(
        name = "traces",
        description = "Print the messages of traced channels as they pass. Turn tracing on with 'toggle pipe on'.")
@Subcommands(StreamTraces.Toggle.class)
final class StreamTraces implements Runnable {
    @Parameters(
            paramLabel = "TYPE",
            description = "Only messages of these types, e.g. RouteType or 1005; after 'except', all but these.")
    List<String> types = List.of();

    @Override
    public void run() {
        byte[] request = request().toByteArray();
        StreamCommand.follow(channel -> {
            channel.send(ManagementContentType.STREAM_TRACES_REQUEST, request);
            while (!Invocation.out().checkError()) {
                Message message = channel.next();
                if (message.contentType() == ManagementContentType.STREAM_TRACES_EVENT) {
                    Invocation.out().println(line(ManagementChannel.read(ChannelMessage.parser(), message)));
                }
            }
        });
    }

    StreamTracesRequest request() {
        boolean except = !types.isEmpty() && types.getFirst().equals("except");
        return StreamTracesRequest.newBuilder()
                .setEnabledFilter(!types.isEmpty())
                .setFilterType(except ? TraceFilterType.EXCLUDE : TraceFilterType.INCLUDE)
                .addAllContentTypes(types.stream()
                        .skip(except ? 1 : 0)
                        .map(StreamTraces::number)
                        .toList())
                .build();
    }

    private static int number(String type) {
        if (type.matches("\\d{1,9}")) {
            return Integer.parseInt(type);
        }
        for (java.lang.reflect.Field known : ControlContentType.class.getFields()) {
            if (plain(known.getName()).equals(plain(type))) {
                try {
                    return known.getInt(null);
                } catch (IllegalAccessException e) {
                    throw new LinkageError("the content types are public", e);
                }
            }
        }
        throw new CommandFailure("unknown message type '" + type + "': use its number, which each trace line shows");
    }

    /** OpenZiti's {@code QuiesceRouterRequestType} is our {@code QUIESCE_ROUTER}. */
    private static String plain(String type) {
        return type.toLowerCase(Locale.ROOT).replace("_", "").replaceFirst("(request)?(type)?$", "");
    }

    static String line(ChannelMessage traced) {
        return TerminalText.line(Instant.EPOCH.plusNanos(traced.getTimestamp()).truncatedTo(ChronoUnit.MILLIS) + " "
                + traced.getIdentity() + (traced.getIsRx() ? " <- " : " -> ") + traced.getChannel() + " #"
                + traced.getSequence() + (traced.getReplyFor() == -1 ? "" : " reply to #" + traced.getReplyFor())
                + " type " + traced.getContentType() + ", " + traced.getLength() + " bytes "
                + traced.getDecode().toStringUtf8());
    }

    @Command(name = "toggle", description = "Turn tracing on or off.")
    @Subcommands(Pipe.class)
    static final class Toggle {}

    @Command(name = "pipe", description = "Turn tracing of channels on or off.")
    static final class Pipe implements Runnable {
        @Parameters(index = "0", paramLabel = "on|off", description = "Whether to trace.")
        String state = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "NODES",
                description = "Regular expression for node ids (default: all).")
        String nodes = ".*";

        @Parameters(
                index = "2",
                arity = "0..1",
                paramLabel = "CHANNELS",
                description = "Regular expression for channels (default: all).")
        String channels = ".*";

        @Override
        public void run() {
            TogglePipeTracesRequest request = TogglePipeTracesRequest.newBuilder()
                    .setEnable(SwitchOption.read("pipe", state))
                    .setVerbosity(TraceToggleVerbosity.REPORT_ALL)
                    .setAppRegex(nodes)
                    .setPipeRegex(channels)
                    .build();
            try (ManagementChannel channel =
                    SavedLogin.load().client().requireWritable().channel()) {
                Message answer =
                        channel.request(ManagementContentType.TOGGLE_PIPE_TRACES_REQUEST, request.toByteArray());
                if (!Results.isSuccess(answer)) {
                    throw new CommandFailure("the controller refused: " + answer.bodyText());
                }
                Invocation.out()
                        .println(TerminalText.lines(
                                (answer.bodyText().strip() + "\ntracing is " + (request.getEnable() ? "on" : "off"))
                                        .strip()));
            }
        }
    }
}
