package io.zitipekko.command;

import io.zitipekko.terminal.CommandFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** The package that has no controller and no router. It is the full one without {@code lib/server}. */
public final class ClientPackage {
    private static final @Nullable String ROOT = System.getProperty("ziti.package");
    private static final boolean RUNNING = ROOT != null && Files.notExists(Path.of(ROOT, "lib", "server"));

    private ClientPackage() {}

    public static boolean isRunning() {
        return RUNNING;
    }

    public static CommandFailure lacks(String what) {
        return new CommandFailure(
                what + " needs the full package, ziti-pekko, and this is ziti-pekko-client: install the full one");
    }

    static boolean isWithout(Class<?> command) {
        return RUNNING
                && (command.isAnnotationPresent(FullPackage.class)
                        || command.getNestHost().isAnnotationPresent(FullPackage.class));
    }

    /** Returns a command that no help lists, and that fails with any arguments, even {@code --help}. */
    static CommandSpec refusal(String name, List<String> aliases) {
        Refusal refusal = new Refusal();
        CommandSpec command =
                CommandSpec.wrapWithoutInspection(refusal).name(name).aliases(aliases.toArray(String[]::new));
        refusal.command = command;
        command.usageMessage().hidden(true);
        command.preprocessor((arguments, _, _, _) -> {
            arguments.clear();
            return true;
        });
        return command;
    }

    private static final class Refusal implements Runnable {
        CommandSpec command = CommandSpec.create();

        @Override
        public void run() {
            throw lacks("'" + command.qualifiedName().replaceFirst("\\S+ ", "") + "'");
        }
    }
}
