package io.zitipekko.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.packaging.SourceTree.Result;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The scripts' {@code beside} and {@code collect}. */
@EnabledOnOs(OS.LINUX)
@Tag("full")
@Isolated("starts processes")
class BackgroundStepsTest {
    private SourceTree tree;

    @BeforeEach
    void aTreeWithTheSteps(@TempDir Path folder) throws Exception {
        tree = new SourceTree(folder).with(".gitignore", "tests/system/support/steps.sh");
    }

    private Result script(String lines) throws Exception {
        tree.write("script.sh", "set -euo pipefail\n. tests/system/support/steps.sh\n" + lines + "\n");
        // A script that fails keeps its temporary folder.
        return tree.attempt("mkdir -p target; TMPDIR=$PWD/target bash script.sh");
    }

    @Test
    void aStepPassesAlthoughBashHasForgottenIt() throws Exception {
        // A bare 'wait' makes bash forget a job, as the reuse of its PID does.
        Result result = script("beside step echo its output; wait; collect step");

        assertThat(result.output()).contains("its output");
        assertThat(result.code()).isZero();
    }

    @Test
    void aStepFailsAtItsFirstFailingCommandAlthoughOneOfItsNameHasPassed() throws Exception {
        Result result = script("beside step true; wait; two() { false; echo went on; }; beside step two; collect step");

        assertThat(result.output()).contains("step has failed").doesNotContain("went on");
        assertThat(result.code()).isOne();
    }

    @Test
    void aStepThatIsKilledFails() throws Exception {
        Result result = script("die() { kill -9 $BASHPID; }; beside step die; collect step");

        assertThat(result.output()).contains("step has failed");
        assertThat(result.code()).isOne();
    }
}
