package io.zitipekko.command.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.command.Main;
import io.zitipekko.terminal.Launcher;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParseResult;

final class ServerGuideTest {
    @Test
    void withAPublicNameSsoComesFirstAndTheInvitationCreatesAPerson() {
        List<ParseResult> steps = parsed(ServerGuide.firstSteps(true));

        assertThat(steps.get(0).commandSpec().qualifiedName()).endsWith(" sso add");
        assertThat(steps.get(0).hasMatchedOption("--built-in")).isTrue();
        assertThat(steps).anyMatch(step -> step.hasMatchedOption("--person"));
        assertThat(steps).noneMatch(step -> step.hasMatchedOption("--role"));
    }

    @Test
    void withoutAPublicNameTheStepsAreThoseOfTheGuideToServers() {
        assertThat(parsed(ServerGuide.firstSteps(false)))
                .extracting(step -> step.commandSpec().name())
                .containsExactly("invite", "invite", "expose");
    }

    private static List<ParseResult> parsed(List<String> steps) {
        return steps.stream()
                .map(step -> step.substring(step.indexOf(Launcher.typed())
                                + Launcher.typed().length()
                                + 1)
                        .split(" "))
                .map(words -> Main.commandLineFor(words).parseArgs(words).asCommandLineList())
                .map(commands -> commands.get(commands.size() - 1).getParseResult())
                .toList();
    }
}
