package io.zitipekko.command.systemd;

import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * Lets the server's {@link ServiceUser} run a command of root that works in the server's home. Root opens only its own
 * files, and exchanges their bytes with that user by pipes. Blocks.
 */
public record Handover(Path home) {
    /** The command that installs and removes the unit is root's own. */
    public static final String SERVICE_OPTION = "--service";

    /** Returns the exit code, or nothing if this process is to run the command. */
    public static OptionalInt runIfNeeded(ParseResult parsed) {
        CommandLine command = parsed.asCommandLineList().getLast();
        try {
            Path home = ServerUnit.homeForRoot().orElse(null);
            // A home that is gone can be restored by root.
            if (home == null
                    || !Files.exists(home, LinkOption.NOFOLLOW_LINKS)
                    || (command.getCommandName().equals("server")
                            && command.getParseResult().hasMatchedOption(SERVICE_OPTION))
                    || isRoots(home)
                    || !HandoverPlan.touches(parsed, home)) {
                return OptionalInt.empty();
            }
            return OptionalInt.of(new Handover(home).run(parsed));
        } catch (IOException | CommandFailure e) {
            throw new CommandLine.ExecutionException(command, Explanation.of(e), e);
        }
    }

    /** After a restore. A link may be the service's, wherever it leads. */
    private static boolean isRoots(Path home) throws IOException {
        return home.toRealPath().equals(home) && Files.getOwner(home).getName().equals("root");
    }

    private int run(ParseResult parsed) throws IOException {
        HandoverPlan plan = HandoverPlan.of(parsed, home, copies());
        if (!plan.inputs().isEmpty() || !plan.outputs().isEmpty()) {
            Unit.print(captured(parsed, UnaryOperator.identity()));
            return 0;
        }
        return SystemProgram.exitCode(SystemProgram.start(SystemProgram.builder(program(plan.arguments()))
                .redirectErrorStream(false)
                .inheritIO()));
    }

    private static Path copies() {
        return Path.of("/var/tmp", "ziti-pekko-" + UUID.randomUUID());
    }

    /** Runs the command with changed arguments. Its output names root's files, and the program as root has typed it. */
    public SystemProgram.Result captured(ParseResult parsed, UnaryOperator<List<String>> change) throws IOException {
        Path copies = copies();
        HandoverPlan plan = HandoverPlan.of(parsed, home, copies);
        for (Path output : plan.outputs().values()) {
            if (Files.exists(output, LinkOption.NOFOLLOW_LINKS)) {
                throw new CommandFailure(output + " already exists: choose another name");
            }
            PkiFolder.requireWritable(output);
        }
        asUser("mkdir", "-m", "700", copies.toString());
        try {
            for (Map<Path, Path> files : List.of(plan.inputs(), plan.outputs())) {
                for (Path copy : files.keySet()) {
                    asUser("mkdir", copy.resolveSibling("").toString());
                }
            }
            for (Map.Entry<Path, Path> input : plan.inputs().entrySet()) {
                copyIn(input.getValue(), input.getKey());
            }
            SystemProgram.Result result = captured(change.apply(plan.arguments()));
            String text = result.output();
            for (Map.Entry<Path, Path> output : plan.outputs().entrySet()) {
                if (result.ok()) {
                    copyOut(output.getKey(), output.getValue());
                }
                text = text.replace(
                        output.getKey().toString(), output.getValue().toString());
            }
            for (Map.Entry<Path, Path> input : plan.inputs().entrySet()) {
                text = text.replace(input.getKey().toString(), input.getValue().toString());
            }
            return new SystemProgram.Result(result.ok(), text);
        } finally {
            asUser("rm", "-rf", copies.toString());
        }
    }

    /** For arguments without files of root. */
    public SystemProgram.Result captured(List<String> arguments) throws IOException {
        SystemProgram.Result result = SystemProgram.run("", program(arguments));
        String script = Unit.script();
        return new SystemProgram.Result(
                result.ok(),
                result.output()
                        .replace((script.contains(" ") ? "'" + script + "'" : script) + " ", Launcher.typed() + " "));
    }

    /** The text of a file in the home. */
    public static String read(Path file) throws IOException {
        return asUser("timeout", "10", "cat", file.toString());
    }

    private List<String> program(List<String> arguments) {
        List<String> words = new ArrayList<>(List.of("HOME=" + home, Unit.script()));
        words.addAll(arguments);
        return ServerUnit.USER.command(words);
    }

    private static String asUser(String... command) throws IOException {
        SystemProgram.Result result = SystemProgram.run("", ServerUnit.USER.command(List.of(command)));
        if (!result.ok()) {
            throw new IOException("as the user " + ServerUnit.USER.name() + ": " + result.output());
        }
        return result.output();
    }

    private static Process start(String... command) throws IOException {
        return SystemProgram.builder(ServerUnit.USER.command(List.of(command)))
                .redirectErrorStream(false)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static void copyIn(Path own, Path copy) throws IOException {
        Process writer = start("dd", "of=" + copy);
        try (OutputStream out = writer.getOutputStream()) {
            Files.copy(own, out);
        }
        if (SystemProgram.exitCode(writer) != 0) {
            throw new IOException("cannot copy " + own + " to " + copy + ": is that disk full?");
        }
    }

    /** The file appears only when it is complete. */
    private static void copyOut(Path copy, Path own) throws IOException {
        Path part = Files.createTempFile(own.resolveSibling(""), ".part", "");
        try {
            Process reader = start("cat", copy.toString());
            try (InputStream in = reader.getInputStream();
                    FileChannel out = FileChannel.open(part, StandardOpenOption.WRITE)) {
                in.transferTo(Channels.newOutputStream(out));
                out.force(true);
            }
            if (SystemProgram.exitCode(reader) != 0) {
                throw new IOException(own + " was not written, because root gets only single files from the service:"
                        + " for a backup, choose a name that ends in .zip");
            }
            Files.move(part, own);
        } finally {
            Files.deleteIfExists(part);
        }
    }
}
