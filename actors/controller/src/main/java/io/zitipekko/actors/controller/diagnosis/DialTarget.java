package io.zitipekko.actors.controller.diagnosis;

import static io.zitipekko.actors.model.destination.ServiceTargets.config;
import static io.zitipekko.actors.model.destination.ServiceTargets.hostConfig;
import static io.zitipekko.actors.model.destination.ServiceTargets.isChosenByClients;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.bodies.destination.DialedAddress;
import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.edge.EdgeHeader;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Where a tunneler's dial leads, by the service's configs.
 *
 * @param appData what the client sends; empty if it has no address
 * @param undecided whether the host forwards an address or port that only a real client chooses
 * @param datagrams whether the host connects by UDP
 */
record DialTarget(Map<String, String> appData, boolean undecided, boolean datagrams) {

    /** @param asked the address that the client dials; otherwise the first of its {@code intercept.v1} */
    static DialTarget of(
            ModelView view,
            Identity dialer,
            Service service,
            Optional<Identity> host,
            Optional<TransportAddress> asked) {
        JsonNode intercept =
                config(view, service, Optional.of(dialer), "intercept.v1").orElse(MissingNode.getInstance());
        JsonNode hosting = hostConfig(view, service, host)
                .map(config ->
                        config.has("terminators") ? config.path("terminators").path(0) : config)
                .orElse(MissingNode.getInstance());
        boolean udpOnly = intercept.path("protocols").size() == 1
                && intercept.at("/protocols/0").asText().equals("udp");
        String protocol = asked.map(TransportAddress::type).orElse(udpOnly ? "udp" : "tcp");
        String address = asked.map(TransportAddress::host)
                .orElse(intercept.at("/addresses/0").asText());
        int port = asked.map(TransportAddress::port)
                .orElse(intercept.at("/portRanges/0/low").asInt());
        boolean anyAddress = address.isEmpty() || address.contains("/") || address.contains("*");
        boolean anyPort = asked.isEmpty()
                && (port == 0 || port != intercept.at("/portRanges/0/high").asInt());

        Map<String, String> appData = new TreeMap<>();
        if (!address.isEmpty()) {
            appData.put("dst_protocol", protocol);
            appData.put("dst_port", Integer.toString(port));
            if (!anyAddress) {
                appData.put(AddressPattern.isLiteral(address) ? "dst_ip" : "dst_hostname", address);
            }
        }
        boolean forwardsProtocol = hosting.path("forwardProtocol").asBoolean();
        return new DialTarget(
                appData,
                (anyAddress && hosting.path("forwardAddress").asBoolean())
                        || (anyPort && hosting.path("forwardPort").asBoolean())
                        || (address.isEmpty() && forwardsProtocol),
                (forwardsProtocol ? protocol : hosting.path("protocol").asText(protocol)).equals("udp"));
    }

    /** Whether each terminator leads to a TCP server that needs nothing from the client. */
    static boolean hasFixedTcpServers(ModelView view, Service service) {
        return !isChosenByClients(view, service)
                && hostConfig(view, service, Optional.empty())
                        .filter(config ->
                                config.findValues("forwardProtocol").stream().noneMatch(JsonNode::asBoolean)
                                        && !config.findValuesAsText("protocol").contains("udp"))
                        .isPresent();
    }

    static boolean hasSeveralServers(ModelView view, Service service) {
        return hostConfig(view, service, Optional.empty())
                .filter(config -> config.path("terminators").size() > 1)
                .isPresent();
    }

    PeerData peerData() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        appData.forEach(json::put);
        json.put(DialedAddress.TRIAL, "true");
        return appData.isEmpty() ? PeerData.EMPTY : PeerData.EMPTY.with(EdgeHeader.APP_DATA, json.toString());
    }
}
