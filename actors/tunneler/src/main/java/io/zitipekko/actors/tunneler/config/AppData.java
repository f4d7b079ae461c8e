package io.zitipekko.actors.tunneler.config;

import static io.zitipekko.bodies.destination.DialedAddress.HOST;
import static io.zitipekko.bodies.destination.DialedAddress.IP;
import static io.zitipekko.bodies.destination.DialedAddress.PORT;
import static io.zitipekko.bodies.destination.DialedAddress.PROTOCOL;
import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.zitipekko.actors.tunneler.overlay.Catalog;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.bodies.destination.DialedAddress;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.control.RouteException;
import io.zitipekko.transport.ssh.SshPublicKey;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;

/** The address that a client has dialed, which it sends with its dial (protocol/04 section 6.1). */
public record AppData(Map<String, String> values) {

    static final String SOURCE = "source_addr";

    private static final String SOURCE_PORT = "src_port";
    private static final String SSH_KEYS = "ssh_keys";

    private static final Pattern PORT_NUMBER = Pattern.compile("[0-9]{1,5}");

    public AppData {
        values = Map.copyOf(values);
    }

    /** @throws RouteException when the bytes are no JSON object */
    public static AppData read(Optional<byte[]> sent) {
        return new AppData(
                sent.map(DialedAddress::read).map(DialedAddress::values).orElse(Map.of()));
    }

    /** What the host learns of a client: every key that one of OpenZiti's tunnelers sends, except the source address. */
    public static AppData of(Client client) {
        Map<String, String> values = new HashMap<>();
        values.put(PROTOCOL, client.protocol().text());
        values.put(PORT, Integer.toString(client.destination().getPort()));
        if (!client.destination().isUnresolved()) {
            values.put(IP, AddressText.of(client.destination().getAddress()));
        }
        if (!client.hostname().isEmpty()) {
            values.put(HOST, client.hostname());
        }
        values.put("src_protocol", client.protocol().text());
        values.put("src_ip", AddressText.of(client.source().getAddress()));
        values.put(SOURCE_PORT, Integer.toString(client.source().getPort()));
        return new AppData(values);
    }

    /** The name that the client has dialed, or else the IP address. */
    public Optional<String> host() {
        return find(HOST).or(() -> find(IP));
    }

    /** The port of the client's program, by the client's word; 0 if it does not tell. */
    public int sourcePort() {
        return find(SOURCE_PORT)
                .filter(PORT_NUMBER.asMatchPredicate())
                .map(Integer::parseInt)
                .orElse(0);
    }

    /** Fills a template with this client's values. Its destination's name and IP address stand in for each other. */
    public String fill(String template, Catalog identity) {
        if (template.indexOf('$') < 0) {
            return template;
        }
        Map<String, String> variables = new HashMap<>(values);
        find(IP).ifPresent(ip -> variables.putIfAbsent(HOST, ip));
        find(HOST).ifPresent(name -> variables.putIfAbsent(IP, name));
        return Template.fill(template, identity, variables);
    }

    /** A copy that asks the host to connect from the address of this {@code sourceIp}, unless that is empty. */
    public AppData withSource(String template, Catalog identity) {
        if (template.isEmpty()) {
            return this;
        }
        String bracketed = template;
        for (String ip : List.of("src_ip", IP)) {
            if (values.getOrDefault(ip, "").contains(":")) {
                bracketed = bracketed.replace("$" + ip + ":", "[$" + ip + "]:");
            }
        }
        Map<String, String> more = new HashMap<>(values);
        more.put(SOURCE, fill(bracketed, identity));
        return new AppData(more);
    }

    /** A copy that names the public keys with which this device logs in. */
    public AppData withSshKeys(List<SshPublicKey> keys) {
        Map<String, String> more = new HashMap<>(values);
        more.put(SSH_KEYS, keys.stream().map(SshPublicKey::toString).collect(Collectors.joining("\n")));
        return new AppData(more);
    }

    /** A router can change them, unless the connection is verified. */
    public Stream<SshPublicKey> sshKeys() {
        return values.getOrDefault(SSH_KEYS, "").lines().flatMap(line -> SshPublicKey.tryParse(line).stream());
    }

    /** The JSON object for a dial. */
    public ByteString bytes() {
        try {
            return ByteString.fromArrayUnsafe(JSON.writeValueAsBytes(values));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    Optional<String> find(String key) {
        return Optional.ofNullable(values.get(key));
    }

    public DialedAddress dialed() {
        return new DialedAddress(values);
    }

    /** The address from which the client wants the server to see the connection; empty for any. */
    Optional<InetSocketAddress> source() {
        return find(SOURCE)
                .filter(text -> !text.isEmpty())
                .map(
                        text -> HostPort.tryParse(text, 0)
                                .flatMap(source -> IpLiteral.parse(source.host())
                                        .map(ip -> new InetSocketAddress(ip, source.port())))
                                .orElseThrow(
                                        () -> new RouteException(
                                                RouteErrorCode.GENERIC,
                                                "source address '" + text
                                                        + "' of the service's intercept.v1 (expected: an IP address, or one with a port)")));
    }
}
