package io.zitipekko.actors.router.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.actors.router.NoControllerException;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelClosedException;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.ChannelHeaders;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlHeader;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.pekko.actor.Cancellable;
import org.junit.jupiter.api.Test;

final class ControllerConnectionsTest {
    private static final Message REQUEST = Message.of(1, Headers.EMPTY, new byte[0]);
    private static final Message ANSWER = Message.of(2, Headers.EMPTY, new byte[0]);
    private static final Message REFUSAL = Message.of(
            1,
            Headers.builder().bool(ControlHeader.ASK_ANOTHER_CONTROLLER, true).build(),
            "no terminators");

    private final ControllerConnections connections = new ControllerConnections(this::whenSilent);
    private String revision = "rev";
    private final List<String> asked = new ArrayList<>();
    private final List<Runnable> waiting = new ArrayList<>();
    /** The controllers whose channels are closed. */
    private final Set<String> closed = new HashSet<>();

    private Cancellable whenSilent(Runnable look) {
        waiting.add(look);
        return new Cancellable() {
            @Override
            public boolean cancel() {
                return waiting.remove(look);
            }

            @Override
            public boolean isCancelled() {
                return !waiting.contains(look);
            }
        };
    }

    /** @param answer completes the requests of this channel */
    private ControllerId connect(String id, CompletableFuture<Message> answer) {
        ControllerId controller = new ControllerId(id);
        connections.add(controller, channel(id, answer), TransportAddress.parse("tls:localhost:1280"));
        return controller;
    }

    private Channel channel(String id, CompletableFuture<Message> answer) {
        return (Channel) Proxy.newProxyInstance(
                Channel.class.getClassLoader(),
                new Class<?>[] {Channel.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "isClosed" -> closed.contains(id);
                    case "handshake" ->
                        Message.of(
                                2,
                                Headers.builder()
                                        .string(
                                                ChannelHeaders.HELLO_VERSION,
                                                "v2.1.0|" + revision + "|date|linux|amd64")
                                        .bool(ControlHeader.BINDS_WITHOUT_SESSION, !id.equals("older"))
                                        .build(),
                                new byte[0]);
                    case "hurryHeartbeat" -> null;
                    case "equals" -> proxy == arguments[0];
                    case "request" -> {
                        asked.add(id);
                        yield answer;
                    }
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private CompletableFuture<Message> request(ControllerPreference preference) {
        return connections
                .request(preference, Lane.HIGH, REQUEST, Duration.ofSeconds(1))
                .toCompletableFuture();
    }

    @Test
    void reportsNoConnectionBeforeTheFirst() {
        assertThat(connections.everConnected()).isFalse();
    }

    @Test
    void tellsTheStateOfEachController() {
        ControllerId first = connect("ctrl1", new CompletableFuture<>());
        ControllerId second = connect("ctrl2", new CompletableFuture<>());
        connections.leaderIs(second);
        connections.measured(first, Duration.ofSeconds(9));
        connections.measured(second, Duration.ofMillis(2));

        assertThat(connections.status())
                .extracting(
                        ControllerConnections.Status::id,
                        ControllerConnections.Status::leader,
                        ControllerConnections.Status::responsive,
                        ControllerConnections.Status::latency,
                        ControllerConnections.Status::version)
                .containsExactly(
                        tuple(first, false, false, Duration.ofSeconds(9), "v2.1.0"),
                        tuple(second, true, true, Duration.ofMillis(2), "v2.1.0"));
    }

    @Test
    void remembersADisconnectedController() {
        ControllerId controller = new ControllerId("ctrl1");
        Channel channel = channel("ctrl1", new CompletableFuture<>());
        connections.add(controller, channel, TransportAddress.parse("tls:localhost:1280"));
        connections.remove(controller, channel);

        assertThat(connections.connected()).isEmpty();
        assertThat(connections.everConnected()).isTrue();
    }

    @Test
    void prefersAMeasuredControllerToOneThatHasJustStarted() {
        connect("new", CompletableFuture.completedFuture(ANSWER));
        ControllerId slow = connect("slow", CompletableFuture.completedFuture(ANSWER));
        connections.measured(slow, Duration.ofSeconds(2));

        request(ControllerPreference.MAX_RESPONSIVE).join();

        assertThat(asked).containsExactly("slow");
    }

    @Test
    void asksTheNextControllerWhenTheFirstDiesBeforeItsAnswer() {
        CompletableFuture<Message> dying = new CompletableFuture<>();
        connections.measured(connect("dying", dying), Duration.ofMillis(1));
        connect("other", CompletableFuture.completedFuture(ANSWER));

        CompletableFuture<Message> answer = request(ControllerPreference.MAX_RESPONSIVE);
        dying.completeExceptionally(new ChannelClosedException("killed"));

        assertThat(answer).isCompletedWithValue(ANSWER);
        assertThat(asked).containsExactly("dying", "other");
    }

    @Test
    void aDialGoesToTheNextControllerWhenTheFirstFallsSilent() {
        CompletableFuture<Message> frozen = new CompletableFuture<>();
        ControllerId first = connect("frozen", frozen);
        ControllerId other = connect("other", CompletableFuture.completedFuture(ANSWER));
        connections.measured(first, Duration.ofMillis(1));
        connections.measured(other, Duration.ofMillis(5));
        List<Message> late = new ArrayList<>();
        CompletableFuture<Message> answer = connections
                .request(ControllerPreference.MAX_RESPONSIVE, Lane.HIGH, REQUEST, Duration.ofSeconds(30), late::add)
                .toCompletableFuture();

        assertThat(answer).isNotDone();
        threeSecondsLater();

        assertThat(answer).isCompletedWithValue(ANSWER);
        assertThat(asked).containsExactly("frozen", "other");
        frozen.complete(REQUEST);
        assertThat(late).containsExactly(REQUEST);
        request(ControllerPreference.MAX_RESPONSIVE).join();
        assertThat(asked).endsWith("other");
    }

    /** It may be cut off from the others, or lack a router. */
    @Test
    void aRefusedDialGoesToTheNextControllerIfTheFirstSaysThatItMayLackSomething() {
        connections.measured(connect("cut off", CompletableFuture.completedFuture(REFUSAL)), Duration.ofMillis(1));
        CompletableFuture<Message> second = new CompletableFuture<>();
        connections.measured(connect("second", second), Duration.ofMillis(5));

        CompletableFuture<Message> answer = dial();
        assertThat(answer).isNotDone();
        second.complete(ANSWER);

        assertThat(answer).isCompletedWithValue(ANSWER);
        assertThat(asked).containsExactly("cut off", "second");

        closed.add("second");
        assertThat(dial()).as("nobody else is there").isCompletedWithValue(REFUSAL);
    }

    @Test
    void aLateRefusalOfASilentControllerDoesNotEndTheDialAtTheNextOne() {
        CompletableFuture<Message> frozen = new CompletableFuture<>();
        connections.measured(connect("frozen", frozen), Duration.ofMillis(1));
        CompletableFuture<Message> second = new CompletableFuture<>();
        connections.measured(connect("second", second), Duration.ofMillis(5));
        CompletableFuture<Message> answer = dial();
        threeSecondsLater();

        frozen.complete(REFUSAL);

        assertThat(answer).isNotDone();
        second.complete(ANSWER);
        assertThat(answer).isCompletedWithValue(ANSWER);
    }

    private CompletableFuture<Message> dial() {
        return connections
                .request(ControllerPreference.MAX_RESPONSIVE, Lane.HIGH, REQUEST, Duration.ofSeconds(30), _ -> {})
                .toCompletableFuture();
    }

    private void threeSecondsLater() {
        List<Runnable> due = List.copyOf(waiting);
        waiting.clear();
        due.forEach(Runnable::run);
    }

    @Test
    void aPulseWithoutAnAnswerMovesTheWaitingDialAndTheNextOnes() {
        revision = "ziti-pekko-0.8.0";
        connections.measured(connect("frozen", new CompletableFuture<>()), Duration.ofMillis(1));
        ControllerId second = connect("second", new CompletableFuture<>());
        ControllerId third = connect("third", new CompletableFuture<>());
        connections.pulse();
        connections.measured(second, Duration.ofMillis(2));
        connections.measured(third, Duration.ofMillis(3));
        CompletableFuture<Message> waits = dial();

        connections.pulse();
        assertThat(asked).containsExactly("frozen", "second");

        connections.measured(second, Duration.ofMillis(2));
        threeSecondsLater();
        assertThat(List.of(waits, dial())).noneMatch(CompletableFuture::isDone);
        assertThat(asked).containsExactly("frozen", "second", "second");
    }

    @Test
    void aPulseDoesNotJudgeOlderControllers() {
        connections.measured(connect("first", new CompletableFuture<>()), Duration.ofMillis(1));
        connect("second", new CompletableFuture<>());

        connections.pulse();
        connections.pulse();

        assertThat(connections.status()).allMatch(ControllerConnections.Status::responsive);
    }

    @Test
    void aDialWaitsForASlowHostWhileItsControllerLives() {
        CompletableFuture<Message> slowHost = new CompletableFuture<>();
        ControllerId first = connect("first", slowHost);
        connect("other", CompletableFuture.completedFuture(ANSWER));
        connections.measured(first, Duration.ofMillis(1));
        CompletableFuture<Message> answer = connections
                .request(ControllerPreference.MAX_RESPONSIVE, Lane.HIGH, REQUEST, Duration.ofSeconds(30), _ -> {})
                .toCompletableFuture();

        connections.measured(first, Duration.ofMillis(1));
        threeSecondsLater();

        assertThat(answer).isNotDone();
        assertThat(asked).containsExactly("first");
    }

    @Test
    void aDialWhoseControllerDisconnectsIsNotSentToAThirdOne() {
        CompletableFuture<Message> dying = new CompletableFuture<>();
        connections.measured(connect("dying", dying), Duration.ofMillis(1));
        connections.measured(connect("second", new CompletableFuture<>()), Duration.ofMillis(2));
        connections.measured(connect("third", new CompletableFuture<>()), Duration.ofMillis(3));
        connections.request(ControllerPreference.MAX_RESPONSIVE, Lane.HIGH, REQUEST, Duration.ofSeconds(30), _ -> {});
        List<Runnable> first = List.copyOf(waiting);

        closed.add("dying");
        dying.completeExceptionally(new ChannelClosedException("killed"));
        first.forEach(Runnable::run);

        assertThat(asked).containsExactly("dying", "second");
    }

    @Test
    void aDialGoesToAThirdControllerWhenTheFirstIsSilentAndTheSecondDisconnects() {
        CompletableFuture<Message> dying = new CompletableFuture<>();
        connections.measured(connect("frozen", new CompletableFuture<>()), Duration.ofMillis(1));
        connections.measured(connect("dying", dying), Duration.ofMillis(2));
        connections.measured(connect("third", CompletableFuture.completedFuture(ANSWER)), Duration.ofMillis(3));
        CompletableFuture<Message> answer = connections
                .request(ControllerPreference.MAX_RESPONSIVE, Lane.HIGH, REQUEST, Duration.ofSeconds(30), _ -> {})
                .toCompletableFuture();
        threeSecondsLater();

        closed.add("dying");
        dying.completeExceptionally(new ChannelClosedException("killed"));

        assertThat(answer).isCompletedWithValue(ANSWER);
        assertThat(asked).containsExactly("frozen", "dying", "third");
    }

    @Test
    void aClosedChannelGetsNoRequests() {
        ControllerId controller = connect("ctrl1", new CompletableFuture<>());
        connections.leaderIs(controller);
        closed.add("ctrl1");

        for (ControllerPreference preference : List.of(
                ControllerPreference.MAX_RESPONSIVE,
                ControllerPreference.LEADER,
                ControllerPreference.only(controller))) {
            assertThatThrownBy(request(preference)::join).hasCauseInstanceOf(NoControllerException.class);
        }
    }

    @Test
    void bindsNeedAServiceSessionOnlyWhileAnOlderControllerIsConnected() {
        assertThat(connections.needsBindSessions()).isFalse();
        connect("current", new CompletableFuture<>());
        assertThat(connections.needsBindSessions()).isFalse();

        connect("older", new CompletableFuture<>());

        assertThat(connections.needsBindSessions()).isTrue();
    }

    @Test
    void anAnsweredDialLeavesNoTimer() {
        CompletableFuture<Message> reply = new CompletableFuture<>();
        connect("ctrl1", reply);
        CompletableFuture<Message> answer = dial();
        assertThat(waiting).hasSize(1);

        reply.complete(ANSWER);

        assertThat(answer).isCompletedWithValue(ANSWER);
        assertThat(waiting).isEmpty();
    }

    @Test
    void aRequestForOneControllerFailsWithIt() {
        CompletableFuture<Message> dying = new CompletableFuture<>();
        ControllerId owner = connect("dying", dying);
        connect("other", CompletableFuture.completedFuture(ANSWER));

        CompletableFuture<Message> answer = request(ControllerPreference.only(owner));
        dying.completeExceptionally(new ChannelClosedException("killed"));

        assertThatThrownBy(answer::join)
                .isInstanceOf(CompletionException.class)
                .hasCauseInstanceOf(ChannelClosedException.class);
        assertThat(asked).containsExactly("dying");
    }
}
