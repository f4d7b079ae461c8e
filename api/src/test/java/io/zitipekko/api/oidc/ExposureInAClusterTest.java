package io.zitipekko.api.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.api.http.Json;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A router shows a token to a member that has not yet heard of the session's certificate. */
final class ExposureInAClusterTest {
    private static final String CLIENT = "/edge/client/v1/";

    private volatile CompletableFuture<Boolean> quorum = CompletableFuture.completedFuture(true);

    private ControllerCluster ofTwo() {
        ControllerCluster alone = ControllerCluster.alone("test");
        List<ClusterMember> members = List.of(
                new ClusterMember("other", "other:6262", true, false, true, -1, 0, Duration.ZERO, false),
                alone.members().getFirst());
        return (ControllerCluster) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ControllerCluster.class},
                (_, method, arguments) -> switch (method.getName()) {
                    case "members" -> members;
                    case "confirmCurrent" -> quorum;
                    case "tell", "tellOthers" -> null;
                    default -> method.invoke(alone, arguments);
                });
    }

    @Test
    void theMemberAsksAQuorumBeforeItTrustsAPrivateToken() {
        try (OidcWorld world = new OidcWorld(Optional.empty(), ofTwo())) {
            world.user("ann");
            LoginClient sdk = new LoginClient(world.nobody(), world.port);
            LoginClient router = new LoginClient(world.device("router"), world.port);
            String token = sdk.redeem(sdk.code(sdk.byPassword("ann")))
                    .json()
                    .required("access_token")
                    .asText();
            quorum = new CompletableFuture<>();

            CompletableFuture<Integer> replay = CompletableFuture.supplyAsync(
                    () -> post(router, "current-identity/mfa", token, "{}"), Thread::startVirtualThread);
            await().until(() -> quorum.getNumberOfDependents() > 0 || replay.isDone());
            String csr = Csr.create(CertificateSubject.commonName("sdk"), AlternativeNames.NONE, KeyPairs.p256())
                    .pem();
            int certified = post(
                    sdk,
                    "current-api-session/certificates",
                    token,
                    Json.object().put("csr", csr).toString());
            quorum.complete(true);

            assertThat(certified).isEqualTo(201);
            assertThat(replay.join()).isEqualTo(401);
        }
    }

    @Test
    void withoutAQuorumAPrivateTokenChangesNothing() {
        try (OidcWorld world = new OidcWorld(Optional.empty(), ofTwo())) {
            world.user("ann");
            LoginClient sdk = new LoginClient(world.nobody(), world.port);
            String token = sdk.redeem(sdk.code(sdk.byPassword("ann")))
                    .json()
                    .required("access_token")
                    .asText();
            quorum = CompletableFuture.completedFuture(false);

            assertThat(post(sdk, "current-identity/mfa", token, "{}")).isEqualTo(503);
        }
    }

    private static int post(LoginClient client, String path, String token, String body) {
        return client.call(
                        "POST",
                        CLIENT + path,
                        body,
                        "authorization",
                        "Bearer " + token,
                        "content-type",
                        "application/json")
                .status();
    }
}
