package io.zitipekko.sdk.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class FailoverTest {
    private final Failover<String> controllers = new Failover<>(List.of("a", "b", "c"));
    private final List<String> tried = new ArrayList<>();

    @Test
    void requestsBeginAtThePreferredControllerAndGoRound() {
        assertThat(controllers.prefer("b")).isTrue();
        assertThat(controllers.prefer("b")).isFalse();

        assertThat(controllers.inTurn()).containsExactly("b", "c", "a");
    }

    @Test
    void theFirstAnswerEndsTheSearch() throws Exception {
        assertThat(call(Map.of("a", new IOException("a is down")))).isEqualTo("b");
        assertThat(tried).containsExactly("a", "b");
    }

    @Test
    void aFailureThatMayNotBeRepeatedEndsTheSearchAndIsTheResult() {
        assertThatThrownBy(() ->
                        call(Map.of("a", new IOException("a is down"), "b", new IllegalStateException("refused"))))
                .hasMessage("refused");
        assertThat(tried).containsExactly("a", "b");
    }

    @Test
    void ifAllAreDownTheFailureNamesThePreferredOne() {
        assertThatThrownBy(() ->
                        call(Map.of("a", new IOException("a"), "b", new IOException("b"), "c", new IOException("c"))))
                .hasMessage("a");
        assertThat(tried).containsExactly("a", "b", "c");
    }

    private String call(Map<String, Exception> failures) throws Exception {
        return controllers.atAny(
                controller -> {
                    tried.add(controller);
                    if (failures.containsKey(controller)) {
                        throw failures.get(controller);
                    }
                    return controller;
                },
                IOException.class::isInstance);
    }
}
