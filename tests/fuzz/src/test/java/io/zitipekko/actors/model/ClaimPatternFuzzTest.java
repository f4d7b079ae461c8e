package io.zitipekko.actors.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.actors.model.entity.JoinRule;
import io.zitipekko.actors.model.entity.JoinRuleBuilder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** A join rule's pattern matches exactly the values that the textbook algorithm finds. The input is {@code PATTERN=VALUE}. */
class ClaimPatternFuzzTest {
    static Stream<byte[]> texts() {
        return Stream.of(
                        "refs/heads/*=refs/heads/a/b",
                        "refs/heads/main=refs/heads/main2",
                        "main=Main",
                        "a.c=abc",
                        "ab*ba=aba",
                        "a*bc*c=abc",
                        "*a*a*=banana",
                        "**=",
                        "*a".repeat(50) + "b=" + "a".repeat(150))
                .map(text -> text.getBytes(StandardCharsets.ISO_8859_1));
    }

    @MethodSource("texts")
    @FuzzTest
    void aPatternMatchesWholeValues(byte[] bytes) {
        String[] parts =
                (new String(bytes, 0, Math.min(bytes.length, 256), StandardCharsets.ISO_8859_1) + "=").split("=", 3);
        JoinRule rule = JoinRuleBuilder.builder()
                .claims(Map.of("claim", List.of(parts[0])))
                .build();

        assertThat(rule.allows("claim", parts[1])).isEqualTo(matches(parts[0], parts[1]));
    }

    private static boolean matches(String pattern, String value) {
        boolean[] reached = new boolean[value.length() + 1];
        reached[0] = true;
        for (int p = 0; p < pattern.length(); p++) {
            boolean star = pattern.charAt(p) == '*';
            boolean[] next = new boolean[reached.length];
            next[0] = star && reached[0];
            for (int v = 1; v < next.length; v++) {
                next[v] = star ? reached[v] || next[v - 1] : reached[v - 1] && pattern.charAt(p) == value.charAt(v - 1);
            }
            reached = next;
        }
        return reached[value.length()];
    }
}
