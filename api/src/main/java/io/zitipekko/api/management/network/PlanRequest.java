package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.management.entity.Fields;
import io.zitipekko.transport.text.Cause;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;

/**
 * The body of {@code POST network/plan} and {@code POST network/apply}.
 *
 * @param file the network file as JSON
 * @param prune deletes what this file has created and no longer has
 * @param adopt makes the file the owner of what it would keep; see {@link Kept}
 * @param createOnly leaves existing entities alone, as {@code ziti ops import} does
 * @param merge a service in short form keeps the values of the keys that the file lacks
 * @param unexpose services in short form to delete
 * @param rename the new name of the file's only service in short form; empty for none
 * @param versions that these services in short form must still have
 * @param webHeaders the secret values of the fixed headers of the file's only web app, by name
 * @param all lists every change instead of the first ones
 */
record PlanRequest(
        JsonNode file,
        boolean prune,
        boolean adopt,
        boolean createOnly,
        boolean merge,
        List<String> unexpose,
        Optional<String> rename,
        Map<String, String> versions,
        Map<String, String> webHeaders,
        boolean all) {
    /** The field with a file that is too long for a request: its JSON, compressed with gzip, in Base64. */
    static final String COMPRESSED = "gzippedFile";

    private static final long HEAP = Runtime.getRuntime().maxMemory();
    private static final int MAX_BYTES = (int) Math.min(32 << 20, HEAP / 32);

    /** A token takes about 100 bytes until its plan is done. */
    private static final long MAX_TOKENS = HEAP / 400;

    static PlanRequest of(ObjectNode body) {
        JsonNode file = body.hasNonNull(COMPRESSED)
                ? inflated(Fields.text(COMPRESSED, body.path(COMPRESSED)))
                : body.hasNonNull("file") ? body.path("file") : Json.object();
        return new PlanRequest(
                file,
                flag(body, "prune"),
                flag(body, "adopt"),
                flag(body, "createOnly"),
                flag(body, "merge"),
                body.hasNonNull("unexpose") ? Fields.texts("unexpose", body.path("unexpose")) : List.of(),
                Optional.ofNullable(body.get("rename"))
                        .filter(name -> !name.isNull())
                        .map(name -> Fields.text("rename", name)),
                versions(body.path("versions")),
                WebHeaders.values(body.path("webHeaders")),
                flag(body, "all"));
    }

    @Override
    public String toString() {
        return "PlanRequest";
    }

    private static Map<String, String> versions(JsonNode given) {
        if (!given.isObject() && !given.isMissingNode() && !given.isNull()) {
            throw ApiErrors.couldNotValidate("versions", "expected an object, with a version for each service", null);
        }
        return given.propertyStream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> Fields.text("versions", each.getValue())));
    }

    private static boolean flag(ObjectNode body, String name) {
        return body.hasNonNull(name) && Fields.bool(name, body.path(name));
    }

    private static JsonNode inflated(String base64) {
        byte[] json;
        try (InputStream in =
                new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(base64)))) {
            json = in.readNBytes(MAX_BYTES + 1);
        } catch (IOException | IllegalArgumentException e) {
            throw ApiErrors.couldNotParseBody(COMPRESSED + " is not gzip in Base64: " + Cause.text(e));
        }
        if (json.length > MAX_BYTES) {
            throw ApiErrors.couldNotParseBody("the file has more than " + MAX_BYTES + " bytes as JSON: split it");
        }
        return Json.read(json, MAX_TOKENS);
    }
}
