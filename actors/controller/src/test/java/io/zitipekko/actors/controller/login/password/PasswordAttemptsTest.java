package io.zitipekko.actors.controller.login.password;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.login.password.PasswordAttempts.Outcome;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.actors.model.writer.MemberModel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PasswordAttemptsTest {
    private static final AuthenticatorId ID = new AuthenticatorId("updb");
    private static final IdentityId ANNA = new IdentityId("anna");
    private static final String RIGHT = "correct horse";

    private final InMemoryModel model = InMemoryModel.create();
    private final ExecutorService threads = Executors.newFixedThreadPool(4);
    private final PasswordHashing passwords = new PasswordHashing(new BoundedWork(threads, 200, "hashing"));
    private volatile Instant now = Instant.parse("2030-01-01T00:00:00Z");

    /** One of several, or the same after a restart. */
    private PasswordAttempts controller() {
        return new PasswordAttempts(model, passwords, () -> now);
    }

    @BeforeEach
    void aUserWithThreeAttempts() {
        put(Samples.put(Samples.identity("anna")));
        put(new Change.Put<>(
                Authenticators.TYPE,
                new Authenticator(ID, Samples.META, ANNA, get(passwords.hash("anna", RIGHT))),
                null));
        policy(3, 15);
    }

    @AfterEach
    void end() {
        threads.shutdownNow();
    }

    @Test
    void wrongPasswordsCountInEveryControllerAndAcrossRestarts() {
        assertThat(get(controller().attempt(ID, "wrong"))).isEqualTo(Outcome.WRONG);
        now = now.plus(Duration.ofDays(30));
        assertThat(get(controller().attempt(ID, "wrong"))).isEqualTo(Outcome.WRONG);
        assertThat(anna().disabled(now)).isFalse();
        assertThat(get(controller().attempt(ID, "wrong"))).isEqualTo(Outcome.WRONG);

        assertThat(anna().disabledUntil()).isEqualTo(now.plus(Duration.ofMinutes(15)));
        assertThat(get(controller().attempt(ID, RIGHT))).isEqualTo(Outcome.LOCKED_OUT);
        now = now.plus(Duration.ofMinutes(16));
        assertThat(get(controller().attempt(ID, RIGHT))).isEqualTo(Outcome.RIGHT);
    }

    @Test
    void aProgramWithAnOldPasswordDoesNotLockOutItsUser() {
        PasswordAttempts attempts = controller();
        for (int i = 0; i < 10; i++) {
            assertThat(get(attempts.attempt(ID, "old"))).isEqualTo(Outcome.WRONG);
        }

        assertThat(stored().wrongAttempts()).isEqualTo(1);
        get(attempts.attempt(ID, "guess"));
        get(attempts.attempt(ID, "old"));
        assertThat(anna().disabled(now)).as("three guesses").isTrue();
    }

    @Test
    void aRightPasswordIsNoEntryOfTheLogUnlessItEndsACount() {
        PasswordAttempts attempts = controller();
        long index = model.view().index();

        get(attempts.attempt(ID, RIGHT));
        assertThat(model.view().index()).isEqualTo(index);
        get(attempts.attempt(ID, "wrong"));
        get(attempts.attempt(ID, RIGHT));
        assertThat(model.view().index()).isEqualTo(index + 2);
        assertThat(stored().wrongAttempts()).isZero();
    }

    @Test
    void guessesThatComeTogetherAreNoMoreThanGuessesInARow() {
        PasswordAttempts attempts = controller();
        List<CompletionStage<Outcome>> guesses = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            guesses.add(attempts.attempt(ID, "guess " + i));
        }

        assertThat(guesses.stream().map(PasswordAttemptsTest::get).filter(Outcome.WRONG::equals))
                .hasSize(3);
    }

    @Test
    void aLockOutWithoutATimeLastsUntilSomebodyEnablesButNotThatOfTheDefaultAdministrator() {
        policy(1, 0);
        get(controller().attempt(ID, "wrong"));
        assertThat(anna().disabledAt()).isEqualTo(now);
        assertThat(anna().disabledUntil()).isNull();

        Identity administrator = Identities.defaultAdministrator(new IdentityId("admin"), Samples.META, "admin");
        put(new Change.Put<>(Identities.TYPE, administrator, null));
        AuthenticatorId id = new AuthenticatorId("admin");
        put(new Change.Put<>(
                Authenticators.TYPE,
                new Authenticator(id, Samples.META, administrator.id(), get(passwords.hash("admin", RIGHT))),
                null));
        get(controller().attempt(id, "wrong"));
        assertThat(model.view()
                        .get(Identities.TYPE, administrator.id())
                        .orElseThrow()
                        .disabledUntil())
                .isEqualTo(now.plus(Duration.ofHours(1)));
    }

    @Test
    void whatCannotBeWrittenCountsHere() {
        MemberModel cutOff = new MemberModel(model);
        cutOff.withoutLeader(true);
        PasswordAttempts attempts = new PasswordAttempts(cutOff, passwords, () -> now);

        for (int i = 0; i < 3; i++) {
            assertThat(get(attempts.attempt(ID, "wrong " + i))).isEqualTo(Outcome.WRONG);
        }

        assertThat(get(attempts.attempt(ID, RIGHT))).isEqualTo(Outcome.LOCKED_OUT);
    }

    @Test
    void allControllersLearnOfWrongPasswordsAsSoonAsThereIsALeader() {
        MemberModel cutOff = new MemberModel(model);
        cutOff.withoutLeader(true);
        PasswordAttempts attempts = new PasswordAttempts(cutOff, passwords, () -> now);
        get(attempts.attempt(ID, "wrong"));
        get(attempts.attempt(ID, "wrong, too"));
        assertThat(stored().wrongAttempts()).isZero();

        cutOff.withoutLeader(false);
        put(Samples.put(Samples.identity("somebody")));

        Awaitility.await().until(() -> stored().wrongAttempts() == 2);
        assertThat(get(controller().attempt(ID, "wrong"))).isEqualTo(Outcome.WRONG);
        assertThat(anna().disabled(now)).isTrue();
    }

    @Test
    void withoutALimitNothingIsCounted() {
        policy(0, 0);
        for (int i = 0; i < 10; i++) {
            get(controller().attempt(ID, "wrong"));
        }

        assertThat(stored().wrongAttempts()).isZero();
        assertThat(get(controller().attempt(ID, RIGHT))).isEqualTo(Outcome.RIGHT);
    }

    private void policy(int attempts, int minutes) {
        AuthPolicy before =
                model.view().get(AuthPolicies.TYPE, AuthPolicies.DEFAULT).orElseThrow();
        put(new Change.Put<>(
                AuthPolicies.TYPE,
                before.with()
                        .updbMaxAttempts(attempts)
                        .updbLockoutMinutes(minutes)
                        .build(),
                before));
    }

    private Identity anna() {
        return model.view().get(Identities.TYPE, ANNA).orElseThrow();
    }

    private Authenticator.Password stored() {
        return (Authenticator.Password)
                model.view().get(Authenticators.TYPE, ID).orElseThrow().credential();
    }

    private void put(Change change) {
        get(model.propose(new Proposal(List.of(change), Proposal.Author.CONTROLLER)));
    }

    private static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
