package io.zitipekko.actors.controller.event.output;

import io.zitipekko.actors.controller.event.access.AccessRefused;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** The kinds of events within each type. OpenZiti's files may also name those of its kinds that never occur here. */
final class EventKinds {
    private EventKinds() {}

    static Set<String> of(String namespace) {
        return new TreeSet<>(
                switch (namespace) {
                    case "accessRefused" ->
                        Arrays.stream(AccessRefused.RequestKind.values())
                                .map(kind -> kind.name().toLowerCase(Locale.ROOT))
                                .toList();
                    case "accessRequest" -> words("requested approved denied withdrawn expired deleted");
                    case "alert" -> words("alert");
                    case "apiSession" -> words("created deleted refreshed exchanged");
                    case "authentication" -> words("success fail");
                    case "circuit" -> words("created pathUpdated deleted failed");
                    case "cluster" ->
                        words("members.changed peer.connected peer.disconnected peer.not_member leadership.gained"
                                + " leadership.lost state.has_leader state.is_leaderless state.ro state.rw");
                    case "connect" -> words("connected");
                    case "device" -> words("created deleted expiring");
                    case "grant" -> words("created extended shortened ended expired");
                    case "link" ->
                        words("routerLinkNew routerLinkKnown routerLinkDisconnectedDest routerLinkRemoved"
                                + " connectionsChanged duplicate fault");
                    case "outage" -> words("down up removed");
                    case "router" -> words("router-online router-offline");
                    case "sdk" -> words("sdk-online sdk-offline sdk-status-unknown");
                    case "service" ->
                        words("service.dial.success service.dial.fail service.dial.timeout service.dial.error_other"
                                + " service.dial.terminator.timeout service.dial.terminator.connection_refused"
                                + " service.dial.terminator.invalid service.dial.terminator.misconfigured");
                    case "session" -> words("created deleted");
                    case "terminator" -> words("created updated deleted router-online router-offline");
                    case "usage" ->
                        words("ingress.rx ingress.tx egress.rx egress.tx fabric.rx fabric.tx direct.ingress.rx"
                                + " direct.ingress.tx direct.egress.rx direct.egress.tx");
                    case "webRequest" -> words("forwarded answered failed");
                    default -> List.<String>of();
                });
    }

    private static List<String> words(String text) {
        return List.of(text.split(" "));
    }
}
