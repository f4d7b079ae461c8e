package io.zitipekko.actors.controller.status;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.transport.channel.message.VersionInfo;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A router with a control channel to this controller.
 *
 * @param id id in its verified certificate
 * @param connectedAt time at which its channel opened
 * @param remote address from which it connected
 * @param version version in its hello
 * @param capabilityMask capabilities in its hello; bit n is capability n
 * @param linkListeners addresses at which it accepts links
 * @param ctrlListeners addresses at which it accepts control channels, with their groups
 * @param hostname advertised name of its edge listener; empty before its answer to ServerHello
 * @param supportedProtocols URLs for SDKs by protocol, e.g. {@code tls} to {@code tls://host:port}
 * @param syncStatus progress of its synchronization
 * @param interfaces its network interfaces, as last reported
 */
@RecordBuilder
public record RouterStatus(
        RouterId id,
        Instant connectedAt,
        InetSocketAddress remote,
        VersionInfo version,
        BigInteger capabilityMask,
        List<LinkListener> linkListeners,
        Map<String, List<String>> ctrlListeners,
        String hostname,
        Map<String, String> supportedProtocols,
        SyncStatus syncStatus,
        List<NetworkInterface> interfaces)
        implements RouterStatusBuilder.With {
    private static final Map<Integer, String> CAPABILITIES = Map.of(
            1, "MULTI_CHANNEL", 2, "CONNECT_V2", 4, "SERVICE_SUBSCRIPTIONS", 5, "POSTURE_CHECKS", 6, "BIND_SUCCESS");

    public RouterStatus {
        linkListeners = List.copyOf(linkListeners);
        ctrlListeners = Map.copyOf(ctrlListeners);
        supportedProtocols = Map.copyOf(supportedProtocols);
        interfaces = List.copyOf(interfaces);
    }

    /** Whether it is a router of this project. They call themselves by OpenZiti's version, so that others know their abilities. */
    public boolean isOurs() {
        return version.revision().startsWith("ziti-pekko");
    }

    /** The names of its known capabilities, in the order of their bits. */
    public List<String> capabilities() {
        return CAPABILITIES.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .filter(e -> capabilityMask.testBit(e.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /**
     * @param address e.g. {@code tls:host:port}
     * @param protocol e.g. {@code tls}
     * @param groups a dialer uses only listeners with a common group
     * @param localBinding e.g. {@code transport}
     */
    public record LinkListener(String address, String protocol, List<String> groups, String localBinding) {
        public LinkListener {
            groups = List.copyOf(groups);
        }
    }

    /** A network interface, as a router reported it. */
    public record NetworkInterface(
            String name, String hardwareAddress, long mtu, long index, long flags, List<String> addresses) {
        public NetworkInterface {
            addresses = List.copyOf(addresses);
        }
    }

    /** The progress of the edge synchronization. The management API shows the names with the prefix {@code SYNC_}. */
    public enum SyncStatus {
        NEW,
        QUEUED,
        HELLO,
        HELLO_WAIT,
        RESYNC_WAIT,
        IN_PROGRESS,
        DONE,
        UNKNOWN,
        DISCONNECTED,
        HELLO_TIMEOUT,
        ERROR;

        /** The name in JSON. */
        public String json() {
            return "SYNC_" + name();
        }
    }
}
