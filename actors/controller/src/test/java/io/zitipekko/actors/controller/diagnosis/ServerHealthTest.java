package io.zitipekko.actors.controller.diagnosis;

import static io.zitipekko.actors.model.Samples.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.fabric.circuit.TrialDials;
import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.controller.status.TerminatorStatus;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Outage;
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
import io.zitipekko.actors.model.type.Outages;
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
    private List<TerminatorStatus> further = List.of();
    private final DialResults dials = new DialResults(() -> now);

    private final FabricDirectory fabric = fake(FabricDirectory.class, (_, method, args) -> switch (method.getName()) {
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
    private final ServerHealth health = new ServerHealth(fabric, null, dials, () -> now);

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

    @Test
    void aChecksResultCountsWhateverItsActionsAre() {
        Service service =
                withConfig(", \"portChecks\": [{\"address\": \"db:5432\", \"interval\": \"1s\", \"timeout\": \"1s\"}]");
        precedence = Precedence.DEFAULT;
        ask();
        assertThat(health.availability(model.view(), service))
                .as("never marked")
                .isEqualTo(Availability.SERVER_DOWN);
        assertThat(outageOf(service)).isEqualTo(Condition.State.DOWN);

        precedence = Precedence.FAILED;
        answer = "";
        ask();
        assertThat(health.availability(model.view(), service))
                .as("still marked")
                .isEqualTo(Availability.ONLINE);
        assertThat(outageOf(service)).isEqualTo(Condition.State.UP);
    }

    @Test
    void turningACheckOffEndsItsOutageWithoutARecovery() {
        Service service = withConfig("");
        precedence = Precedence.DEFAULT;
        assertThat(outageOf(service)).isEqualTo(Condition.State.UP);

        assertThat(outageOf(withConfig(", \"portChecks\": []"))).isEqualTo(Condition.State.REMOVED);
    }

    @Test
    void aFurtherHostEndsAnOutageOnlyOnceAConnectionSucceeds() {
        Service service = withConfig("");
        further = List.of(terminator(service.id(), "old", Precedence.DEFAULT));
        assertThat(outageOf(service)).isEqualTo(Condition.State.DOWN);

        dials.tried(further.get(0).terminator(), Optional.empty());

        assertThat(outageOf(service)).isEqualTo(Condition.State.UP);
    }

    @Test
    void aServerWhoseDialHasFailedIsLeftAloneForAMinute() {
        further = List.of(terminator(db.id(), "old", Precedence.DEFAULT));
        dials.tried(further.get(0).terminator(), Optional.of(new TrialDials.Failure(ROUTER, "timed out")));

        assertThat(new Lookout(model.view(), fabric, health, dials, now.plusSeconds(60)).suspects())
                .isEmpty();
        assertThat(new Lookout(model.view(), fabric, health, dials, now.plusSeconds(70)).suspects())
                .containsExactly(db);
    }

    private Service withConfig(String more) {
        String name = "s" + more.length();
        Config config = Samples.config(
                name,
                model.view()
                        .find(ConfigTypes.TYPE, ConfigTypes.BY_NAME, "host.v1")
                        .orElseThrow()
                        .id()
                        .value(),
                "{\"protocol\": \"tcp\", \"address\": \"db\", \"port\": 5432" + more + "}");
        Service service = Samples.service(name, name, List.of(config.id()));
        commit(put(config), put(service));
        return service;
    }

    /** The outage is older than the config and the terminators. */
    private Condition.State outageOf(Service service) {
        String subject = service.id().value();
        Outage outage = new Outage(
                Outages.id(Outage.Kind.SERVICE, subject),
                Entity.Meta.created(Samples.THEN.minusSeconds(600), Map.of()),
                Outage.Kind.SERVICE,
                subject,
                service.name(),
                CHECK,
                List.of(),
                0,
                false);
        if (model.view().get(Outages.TYPE, outage.id()).isEmpty()) {
            commit(new Change.Put<>(Outages.TYPE, outage, null));
        }
        return new Lookout(model.view(), fabric, health, dials, now).state(service, outage);
    }

    private Availability ask() {
        health.ask(model.view(), false).toCompletableFuture().join();
        return health.availability(model.view(), db);
    }

    private List<TerminatorStatus> terminators(ServiceId service) {
        return Stream.concat(
                        Stream.ofNullable(precedence).map(rank -> terminator(service, "r1", rank)), further.stream())
                .toList();
    }

    private TerminatorStatus terminator(ServiceId service, String host, Precedence rank) {
        return new TerminatorStatus(
                new Terminator(
                        new TerminatorId(host + "-" + service.value()),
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
                        new IdentityId(host)),
                0,
                true);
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
