package io.zitipekko.actors.controller.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.controller.cluster.MemoryCluster;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.proto.CircuitRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class StaleControllerTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final MemoryCluster cluster = new MemoryCluster();
    private final TestFabric network = new TestFabric(
            TestFabric.QUICK,
            InMemoryModel.create(),
            TestFabric.newAuthority(),
            cluster.join("one"),
            Optional.of(LIMIT));

    @AfterEach
    void stop() {
        network.close();
        cluster.close();
    }

    private FakeRouter hosting(String id) {
        FakeRouter router = network.connect(id);
        network.change(Samples.put(Samples.fabricService("at-" + id)
                .with()
                .encryptionRequired(false)
                .build()));
        network.change(Samples.put(Samples.terminator("t-" + id, "at-" + id, id)));
        return router;
    }

    private static Message dial(FakeRouter router) {
        return router.ask(
                ControlContentType.CIRCUIT_REQUEST,
                CircuitRequest.newBuilder().setService("at-" + router.id).build());
    }

    private static Message askQuorum(FakeRouter router, boolean stale) {
        return router.ask(Message.of(
                ControlContentType.QUORUM_INDEX,
                Headers.builder().bool(ControlHeader.ROUTER_STALE, stale).build(),
                ""));
    }

    private void awaitLease() {
        await().until(() -> network.directory().lease().refusal().isEmpty());
    }

    @Test
    void refusesDialsClosesCircuitsThatNobodyElseWouldAndRecovers() {
        FakeRouter plain = hosting("plain");
        FakeRouter leased = hosting("leased");
        awaitLease();
        assertThat(askQuorum(leased, false).headers().uint64(ControlHeader.DATA_MODEL_INDEX))
                .hasValue(network.model.view().index());
        dial(plain);
        String adoptable = dial(leased).bodyText();
        cluster.cut("one");
        network.clock.advance(Duration.ofSeconds(1));
        dial(leased);
        assertThat(network.directory().circuits()).hasSize(3);

        network.clock.advance(LIMIT);

        Message refusal = dial(plain);
        assertThat(refusal.bodyText()).contains("controller one is stale", "maxStaleness");
        assertThat(refusal.headers().bool(ControlHeader.ASK_ANOTHER_CONTROLLER)).isTrue();
        assertThat(Results.isSuccess(askQuorum(leased, true))).isFalse();
        assertThat(network.directory().isStale(new RouterId("leased"))).isTrue();
        await().until(() -> plain.circuits().isEmpty() && leased.circuits().equals(Set.of(adoptable)));

        cluster.join("one");
        awaitLease();
        assertThat(dial(plain).contentType()).isEqualTo(ControlContentType.CIRCUIT_SUCCESS);
    }
}
