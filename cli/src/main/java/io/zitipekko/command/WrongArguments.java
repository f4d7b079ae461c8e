package io.zitipekko.command;

import io.zitipekko.terminal.Launcher;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SimilarNames;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Explains in one line why a command line is wrong, and names the help page with the options. Never prints a text that may be a password. */
final class WrongArguments implements IParameterExceptionHandler {
    private static final String SECRET = "--password";
    private static final String DASHED = " (put '--' before a name that starts with '-')";
    /** Commands that OpenZiti's command line also has, with more subcommands. */
    private static final Set<String> OPENZITI = Set.of("agent", "edge", "fabric", "ops");

    private static final String ELSEWHERE = "; OpenZiti's 'ziti' CLI may have it, and works with this controller";

    @Override
    public int handleParseException(ParameterException e, String[] args) {
        CommandLine command = e.getCommandLine();
        PrintWriter err = command.getErr();
        err.println("ziti-pekko: " + Explanation.withoutPins(message(e, command, args)));
        err.println("see: " + Launcher.typed() + " " + path(command) + "--help");
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }

    private static String message(ParameterException e, CommandLine command, String[] args) {
        if (e instanceof UnmatchedArgumentException unmatched) {
            return unmatched(unmatched, command);
        }
        boolean dashed = e instanceof MissingParameterException
                && Arrays.stream(args)
                        .anyMatch(a ->
                                a.startsWith("-") && command.getCommandSpec().findOption(a) == null);
        return e.getMessage() + (dashed ? DASHED : "");
    }

    private static String path(CommandLine command) {
        String name = command.getCommandSpec().qualifiedName();
        int space = name.indexOf(' ');
        return space < 0 ? "" : name.substring(space + 1) + " ";
    }

    private static String unmatched(UnmatchedArgumentException e, CommandLine command) {
        boolean secrets = command.getCommandSpec().findOption(SECRET) != null;
        List<String> options = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (String argument : e.getUnmatched()) {
            if (argument.startsWith("-") && argument.length() > 1) {
                options.add("'" + optionName(argument, secrets) + "'");
            } else {
                others.add(secrets ? "(hidden, may be a password)" : "'" + argument + "'");
            }
        }
        if (options.isEmpty()) {
            return command.getSubcommands().isEmpty()
                            || !command.getCommandSpec().positionalParameters().isEmpty()
                    ? "too many arguments: " + String.join(", ", others) + " (quote values that contain spaces)"
                    : "unknown command " + others.getFirst()
                            + advice(e.getUnmatched().getFirst(), command);
        }
        return "unknown option " + String.join(", ", options) + DASHED;
    }

    private static String advice(String unknown, CommandLine parent) {
        List<String> meant = SimilarNames.of(unknown, parent.getSubcommands().keySet());
        return meant.isEmpty() && OPENZITI.contains(path(parent).split(" ")[0])
                ? ELSEWHERE
                : SimilarNames.question(meant);
    }

    /** The option without an attached value, as in {@code --password=secret} and {@code -psecret}. */
    private static String optionName(String argument, boolean secrets) {
        int end = argument.indexOf('=');
        if (secrets && !argument.startsWith("--")) {
            end = 2;
        }
        return end < 0 ? argument : argument.substring(0, end);
    }
}
