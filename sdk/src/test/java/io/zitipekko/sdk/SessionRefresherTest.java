package io.zitipekko.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.session.ControllerClient;
import io.zitipekko.sdk.session.SessionKeeper;
import io.zitipekko.sdk.session.SessionListener;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.tls.SslContexts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SessionRefresherTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final ActorSystem system = ActorSystem.create(
            "sessions", ConfigFactory.parseString("pekko.loggers = []").withFallback(ConfigFactory.load()));
    private final List<String> opened = new CopyOnWriteArrayList<>();
    private final List<String> renewed = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> tokenWanted = new CompletableFuture<>();
    private final CompletableFuture<String> token = new CompletableFuture<>();
    /** A login with these waits for {@link #token}. */
    private final Credentials slow = new Credentials.ExternalToken(() -> {
        tokenWanted.complete(null);
        return token;
    });

    private FakeController controller;
    private Identity identity;

    @BeforeEach
    void start() throws Exception {
        TestKeys keys = new TestKeys();
        controller = new FakeController(keys);
        controller.offersOidc = true;
        identity =
                Identity.load(keys.clientFile(controller.uri()).identityConfig().orElseThrow());
    }

    @AfterEach
    void stop() {
        endSystem();
        controller.close();
    }

    @Test
    void aLoginThatFinishesAfterARenewedCertificateDisplacesNeitherTheNewSessionNorItsRenewal() throws Exception {
        SessionKeeper keeper = keeper(slow);
        CompletionStage<ApiSession> early = keeper.session();
        get(tokenWanted);
        controller.provider.lifetimeSeconds = 2;
        keeper.use(new Credentials.Certificate(identity));
        ApiSession newer = get(keeper.session());
        controller.provider.lifetimeSeconds = 1800;

        token.complete("a.b.c");

        await().atMost(PATIENCE).until(() -> opened.size() > 1 || controller.requests.contains("POST /oidc/revoke"));
        assertThat(opened).containsExactly(newer.id());
        assertThat(keeper.last().map(ApiSession::id)).contains(newer.id());
        assertThat(get(early).id()).isEqualTo(newer.id());
        await().atMost(PATIENCE).until(() -> renewed.contains(newer.id()));
    }

    @Test
    void aCallerFailsWhenTheActorSystemEndsAndCloseStillLogsOut() throws Exception {
        SessionKeeper loggedIn = keeper(new Credentials.Certificate(identity));
        get(loggedIn.session());
        SessionKeeper waiting = keeper(slow);
        CompletionStage<ApiSession> caller = waiting.session();
        get(tokenWanted);

        endSystem();

        for (CompletionStage<ApiSession> session :
                List.of(caller, waiting.session(), keeper(slow).session())) {
            assertThat(session).failsWithin(PATIENCE).withThrowableOfType(ExecutionException.class);
        }
        get(loggedIn.close());
        await().atMost(PATIENCE).until(controller.provider.refreshTokens::isEmpty);
    }

    @Test
    void aSessionInForceNeedsNoMessageAndARefusedOneIsNeverGivenAgain() throws Exception {
        SessionKeeper keeper = keeper(new Credentials.Certificate(identity));
        ApiSession first = get(keeper.session());
        assertThat(keeper.session()).isCompletedWithValue(first);

        keeper.invalidate(first);
        List<CompletionStage<ApiSession>> callers = List.of(keeper.session(), keeper.session());

        assertThat(get(callers.get(0)).token())
                .isNotEqualTo(first.token())
                .isEqualTo(get(callers.get(1)).token());
        assertThat(renewed).containsExactly(first.id());
    }

    private void endSystem() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }

    private SessionKeeper keeper(Credentials credentials) {
        return new SessionKeeper(
                system,
                new ControllerClient(List.of(controller.uri()), SslContexts.client(identity), PATIENCE),
                credentials,
                List.of(),
                identity.anchors(),
                ZitiOptions.DEFAULTS,
                new SessionListener() {
                    @Override
                    public void onNewSession(ApiSession session) {
                        opened.add(session.id());
                    }

                    @Override
                    public void onNewToken(ApiSession session) {
                        renewed.add(session.id());
                    }

                    @Override
                    public boolean isUsed(ApiSession replaced) {
                        return true;
                    }
                });
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
}
