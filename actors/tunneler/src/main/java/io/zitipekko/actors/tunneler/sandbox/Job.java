package io.zitipekko.actors.tunneler.sandbox;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a {@link Sandbox} runs.
 *
 * @param command the program and its arguments
 * @param hiddenPaths existing files and folders, which appear empty. A rename from outside would uncover a hidden file, so the
 *     SDK neither renews nor updates it while the command runs. Other programs must leave it alone too
 * @param hiddenVariables environment variables that the command does not get
 * @param strict what it gets if its files and variables are confined too
 */
public record Job(List<String> command, List<Path> hiddenPaths, Set<String> hiddenVariables, Optional<Grants> strict) {
    public Job {
        command = List.copyOf(command);
        hiddenPaths = List.copyOf(hiddenPaths);
        hiddenVariables = Set.copyOf(hiddenVariables);
        if (command.isEmpty()) {
            throw new IllegalArgumentException("the command is empty (expected: a program and its arguments)");
        }
    }
}
