package io.zitipekko.command.credentials;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jwt.JWTParser;
import java.net.URI;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All tokens of one browser login at the identity provider of a signer, for an administrator who sets that signer up. */
public final class ProviderTokens {
    private final ExternalProvider provider;
    private final ProviderAnswer answer;

    ProviderTokens(ExternalProvider provider, BrowserLogin login) {
        this.provider = provider;
        this.answer = login.tokens(provider, Map.of());
        if (!answer.isSuccess()) {
            throw provider.noToken(answer.reason());
        }
    }

    /**
     * @param signers the network's signers
     * @param scopes in addition to the signer's own
     */
    public static ProviderTokens byBrowser(JsonNode signers, String name, List<String> scopes, Optional<URI> redirect) {
        ObjectNode signer = CredentialOptions.chosen(signers, name).deepCopy();
        scopes.forEach(signer.withArrayProperty("scopes")::add);
        return new ProviderTokens(
                CredentialOptions.provider(signer),
                redirect.map(BrowserLogin::new).orElseGet(BrowserLogin::new));
    }

    /** @param member such as {@code id_token}. The result is empty if the provider sent none */
    public String token(String member) {
        return answer.text(member);
    }

    /** The claims of a token, which are no secret, or why there are none. */
    public String claims(String member) {
        if (token(member).isEmpty()) {
            return "none";
        }
        try {
            return String.valueOf(JWTParser.parse(token(member)).getJWTClaimsSet());
        } catch (ParseException notJwt) {
            return "opaque, not a JWT";
        }
    }

    /**
     * The token that the signer wants.
     *
     * @throws CommandFailure if the controller would refuse it; the message says what to change
     */
    public String forController() {
        return provider.token(answer);
    }
}
