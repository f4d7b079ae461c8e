package io.zitipekko.transport.dial;

import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import io.zitipekko.transport.text.Cause;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.Terminated;
import org.apache.pekko.io.Tcp;
import org.jspecify.annotations.Nullable;

/**
 * One dial (RFC 8305). Tries the addresses of a name one after the other. The next attempt starts when the previous one
 * has failed or 250 ms have passed. The first connection goes to the stream; the others are closed.
 *
 * <pre>
 *   stream --Connect(name)--> race --+--> ConnectAttempt(address 1) --> Pekko's TCP manager
 *      ^                             +--> ConnectAttempt(address 2) --> Pekko's TCP manager
 *      +------ Connected (from the connection itself) ------'
 * </pre>
 */
final class ConnectRace extends AbstractActorWithTimers {
    static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(250);
    /**
     * Time until this actor stops. Pekko closes a connection whose dialer stops before a stream has taken it over. A
     * stream that has not done so by then never will.
     */
    private static final Duration UNTIL_TAKEN = Duration.ofSeconds(5);

    /** An attempt is connected. */
    record Answered(ActorRef connection, Tcp.Connected connected) {}

    /** An attempt has failed. */
    record Failed(InetAddress address, Throwable reason) {}

    private record Known(List<InetAddress> addresses) {}

    private record Unknown(Throwable reason) {}

    private enum Time {
        NEXT_ATTEMPT,
        OVER,
        TAKEN
    }

    private final Tcp.Connect wanted;
    private final ActorRef stream;
    private final NameLookUps names;
    private final Queue<InetAddress> untried = new ArrayDeque<>();
    /** The outcome of each attempt: its failure, or empty while it may still succeed. */
    private final Map<InetAddress, Optional<Throwable>> tried = new LinkedHashMap<>();

    private boolean resolved;

    private ConnectRace(NameLookUps names, Tcp.Connect wanted, ActorRef stream) {
        this.names = names;
        this.wanted = wanted;
        this.stream = stream;
    }

    static Props props(NameLookUps names, Tcp.Connect wanted, ActorRef stream) {
        return Props.create(ConnectRace.class, () -> new ConnectRace(names, wanted, stream))
                .withDispatcher(EventLoopConfigurator.DISPATCHER);
    }

    @Override
    public void preStart() {
        // When the stream is cancelled, its attempts end, too.
        getContext().watch(stream);
        getTimers().startSingleTimer(Time.OVER, Time.OVER, timeout());
        ActorRef self = getSelf();
        names.addresses(wanted.remoteAddress().getHostString())
                .whenComplete((addresses, failure) ->
                        self.tell(failure == null ? new Known(addresses) : new Unknown(failure), ActorRef.noSender()));
    }

    private Duration timeout() {
        return Duration.ofNanos(wanted.timeout().get().toNanos());
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Known.class, known -> {
                    resolved = true;
                    untried.addAll(AddressOrder.interleaved(known.addresses()));
                    tryNext();
                })
                .match(Unknown.class, unknown -> fail(unknown.reason()))
                .match(Failed.class, failed -> {
                    tried.put(failed.address(), Optional.of(failed.reason()));
                    tryNext();
                })
                .match(Answered.class, this::succeed)
                .matchEquals(Time.NEXT_ATTEMPT, time -> tryNext())
                .matchEquals(Time.OVER, time -> fail(null))
                .match(Terminated.class, gone -> getContext().stop(getSelf()))
                .build();
    }

    private void tryNext() {
        InetAddress next = untried.poll();
        if (next != null) {
            tried.put(next, Optional.empty());
            getContext().actorOf(ConnectAttempt.props(wanted, next));
            getTimers().startSingleTimer(Time.NEXT_ATTEMPT, Time.NEXT_ATTEMPT, BETWEEN_ATTEMPTS);
        } else if (tried.values().stream().allMatch(Optional::isPresent)) {
            fail(null);
        }
    }

    private void succeed(Answered first) {
        getTimers().cancelAll();
        ActorRef winner = getSender();
        getContext().getChildren().forEach(attempt -> {
            if (!attempt.equals(winner)) {
                getContext().stop(attempt);
            }
        });
        Tcp.Connected connected = first.connected();
        stream.tell(
                new Tcp.Connected(
                        connected.remoteAddress(),
                        new ConnectedAddress(connected.localAddress(), connected.remoteAddress())),
                first.connection());
        getTimers().startSingleTimer(Time.TAKEN, Time.TAKEN, UNTIL_TAKEN);
        getContext()
                .become(receiveBuilder()
                        .match(Terminated.class, gone -> getContext().stop(getSelf()))
                        .matchEquals(Time.TAKEN, time -> getContext().stop(getSelf()))
                        // These come from attempts that were stopped too late.
                        .match(Answered.class, late -> {})
                        .match(Failed.class, late -> {})
                        .build());
    }

    private void fail(@Nullable Throwable lookUp) {
        Throwable reason = lookUp == null ? null : Cause.of(lookUp);
        DialException failure = new DialException(
                target(), reason == null ? reasons() : nameFailure(reason), reason == null ? firstCause() : reason);
        stream.tell(new Tcp.CommandFailed(wanted).withCause(failure), getSelf());
        getContext().stop(getSelf());
    }

    private String target() {
        String host = wanted.remoteAddress().getHostString();
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":"
                + wanted.remoteAddress().getPort();
    }

    private static String nameFailure(Throwable reason) {
        return reason instanceof UnknownHostException
                ? "no address is known for this name"
                : "DNS lookup failed (" + reason.getMessage() + ")";
    }

    private String reasons() {
        if (!resolved) {
            return "DNS lookup timed out after " + seconds();
        }
        if (tried.isEmpty()) {
            return "this name has no address";
        }
        if (tried.size() == 1 && isLiteral()) {
            return text(tried.values().iterator().next());
        }
        return tried.entrySet().stream()
                .map(entry -> entry.getKey().getHostAddress() + ": " + text(entry.getValue()))
                .collect(Collectors.joining(", "));
    }

    private boolean isLiteral() {
        return tried.keySet()
                .iterator()
                .next()
                .getHostAddress()
                .equals(wanted.remoteAddress().getHostString());
    }

    private String text(Optional<Throwable> outcome) {
        return outcome.isEmpty() ? "timed out after " + seconds() : ConnectAttempt.text(outcome.get());
    }

    private String seconds() {
        long millis = timeout().toMillis();
        return millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms";
    }

    private Throwable firstCause() {
        return tried.values().stream()
                .flatMap(Optional::stream)
                .findFirst()
                .orElseGet(() -> new TimeoutException("no response after " + seconds()));
    }
}
