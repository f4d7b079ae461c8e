package io.zitipekko.actors.controller.diagnosis;

import static io.zitipekko.actors.model.Samples.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.controller.status.TerminatorStatus;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.transport.channel.message.VersionInfo;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The router 'r1' should host each service. */
final class ServerHealthTest {
    private static final String CHECK = "its health check fails: tcp:db:5432: connection refused";
    private static final RouterId ROUTER = new RouterId("r1");

    private final InMemoryModel model = InMemoryModel.create();
    private final Service db = Samples.service("db");
    private Instant now = Samples.THEN;
    private @Nullable Precedence precedence = Precedence.FAILED;
    private String answer = CHECK;
    private String revision = "ziti-pekko";

    private final FabricDirectory fabric =
            fake(FabricDirectory.class, (proxy, method, args) -> switch (method.getName()) {
                case "terminators" -> terminators((ServiceId) args[0]);
                case "refusal", "silentSince" -> Optional.empty();
                case "isOnline" -> true;
                case "router" -> Optional.of(router());
                case "inspect" ->
                    CompletableFuture.completedStage(new FabricDirectory.Inspection(
                            true, List.of(), Map.of((String) ((List<?>) args[1]).get(0), answer)));
                default -> throw new UnsupportedOperationException(method.getName());
            });
    /** A router is asked directly, so nothing looks up an identity's connections. */
    private final ServerHealth health = new ServerHealth(fabric, null, new DialResults(() -> now), () -> now);

    @BeforeEach
    void aRouterThatMayHostEverything() {
        commit(put(Samples.router("r1", true)), put(db));
        commit(put(Samples.servicePolicy("bind", PolicyType.BIND, Semantic.ANY_OF, List.of("#all"), List.of("#all"))));
    }

    @Test
    void aFailingCheckHasItsReasonUntilTheHostHasItsPrecedenceAgain() {
        assertThat(ask()).isEqualTo(Availability.SERVER_DOWN);
        assertThat(health.problem(model.view(), db)).hasValue("has a host, but " + CHECK);

        precedence = Precedence.DEFAULT;

        assertThat(health.availability(model.view(), db)).isEqualTo(Availability.ONLINE);
    }

    @Test
    void oneMissedAnswerDoesNotEndAnOutage() {
        ask();
        answer = "";
        now = now.plusSeconds(20);
        assertThat(ask()).isEqualTo(Availability.SERVER_DOWN);

        now = now.plusSeconds(30);
        assertThat(ask()).isEqualTo(Availability.FAILING);
        assertThat(health.problem(model.view(), db)).isEmpty();
    }

    @Test
    void aHostThatDoesNotBindNamesItsLimits() {
        precedence = null;
        answer = "";
        assertThat(ask()).isEqualTo(Availability.DOWN);

        answer = "it needs --allow-target db:5432\n\u001b[2J";

        assertThat(ask()).isEqualTo(Availability.BLOCKED);
        assertThat(Health.problem(model.view(), fabric, db, health.refusal(db)))
                .startsWith("has no host: 'r1' refuses: it needs --allow-target db:5432")
                .doesNotContain("\n", "\u001b");
    }

    @Test
    void moreFailuresThanARoundAsksAllGetTheirReason() {
        commit(IntStream.range(0, 300)
                .mapToObj(i -> put(Samples.service("s" + i)))
                .toArray(Change[]::new));

        ask();
        ask();

        assertThat(model.view().all(Services.TYPE))
                .hasSize(301)
                .allMatch(service -> health.problem(model.view(), service).isPresent());
    }

    @Test
    void oneOfOpenZitisHostsFailsByItsPrecedenceIfTheConfigHasACheck() {
        revision = "abc";
        assertThat(ask()).isEqualTo(Availability.FAILING);

        Config config = Samples.config(
                "host",
                model.view()
                        .find(ConfigTypes.TYPE, ConfigTypes.BY_NAME, "host.v1")
                        .orElseThrow()
                        .id()
                        .value(),
                """
                {"protocol": "tcp", "address": "db", "port": 5432,
                 "portChecks": [{"address": "db:5432", "interval": "1s", "timeout": "1s"}]}""");
        Service checked = Samples.service("checked", "checked", List.of(config.id()));
        commit(put(config), put(checked));

        assertThat(health.problem(model.view(), checked)).hasValue("has a host, but its health check fails");
    }

    private Availability ask() {
        health.ask(model.view(), false).toCompletableFuture().join();
        return health.availability(model.view(), db);
    }

    private List<TerminatorStatus> terminators(ServiceId service) {
        return Stream.ofNullable(precedence)
                .map(rank -> new Terminator(
                        new TerminatorId("of-" + service.value()),
                        db.meta(),
                        service,
                        ROUTER,
                        "tunnel",
                        "address",
                        "",
                        new byte[0],
                        0,
                        rank,
                        Map.of(),
                        new IdentityId("r1")))
                .map(terminator -> new TerminatorStatus(terminator, 0, true))
                .toList();
    }

    private RouterStatus router() {
        return new RouterStatus(
                ROUTER,
                Instant.EPOCH,
                InetSocketAddress.createUnresolved("er.test", 1),
                new VersionInfo("v2.1.0", revision, "d", "linux", "amd64"),
                BigInteger.ZERO,
                List.of(),
                Map.of(),
                "er.test",
                Map.of(),
                RouterStatus.SyncStatus.DONE,
                List.of());
    }

    private static <T> T fake(Class<T> type, InvocationHandler answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
    }

    private void commit(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }
}
