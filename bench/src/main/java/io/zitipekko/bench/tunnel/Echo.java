package io.zitipekko.bench.tunnel;

import io.zitipekko.bench.BenchException;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Clients of the echo server. They look up names through the system's resolver. */
final class Echo {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int AT_ONCE = 16;
    private static final int BYTE = 42;

    private Echo() {}

    /** A connection that has carried a byte both ways. */
    static Socket connect(String host, int port) {
        Socket socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
            exchange(socket);
            return socket;
        } catch (IOException e) {
            close(socket);
            throw new BenchException(host + ":" + port + " does not answer: " + e, e);
        }
    }

    static boolean answers(String host, int port) {
        try {
            close(connect(host, port));
            return true;
        } catch (BenchException notYet) {
            return false;
        }
    }

    static void exchange(Socket socket) throws IOException {
        socket.getOutputStream().write(BYTE);
        if (socket.getInputStream().read() != BYTE) {
            throw new IOException("the byte did not come back");
        }
    }

    static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new BenchException("closing a connection: " + Cause.text(e), e);
        }
    }

    /** Runs a client for each number below {@code count}, several at once. */
    static void each(int count, IntConsumer client) {
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try {
            List<CompletableFuture<Void>> all = IntStream.range(0, count)
                    .mapToObj(i -> CompletableFuture.runAsync(() -> client.accept(i), threads))
                    .toList();
            all.forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            throw e.getCause() instanceof BenchException failure ? failure : e;
        } finally {
            threads.shutdownNow();
        }
    }
}
