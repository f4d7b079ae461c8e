import io.zitipekko.command.CompletionScripts;
import io.zitipekko.command.OptionGroups;
import io.zitipekko.command.OptionHelp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Writes manual pages and shell completions from the program's own help:
 * {@code java -cp 'lib/*' CommandLineManual.java MAIN-CLASS VERSION DATE FOLDER}. Each command of the first level has a page with all
 * commands below it.
 */
public final class CommandLineManual {
    private final CommandSpec program;
    private final String name;
    private final String version;
    private final String date;

    private CommandLineManual(CommandSpec program, String version, String date) {
        this.program = program;
        this.name = program.name();
        this.version = version;
        this.date = date;
    }

    public static void main(String[] args) throws Exception {
        CommandLine line = (CommandLine) Class.forName(args[0]).getMethod("commandLine").invoke(null);
        CommandLineManual manual = new CommandLineManual(line.getCommandSpec(), args[1], args[2]);
        Path folder = Path.of(args[3]);
        Path pages = Files.createDirectories(folder.resolve("man/man1"));
        write(pages.resolve(manual.name + ".1"), manual.overview());
        for (CommandSpec command : subcommands(manual.program)) {
            write(pages.resolve(manual.name + "-" + command.name() + ".1"), manual.page(command));
        }
        Path completions = Files.createDirectories(folder.resolve("completion"));
        CompletionScripts scripts = new CompletionScripts(manual.program);
        write(completions.resolve(manual.name + ".bash"), scripts.of("bash"));
        write(completions.resolve("_" + manual.name), scripts.of("zsh"));
        write(completions.resolve(manual.name + ".fish"), scripts.of("fish"));
    }

    private static void write(Path file, String text) throws IOException {
        Files.writeString(file, text.replace("\r\n", "\n"));
    }

    // ---- manual pages

    private String overview() {
        StringBuilder page = new StringBuilder(heading(name, program));
        page.append(".SH SYNOPSIS\n.B ").append(escaped(name)).append("\n.I COMMAND\n[OPTION...]\n");
        page.append(".SH DESCRIPTION\n")
                .append(text(program.usageMessage().description()))
                .append(".SH COMMANDS\n");
        for (CommandSpec command : subcommands(program)) {
            page.append(".TP\n.BR ")
                    .append(escaped(name + "-" + command.name()))
                    .append(" (1)\n");
            page.append(text(command.usageMessage().description()));
        }
        page.append(options(program));
        return page.append(environment()).toString();
    }

    private String page(CommandSpec command) {
        StringBuilder page = new StringBuilder(heading(name + "-" + command.name(), command));
        page.append(".SH SYNOPSIS\n");
        leaves(command, leaf -> page.append(synopsis(leaf)).append(".br\n"));
        page.append(".SH DESCRIPTION\n")
                .append(text(command.usageMessage().description()))
                .append(options(command));
        if (!subcommands(command).isEmpty()) {
            page.append(".SH COMMANDS\n");
            below(command, each -> {
                page.append(".SS ").append(escaped(path(each))).append('\n');
                page.append(text(each.usageMessage().description())).append(arguments(each, false));
            });
        }
        page.append(".SH SEE ALSO\n.BR ").append(escaped(name)).append(" (1)\n");
        return page.toString();
    }

    private String heading(String title, CommandSpec command) {
        String summary = String.join(" ", command.usageMessage().description()).replaceAll("\\.( .*)?$", "");
        return ".TH " + escaped(title.toUpperCase(Locale.ROOT)) + " 1 " + date + " \"" + escaped(name + " " + version)
                + "\"\n" + ".nh\n.ad l\n.SH NAME\n" + escaped(title) + " \\- " + escaped(plain(summary)) + "\n";
    }

    private String synopsis(CommandSpec command) {
        String parameters = command.positionalParameters().stream()
                .filter(each -> !each.hidden())
                .map(each -> (each.required() ? "" : "[") + plain(each.paramLabel()) + (each.required() ? "" : "]"))
                .collect(Collectors.joining(" "));
        return ".B " + escaped(path(command)) + "\n[OPTION...]"
                + (parameters.isEmpty() ? "" : " " + escaped(parameters)) + "\n";
    }

    private static String options(CommandSpec command) {
        String arguments = arguments(command, true);
        return arguments.isEmpty() ? "" : ".SH OPTIONS\n" + arguments;
    }

    /** @param all also options that every command has */
    private static String arguments(CommandSpec command, boolean all) {
        StringBuilder out = new StringBuilder();
        for (PositionalParamSpec each : command.positionalParameters()) {
            if (!each.hidden()) {
                out.append(".TP\n.I ")
                        .append(escaped(plain(each.paramLabel())))
                        .append('\n')
                        .append(text(each.description()));
            }
        }
        Map<String, List<OptionSpec>> groups = OptionGroups.of(command);
        (groups.isEmpty() ? Map.of("", visible(command)) : groups).forEach((heading, options) -> {
            List<OptionSpec> shown =
                    options.stream().filter(each -> all || !each.inherited()).toList();
            if (!heading.isEmpty() && !shown.isEmpty()) {
                out.append(".PP\n").append(text(heading + ":"));
            }
            out.append(rows(shown));
        });
        return out.toString();
    }

    private static String rows(List<OptionSpec> options) {
        StringBuilder out = new StringBuilder();
        for (OptionSpec each : options) {
            String names = OptionHelp.names(each).stream()
                    .map(n -> "\\fB" + escaped(n) + "\\fR")
                    .collect(Collectors.joining(", "));
            String value = takesValue(each) ? " \\fI" + escaped(plain(each.paramLabel())) + "\\fR" : "";
            out.append(".TP\n").append(names).append(value).append('\n').append(text(each.description()));
        }
        return out.toString();
    }

    private String environment() {
        return """
                .SH ENVIRONMENT
                .TP
                .B ZITI_PEKKO_LOG
                Level of the log, for example DEBUG.
                .TP
                .B ZITI_PEKKO_LOG_FORMAT
                Log format: text or json.
                .TP
                .B ZITI_PEKKO_HEAP
                Size of the heap, for example 2g.
                .TP
                .B ZITI_PEKKO_JAVA_OPTS
                Further options of the Java virtual machine.
                """;
    }

    /** A paragraph. A line that began with a dot would be a command of the page's language. */
    private static String text(String... lines) {
        String all = escaped(plain(String.join("\n", lines)));
        return all.isBlank()
                ? "\\&\n"
                : all.lines()
                                .map(l -> l.startsWith(".") || l.startsWith("'") ? "\\&" + l : l)
                                .collect(Collectors.joining("\n"))
                        + "\n";
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq");
    }

    private static String plain(String marked) {
        return Ansi.OFF.string(marked).replace("%n", "\n").replace("%%", "%");
    }

    // ---- the commands

    private static void below(CommandSpec command, Consumer<CommandSpec> action) {
        subcommands(command).forEach(each -> {
            action.accept(each);
            below(each, action);
        });
    }

    private static void leaves(CommandSpec command, Consumer<CommandSpec> action) {
        if (subcommands(command).isEmpty()) {
            action.accept(command);
        }
        subcommands(command).forEach(each -> leaves(each, action));
    }

    private static List<CommandSpec> subcommands(CommandSpec command) {
        return command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .distinct()
                .filter(each -> !each.usageMessage().hidden())
                .toList();
    }

    private static List<OptionSpec> visible(CommandSpec command) {
        return command.options().stream().filter(each -> !each.hidden()).toList();
    }

    private static boolean takesValue(OptionSpec option) {
        return option.arity().max() > 0;
    }

    private static String path(CommandSpec command) {
        return command.qualifiedName(" ");
    }
}
