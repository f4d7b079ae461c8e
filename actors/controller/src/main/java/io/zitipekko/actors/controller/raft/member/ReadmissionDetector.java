package io.zitipekko.actors.controller.raft.member;

import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.actors.controller.raft.artery.RaftOperation;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out that a removed controller was added again while this one was away. If the added one leads, its log would never
 * arrive here, because this controller refuses its certificate. So this one asks a controller with a newer model.
 */
final class ReadmissionDetector {
    private static final Logger LOG = LoggerFactory.getLogger(ReadmissionDetector.class);

    private final RemovedMembers former;
    private final Supplier<Optional<String>> leader;
    private final Function<String, CompletionStage<byte[]>> question;
    private final AtomicBoolean asking = new AtomicBoolean();

    /** @param question sends {@link RaftOperation#LIST_REMOVED} to a cluster address */
    ReadmissionDetector(
            RemovedMembers former,
            Supplier<Optional<String>> leader,
            Function<String, CompletionStage<byte[]>> question) {
        this.former = former;
        this.leader = leader;
        this.question = question;
    }

    /**
     * The answer of another controller.
     *
     * @param index the newest change that it has applied
     * @param names the controllers that it refuses
     * @param heard the newest change that it heard from the asking one; 0 or less when it heard none
     */
    record Known(long index, Set<String> names, long heard) {}

    /** The answer to {@link RaftOperation#LIST_REMOVED}. */
    static byte[] answer(ModelView view, long heard) {
        return CompactForm.write(new Known(
                view.index(),
                Set.copyOf(RemovedMembers.refusedIn(view).stream()
                        .map(removed -> removed.id().value())
                        .toList()),
                heard));
    }

    /**
     * Asks the sender of a beat, if this controller hears no leader and the sender knows more. Each controller sends a
     * beat each second.
     *
     * @param address {@code host:port} of the sender's cluster port
     * @param index the newest change that the sender has applied
     */
    void heard(String address, long index) {
        if (leader.get().isPresent()) {
            return;
        }
        List<RemovedMembers.Removal> refused = former.removals().stream()
                .filter(removed -> index > removed.knownAt())
                .toList();
        if (!refused.isEmpty() && asking.compareAndSet(false, true)) {
            question.apply(address).whenComplete((body, fault) -> {
                asking.set(false);
                if (fault == null) {
                    compare(refused, body);
                } else {
                    LOG.debug("{} did not report its list of removed controllers", address, fault);
                }
            });
        }
    }

    /** An older model knows nothing about the time after the removals that this one knows. */
    private void compare(List<RemovedMembers.Removal> refused, byte[] body) {
        Known answer;
        try {
            answer = CompactForm.read(Known.class, body);
        } catch (IOException e) {
            LOG.warn("the list of removed controllers cannot be read: {}", Explanation.of(e));
            return;
        }
        refused.stream()
                .filter(removed -> answer.index() > removed.knownAt()
                        && !answer.names().contains(removed.entry().id().value()))
                .map(RemovedMembers.Removal::entry)
                .forEach(removed -> {
                    LOG.info("controller '{}' was re-added while this controller was offline", removed.id());
                    former.addedAgain(removed);
                });
    }
}
