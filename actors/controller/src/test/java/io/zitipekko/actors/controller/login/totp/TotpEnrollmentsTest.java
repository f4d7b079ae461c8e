package io.zitipekko.actors.controller.login.totp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.login.LoginAttempts;
import io.zitipekko.actors.controller.login.LoginAttempts.Outcome;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.writer.BeforeProposal;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TotpEnrollmentsTest {
    private static final IdentityId ANNA = new IdentityId("anna");
    private static final Proposal.Author AUTHOR = Proposal.Author.CONTROLLER;
    /** As long as a recovery code, but in lower case. */
    private static final String WRONG = "wrong1";

    /** Lets no check wait for another, as if each came to a controller of its own. */
    private static final LoginAttempts AT_ONCE = new LoginAttempts() {
        @Override
        public CompletionStage<Outcome> password(AuthenticatorId authenticator, String password) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <T> CompletionStage<T> totp(IdentityId identity, Supplier<CompletionStage<T>> check) {
            return check.get();
        }
    };

    private final InMemoryModel model = InMemoryModel.create();
    private volatile Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private final TotpEnrollments passwords = controller();

    /** One of several controllers over the same model. */
    private TotpEnrollments controller() {
        return new TotpEnrollments(model, AT_ONCE, "vpn.test", new TimeOrderedIds(() -> now), () -> now);
    }

    @BeforeEach
    void anIdentity() {
        get(model.propose(new Proposal(List.of(Samples.put(Samples.identity("anna"))), AUTHOR)));
    }

    @Test
    void anEnrollmentCountsOnceItsFirstCodeWasGiven() {
        Mfa mfa = get(passwords.enroll(ANNA, AUTHOR));

        assertThat(get(passwords.check(ANNA, code(mfa)))).isFalse();
        assertThat(get(passwords.verify(ANNA, "000000", AUTHOR))).isFalse();
        assertThat(Mfas.enrolled(model.view(), ANNA)).isFalse();
        assertThat(get(passwords.verify(ANNA, code(mfa), AUTHOR))).isTrue();
        assertThat(Mfas.enrolled(model.view(), ANNA)).isTrue();
    }

    @Test
    void anIdentityHasOneEnrollment() {
        get(passwords.enroll(ANNA, AUTHOR));

        assertThatThrownBy(() -> get(passwords.enroll(ANNA, AUTHOR)))
                .hasCauseInstanceOf(ModelException.class)
                .extracting(failure -> ((ModelException) failure.getCause()).kind())
                .isEqualTo(ModelException.Kind.NOT_UNIQUE);
    }

    @Test
    void anEnrollmentThatIsVerifiedWhileSomebodyRemovesItIsRemovedOnlyWithACode() {
        Mfa mfa = get(passwords.enroll(ANNA, AUTHOR));
        BeforeProposal verifying = new BeforeProposal(model, () -> get(passwords.verify(ANNA, code(mfa), AUTHOR)));
        TotpEnrollments other =
                new TotpEnrollments(verifying, AT_ONCE, "vpn.test", new TimeOrderedIds(() -> now), () -> now);

        assertThat(get(other.remove(ANNA, "", AUTHOR))).isFalse();

        assertThat(Mfas.enrolled(model.view(), ANNA)).isTrue();
    }

    @Test
    void aCodeIsTakenOnceThroughAllControllers() throws Exception {
        Mfa mfa = enrolled();
        String code = code(mfa);

        assertThat(atOnce(20, () -> controller().check(ANNA, code))).containsOnlyOnce(true);
        assertThat(get(passwords.check(ANNA, code))).isFalse();
    }

    @Test
    void theLastCodeIsTakenAgainAfterACertificateWhileItIsValid() {
        Mfa mfa = enrolled();
        String earlier = TotpCode.at(mfa.secret(), now.minusSeconds(30));
        String code = code(mfa);
        assertThat(get(passwords.check(ANNA, code))).isTrue();

        assertThat(get(passwords.checkAfterCertificate(ANNA, code))).isTrue();
        assertThat(get(passwords.checkAfterCertificate(ANNA, code))).isTrue();
        assertThat(get(passwords.checkAfterCertificate(ANNA, earlier)))
                .as("the code before")
                .isFalse();
        assertThat(get(passwords.check(ANNA, code))).as("after a password").isFalse();
        now = now.plusSeconds(60);
        assertThat(get(passwords.checkAfterCertificate(ANNA, code)))
                .as("too late")
                .isFalse();
    }

    @Test
    void theSessionTellsWhetherACertificateOpenedIt() {
        Mfa mfa = enrolled();
        get(model.propose(new Proposal(
                List.of(
                        Samples.put(Samples.certificate("c", "anna")),
                        Samples.put(Samples.password("p", "anna", "anna")),
                        Samples.put(Samples.apiSession("by-key", "anna", "c")),
                        Samples.put(Samples.apiSession("by-password", "anna", "p"))),
                AUTHOR)));
        String code = code(mfa);
        assertThat(get(passwords.check(ANNA, code))).isTrue();

        assertThat(get(passwords.check(ANNA, code, new ApiSessionId("by-password"))))
                .isFalse();
        assertThat(get(passwords.check(ANNA, code, new ApiSessionId("by-key")))).isTrue();
    }

    @Test
    void theCodeOfTheLoginCountsOnceMoreForItsOwnSessionOnly() {
        Mfa mfa = enrolled();
        Instant login = now;
        String code = code(mfa);
        assertThat(get(passwords.check(ANNA, code))).isTrue();
        now = now.plusSeconds(20);

        assertThat(get(controller().checkApp(ANNA, code, login))).isTrue();
        assertThat(get(passwords.checkApp(ANNA, code))).isFalse();
        assertThat(get(passwords.checkApp(ANNA, code, login.minusSeconds(90))))
                .as("a session with an older log-in")
                .isFalse();
        assertThat(get(passwords.checkApp(ANNA, "no", login))).isFalse();
        now = now.plusSeconds(60);
        assertThat(get(passwords.checkApp(ANNA, code, login))).as("too late").isFalse();
    }

    @Test
    void theCodeThatTheAppStillShowsConfirmsSeveralActions() {
        Mfa mfa = get(passwords.enroll(ANNA, AUTHOR));
        String code = code(mfa);
        assertThat(get(passwords.verify(ANNA, code, AUTHOR))).isTrue();

        assertThat(get(passwords.recoveryCodes(ANNA, code))).contains(mfa.recoveryCodes());
        assertThat(get(passwords.renewRecoveryCodes(ANNA, code, AUTHOR))).hasSize(20);
        assertThat(get(passwords.check(ANNA, code))).as("one log-in").isTrue();
        assertThat(get(passwords.check(ANNA, code))).as("another log-in").isFalse();
        assertThat(get(passwords.recoveryCodes(ANNA, code))).isPresent();
        assertThat(get(passwords.check(ANNA, code))).as("another log-in").isFalse();
        assertThat(get(passwords.removeDuringLogin(ANNA, code, AUTHOR)))
                .as("the first factor alone")
                .isFalse();
        assertThat(get(passwords.remove(ANNA, code, AUTHOR))).isTrue();
    }

    @Test
    void aCodeBeforeThatOfTheLastLoginConfirmsNothing() {
        Mfa mfa = enrolled();
        String earlier = code(mfa);
        now = now.plusSeconds(30);
        assertThat(get(passwords.check(ANNA, code(mfa)))).isTrue();

        assertThat(get(passwords.recoveryCodes(ANNA, earlier))).isEmpty();
        assertThat(get(passwords.remove(ANNA, earlier, AUTHOR))).isFalse();
    }

    @Test
    void aCodeThatIsGivenAgainIsNoGuess() {
        Mfa mfa = enrolled();
        String code = code(mfa);
        assertThat(get(passwords.check(ANNA, code))).isTrue();

        for (int i = 0; i <= Mfa.FREE_WRONG_CODES; i++) {
            assertThat(get(passwords.check(ANNA, code))).isFalse();
        }

        assertThat(mfa().wrongCodes()).isZero();
    }

    @Test
    void textsThatCannotBeCodesDoNotLockTheirUserOut() {
        Mfa mfa = enrolled();

        for (int i = 0; i < 2 * Mfa.FREE_WRONG_CODES; i++) {
            assertThat(get(passwords.check(ANNA, ""))).isFalse();
            assertThat(get(passwords.check(ANNA, "8f4b48er"))).isFalse();
            assertThat(get(passwords.recoveryCodes(ANNA, mfa.recoveryCodes().get(0))))
                    .isEmpty();
        }

        assertThat(mfa().wrongCodes()).isZero();
        assertThat(get(passwords.check(ANNA, code(mfa)))).isTrue();
    }

    @Test
    void aRecoveryCodeIsTakenOnceAndVerifiesNoEnrollment() {
        Mfa mfa = get(passwords.enroll(ANNA, AUTHOR));
        String recovery = mfa.recoveryCodes().get(7);

        assertThat(get(passwords.verify(ANNA, recovery, AUTHOR))).isFalse();
        assertThat(get(passwords.verify(ANNA, code(mfa), AUTHOR))).isTrue();
        assertThat(get(passwords.check(ANNA, recovery))).isTrue();
        assertThat(get(passwords.check(ANNA, recovery))).isFalse();
        assertThat(mfa().recoveryCodes()).hasSize(19).doesNotContain(recovery);
    }

    @Test
    void guessesAreCountedInEveryControllerAndSlowedDownFurtherAndFurther() throws Exception {
        Mfa mfa = enrolled();

        assertThat(atOnce(100, () -> controller().check(ANNA, WRONG))).doesNotContain(true);
        assertThat(mfa().wrongCodes()).isEqualTo(Mfa.FREE_WRONG_CODES);
        assertThat(get(controller().check(ANNA, code(mfa))))
                .as("the right one, too early")
                .isFalse();
        now = now.plusSeconds(31);
        assertThat(get(passwords.check(ANNA, WRONG))).isFalse();
        now = now.plusSeconds(31);
        assertThat(get(passwords.check(ANNA, code(mfa))))
                .as("a minute is asked")
                .isFalse();
        now = now.plusSeconds(31);
        assertThat(get(passwords.check(ANNA, code(mfa)))).isTrue();
        assertThat(mfa().wrongCodes()).isZero();
    }

    @Test
    void aYearOfGuessingIsSomeHundredTries() {
        Mfa mfa = enrolled();
        Instant end = now.plus(Duration.ofDays(365));

        for (Instant time = now; time.isBefore(end); ) {
            mfa = mfa.withWrongCode(time);
            time = mfa.pausedUntil() == null ? time : mfa.pausedUntil();
        }

        assertThat(mfa.wrongCodes()).isLessThan(400);
    }

    @Test
    void recoveryCodesAreShownAndReplacedForACode() {
        Mfa mfa = enrolled();

        assertThat(get(passwords.recoveryCodes(ANNA, mfa.recoveryCodes().get(0))))
                .as("a recovery code shows no others")
                .isEmpty();
        assertThat(get(passwords.recoveryCodes(ANNA, code(mfa)))).contains(mfa.recoveryCodes());
        assertThat(get(passwords.renewRecoveryCodes(ANNA, "no", AUTHOR))).isEmpty();
        List<String> renewed =
                get(passwords.renewRecoveryCodes(ANNA, mfa.recoveryCodes().get(0), AUTHOR));
        assertThat(renewed).hasSize(20).doesNotContainAnyElementsOf(mfa.recoveryCodes());
        assertThat(mfa().recoveryCodes()).isEqualTo(renewed);
    }

    @Test
    void aVerifiedEnrollmentIsRemovedForACode() {
        Mfa mfa = enrolled();

        assertThat(get(passwords.remove(ANNA, "", AUTHOR))).isFalse();
        assertThat(get(passwords.remove(ANNA, code(mfa), AUTHOR))).isTrue();
        assertThat(model.view().all(Mfas.TYPE)).isEmpty();
        get(passwords.enroll(ANNA, AUTHOR));
        assertThat(get(passwords.remove(ANNA, "", AUTHOR))).as("not verified").isTrue();
    }

    @Test
    void theAddressForAppsNamesNetworkAndIdentityAsTextOnly() {
        Mfa mfa = get(passwords.enroll(ANNA, AUTHOR));

        assertThat(passwords.provisioningUrl(mfa, "an na&secret=x"))
                .isEqualTo("otpauth://totp/vpn.test:an%20na%26secret%3Dx?issuer=vpn.test&secret=" + mfa.secret());
        assertThat(mfa.toString())
                .doesNotContain(mfa.secret(), mfa.recoveryCodes().get(0));
    }

    /** An enrollment that counts; the code that verified it belongs to an earlier step. */
    @Test
    void aPauseThatBeganWhileTheClockWasAheadEndsWithItsCorrection() {
        Mfa mfa = enrolled();
        now = now.plusSeconds(7200);
        assertThat(get(passwords.check(ANNA, code(mfa)))).isTrue();
        for (int i = 0; i < Mfa.FREE_WRONG_CODES; i++) {
            get(passwords.check(ANNA, WRONG));
        }
        assertThat(mfa().paused(now.minusSeconds(60)))
                .as("at a controller that is a little behind")
                .isTrue();

        now = now.minusSeconds(7200);

        assertThat(get(passwords.check(ANNA, code(mfa)))).isTrue();
        assertThat(get(passwords.check(ANNA, code(mfa))))
                .as("the same code again")
                .isFalse();
    }

    @Test
    void anEnrollmentThatBeganWhileTheClockWasAheadCountsFromItsVerification() {
        Mfa mfa = get(passwords.enroll(ANNA, AUTHOR));
        now = now.minusSeconds(7200);

        assertThat(get(passwords.verify(ANNA, code(mfa), AUTHOR))).isTrue();

        assertThat(mfa().meta().createdAt()).isEqualTo(now);
    }

    private Mfa enrolled() {
        Mfa mfa = get(passwords.enroll(ANNA, AUTHOR));
        assertThat(get(passwords.verify(ANNA, code(mfa), AUTHOR))).isTrue();
        now = now.plusSeconds(60);
        return mfa;
    }

    private String code(Mfa mfa) {
        return TotpCode.at(mfa.secret(), now);
    }

    private Mfa mfa() {
        return model.view().find(Mfas.TYPE, Mfas.BY_IDENTITY, "anna").orElseThrow();
    }

    private static List<Boolean> atOnce(int times, java.util.function.Supplier<CompletionStage<Boolean>> check)
            throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            List<Future<Boolean>> under = new ArrayList<>();
            for (int i = 0; i < times; i++) {
                under.add(threads.submit(() -> get(check.get())));
            }
            List<Boolean> out = new ArrayList<>();
            for (Future<Boolean> one : under) {
                out.add(one.get());
            }
            return out;
        } finally {
            threads.shutdownNow();
        }
    }

    private static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
