package io.zitipekko.command.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.terminal.CommandFailure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class FirstConnectionTest {
    private final Deque<Map<String, String>> answers = new ArrayDeque<>();

    /** The last answer stays. */
    private FirstConnection after(Set<String> cutOff, List<Map<String, String>> given) {
        answers.addAll(given);
        return new FirstConnection(() -> answers.size() > 1 ? answers.remove() : answers.element(), cutOff, _ -> {});
    }

    @Test
    void itWaitsUntilEachIdentityIsConnected() {
        Map<String, String> connected = Map.of("a.json", "", "b.json", "");

        after(Set.of(), List.of(Map.of(), Map.of("a.json", "", "b.json", "not yet"), connected, connected))
                .await("");

        assertThat(answers).hasSize(1);
    }

    @Test
    void aServiceThatNeverConnectsIsAFailureWithTheReasonAndTheWaysOut() {
        FirstConnection connection = after(Set.of(), List.of(Map.of("a.json", "no route to host")));

        assertThatThrownBy(() -> connection.await("Allow it."))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContainingAll("has not connected", "(no route to host)", "Allow it.", "--no-wait");
    }

    @Test
    void aNetworkThatWasDownBeforeDoesNotFailAnother() {
        after(Set.of("old.json"), List.of(Map.of("old.json", "gone", "new.json", "")))
                .await("");
    }

    @Test
    void repeatingTheCommandDoesNotMakeItsFailureASuccess() {
        FirstConnection connection = after(Set.of("a.json"), List.of(Map.of("a.json", "no route to host")));

        assertThatThrownBy(() -> connection.await("")).hasMessageContaining("has not connected");
    }
}
