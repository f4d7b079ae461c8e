package io.zitipekko.actors.controller.raft.member;

import io.zitipekko.actors.controller.raft.artery.ArteryPeers;
import io.zitipekko.actors.controller.raft.artery.RaftOperation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest change that other controllers have heard from this one's name. A starting controller asks for it, because its
 * data directory may be an old copy, or another machine may have got its name.
 */
public final class LastHeard {
    private static final Logger LOG = LoggerFactory.getLogger(LastHeard.class);
    /** The start waits for this. Controllers that run answer much sooner. */
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private LastHeard() {}

    /**
     * Asks the controllers at {@code addresses} together. Blocks for two seconds at most.
     *
     * @return number of the change; 0 when nobody knows one
     */
    public static long ask(ArteryPeers peers, Collection<String> addresses, String self) {
        byte[] name = self.getBytes(StandardCharsets.UTF_8);
        List<CompletableFuture<Long>> answers = addresses.stream()
                .map(address -> peers.askIfRunning(address, RaftOperation.LIST_REMOVED, name)
                        .thenApply(LastHeard::read)
                        .completeOnTimeout(0L, LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                        .exceptionally(fault -> {
                            LOG.debug("{} did not report when it last heard from this controller", address, fault);
                            return 0L;
                        }))
                .toList();
        return answers.stream().mapToLong(CompletableFuture::join).max().orElse(0);
    }

    private static long read(byte[] body) {
        try {
            return CompactForm.read(ReadmissionDetector.Known.class, body).heard();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
