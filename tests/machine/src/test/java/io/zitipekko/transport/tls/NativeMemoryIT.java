package io.zitipekko.transport.tls;

import static io.zitipekko.transport.tls.EnginePair.ANYONE;
import static io.zitipekko.transport.tls.NativeEngineTest.hybrid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.sun.jna.Function;
import com.sun.jna.Structure;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.tls.engine.NativeTls;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;

/** Asks glibc how much memory is in use. {@code -Dziti.connections} sets the number of connections. */
@Tag("nightly")
@Isolated
@EnabledOnOs(OS.LINUX)
class NativeMemoryIT {
    /** The JVM's own use varies this much. A million leaks of the smallest block would be twice as much. */
    private static final long NOISE = 16 << 20;

    private static final int OPEN_PAIRS = 500;

    private final Identity node = new TestPki("net").node("node");

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void connectionsLeaveNoNativeMemoryBehind() {
        int connections = Integer.getInteger("ziti.connections", 1_000_000);
        connect(connections / 10);
        long before = inUse();

        for (int tenth = 1; tenth <= 10; tenth++) {
            long start = System.nanoTime();
            long collecting = gcMillis();
            connect(connections / 10);
            System.out.printf(
                    Locale.ROOT,
                    "%,d connections: native memory %+,d KiB; the last tenth took %,d ms (GC %,d ms); %,d objects await finalization%n",
                    connections / 10 * tenth,
                    (inUse() - before) / 1024,
                    (System.nanoTime() - start) / 1_000_000,
                    gcMillis() - collecting,
                    ManagementFactory.getMemoryMXBean().getObjectPendingFinalizationCount());
        }

        assertThat(inUse() - before).isLessThan(NOISE);
    }

    @Test
    void anOpenConnectionTakesWhatListenersCount() throws SSLException {
        // Until then the compiler's memory would count.
        connect(3 * OPEN_PAIRS);
        List<EnginePair> open = new ArrayList<>();
        for (int i = 0; i < OPEN_PAIRS; i++) {
            EnginePair pair = new EnginePair(hybrid(node, ANYONE, true), hybrid(node, ANYONE, false));
            open.add(pair);
            pair.handshake();
            pair.echo("x".repeat(16_000));
        }
        long whileOpen = inUse();

        open.forEach(EnginePair::close);

        long each = (whileOpen - inUse()) / (2 * OPEN_PAIRS);
        System.out.println("an open connection takes " + each + " bytes of native memory");
        assertThat(each).isCloseTo(NativeTls.MEMORY_OF_CONNECTION, withinPercentage(10));
    }

    private static long gcMillis() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    /** One in ten is refused, and one in ten ends after the ClientHello. */
    private void connect(int count) {
        IntStream.range(0, count).parallel().forEach(i -> {
            PeerTrust trust = i % 10 == 0 ? new PeerTrust() {} : ANYONE;
            try (EnginePair pair = new EnginePair(hybrid(node, ANYONE, true), hybrid(node, trust, false))) {
                if (i % 10 == 0) {
                    assertThatThrownBy(pair::handshake).isInstanceOf(SSLException.class);
                } else if (i % 10 == 1) {
                    pair.client.beginHandshake();
                } else {
                    pair.handshake();
                    assertThat(pair.echo("hello")).isEqualTo("hello");
                }
            } catch (SSLException e) {
                throw new AssertionError(e);
            }
        });
    }

    private static long inUse() {
        Mallinfo info = (Mallinfo) Function.getFunction("c", "mallinfo2").invoke(Mallinfo.class, new Object[0]);
        return info.values[Mallinfo.MAPPED] + info.values[Mallinfo.ALLOCATED];
    }

    @Structure.FieldOrder("values")
    public static final class Mallinfo extends Structure implements Structure.ByValue {
        static final int MAPPED = 4;
        static final int ALLOCATED = 7;

        public long[] values = new long[10];
    }
}
