package io.zitipekko.actors.model;

import java.util.List;

/**
 * Changes that became part of the model together. They are decided results, so a node that applies them checks only the
 * base index.
 *
 * @param baseIndex the model index to which the changes apply
 * @param changes all changes including cascades; {@code expected} of a Put is not stored
 * @param author the author of the proposal
 */
public record ChangeSet(long baseIndex, List<Change> changes, Proposal.Author author) {
    public ChangeSet {
        changes = List.copyOf(changes);
    }

    /** The model index with these changes. */
    public long index() {
        return baseIndex + 1;
    }
}
