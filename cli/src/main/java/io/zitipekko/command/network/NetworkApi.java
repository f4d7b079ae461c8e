package io.zitipekko.command.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bodies.PlanRequestBody;
import io.zitipekko.bodies.PlanRequestBodyBuilder;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.Progress;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.GZIPOutputStream;

/** The controller's operations on network files. */
final class NetworkApi {
    /** A longer file is sent compressed, so that it stays within the limits of a request. */
    private static final int PLAIN_BYTES = 256 << 10;

    private static final int MAX_REQUEST_BYTES = 1_000_000;

    private final SavedLogin login;

    NetworkApi(SavedLogin login) {
        this.login = login;
    }

    static PlanRequestBodyBuilder request(JsonNode file) {
        byte[] json = file.toString().getBytes(StandardCharsets.UTF_8);
        if (json.length <= PLAIN_BYTES) {
            return PlanRequestBodyBuilder.builder().file(Optional.of(file));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(Base64.getEncoder().wrap(bytes))) {
            out.write(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (bytes.size() > MAX_REQUEST_BYTES) {
            throw new CommandFailure("the file is " + bytes.size() + " bytes after compression (expected: up to "
                    + MAX_REQUEST_BYTES + "): split it");
        }
        return PlanRequestBodyBuilder.builder().gzippedFile(Optional.of(bytes.toString(StandardCharsets.US_ASCII)));
    }

    /** The report of a plan. If it has problems, nothing was applied. */
    JsonNode send(PlanRequestBody body, boolean apply) {
        ObjectNode request = Bodies.json(body);
        return apply
                ? call("applying", client -> client.networkIfPresent("POST", "network/apply", request))
                : call("planning", client -> client.withoutEffect().networkIfPresent("POST", "network/plan", request));
    }

    ObjectNode export(boolean forOpenZiti) {
        return ManagementClient.object(call(
                "exporting",
                client -> client.networkIfPresent("GET", forOpenZiti ? "network?format=openziti" : "network", null)));
    }

    private JsonNode call(String work, Function<ManagementClient, Optional<JsonNode>> operation) {
        ManagementClient client = login.client();
        return Progress.during(work, () -> operation.apply(client))
                .orElseThrow(() -> new CommandFailure(ManagementClient.NOT_OURS + ". With OpenZiti's controller, use"
                        + " 'edge create', 'ziti ops export' and 'ziti ops import'"));
    }
}
