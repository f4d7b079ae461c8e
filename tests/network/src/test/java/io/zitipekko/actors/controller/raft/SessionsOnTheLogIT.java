package io.zitipekko.actors.controller.raft;

import static io.zitipekko.actors.controller.raft.TestControllers.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.actors.controller.session.AuthenticationResult;
import io.zitipekko.actors.controller.session.SessionServices;
import io.zitipekko.actors.controller.session.SessionWorld;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Revocations;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Sessions of three controllers that share a real log. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
@Tag("long")
class SessionsOnTheLogIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(6);
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String PASSWORD = "a password";

    @TempDir
    Path folder;

    private TestControllers controllers;
    private SessionWorld keys;
    private final Map<String, SessionServices> sessions = new LinkedHashMap<>();
    private final List<ActorTestKit> kits = new ArrayList<>();

    @BeforeEach
    void start() {
        keys = new SessionWorld(TIMEOUT);
        controllers = new TestControllers(folder);
        controllers.startCluster("n1", "n2", "n3");
        for (String node : controllers.nodes()) {
            ActorTestKit kit = ActorTestKit.create("sessions-" + node, SessionWorld.CONFIG.resolve());
            kits.add(kit);
            ReplicatedModel model = controllers.model(node);
            sessions.put(node, keys.over(model, model.cluster(), kit.system()));
        }
        change(
                Samples.put(Samples.identity("ann")),
                new Change.Put<>(
                        Authenticators.TYPE,
                        new Authenticator(
                                new AuthenticatorId("updb-ann"),
                                Samples.META,
                                new IdentityId("ann"),
                                SessionWorld.get(keys.sessions.passwords().hash("ann", PASSWORD))),
                        null));
    }

    @AfterEach
    void stop() {
        kits.forEach(ActorTestKit::shutdownTestKit);
        controllers.close();
        keys.close();
    }

    @Test
    void aLogInAtOneControllerIsGoodAtTheOthersAtOnce() {
        for (int i = 0; i < 100; i++) {
            String at = "n" + (i % 3 + 1);
            String token = logIn(at).session().token();
            for (SessionServices other : sessions.values()) {
                await(other.arrivals().of(token).toCompletableFuture());
                assertThat(other.apiSessions().resolve(token))
                        .as("log-in %s at %s", i, at)
                        .isPresent();
            }
        }
    }

    @Test
    void sessionsLiveByTheirUseAtAnyControllerAlsoWhenTheLeaderIsGone() {
        String leader = leader();
        String follower = controllers.nodes().stream()
                .filter(node -> !node.equals(leader))
                .findFirst()
                .orElseThrow();
        ApiSessionId used = logIn(follower).session().id();
        ApiSessionId unused = logIn(follower).session().id();

        useAt(follower, used, TIMEOUT.multipliedBy(2));
        // An election gives each session its whole timeout again, and a deletion takes a moment to arrive.
        Awaitility.await().atMost(SOON).until(() -> {
            sessions.get(follower).apiSessions().touch(used);
            return !exists(follower, unused);
        });
        assertThat(exists(follower, used)).isTrue();

        controllers.kill(leader);
        sessions.remove(leader);
        useAt(follower, used, TIMEOUT.multipliedBy(2));
        assertThat(exists(follower, used)).isTrue();
        Awaitility.await().atMost(SOON).until(() -> !exists(follower, used));
    }

    @Test
    void theNextLeaderRevokesWhatTheDeadOneHasLeftOfAStricterPolicy() {
        List<String> people =
                IntStream.range(0, 500).mapToObj(i -> "person" + i).toList();
        change(people.stream().map(id -> Samples.put(Samples.identity(id))).toArray(Change[]::new));
        String leader = leader();
        ReplicatedModel model = controllers.model(leader);
        AuthPolicy policy =
                model.view().get(AuthPolicies.TYPE, AuthPolicies.DEFAULT).orElseThrow();
        AuthPolicy stricter = policy.with()
                .updbAllowed(false)
                .meta(policy.meta().touched(Instant.now()))
                .build();

        await(model.propose(Samples.proposal(new Change.Put<>(AuthPolicies.TYPE, stricter, policy)))
                .toCompletableFuture());
        controllers.kill(leader);
        sessions.remove(leader);

        ReplicatedModel other = controllers.model(controllers.nodes().get(0));
        Awaitility.await()
                .atMost(SOON)
                .until(() -> people.stream()
                        .allMatch(id -> other.view()
                                .get(Revocations.TYPE, new RevocationId(id))
                                .isPresent()));
    }

    private void useAt(String node, ApiSessionId session, Duration time) {
        Instant until = Instant.now().plus(time);
        Awaitility.await().atMost(SOON).until(() -> {
            sessions.get(node).apiSessions().touch(session);
            return Instant.now().isAfter(until);
        });
    }

    private String leader() {
        return Awaitility.await()
                .atMost(SOON)
                .until(
                        () -> controllers.nodes().stream()
                                .filter(node ->
                                        controllers.model(node).cluster().leads())
                                .findFirst()
                                .orElse(""),
                        node -> !node.isEmpty());
    }

    private boolean exists(String node, ApiSessionId session) {
        return controllers.model(node).view().get(ApiSessions.TYPE, session).isPresent();
    }

    private AuthenticatedSession logIn(String node) {
        AuthenticationResult result = await(sessions.get(node)
                .apiSessions()
                .authenticateByPassword("ann", PASSWORD, SessionWorld.LOGIN)
                .toCompletableFuture());
        return ((AuthenticationResult.Authenticated) result).session();
    }

    private void change(Change... changes) {
        await(TestControllers.commit(controllers.model("n1"), Samples.proposal(changes)));
        long index = controllers.model("n1").view().index();
        Awaitility.await()
                .atMost(SOON)
                .until(() -> controllers.nodes().stream()
                        .allMatch(node -> controllers.model(node).view().index() >= index));
    }
}
