package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.command.tunnel.InterceptOptions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.OptionSpec;

final class OptionHelpTest {
    private static final CommandLine PROGRAM = Main.commandLine();
    private static final String CAMEL_CASE = "--[a-z]+[A-Z]";

    /** The start of an option's row, up to its long name. */
    private static final String ROW = "(?m)^  (-\\w, |    )";

    @Test
    void aLongHelpHasEachOptionOnceInAGroupWithTheCommonOnesFirst() {
        List<CommandLine> longOnes =
                all(PROGRAM).filter(command -> shown(command).size() > 15).toList();

        assertThat(longOnes).isNotEmpty().allSatisfy(command -> {
            String help = command.getUsageMessage(Ansi.OFF);
            assertThat(help)
                    .as("add the options of '%s' to OptionGroups", name(command))
                    .contains("[OPTIONS]", "\nCommon options:")
                    .doesNotContain("Other options:");
            assertThat(help.substring(0, help.indexOf("\nCommon options:"))).doesNotContainPattern(ROW + "--");
            assertThat(help.lines().filter(line -> line.matches("  (-\\w|    --).*")))
                    .as(name(command))
                    .hasSize(shown(command).size() + 2);
        });
    }

    @Test
    void everyHelpShowsOneSpellingOfAnOption() {
        assertThat(all(PROGRAM)).allSatisfy(command -> {
            String help = command.getUsageMessage(Ansi.OFF);
            assertThat(help).as(name(command)).doesNotContainPattern(CAMEL_CASE);
            shown(command).stream()
                    .flatMap(option -> Stream.of(option.names())
                            .filter(name -> name.startsWith("--"))
                            .skip(1))
                    .forEach(other -> assertThat(help).as(name(command)).doesNotContainPattern(other + "(?![a-z-])"));
        });
    }

    @Test
    void completionOffersOneSpelling() {
        assertThat(new CompletionScripts(PROGRAM.getCommandSpec()).of("zsh"))
                .contains("--dns-upstream:")
                .doesNotContainPattern(CAMEL_CASE);
    }

    @Test
    void anOptionWithTwoSpellingsKeepsItsDefaultInTheHelp() {
        assertThat(last("up").getUsageMessage(Ansi.OFF))
                .containsPattern("--udp-idle-timeout=SECONDS\\s+Idle timeout of UDP flows \\(default: 300\\)");
    }

    @ParameterizedTest
    @CsvSource({
        "up,                        --dnsSvcIpRange,   --dns-svc-ip-range",
        "up,                        --dnsUpstream,     --dns-upstream",
        "up,                        --dnsUpstreamMode, --dns-upstream-mode",
        "up,                        --dnsUnanswerable, --dns-unanswerable",
        "up,                        --systemResolver,  --system-resolver",
        "up,                        --ownLan,          --own-lan",
        "up,                        --clientAddress,   --client-address",
        "tunnel run,                --lanIf,           --lan-if",
        "tunnel run,                --udpIdleTimeout,  --udp-idle-timeout",
        "tunnel host,               --dnsUpstream,     --dns-upstream",
        "create config router edge, --routerName,      --router-name",
        "create config router edge, --tunnelerMode,    --tunneler-mode",
        "create config router edge, --lanInterface,    --lan-interface",
        "quickstart,                --ctrl-port,       --port-base"
    })
    void bothSpellingsSetTheSameOption(String words, String old, String name) {
        for (String spelling : List.of(old, name)) {
            OptionSpec option =
                    last(words + " " + spelling + " 77").getCommandSpec().findOption(name);

            assertThat(option.<Object>getValue()).asString().isIn("77", "[77]");
        }
    }

    @Test
    void aRepeatedOptionMayMixItsSpellings() {
        CommandLine up = last("up --lanIf eth0 --lan-if eth1");

        assertThat(up.getCommandSpec().findOption("--lan-if").<List<String>>getValue())
                .containsExactly("eth0", "eth1");
    }

    @ParameterizedTest
    @CsvSource({"--dnsSvcIpRange, --dns-svc-ip-range", "--ownLan, --own-lan", "--resolver, --resolver"})
    void anErrorNamesTheOptionAsTheHelpDoes(String typed, String name) {
        InterceptOptions options = CommandLine.populateCommand(new InterceptOptions(), typed, "noSuch");

        assertThatThrownBy(options::settings).hasMessageStartingWith(name + ":").hasMessageContaining("noSuch");
    }

    private static CommandLine last(String line) {
        String[] words = line.split(" ");
        List<CommandLine> commands = Main.commandLineFor(words).parseArgs(words).asCommandLineList();
        return commands.get(commands.size() - 1);
    }

    private static Stream<CommandLine> all(CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream().distinct().flatMap(OptionHelpTest::all));
    }

    private static List<OptionSpec> shown(CommandLine command) {
        return command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
                .toList();
    }

    private static String name(CommandLine command) {
        return command.getCommandSpec().qualifiedName();
    }
}
