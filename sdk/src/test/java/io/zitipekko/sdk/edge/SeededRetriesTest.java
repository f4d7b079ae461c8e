package io.zitipekko.sdk.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.sdk.edge.SimulatedRouter.Kernel;
import io.zitipekko.sdk.edge.SimulatedRouter.Kind;
import io.zitipekko.sdk.http.BusyServer;
import io.zitipekko.sdk.watch.RouterReturn;
import io.zitipekko.transport.seeded.Dice;
import io.zitipekko.transport.seeded.SeededRuns;
import io.zitipekko.transport.xgress.end.SimulatedTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Crowds with the real {@link RouterPath}, {@link RouterReturn} and {@link BusyServer} at a server of limited capacity, in simulated time. */
@Tag("slow")
@Tag("long")
class SeededRetriesTest {
    private static final long SECOND = 1_000_000_000L;
    /** The seconds that the router needs for a crowd's handshakes. */
    private static final List<Integer> OVERLOADS = List.of(10, 30, 60);

    static LongStream seeds() {
        return SeededRuns.seeds(2);
    }

    /** Clients that have joined one after another. One in ten hosts a service, and for one in fifty a user waits. */
    private static final class Crowd {
        final SimulatedTime time = new SimulatedTime();
        final List<SimulatedClient> clients = new ArrayList<>();
        final SimulatedRouter router;
        final Dice dice;
        long startedAt;
        /** Attempts to connect to the controller, and the part of them that were made after the server's start. */
        int calls;

        int callsAfterStart;

        Crowd(long seed, Kind kind, int overload) {
            dice = new Dice(seed);
            router = new SimulatedRouter(time, kind);
            for (int i = 0; i < overload * SimulatedRouter.HANDSHAKES_PER_SECOND; i++) {
                Urgency urgency = i % 50 == 0 ? Urgency.AWAITED : i % 10 == 1 ? Urgency.IN_USE : Urgency.IDLE;
                SimulatedClient client =
                        new SimulatedClient(time, router.client(Kernel.TELLS), urgency, dice.below(Integer.MAX_VALUE));
                clients.add(client);
                client.connect();
                time.advance(SECOND / SimulatedRouter.HANDSHAKES_PER_SECOND + dice.below(10_000_000));
            }
            time.advance(SECOND);
            router.accepted = 0;
        }

        Crowd ofTunnelers() {
            for (SimulatedClient client : clients) {
                ChannelAttempt.Starter toServer = router.client(Kernel.TELLS);
                client.followServices(
                        (session, address, known) -> {
                            calls++;
                            callsAfterStart += startedAt == 0 ? 0 : 1;
                            return toServer.start(session, address, known);
                        },
                        dice.below(Integer.MAX_VALUE));
            }
            return this;
        }

        Crowd restart() {
            router.stop();
            time.advance(5 * SECOND + dice.below(1_000_000_000));
            router.start();
            startedAt = time.nanoTime();
            for (int second = 0; second < 300 && !areAllBack(); second++) {
                time.advance(SECOND);
            }
            return this;
        }

        boolean areAllBack() {
            return clients.stream().allMatch(client -> client.connectedAt > startedAt);
        }

        double secondsAway(SimulatedClient client) {
            return (double) (client.connectedAt - startedAt) / SECOND;
        }

        double meanSecondsAway(Urgency urgency) {
            return clients.stream()
                    .filter(client -> client.urgency == urgency)
                    .mapToDouble(this::secondsAway)
                    .average()
                    .orElseThrow();
        }

        /** The connections that a client opens in a minute of waiting. */
        double pressure() {
            return router.accepted
                    * 60
                    / clients.stream().mapToDouble(this::secondsAway).sum();
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theLargerTheOverloadTheLessOftenEachClientTries(long seed) {
        for (Kind kind : Kind.values()) {
            double before = Double.MAX_VALUE;
            for (int overload : OVERLOADS) {
                Crowd crowd = new Crowd(seed, kind, overload).restart();

                String run = "-Dziti.seed=%s, a router that %s, with %s s of work".formatted(seed, kind, overload);
                assertThat(crowd.areAllBack()).as("all are back: " + run).isTrue();
                assertThat(crowd.router.accepted).as("connections: " + run).isLessThan(5 * crowd.clients.size());
                assertThat(crowd.pressure()).as("pressure: " + run).isLessThan(before);
                assertThat(crowd.router.raced).as("raced handshakes: " + run).isZero();
                assertThat(crowd.clients.stream()
                                .mapToDouble(crowd::secondsAway)
                                .max()
                                .orElseThrow())
                        .as("seconds until all are back: " + run)
                        .isLessThan(1.5 * overload);
                before = crowd.pressure();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void tunnelersLeaveTheControllerAloneUntilTheyAreBackHoweverLongThatTakes(long seed) {
        for (Kind kind : Kind.values()) {
            for (int overload : OVERLOADS) {
                Crowd crowd = new Crowd(seed, kind, overload).ofTunnelers().restart();

                String run = "-Dziti.seed=%s, a server that %s, with %s s of work".formatted(seed, kind, overload);
                assertThat(crowd.areAllBack()).as("all are back: " + run).isTrue();
                assertThat(crowd.callsAfterStart)
                        .as("calls to the controller: " + run)
                        .isLessThan(crowd.clients.size() / 20);
                assertThat(crowd.router.accepted).as("connections: " + run).isLessThan(4 * crowd.clients.size());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aTunnelerThatReachesNoRouterAsksForNewOnesLessOftenButEveryMinute(long seed) {
        Crowd crowd = new Crowd(seed, Kind.ADMITS, 10).ofTunnelers();
        crowd.router.stop();
        crowd.time.advance(6 * SECOND);
        assertThat(crowd.calls).isGreaterThanOrEqualTo(crowd.clients.size());
        crowd.time.advance(120 * SECOND);
        crowd.calls = 0;

        crowd.time.advance(600 * SECOND);

        assertThat(crowd.calls).isBetween(10 * crowd.clients.size(), 20 * crowd.clients.size());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aControllerThatTurnsAClientAwayGetsNoMoreHandshakesHoweverOftenItsPartsRetry(long seed) {
        for (int retriesPerSecond : List.of(2, 20, 200)) {
            SimulatedTime time = new SimulatedTime();
            BusyServer controller = new BusyServer(time::nanoTime, new SplittableRandom(seed));
            int handshakes = 0;

            for (int retry = 0; retry < 60 * retriesPerSecond; retry++) {
                if (controller.refusal().isEmpty()) {
                    handshakes++;
                    controller.turnedAway(new IOException("busy"));
                }
                time.advance(SECOND / retriesPerSecond);
            }

            assertThat(handshakes)
                    .as("-Dziti.seed=%s, %s retries a second", seed, retriesPerSecond)
                    .isBetween(20, 40);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void hostsAndClientsWithAUserReturnBeforeIdleOnes(long seed) {
        Crowd crowd = new Crowd(seed, Kind.ADMITS, 60).restart();

        assertThat(List.of(crowd.meanSecondsAway(Urgency.AWAITED), crowd.meanSecondsAway(Urgency.IN_USE)))
                .allMatch(seconds -> seconds < crowd.meanSecondsAway(Urgency.IDLE));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aCrowdKeepsItsChannelsToARouterThatIsSlow(long seed) {
        for (int seconds : List.of(3, 12, 40)) {
            Crowd crowd = new Crowd(seed, Kind.ADMITS, 10);
            List<EdgeChannel> channels =
                    crowd.clients.stream().map(client -> client.channel).toList();

            crowd.router.stall(Duration.ofSeconds(seconds));
            channels.forEach(EdgeChannel::expectAnswer);
            crowd.time.advance((seconds + 20) * SECOND);

            assertThat(crowd.clients.stream()
                            .map(client -> client.path.working().orElseThrow()))
                    .as("the channels after %s s", seconds)
                    .containsExactlyElementsOf(channels);
            assertThat(crowd.router.accepted)
                    .as("connections in %s s: few of each host, and none of the others", seconds)
                    .isLessThanOrEqualTo(10 * (seconds / 5));
        }
    }
}
