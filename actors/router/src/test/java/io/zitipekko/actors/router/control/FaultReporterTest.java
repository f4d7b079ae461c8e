package io.zitipekko.actors.router.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.actors.router.SilentControllers;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.proto.Fault;
import io.zitipekko.transport.control.proto.FaultSubject;
import io.zitipekko.transport.xgress.CircuitId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class FaultReporterTest {
    private static final ControllerId OWNER = new ControllerId("owner");

    private final Set<ControllerPreference> reachable = new HashSet<>();
    private final List<ControllerPreference> told = new ArrayList<>();
    private final List<Message> messages = new ArrayList<>();
    private final Queue<Runnable> later = new ArrayDeque<>();
    private final FaultReporter reporter = new FaultReporter(
            new SilentControllers() {
                @Override
                public boolean send(ControllerPreference preference, Lane lane, Message message) {
                    if (reachable.contains(preference)) {
                        told.add(preference);
                        messages.add(message);
                        return true;
                    }
                    return false;
                }
            },
            (_, task) -> later.add(task),
            Duration.ofSeconds(1));

    @Test
    void tellsTheOwnerOfAClosedEnd() throws Exception {
        reachable.add(ControllerPreference.only(OWNER));
        reachable.add(ControllerPreference.MAX_RESPONSIVE);

        reporter.ended(new CircuitId("c"), OWNER, true, Duration.ZERO);

        assertThat(told).containsExactly(ControllerPreference.only(OWNER));
        Fault fault = Fault.parseFrom(messages.get(0).bodyBytes());
        assertThat(fault.getSubject()).isEqualTo(FaultSubject.INGRESS_FAULT);
        assertThat(fault.getId()).isEqualTo("c");
    }

    @Test
    void tellsAnotherControllerWhileTheOwnerIsAway() {
        reachable.add(ControllerPreference.MAX_RESPONSIVE);

        reporter.ended(new CircuitId("c"), OWNER, false, Duration.ZERO);

        assertThat(told).containsExactly(ControllerPreference.MAX_RESPONSIVE);
        assertThat(later).isEmpty();
    }

    @Test
    void tellsLaterWhenNoControllerIsConnected() {
        reporter.ended(new CircuitId("c"), OWNER, false, Duration.ZERO);
        assertThat(told).isEmpty();

        reachable.add(ControllerPreference.only(OWNER));
        later.remove().run();

        assertThat(told).containsExactly(ControllerPreference.only(OWNER));
    }
}
