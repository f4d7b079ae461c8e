package io.zitipekko.actors.controller.login.password;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.AuthPolicy.PasswordComplexity;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PasswordRulesTest {
    private final InMemoryModel model = InMemoryModel.create();

    @BeforeEach
    void aStrictPolicy() {
        AuthPolicy before =
                model.view().get(AuthPolicies.TYPE, AuthPolicies.DEFAULT).orElseThrow();
        model.propose(new Proposal(
                        List.of(
                                Samples.put(Samples.identity("anna")),
                                new Change.Put<>(
                                        AuthPolicies.TYPE,
                                        before.with()
                                                .updbMinPasswordLength(8)
                                                .updbComplexity(new PasswordComplexity(true, true, true))
                                                .build(),
                                        before)),
                        Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    @ParameterizedTest
    @CsvSource({
        "Ab1!, 4 characters",
        "Ab1!\uD83D\uDD11\uD83D\uDD11, 6 characters",
        "abcdef1!, mixed case",
        "ABCDEF1!, mixed case",
        "Abcdefg!, a digit",
        "Abcdefg1, a special character"
    })
    void aPasswordThatLacksSomethingIsToldWhat(String password, String missing) {
        assertThat(PasswordRules.broken(model.view(), new IdentityId("anna"), password))
                .hasValueSatisfying(text -> assertThat(text).contains(missing).doesNotContain(password));
    }

    @Test
    void aPasswordWithEverythingIsGood() {
        assertThat(PasswordRules.broken(model.view(), new IdentityId("anna"), "Äbcdef 1"))
                .isEmpty();
    }
}
