package io.zitipekko.command;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpFactory;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** A command's help. It shows each option in one spelling, and the options of a long help in their {@link OptionGroups}. */
public final class OptionHelp extends Help {
    /** Picocli asks it only when it prints a help, so other runs never load the groups. */
    static final class Factory implements IHelpFactory {
        @Override
        public Help create(CommandSpec command, ColorScheme colors) {
            return of(command, colors);
        }
    }

    private OptionHelp(CommandSpec command, ColorScheme colors) {
        super(command, colors);
    }

    /** If the factory called the constructor, the JVM would load this class at each start to verify the factory. */
    private static Help of(CommandSpec command, ColorScheme colors) {
        return new OptionHelp(command, colors);
    }

    /** The short name and the first long one. Further long names, such as OpenZiti's, are only accepted. */
    public static List<String> names(OptionSpec option) {
        return Stream.concat(
                        Stream.of(option.names()).filter(name -> !name.startsWith("--")),
                        Stream.of(option.names())
                                .filter(name -> name.startsWith("--"))
                                .limit(1))
                .toList();
    }

    @Override
    public String optionList() {
        Map<String, List<OptionSpec>> groups = OptionGroups.of(commandSpec());
        if (groups.isEmpty()) {
            return rows(commandSpec().options(), createDefaultOptionSort());
        }
        StringBuilder text = new StringBuilder();
        groups.forEach((heading, options) -> text.append(String.format("%n%s:%n%s", heading, rows(options, null))));
        return text.toString();
    }

    private String rows(List<OptionSpec> options, @Nullable Comparator<OptionSpec> order) {
        return optionListExcludingGroups(spelled(options), createDefaultLayout(), order, parameterLabelRenderer());
    }

    /** The synopsis of a long help names only the required options. */
    @Override
    protected Ansi.Text createDetailedSynopsisOptionsText(
            Collection<ArgSpec> done, List<OptionSpec> options, Comparator<OptionSpec> order, boolean cluster) {
        if (OptionGroups.of(commandSpec()).isEmpty()) {
            return super.createDetailedSynopsisOptionsText(done, spelled(options), order, cluster);
        }
        List<OptionSpec> required =
                options.stream().filter(OptionSpec::required).toList();
        return colorScheme()
                .text(" [OPTIONS]")
                .concat(super.createDetailedSynopsisOptionsText(done, spelled(required), order, cluster));
    }

    /** Picocli prints all names of an option, so it gets a copy that has fewer. It sorts the list in place. */
    private static List<OptionSpec> spelled(List<OptionSpec> options) {
        return options.stream()
                .filter(option -> !option.hidden())
                .map(option -> names(option).size() == option.names().length
                        ? option
                        : option.toBuilder()
                                .names(names(option).toArray(String[]::new))
                                .description(option.description())
                                .build())
                .collect(Collectors.toCollection(ArrayList::new));
    }
}
