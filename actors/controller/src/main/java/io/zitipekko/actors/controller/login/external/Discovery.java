package io.zitipekko.actors.controller.login.external;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.zitipekko.transport.refusal.PlainText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What an issuer's OIDC discovery document says.
 *
 * @param keys the URL of its JWKS
 * @param authorization empty if the issuer has no logins, as CI platforms have none
 * @param token empty likewise
 * @param deviceCodes the URL of its device authorization endpoint, which no controller calls
 * @param secretInForm whether it offers {@code client_secret_post}
 */
public record Discovery(
        String keys,
        Optional<String> authorization,
        Optional<String> token,
        Optional<String> userInfo,
        List<String> scopes,
        Optional<String> deviceCodes,
        boolean secretInForm) {

    static String addressOf(String issuer) {
        return issuer.replaceFirst("/+$", "") + "/.well-known/openid-configuration";
    }

    /** @throws IOException if the text is not a document of this issuer */
    static Discovery parse(String issuer, String text) throws IOException {
        JsonNode document = json(text);
        if (!document.path("issuer").isTextual()) {
            throw new IOException("the response is not an OIDC discovery document");
        }
        String named = document.path("issuer").asText();
        // Tokens carry the document's spelling, and a final slash is a part of it.
        if (!named.equals(issuer)) {
            throw new IOException("the document names the issuer '" + PlainText.of(named) + "': use "
                    + (named.contains("{tenantid}") ? "your own tenant's issuer" : "that"));
        }
        List<String> scopes = new ArrayList<>();
        document.path("scopes_supported").forEach(scope -> scopes.add(scope.asText()));
        List<String> methods = new ArrayList<>();
        document.path("token_endpoint_auth_methods_supported").forEach(method -> methods.add(method.asText()));
        return new Discovery(
                url(document, "jwks_uri").orElseThrow(() -> new IOException("the document has no jwks_uri")),
                url(document, "authorization_endpoint"),
                url(document, "token_endpoint"),
                // Checked when it is used, because most logins work without it.
                Optional.of(document.path("userinfo_endpoint").asText("")).filter(url -> !url.isEmpty()),
                scopes,
                Optional.ofNullable(
                        document.path("device_authorization_endpoint").textValue()),
                methods.contains("client_secret_post"));
    }

    /** A missing node if a provider's answer is not JSON. */
    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException errorPage) {
            return MissingNode.getInstance();
        }
    }

    private static Optional<String> url(JsonNode document, String member) throws IOException {
        String url = document.path(member).asText("");
        if (!url.isEmpty()) {
            requireSecure(url);
        }
        return Optional.of(url).filter(text -> !text.isEmpty());
    }

    /** Whoever can change the document or the keys on their way can log in as anybody. */
    static void requireSecure(String url) throws IOException {
        if (url.length() > 2048
                || !url.matches("(https://[^/\\s]+|http://(localhost|127\\.0\\.0\\.1)(:\\d+)?)(/\\S*)?")) {
            throw new IOException("'" + PlainText.of(url) + "' is not an https URL");
        }
    }
}
