package io.zitipekko.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.terminal.Invocation;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** {@code LaptopIT} compares the two paths beside a tunneler. */
class QuickCommandsTest {
    @TempDir
    private Path logins;

    private List<Object> outcome(Function<Invocation, OptionalInt> command) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        OptionalInt code = command.apply(new Invocation(
                InputStream.nullInputStream(),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                logins));
        return List.of(code, out.toString(UTF_8), err.toString(UTF_8));
    }

    private List<Object> quick(String line) {
        return outcome(invocation -> invocation.during(() -> QuickCommands.run(line.split(" "))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "-h", "--version", "-V", "version", "connect a\"b 22", "connect a 65536"})
    void itPrintsWhatTheFullCommandPrints(String line) {
        assertThat(quick(line)).isEqualTo(outcome(invocation -> OptionalInt.of(Main.run(invocation, line.split(" ")))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "--help up",
                "version -v",
                "connect a",
                "connect -h 22",
                "connect a ssh",
                "connect a 0",
                "connect a 22 -h",
                "connect a 99999999999",
                "status -j",
                "status --help",
                "list services"
            })
    void itLeavesOtherFormsToTheFullCommand(String line) {
        assertThat(quick(line)).containsExactly(OptionalInt.empty(), "", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ziti-pekko.json", "ziti-pekko.work.json", "ziti-pekko.current"})
    void anAdministratorGetsTheFullStatus(String file) throws Exception {
        Files.createFile(logins.resolve(file));

        assertThat(new Invocation(System.in, System.out, System.err, logins).during(QuickCommands::isForTunnelerAlone))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOverviewHasEachCommandOfItsPackageAndItsFirstSentence(boolean client) {
        String[] parts = Overview.text(client).replaceAll("\\R {14}", " ").split("Advanced:|Run '", -1);
        List<String> advanced = List.of(parts[1].strip().split(",\\s+"));
        List<String> described = Pattern.compile("(?m)^  (\\w+) +(.*)$")
                .matcher(parts[0])
                .results()
                .map(row -> row.group(1) + ": " + row.group(2))
                .toList();
        List<CommandSpec> commands = Main.commandLine().getSubcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .distinct()
                .filter(command -> !command.usageMessage().hidden())
                .filter(command -> !client || !command.userObject().getClass().isAnnotationPresent(FullPackage.class))
                .toList();

        assertThat(commands).map(CommandSpec::name).containsAll(advanced);
        assertThat(described)
                .as("the text in the class Overview")
                .containsExactlyInAnyOrderElementsOf(commands.stream()
                        .filter(command -> !advanced.contains(command.name()))
                        .map(command -> command.name() + ": "
                                + String.join(" ", command.usageMessage().description())
                                        .replaceFirst("\\. .*", "."))
                        .toList());
    }
}
