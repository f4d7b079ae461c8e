package io.zitipekko.actors.tunneler.dns;

import io.zitipekko.actors.tunneler.dns.ResolverMessage.Form;
import io.zitipekko.actors.tunneler.dns.Zones.Zone;
import io.zitipekko.transport.refusal.NetworkName;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.RefusalCode;
import io.zitipekko.transport.thread.Timers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;

/**
 * Asks the hosts of services for records, and keeps their answers. Equal queries share one exchange. While a host cannot be asked,
 * its last answer stands (RFC 8767). Thread-safe.
 */
public final class OverlayQueries {
    private static final Logger LOG = LoggerFactory.getLogger(OverlayQueries.class);

    static final int MAX_QUERIES = 256;
    static final int MAX_KEPT = 2_048;
    private static final int MAX_KEPT_BYTES = 2_048;
    /** Less than the 5 s after which programs ask again. An answer that comes later is kept for the next query. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** For this time after a silence, no query waits for the host. */
    private static final Duration AFTER_SILENCE = Duration.ofSeconds(30);

    private static final Duration MINUTE = Duration.ofSeconds(NameServer.TTL_SECONDS);
    private static final Duration MAX_STALENESS = Duration.ofDays(1);

    /**
     * @param answer empty if the host cannot or may not tell
     * @param ttl the seconds for which a program may keep it
     */
    record Found(Optional<HostAnswer> answer, long ttl) {
        static final Found NOTHING = new Found(Optional.empty(), NameServer.TTL_SECONDS);
    }

    private record Question(Object zone, Name name, int type, Form form) {}

    private record Kept(Optional<HostAnswer> answer, Instant expires) {}

    /** What we know of a service's hosts. */
    private static final class Hosts {
        @Nullable
        ResolverConnection connection;

        long replies;
        Instant asked = Instant.MIN;
        Instant silentUntil = Instant.MIN;
        /** The last one to answer knows only {@link Form#OPENZITI}. */
        Instant openZitiUntil = Instant.MIN;
    }

    private final ClassicActorSystemProvider system;
    private final InstantSource clock;
    private final LogOnce failures;

    // Guarded by this.
    private final Map<Object, Hosts> hosts = new HashMap<>();
    private final Map<Question, CompletableFuture<Found>> open = new HashMap<>();
    private final Map<Question, Kept> kept = new LinkedHashMap<>(16, 0.75f, true);
    private long refused;

    public OverlayQueries(ClassicActorSystemProvider system, InstantSource clock) {
        this.system = system;
        this.clock = clock;
        this.failures = LogOnce.every(Duration.ofMinutes(10), clock);
    }

    /** How many queries were refused because too many were waiting. */
    public synchronized long refused() {
        return refused;
    }

    /** Fails if the host gives no answer in time, and none is kept. */
    synchronized CompletionStage<Found> ask(Zone zone, Name name, int type, Form form) {
        Instant now = clock.instant();
        Question question = new Question(zone.key(), name, type, form);
        Kept last = kept.get(question);
        Duration left = last == null ? MAX_STALENESS.negated() : Duration.between(now, last.expires());
        // More than a minute is left if the clock was set back.
        if (last != null && left.compareTo(Duration.ZERO) > 0 && left.compareTo(MINUTE) <= 0) {
            return CompletableFuture.completedStage(
                    new Found(last.answer(), left.plusMillis(999).toSeconds()));
        }
        Hosts known = hostsOf(zone, now);
        if (isWithin(now, known.openZitiUntil) && !ResolverMessage.TYPES.contains(type)) {
            return CompletableFuture.completedStage(Found.NOTHING);
        }
        CompletionStage<Found> answer = open.get(question);
        if (answer == null) {
            answer = exchange(zone, known, question);
        }
        if (isWithin(now, known.silentUntil)) {
            answer = CompletableFuture.failedStage(new ResolverConnection.Silence());
        }
        return last == null || left.compareTo(MAX_STALENESS.negated()) <= 0
                ? answer
                : answer.exceptionally(_ -> new Found(last.answer(), HostAnswer.BRIEF_TTL_SECONDS));
    }

    private static boolean isWithin(Instant now, Instant end) {
        return now.isBefore(end) && !now.plus(MINUTE).isBefore(end);
    }

    private Hosts hostsOf(Zone zone, Instant now) {
        if (!hosts.containsKey(zone.key())) {
            hosts.values().removeIf(other -> other.asked.isBefore(now.minus(MINUTE)));
        }
        Hosts known = hosts.computeIfAbsent(zone.key(), _ -> new Hosts());
        known.asked = now;
        return known;
    }

    private CompletionStage<Found> exchange(Zone zone, Hosts known, Question question) {
        if (open.size() >= MAX_QUERIES) {
            refused++;
            return CompletableFuture.failedStage(new IOException(MAX_QUERIES + " queries are waiting already"));
        }
        ResolverConnection connection = known.connection;
        if (connection == null || !connection.takesQueries()) {
            connection = new ResolverConnection(system, zone.dial().get());
            known.connection = connection;
        }
        long replies = known.replies;
        CompletableFuture<Found> inTime = new CompletableFuture<>();
        Timers.Timer timer = Timers.of(system).once(TIMEOUT, () -> {
            late(known, replies);
            inTime.completeExceptionally(new ResolverConnection.Silence());
        });
        open.put(question, inTime);
        var _ = connection
                .ask(question.name().canonicalize().toString(true), question.type(), question.form())
                .thenApply(reply -> keep(known, question, reply))
                .whenComplete((found, failure) -> {
                    timer.cancel();
                    ended(known, question, failure);
                    if (failure == null) {
                        inTime.complete(found);
                        return;
                    }
                    inTime.completeExceptionally(failure);
                    if (failures.isDue(zone.service())) {
                        LOG.warn(
                                "cannot ask the host of service {} for {}: {}",
                                NetworkName.of(zone.service()),
                                question.name().toString(true),
                                Explanation.of(failure));
                    }
                });
        return inTime;
    }

    /** A host that has answered other queries meanwhile only waits for its name server. */
    private synchronized void late(Hosts known, long repliesBefore) {
        if (known.replies == repliesBefore) {
            known.silentUntil = clock.instant().plus(AFTER_SILENCE);
        }
    }

    private synchronized void ended(Hosts known, Question question, @Nullable Throwable failure) {
        open.remove(question);
        boolean silent = failure != null && Cause.of(failure) instanceof ResolverConnection.Silence;
        known.silentUntil = silent ? clock.instant().plus(AFTER_SILENCE) : Instant.MIN;
    }

    private synchronized Found keep(Hosts known, Question question, ResolverMessage reply) {
        known.replies++;
        boolean openZiti = reply.form() == Form.OPENZITI;
        known.openZitiUntil = openZiti ? clock.instant().plus(MINUTE) : Instant.MIN;
        Optional<HostAnswer> answer = openZiti ? ofOpenZiti(reply, question) : of(reply, question);
        long ttl = answer.map(HostAnswer::ttl)
                .orElse((long) (openZiti ? HostAnswer.BRIEF_TTL_SECONDS : NameServer.TTL_SECONDS));
        kept.remove(question);
        if (answer.map(found -> found.encode().size()).orElse(0) <= MAX_KEPT_BYTES) {
            kept.put(question, new Kept(answer, clock.instant().plusSeconds(ttl)));
        }
        if (kept.size() > MAX_KEPT) {
            kept.remove(kept.keySet().iterator().next());
        }
        return new Found(answer, ttl);
    }

    private static Optional<HostAnswer> of(ResolverMessage reply, Question question) {
        if (reply.status() == Rcode.REFUSED) {
            return Optional.empty();
        }
        return Optional.of(DnsBytes.parse(reply.message())
                .flatMap(message -> HostAnswer.read(message, question.name(), question.type()))
                .orElseThrow(OverlayQueries::lookupFailed));
    }

    private static Optional<HostAnswer> ofOpenZiti(ResolverMessage reply, Question question) {
        if (!ResolverMessage.TYPES.contains(question.type())) {
            return Optional.empty();
        }
        // OpenZiti's hosts report a missing record as a failure: the C tunneler without a comment, Go with this one.
        // Clients such as MongoDB's give up on a failure, but not on a missing record.
        // Go's "server misbehaving" is a real failure here.
        if (reply.status() == Rcode.SERVFAIL
                && !reply.comment().isEmpty()
                && !reply.comment().contains(RefusalCode.NO_SUCH_HOST.phrase())) {
            throw lookupFailed();
        }
        List<Record> records = reply.answers().stream()
                .filter(answer -> answer.type() == question.type())
                .flatMap(answer -> answer.toRecord(question.name()).stream())
                .toList();
        return records.isEmpty() ? Optional.empty() : Optional.of(HostAnswer.of(question.name(), records));
    }

    private static CompletionException lookupFailed() {
        return new CompletionException(new IOException("its lookup failed"));
    }
}
