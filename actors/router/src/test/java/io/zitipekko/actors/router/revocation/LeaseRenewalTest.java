package io.zitipekko.actors.router.revocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.QuorumLease;
import io.zitipekko.actors.router.ControllerClient;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.actors.router.SilentControllers;
import io.zitipekko.actors.router.datamodel.StreamedDataModel;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.proto.edge.DataState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.testkit.CallingThreadDispatcher;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The actor runs on the test's thread, so each step has ended when its call returns. */
final class LeaseRenewalTest {
    private static final ControllerId CONTROLLER = new ControllerId("ctrl1");

    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private final AtomicLong nanos = new AtomicLong();
    private final QuorumLease lease =
            new QuorumLease("router r", Optional.of(Duration.ofSeconds(20)), nanos::get, () -> Instant.EPOCH);
    private final StreamedDataModel model = new StreamedDataModel();
    private final List<String> closed = new ArrayList<>();
    private final Set<ControllerId> followed = new HashSet<>();
    private Message answer = index(5, "line");
    private boolean toldStale;

    private final ControllerClient controllers = new SilentControllers() {
        @Override
        public Set<ControllerId> connected() {
            return Set.of(CONTROLLER);
        }

        @Override
        public CompletionStage<Message> request(
                ControllerPreference preference, Lane lane, Message message, Duration timeout) {
            toldStale = message.headers().bool(ControlHeader.ROUTER_STALE);
            return CompletableFuture.completedFuture(answer);
        }
    };

    private final ActorRef<LeaseRenewal.Command> renewal = kit.spawn(
            LeaseRenewal.create(
                    new LeaseRenewal.Parts(lease, controllers, Optional.of(model), followed::addAll, closed::add)),
            DispatcherSelector.fromConfig(CallingThreadDispatcher.Id()));

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    private static Message index(long index, String timeline) {
        Message success = Results.success(timeline);
        return success.withHeaders(success.headers().toBuilder()
                .uint64(ControlHeader.DATA_MODEL_INDEX, index)
                .build());
    }

    private void modelReaches(long index) {
        model.replace(
                DataState.newBuilder().setEndIndex(index).setTimelineId("line").build());
        renewal.tell(new LeaseRenewal.ModelChanged());
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nanos.addAndGet(QuorumLease.TICK.toNanos());
            renewal.tell(new LeaseRenewal.Tick());
        }
    }

    @Test
    void aControllerWithoutAQuorumDoesNotKeepTheRouterServing() {
        modelReaches(5);
        pass(100);
        assertThat(lease.refusal()).isEmpty();
        assertThat(closed).isEmpty();

        answer = Results.failure("no quorum");
        pass(20);
        assertThat(closed).isNotEmpty().allMatch(reason -> reason.contains("maxStaleness"));
        assertThat(toldStale).isTrue();

        answer = index(5, "line");
        pass(2);
        assertThat(lease.refusal()).isEmpty();
        assertThat(toldStale).isFalse();
        assertThat(followed).isEmpty();
    }

    @Test
    void aRouterWhoseModelLagsIsStaleAndTurnsToTheControllerThatIsAhead() {
        modelReaches(5);
        pass(1);
        answer = index(6, "line");
        pass(20);
        assertThat(closed).isNotEmpty();
        assertThat(followed).containsExactly(CONTROLLER);

        modelReaches(6);
        assertThat(lease.refusal()).isEmpty();
    }

    @Test
    void anIndexOfAnotherTimelineDoesNotCount() {
        modelReaches(9);
        answer = index(5, "restored");
        pass(2);
        assertThat(lease.refusal()).isPresent();
    }
}
