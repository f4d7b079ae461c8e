package io.zitipekko.command;

import io.zitipekko.terminal.CommandFailure;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Shell scripts that complete commands, options and fixed values; other words are files. Each script holds the whole tree, so that a tab starts no
 * JVM. It follows the typed words down the tree, and offers the words of the command where it ends.
 */
public final class CompletionScripts {
    private final String program;

    /** By path, such as {@code /edge/list}: the words that may follow, with a sentence about each. */
    private final Map<String, Map<String, String>> offers = new LinkedHashMap<>();

    /** The path that a path and one more word lead to. They differ for an alias. */
    private final Map<String, String> steps = new LinkedHashMap<>();

    public CompletionScripts(CommandSpec program) {
        this.program = program.name();
        collect(program, "");
    }

    private void collect(CommandSpec command, String path) {
        Map<String, String> words = new TreeMap<>();
        offers.put(path, words);
        for (OptionSpec option : command.options()) {
            if (!option.hidden()) {
                OptionHelp.names(option).forEach(name -> words.put(name, sentence(option.description())));
            }
        }
        for (PositionalParamSpec parameter : command.positionalParameters()) {
            if (parameter.completionCandidates() != null) {
                parameter.completionCandidates().forEach(value -> words.put(value, ""));
            }
        }
        command.subcommands().forEach((name, line) -> {
            CommandSpec below = line.getCommandSpec();
            if (!below.usageMessage().hidden()) {
                steps.put(path + "/" + name, path + "/" + below.name());
                if (name.equals(below.name())) {
                    words.put(name, sentence(below.usageMessage().description()));
                    collect(below, path + "/" + name);
                }
            }
        });
    }

    /** The first sentence, without characters that need quoting in any of the shells. */
    private static String sentence(String... description) {
        return String.join(" ", description)
                .replaceAll("(?s)((?<!e\\.g)\\.(\\s.*)?| \\(default.*)$", "")
                .replaceAll("['\\\\]", "")
                .replaceAll("\\s+", " ");
    }

    /** @throws CommandFailure for an unknown shell */
    public String of(String shell) {
        String function = "_" + program.replace('-', '_');
        return switch (shell) {
            case "bash" -> bash(function);
            case "zsh" -> zsh(function);
            case "fish" -> fish(function);
            default -> throw new CommandFailure("unknown shell '" + shell + "' (expected: bash, zsh or fish)");
        };
    }

    private String stepCases(String format) {
        return steps.entrySet().stream()
                .map(step -> String.format(format, step.getKey(), step.getValue()))
                .collect(Collectors.joining("\n"));
    }

    private String offerCases(String format, BiFunction<String, String, String> word) {
        return offers.entrySet().stream()
                .map(offer -> String.format(
                        format,
                        offer.getKey(),
                        offer.getValue().entrySet().stream()
                                .map(each -> word.apply(each.getKey(), each.getValue()))
                                .collect(Collectors.joining(" "))))
                .collect(Collectors.joining("\n"));
    }

    private String bash(String function) {
        return """
                %1$s() {
                  local word at='' offered='' typed=${COMP_WORDS[COMP_CWORD]}
                  for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
                    case "$at/$word" in
                %3$s
                    esac
                  done
                  case "$at" in
                %4$s
                  esac
                  COMPREPLY=()
                  for word in $offered; do
                    if [[ $word == "$typed"* && ($word != -* || $typed == -*) ]]; then COMPREPLY+=("$word"); fi
                  done
                }
                complete -o default -F %1$s %2$s
                """.formatted(
                        function,
                        program,
                        stepCases("      %s) at=%s ;;"),
                        offerCases("    '%s') offered='%s' ;;", (word, _) -> word));
    }

    /** Works as a file in {@code fpath}, and with {@code source}. */
    private String zsh(String function) {
        return """
                #compdef %2$s
                %1$s() {
                  local word at=''
                  local -a offered
                  for word in ${words[2,CURRENT-1]}; do
                    case "$at/$word" in
                %3$s
                    esac
                  done
                  case "$at" in
                %4$s
                  esac
                  [[ $PREFIX == -* ]] || offered=(${offered:#-*})
                  _describe 'command or option' offered || _files
                }
                if [[ $funcstack[1] == _%2$s ]]; then %1$s "$@"; else compdef %1$s %2$s; fi
                """.formatted(
                        function,
                        program,
                        stepCases("      %s) at=%s ;;"),
                        offerCases(
                                "    '%s') offered=(%s) ;;",
                                (word, about) -> "'" + word + (about.isEmpty() ? "" : ":" + about) + "'"));
    }

    private String fish(String function) {
        return """
                function %1$s_words
                  set -l at ''
                  for word in (commandline -opc)[2..-1]
                    switch "$at/$word"
                %3$s
                    end
                  end
                  switch "$at"
                %4$s
                  end
                end
                function %1$s
                  set -l typed (commandline -ct)
                  if string match -q -- '-*' "$typed"
                    %1$s_words
                  else
                    %1$s_words | string match -v -- '-*' | string match -- "$typed*"
                  end
                end
                complete -c %2$s -f -n 'count (%1$s) >/dev/null' -a '(%1$s)'
                """.formatted(
                function,
                program,
                stepCases("      case %s; set at %s"),
                offerCases(
                        "    case '%s'; printf '%%s\\t%%s\\n' %s", (word, about) -> "'" + word + "' '" + about + "'"));
    }
}
