package io.zitipekko.actors.controller.login.external;

import io.zitipekko.actors.controller.outbound.AddressGuard;
import io.zitipekko.actors.controller.outbound.GuardedHttp;
import io.zitipekko.actors.controller.settings.KeyFetchSettings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;
import okhttp3.Call;
import okhttp3.FormBody;
import okhttp3.HttpUrl;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * Downloads the keys of a signer. Each download opens a new connection. This class follows redirects itself and checks each one like
 * the first address. Its methods block.
 */
final class KeyDownload {
    private static final int MAX_ANSWER_SIZE = 1024 * 1024;

    private final KeyFetchSettings settings;
    private final AddressGuard guard;
    private final GuardedHttp http;

    KeyDownload(KeyFetch fetch) {
        this.settings = fetch.settings();
        this.guard = settings.guard();
        this.http = new GuardedHttp(guard, fetch.names(), fetch.trust(), fetch.connecting(), 0);
    }

    /**
     * The text at {@code address}.
     *
     * @throws IOException if the download fails; its message gives the reason
     */
    String get(String address) throws IOException {
        long deadline = System.nanoTime() + settings.timeout().toNanos();
        HttpUrl url = guard.checked(address);
        for (int redirects = 0; ; redirects++) {
            Duration left = Duration.ofNanos(deadline - System.nanoTime());
            if (left.toMillis() <= 0) {
                throw late(null);
            }
            Call call = http.call(
                    new Request.Builder()
                            .url(url)
                            // Kubernetes offers its keys only by the type of RFC 7517, and reads only the first such
                            // header.
                            .header("Accept", "application/json, application/jwk-set+json, */*;q=0.5")
                            .build(),
                    left);
            try (Response response = call.execute()) {
                if (!response.isRedirect()) {
                    return text(response);
                }
                if (redirects == settings.maxRedirects()) {
                    throw new IOException("more than " + settings.maxRedirects() + " redirects");
                }
                url = next(url, response);
            } catch (InterruptedIOException e) {
                throw late(e);
            } catch (SSLException e) {
                http.reloadTrust();
                throw e;
            }
        }
    }

    /** The answer to a form, also if it is a refusal. Follows no redirect, because the form may hold a secret. */
    String post(String address, Map<String, String> form, Optional<String> authorization) throws IOException {
        FormBody.Builder body = new FormBody.Builder();
        form.forEach(body::add);
        Request.Builder request = json(address).post(body.build());
        authorization.ifPresent(value -> request.header("Authorization", value));
        try (Response response = http.call(request.build(), settings.timeout()).execute()) {
            return response.code() < 500 ? body(response) : text(response);
        }
    }

    /** The text that an access token opens. Follows no redirect either. */
    String getWith(String address, String accessToken) throws IOException {
        Discovery.requireSecure(address);
        if (!accessToken.matches("\\p{Graph}+")) {
            throw new IOException("the provider sent no usable access token");
        }
        Request request =
                json(address).header("Authorization", "Bearer " + accessToken).build();
        try (Response response = http.call(request, settings.timeout()).execute()) {
            return text(response);
        }
    }

    private Request.Builder json(String address) throws IOException {
        return new Request.Builder().url(guard.checked(address)).header("Accept", "application/json");
    }

    private IOException late(@Nullable Exception cause) {
        return new IOException(
                "no complete response within " + settings.timeout().toMillis() + " ms", cause);
    }

    private HttpUrl next(HttpUrl from, Response response) throws IOException {
        HttpUrl to = from.resolve(response.header("Location", ""));
        if (to == null) {
            throw new IOException("redirect to an invalid URL");
        }
        if (from.isHttps() && !to.isHttps()) {
            throw new IOException("insecure redirect from https to http");
        }
        guard.check(to);
        return to;
    }

    private static String text(Response response) throws IOException {
        if (response.code() != 200) {
            throw new IOException("the server responded with status " + response.code() + " (expected: 200)");
        }
        return body(response);
    }

    private static String body(Response response) throws IOException {
        if (response.body().source().request(MAX_ANSWER_SIZE + 1L)) {
            throw new IOException("response larger than " + MAX_ANSWER_SIZE + " bytes");
        }
        return response.body().source().readString(StandardCharsets.UTF_8);
    }
}
