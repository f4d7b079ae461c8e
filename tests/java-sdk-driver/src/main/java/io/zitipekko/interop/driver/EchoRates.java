package io.zitipekko.interop.driver;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The workload of {@code bench sdk}, which is the same for OpenZiti's SDK and for ours. It needs only the JDK. */
public final class EchoRates {
    public static final int WRITE_SIZE = 32 << 10;
    public static final int READ_SIZE = 256 << 10;

    private static final int SMALL = 64;
    private static final int BULK = 4 << 20;

    /** Sends these bytes, and returns when as many have come back. */
    public interface Echo {
        void exchange(byte[] bytes) throws Exception;
    }

    private EchoRates() {}

    /** Prints a line for each round, with exchanges of small requests per second and megabytes of bulk data per second. */
    public static void print(Echo echo, Duration warmup, Duration round, int rounds) throws Exception {
        rate(echo, SMALL, warmup.dividedBy(2));
        rate(echo, BULK, warmup.dividedBy(2));
        for (int i = 0; i < rounds; i++) {
            System.out.println("@rates " + rate(echo, SMALL, round) + " " + rate(echo, BULK, round) * BULK / 1e6);
        }
    }

    private static double rate(Echo echo, int size, Duration time) throws Exception {
        byte[] bytes = new byte[size];
        long start = System.nanoTime();
        long count = 0;
        do {
            echo.exchange(bytes);
            count++;
        } while (System.nanoTime() - start < time.toNanos());
        return count * 1e9 / (System.nanoTime() - start);
    }

    /** The echo of a blocking connection. */
    public static Echo of(InputStream in, OutputStream out) {
        ExecutorService writer =
                Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
        byte[] buffer = new byte[READ_SIZE];
        return bytes -> {
            Callable<Void> write = () -> {
                for (int at = 0; at < bytes.length; at += WRITE_SIZE) {
                    out.write(bytes, at, Math.min(WRITE_SIZE, bytes.length - at));
                }
                out.flush();
                return null;
            };
            if (bytes.length <= WRITE_SIZE) {
                write.call();
                read(in, buffer, bytes.length);
            } else {
                Future<Void> written = writer.submit(write);
                read(in, buffer, bytes.length);
                written.get();
            }
        };
    }

    private static void read(InputStream in, byte[] buffer, int length) throws IOException {
        for (int left = length; left > 0; ) {
            int count = in.read(buffer, 0, buffer.length);
            if (count < 0) {
                throw new EOFException("the echo has ended with " + left + " bytes missing");
            }
            left -= count;
        }
    }
}
