package io.zitipekko.claims;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.seeded.SeededRuns;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What a report says about access is what a client meets. Administrators, people, providers and thieves take steps in an order
 * that a seed decides. {@link SeededRuns} has the options.
 */
@Tag("slow")
final class SeededClaimsIT {
    /** So many runs take each kind of step, as those of a night do. */
    private static final int THOROUGH_RUNS = 30;

    private static final Set<String> UNUSED = new TreeSet<>(Coverage.WITH_STEP);

    static LongStream seeds() {
        return SeededRuns.seeds(2);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("long")
    void eachClaimHoldsAfterEachStep(long seed) {
        new SeededRuns<>(50, same -> new ClaimsRun(same, UNUSED)).check(seed);
    }

    @AfterAll
    static void manyRunsUseAllThatHasAStep() {
        if (seeds().count() >= THOROUGH_RUNS) {
            assertThat(UNUSED)
                    .as("what with-step.txt names, and no run has used")
                    .isEmpty();
        }
    }

    @Test
    void eachCommandCredentialAndWayInHasItsStep() {
        try (Network network = new Network()) {
            assertThat(new Coverage(new World(network)).all())
                    .as("give each new one a step and name it in with-step.txt, or give a reason in without-step.txt")
                    .containsExactlyInAnyOrderElementsOf(
                            Stream.concat(Coverage.WITH_STEP.stream(), Coverage.WITHOUT_STEP.stream())
                                    .toList());
        }
    }
}
