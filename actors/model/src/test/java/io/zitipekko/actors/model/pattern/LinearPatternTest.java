package io.zitipekko.actors.model.pattern;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class LinearPatternTest {
    private static final List<String> PARTS = List.of(
            "a",
            "b",
            "(",
            "(",
            ")",
            ")",
            "(?:",
            "(?i)",
            "(?s:",
            "(?P<n>",
            "[",
            "[^",
            "]",
            "[:alpha:]",
            "-",
            "\\Q",
            "\\E",
            "\\]",
            "\\[",
            "\\)",
            "\\(",
            "{1000}",
            "{1000}",
            "{30,}",
            "{2,400}",
            "{",
            "}",
            "|",
            "\\x{41}",
            "\\p{L}",
            "\\d",
            "?",
            "*",
            "^",
            "\\");

    @Test
    void aPatternThatMakesOthersTryEveryWayTakesNoTime() {
        LinearPattern words = LinearPattern.compile("^(?:[a-z0-9]+-?){1,10}$");

        assertThat(words.matches("a".repeat(5_000) + " ")).isFalse();
        assertThat(LinearPattern.compile("(.*)".repeat(15) + "x").matches("y".repeat(1000)))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "^a+$, a, true",
        "b, abc, true",
        "^b, abc, false",
        "\\d, ٣, false",
        "a$, 'a\n', false",
        "^\\p{Greek}+$, λόγος, true"
    })
    void meansTheSameAsInOpenZiti(String pattern, String text, boolean found) {
        assertThat(LinearPattern.compile(pattern).isFoundIn(text)).isEqualTo(found);
    }

    @ParameterizedTest
    @ValueSource(strings = {"(?=a)b", "(?<!a)b", "(a)\\1", "(", "a{1001}", "[z-a]", "a++"})
    void whatTheEngineDoesNotKnowIsRefusedByName(String pattern) {
        assertThatThrownBy(() -> LinearPattern.compile(pattern))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageEndingWith("'");
    }

    @Test
    void aPatternThatGrowsWhenItIsCompiledIsRefusedBefore() {
        for (String huge : List.of(
                "(a{1000}){1000}",
                "((a{100}){100}){100}",
                "(a{1000})(?i){1000}",
                "(a{1000})\\Q\\E{1000}",
                "([)]a{1000}){1000}",
                "a{1000}".repeat(500))) {
            assertThatThrownBy(() -> LinearPattern.compile(huge)).as(huge).hasMessageContaining("10000 elements");
        }
        assertThatThrownBy(() -> LinearPattern.compile("(".repeat(1000) + ")".repeat(1000)))
                .hasMessageContaining("nested more than 200 deep");
        assertThatThrownBy(() -> LinearPattern.compile("a".repeat(5000))).hasMessageContaining("up to 4096");
        assertThat(LinearPattern.compile("(?:".repeat(200) + "a" + ")".repeat(200))
                        .matches("a"))
                .isTrue();
    }

    @Test
    void whateverIsAdmittedCompilesToASmallProgram() {
        Random random = new Random(4711);
        int compiled = 0;
        for (int round = 0; round < 20_000; round++) {
            StringBuilder pattern = new StringBuilder();
            for (int parts = 1 + random.nextInt(12); parts > 0; parts--) {
                pattern.append(PARTS.get(random.nextInt(PARTS.size())));
            }
            try {
                PatternSize.check(pattern.toString());
                assertThat(Pattern.compile(pattern.toString()).programSize())
                        .as("%s", pattern)
                        .isLessThan(3 * PatternSize.MAX_SIZE);
                compiled++;
            } catch (PatternSyntaxException | IllegalArgumentException refused) {
                // Most of them are no patterns.
            }
        }
        assertThat(compiled).isGreaterThan(1000);
    }

    @Test
    void aTextCanBeReadForAWhileOnly() {
        java.util.regex.Pattern endless = java.util.regex.Pattern.compile("^(?:[a-z0-9]+-?){1,20}$");

        assertThatThrownBy(() -> endless.matcher(new TimedText("a".repeat(63) + " ", Duration.ofMillis(50)))
                        .find())
                .isInstanceOf(TooSlowException.class);
    }
}
