package io.zitipekko.transport.verified;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.KnownRetirements;
import io.zitipekko.transport.identity.Retirements;
import io.zitipekko.transport.identity.TestPki;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class PeerChecksTest {
    private static final long START = Duration.ofHours(1).toNanos();
    private static final PeerQuery QUERY =
            new PeerQuery("db", true, new TestPki("net").node("db1").clientChain());
    private static final Identity OWN = new TestPki("net").node("own");
    private static final Optional<VerifiedPeer> HOST = Optional.of(new VerifiedPeer("id", "db1"));

    private final List<CompletableFuture<Optional<VerifiedPeer>>> requests = new ArrayList<>();
    private final KnownRetirements retirements = new KnownRetirements();
    private long nanos = START;
    private final PeerChecks checks = new PeerChecks(new LocalEnd(
            () -> Optional.of(OWN.withRetirements(retirements)),
            _ -> {
                requests.add(new CompletableFuture<>());
                return requests.get(requests.size() - 1);
            },
            Runnable::run,
            () -> nanos));

    @BeforeEach
    void allowTheHost() {
        assertThat(check()).isNotDone();
        requests.get(0).complete(HOST);
    }

    private CompletableFuture<Optional<VerifiedPeer>> check() {
        return checks.check(QUERY, true).toCompletableFuture();
    }

    @Test
    void anOlderAnswerIsUsedUntilTheControllerTakesItBack() {
        nanos += PeerChecks.FRESH.toNanos();
        assertThat(check()).isCompletedWithValue(HOST);

        requests.get(1).complete(Optional.empty());

        assertThat(check()).isNotDone();
    }

    @Test
    void theAnswerThatAHostNeedsNoProofCountsOnlyForAMoment() {
        PeerQuery unproven = new PeerQuery("db", true, List.of());
        checks.excuse(unproven, "none");
        requests.get(1).complete(Optional.of(PeerQuery.ANYONE));
        assertThat(checks.excuse(unproven, "none")).isCompleted();

        nanos += Duration.ofSeconds(2).toNanos();

        assertThat(checks.excuse(unproven, "none")).isNotDone();
    }

    @Test
    void anExpiredAnswerDoesNotStandInForASilentController() {
        nanos += PeerChecks.VALID.toNanos();
        CompletableFuture<Optional<VerifiedPeer>> checked = check();

        requests.get(1).completeExceptionally(new IOException("unreachable"));

        assertThat(checked).isCompletedExceptionally();
    }

    @Test
    void aCheckWaitsForAnAnswerThatComesInTime() {
        nanos += PeerChecks.VALID.toNanos();
        CompletableFuture<Optional<VerifiedPeer>> checked = check();
        assertThat(checked).failsWithin(Duration.ofMillis(100)).withThrowableOfType(TimeoutException.class);

        requests.get(1).complete(HOST);

        assertThat(checked).isCompletedWithValue(HOST);
    }

    @Test
    void aFreshAnswerCostsNoRequest() {
        nanos += PeerChecks.FRESH.toNanos() - 1;

        assertThat(check()).isCompletedWithValue(HOST);
        assertThat(requests).hasSize(1);
    }

    @Test
    void aRetirementVoidsTheAnswersAndThoseThatAreOnTheirWay() {
        nanos += PeerChecks.FRESH.toNanos();
        var _ = check();

        retirements.learn(new Retirements(List.of(), List.of("r1")));

        assertThat(check()).isNotDone();
        requests.get(1).complete(HOST);
        assertThat(check()).isNotDone();
    }

    @Test
    void checksShareARequestUntilItTimesOutAfterTenSeconds() {
        nanos += PeerChecks.VALID.toNanos();
        var _ = check();

        nanos += Duration.ofSeconds(10).toNanos() - 1;
        assertThat(check())
                .failsWithin(Duration.ofSeconds(5))
                .withThrowableThat()
                .withMessageContaining("no controller has confirmed the host: timed out");
        assertThat(requests).hasSize(2);

        nanos++;
        assertThat(check()).isNotDone();
        assertThat(requests).hasSize(3);
    }

    @Test
    void aConnectionThatNeedsNoProofWaitsOnlyTwoSecondsForAController() {
        nanos += PeerChecks.VALID.toNanos();
        var _ = check();

        nanos += Duration.ofSeconds(2).toNanos();

        assertThat(checks.check(QUERY, false).toCompletableFuture())
                .succeedsWithin(Duration.ofSeconds(5))
                .isEqualTo(Optional.empty());
    }

    @Test
    void aRefusalSaysWhatThePeerMayNotDo() {
        CompletionStage<?> host = checks.check(QUERY.about("db2", ""), false);
        CompletionStage<?> dialer = checks.check(new PeerQuery("db", false, List.of()), false);

        requests.forEach(request -> request.complete(Optional.empty()));

        assertThatThrownBy(host.toCompletableFuture()::join)
                .hasMessageContaining("the host's")
                .hasMessageEndingWith("bind the service as instance 'db2'");
        assertThatThrownBy(dialer.toCompletableFuture()::join)
                .hasMessageContaining("the dialer's")
                .hasMessageEndingWith("dial the service");
    }
}
