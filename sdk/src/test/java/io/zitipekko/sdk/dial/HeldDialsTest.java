package io.zitipekko.sdk.dial;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.edge.Framing;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.xgress.end.SimulatedTime;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeldDialsTest {
    private static final ZitiException DOWN = new ZitiException(ZitiException.Kind.NO_CONTROLLER, "Connection refused");
    private static final ZitiException NO_HOST = refusal("service 'db' has no terminators", null);

    private final SimulatedTime time = new SimulatedTime();
    private boolean restarted;
    private final HeldDials dials = new HeldDials(time, Runnable::run, _ -> restarted);

    /** An attempt's way to the server, and the server's refusal. */
    private CompletableFuture<Void> way = CompletableFuture.failedFuture(DOWN);

    private ZitiException refusal;
    private CompletableFuture<Void> answer = CompletableFuture.completedFuture(null);
    private boolean frozen;
    private final List<String> discarded = new ArrayList<>();
    private int attempts;
    private int sent;

    private static ZitiException refusal(String reason, EdgeErrorCode code) {
        return ZitiException.refused("dial", reason, code, RetryHint.DEFAULT);
    }

    private HeldDials.Dial<String> dial(Framing framing) {
        return dials.of(
                "db",
                framing,
                progress -> {
                    attempts++;
                    progress.searching();
                    return way.thenCompose(_ -> {
                        progress.sending(() -> frozen);
                        sent++;
                        return answer.thenApply(_ -> {
                            if (refusal != null) {
                                throw refusal;
                            }
                            return "open";
                        });
                    });
                },
                discarded::add);
    }

    private CompletableFuture<String> start() {
        return dial(Framing.BYTES).start().toCompletableFuture();
    }

    private void serverAnswers(ZitiException with) {
        way = CompletableFuture.completedFuture(null);
        refusal = with;
    }

    private void serverFreezes() {
        serverAnswers(null);
        answer = new CompletableFuture<>();
        frozen = true;
    }

    private void serverThaws(ZitiException with) {
        frozen = false;
        refusal = with;
        answer.complete(null);
    }

    private void pass(long millis) {
        time.advance(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    @Test
    void manyConnectionsCostAsMuchAsOneAndAllOpenWhenTheServerIsBack() {
        List<CompletableFuture<String>> all =
                Stream.generate(this::start).limit(200).toList();
        pass(10_000);
        assertThat(attempts).isLessThan(40);

        serverAnswers(null);
        pass(600);

        assertThat(all).allMatch(dial -> "open".equals(dial.getNow(null)));
        assertThat(sent).isEqualTo(200);
    }

    @Test
    void aConnectionFailsAfterFifteenSecondsWithItsLastReason() {
        CompletableFuture<String> dial = start();
        pass(14_000);
        way = new CompletableFuture<>();
        pass(999);
        assertThat(dial).isNotDone();

        pass(1);
        way.complete(null);

        assertThat(dial)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .havingCause()
                .isSameAs(DOWN);
        assertThat(sent).isZero();
    }

    @Test
    void aConnectionWaitsForItsHostAfterAnOutage() {
        CompletableFuture<String> dial = start();
        pass(5000);
        serverAnswers(NO_HOST);
        pass(5000);

        serverAnswers(null);
        pass(600);

        assertThat(dial).isCompletedWithValue("open");
    }

    @Test
    void theLimitHoldsAtAFrozenServerAndWhatOpensLaterIsClosed() {
        serverFreezes();
        CompletableFuture<String> dial = start();
        pass(14_999);
        assertThat(dial).isNotDone();

        pass(1);
        assertThat(dial).isCompletedExceptionally();

        serverThaws(null);
        assertThat(discarded).containsExactly("open");
        assertThat(time.isIdle()).isTrue();
    }

    @Test
    void theLimitHoldsWhileTheFirstAttemptLooksForAServer() {
        way = new CompletableFuture<>();
        CompletableFuture<String> dial = start();
        pass(14_999);
        assertThat(dial).isNotDone();

        pass(1);
        assertThat(dial).isCompletedExceptionally();

        way.complete(null);
        assertThat(sent).isZero();
    }

    @Test
    void aSlowHostBehindAServerThatAnswersKeepsItsOwnTimeout() {
        serverAnswers(null);
        answer = new CompletableFuture<>();
        CompletableFuture<String> dial = start();
        pass(25_000);

        answer.complete(null);

        assertThat(dial).isCompletedWithValue("open");
        assertThat(time.isIdle()).isTrue();
    }

    @Test
    void aConnectionWaitsForItsHostAfterAFreeze() {
        serverFreezes();
        CompletableFuture<String> dial = start();
        pass(3000);
        serverThaws(NO_HOST);
        pass(2000);

        serverAnswers(null);
        pass(600);

        assertThat(dial).isCompletedWithValue("open");
    }

    @Test
    void aConnectionFollowsAHostThatMovesToAnotherChannel() {
        serverAnswers(refusal("channel closed: the host has moved to another channel", EdgeErrorCode.INTERNAL));
        CompletableFuture<String> dial = start();
        serverAnswers(NO_HOST);
        pass(600);

        serverAnswers(null);
        pass(600);

        assertThat(dial).isCompletedWithValue("open");
    }

    @Test
    void aMissingHostIsAwaitedOnlyJustAfterARestart() {
        serverAnswers(NO_HOST);
        assertThat(start()).isCompletedExceptionally();

        restarted = true;
        CompletableFuture<String> dial = start();
        pass(3000);
        assertThat(dial).isNotDone();

        restarted = false;
        pass(600);
        assertThat(dial).isCompletedExceptionally();
    }

    @Test
    void aRefusalIsImmediateAlsoJustAfterARestart() {
        restarted = true;
        for (ZitiException reason : List.of(
                refusal("no policies provide access", EdgeErrorCode.ACCESS_DENIED),
                refusal("connection refused", EdgeErrorCode.INTERNAL),
                new ZitiException(ZitiException.Kind.NO_CONTROLLER, "wrong server", new CertificateException()))) {
            serverAnswers(reason);

            assertThat(start()).as(reason.getMessage()).isCompletedExceptionally();
        }
    }

    @Test
    void aConnectionWhoseProgramHasGivenUpIsNotDialedLater() {
        HeldDials.Dial<String> dial = dial(Framing.BYTES);
        CompletableFuture<String> result = dial.start().toCompletableFuture();

        dial.giveUp();
        serverAnswers(null);
        pass(20_000);

        assertThat(result).isCompletedExceptionally();
        assertThat(sent).isZero();
        assertThat(time.isIdle()).isTrue();
    }

    @Test
    void theSameHoldsIfTheServersMachineIsDown() {
        way = new CompletableFuture<>();
        HeldDials.Dial<String> dial = dial(Framing.BYTES);
        dial.holding().thenRun(dial::giveUp);
        dial.start();

        pass(10_000);
        way.complete(null);

        assertThat(sent).isZero();
    }

    @Test
    void onlySoManyWaitAndUdpFlowsLeaveRoomForConnections() {
        assertThat(Stream.generate(() -> dial(Framing.DATAGRAMS).start().toCompletableFuture())
                        .limit(1000)
                        .filter(flow -> !flow.isDone()))
                .hasSize(HeldDials.MAX_HELD / 2);
        assertThat(Stream.generate(this::start).limit(1000).filter(dial -> !dial.isDone()))
                .hasSize(HeldDials.MAX_HELD / 2);

        pass(15_000);

        assertThat(start()).isNotDone();
    }
}
