package io.zitipekko.command.systemd;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * A command of root as the service's user has to run it: with absolute paths, root's defaults, and copies of root's files.
 *
 * @param inputs root's files by their copies
 * @param outputs root's future files by those that the command creates
 */
record HandoverPlan(List<String> arguments, Map<Path, Path> inputs, Map<Path, Path> outputs) {
    /** Whether the command names a path in the home, also by default. */
    static boolean touches(ParseResult parsed, Path home) throws IOException {
        for (ArgSpec argument : last(parsed).commandSpec().args()) {
            for (String value : isPath(argument) ? values(argument) : List.<String>of()) {
                if (isIn(home, Path.of(value))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** @param copies the folder for the copies */
    static HandoverPlan of(ParseResult parsed, Path home, Path copies) throws IOException {
        HandoverPlan plan = new HandoverPlan(new ArrayList<>(), new LinkedHashMap<>(), new LinkedHashMap<>());
        Map<String, String> changed = new HashMap<>();
        List<String> defaults = new ArrayList<>();
        for (ArgSpec argument : last(parsed).commandSpec().args()) {
            Optional<HandedOver> mark = Optional.ofNullable(
                    argument.userObject() instanceof Field field ? field.getAnnotation(HandedOver.class) : null);
            for (String value : isPath(argument) || mark.isPresent() ? values(argument) : List.<String>of()) {
                Path own = Path.of(value).toAbsolutePath();
                Path copy = copies.resolve(String.valueOf(plan.inputs.size() + plan.outputs.size()))
                        .resolve(String.valueOf(own.getFileName()));
                boolean copied =
                        mark.isPresent() && !isIn(home, own) && (mark.get().created() || Files.exists(own));
                if (copied) {
                    (mark.get().created() ? plan.outputs : plan.inputs).put(copy, own);
                }
                String passed = copied ? copy.toString() : isPath(argument) ? own.toString() : value;
                if (!argument.originalStringValues().isEmpty()) {
                    changed.put(value, passed);
                } else if (argument instanceof OptionSpec option) {
                    defaults.add(option.longestName() + "=" + passed);
                }
            }
        }
        int names = parsed.asCommandLineList().size() - 1;
        List<String> words = parsed.originalArgs();
        plan.arguments.addAll(words.subList(0, names));
        plan.arguments.addAll(defaults);
        for (String word : words.subList(names, words.size())) {
            int start = word.startsWith("-") ? word.indexOf('=') + 1 : 0;
            String value = word.substring(start);
            plan.arguments.add(word.substring(0, start) + changed.getOrDefault(value, value));
        }
        return plan;
    }

    private static ParseResult last(ParseResult parsed) {
        return parsed.hasSubcommand() ? last(parsed.subcommand()) : parsed;
    }

    private static boolean isPath(ArgSpec argument) {
        return List.of(argument.auxiliaryTypes()).contains(Path.class);
    }

    /** As typed, or else the default. An empty path stands for none, and {@code -} for a standard stream. */
    private static List<String> values(ArgSpec argument) {
        Stream<String> values = argument.originalStringValues().isEmpty() && argument.getValue() instanceof Path usual
                ? Stream.of(usual.toString())
                : argument.originalStringValues().stream();
        return values.filter(value -> !value.isEmpty() && !value.equals("-")).toList();
    }

    /** Also if the way leads through the home and out again, by a link that the service has made. */
    private static boolean isIn(Path home, Path path) throws IOException {
        for (Path part = path.toAbsolutePath(); part != null; part = part.getParent()) {
            if (part.equals(home) || (Files.exists(part) && part.toRealPath().startsWith(home))) {
                return true;
            }
        }
        return false;
    }
}
