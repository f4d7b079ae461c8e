package io.zitipekko.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The list of commands in the program's help, by what a user wants to do. A command that no group names is listed last, by its name alone. */
final class CommandGroups {
    private record Group(String heading, String names) {}

    private static final List<Group> GROUPS = List.of(
            new Group("Start", "server invite sso expose unexpose up down quickstart"),
            new Group("Check", "status explain ping history unused"),
            new Group("Manage", "login list revoke plan apply export direct api"),
            new Group("Access for a time", "grant request requests approve deny"),
            new Group("On this machine", "tunnel exec connect"));

    private CommandGroups() {}

    static void addTo(CommandLine program) {
        program.getCommandSpec().usageMessage().commandListHeading("");
        program.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
    }

    private static String render(Help help) {
        Map<String, String> left = new LinkedHashMap<>();
        for (Help each : help.subcommands().values()) {
            CommandSpec command = each.commandSpec();
            left.put(command.name(), String.join(" ", command.usageMessage().description()));
        }
        int width = usual().stream().mapToInt(String::length).max().orElse(0) + 4;
        StringBuilder text = new StringBuilder();
        for (Group group : GROUPS) {
            text.append(section(help, group.heading(), List.of(group.names().split(" ")), left, width));
        }
        Help.TextTable others = Help.TextTable.forColumns(
                help.colorScheme(),
                new Help.Column(help.commandSpec().usageMessage().width(), 2, Help.Column.Overflow.WRAP));
        others.indentWrappedLines = 0;
        others.addRowValues(String.join(", ", left.keySet()));
        return text
                + String.format(
                        "%nAdvanced:%n%s%nRun '%s COMMAND --help' for the options of a command.%n",
                        others, Launcher.typed())
                + (ClientPackage.isRunning()
                        ? String.format("This is the client package. A server or router needs the full one.%n")
                        : "");
    }

    /** The commands that the help describes, in its order. */
    static List<String> usual() {
        return GROUPS.stream()
                .flatMap(group -> Stream.of(group.names().split(" ")))
                .toList();
    }

    /** Takes these commands out of {@code left}, and shows the first sentence about each. */
    private static String section(Help help, String heading, List<String> names, Map<String, String> left, int width) {
        Help.TextTable table = Help.TextTable.forColumns(
                help.colorScheme(),
                new Help.Column(width, 2, Help.Column.Overflow.SPAN),
                new Help.Column(help.commandSpec().usageMessage().width() - width, 0, Help.Column.Overflow.WRAP));
        table.indentWrappedLines = 0;
        for (String name : names) {
            String about = left.remove(name);
            if (about != null) {
                table.addRowValues(name, about.replaceFirst("\\. .*", "."));
            }
        }
        return table.rowCount() == 0 ? "" : String.format("%n%s:%n%s", heading, table);
    }
}
