package io.zitipekko.actors.controller.login.external;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.people.FreshLogins;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ScimTokens;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.URLEncoder;
import java.text.ParseException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import okhttp3.Credentials;

/**
 * Redeems codes at an SSO provider, and asks UserInfo for what the ID token lacks. It takes only a code with its PKCE verifier
 * or a device code, and returns only the ID token, so nobody can use the client secret or the access token for anything else.
 * Thread-safe. Its methods block.
 */
record Redemptions(Model model, KeyDownload download, UserInfoSeals seals, InstantSource clock) {
    private static final String DEVICE_CODE = "urn:ietf:params:oauth:grant-type:device_code";
    private static final int MAX_PARAMETER = 8 << 10;

    /**
     * @param given the client's parameters by name; empty if one is missing
     * @return the answer of a token endpoint: {@code id_token} and perhaps {@code login_again}, or {@code error} and {@code error_description}
     * @throws IOException if the provider gives no answer
     */
    ObjectNode redeem(SsoProvider provider, UnaryOperator<String> given) throws IOException {
        boolean device = given.apply("grant_type").equals(DEVICE_CODE) && provider.clientSecret() == null;
        Map<String, String> form = new HashMap<>(
                Map.of("grant_type", device ? DEVICE_CODE : "authorization_code", "client_id", provider.clientId()));
        for (String name :
                device ? List.of("device_code", "code_verifier") : List.of("code", "code_verifier", "redirect_uri")) {
            String value = given.apply(name);
            if (value.isEmpty() || value.length() > MAX_PARAMETER) {
                return refusal("invalid_request", name + ": expected 1 to " + MAX_PARAMETER + " characters");
            }
            form.put(name, value);
        }
        JsonNode answer = tokens(provider, form);
        if (!answer.path("id_token").isTextual()) {
            return refusal(
                    answer.path("error").asText("invalid_grant"),
                    answer.path("error_description").asText("the provider sent no ID token"));
        }
        try {
            SsoClaims claims = claims(provider, answer.path("id_token").asText());
            ObjectNode out = JsonNodeFactory.instance.objectNode().put("id_token", completed(claims, answer));
            return isTooOld(claims) ? out.put("login_again", true) : out;
        } catch (SsoRefusal e) {
            return refusal("access_denied", String.valueOf(e.getMessage()));
        }
    }

    /** Discovery tells which ways the provider offers, but not which of them this client must use. */
    private JsonNode tokens(SsoProvider provider, Map<String, String> form) throws IOException {
        String endpoint = provider.endpoints().token();
        String secret = provider.clientSecret();
        if (secret == null) {
            return post(endpoint, form, Optional.empty());
        }
        boolean inForm = discover(provider).secretInForm();
        JsonNode first = withSecret(provider, secret, form, inForm);
        if (first.has("id_token") || first.path("error").asText().equals("invalid_grant")) {
            return first;
        }
        JsonNode second = withSecret(provider, secret, form, !inForm);
        return second.path("error").asText().equals("invalid_client") ? first : second;
    }

    private JsonNode withSecret(SsoProvider provider, String secret, Map<String, String> form, boolean inForm)
            throws IOException {
        Map<String, String> all = new HashMap<>(form);
        if (inForm) {
            all.put("client_secret", secret);
            return post(provider.endpoints().token(), all, Optional.empty());
        }
        all.remove("client_id");
        // RFC 6749, section 2.3.1, encodes both parts.
        String basic =
                Credentials.basic(URLEncoder.encode(provider.clientId(), UTF_8), URLEncoder.encode(secret, UTF_8));
        return post(provider.endpoints().token(), all, Optional.of(basic));
    }

    private JsonNode post(String endpoint, Map<String, String> form, Optional<String> authorization)
            throws IOException {
        return Discovery.json(download.post(endpoint, form, authorization));
    }

    /** Each time, so that it also serves the providers that an earlier release has stored. */
    private Discovery discover(SsoProvider provider) throws IOException {
        return Discovery.parse(provider.issuer(), download.get(Discovery.addressOf(provider.issuer())));
    }

    private static SsoClaims claims(SsoProvider provider, String idToken) {
        try {
            return new SsoClaims(provider, SignedJWT.parse(idToken).getJWTClaimsSet());
        } catch (ParseException _) {
            throw new SsoRefusal("the provider's ID token is not signed: an administrator must choose a signing key");
        }
    }

    /** Only now is it known who logs in. The answer saves them a refusal, and {@link SsoLogins} decides. */
    private boolean isTooOld(SsoClaims claims) {
        SsoProvider provider = claims.provider();
        return ClaimSelector.text(claims.claims(), provider.subjectClaim())
                .flatMap(subject -> People.bySubject(model.view(), provider.id().value(), subject))
                .filter(person -> Verdicts.of(person).holds()
                        && FreshLogins.refuses(model.view(), person, claims.authTime(clock.instant())))
                .isPresent();
    }

    private String completed(SsoClaims claims, JsonNode answer) {
        SsoProvider provider = claims.provider();
        String idToken = answer.path("id_token").asText();
        if (!claims.wantsUserInfo()) {
            return idToken;
        }
        try {
            return seals.attach(
                    idToken, userInfo(claims, answer.path("access_token").asText()));
        } catch (IOException | ParseException e) {
            if (claims.needsUserInfo(ScimTokens.provisions(model.view(), provider.id()))) {
                throw new SsoRefusal("the ID token lacks claims, and the provider's UserInfo endpoint failed: "
                        + Explanation.of(e) + ": try again, or ask an administrator");
            }
            return idToken;
        }
    }

    private JWTClaimsSet userInfo(SsoClaims token, String accessToken) throws IOException, ParseException {
        Optional<String> endpoint = discover(token.provider()).userInfo();
        if (endpoint.isEmpty()) {
            return new JWTClaimsSet.Builder().build();
        }
        String text = download.getWith(endpoint.get(), accessToken).strip();
        // A client may be registered for signed answers. TLS has already shown who sent this one.
        JWTClaimsSet claims = text.startsWith("{")
                ? JWTClaimsSet.parse(text)
                : SignedJWT.parse(text).getJWTClaimsSet();
        // OpenID Connect Core, section 5.3.2.
        if (claims.getSubject() == null
                || !claims.getSubject().equals(token.claims().getSubject())) {
            throw new SsoRefusal(
                    "the provider's UserInfo is about another subject than its ID token: ask an administrator");
        }
        // It may be a whole image, and the claims must fit into a header.
        return new JWTClaimsSet.Builder(claims).claim("picture", null).build();
    }

    private static ObjectNode refusal(String code, String reason) {
        return JsonNodeFactory.instance.objectNode().put("error", code).put("error_description", reason);
    }
}
