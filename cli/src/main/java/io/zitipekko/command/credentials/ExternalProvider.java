package io.zitipekko.command.credentials;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import io.zitipekko.sdk.auth.SessionToken;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.refusal.NetworkName;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.tls.SystemRoots;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The OpenID provider behind an external JWT signer of the network.
 *
 * @param name name of the signer
 * @param address where the discovery document is
 * @param metadata the provider's discovery document
 * @param audience audience that the tokens must name; may be empty
 * @param wantsIdToken whether the network accepts the provider's ID tokens. Otherwise it accepts the access tokens
 * @param nonce what a browser's login is for. By default that is nothing at any SSO provider, because a hostile network can
 *     present another network's provider as an ordinary signer
 */
record ExternalProvider(
        String name,
        URI address,
        ProviderAnswer metadata,
        ClientID client,
        Scope scope,
        String audience,
        boolean wantsIdToken,
        ProviderCalls calls,
        Redemption redemption,
        LoginNonce nonce) {
    private static final String WELL_KNOWN = "/.well-known/openid-configuration";

    ExternalProvider with(Redemption other) {
        return new ExternalProvider(
                name, address, metadata, client, scope, audience, wantsIdToken, calls, other, nonce);
    }

    ExternalProvider boundTo(LoginNonce other) {
        return new ExternalProvider(
                name, address, metadata, client, scope, audience, wantsIdToken, calls, redemption, other);
    }

    /** @param signer the signer as JSON of the client API (protocol/05 section 8.7) */
    static ExternalProvider of(JsonNode signer, ProviderCalls calls) {
        String name = signer.path("name").asText();
        String client = signer.path("clientId").asText("");
        String url = signer.path("openIdConfigurationUrl").asText("");
        if (url.isEmpty()) {
            url = signer.path("externalAuthUrl").asText("");
        }
        if (client.isEmpty() || !url.startsWith("https://")) {
            throw new CommandFailure("signer '" + NetworkText.of(name)
                    + "' has no https auth URL or no client id: an administrator can set them with 'edge update"
                    + " ext-jwt-signer " + name
                    + " --external-auth-url URL --client-id ID'; until then, pass a JWT with -e FILE");
        }
        Set<String> scopes = new LinkedHashSet<>(Set.of("openid"));
        signer.path("scopes").forEach(scope -> scopes.add(scope.asText()));
        URI address = addressOf(url);
        ProviderAnswer metadata = metadata(address, calls);
        return new ExternalProvider(
                name,
                address,
                metadata,
                new ClientID(client),
                new Scope(scopes.toArray(String[]::new)),
                signer.path("audience").asText(""),
                signer.path("targetToken").asText("").equalsIgnoreCase("ID"),
                calls,
                Redemption.at(metadata.address("token_endpoint").orElseThrow(), calls),
                LoginNonce.of(LoginNonce.Purpose.TRIAL, List.of(), Optional.empty()));
    }

    private static URI addressOf(String url) {
        return URI.create(url.endsWith(WELL_KNOWN) ? url : url.replaceFirst("/+$", "") + WELL_KNOWN);
    }

    /**
     * A hostile provider can send the browser on to a real one, with a nonce of its own, and then receive the code. So the
     * browser must have gone straight to the issuer that has answered (RFC 9207).
     */
    void checkAnsweredBy(String issuer) {
        String endpoint = "authorization_endpoint";
        if (!issuer.startsWith("https://")
                || !(addressOf(issuer).equals(address)
                        || metadata(addressOf(issuer), calls).text(endpoint).equals(metadata.text(endpoint)))) {
            throw noToken(
                    "the login was answered by '" + PlainText.of(issuer) + "', which is not this network's provider");
        }
    }

    private static ProviderAnswer metadata(URI uri, ProviderCalls calls) {
        try {
            ProviderAnswer document = calls.send(new HTTPRequest(HTTPRequest.Method.GET, uri));
            if (document.address("token_endpoint").isEmpty()) {
                throw new CommandFailure(uri
                        + " is not an OIDC discovery document: an administrator must fix the signer's"
                        + " --external-auth-url (status " + document.status() + ", no token_endpoint)");
            }
            return document;
        } catch (IOException e) {
            throw new CommandFailure("OIDC discovery failed at " + uri + ": " + SystemRoots.explained(e), e);
        }
    }

    /** ID tokens are always for the client. Auth0 refuses a log-in that requests another audience than one of its APIs. */
    Optional<String> requestedAudience() {
        return Optional.of(audience).filter(name -> !wantsIdToken && !name.isEmpty());
    }

    /** Sends a grant to the provider. The answer has tokens, or the reason of a refusal. */
    ProviderAnswer ask(AuthorizationGrant grant, CodeVerifier verifier) throws IOException {
        Map<String, List<String>> form = new HashMap<>(grant.toParameters());
        form.put("client_id", List.of(client.getValue()));
        form.put("code_verifier", List.of(verifier.getValue()));
        return redemption.redeem(form);
    }

    CommandFailure noToken(String reason) {
        return new CommandFailure(
                "signer '" + NetworkText.of(name) + "': cannot get a token: " + NetworkText.of(reason));
    }

    /** The token in this answer that the network accepts. */
    String token(ProviderAnswer answer) {
        if (!answer.isSuccess()) {
            throw noToken(answer.reason());
        }
        String member = wantsIdToken ? "id_token" : "access_token";
        String token = answer.text(member);
        if (token.isEmpty()) {
            throw noToken("the response has no " + member);
        }
        String signer = "signer '" + NetworkText.of(name) + "'";
        String update = "run: " + Launcher.typed() + " edge update ext-jwt-signer " + Launcher.quoted(name);
        if (!new SessionToken(token).isAccessToken()) {
            throw new CommandFailure(signer
                    + ": the access token is not a JWT, so the controller cannot verify it: an administrator"
                    + " must " + update + " --target-token ID");
        }
        List<String> audiences = SessionToken.audiences(token);
        if (!audience.isEmpty() && !audiences.contains(audience)) {
            throw new CommandFailure(signer + ": the " + (wantsIdToken ? "ID" : "access")
                    + " token is for "
                    + (audiences.isEmpty() ? "no audience" : NetworkText.of(String.join(", ", audiences)))
                    + " (expected: for " + NetworkName.of(audience) + "): an administrator must "
                    + (wantsIdToken
                            ? update
                            : "add this audience at the identity provider, or " + update + " --target-token ID")
                    + " --audience " + Launcher.quoted(client.toString()));
        }
        return token;
    }
}
