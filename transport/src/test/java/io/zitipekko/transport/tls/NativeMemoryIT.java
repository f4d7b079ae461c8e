package io.zitipekko.transport.tls;

import static io.zitipekko.transport.tls.EnginePair.ANYONE;
import static io.zitipekko.transport.tls.NativeEngineTest.hybrid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.jna.Function;
import com.sun.jna.Structure;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TestPki;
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

    private final Identity node = new TestPki("net").node("node");

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void connectionsLeaveNoNativeMemoryBehind() {
        int connections = Integer.getInteger("ziti.connections", 1_000_000);
        connect(connections / 10);
        long before = inUse();

        connect(connections);

        long growth = inUse() - before;
        System.out.println(connections + " connections: native memory grew by " + growth + " bytes");
        assertThat(growth).isLessThan(NOISE);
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
