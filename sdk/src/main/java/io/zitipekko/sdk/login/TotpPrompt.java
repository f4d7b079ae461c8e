package io.zitipekko.sdk.login;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Asks the application for a one-time password until one is right, but only a few times. */
record TotpPrompt(OneTimeCodes codes) {
    private static final int MAX_COUNT = 5;

    /**
     * @param give sends a one-time password to the controller; fails with an {@link ApiException} of status 400 when it
     *     is wrong
     * @return the result of {@code give} for the right one-time password
     */
    <T> CompletionStage<T> ask(
            Optional<OneTimeCodeRequest.NewAuthenticator> enrollment, Function<String, CompletionStage<T>> give) {
        return ask(new OneTimeCodeRequest(1, enrollment), give);
    }

    private <T> CompletionStage<T> ask(OneTimeCodeRequest request, Function<String, CompletionStage<T>> give) {
        return CompletableFuture.completedStage(request)
                .thenCompose(codes::code)
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(
                        LoginException.notHandedIn(LoginException.Reason.ONE_TIME_CODE, "TOTP code", failure)))
                .thenCompose(code -> give.apply(code.strip()).exceptionallyCompose(failure -> {
                    Throwable cause = ZitiException.unwrapped(failure);
                    if (!(cause instanceof ApiException refused) || refused.status() != 400) {
                        return CompletableFuture.failedStage(cause);
                    }
                    return request.attempt() < MAX_COUNT
                            ? ask(new OneTimeCodeRequest(request.attempt() + 1, request.newAuthenticator()), give)
                            : CompletableFuture.failedStage(new LoginException(
                                    LoginException.Reason.ONE_TIME_CODE,
                                    "none of " + MAX_COUNT
                                            + " TOTP codes was accepted; check the clock of the device that"
                                            + " generates them",
                                    cause));
                }));
    }
}
