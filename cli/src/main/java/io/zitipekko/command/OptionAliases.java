package io.zitipekko.command;

import java.lang.reflect.Field;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Picocli shows all names of an option or none. So a {@link Formerly former name} becomes a hidden second option that sets the same field. */
final class OptionAliases {
    private OptionAliases() {}

    /** Adds the aliases of this command and of all its subcommands. */
    static void addTo(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        for (OptionSpec option : List.copyOf(spec.options())) {
            if (option.userObject() instanceof Field field && field.isAnnotationPresent(Formerly.class)) {
                spec.addOption(option.toBuilder()
                        .names(field.getAnnotation(Formerly.class).value())
                        .hidden(true)
                        .build());
            }
        }
        // A subcommand is listed once for each of its names.
        command.getSubcommands().values().stream().distinct().forEach(OptionAliases::addTo);
    }
}
