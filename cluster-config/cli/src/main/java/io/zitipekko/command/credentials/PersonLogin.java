package io.zitipekko.command.credentials;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.command.TerminalText;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.auth.SessionToken;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.transport.identity.ControllerCheck;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.identity.LoginRefusal;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The SSO login of a person's device, as a controller tells it. The device's certificate proves who asks, also after the
 * login has expired.
 *
 * @param file the identity file
 * @param controller the client API that has answered
 * @param key the device's
 * @param signer the person's provider
 * @param obstacle why the device cannot log in, unless that is only the end of this login
 */
public record PersonLogin(
        Path file,
        URI controller,
        SSLContext tls,
        PublicKey key,
        String person,
        Instant expiresAt,
        Duration period,
        JsonNode signer,
        Optional<LoginRefusal> obstacle) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration LONGEST_NOTICE = Duration.ofDays(1);
    private static final int LARGEST_ANSWER = 256 << 10;

    /**
     * Asks the identity's controllers. Blocks. Empty if it needs no such login, or the network has deleted it.
     *
     * @throws IOException if the file is unusable, or no controller answers
     */
    public static Optional<PersonLogin> of(Path file) throws IOException {
        return state(file).login();
    }

    static LoginState state(Path file) throws IOException {
        try {
            ZitiIdentityFile identity = ZitiIdentityFile.read(file);
            Optional<IdentityConfig> config = identity.identityConfig();
            if (config.isEmpty()) {
                return LoginState.UNKNOWN;
            }
            ControllerCheck check = ControllerCheck.of(Objects.requireNonNullElse(identity.ca(), ""));
            Identity device = Identity.load(config.get()).dialingControllers(check);
            return ask(
                    file,
                    identity.controllers(),
                    SslContexts.client(device),
                    device.clientChain().get(0).getPublicKey());
        } catch (RuntimeException e) {
            throw new IOException(Explanation.of(e), e);
        }
    }

    private static LoginState ask(Path file, List<URI> controllers, SSLContext tls, PublicKey key) throws IOException {
        IOException failure = null;
        for (URI controller : controllers) {
            try {
                HttpAnswer answer = send(tls, "GET", controller, List.of());
                JsonNode json = JsonText.orMissing(answer.body());
                if (answer.status() == 401 || answer.status() == 404) {
                    return new LoginState(Optional.empty(), refusal(json.at("/error/cause")));
                }
                return new LoginState(
                        Optional.of(read(file, controller, tls, key, answer)), refusal(json.at("/data/refusal")));
            } catch (IOException e) {
                failure = failure == null ? e : failure;
            }
        }
        throw Objects.requireNonNull(failure, "an identity has a controller");
    }

    private static Optional<LoginRefusal> refusal(JsonNode told) {
        return LoginRefusal.of(told.path("code").asText(), told.path("message").asText());
    }

    private static HttpAnswer send(
            SSLContext tls, String method, URI controller, List<Map.Entry<String, String>> headers) throws IOException {
        try {
            return new HttpsCalls(tls, TIMEOUT, LARGEST_ANSWER)
                    .sendAndWait(
                            method, URI.create(controller + "/sso/login"), headers, method.equals("GET") ? null : "");
        } catch (IOException e) {
            throw new IOException(
                    "cannot reach the controller at " + controller.getAuthority() + ": " + Explanation.of(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private static PersonLogin read(Path file, URI controller, SSLContext tls, PublicKey key, HttpAnswer answer)
            throws IOException {
        JsonNode json = JsonText.orMissing(answer.body());
        if (answer.status() != 200) {
            throw new IOException("the controller refused the login: "
                    + PlainText.of(json.at("/error/message").asText("HTTP " + answer.status())));
        }
        JsonNode login = json.path("data");
        return new PersonLogin(
                file,
                controller,
                tls,
                key,
                login.path("person").asText(),
                Instant.parse(login.path("expiresAt").asText()),
                Duration.ofSeconds(login.path("periodSeconds").asLong()),
                login.path("signer"),
                refusal(login.path("refusal")).filter(told -> told.reason() != LoginRefusal.Reason.LOGIN_EXPIRED));
    }

    /** Logs in at the provider, and starts a new period. */
    public PersonLogin renewed(CredentialOptions how) throws IOException {
        AccountChoice choice = AccountChoice.ofDevice(file);
        String token = how.ssoToken(
                JsonNodeFactory.instance.arrayNode().add(signer),
                controller.toString(),
                tls,
                LoginNonce.Purpose.RENEW,
                key,
                choice::demand);
        PersonLogin renewed =
                read(file, controller, tls, key, send(tls, "POST", controller, List.of(SessionToken.bearer(token))));
        choice.settle();
        // A running tunneler then asks again, and retries a login that has failed.
        Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
        return renewed;
    }

    /** How long before the end the user is told. */
    public Duration notice() {
        return Collections.min(List.of(LONGEST_NOTICE, period.dividedBy(4)));
    }

    /** Whether it has expired, or will soon, and a new one would help. */
    public boolean isDue(Instant now) {
        return obstacle.isEmpty() && !now.isBefore(expiresAt.minus(notice()));
    }

    /** @param command logs in again */
    public String describe(Instant now, String command) {
        if (obstacle.isPresent()) {
            return LoginState.advise(obstacle.get(), command);
        }
        String at = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm z", Locale.ROOT)
                .format(expiresAt.atZone(ZoneId.systemDefault()));
        String of = "login of " + TerminalText.line(person);
        if (!now.isBefore(expiresAt)) {
            return "The " + of + " expired at " + at + ": run '" + command + "' to log in again.";
        }
        return isDue(now)
                ? "The " + of + " expires soon, at " + at + ": run '" + command + "' now to stay connected."
                : "The " + of + " lasts until " + at + ". '" + command + "' renews it.";
    }
}
