package io.zitipekko.actors.tunneler.allow;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.fuzz.Bounds;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Stored limits: an {@link IllegalArgumentException}, or limits that are the same after they were stored again. */
class AllowListFuzzTest {
    static Stream<byte[]> seeds() {
        return Stream.of(
                        "--strict\n--allow-target=[fd00::/8]:1-9,*.a.test:80\n--allow-name none\n--allow-route=10.0.0.0/8",
                        "# a comment\r\n--no-host",
                        "--allow-target=any.",
                        "--allow-name=none.",
                        "--allow-target=" + "a.".repeat(5_000))
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("seeds")
    @FuzzTest
    void limitsComeBack(byte[] bytes) {
        // Under Jazzer, regular expressions allocate for each character.
        Bounds.hold(32 * bytes.length, () -> {
            AllowList limits;
            try {
                limits = AllowList.parse(new String(bytes, StandardCharsets.UTF_8));
            } catch (IllegalArgumentException refused) {
                return;
            }
            assertThat(AllowList.parse(String.join("\n", limits.options()))).isEqualTo(limits);
        });
    }
}
