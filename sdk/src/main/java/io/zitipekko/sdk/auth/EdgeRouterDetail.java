package io.zitipekko.sdk.auth;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.transport.address.TransportAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An edge router that this identity may use (protocol/05 section 8.2). The SDK identifies routers by their names.
 *
 * @param online whether the router was connected to a controller at the time of the request
 * @param address the router's address for TLS connections; empty when it has no valid one
 * @param trusted whether it may carry the keys of ends that cannot prove themselves
 */
public record EdgeRouterDetail(String name, boolean online, Optional<TransportAddress> address, boolean trusted) {
    /** A router that is not trusted. */
    public EdgeRouterDetail(String name, boolean online, Optional<TransportAddress> address) {
        this(name, online, address, false);
    }

    static EdgeRouterDetail of(JsonNode data) {
        String url = data.path("supportedProtocols")
                .path("tls")
                .asText(data.path("urls").path("tls").asText(""));
        return new EdgeRouterDetail(
                data.path("name").asText(),
                data.path("isOnline").asBoolean(true),
                address(url),
                data.path("trusted").asBoolean(false));
    }

    /** Each router chooses its own address, so a wrong one must not hide the other routers of a list. */
    private static Optional<TransportAddress> address(String url) {
        try {
            return Optional.of(TransportAddress.parse(url));
        } catch (IllegalArgumentException noneOrWrong) {
            return Optional.empty();
        }
    }

    static List<EdgeRouterDetail> listOf(JsonNode array) {
        List<EdgeRouterDetail> out = new ArrayList<>();
        array.forEach(item -> out.add(of(item)));
        return out;
    }
}
