package io.zitipekko.tunneler.protocol;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.ConnectionBody;
import io.zitipekko.bodies.ExplanationBody;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The tunneler's responses to each {@link Request}. The names of the fields pass between releases: see {@link LocalProtocol}. */
public sealed interface Response {
    /**
     * @param home the state directory, if the tunneler is that of {@code up}
     * @param owner the account of the person whose device this is
     */
    record About(long pid, boolean intercepts, Optional<String> home, Optional<String> owner, List<Identity> identities)
            implements Response {
        public record Identity(String name, String file) {}

        public List<Path> files() {
            return identities.stream().map(identity -> Path.of(identity.file())).toList();
        }
    }

    record Status(TunnelerStatus status) implements Response {}

    record Services(List<ServiceRow> rows) implements Response {}

    /** @param unchecked what nobody has looked at */
    record Explanation(@JsonUnwrapped ExplanationBody body, Optional<List<String>> unchecked) implements Response {}

    /**
     * @param path whether connections take a direct path, for people
     * @param directTime the round trip on that path
     * @param reached whether the circuit's far end has answered
     */
    record Ping(
            List<ConnectionBody> connections, String path, Optional<String> directTime, List<Hop> hops, boolean reached)
            implements Response {
        /**
         * A router, or the end of the way.
         *
         * @param time the round trip, or an error
         * @param router its name, if the identity may use it
         */
        public record Hop(String time, Optional<String> routerId, Optional<String> router, Optional<String> end) {}
    }

    /** The proxy that programs must use. It has no port if the tunneler intercepts. */
    record Proxy(Optional<Integer> port, Optional<String> passwordFile) implements Response {
        public static final Proxy NONE = new Proxy(Optional.empty(), Optional.empty());
    }

    /**
     * @param connect the command {@code connect}, for ssh's ProxyCommand
     * @param ssh present for an SSH service
     * @param sshConfig the file that ssh must be given, unless it finds that by itself
     * @param detour why some of the service's addresses lead to another network
     * @param lost those addresses
     * @param intercept the service's intercept.v1 config. It is absent until the service can be used
     * @param url that of a web app
     */
    record Way(
            @JsonUnwrapped Proxy proxy,
            String connect,
            Optional<Boolean> ssh,
            Optional<String> sshConfig,
            Optional<String> detour,
            List<String> lost,
            Optional<JsonNode> intercept,
            Optional<String> url)
            implements Response {}

    record Ports(List<TunnelerStatus.Port> ports) implements Response {}

    record AddedPort(TunnelerStatus.Port port) implements Response {}

    record Networks(List<NetworkRow> rows) implements Response {}

    /** Those that had another owner, or none. */
    record MovedNames(List<String> names) implements Response {}

    record Logins(List<Login> logins) implements Response {
        /**
         * @param file the identity's
         * @param network empty unless the machine is in several
         */
        public record Login(String file, String network, Instant expiresAt, boolean due) {}
    }

    /**
     * What a process needs to get the token that renews a device's login. None of it is secret.
     *
     * @param trust the controller's CAs, as PEM
     * @param key the device's public key, in Base64
     * @param choose whether the person chooses an account
     * @param signer the person's provider, as the client API shows it
     */
    record LoginTicket(String controller, String trust, String algorithm, String key, boolean choose, JsonNode signer)
            implements Response {}

    /** A sentence for the user. */
    record Text(String text) implements Response {}

    /** The {@code data} of a controller's response. */
    record ApiData(JsonNode data) implements Response {}
}
