package io.zitipekko.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The list of commands in the program's help, by what a user wants to do. A command that no group names is listed last. */
final class CommandGroups {
    private record Group(String heading, String names) {}

    private static final List<Group> GROUPS = List.of(
            new Group("Get started", "server invite expose up explain status quickstart"),
            new Group("Use and host services", "tunnel exec proxy host ping enroll"),
            new Group(
                    "Manage the network",
                    "login list create update delete revoke unexpose export plan apply edge fabric"),
            new Group("Run controllers and routers", "controller router run pki agent ops"));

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
        int width = left.keySet().stream().mapToInt(String::length).max().orElse(0) + 4;
        StringBuilder text = new StringBuilder();
        for (Group group : GROUPS) {
            text.append(section(help, group.heading(), List.of(group.names().split(" ")), left, width));
        }
        return text
                + section(help, "Other commands", List.copyOf(left.keySet()), left, width)
                + String.format("%nRun '%s COMMAND --help' for the options of a command.%n", Launcher.typed());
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
                table.addRowValues(name, about.replaceFirst("(?<!e\\.g)\\. .*", "."));
            }
        }
        return table.rowCount() == 0 ? "" : String.format("%n%s:%n%s", heading, table);
    }
}
