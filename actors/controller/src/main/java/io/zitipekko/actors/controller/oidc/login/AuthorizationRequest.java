package io.zitipekko.actors.controller.oidc.login;

import java.time.Instant;
import java.util.List;

/**
 * The parameters with which a client started a log-in (protocol/05 section 6.3).
 *
 * @param key random name of the log-in
 * @param startedAt start of the log-in, in whole seconds
 * @param redirectUri allowed address that receives the code
 * @param state text that the client gets back with the code; empty if there is none
 * @param nonce text for the id token; empty if there is none
 * @param codeChallenge SHA-256 of the verifier in base64url. If it is empty, the code of this log-in cannot be redeemed
 * @param configTypes ids or names of config types
 */
public record AuthorizationRequest(
        String key,
        Instant startedAt,
        String clientId,
        String redirectUri,
        String state,
        String nonce,
        String codeChallenge,
        List<String> scopes,
        List<String> configTypes) {
    /** Length of a key in characters: 16 bytes in base64url. */
    static final int KEY_LENGTH = 22;

    public AuthorizationRequest {
        scopes = List.copyOf(scopes);
        configTypes = List.copyOf(configTypes);
    }
}
