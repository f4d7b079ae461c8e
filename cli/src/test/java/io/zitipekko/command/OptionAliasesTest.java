package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Scripts written for 0.1.0 keep working. */
final class OptionAliasesTest {
    private static final CommandLine PROGRAM = Main.commandLine();

    @ParameterizedTest
    @CsvSource({
        "fabric fleet restart west,            --anew,        ,    --start-over,   true",
        "fabric fleet renew west,              --at-once,     ' 3', --batch-size,  3",
        "fabric fleet quiesce west,            --at-once,     =4,  --batch-size,   4",
        "fabric fleet dequiesce west,          --skip,        ,    --skip-failed,  true",
        "fabric fleet create west,             --until,       =1h, --expires,      1h",
        "fabric fleet update west,             --until,       =2h, --expires,      2h",
        "fabric fleet token west,              --new,         ,    --rotate,       true",
        "controller edge reset-password c.yml, --without-app, ,    --remove-mfa,   true",
        "quickstart,                           --rehearse,    ,    --training-run, true"
    })
    void aFormerNameSetsTheOptionAndStaysOutOfTheHelp(
            String words, String former, String argument, String name, String value) {
        String[] line = (words + " " + former + Objects.toString(argument, "")).split(" ");

        List<CommandLine> commands = PROGRAM.parseArgs(line).asCommandLineList();

        CommandLine command = commands.get(commands.size() - 1);
        OptionSpec option = command.getCommandSpec().findOption(name);
        assertThat(option.<Object>getValue()).hasToString(value);
        assertThat(command.getUsageMessage()).doesNotContainPattern(former + "(?![a-z-])");
    }
}
