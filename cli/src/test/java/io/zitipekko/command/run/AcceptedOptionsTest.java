package io.zitipekko.command.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.node.NodeException;
import io.zitipekko.node.agent.AgentAccess;
import io.zitipekko.node.agent.AgentSocket;
import io.zitipekko.node.agent.LocalController;
import io.zitipekko.node.agent.ProcessInfo;
import io.zitipekko.node.cluster.MemberCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import picocli.CommandLine;

/** Isolated, because the access for agents is the same for the whole process. */
@Isolated
class AcceptedOptionsTest {
    private static List<String> applied(String... arguments) {
        List<String> warnings = new ArrayList<>();
        CommandLine.populateCommand(new AcceptedOptions(), arguments).apply(warnings::add);
        return warnings;
    }

    @AfterEach
    void allowAgents() {
        AgentAccess.allow(true);
    }

    @Test
    void eachOptionWithoutEffectIsWarnedAbout() {
        assertThat(applied("-a")).isEmpty();
        for (String option : List.of("--cli-agent-addr", "--cli-agent-alias")) {
            assertThat(applied(option, "json")).singleElement().asString().contains(option, "has no effect");
        }
    }

    @Test
    void withoutTheAgentNoSocketIsOpened() {
        MemberCalls calls = _ -> new CompletableFuture<>();

        assertThat(applied("--cliagent=false")).isEmpty();

        try (AgentSocket _ = AgentSocket.open(new ProcessInfo("controller", "no-agent", "v2.1.0"), calls)) {
            assertThatThrownBy(() -> LocalController.find(
                            Optional.of(ProcessHandle.current().pid()), Optional.of("no-agent"), Duration.ofMinutes(1)))
                    .isInstanceOf(NodeException.class);
        }
    }
}
