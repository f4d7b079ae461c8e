package io.zitipekko.actors.tunneler.status;

import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.text.RefusalCode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.util.ByteString;

/** How the latest dials of each service ended, on one side of its circuits. Thread-safe. */
public final class LastDials {
    /** An older result says nothing about the present. */
    private static final Duration RECENT = Duration.ofMinutes(15);

    /** A server that closes a silent connection later than this may have found it idle. */
    private static final Duration AT_ONCE = Duration.ofSeconds(3);

    private static final Duration RESPONSE_REMEMBERED = Duration.ofDays(7);

    private static final int TLS_HANDSHAKE = 22;

    /**
     * @param failures in a row; 0 after a success
     * @param ofRequest whether the server has closed upon a request. A trial sends none, so only a response disproves that
     * @param isDoubt whether the server may have meant to close
     */
    private record Last(Instant time, long failures, String reason, boolean ofRequest, boolean isDoubt) {}

    private final InstantSource clock;
    private final Map<String, Last> byService = new ConcurrentHashMap<>();

    private final Map<TransportAddress, Instant> reached = new ConcurrentHashMap<>();

    /** When each service has last sent something. One that never has may be meant to close without a response. */
    private final Map<String, Instant> responded = new ConcurrentHashMap<>();

    private final ServerCertificates certificates;
    private volatile List<String> identityKeys = List.of();

    LastDials(InstantSource clock) {
        this.clock = clock;
        this.certificates = new ServerCertificates(clock);
    }

    /** Follows the beginning of one TCP connection, because a dial also succeeds at a server that does not work. */
    public final class Watch {
        private final String key;
        private final CompletableFuture<Instant> unanswered = new CompletableFuture<>();

        private volatile boolean requested;

        private Watch(String key) {
            this.key = key;
        }

        /**
         * @param hostname that the program has dialed; empty for none
         * @param again opens another connection to the same server
         */
        public <M> Flow<ByteString, ByteString, M> around(
                Flow<ByteString, ByteString, M> server,
                Service service,
                String hostname,
                Supplier<Flow<ByteString, ByteString, ?>> again) {
            return BidiFlow.fromGraph(new FirstBytes(new FirstBytes.Listener() {
                        @Override
                        public void onRequest(ByteString first) {
                            requested = true;
                            if (isClientHello(first, hostname)) {
                                certificates.used(key, service, hostname, again);
                            }
                        }

                        @Override
                        public void onResponse() {
                            responded.put(key, clock.instant());
                            byService.computeIfPresent(key, (_, last) -> last.ofRequest() ? success() : last);
                        }

                        @Override
                        public void onNoResponse() {
                            unanswered.complete(clock.instant());
                        }
                    }))
                    .join(server, Keep.right());
        }

        /** Call it after the dial's success is recorded. */
        public void opened() {
            Instant limit = clock.instant().plus(AT_ONCE);
            var _ = unanswered.thenAccept(closed -> {
                if (closed.isBefore(limit)) {
                    failed(key, RefusalCode.CLOSED_AT_ONCE.phrase(), requested, !responded.containsKey(key));
                }
            });
        }
    }

    public Watch watch(String service) {
        return new Watch(service);
    }

    /** A program that sends another name than it has dialed also expects that one. */
    private static boolean isClientHello(ByteString first, String hostname) {
        return first.size() > 5
                && first.apply(0) == TLS_HANDSHAKE
                && first.apply(1) == 3
                && hostname.matches("[\\w.-]{1,253}")
                && first.take(4096)
                        .decodeString(StandardCharsets.ISO_8859_1)
                        .contains((char) hostname.length() + hostname);
    }

    /** Whether a program has recently begun TLS with this service. */
    public boolean usesTls(String service) {
        return certificates.isUsed(service);
    }

    /** Looks at the certificates of these services, if programs have begun TLS with them. Never fails. */
    public CompletableFuture<Void> checkCertificates(ClassicActorSystemProvider system, Predicate<Service> wanted) {
        return certificates.check(system, wanted);
    }

    public void succeeded(String service) {
        byService.merge(service, success(), (last, now) -> last.ofRequest() && isRecent(last) ? last : now);
    }

    /** Call it only for a server that a config names, because clients can choose any number of others. */
    public void connected(TransportAddress server) {
        reached.put(server, clock.instant());
    }

    /** When a connection to this server has last succeeded. */
    public Optional<Instant> reached(TransportAddress server) {
        return Optional.ofNullable(reached.get(server));
    }

    /** The server was down and is back, so its former dials say nothing about the present. */
    public void forget(String service) {
        byService.remove(service);
    }

    private Last success() {
        return new Last(clock.instant(), 0, "", false, false);
    }

    public void failed(String service, String reason) {
        failed(service, reason, false, false);
    }

    private void failed(String service, String reason, boolean ofRequest, boolean isDoubt) {
        byService.merge(
                service,
                new Last(clock.instant(), 1, Counts.shortened(reason), ofRequest, isDoubt),
                (before, now) -> new Last(now.time(), before.failures() + 1, now.reason(), ofRequest, isDoubt));
    }

    /** Whether the last dial was recent and succeeded, and no certificate is in doubt. */
    public boolean confirm(String service) {
        return recent(service).filter(last -> last.failures() == 0).isPresent() && !certificates.isInDoubt(service);
    }

    public boolean isCertificateInDoubt(String service) {
        return certificates.isInDoubt(service);
    }

    public Optional<String> problem(String service) {
        return recent(service).filter(Last::isDoubt).isPresent()
                ? certificates.problem(service)
                : problemOrDoubt(service);
    }

    public Optional<String> problemOrDoubt(String service) {
        return recent(service)
                .filter(last -> last.failures() > 0)
                .map(last -> (last.failures() == 1 ? "its last dial" : "its last " + last.failures() + " dials")
                        + " failed: " + last.reason()
                        + (last.isDoubt() ? "; " + RefusalCode.NEVER_RESPONDED.phrase() : ""))
                .or(() -> certificates.problem(service));
    }

    private Optional<Last> recent(String service) {
        return Optional.ofNullable(byService.get(service)).filter(this::isRecent);
    }

    private boolean isRecent(Last last) {
        return last.time().plus(RECENT).isAfter(clock.instant());
    }

    /** Call it when services change, so that those which are gone take no memory. */
    public void forgetOld(List<ServedIdentity> identities) {
        certificates.forgetExcept(service -> identities.stream()
                .anyMatch(identity -> identity.catalog().services().contains(service)));
        List<String> keys = identities.stream().map(ServedIdentity::key).toList();
        // A failure may be that of an identity which is gone.
        boolean replaced = !keys.containsAll(identityKeys);
        identityKeys = keys;
        responded.values().removeIf(time -> time.plus(RESPONSE_REMEMBERED).isBefore(clock.instant()));
        reached.values().removeIf(time -> time.plus(RECENT).isBefore(clock.instant()));
        byService.values().removeIf(last -> !isRecent(last) || (replaced && last.failures() > 0));
    }
}
