package io.zitipekko.actors.controller.cluster;

import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.transport.tls.stage.NegotiatedTls;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The controllers of a network, as one of them sees them. The configuration of the log is the list of members, and the
 * leader of the log is the only leader. Thread-safe. Listeners and receivers run on threads that must not block.
 */
public interface ControllerCluster {
    /** Node id of this controller. */
    String self();

    /** The leading controller, as far as this one knows. */
    Optional<String> leader();

    /** Whether this controller leads and has applied all entries of earlier leaders. */
    boolean leads();

    /**
     * Asks a quorum whether this controller has applied every change that was committed before this call. Waits a few seconds
     * for missing ones. Never fails.
     */
    default CompletionStage<Boolean> confirmCurrent() {
        return CompletableFuture.completedFuture(leader().isPresent());
    }

    /** Why this controller may lack changes that others have committed, as far as it knows without asking. */
    default Optional<String> staleness() {
        return Optional.empty();
    }

    /** The members from which another one has long received nothing, although this controller reaches them all. */
    default List<String> unheardBy(String nodeId) {
        return List.of();
    }

    /** Why another member's release is too old, as the rest of a sentence about it. */
    default Optional<String> tooOld(String nodeId) {
        return Optional.empty();
    }

    /** All members of the log, this one included, in the order of their ids. */
    List<ClusterMember> members();

    /** Whether a member of 0.7.0 is running now. */
    default boolean hasFormerMember() {
        return false;
    }

    /** The version and group of this controller's newest connection to another. Unknown if it is out of reach. */
    default NegotiatedTls tlsWith(String nodeId) {
        return NegotiatedTls.UNKNOWN;
    }

    /**
     * Whether the process of another controller has ended, and has not started again. False for one that is only out of
     * reach or frozen.
     */
    default boolean ended(String nodeId) {
        return false;
    }

    /**
     * The time at which this controller last reached a controller after its start, or after it was out of reach. Empty for
     * one that it has not reached since its own start.
     */
    default Optional<Instant> joined(String nodeId) {
        return Optional.empty();
    }

    /**
     * Tells {@code listener} whether this controller leads: once at the call, and after each change. Two controllers
     * may believe to lead for a moment; the log then accepts the changes of only one.
     */
    Model.Subscription onLeadership(Consumer<Boolean> listener);

    /**
     * Tells {@code listener} the id of each other controller that can be reached: at the call, and each time after it
     * was out of reach. Messages before that may be lost, so the listener sends its whole state.
     */
    Model.Subscription onReachable(Consumer<String> listener);

    /** Sends a message to one controller. It is lost when that controller is out of reach. */
    void tell(String nodeId, ControllerMessage message);

    /** Sends a message to all other controllers. */
    default void tellOthers(ControllerMessage message) {
        for (ClusterMember member : members()) {
            if (!member.id().equals(self())) {
                tell(member.id(), message);
            }
        }
    }

    /**
     * Sets the receiver of a type of messages. Messages of one sender arrive in their order, one at a time.
     *
     * @param receiver gets the sender's node id and the message
     */
    <M extends ControllerMessage> void receive(Class<M> type, BiConsumer<String, M> receiver);

    /**
     * Lets a removed controller be added again. The others accept its certificate until it is a member, or {@link #add}
     * has failed. Does nothing for any other controller.
     */
    default CompletionStage<Void> admit(String nodeId) {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Adds a controller whose log is empty. Completes when the member has the whole log. Fails with
     * {@link io.zitipekko.actors.model.ModelException}, also for a removed controller that is not admitted.
     *
     * @param address {@code host:port} of its cluster port
     * @param voter whether its vote counts for a majority
     */
    CompletionStage<Void> add(String nodeId, String address, boolean voter);

    /** Removes a controller from the log. The others refuse its certificate from then on. */
    CompletionStage<Void> remove(String nodeId, Proposal.Author author);

    /** Makes another controller the leader: the given one, or the one that follows best. */
    CompletionStage<Void> transferLeadership(Optional<String> nodeId);

    /** The cluster of a controller without others. */
    static ControllerCluster alone(String nodeId) {
        return new StandaloneController(nodeId);
    }
}
