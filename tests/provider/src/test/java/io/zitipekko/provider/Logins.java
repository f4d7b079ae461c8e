package io.zitipekko.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.sun.net.httpserver.HttpExchange;
import io.zitipekko.provider.FakeProvider.Answer;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** The authorization code flow and the device flow of a {@link FakeProvider}. It checks the redirect URI, PKCE and the client secret. */
public final class Logins {
    public static final String BASIC = "client_secret_basic";
    public static final String POST = "client_secret_post";

    /** The bodies that the token endpoint has received. */
    public final List<String> tokenRequests = new CopyOnWriteArrayList<>();

    /** What each browser has asked for. */
    public final List<Map<String, String>> authorizations = new CopyOnWriteArrayList<>();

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

    /** How the client must present its secret. */
    public volatile String secretMethod = POST;

    /** What the discovery document offers to any client. */
    public volatile List<String> secretMethods = List.of(BASIC, POST);

    /** What UserInfo says of whoever logs in next, besides their sub. It fails while this is empty. */
    public volatile Optional<Map<String, Object>> userInfo = Optional.of(Map.of());

    public volatile InstantSource clock = InstantSource.system();

    /** When the browser's session began. If this is empty, no token has an auth_time. Otherwise those with a max_age have one. */
    public volatile Optional<Instant> sessionSince = Optional.empty();

    /** Whether a max_age that the session exceeds begins a new one. */
    public volatile boolean obeysMaxAge = true;

    /** If there are any, each token request gets these, whatever its code. */
    public volatile Map<String, Object> fixedTokens = Map.of();

    private final FakeProvider provider;
    private final Map<String, Map<String, String>> codes = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Object>> accessTokens = new ConcurrentHashMap<>();

    Logins(FakeProvider provider) {
        this.provider = provider;
    }

    /** This account logs in next, at that product. */
    public void next(Profile profile, Account account) {
        user = claims -> profile.idToken(claims, account, clock.instant());
        userInfo = Optional.of(profile.userInfo(account));
    }

    /** The form that redeems a new code, as if a browser had logged in with this nonce. */
    public Map<String, String> grant(String issuer, String nonce) {
        String code = UUID.randomUUID().toString();
        String redirect = "http://localhost/";
        codes.put(
                code,
                Map.of("iss", issuer, "nonce", nonce, "redirect_uri", redirect, "code_challenge", challenge(code)));
        return Map.of("code", code, "code_verifier", code, "redirect_uri", redirect);
    }

    Answer authorize(HttpExchange exchange, String issuer) {
        Map<String, String> asked = parameters(exchange.getRequestURI().getRawQuery());
        authorizations.add(asked);
        if (!redirectUri.isEmpty() && !redirectUri.equals(asked.get("redirect_uri"))) {
            return error("unknown redirect URI");
        }
        String code = UUID.randomUUID().toString();
        asked.put("iss", issuer);
        if (asked.containsKey("max_age")) {
            Instant now = clock.instant();
            Instant oldest = now.minusSeconds(Long.parseLong(asked.get("max_age")));
            sessionSince = sessionSince.map(since -> obeysMaxAge && since.isBefore(oldest) ? now : since);
        }
        codes.put(code, asked);
        exchange.getResponseHeaders()
                .add("location", asked.get("redirect_uri") + "?code=" + code + "&state=" + asked.get("state"));
        return new Answer(302, Map.of());
    }

    Answer deviceCode(HttpExchange exchange, String issuer) throws IOException {
        String code = UUID.randomUUID().toString();
        authorizations.add(parameters(new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
        codes.put(code, Map.of("iss", issuer));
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
        } else if (!hasSecret(exchange, parameters(body))) {
            provider.reply(exchange, new Answer(401, Map.of("error", "invalid_client")));
        } else {
            provider.reply(exchange, fixedTokens.isEmpty() ? tokens(parameters(body)) : new Answer(200, fixedTokens));
        }
    }

    /** A client without a registered secret may send any. */
    private boolean hasSecret(HttpExchange exchange, Map<String, String> form) {
        String header = exchange.getRequestHeaders().getFirst("authorization");
        String credentials = FakeProvider.AUDIENCE + ":" + URLEncoder.encode(clientSecret, UTF_8);
        return clientSecret.isEmpty()
                || (secretMethod.equals(POST)
                        ? header == null && clientSecret.equals(form.get("client_secret"))
                        : !form.containsKey("client_secret")
                                && ("Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)))
                                        .equals(header));
    }

    private Answer tokens(Map<String, String> form) {
        boolean device = form.containsKey("device_code");
        Map<String, String> asked = codes.remove(form.getOrDefault(device ? "device_code" : "code", ""));
        if (asked == null || (!device && !isSameClient(asked, form))) {
            return error("invalid_grant");
        }
        Instant now = clock.instant();
        JWTClaimsSet claims = provider.claims(usual -> user.apply(usual.issuer(asked.get("iss"))
                .issueTime(Date.from(now))
                .expirationTime(Date.from(now.plusSeconds(600)))
                .claim(
                        "auth_time",
                        sessionSince
                                .filter(_ -> asked.containsKey("max_age"))
                                .map(Instant::getEpochSecond)
                                .orElse(null))
                .claim("nonce", asked.get("nonce"))));
        String access = UUID.randomUUID().toString();
        userInfo.ifPresent(more -> {
            Map<String, Object> all = new HashMap<>(more);
            all.putIfAbsent("sub", claims.getSubject());
            accessTokens.put("Bearer " + access, all);
        });
        return new Answer(
                200, Map.of("id_token", provider.keys.sign(claims), "access_token", access, "token_type", "Bearer"));
    }

    Answer userInfo(HttpExchange exchange) {
        Map<String, Object> claims =
                accessTokens.get(String.valueOf(exchange.getRequestHeaders().getFirst("authorization")));
        return claims == null ? new Answer(401, Map.of("error", "invalid_token")) : new Answer(200, claims);
    }

    private static boolean isSameClient(Map<String, String> asked, Map<String, String> form) {
        return challenge(form.getOrDefault("code_verifier", "")).equals(asked.get("code_challenge"))
                && form.getOrDefault("redirect_uri", "").equals(asked.get("redirect_uri"));
    }

    private static String challenge(String verifier) {
        try {
            return Base64URL.encode(MessageDigest.getInstance("SHA-256").digest(verifier.getBytes(UTF_8)))
                    .toString();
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
