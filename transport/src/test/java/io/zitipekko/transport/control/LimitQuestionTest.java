package io.zitipekko.transport.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class LimitQuestionTest {
    @Test
    void eachQuestionKeepsTheNameThatOlderTunnelersRead() {
        Map<LimitQuestion, String> names = Map.of(
                new LimitQuestion.Client("i", "s", ""), "i\ndial\ns\n",
                new LimitQuestion.Paths("i", "s", "db"), "i\npaths\ns\ndb",
                new LimitQuestion.Host("i", "s", "{\n}"), "i\nhost\ns\n{\n}",
                new LimitQuestion.KnownFault("i", "s"), "i\nknown\ns\n",
                new LimitQuestion.Ports("i", "s", ""), "i\nknown\ns\n{}",
                new LimitQuestion.OneTarget("i", "db:1"), "i\nknown\n\ndb:1",
                new LimitQuestion.AnyTarget("i"), "i\nknown\n\n");

        names.forEach((question, name) -> {
            assertThat(question.name()).isEqualTo("identity-limits:" + name);
            assertThat(LimitQuestion.parse(name)).contains(question);
        });
    }
}
