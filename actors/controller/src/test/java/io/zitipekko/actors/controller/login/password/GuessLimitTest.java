package io.zitipekko.actors.controller.login.password;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.login.LoginCheck;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.transport.thread.Timers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class GuessLimitTest {
    private static final LoginCheck WRONG = new LoginCheck.Failed("wrong password");
    private static final LoginCheck RIGHT = new LoginCheck.Passed(
            Samples.identity("anna"),
            new AuthenticatorId("updb"),
            Optional.empty(),
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    private Instant now = Samples.THEN;
    private GuessLimit limit = new GuessLimit(() -> now, Timers.withoutSystem());

    private CompletableFuture<LoginCheck> attempt(String from, LoginCheck result) {
        return limit.run(from, "anna", () -> CompletableFuture.completedStage(result))
                .toCompletableFuture();
    }

    private void useUpFreeGuesses(String from) {
        IntStream.range(0, GuessLimit.FREE_FOR_ONE_USER)
                .forEach(_ -> assertThat(attempt(from, WRONG)).isCompleted());
    }

    @Test
    void afterItsFreeGuessesAnAddressWaitsAndThenIsRefusedWhileOthersLogIn() {
        useUpFreeGuesses("192.0.2.1:1000");

        List<CompletableFuture<LoginCheck>> next = IntStream.range(0, 4)
                .mapToObj(i -> attempt("192.0.2.1:" + (2000 + i), WRONG))
                .toList();

        assertThat(next.subList(0, 3)).noneMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(next.get(3)).isCompletedExceptionally();
        assertThat(attempt("192.0.2.2:1000", RIGHT)).isCompletedWithValue(RIGHT);
        now = now.plus(Duration.ofMinutes(1));
        assertThat(attempt("192.0.2.1:1000", RIGHT)).isCompletedWithValue(RIGHT);
    }

    @Test
    void guessesThatRunSideBySideGainNothingAndLeaveNoDebt() {
        CompletableFuture<LoginCheck> hashed = new CompletableFuture<>();
        List<CompletableFuture<LoginCheck>> answers = IntStream.range(0, 60)
                .mapToObj(_ -> limit.run("192.0.2.1:1000", "anna", () -> hashed).toCompletableFuture())
                .toList();

        hashed.complete(WRONG);

        assertThat(answers)
                .filteredOn(CompletableFuture::isCompletedExceptionally)
                .hasSize(60 - GuessLimit.FREE_FOR_ONE_USER - 3);
        now = now.plusSeconds(8);
        assertThat(attempt("192.0.2.1:1000", RIGHT)).isCompletedWithValue(RIGHT);
    }

    @Test
    void oneAddressHasFewChecksRunningAndCannotHoldUpAnother() {
        CompletableFuture<LoginCheck> hashed = new CompletableFuture<>();
        List<String> begun = new ArrayList<>();
        List<CompletableFuture<LoginCheck>> answers = IntStream.range(0, 150)
                .mapToObj(user -> limit.run("192.0.2.1:1000", "user" + user, () -> {
                            begun.add("user" + user);
                            return hashed;
                        })
                        .toCompletableFuture())
                .toList();

        assertThat(begun).hasSize(GuessLimit.MAX_RUNNING);
        assertThat(attempt("192.0.2.2:1000", RIGHT)).isCompletedWithValue(RIGHT);

        hashed.complete(RIGHT);

        assertThat(answers)
                .filteredOn(answer -> !answer.isCompletedExceptionally())
                .hasSize(GuessLimit.MAX_RUNNING + GuessLimit.MAX_WAITING)
                .allMatch(CompletableFuture::isDone);
    }

    @Test
    void anotherUserBehindTheSameAddressWaitsOnlyIfManyUsersAreTried() {
        IntStream.range(0, 200)
                .forEach(_ -> assertThat(attempt("192.0.2.1:1000", WRONG)).isNotNull());
        assertThat(limit.run("192.0.2.1:1000", "ben", () -> CompletableFuture.completedStage(RIGHT)))
                .isCompletedWithValue(RIGHT);

        assertThat(IntStream.range(0, GuessLimit.FREE_FOR_ALL_USERS)
                        .mapToObj(i -> limit.run(
                                        "192.0.2.1:1000", "user" + i, () -> CompletableFuture.completedStage(WRONG))
                                .toCompletableFuture()))
                .anyMatch(CompletableFuture::isCompletedExceptionally);
    }

    @Test
    void anIpv6NetworkCountsAsOneAddress() {
        useUpFreeGuesses("[2001:db8::1]:1000");

        assertThat(IntStream.range(2, 6).mapToObj(i -> attempt("[2001:db8::" + i + "]:1000", WRONG)))
                .anyMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(attempt("[2001:db8:0:1::1]:1000", RIGHT)).isCompletedWithValue(RIGHT);
    }

    @Test
    void rightPasswordsNeverWait() {
        assertThat(IntStream.range(0, 200).mapToObj(_ -> attempt("192.0.2.1:1000", RIGHT)))
                .allMatch(done -> RIGHT.equals(done.getNow(null)));
    }
}
