package io.zitipekko.command.credentials;

import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationRequest;
import com.nimbusds.oauth2.sdk.device.DeviceCode;
import com.nimbusds.oauth2.sdk.device.DeviceCodeGrant;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Gets a token of an identity provider without a browser on this machine: the user types a code on another device (RFC 8628). */
final class DeviceLogin {
    private static final int SLOWER_SECONDS = 5;
    private static final int USUAL_PAUSE_SECONDS = 5;
    private static final int USUAL_LIFETIME_SECONDS = 600;

    private DeviceLogin() {}

    static String token(ExternalProvider provider) {
        return token(provider, DeviceLogin::sleep);
    }

    /** @param wait blocks between two polls */
    static String token(ExternalProvider provider, Consumer<Duration> wait) {
        CodeVerifier verifier = new CodeVerifier();
        ProviderAnswer begun = begin(provider, verifier);
        // Google and older versions of Entra have their own name for the page.
        Optional<URI> page = Stream.of("verification_uri_complete", "verification_uri", "verification_url")
                .flatMap(member -> begun.address(member).stream())
                .findFirst();
        if (page.isEmpty()
                || begun.text("device_code").isBlank()
                || begun.text("user_code").isBlank()) {
            throw noCode(provider, "the response lacks device_code, user_code or verification_uri");
        }
        Invocation.err()
                .println("log in on any device at:\n  " + page.get() + "\nwith the code:\n  "
                        + PlainText.of(begun.text("user_code")));
        DeviceCodeGrant grant = new DeviceCodeGrant(new DeviceCode(begun.text("device_code")));
        Instant end = Instant.now().plusSeconds(begun.json().path("expires_in").asInt(USUAL_LIFETIME_SECONDS));
        long pause = Math.max(0, begun.json().path("interval").asInt(USUAL_PAUSE_SECONDS));
        String lastFailure = "";
        while (Instant.now().isBefore(end)) {
            wait.accept(Duration.ofSeconds(pause));
            // A short failure of the network or of a proxy must not cost the user the typed code.
            try {
                ProviderAnswer answer = provider.ask(grant, verifier);
                lastFailure = answer.status() >= 500 ? answer.reason() : "";
                if (answer.text("error").equals("slow_down")) {
                    pause += SLOWER_SECONDS;
                } else if (answer.status() < 500 && !answer.text("error").equals("authorization_pending")) {
                    return provider.token(answer);
                }
            } catch (IOException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new CommandFailure("interrupted", e);
                }
                lastFailure = Explanation.of(e);
                pause += SLOWER_SECONDS;
            }
        }
        throw new CommandFailure("the device code expired, or the identity provider kept failing"
                + (lastFailure.isEmpty() ? "" : " (" + lastFailure + ")") + ": try again");
    }

    private static CommandFailure noCode(ExternalProvider provider, String reason) {
        return new CommandFailure("signer '" + NetworkText.of(provider.name()) + "': cannot get a device code: "
                + NetworkText.of(reason));
    }

    private static ProviderAnswer begin(ExternalProvider provider, CodeVerifier verifier) {
        URI endpoint = provider.metadata()
                .address("device_authorization_endpoint")
                .orElseThrow(() -> new CommandFailure("signer '" + NetworkText.of(provider.name())
                        + "': the identity provider does not support the device flow: use --browser, or pass a JWT"
                        + " with -e FILE"));
        DeviceAuthorizationRequest.Builder request = new DeviceAuthorizationRequest.Builder(provider.client())
                .scope(provider.scope())
                .endpointURI(endpoint)
                // A provider that puts it into the token binds the login, so that no other network can use it.
                .customParameter("nonce", provider.nonce().fresh())
                // Keycloak requires PKCE here, too, if the client's settings require it. Other providers ignore it.
                .customParameter("code_challenge_method", CodeChallengeMethod.S256.getValue())
                .customParameter(
                        "code_challenge",
                        CodeChallenge.compute(CodeChallengeMethod.S256, verifier)
                                .getValue());
        provider.requestedAudience().ifPresent(audience -> request.customParameter("audience", audience));
        try {
            ProviderAnswer answer = provider.calls().send(request.build().toHTTPRequest());
            if (!answer.isSuccess()) {
                throw noCode(provider, answer.reason());
            }
            return answer;
        } catch (IOException e) {
            throw noCode(provider, Explanation.of(e));
        }
    }

    private static void sleep(Duration pause) {
        try {
            Thread.sleep(pause.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted", e);
        }
    }
}
