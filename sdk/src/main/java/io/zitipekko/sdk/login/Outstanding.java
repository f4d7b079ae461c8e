package io.zitipekko.sdk.login;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;

/**
 * The factors that a controller requires after the credentials (protocol/05 section 5.5).
 *
 * @param signer external JWT signer of the required token
 * @param code the controller's query for a one-time password
 * @param unknown type of a factor that this SDK does not support
 */
record Outstanding(Optional<ExternalSigner> signer, Optional<JsonNode> code, Optional<String> unknown) {
    static Outstanding of(JsonNode authQueries) {
        Optional<ExternalSigner> signer = Optional.empty();
        Optional<JsonNode> code = Optional.empty();
        Optional<String> unknown = Optional.empty();
        for (JsonNode query : authQueries) {
            String type = query.path("typeId").asText("");
            switch (type) {
                case "EXT-JWT" -> signer = Optional.of(ExternalSigner.of(query));
                case "TOTP", "MFA" -> code = Optional.of(query);
                default -> unknown = Optional.of(type);
            }
        }
        return new Outstanding(signer, code, unknown);
    }

    /** @throws LoginException when this SDK does not support a required factor */
    Outstanding known(URI controller) {
        unknown.ifPresent(type -> {
            throw new LoginException(
                    LoginException.Reason.OTHER_FACTOR,
                    "the controller at " + controller.getAuthority() + " requires a factor of type '" + type
                            + "', which this program does not support: upgrade it");
        });
        return this;
    }

    static LoginException refusedToken(ExternalSigner signer, String token) {
        return new LoginException(
                LoginException.Reason.EXTERNAL_TOKEN,
                "the controller refused the secondary token: "
                        + RefusedToken.reasonOfSecond(
                                token, signer.url().isEmpty() ? "signer " + signer.id() : signer.url(), Instant.now()));
    }
}
