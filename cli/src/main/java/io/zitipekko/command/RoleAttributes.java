package io.zitipekko.command;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code -a} of commands that create or update an entity that policies select. */
public final class RoleAttributes {
    @Option(
            names = {"-a", "--role-attributes"},
            split = ",",
            paramLabel = "ATTRIBUTE",
            description =
                    "Role attributes, which policies match as #attribute. An update replaces the list; '' clears it.")
    @Nullable
    List<String> attributes;

    /** Null without the option, so that an update leaves the attributes alone. */
    public @Nullable List<String> given() {
        return attributes == null ? null : orEmpty();
    }

    /** Without blank entries, which a trailing comma causes. */
    public List<String> orEmpty() {
        return attributes == null
                ? List.of()
                : attributes.stream()
                        .map(String::strip)
                        .filter(role -> !role.isEmpty())
                        .toList();
    }
}
