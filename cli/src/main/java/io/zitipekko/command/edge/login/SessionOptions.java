package io.zitipekko.command.edge.login;

import io.zitipekko.command.WithoutLogin;
import io.zitipekko.management.RequestSettings;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * The options that every command with a saved login has. They hold for the thread that runs the command, so that no command needs to pass them on.
 *
 * @param identity name of the saved login; empty for the one that {@code use} has chosen
 */
public record SessionOptions(Optional<String> identity, RequestSettings requests) {
    private static final ThreadLocal<@Nullable Runnable> AFTERWARDS = new ThreadLocal<>();

    private static final String IDENTITY = "--cli-identity";
    private static final String BODIES = "--output-request-json";
    private static final String TIMEOUT = "--timeout";
    private static final String VERBOSE = "--verbose";

    private static final ThreadLocal<SessionOptions> CURRENT =
            ThreadLocal.withInitial(() -> new SessionOptions(Optional.empty(), RequestSettings.DEFAULTS));

    static SessionOptions current() {
        return CURRENT.get();
    }

    /** Runs the task when this thread's command has ended without an error, in place of an earlier one. */
    static void afterwards(Runnable task) {
        if (AFTERWARDS.get() != null) {
            AFTERWARDS.set(task);
        }
    }

    /** Adds the options to this command and its subcommands. A command's own option keeps its name. */
    public static void addTo(CommandLine command) {
        Object code = command.getCommand();
        if (code != null && code.getClass().isAnnotationPresent(WithoutLogin.class)) {
            return;
        }
        if (code instanceof Runnable || code instanceof Callable) {
            CommandSpec spec = command.getCommandSpec();
            add(spec, "NAME", "Use this saved login instead of the current one.", "-i", IDENTITY);
            add(spec, "", "Print the body of each request, without passwords.", BODIES);
            add(spec, "SECONDS", "Timeout of each request (default: 15).", TIMEOUT);
            add(spec, "", "Print each request and its status to standard error.", VERBOSE);
        }
        command.getSubcommands().values().stream().distinct().forEach(SessionOptions::addTo);
    }

    private static void add(CommandSpec command, String value, String description, String... names) {
        String[] free = Stream.of(names)
                .filter(name -> !command.optionsMap().containsKey(name))
                .toArray(String[]::new);
        if (free.length > 0) {
            OptionSpec.Builder option =
                    OptionSpec.builder(free).userObject(SessionOptions.class).description(description);
            command.addOption(
                    (value.isEmpty() ? option : option.type(String.class).paramLabel(value)).build());
        }
    }

    /** Runs a command with the options that the user gave it. */
    public static int during(ParseResult parsed, IntSupplier command) {
        Map<String, String> given = new HashMap<>();
        for (ParseResult part = parsed; part != null; part = part.subcommand()) {
            for (OptionSpec option : part.matchedOptions()) {
                if (SessionOptions.class.equals(option.userObject())) {
                    given.put(option.longestName(), String.valueOf(option.<Object>getValue()));
                }
            }
        }
        String timeout = given.getOrDefault(TIMEOUT, "");
        if (given.containsKey(TIMEOUT) && !timeout.matches("[1-9]\\d{0,5}")) {
            throw new CommandLine.ParameterException(
                    parsed.commandSpec().commandLine(), TIMEOUT + " '" + timeout + "' (expected: 1 to 999999 seconds)");
        }
        CURRENT.set(new SessionOptions(
                Optional.ofNullable(given.get(IDENTITY)),
                new RequestSettings(
                        timeout.isEmpty()
                                ? RequestSettings.DEFAULTS.timeout()
                                : Duration.ofSeconds(Long.parseLong(timeout)),
                        false,
                        printer(given.get(BODIES), Invocation.out()),
                        printer(given.get(VERBOSE), Invocation.err()))));

        try {
            AFTERWARDS.set(() -> {});
            int code = command.getAsInt();
            Optional.ofNullable(AFTERWARDS.get()).ifPresent(Runnable::run);
            return code;
        } finally {
            AFTERWARDS.remove();
            CURRENT.remove();
        }
    }

    private static Consumer<String> printer(@Nullable String wanted, PrintStream out) {
        return Boolean.parseBoolean(wanted) ? text -> out.println(TerminalText.lines(text)) : _ -> {};
    }
}
