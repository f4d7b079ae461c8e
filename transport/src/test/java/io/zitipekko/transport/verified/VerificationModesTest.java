package io.zitipekko.transport.verified;

import static io.zitipekko.transport.verified.Verification.AUTO;
import static io.zitipekko.transport.verified.Verification.OFF;
import static io.zitipekko.transport.verified.Verification.PREFERRED;
import static io.zitipekko.transport.verified.Verification.REQUIRED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.secret.SecretStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each mode admits, whatever the router and the controller do. The ends are joined directly, in the test's thread. */
final class VerificationModesTest {
    private static final DialTerms TERMS = new DialTerms("db", "", ByteString.emptyByteString());
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final VerifiedPeer PEER = new VerifiedPeer("id", "peer");

    private enum Controller {
        ALLOWS,
        REFUSES,
        IS_DOWN
    }

    private final Side dialing = new Side();
    private final Side hosting = new Side();
    private final DialingEnd dialer = new DialingEnd(dialing.end);
    private final HostingEnd host = new HostingEnd(hosting.end);
    private long nanos = Duration.ofHours(1).toNanos();

    @ParameterizedTest
    @CsvSource({
        "PREFERRED, REFUSES, ''",
        "AUTO, ALLOWS, ''",
        "AUTO, REFUSES, required unless a controller vouches",
        "AUTO, IS_DOWN, unreachable",
        "REQUIRED, ALLOWS, a verified connection is required"
    })
    void aPeerWithoutProofNeedsAModeOrAControllerThatExcusesIt(
            Verification mode, Controller controller, String refusal) {
        dialing.controller = controller;
        hosting.controller = controller;

        assertRefusal(new Dial(OFF).admit(mode), refusal);
        assertRefusal(new Dial(mode).finishWithoutProof(), refusal);
    }

    @ParameterizedTest
    @CsvSource({
        "PREFERRED, IS_DOWN, ''",
        "PREFERRED, REFUSES, verification failed",
        "AUTO, IS_DOWN, no controller has confirmed",
        "REQUIRED, IS_DOWN, no controller has confirmed"
    })
    void aProofNeedsAControllerUnlessItIsOnlyPreferred(Verification mode, Controller controller, String refusal) {
        dialing.controller = controller;
        assertRefusal(new Dial(mode).connect(REQUIRED), refusal);

        nanos += Session.LIFETIME.toNanos();
        dialing.controller = Controller.ALLOWS;
        hosting.controller = controller;
        assertRefusal(new Dial(REQUIRED).connect(mode), refusal);
    }

    @ParameterizedTest
    @CsvSource({"PREFERRED, ''", "AUTO, the host cannot verify", "REQUIRED, the host cannot verify"})
    void aHostWithoutACertificateAdmitsOnlyIfItNeedNotVerify(Verification mode, String refusal) {
        hosting.identity = null;
        hosting.controller = Controller.REFUSES;

        assertRefusal(new Dial(PREFERRED).admit(mode), refusal);
    }

    @Test
    void aDialerWithoutACertificateDialsOnlyIfItNeedNotVerify() {
        dialing.identity = null;
        dialing.controller = Controller.REFUSES;

        assertRefusal(new Dial(PREFERRED).finishWithoutProof(), "");
        assertRefusal(new Dial(AUTO).finishWithoutProof(), "the dialer cannot verify");
        assertRefusal(dialer.begin(TERMS, REQUIRED), "the dialer cannot verify");
    }

    @ParameterizedTest
    @CsvSource({"PREFERRED, REFUSES", "REQUIRED, ALLOWS"})
    void theControllerCanRaiseADialersModeButNotLowerIt(Verification mode, Controller controller) {
        dialing.controller = controller;
        Dial dial = new Dial(mode);

        dial.exchange.raiseToAuto();

        assertRefusal(dial.finishWithoutProof(), "a verified connection is required");
    }

    @Test
    void aResumeAsksAboutBothEndsAgain() {
        Dial dial = new Dial(REQUIRED);
        assertRefusal(dial.connect(REQUIRED), "");
        Admission.Proved admitted = (Admission.Proved) dial.admission.join();
        assertThat(admitted.dialer()).contains(PEER);

        nanos += PeerChecks.VALID.toNanos();
        dialing.controller = Controller.REFUSES;
        hosting.controller = Controller.REFUSES;

        assertRefusal(dial.exchange.again().get(), "bind the service");
        assertRefusal(host.again(dial.request, admitted).apply(REQUIRED), "dial the service");
    }

    @Test
    void aConnectionWithoutProofDoesNotResumeOnceProofIsRequired() {
        Dial dial = new Dial(OFF);
        Admission admitted = dial.admit(PREFERRED).join();

        assertRefusal(dial.exchange.again().get(), "");
        assertRefusal(host.again(dial.request, admitted).apply(PREFERRED), "");
        assertRefusal(host.again(dial.request, admitted).apply(REQUIRED), "opened without proof");
    }

    @Test
    void aHostsRefusalAfterTheHandshakeReachesTheDialerAndClosesTheCircuit() {
        Dial dial = new Dial(REQUIRED);
        var _ = dial.admit(REQUIRED).thenAccept(admitted -> ((Admission.Proved) admitted).refuse("the server is down"));

        assertRefusal(dial.finish(dial.ofHost.hello), "the host refused: the server is down");
        assertThat(dial.ofHost.closedFor).isEqualTo("the server is down");
    }

    @Test
    void aCircuitThatIsLostDuringTheHandshakeIsNotReportedAsAFailedProof() {
        Dial dial = new Dial(REQUIRED);
        CompletionStage<?> atTheHost = dial.admit(REQUIRED);
        MemoryWire cutOff = new MemoryWire();
        CompletionStage<?> atTheDialer = dial.exchange.finish(dial.ofHost.hello.toArray(), () -> cutOff, PATIENCE);

        dial.ofHost.lose("xgress unrouted");
        cutOff.lose("xgress unrouted");

        for (CompletionStage<?> outcome : List.of(atTheHost, atTheDialer)) {
            assertThatThrownBy(() -> outcome.toCompletableFuture().getNow(null))
                    .cause()
                    .hasMessage("the circuit closed during the handshake: xgress unrouted");
        }
    }

    @Test
    void aSilentHostIsNotReportedAsAFailedProof() {
        Dial dial = new Dial(REQUIRED);
        var _ = dial.admit(REQUIRED);

        assertThat(dial.exchange.finish(dial.ofHost.hello.toArray(), MemoryWire::new, Duration.ZERO))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .havingCause()
                .withMessage("the other end did not answer during the handshake");
    }

    @Test
    void aTicketThatWasRefusedForWantOfAControllerWorksLater() {
        assertRefusal(new Dial(REQUIRED).connect(REQUIRED), "");
        nanos += PeerChecks.VALID.toNanos();
        Dial dial = new Dial(REQUIRED);

        hosting.controller = Controller.IS_DOWN;
        assertRefusal(dial.admit(REQUIRED), "no controller has confirmed");
        hosting.controller = Controller.ALLOWS;

        assertRefusal(dial.admit(REQUIRED), "");
    }

    @Test
    void aRouterThatDropsTheHostsAnswerGetsNoConnectionIfProofIsRequired() {
        assertRefusal(new Dial(PREFERRED).dropAnswer(REQUIRED), "router 'router' or the dialer's has removed");
    }

    @Test
    void aRouterThatHasDroppedAnAnswerGetsNoneForTenMinutesUnlessProofIsRequired() {
        assertThat(new Dial(PREFERRED).dropAnswer(PREFERRED).join()).isInstanceOf(Admission.Classic.class);

        nanos += Duration.ofMinutes(10).toNanos() - 1;
        Dial dial = new Dial(PREFERRED);
        assertThat(dial.admit(PREFERRED).getNow(null)).isInstanceOf(Admission.Classic.class);
        assertThat(dial.admit(REQUIRED)).isNotDone();
        nanos++;
        assertThat(dial.admit(PREFERRED)).isNotDone();
    }

    @Test
    void aDialCannotBeReplayedWithItsTicketForAnotherSession() {
        for (Dial first : List.of(new Dial(REQUIRED), new Dial(REQUIRED))) {
            assertRefusal(first.connect(REQUIRED), "");
        }
        Dial later = new Dial(REQUIRED);

        assertThat(Offer.parse(later.request.marker().orElseThrow()).tickets()).hasSize(2);
        assertThat(later.admit(REQUIRED)).isCompleted();
        assertThat(later.admit(REQUIRED)).isNotDone();
    }

    @Test
    void oneDialerUsesUpNeitherTheSessionNorTheNumbersOfAnother() {
        List<DialingEnd> dialers = List.of(dialer, new DialingEnd(new Side().end));
        dialers.forEach(each -> assertRefusal(new Dial(each, REQUIRED).connect(REQUIRED), ""));

        dialers.forEach(
                each -> assertThat(new Dial(each, REQUIRED).admit(REQUIRED)).isCompleted());
    }

    @Test
    void aBurstOfFirstDialsWaitsUntilOneHasEnded() {
        List<Dial> burst = Stream.generate(() -> new Dial(REQUIRED)).limit(4).toList();
        CompletionStage<?> fifth = dialer.begin(TERMS, REQUIRED);

        burst.get(0).exchange.close();

        assertThat(fifth).isCompleted();
    }

    @Test
    void aHostWithTooManyHandshakesRefusesUntilOneHasEnded() {
        Queue<Runnable> waiting = new ArrayDeque<>();
        HostingEnd busy = new HostingEnd(
                new LocalEnd(hosting.end.identity(), hosting.end.controllers(), waiting::add, () -> nanos));
        HostingEnd.Request request = new Dial(REQUIRED).request;
        Supplier<CompletionStage<Admission>> admit = () -> busy.admit(request, REQUIRED, _ -> {
            throw new VerificationException("the circuit is closed");
        });
        CompletionStage<Admission> first = admit.get();
        Runnable beginFirst = waiting.remove();
        IntStream.range(1, HostingEnd.MAX_HANDSHAKES).forEach(_ -> {
            var _ = admit.get();
        });
        assertRefusal(admit.get(), "1024 handshakes in progress");

        waiting.clear();
        beginFirst.run();
        waiting.remove().run();

        assertRefusal(first, "the circuit is closed");
        assertThat(admit.get()).isNotDone();
    }

    private static void assertRefusal(CompletionStage<?> outcome, String reason) {
        if (reason.isEmpty()) {
            assertThat(outcome).isCompleted();
        } else {
            assertThatThrownBy(() -> outcome.toCompletableFuture().getNow(null))
                    .cause()
                    .isInstanceOf(VerificationException.class)
                    .hasMessageContaining(reason);
        }
    }

    private final class Side {
        Identity identity = LaterDialsTest.identity("peer");
        Controller controller = Controller.ALLOWS;
        final LocalEnd end = new LocalEnd(
                () -> Optional.ofNullable(identity),
                _ -> controller == Controller.IS_DOWN
                        ? CompletableFuture.failedStage(new IOException("unreachable"))
                        : CompletableFuture.completedStage(
                                Optional.of(PEER).filter(_ -> controller == Controller.ALLOWS)),
                Runnable::run,
                () -> nanos);
    }

    private final class Dial {
        final MemoryWire ofDialer = new MemoryWire();
        final MemoryWire ofHost = new MemoryWire(ofDialer);
        final DialingEnd.Exchange exchange;
        final HostingEnd.Request request;
        CompletableFuture<Admission> admission;

        Dial(Verification mode) {
            this(dialer, mode);
        }

        Dial(DialingEnd from, Verification mode) {
            exchange = from.begin(TERMS, mode).toCompletableFuture().getNow(null);
            request = new HostingEnd.Request(TERMS, Optional.of(exchange.publicKey()), exchange.offer(), "router");
        }

        /** Not done while the host waits for the dialer's TLS flight. */
        CompletableFuture<Admission> admit(Verification mode) {
            admission = host.admit(request, mode, hello -> {
                        ofHost.hello = hello;
                        return ofHost;
                    })
                    .toCompletableFuture();
            return admission;
        }

        CompletionStage<?> finish(ByteString answer) {
            try (exchange) {
                return exchange.finish(answer.toArray(), () -> ofDialer, PATIENCE);
            }
        }

        CompletionStage<?> finishWithoutProof() {
            try (KeyExchange classic = KeyExchange.generate()) {
                return finish(ByteString.fromArray(classic.publicKey()));
            }
        }

        /** The outcome at the dialer. */
        CompletionStage<?> connect(Verification ofTheHost) {
            CompletableFuture<ByteString> accepted = admit(ofTheHost)
                    .thenApply(
                            admitted -> ((Admission.Proved) admitted).accept().answer());
            return finish(accepted.getNow(ofHost.hello));
        }

        /** The dialer has seen no proof, and begins its stream. */
        CompletableFuture<Admission> dropAnswer(Verification ofTheHost) {
            var _ = admit(ofTheHost);
            finishWithoutProof();
            ofDialer.send(ByteString.fromArray(new byte[SecretStream.HEADER_BYTES]));
            return admission;
        }
    }
}
