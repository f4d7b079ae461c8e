package io.zitipekko.command.request;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.application.Applications;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.local.LocalTunneler;
import io.zitipekko.command.local.NetworkOption;
import io.zitipekko.command.local.UpIdentity;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.tunneler.protocol.NetworkRow;
import io.zitipekko.tunneler.protocol.Request;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The API that a command calls: the client API as an identity, or the management API with the saved login. The
 * owner of the machine's service cannot read its identity, and asks through the tunneler. Calls block, and return
 * the answer's {@code data}.
 */
record RequestApi(Function<String, JsonNode> get, BiFunction<String, ObjectNode, JsonNode> post) {
    static final String COLLECTION = "access-requests";

    /** The path of the requests that match. */
    static String byFilter(String filter) {
        return COLLECTION + "?filter="
                + URLEncoder.encode(filter, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /**
     * @param file null for the identity of {@code up}
     * @param network that of {@code up} to use, if there is a choice
     */
    static <T> T asIdentity(@Nullable Path file, Optional<NetworkRow> network, Function<RequestApi, T> task) {
        Optional<Path> chosen = network.map(NetworkRow::identity);
        if (file == null && UpIdentity.isOfService()) {
            Optional<String> own = chosen.map(Path::toString);
            return task.apply(new RequestApi(
                    path -> throughTunneler(own, path, Optional.empty()),
                    (path, body) -> throughTunneler(own, path, Optional.of(body))));
        }
        return Applications.once(
                file == null ? UpIdentity.file(chosen) : file,
                new CredentialOptions(),
                ziti -> task.apply(new RequestApi(
                        path -> Foreground.await(ziti.get(path)),
                        (path, body) -> Foreground.await(ziti.post(path, body)))));
    }

    /** Without a file or a network, an administrator's login comes before the identity of {@code up}. */
    static <T> T asAnyone(@Nullable Path file, NetworkOption network, Function<RequestApi, T> task) {
        if (file != null || network.isGiven() || !SavedLogin.isChosen()) {
            return asIdentity(file, network.choose(file, ""), task);
        }
        ManagementClient client = SavedLogin.load().client();
        return task.apply(new RequestApi(client::get, client::create));
    }

    private static JsonNode throughTunneler(Optional<String> file, String path, Optional<JsonNode> body) {
        return LocalTunneler.require(new Request.AccessRequests(file, path, body))
                .data();
    }
}
