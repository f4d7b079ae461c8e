package io.zitipekko.sdk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.transport.address.ControllerUrl;
import io.zitipekko.transport.identity.ControllerCheck;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.system.SystemText;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.PastedToken;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The identity of an application: the addresses of its controllers, its certificate with the key, and the authorities
 * that it trusts (protocol/01 section 11, protocol/07 section 16). Reads the files and key stores of OpenZiti's SDKs in
 * Go, Java and C, and writes files that they can read.
 *
 * @param controllers base URLs with {@code https}, with or without a path; at least one
 * @param configTypes types of configs that controllers send with services; empty for none
 * @param cert client certificate chain, in one of the forms of {@link IdentityConfig}; null when the application logs
 *     in with other credentials
 * @param key private key of {@code cert}, in the same forms; null when {@code cert} is null
 * @param ca trusted authorities, in the same forms; null for the system's roots
 */
public record ZitiIdentityFile(
        List<URI> controllers,
        List<String> configTypes,
        @Nullable String cert,
        @Nullable String key,
        @Nullable String ca) {
    private static final String CLIENT_API = "/edge/client/v1";

    /**
     * @throws IllegalArgumentException when there is no controller, a URL is unusable, or only one of {@code cert} and
     *     {@code key} is given
     */
    private static final LogOnce DROPPED = LogOnce.daily(InstantSource.system());

    public ZitiIdentityFile {
        if (controllers.isEmpty()) {
            throw new IllegalArgumentException("identity without a controller (expected: ztAPI or ztAPIs)");
        }
        if ((cert == null) != (key == null)) {
            throw new IllegalArgumentException("identity with only one of id.cert and id.key (expected: both or none)");
        }
        controllers = controllers.stream().map(ZitiIdentityFile::checked).toList();
        configTypes = List.copyOf(configTypes);
    }

    private static URI checked(URI controller) {
        if (!"https".equals(controller.getScheme()) || !ControllerUrl.hasHost(controller)) {
            throw new IllegalArgumentException("controller '" + controller + "' (expected: https://host:port)");
        }
        return controller;
    }

    /**
     * Reads an identity file. Blocks.
     *
     * @throws IOException when the file cannot be read
     * @throws IllegalArgumentException when the file is not an identity file; the message has the reason
     */
    public static ZitiIdentityFile read(Path file) throws IOException {
        String text = text(file);
        JsonText.dropped(text)
                .ifPresent(part -> DROPPED.log(
                        line -> LoggerFactory.getLogger(ZitiIdentityFile.class).warn(line),
                        "identity file " + file.toAbsolutePath() + ": " + part));
        try {
            return parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("identity file " + file + ": " + e.getMessage(), e);
        }
    }

    private static String text(Path file) throws IOException {
        PastedToken.refuseAsPath(file);
        try {
            if (IdentityKeyStore.is(file)) {
                throw new IllegalArgumentException("identity file " + file
                        + " is a key store: read it with ZitiIdentityFile.read(file, password), and write it"
                        + " as an identity file");
            }
            return SavedText.read(file, IdentityJson.MAX_BYTES);
        } catch (IOException e) {
            throw SystemText.inEnglish(e);
        }
    }

    /**
     * Reads a key store of OpenZiti's SDK for Java ({@code .p12}, {@code .pfx}). {@link #write} then makes an identity
     * file of it. Blocks.
     *
     * @throws IOException when the key store cannot be read, for example because the password is wrong
     * @throws IllegalArgumentException when the key store has no identity; the message has the reason
     */
    public static ZitiIdentityFile read(Path keyStore, char[] password) throws IOException {
        PastedToken.refuseAsPath(keyStore);
        try {
            return IdentityKeyStore.read(keyStore, password);
        } catch (IOException e) {
            throw SystemText.inEnglish(e);
        }
    }

    /**
     * Reads the JSON text of an identity file.
     *
     * @throws IllegalArgumentException when the text is not an identity; the message has the reason and never the key
     */
    public static ZitiIdentityFile parse(String json) {
        JsonNode root = IdentityJson.parse(json);
        Set<URI> controllers = new LinkedHashSet<>();
        texts(IdentityJson.field(root, "ztAPIs")).forEach(url -> controllers.add(ControllerUrl.exact(url)));
        text(root, "ztAPI").ifPresent(url -> controllers.add(ControllerUrl.exact(url)));
        JsonNode id = IdentityJson.field(root, "id");
        return new ZitiIdentityFile(
                List.copyOf(controllers),
                texts(IdentityJson.field(root, "configTypes")),
                text(id, "cert").orElse(null),
                text(id, "key").orElse(null),
                text(id, "ca").orElse(null));
    }

    private static Optional<String> text(JsonNode node, String field) {
        return Optional.ofNullable(IdentityJson.field(node, field).asText(null)).filter(s -> !s.isBlank());
    }

    /** The texts of a list. A single text counts as a list of one. */
    private static List<String> texts(JsonNode value) {
        List<String> out = new ArrayList<>();
        (value.isTextual() ? List.of(value) : value).forEach(item -> {
            if (!item.isNull() && !item.asText().isBlank()) {
                out.add(item.asText().strip());
            }
        });
        return out;
    }

    /** The base URL of the client API at this controller, without a slash at its end. */
    public static URI clientApi(URI controller) {
        // Two slashes at the beginning would name another host. Scripts write them when they append a path to a URL.
        String path =
                controller.getRawPath() == null ? "" : controller.getRawPath().replaceAll("/{2,}", "/");
        String trimmed = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        return controller.resolve(trimmed.isEmpty() ? CLIENT_API : trimmed);
    }

    /** The certificate, the key and the trusted authorities; empty when the identity has no certificate. */
    public Optional<IdentityConfig> identityConfig() {
        return cert == null || key == null ? Optional.empty() : Optional.of(IdentityConfig.client(cert, key, ca));
    }

    /**
     * The authorities to trust in a log-in without a certificate. An empty result stands for the system's roots. Blocks
     * when {@code ca} names a file.
     *
     * @throws IllegalArgumentException when the file cannot be read
     * @throws io.zitipekko.transport.identity.InvalidIdentityException when the text has no certificates
     */
    public TrustAnchors trust() {
        return ca == null ? TrustAnchors.none() : TrustAnchors.of(Pem.certificates(caPem()));
    }

    /** Tells this identity's controllers from routers. Blocks when {@code ca} names a file. */
    ControllerCheck controllerCheck() {
        try {
            return ControllerCheck.of(caPem());
        } catch (IllegalArgumentException | InvalidIdentityException unreadable) {
            // Only a login with another identity's certificate and CAs gets this far.
            return ControllerCheck.of("");
        }
    }

    /** The text of {@code ca}, or of the file that it names. Empty for the system's roots. */
    private String caPem() {
        if (ca == null) {
            return "";
        }
        Optional<Path> file = IdentityConfig.file(ca);
        try {
            return file.isPresent()
                    ? SavedText.readAscii(file.get(), IdentityJson.MAX_BYTES)
                    : ca.startsWith("pem:") ? ca.substring("pem:".length()) : ca;
        } catch (IOException e) {
            throw new IllegalArgumentException("id.ca: " + file.get() + " cannot be read: " + Explanation.of(e), e);
        }
    }

    /** The JSON text of the identity file. It contains the private key, unless {@code key} names a file. */
    public String toJson() {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("ztAPI", clientApi(controllers.getFirst()).toString());
        ArrayNode all = root.putArray("ztAPIs");
        controllers.forEach(controller -> all.add(clientApi(controller).toString()));
        if (configTypes.isEmpty()) {
            root.putNull("configTypes");
        } else {
            configTypes.forEach(root.putArray("configTypes")::add);
        }
        ObjectNode id = root.putObject("id");
        if (cert != null) {
            id.put("cert", cert);
            id.put("key", key);
        }
        if (ca != null) {
            id.put("ca", ca);
        }
        return JsonText.of(root);
    }

    /**
     * Writes the file and makes it readable for its owner only. Replaces an existing file as a whole. On Windows the
     * existing file keeps its permissions, and a new file has those of its folder. Blocks.
     *
     * @throws IOException when the file cannot be written
     */
    public void write(Path file) throws IOException {
        try {
            WholeFile.replace(file, toJson(), PosixFilePermissions.fromString("rw-------"));
        } catch (IOException e) {
            throw SystemText.inEnglish(e);
        }
    }

    /** Leaves out the key. */
    @Override
    public String toString() {
        return "ZitiIdentityFile[" + controllers + (cert == null ? ", no certificate" : "") + "]";
    }
}
