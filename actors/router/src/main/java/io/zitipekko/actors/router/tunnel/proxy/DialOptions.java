package io.zitipekko.actors.router.tunnel.proxy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.actors.router.tunnel.config.InstanceId;
import java.time.Duration;
import java.util.Map;

/**
 * The part {@code dialOptions} of a service's {@code intercept.v1}.
 *
 * @param instance template of the instance id to dial; empty for any host
 * @param timeout time for the dial; zero for the router's own
 */
record DialOptions(String instance, Duration timeout) {
    static final DialOptions NONE = new DialOptions("", Duration.ZERO);

    private static final ObjectMapper JSON = new ObjectMapper();

    /** @param configs the service's configs by the name of their type */
    static DialOptions read(Map<String, String> configs) throws JsonProcessingException {
        String text = configs.get("intercept.v1");
        if (text == null) {
            return NONE;
        }
        JsonNode options = JSON.readTree(text).path("dialOptions");
        return new DialOptions(
                options.path("identity").asText(""),
                Duration.ofSeconds(
                        Math.max(0, options.path("connectTimeoutSeconds").asInt(0))));
    }

    /** The instance id for this client. The address that it has dialed is the router's port. */
    String instance(String name, String appData, Client client) {
        String ip = client.port().getAddress().getHostAddress();
        return InstanceId.fill(instance, name, appData)
                .replace("$dst_hostname", ip)
                .replace("$dst_ip", ip)
                .replace("$dst_port", Integer.toString(client.port().getPort()))
                .replace("$dst_protocol", client.protocol())
                .replace("$src_ip", client.address().getAddress().getHostAddress())
                .replace("$src_port", Integer.toString(client.address().getPort()));
    }

    /** @param longest the router's own limit */
    Duration timeout(Duration longest) {
        return timeout.isZero() || timeout.compareTo(longest) > 0 ? longest : timeout;
    }
}
