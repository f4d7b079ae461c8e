package io.zitipekko.bench.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.bench.BenchException;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Calls any controller as the administrator of its network, with one API session for all. Blocks. Thread-safe. */
final class ClusterCalls {
    static final ObjectMapper JSON = new ObjectMapper();
    static final String MANAGEMENT = "/edge/management/v1/";
    private static final int MAX_ANSWER_SIZE = 64 << 20;

    private final ClusterNetwork network;
    private final HttpsCalls https;
    private final String token;

    /** @param timeout longest time for an answer */
    ClusterCalls(ClusterNetwork network, Duration timeout) throws IOException {
        this.network = network;
        this.https = new HttpsCalls(
                SslContexts.anonymousClient(TrustAnchors.of(
                        Pem.certificates(Files.readString(network.home().authorities())))),
                timeout,
                MAX_ANSWER_SIZE);
        this.token = body(call(0, "POST", MANAGEMENT + "authenticate?method=password", login(network), ""))
                .path("data")
                .path("token")
                .asText();
    }

    static String login(ClusterNetwork network) {
        return JSON.createObjectNode()
                .put("username", ClusterNetwork.USER)
                .put("password", network.password())
                .toString();
    }

    /** The answer of a controller, whatever its status. @throws IOException when there is none */
    HttpAnswer call(int controller, String method, String path, @Nullable String body) throws IOException {
        return call(controller, method, path, body, token);
    }

    private HttpAnswer call(int controller, String method, String path, @Nullable String body, String session)
            throws IOException {
        Map<String, String> headers = new HashMap<>();
        headers.put("Accept", "application/json");
        if (!session.isEmpty()) {
            headers.put("zt-session", session);
        }
        if (body != null) {
            headers.put("Content-Type", "application/json");
        }
        try {
            return https.sendAndWait(method, URI.create(network.url(controller) + path), headers, body);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchException("interrupted", e);
        }
    }

    static JsonNode body(HttpAnswer answer) throws IOException {
        if (answer.status() >= 300) {
            throw new IOException("status " + answer.status() + ": " + answer.body());
        }
        return JSON.readTree(answer.body());
    }
}
