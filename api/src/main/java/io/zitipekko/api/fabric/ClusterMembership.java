package io.zitipekko.api.fabric;

import io.zitipekko.actors.controller.history.exchange.HistoryHandover;
import io.zitipekko.actors.model.Proposal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The controllers of a network, for the operations of the API. The stages fail with {@link io.zitipekko.actors.model.ModelException}. */
public interface ClusterMembership {
    List<ListedMember> members();

    /** Adds the controller at a control address, such as {@code tls:ctrl2.example.net:1280}. Its log must be empty. */
    CompletionStage<Void> add(String controlAddress, boolean voter, Proposal.Author author);

    /** Goes on with the handover of a member's history for some seconds. Repeat it until that is done, before a removal. */
    CompletionStage<HistoryHandover.Progress> handOver(String id);

    CompletionStage<Void> remove(String id, Proposal.Author author);

    /** @param id the next leader; empty for the member that follows best */
    CompletionStage<Void> transferLeadership(Optional<String> id);

    /**
     * A member as OpenZiti lists it.
     *
     * @param address its control address, or its address for other controllers while that is unknown
     * @param version its release; empty while it is unknown
     * @param index newest change of the model that it has applied; -1 when unknown
     * @param checksum of all changes up to there. Members with the same index and checksum have the same model
     * @param note what is wrong with it; empty when it follows the leader
     * @param removalLoses what its removal would lose now; empty if nothing
     */
    record ListedMember(
            String id,
            String address,
            boolean voter,
            boolean leader,
            String version,
            boolean connected,
            boolean preferredLeader,
            long index,
            String checksum,
            String note,
            String removalLoses) {}
}
