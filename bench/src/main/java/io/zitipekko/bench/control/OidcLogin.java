package io.zitipekko.bench.control;

import io.zitipekko.bench.BenchException;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** Logs in at the OpenID provider by certificate, as an SDK does. This takes four requests; the last answer contains the tokens. */
final class OidcLogin {
    private static final String REDIRECT = "http://localhost:8080/auth/callback";
    private static final String VERIFIER = "a-verifier-that-is-no-secret-here-0123456789";
    private static final String TOKEN = "/oidc/oauth/token";
    private static final String AUTHORIZE = "/oidc/authorize?client_id=openziti&response_type=code&state=s"
            + "&scope=openid+offline_access&code_challenge_method=S256&code_challenge=" + challenge()
            + "&redirect_uri=" + encoded(REDIRECT);

    private OidcLogin() {}

    /** Logs in and returns the refresh token. */
    static String logIn(ApiConnection connection) {
        String page = connection.redirect("POST", AUTHORIZE);
        String callback = connection.redirect("POST", page);
        String target = connection.redirect("GET", callback.substring(callback.indexOf("/oidc/")));
        String code = target.substring(target.indexOf("code=") + 5, target.indexOf("&state="));
        return refreshToken(connection.form(
                TOKEN,
                "grant_type=authorization_code&client_id=openziti&code=" + code + "&code_verifier=" + VERIFIER
                        + "&redirect_uri=" + encoded(REDIRECT)));
    }

    /** Exchanges a refresh token for a new one. */
    static String refresh(ApiConnection connection, String token) {
        return refreshToken(
                connection.form(TOKEN, "grant_type=refresh_token&client_id=openziti&refresh_token=" + encoded(token)));
    }

    private static String refreshToken(byte[] answer) {
        try {
            return ControlPlane.JSON.readTree(answer).path("refresh_token").asText();
        } catch (IOException e) {
            throw new BenchException("the response is not JSON: " + Cause.text(e), e);
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String challenge() {
        try {
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(
                            MessageDigest.getInstance("SHA-256").digest(VERIFIER.getBytes(StandardCharsets.US_ASCII)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }
}
