package io.zitipekko.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.sun.net.httpserver.HttpExchange;
import io.zitipekko.provider.FakeProvider.Answer;
import java.io.IOException;
import java.net.URLDecoder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** The authorization code flow and the device flow of a {@link FakeProvider}. It checks the redirect URI, PKCE and the client secret. */
public final class Logins {
    /** The bodies that the token endpoint has received. */
    public final List<String> tokenRequests = new CopyOnWriteArrayList<>();

    /** So many token requests get no answer. */
    public final AtomicInteger dropped = new AtomicInteger();

    /** So many get the page of a proxy whose backend is down. */
    public final AtomicInteger failing = new AtomicInteger();

    /** So many hear that the user has not logged in yet. */
    public final AtomicInteger pending = new AtomicInteger();

    /** Adds the claims of whoever logs in next. */
    public volatile UnaryOperator<JWTClaimsSet.Builder> user = UnaryOperator.identity();

    /** What the client has registered; empty for any. */
    public volatile String redirectUri = "";

    public volatile String clientSecret = "";

    /** If there are any, each token request gets these, whatever its code. */
    public volatile Map<String, Object> fixedTokens = Map.of();

    private final FakeProvider provider;
    private final Map<String, Map<String, String>> codes = new ConcurrentHashMap<>();

    Logins(FakeProvider provider) {
        this.provider = provider;
    }

    Answer authorize(HttpExchange exchange) {
        Map<String, String> asked = parameters(exchange.getRequestURI().getRawQuery());
        if (!redirectUri.isEmpty() && !redirectUri.equals(asked.get("redirect_uri"))) {
            return error("unknown redirect URI");
        }
        String code = UUID.randomUUID().toString();
        codes.put(code, asked);
        exchange.getResponseHeaders()
                .add("location", asked.get("redirect_uri") + "?code=" + code + "&state=" + asked.get("state"));
        return new Answer(302, Map.of());
    }

    Answer deviceCode() {
        String code = UUID.randomUUID().toString();
        codes.put(code, Map.of());
        return new Answer(
                200,
                Map.of(
                        "device_code",
                        code,
                        "user_code",
                        "WXYZ",
                        "verification_uri",
                        provider.issuer() + "/activate",
                        "expires_in",
                        60,
                        "interval",
                        1));
    }

    void redeem(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        tokenRequests.add(body);
        if (dropped.getAndDecrement() > 0) {
            return;
        }
        if (failing.getAndDecrement() > 0) {
            FakeProvider.reply(exchange, 502, "<html>Bad Gateway</html>");
        } else if (pending.getAndDecrement() > 0) {
            provider.reply(exchange, error("authorization_pending"));
        } else {
            provider.reply(exchange, fixedTokens.isEmpty() ? tokens(parameters(body)) : new Answer(200, fixedTokens));
        }
    }

    private Answer tokens(Map<String, String> form) {
        boolean device = form.containsKey("device_code");
        Map<String, String> asked = codes.remove(form.getOrDefault(device ? "device_code" : "code", ""));
        if (asked == null
                || !clientSecret.equals(form.getOrDefault("client_secret", ""))
                || !device && !isSameClient(asked, form)) {
            return error("invalid_grant");
        }
        String token = provider.token(claims -> user.apply(claims.claim("nonce", asked.get("nonce"))));
        return new Answer(200, Map.of("id_token", token, "access_token", "opaque", "token_type", "Bearer"));
    }

    private static boolean isSameClient(Map<String, String> asked, Map<String, String> form) {
        try {
            byte[] verifier = form.getOrDefault("code_verifier", "").getBytes(UTF_8);
            return Base64URL.encode(MessageDigest.getInstance("SHA-256").digest(verifier))
                            .toString()
                            .equals(asked.get("code_challenge"))
                    && asked.get("redirect_uri").equals(form.get("redirect_uri"));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Answer error(String code) {
        return new Answer(400, Map.of("error", code));
    }

    private static Map<String, String> parameters(String encoded) {
        Map<String, String> parameters = new HashMap<>();
        for (String pair : encoded.split("&")) {
            String[] parts = pair.split("=", 2);
            parameters.put(parts[0], parts.length == 2 ? URLDecoder.decode(parts[1], UTF_8) : "");
        }
        return parameters;
    }
}
