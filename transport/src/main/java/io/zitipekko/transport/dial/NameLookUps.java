package io.zitipekko.transport.dial;

import io.zitipekko.transport.address.IpLiteral;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Runs name look-ups on their own threads. Concurrent dials of the same name share one look-up. Thread-safe. */
final class NameLookUps {
    private final NameResolver resolver;
    private final Executor threads;
    private final ConcurrentHashMap<String, CompletableFuture<List<InetAddress>>> running = new ConcurrentHashMap<>();

    volatile Function<List<InetAddress>, CompletionStage<List<InetAddress>>> correction =
            CompletableFuture::completedStage;

    NameLookUps(NameResolver resolver, Executor threads) {
        this.resolver = resolver;
        this.threads = threads;
    }

    CompletionStage<List<InetAddress>> addresses(String host) {
        Optional<InetAddress> ip = IpLiteral.parse(host);
        if (ip.isPresent()) {
            // It must not wait behind names that a dead name server holds up.
            return CompletableFuture.completedFuture(List.of(ip.get()));
        }
        CompletableFuture<List<InetAddress>> mine = new CompletableFuture<>();
        CompletableFuture<List<InetAddress>> other = running.putIfAbsent(host, mine);
        return (other != null ? other : mine.completeAsync(() -> resolve(host), threads)).thenCompose(correction);
    }

    private List<InetAddress> resolve(String host) {
        try {
            return resolver.resolve(host);
        } catch (UnknownHostException e) {
            throw new CompletionException(e);
        } finally {
            running.remove(host);
        }
    }
}
