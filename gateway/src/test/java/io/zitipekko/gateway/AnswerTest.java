package io.zitipekko.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class AnswerTest {
    @Test
    void aVisitorReadsThatTheMachineIsOfflineAndAnAdministratorTheCause() {
        Answer answer = Answer.unreachable("502 Bad Gateway", "service 'wiki' has no terminators", true);

        assertThat(answer.body())
                .contains("The machine that runs this web app is offline")
                .doesNotContain("terminators");
        assertThat(answer.reason()).endsWith("service 'wiki' has no terminators");
        assertThat(Answer.unreachable("502 Bad Gateway", "connection refused", true)
                        .body())
                .contains("cannot reach this web app: connection refused");
    }
}
