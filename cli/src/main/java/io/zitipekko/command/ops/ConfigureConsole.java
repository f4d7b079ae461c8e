package io.zitipekko.command.ops;

import io.zitipekko.command.Subcommands;
import io.zitipekko.command.WithoutLogin;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.yaml.snakeyaml.error.YAMLException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ops console configure}. */
@Command(
        name = "configure",
        description =
                "Edit a controller's config file, so that it serves OpenZiti's console from a folder. Comments stay.")
@WithoutLogin
public final class ConfigureConsole implements Runnable {
    private static final int MAX_CONFIG = 4 << 20;

    @Command(name = "console", description = "Set up OpenZiti's console.")
    @Subcommands(ConfigureConsole.class)
    public static final class Group {}

    @Parameters(paramLabel = "CONFIG.yml", description = "Controller config file.")
    Path file = Path.of("");

    @Option(
            names = {"-l", "--location"},
            paramLabel = "FOLDER",
            required = true,
            description = "Folder with the unpacked console.")
    Path location = Path.of("");

    @Option(names = "--name", description = "Web listener that serves it. May be repeated (default: the only one).")
    List<String> names = List.of();

    @Option(names = "--all", description = "Serve it at every web listener.")
    boolean all;

    @Option(
            names = {"-y", "--yes"},
            description = "Without --name: same as --all.")
    boolean yes;

    @Option(names = "--path", description = "URL path of the console (default: ${DEFAULT-VALUE}).")
    String path = "zac";

    @Option(names = "--index-file", description = "The console's start page (default: ${DEFAULT-VALUE}).")
    String index = "index.html";

    @Option(
            names = {"-v", "--verbose"},
            description = "Print the binding's options.")
    boolean verbose;

    @Override
    public void run() {
        if (all && !names.isEmpty()) {
            throw new CommandFailure("use either --all or --name");
        }
        Path folder = location.toAbsolutePath().normalize();
        if (!Files.isReadable(folder.resolve(index))) {
            throw new CommandFailure(
                    "there is no " + index + " in " + folder + ": unpack a release of the console there first");
        }
        ConsoleBinding binding = new ConsoleBinding(path.strip().replaceAll("^/|/$", ""), folder.toString(), index);
        try {
            String before = SavedText.read(file, MAX_CONFIG);
            String after = binding.addTo(before, names, all || yes && names.isEmpty());
            if (verbose) {
                Invocation.out().println("options: " + binding.options());
            }
            if (after.equals(before)) {
                Invocation.out().println(file + " already serves the console at /" + binding.path());
                return;
            }
            WholeFile.replace(file, after);
        } catch (IOException | YAMLException e) {
            throw new CommandFailure(file + " was not changed: " + Explanation.of(e), e);
        }
        Invocation.out().println(file + " now serves the console at /" + binding.path() + ": restart the controller");
    }
}
