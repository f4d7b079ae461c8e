package io.zitipekko.api.download;

import io.zitipekko.actors.controller.work.RateLimit;
import io.zitipekko.transport.refusal.AddressQuota;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.FileIO;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Limits the downloads of a controller, which need no login: their number, their speed and their duration. Thread-safe. */
final class DownloadSlots {
    static final int AT_ONCE = 8;
    static final int PER_ADDRESS = 3;
    static final int BURST = 100;
    static final Duration MAX_DURATION = Duration.ofMinutes(30);

    /** The body of an answer to HEAD, or to a client that has left, is never read, so its slot has to expire. */
    static final Duration UNTIL_FIRST_READ = Duration.ofSeconds(10);

    private static final int BYTES_PER_SECOND = 8 << 20;
    private static final int PIECE = 64 << 10;

    private record Slot(ByteBuffer address, Instant end) {}

    private final InstantSource clock;
    private final RateLimit<ByteBuffer> starts;
    private final Map<Object, Slot> taken = new HashMap<>();

    DownloadSlots(InstantSource clock) {
        this.clock = clock;
        this.starts = new RateLimit<>(BURST, Duration.ofSeconds(30), clock);
    }

    /** The file's content; empty if a limit is reached. */
    synchronized Optional<Source<ByteString, ?>> open(InetAddress client, Path file) {
        ByteBuffer address = AddressQuota.key(client);
        taken.values().removeIf(slot -> !slot.end().isAfter(clock.instant()));
        long own = taken.values().stream()
                .filter(slot -> slot.address().equals(address))
                .count();
        if (taken.size() >= AT_ONCE || own >= PER_ADDRESS || !starts.take(address)) {
            return Optional.empty();
        }
        Object download = new Object();
        taken.put(download, new Slot(address, clock.instant().plus(UNTIL_FIRST_READ)));
        return Optional.of(Source.lazySource(() -> FileIO.fromPath(file, PIECE)
                .throttle(BYTES_PER_SECOND, Duration.ofSeconds(1), ByteString::size)
                .statefulMap(() -> prolong(download), this::next, _ -> release(download))));
    }

    private synchronized Instant prolong(Object download) {
        Instant end = clock.instant().plus(MAX_DURATION);
        return taken.computeIfPresent(download, (_, slot) -> new Slot(slot.address(), end)) == null ? Instant.MIN : end;
    }

    /** The connection's guard closes a reader that has stopped. One that trickles ends here. */
    private Pair<Instant, ByteString> next(Instant end, ByteString piece) {
        if (!clock.instant().isBefore(end)) {
            throw new IllegalStateException("a download has taken too long");
        }
        return Pair.create(end, piece);
    }

    private synchronized Optional<ByteString> release(Object download) {
        taken.remove(download);
        return Optional.empty();
    }
}
