package io.zitipekko.bodies.destination;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.control.RouteException;
import io.zitipekko.transport.text.RefusalCode;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The address that a client has dialed, as its app data has it (protocol/04 section 6.1). */
public record DialedAddress(Map<String, String> values) {
    public static final String PROTOCOL = "dst_protocol";
    public static final String HOST = "dst_hostname";
    public static final String IP = "dst_ip";
    public static final String PORT = "dst_port";

    private static final ObjectMapper JSON = new ObjectMapper();

    /** @throws RouteException when the bytes are no JSON object */
    public static DialedAddress read(byte[] appData) {
        Map<String, String> values = new LinkedHashMap<>();
        if (appData.length > 0) {
            try {
                JSON.readTree(appData)
                        .fields()
                        .forEachRemaining(field ->
                                values.put(field.getKey(), field.getValue().asText()));
            } catch (IOException e) {
                throw new RouteException(RouteErrorCode.GENERIC, "the client's app data is not a JSON object", e);
            }
        }
        return new DialedAddress(values);
    }

    /** What a tunneler sends for an address that a program has dialed. */
    public static DialedAddress of(Destination typed) {
        return new DialedAddress(Map.of(
                PROTOCOL,
                typed.protocol(),
                IpLiteral.matches(typed.host()) ? IP : HOST,
                typed.host(),
                PORT,
                Integer.toString(typed.port())));
    }

    /** Empty if the client has dialed an IP address. */
    String name() {
        return values.getOrDefault(HOST, "");
    }

    DialedAddress withoutName() {
        Map<String, String> rest = new HashMap<>(values);
        rest.remove(HOST);
        return new DialedAddress(rest);
    }

    String get(String key) {
        return Optional.ofNullable(values.get(key))
                .orElseThrow(() -> new RouteException(
                        RouteErrorCode.GENERIC,
                        RefusalCode.NOT_SENT.phrase() + key
                                + ", which this service's config requires: dial an address from its intercept.v1"));
    }

    /** Whether the client wants its names looked up over the service. */
    public boolean looksUpNames() {
        return values.getOrDefault("connType", "").equals("resolver");
    }
}
