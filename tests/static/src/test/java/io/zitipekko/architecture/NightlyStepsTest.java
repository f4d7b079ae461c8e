package io.zitipekko.architecture;

import static io.zitipekko.architecture.SourceTree.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A step that no workflow names would run only when somebody remembers it. */
final class NightlyStepsTest {
    /** The other steps share the work of these. */
    private static final List<String> PREPARATIONS = List.of("tools", "build", "package");

    @Test
    void theWorkflowRunsEachStepOnce() throws IOException {
        List<String> steps = words(".ci/nightly", "(?m)^step_(\\w+)\\(\\)");
        List<String> run = words(".github/workflows/nightly.yml", "(?m)^ {10}- (.*?)(?: --may-skip .*)?$");

        assertThat(run)
                .contains("races")
                .containsExactlyInAnyOrderElementsOf(steps.stream()
                        .filter(step -> !PREPARATIONS.contains(step))
                        .toList());
    }

    private static List<String> words(String file, String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(ROOT.resolve(file)))
                .results()
                .flatMap(found -> Stream.of(found.group(1).split(" ")))
                .toList();
    }
}
