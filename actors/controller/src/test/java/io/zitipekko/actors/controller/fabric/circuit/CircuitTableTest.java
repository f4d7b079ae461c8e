package io.zitipekko.actors.controller.fabric.circuit;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitDial;
import io.zitipekko.actors.controller.fabric.circuit.dial.RoutePlan;
import io.zitipekko.actors.controller.fabric.path.Path;
import io.zitipekko.actors.controller.status.CircuitSockets;
import io.zitipekko.actors.controller.status.CircuitStatus;
import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.xgress.CircuitId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

class CircuitTableTest {
    private static final CircuitId ID = new CircuitId("c1");
    private static final LinkId FIRST = new LinkId("l1");
    private static final LinkId SECOND = new LinkId("l2");
    private static final List<RouterId> NODES = List.of(new RouterId("r1"), new RouterId("r2"));

    private final CircuitTable table = new CircuitTable();
    private final CircuitTable.Entry circuit = new CircuitTable.Entry(
            TestInbox.<CircuitActor.Command>create().getRef(),
            NODES.get(0),
            new CircuitDial(
                    Samples.service("web"),
                    "",
                    PeerData.EMPTY,
                    "r1",
                    "",
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty()),
            0);

    private static CircuitStatus on(LinkId link) {
        return new CircuitStatus(
                ID,
                "r1",
                new ServiceId("web"),
                new TerminatorId("t1"),
                NODES,
                List.of(link),
                Instant.EPOCH,
                Instant.EPOCH,
                Map.of(),
                CircuitSockets.UNKNOWN);
    }

    private static RoutePlan plan(LinkId link) {
        return RoutePlan.fresh(ID, new Path(NODES, List.of(link), 0), Samples.terminator("t1", "web", "r2"));
    }

    @Test
    void findsTheCircuitsOfALinkWithoutALookAtTheOthers() {
        table.reserve(ID, circuit);
        assertThat(table.mayUse(FIRST)).as("its path is unknown").containsExactly(circuit);
        assertThat(table.mayUse(SECOND)).containsExactly(circuit);

        table.opened(circuit, on(FIRST), new CircuitTable.Ends(plan(FIRST), Optional.empty()));
        assertThat(table.mayUse(FIRST)).containsExactly(circuit);
        assertThat(table.mayUse(SECOND)).isEmpty();

        table.moved(circuit, on(SECOND), plan(SECOND));
        assertThat(table.mayUse(FIRST)).isEmpty();
        assertThat(table.mayUse(SECOND)).containsExactly(circuit);

        table.release(ID, circuit);
        assertThat(table.mayUse(SECOND)).isEmpty();
    }
}
