package io.zitipekko.actors.controller.fabric.peer;

import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.transport.channel.message.VersionInfo;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * A connected router in its form between controllers.
 *
 * @param connectedAt in milliseconds
 * @param version in the form of the hello
 * @param capabilities mask in base 16
 * @param syncStatus name of the status; an unknown one counts as {@code UNKNOWN}
 */
public record RouterUpdate(
        String id,
        long connectedAt,
        String remoteHost,
        int remotePort,
        String version,
        String capabilities,
        List<RouterStatus.LinkListener> linkListeners,
        Map<String, List<String>> ctrlListeners,
        String hostname,
        Map<String, String> protocols,
        String syncStatus,
        List<RouterStatus.NetworkInterface> interfaces) {

    static RouterUpdate of(RouterStatus status) {
        return new RouterUpdate(
                status.id().value(),
                status.connectedAt().toEpochMilli(),
                status.remote().getHostString(),
                status.remote().getPort(),
                status.version().toString(),
                status.capabilityMask().toString(16),
                status.linkListeners(),
                status.ctrlListeners(),
                status.hostname(),
                status.supportedProtocols(),
                status.syncStatus().name(),
                status.interfaces());
    }

    /** @throws IllegalArgumentException if the id or the version is impossible */
    RouterStatus toStatus() {
        return new RouterStatus(
                new RouterId(id),
                Instant.ofEpochMilli(connectedAt),
                InetSocketAddress.createUnresolved(remoteHost, remotePort),
                VersionInfo.parse(version),
                new BigInteger(capabilities, 16),
                linkListeners,
                ctrlListeners,
                hostname,
                protocols,
                Arrays.stream(RouterStatus.SyncStatus.values())
                        .filter(status -> status.name().equals(syncStatus))
                        .findFirst()
                        .orElse(RouterStatus.SyncStatus.UNKNOWN),
                interfaces);
    }

    /** An estimate of its length in a message. */
    int size() {
        return 400 + 200 * (linkListeners.size() + ctrlListeners.size() + interfaces.size());
    }
}
