package io.zitipekko.bodies.destination;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.control.RouteException;
import io.zitipekko.transport.text.RefusalCode;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The address that a client has dialed, as its app data has it (protocol/04 section 6.1). */
public record DialedAddress(Map<String, String> values) {
    public static final String PROTOCOL = "dst_protocol";
    public static final String HOST = "dst_hostname";
    public static final String IP = "dst_ip";
    public static final String PORT = "dst_port";

    /** Marks the dials of {@code explain} and {@code ping}. It is the client's word, so it must neither allow nor hide anything. */
    public static final String TRIAL = "ziti_pekko_trial";

    /** Those of TFTP, NTP, NetBIOS, SNMP, IKE, SQL Server Browser and RADIUS, whose servers do not listen for TCP. */
    private static final Pattern UDP_ONLY = Pattern.compile(".+:(69|123|137|138|161|162|500|4500|1434|1812|1813)");

    /**
     * Reads the address of a trial, as people type it. Without {@code tcp:} or {@code udp:}, its port decides.
     *
     * @throws IllegalArgumentException if it is no address with a port
     */
    public static TransportAddress typed(String text) {
        return TransportAddress.parse(
                text.matches("(tcp|udp):.+:.+") ? text : (UDP_ONLY.matcher(text).matches() ? "udp:" : "tcp:") + text);
    }

    /** False also if the bytes are no JSON. */
    public static boolean isTrial(byte[] appData) {
        try {
            return read(appData).isTrial();
        } catch (RouteException noJson) {
            return false;
        }
    }

    /** Empty if the client has named none, or the bytes are no JSON. */
    public static String port(byte[] appData) {
        try {
            return read(appData).values.getOrDefault(PORT, "");
        } catch (RouteException noJson) {
            return "";
        }
    }

    public boolean isTrial() {
        return values.containsKey(TRIAL);
    }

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
