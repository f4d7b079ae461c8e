package io.zitipekko.command.job;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.zitipekko.command.TokenFile;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.tls.SystemRoots;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Gets the OIDC token of the running job: from a file, else from a variable, else from GitHub. No message repeats a token.
 *
 * @param tls verifies GitHub
 */
record PlatformToken(Optional<Path> file, Map<String, String> environment, Supplier<SSLContext> tls) {
    static final String VARIABLE = "ZITI_PEKKO_OIDC_TOKEN";
    private static final String REQUEST_URL = "ACTIONS_ID_TOKEN_REQUEST_URL";
    private static final String REQUEST_TOKEN = "ACTIONS_ID_TOKEN_REQUEST_TOKEN";

    /** Whoever has these can join, too. */
    static final Set<String> SECRET_VARIABLES = Set.of(VARIABLE, REQUEST_URL, REQUEST_TOKEN);

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Backoff.Policy RETRY = Backoff.Policy.doubling(Duration.ofMillis(250), Duration.ofSeconds(2));
    private static final int ATTEMPTS = 5;
    private static final int MAX_LENGTH = 60 << 10;

    /** Blocks. */
    String get(String audience) throws InterruptedException {
        if (file.isPresent()) {
            return jwt(TokenFile.read(file.get()), file.get().toString());
        }
        if (!variable(VARIABLE).isEmpty()) {
            return jwt(variable(VARIABLE), "$" + VARIABLE);
        }
        if (!variable(REQUEST_URL).isEmpty() && !variable(REQUEST_TOKEN).isEmpty()) {
            return jwt(fromGitHub(audience), "GitHub's response");
        }
        throw new CommandFailure("this job has no OIDC token: "
                + (environment.containsKey("GITHUB_ACTIONS")
                        ? "give it 'permissions: id-token: write'. Pull requests from forks get none"
                        : "put one for the audience " + audience + " into $" + VARIABLE
                                + " (GitLab: id_tokens), or pass --oidc-token-file"));
    }

    private String variable(String name) {
        return environment.getOrDefault(name, "").strip();
    }

    private static String jwt(String text, String source) {
        if (text.length() > MAX_LENGTH || !text.matches("[\\w=-]++\\.[\\w=-]++\\.[\\w=-]++")) {
            throw new CommandFailure(source + " has no OIDC token (expected: a signed JWT of up to 60 KiB)");
        }
        return text;
    }

    private String fromGitHub(String audience) throws InterruptedException {
        URI uri = requestFor(audience);
        if (!variable(REQUEST_TOKEN).matches("\\p{Graph}+")) {
            throw new CommandFailure("$" + REQUEST_TOKEN + " is no bearer token");
        }
        Map<String, String> headers =
                Map.of("Authorization", "Bearer " + variable(REQUEST_TOKEN), "Accept", "application/json");
        HttpsCalls calls = new HttpsCalls(tls.get(), TIMEOUT, 2 * MAX_LENGTH);
        Backoff backoff = new Backoff(RETRY);
        while (true) {
            String problem;
            boolean passing = true;
            try {
                HttpAnswer answer = calls.sendAndWait("GET", uri, headers, null);
                if (answer.status() == 200) {
                    return JsonText.parse(answer.body()).path("value").asText("");
                }
                problem = "HTTP " + answer.status();
                passing = answer.status() >= 500 || answer.status() == 429;
            } catch (JsonProcessingException mayQuoteTheToken) {
                problem = "the response is not JSON";
            } catch (IOException e) {
                problem = SystemRoots.explained(e);
            }
            if (!passing || backoff.failures() + 1 == ATTEMPTS) {
                throw new CommandFailure("GitHub sent no OIDC token from " + uri.getHost() + ": " + problem);
            }
            Thread.sleep(backoff.next().toMillis());
        }
    }

    private URI requestFor(String audience) {
        String url = variable(REQUEST_URL);
        String wrong = "$" + REQUEST_URL + " is no https URL";
        try {
            URI uri = new URI(url + (url.contains("?") ? "&" : "?") + "audience="
                    + URLEncoder.encode(audience, StandardCharsets.UTF_8));
            if (!"https".equals(uri.getScheme()) || uri.getHost() == null) {
                throw new CommandFailure(wrong);
            }
            return uri;
        } catch (URISyntaxException e) {
            throw new CommandFailure(wrong, e);
        }
    }

    @Override
    public String toString() {
        return "PlatformToken[***]";
    }
}
