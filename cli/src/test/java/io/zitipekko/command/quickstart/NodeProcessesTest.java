package io.zitipekko.command.quickstart;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.node.NodeException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeProcessesTest {
    @TempDir
    Path logs;

    @Test
    void noNodeStartsAfterTheOthersWereStopped() {
        NodeProcesses processes = new NodeProcesses(logs, NodeProcesses.ownProgram());
        processes.close();

        assertThatThrownBy(() -> processes.start("late", "--version"))
                .isInstanceOf(NodeException.class)
                .hasMessageContaining("stopping");
    }
}
