package io.zitipekko.claims;

import io.zitipekko.transport.seeded.SeededRuns;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The claims about a machine that is in two networks. They have a world of their own, because real tunnelers cannot follow the jumps of
 * {@link SeededClaimsIT}'s clock. {@link SeededRuns} has the options.
 */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
@Tag("long")
final class SeededTunnelersIT {
    static LongStream seeds() {
        return SeededRuns.seeds(1);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void neitherNetworkReachesTheOtherOrTakesItsNames(long seed, @TempDir Path folder) {
        new SeededRuns<>(14, _ -> new TwoNetworksRun(folder)).check(seed);
    }
}
