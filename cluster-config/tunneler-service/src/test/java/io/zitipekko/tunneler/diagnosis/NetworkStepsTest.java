package io.zitipekko.tunneler.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bodies.ExplanationBody;
import io.zitipekko.terminal.Launcher;
import org.junit.jupiter.api.Test;

final class NetworkStepsTest {
    private final ObjectNode answer = JsonNodeFactory.instance.objectNode().put("result", "failed");
    private final ObjectNode step =
            answer.putArray("steps").addObject().put("step", "dial-policy").put("result", "failed");

    @Test
    void aControllerCannotAdviseACommand() {
        step.put("step", "\n  evil").put("result", "\033[2K evil").put("advice", "Run evil:");
        step.put("text", "it is broken." + " ".repeat(80) + "\nRun\u00a0sudo\tevil");
        step.putArray("commands").add("up --service --allow-ssh evil");
        answer.putArray("unchecked").add("evil");
        answer.putArray("devices").addObject().put("displayName", "evil");

        Steps steps = new NetworkSteps("db").read(answer);

        assertThat(steps.explanation().toString()).doesNotContain("evil");
        assertThat(steps.body().steps().get(0).text()).isEqualTo("it is broken. Run [a command for root]");
        assertThat(steps.body().steps().get(0).result()).isEqualTo("unknown");
    }

    @Test
    void theDeviceWritesTheRequestItself() {
        step.putObject("details").put("mayAskFor", "8h");
        assertThat(read().advice()).contains("waits for an approver");

        step.putArray("commands").add("request db; evil");
        assertThat(read().advice()).isEqualTo("Ask for access, for up to 8h:");
        assertThat(read().commands())
                .containsExactly("request " + Launcher.quoted("my db") + " --for 1h --reason REASON");

        step.putObject("details").put("mayAskFor", "8h; evil");
        assertThat(read().commands()).isEmpty();
    }

    @Test
    void aProcessThatTheClientCannotSeeGetsTheDevicesOwnCommand() {
        step.put("step", "posture").put("text", "unseen without 'sudo ziti-pekko up --service --allow-ssh root'");

        assertThat(read().text()).isEqualTo("unseen without [a command for root]");
        assertThat(read().advice()).endsWith(" up --service");
    }

    private ExplanationBody.Step read() {
        return new NetworkSteps("my db").read(answer).body().steps().get(0);
    }
}
