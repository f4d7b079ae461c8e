package io.zitipekko.api.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import io.zitipekko.api.http.Json;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;

/** One client that logs in, as SDKs do it: it follows no redirect by itself. */
final class LoginClient {
    static final String REDIRECT = "http://localhost:8080/auth/callback";

    /** Headers by which the controller recognizes a browser. */
    static final String[] BROWSER = {
        "content-type", "application/x-www-form-urlencoded", "accept", "text/html,*/*;q=0.8"
    };

    final CodeVerifier verifier = new CodeVerifier();
    private final CookieManager cookies = new CookieManager();
    private final HttpClient http;
    private final String origin;

    LoginClient(SSLContext tls, int port) {
        this.http = HttpClient.newBuilder()
                .sslContext(tls)
                .cookieHandler(cookies)
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        this.origin = "https://localhost:" + port;
    }

    /** What came back. */
    record Answer(HttpResponse<String> response) {
        int status() {
            return response.statusCode();
        }

        String header(String name) {
            return response.headers().firstValue(name).orElse("");
        }

        JsonNode json() {
            try {
                return Json.mapper().readTree(response.body());
            } catch (IOException e) {
                throw new IllegalStateException(response.body(), e);
            }
        }

        /** A parameter of the address to which it redirects. */
        String parameter(String name) {
            for (String pair : header("location").replaceFirst("^[^?]*\\?", "").split("&", -1)) {
                if (pair.startsWith(name + "=")) {
                    return URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8);
                }
            }
            return "";
        }
    }

    void forgetCookies() {
        cookies.getCookieStore().removeAll();
    }

    Answer get(String path, String... headers) {
        return call("GET", path, "", headers);
    }

    /** @param form names and values in turn */
    Answer post(String path, String... form) {
        return call("POST", path, encoded(form), "content-type", "application/x-www-form-urlencoded");
    }

    Answer call(String method, String path, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(path.startsWith("https:") ? path : origin + path))
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        try {
            return new Answer(http.send(request.build(), HttpResponse.BodyHandlers.ofString()));
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(method + " " + path, e);
        }
    }

    static String encoded(String... form) {
        List<String> pairs = new ArrayList<>();
        for (int i = 0; i < form.length; i += 2) {
            pairs.add(form[i] + "=" + URLEncoder.encode(form[i + 1], StandardCharsets.UTF_8));
        }
        return String.join("&", pairs);
    }

    /** Begins a log-in. @param changed names and values in turn, in place of the usual ones; an empty value leaves one out */
    Answer authorize(String... changed) {
        return call(
                "POST", "/oidc/authorize", parameters(changed), "content-type", "application/x-www-form-urlencoded");
    }

    String parameters(String... changed) {
        Map<String, String> parameters = new LinkedHashMap<>();
        parameters.put("client_id", "openziti");
        parameters.put("response_type", "code");
        parameters.put("scope", "openid offline_access");
        parameters.put("redirect_uri", REDIRECT);
        parameters.put("state", "st&te");
        parameters.put("nonce", "n-1");
        parameters.put(
                "code_challenge",
                CodeChallenge.compute(CodeChallengeMethod.S256, verifier).getValue());
        parameters.put("code_challenge_method", "S256");
        for (int i = 0; i < changed.length; i += 2) {
            parameters.put(changed[i], changed[i + 1]);
        }
        parameters.values().removeIf(String::isEmpty);
        return encoded(parameters.entrySet().stream()
                .flatMap(entry -> Arrays.asList(entry.getKey(), entry.getValue()).stream())
                .toArray(String[]::new));
    }

    /** The id of a new log-in that a browser begins. */
    String begunInBrowser() {
        return call("POST", "/oidc/authorize", parameters(), BROWSER).parameter("authRequestID");
    }

    /** The id of a new log-in. */
    String begun() {
        return authorize().parameter("authRequestID");
    }

    /** The code that a step of a log-in leads to. */
    String code(Answer loggedIn) {
        assertThat(loggedIn.status()).as(loggedIn.response().body()).isEqualTo(302);
        assertThat(loggedIn.header("location")).startsWith(origin);
        Answer callback = get(loggedIn.header("location"));
        assertThat(callback.status()).isEqualTo(302);
        assertThat(callback.header("location")).startsWith(REDIRECT + "?code=");
        assertThat(callback.parameter("state")).isEqualTo("st&te");
        return callback.parameter("code");
    }

    Answer redeem(String code, String... more) {
        List<String> form = new ArrayList<>(List.of(
                "grant_type",
                "authorization_code",
                "code",
                code,
                "client_id",
                "openziti",
                "code_verifier",
                verifier.getValue(),
                "redirect_uri",
                REDIRECT));
        form.addAll(List.of(more));
        return post("/oidc/oauth/token", form.toArray(String[]::new));
    }

    Answer byPassword(String user) {
        return post("/oidc/login/password", "id", begun(), "username", user, "password", "password");
    }

    /** All tokens of a log-in by certificate, as OpenZiti's Java SDK gets them: the log-in has no body. */
    JsonNode tokensByCertificate() {
        Answer page = authorize();
        return redeem(code(post(page.header("location")))).json();
    }
}
