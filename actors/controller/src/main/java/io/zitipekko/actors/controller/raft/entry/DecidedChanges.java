package io.zitipekko.actors.controller.raft.entry;

import io.zitipekko.actors.controller.raft.CallId;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import java.util.ArrayList;
import java.util.List;

/**
 * The writer's decision about one proposal.
 *
 * @param call identifies the proposal; {@link #NO_CALL} if nobody waits for these changes
 * @param author the author of the proposal
 * @param changes the resulting changes, in order
 */
public record DecidedChanges(CallId call, Proposal.Author author, List<Change> changes) {
    public static final CallId NO_CALL = new CallId(0, 0);

    /** Changes that are tried together when many are divided. */
    private static final int TOGETHER = 1000;

    public DecidedChanges {
        changes = List.copyOf(changes);
    }

    /** The stored forms of many changes, in order. Each has up to {@code most} bytes, or a single change. */
    public static List<byte[]> divided(Proposal.Author author, List<Change> changes, int most) {
        List<byte[]> parts = new ArrayList<>();
        for (int from = 0; from < changes.size(); from += TOGETHER) {
            divide(author, changes.subList(from, Math.min(changes.size(), from + TOGETHER)), most, parts);
        }
        return parts;
    }

    private static void divide(Proposal.Author author, List<Change> changes, int most, List<byte[]> parts) {
        byte[] part = new DecidedChanges(NO_CALL, author, changes).encoded();
        if (part.length <= most || changes.size() == 1) {
            parts.add(part);
            return;
        }
        int half = changes.size() / 2;
        divide(author, changes.subList(0, half), most, parts);
        divide(author, changes.subList(half, changes.size()), most, parts);
    }

    /** The stored form. */
    public byte[] encoded() {
        return ModelCodec.encodeSet(this);
    }
}
