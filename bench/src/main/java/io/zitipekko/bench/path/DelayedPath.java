package io.zitipekko.bench.path;

import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.report.Progress;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/**
 * A network namespace with a single path to it. The path delays every packet and loses some. The kernel's {@code netem} does this, or this process if
 * the kernel lacks it.
 *
 * <pre>
 *   here: {@value #NEAR} == [ Wire ] == {@value #FAR} :there
 * </pre>
 *
 * In the namespace, {@code localhost} stands for the address of this side, so that node files can stay the same.
 */
final class DelayedPath implements AutoCloseable {
    static final String NEAR = "10.213.0.1";
    static final String FAR = "10.213.0.2";
    static final String NAMESPACE = "ziti-pekko-far";
    private static final Path HOSTS = Path.of("/etc/netns", NAMESPACE, "hosts");
    private static final Path LOCK = Path.of("/run", NAMESPACE + ".lock");

    private final FileChannel lock = lock();
    private final Wire wire;

    /** @throws BenchException when the user lacks the permission or the system does not support it */
    DelayedPath(Progress progress) {
        try {
            removeLeftovers();
            SystemCommand.run("ip", "netns", "add", NAMESPACE);
        } catch (BenchException e) {
            unlock();
            throw e;
        }
        try {
            wire = wire(progress);
        } catch (BenchException e) {
            removeNamespace();
            unlock();
            throw e;
        }
        try {
            SystemCommand.run("ip", "link", "set", Wire.FAR_DEVICE, "netns", NAMESPACE);
            up(List.of("ip"), Wire.NEAR_DEVICE, NEAR);
            up(List.of("ip", "-n", NAMESPACE), Wire.FAR_DEVICE, FAR);
            SystemCommand.run("ip", "-n", NAMESPACE, "link", "set", "lo", "up");
            wire.begin();
            Files.createDirectories(HOSTS.getParent());
            Files.writeString(HOSTS, NEAR + " localhost\n");
        } catch (IOException e) {
            close();
            throw new BenchException("the path cannot be created: " + e.getMessage(), e);
        } catch (BenchException e) {
            close();
            throw e;
        }
    }

    /** The system releases this lock when its process ends, however it ends. */
    private static FileChannel lock() {
        try {
            FileChannel file = FileChannel.open(LOCK, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (file.tryLock() == null) {
                file.close();
                throw new BenchException(
                        "another bench is using the namespace " + NAMESPACE + ": wait until it finishes");
            }
            return file;
        } catch (IOException e) {
            throw new BenchException(LOCK + " cannot be locked (expected: root on Linux): " + e.getMessage(), e);
        }
    }

    /** A bench that was killed has left its namespace and its devices behind. */
    private static void removeLeftovers() {
        if (Files.exists(Path.of("/sys/class/net", Wire.NEAR_DEVICE))) {
            SystemCommand.run("ip", "link", "delete", Wire.NEAR_DEVICE);
        }
        if (Files.exists(Path.of("/run/netns", NAMESPACE))) {
            removeNamespace();
        }
    }

    private void unlock() {
        try {
            lock.close();
        } catch (IOException e) {
            throw new BenchException(LOCK + " cannot be closed: " + e.getMessage(), e);
        }
    }

    private static Wire wire(Progress progress) {
        try {
            Wire netem = new NetemWire();
            progress.say("emulating the path with the kernel's netem");
            return netem;
        } catch (BenchException e) {
            progress.say("no netem, so the bench emulates the path itself (%s)", e.getMessage());
            return new RelayedWire();
        }
    }

    /** First words of a command that should run in the namespace. */
    static List<String> within() {
        return List.of("ip", "netns", "exec", NAMESPACE);
    }

    private static void up(List<String> ip, String device, String address) {
        SystemCommand.run(ip, "addr", "add", address + "/30", "dev", device);
        SystemCommand.run(ip, "link", "set", device, "mtu", Wire.LARGEST_PACKET, "up");
    }

    /**
     * @param roundTrip delay of a round trip; each direction has half of it
     * @param loss share of lost packets in each direction
     */
    void set(Duration roundTrip, double loss) {
        wire.set(roundTrip.dividedBy(2), loss);
    }

    /** Remove the devices first, because a deleted namespace removes its own devices only after some time. */
    @Override
    public void close() {
        try {
            wire.close();
        } finally {
            removeNamespace();
            unlock();
        }
    }

    private static void removeNamespace() {
        try {
            Files.deleteIfExists(HOSTS);
            Files.deleteIfExists(HOSTS.getParent());
        } catch (IOException e) {
            throw new BenchException("the path could not be removed completely: " + e.getMessage(), e);
        }
        SystemCommand.run("ip", "netns", "delete", NAMESPACE);
    }
}
