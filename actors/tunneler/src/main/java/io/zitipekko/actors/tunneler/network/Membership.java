package io.zitipekko.actors.tunneler.network;

import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.IpLiteral;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What an identity's file says about its network. Both lists are empty if the file is unreadable.
 *
 * @param key as the engine has it
 * @param roots digests of the keys of the root CAs that it trusts, sorted
 * @param controllers their hosts and ports
 */
public record Membership(String key, List<String> roots, List<String> controllers) {
    /** Labels that tell nothing about whose network it is. */
    private static final Set<String> USUAL =
            Set.of("ziti", "net", "vpn", "www", "ctrl", "controller", "edge", "api", "server");

    private static final int MAX_NAME_LENGTH = 32;

    boolean isUnreadable() {
        return controllers.isEmpty();
    }

    /** One DNS label, such as {@code acme} for {@code ziti.acme.com}. */
    String proposedName() {
        String host = HostPort.tryParse(controllers.getFirst())
                .map(HostPort::host)
                .orElse("")
                .toLowerCase(Locale.ROOT);
        List<String> labels = List.of(host.split("\\.", -1));
        Stream<String> choices = IpLiteral.matches(host)
                ? Stream.of(host)
                : Stream.concat(
                        labels.stream()
                                .limit(labels.size() - 1L)
                                .filter(label -> !USUAL.contains(label.replaceAll("[0-9-]+$", ""))),
                        labels.stream());
        return choices.map(label -> label.substring(0, Math.min(label.length(), MAX_NAME_LENGTH))
                        .replaceAll("[^a-z0-9]+", "-")
                        .replaceAll("^-|-$", ""))
                .filter(label -> !label.isEmpty())
                .findFirst()
                .orElse("network");
    }
}
