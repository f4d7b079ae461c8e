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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One round of the search for races. The stand-in for Maven behaves by its seed. */
@EnabledOnOs(OS.LINUX)
@Tag("full")
@Isolated("starts processes")
class RacesScriptTest {
    private SourceTree tree;

    @BeforeEach
    void aTreeWithAStandIn(@TempDir Path folder) throws Exception {
        tree = new SourceTree(folder).with(".gitignore", "tests/system/races.sh", "tests/system/support/steps.sh");
        tree.write("bin/mvn", """
                #!/bin/sh
                mkdir -p target/test-logs
                [ "$2" = -Dziti.order=3 ] || echo 'Tests: 5 passed'
                case $2 in
                  *=1) echo 'its lines' >target/test-logs/SomeIT.log
                       printf 'FAILED: SomeIT.races\\n  Its log: %s/target/test-logs/SomeIT.log\\n' "$PWD" ;;
                  *=4) seq 850 ;;
                  *=5) echo '12:00:00.000 ERROR some.Logger - it has failed' ;;
                  *=6) exit 1 ;;
                esac
                """);
        tree.commit();
    }

    private Result round(int seed) throws Exception {
        // A script that fails keeps its temporary folder.
        return tree.attempt("mkdir -p target; TMPDIR=$PWD/target SEED=" + seed + " tests/system/races.sh 0");
    }

    @Test
    void aFailureKeepsItsLogAndIsStillListedAfterARunThatPasses() throws Exception {
        Result failed = round(1);
        Result passed = round(2);

        assertThat(failed.code()).isOne();
        assertThat(failed.output()).contains("Its log: target/races/1/test-logs/SomeIT.log");
        assertThat(tree.run("cat target/races/1/test-logs/SomeIT.log")).contains("its lines");
        assertThat(passed.code()).isZero();
        assertThat(passed.output()).containsPattern("SomeIT.races: \\w+/1$");
    }

    @ParameterizedTest
    @CsvSource({"3, the build", "4, the output", "5, the output", "6, the build"})
    void aRoundFailsWithoutTestsOrWithOutputThatCannotBeRead(int seed, String culprit) throws Exception {
        Result result = round(seed);

        assertThat(result.code()).isOne();
        assertThat(result.output()).containsPattern(culprit + ": \\w+/" + seed);
    }
}
