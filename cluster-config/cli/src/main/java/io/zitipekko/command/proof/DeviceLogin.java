package io.zitipekko.command.proof;

import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationRequest;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationResponse;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationSuccessResponse;
import com.nimbusds.oauth2.sdk.device.DeviceCodeGrant;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Gets a token of an identity provider without a browser on this machine: the user types a code on another device (RFC 8628). */
final class DeviceLogin {
    private static final int SLOWER_SECONDS = 5;

    private DeviceLogin() {}

    static String token(ExternalProvider provider) {
        CodeVerifier verifier = new CodeVerifier();
        DeviceAuthorizationSuccessResponse begun = begin(provider, verifier);
        URI page = Optional.ofNullable(begun.getVerificationURIComplete()).orElse(begun.getVerificationURI());
        System.err.println("log in on any device at:\n  " + page + "\nwith the code:\n  "
                + begun.getUserCode().getValue());
        Instant end = Instant.now().plusSeconds(begun.getLifetime());
        long pause = begun.getInterval();
        while (Instant.now().isBefore(end)) {
            sleep(Duration.ofSeconds(pause));
            TokenResponse response = provider.ask(new DeviceCodeGrant(begun.getDeviceCode()), verifier);
            ErrorObject refusal = response.indicatesSuccess()
                    ? null
                    : response.toErrorResponse().getErrorObject();
            if (refusal != null && "slow_down".equals(refusal.getCode())) {
                pause += SLOWER_SECONDS;
            } else if (refusal == null || !mayPass(refusal)) {
                return provider.token(response);
            }
        }
        throw new CommandFailure("nobody typed the code in time, or the provider kept failing: try again");
    }

    /** A proxy before the provider may fail for a moment. That must not cost the user the typed code. */
    private static boolean mayPass(ErrorObject refusal) {
        return "authorization_pending".equals(refusal.getCode()) || refusal.getHTTPStatusCode() >= 500;
    }

    private static DeviceAuthorizationSuccessResponse begin(ExternalProvider provider, CodeVerifier verifier) {
        URI endpoint = provider.metadata().getDeviceAuthorizationEndpointURI();
        if (endpoint == null) {
            throw new CommandFailure("signer '" + provider.name()
                    + "': its provider does not support log-ins with a code: use --browser, or give a token"
                    + " with -e FILE");
        }
        DeviceAuthorizationRequest.Builder request = new DeviceAuthorizationRequest.Builder(provider.client())
                .scope(provider.scope())
                .endpointURI(endpoint)
                // Keycloak requires PKCE here, too, if the client's settings require it. Other providers ignore it.
                .customParameter("code_challenge_method", CodeChallengeMethod.S256.getValue())
                .customParameter(
                        "code_challenge",
                        CodeChallenge.compute(CodeChallengeMethod.S256, verifier)
                                .getValue());
        provider.requestedAudience().ifPresent(audience -> request.customParameter("audience", audience));
        try {
            DeviceAuthorizationResponse response = DeviceAuthorizationResponse.parse(
                    request.build().toHTTPRequest().send(provider.calls()));
            if (!response.indicatesSuccess()) {
                throw new CommandFailure("signer '" + provider.name() + "': its provider gives no code: "
                        + ExternalProvider.reason(
                                Optional.ofNullable(response.toErrorResponse().getErrorObject())
                                        .orElse(OAuth2Error.SERVER_ERROR)));
            }
            return response.toSuccessResponse();
        } catch (IOException | ParseException e) {
            throw new CommandFailure(
                    "signer '" + provider.name() + "': its provider gives no code: " + Explanation.of(e), e);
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
