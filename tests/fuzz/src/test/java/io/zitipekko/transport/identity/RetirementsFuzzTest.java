package io.zitipekko.transport.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** The list of retired keys that a controller sends. */
class RetirementsFuzzTest {
    static Stream<String> lists() {
        return Stream.of("key " + "aB".repeat(32) + "\r\nrouter r.1\nlater kind\n", "key 12", "router");
    }

    @MethodSource("lists")
    @FuzzTest
    void aListIsRefusedOrSurvivesItsOwnText(String text) {
        Retirements list;
        try {
            list = Retirements.parse(text == null ? "" : text);
        } catch (IllegalArgumentException refused) {
            return;
        }
        assertThat(Retirements.parse(list.text())).isEqualTo(list);
    }
}
