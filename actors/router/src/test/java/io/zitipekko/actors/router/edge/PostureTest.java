package io.zitipekko.actors.router.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.model.entity.PostureCheck.Domains;
import io.zitipekko.actors.model.entity.PostureCheck.Mfa;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.edge.proto.PostureResponse;
import io.zitipekko.transport.edge.proto.PostureResponses;
import io.zitipekko.transport.identity.Fingerprint;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Sessions by access token, whose devices the router judges. */
class PostureTest extends EdgeTestBase {
    private static final Domains CORP = new Domains(List.of("corp.example"));

    private TestSdk client(String apiSession) {
        Instant expires = world.clock.instant().plus(Duration.ofHours(5));
        return world.dialRouter.open(
                world.accessToken(apiSession, "client", world.clientLeaf, expires), world.clientLeaf);
    }

    private Message dial(TestSdk client, int connId, String apiSession) {
        return client.connect(connId, world.token("dial-" + apiSession, apiSession, "client", "Dial"));
    }

    private static void says(TestSdk sdk, PostureResponse.Builder response) {
        sdk.send(Message.of(
                EdgeContentType.POSTURE_RESPONSE,
                Headers.EMPTY,
                PostureResponses.newBuilder().addResponses(response).build().toByteArray()));
    }

    private static PostureResponse.Builder domain(String name) {
        return PostureResponse.newBuilder()
                .setDomain(PostureResponse.Domain.newBuilder().setName(name));
    }

    private PostureResponse.Builder oneTimePassword(String apiSession, Instant at) {
        return PostureResponse.newBuilder()
                .setTotpToken(PostureResponse.TotpToken.newBuilder()
                        .setToken(world.sign(new JWTClaimsSet.Builder()
                                .subject("client")
                                .issueTime(Date.from(at))
                                .claim("z_asid", apiSession)
                                .claim("z_t", "t")
                                .build())));
    }

    private TestSdk hosting() {
        TestSdk host = boundHost();
        host.acceptDials(new CompletableFuture<Integer>()::complete);
        return host;
    }

    private static void assertOpen(Message answer) {
        assertThat(answer.contentType()).as(answer.bodyText()).isEqualTo(EdgeContentType.STATE_CONNECTED);
    }

    @Test
    void aDialIsRefusedWithTheChecksThatFailUntilTheDevicePassesThem() {
        hosting();
        world.model.want(CORP);
        TestSdk client = client("as-1");

        Message refused = dial(client, 1, "as-1");

        assertRefused(refused, 15, 0, "posture checks failed");
        assertThat(refused.headers().string(EdgeHeader.STRUCTURED_ERROR).orElseThrow())
                .contains("\"failingPostureCheckIds\":[\"check\"]");
        says(client, domain("corp.example"));
        assertOpen(dial(client, 2, "as-1"));
    }

    @Test
    void aDeviceThatPassesNoLongerLosesItsCircuitsAndNoOtherDeviceOfTheIdentityDoes() {
        hosting();
        world.model.want(CORP);
        TestSdk client = client("as-1");
        TestSdk other = client("as-2");
        says(client, domain("corp.example"));
        says(other, domain("corp.example"));
        assertOpen(dial(client, 1, "as-1"));
        assertOpen(dial(other, 1, "as-2"));

        says(client, domain("home"));

        assertThat(lastOf(client, 1).bodyText()).isEqualTo("dial access lost on posture update");
        assertRefused(dial(client, 2, "as-1"), 15, 0, "posture checks failed");
        other.data(1, ByteString.fromString("still here"));
        assertThat(other.channel.isClosed()).isFalse();
        assertThat(world.dialRouter.edge.connectionCount()).isOne();
    }

    @Test
    void aHostWhoseDevicePassesNoLongerLosesItsTerminator() {
        world.model.want(CORP);
        Instant expires = world.clock.instant().plus(Duration.ofHours(5));
        TestSdk host =
                world.hostRouter.open(world.accessToken("as-h", "host", world.hostLeaf, expires), world.hostLeaf);
        String bind = world.token("bind-oidc", "as-h", "host", "Bind");
        assertRefused(host.bind(1, bind, Headers.EMPTY), 15, 0, "posture checks failed");
        says(host, domain("corp.example"));
        assertOpen(host.bind(2, bind, Headers.EMPTY));
        assertThat(host.next(2).contentType()).isEqualTo(EdgeContentType.BIND_SUCCESS);

        says(host, domain("home"));

        assertRefused(host.next(2), 14, 2, "bind access lost");
        assertThat(world.hostRouter.edge.terminatorCount()).isZero();
    }

    @Test
    void circuitsOfAClosedListenerEndWhenTheHostsDevicePassesNoLonger() {
        Instant expires = world.clock.instant().plus(Duration.ofHours(5));
        TestSdk host =
                world.hostRouter.open(world.accessToken("as-h", "host", world.hostLeaf, expires), world.hostLeaf);
        assertOpen(host.bind(1, world.token("bind-oidc", "as-h", "host", "Bind"), Headers.EMPTY));
        host.next(1);
        CompletableFuture<Integer> child = new CompletableFuture<>();
        host.acceptDials(child::complete);
        assertOpen(world.client().connect(1, world.dialToken()));
        host.stateClosed(1);
        await().atMost(TestSdk.SOON).until(() -> world.hostRouter.edge.terminatorCount() == 0);

        world.model.want(CORP);

        assertThat(lastOf(host, child.join()).bodyText()).isEqualTo("bind access lost");
    }

    @Test
    void aOneTimePasswordOpensWhatWantsOneAndEndsWhenItsTimeIsUp() {
        hosting();
        world.model.want(new Mfa(600, true, true, false));
        TestSdk client = client("as-1");
        says(client, oneTimePassword("as-other", world.clock.instant()));
        assertRefused(dial(client, 1, "as-1"), 15, 0, "posture checks failed");
        says(client, oneTimePassword("as-1", world.clock.instant()));
        assertOpen(dial(client, 2, "as-1"));

        world.clock.advance(Duration.ofSeconds(601));

        assertThat(lastOf(client, 2).bodyText()).startsWith("dial access lost");
    }

    @Test
    void whoGaveAOneTimePasswordWithTheLogInNeedsNoOther() {
        hosting();
        world.model.want(new Mfa(-1, false, false, false));
        Instant now = world.clock.instant();
        TestSdk client = world.dialRouter.open(
                world.sign(new JWTClaimsSet.Builder()
                        .subject("client")
                        .audience("openziti")
                        .issueTime(Date.from(now))
                        .expirationTime(Date.from(now.plusSeconds(3600)))
                        .claim("auth_time", now.getEpochSecond())
                        .claim("amr", List.of("cert", "totp"))
                        .claim("z_asid", "as-1")
                        .claim("z_t", "a")
                        .claim("z_cfs", List.of(Fingerprint.of(world.clientLeaf).hex()))
                        .build()),
                world.clientLeaf);

        assertOpen(dial(client, 1, "as-1"));
    }

    @Test
    @DisplayName("GHSA-354c-gpg9-j988: an MFA check, and a device that told no time of waking, or one without a value")
    void aTimeOfWakingWithoutAValueIsNoEventAndTheRouterGoesOn() {
        hosting();
        world.model.want(new Mfa(-1, true, true, false));
        TestSdk client = client("as-1");
        says(client, PostureResponse.newBuilder().setWoken(PostureResponse.Woken.getDefaultInstance()));
        says(client, PostureResponse.newBuilder().setUnlocked(PostureResponse.Unlocked.getDefaultInstance()));
        assertRefused(dial(client, 1, "as-1"), 15, 0, "posture checks failed");

        says(client, oneTimePassword("as-1", world.clock.instant()));

        assertOpen(dial(client, 2, "as-1"));
    }

    @Test
    void aDeviceThatSaysMoreThanIsKeptPassesNothing() {
        hosting();
        world.model.want(CORP);
        TestSdk client = client("as-1");
        says(client, domain("corp.example"));
        assertOpen(dial(client, 1, "as-1"));

        says(
                client,
                PostureResponse.newBuilder()
                        .setProcessList(PostureResponse.ProcessList.newBuilder()
                                .addProcesses(PostureResponse.Process.newBuilder()
                                        .setPath("x".repeat(70_000))
                                        .setIsRunning(true))));

        assertThat(lastOf(client, 1).bodyText()).isEqualTo("dial access lost on posture update");
    }

    @Test
    void whatLegacySessionsSayIsForTheirControllerToHear() {
        world.model.want(CORP);
        Open open = open();

        says(open.client(), domain("home"));

        open.client().data(1, ByteString.fromString("goes on"));
        assertThat(world.dialRouter.edge.connectionCount()).isOne();
    }
}
