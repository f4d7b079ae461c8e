package io.zitipekko.transport.control;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What only a router itself can know, for {@code status}.
 *
 * @param absence why it is outside the actor cluster, which it should join; empty otherwise
 * @param restartDue whether its installation has changed since it started
 * @param overloaded whether it has turned clients away within the last minute
 * @param unreachable why it cannot dial the link listeners of other routers, by their ids
 * @param mistakes those of its config file
 */
public record RouterReport(
        String absence,
        boolean restartDue,
        boolean overloaded,
        Map<String, String> unreachable,
        List<String> mistakes) {
    public static final RouterReport NONE = new RouterReport("", false, false, Map.of(), List.of());
    private static final int MAX_PEERS = 64;
    private static final int MAX_MISTAKES = 8;
    private static final int MAX_TEXT_LENGTH = 400;

    public Message toMessage() {
        Headers headers = Headers.builder()
                .string(ControlHeader.OUTSIDE_ACTOR_CLUSTER, line(absence))
                .bool(ControlHeader.RESTART_DUE, restartDue)
                .bool(ControlHeader.OVERLOADED, overloaded)
                .string(
                        ControlHeader.CONFIG_MISTAKES,
                        mistakes.stream()
                                .limit(MAX_MISTAKES)
                                .map(RouterReport::line)
                                .collect(Collectors.joining("\n")))
                .build();
        return Message.of(
                ControlContentType.ROUTER_REPORT,
                headers,
                new TreeMap<>(unreachable)
                        .entrySet().stream()
                                .limit(MAX_PEERS)
                                .map(peer -> line(peer.getKey() + "\t" + peer.getValue()))
                                .collect(Collectors.joining("\n")));
    }

    public static RouterReport of(Message message) {
        return new RouterReport(
                line(message.headers()
                        .string(ControlHeader.OUTSIDE_ACTOR_CLUSTER)
                        .orElse("")),
                message.headers().bool(ControlHeader.RESTART_DUE),
                message.headers().bool(ControlHeader.OVERLOADED),
                message.bodyText()
                        .lines()
                        .limit(MAX_PEERS)
                        .map(peer -> line(peer).split("\t", 2))
                        .filter(peer -> peer.length == 2)
                        .collect(Collectors.toMap(peer -> peer[0], peer -> peer[1], (first, _) -> first)),
                message.headers()
                        .string(ControlHeader.CONFIG_MISTAKES)
                        .orElse("")
                        .lines()
                        .limit(MAX_MISTAKES)
                        .map(RouterReport::line)
                        .toList());
    }

    private static String line(String text) {
        return text.substring(0, Math.min(MAX_TEXT_LENGTH, text.length())).replace('\n', ' ');
    }
}
