package io.zitipekko.actors.tunneler.intercept;

import io.zitipekko.actors.tunneler.overlay.Protocol;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.util.ByteString;

/**
 * Connects to intercepted addresses as any program would, through the kernel's rules. The listeners know these clients by their
 * ports, and answer them without a dial. Thread-safe.
 */
final class PathProbes {
    static final ByteString ANSWER = ByteString.fromString("ziti-pekko");

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    record Target(Protocol protocol, InetSocketAddress address) {}

    private record Probe(Target target, int sourcePort) {}

    private final Set<Probe> running = ConcurrentHashMap.newKeySet();

    /** Guarded by this. */
    private boolean stopped;

    /** No probe starts any more: without the rules it would leave the machine. */
    synchronized void stop() {
        stopped = true;
    }

    boolean isProbe(Protocol protocol, InetSocketAddress source, InetSocketAddress destination) {
        return !running.isEmpty() && running.contains(new Probe(new Target(protocol, destination), source.getPort()));
    }

    /** The targets whose packets do not get to the listeners and back. Blocks. */
    Set<Target> failing(Collection<Target> targets) throws IOException {
        // The first attempt may have met a change of the rules, or a busy machine.
        return attempt(attempt(targets));
    }

    private Set<Target> attempt(Collection<Target> targets) throws IOException {
        Set<Target> failing = new HashSet<>(targets);
        List<SelectableChannel> channels = new ArrayList<>();
        List<Probe> probes = new ArrayList<>();
        try (Selector selector = Selector.open()) {
            int waiting = 0;
            for (Target target : failing) {
                SelectableChannel channel =
                        target.protocol() == Protocol.TCP ? SocketChannel.open() : DatagramChannel.open();
                channels.add(channel.configureBlocking(false));
                var bound = ((NetworkChannel) channel).bind(null);
                Probe probe = new Probe(target, ((InetSocketAddress) bound.getLocalAddress()).getPort());
                probes.add(probe);
                running.add(probe);
                waiting += start(channel, target, selector) ? 1 : 0;
            }
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            for (long left = TIMEOUT.toMillis();
                    waiting > 0 && left > 0;
                    left = (deadline - System.nanoTime()) / 1_000_000) {
                selector.select(left);
                for (SelectionKey key : selector.selectedKeys()) {
                    waiting -= hasEnded(key, failing) ? 1 : 0;
                }
                selector.selectedKeys().clear();
            }
        } finally {
            for (SelectableChannel channel : channels) {
                channel.close();
            }
            probes.forEach(running::remove);
        }
        return failing;
    }

    /** False if the kernel refuses at once. */
    private synchronized boolean start(SelectableChannel channel, Target target, Selector selector) {
        if (stopped) {
            return false;
        }
        try {
            boolean connected = true;
            if (channel instanceof SocketChannel tcp) {
                // Leaves no socket in TIME_WAIT.
                tcp.setOption(StandardSocketOptions.SO_LINGER, 0);
                connected = tcp.connect(target.address());
            } else {
                ((DatagramChannel) channel).connect(target.address()).write(ANSWER.asByteBuffer());
            }
            channel.register(selector, connected ? SelectionKey.OP_READ : SelectionKey.OP_CONNECT, target);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    private static boolean hasEnded(SelectionKey key, Set<Target> failing) {
        try {
            if (key.isConnectable()) {
                if (((SocketChannel) key.channel()).finishConnect()) {
                    key.interestOps(SelectionKey.OP_READ);
                }
                return false;
            }
            ByteBuffer answer = ByteBuffer.allocate(ANSWER.size());
            ((ByteChannel) key.channel()).read(answer);
            if (answer.flip().equals(ANSWER.asByteBuffer())) {
                failing.remove(key.attachment());
            }
        } catch (IOException refused) {
            // The target stays among the failing ones.
        }
        key.cancel();
        return true;
    }
}
