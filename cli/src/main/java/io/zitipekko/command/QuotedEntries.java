package io.zitipekko.command;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParseResult;

/**
 * Lets an entry of a comma-separated list have commas, as the name of an identity may. Such an entry stands in double
 * quotes, as in OpenZiti's CLI. Picocli does not split it, but can only remove the quotes of all arguments or of none.
 */
final class QuotedEntries {
    private QuotedEntries() {}

    static void unquote(ParseResult parsed) {
        parsed.matchedArgs().stream().distinct().forEach(QuotedEntries::unquote);
        parsed.subcommands().forEach(QuotedEntries::unquote);
    }

    private static void unquote(ArgSpec argument) {
        if (!argument.splitRegex().isEmpty() && argument.<Object>getValue() instanceof List<?> entries) {
            List<Object> plain = new ArrayList<>(entries);
            plain.replaceAll(entry -> entry instanceof String text ? unquoted(text) : entry);
            argument.setValue(plain);
        }
    }

    private static String unquoted(String entry) {
        boolean isQuoted = entry.length() >= 2 && entry.startsWith("\"") && entry.endsWith("\"");
        return isQuoted ? entry.substring(1, entry.length() - 1).replace("\"\"", "\"") : entry;
    }
}
