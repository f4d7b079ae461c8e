package io.zitipekko.api.client.json;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.login.AuthQuery;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.http.Json;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The JSON of the factors that a log-in needs to be complete (protocol/05 section 5.5). */
public final class AuthQueryJson {
    private static final int MIN_CODE_LENGTH = 4;
    private static final int MAX_CODE_LENGTH = 6;

    private AuthQueryJson() {}

    public static ArrayNode all(List<AuthQuery> queries) {
        ArrayNode out = Json.array();
        queries.forEach(query -> out.add(of(query)));
        return out;
    }

    private static ObjectNode of(AuthQuery query) {
        return switch (query) {
            case AuthQuery.ExternalToken token -> of(token);
            case AuthQuery.Totp totp -> of(totp);
        };
    }

    private static ObjectNode of(AuthQuery.ExternalToken token) {
        ObjectNode out = Json.object();
        Optional<ExternalJwtSigner> signer = token.signer();
        out.put("typeId", "EXT-JWT").put("provider", "url").put("id", token.id().value());
        putText(out, "httpUrl", signer.map(ExternalJwtSigner::externalAuthUrl).orElse(null));
        putText(out, "clientId", signer.map(ExternalJwtSigner::clientId).orElse(null));
        out.set(
                "scopes",
                Shapes.textsOrNull(signer.map(ExternalJwtSigner::scopes).orElse(List.of())));
        return out;
    }

    private static ObjectNode of(AuthQuery.Totp totp) {
        ObjectNode out = Json.object();
        // The C SDK asks for the set-up of an authenticator app if this is absent.
        Shapes.putIfTrue(out, "isTotpEnrolled", totp.enrolled());
        return out.put("typeId", "MFA")
                .put("provider", "ziti")
                .put("format", "alphaNumeric")
                .put("httpMethod", "POST")
                .put("httpUrl", "./authenticate/mfa")
                .put("minLength", MIN_CODE_LENGTH)
                .put("maxLength", MAX_CODE_LENGTH)
                .putNull("scopes");
    }

    private static void putText(ObjectNode out, String name, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            out.put(name, value);
        }
    }
}
