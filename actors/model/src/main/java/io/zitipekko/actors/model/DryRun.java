package io.zitipekko.actors.model;

import java.util.List;

/** Ends a request that is only tried, at the point where it would propose its changes. It is no failure, so it has no stack trace. */
public final class DryRun extends RuntimeException {
    /** The {@linkplain Proposal.Source#type type} of such a request. */
    public static final String SOURCE = "dry-run";

    private static final long serialVersionUID = 1L;

    private final transient List<Change> changes;

    DryRun(List<Change> changes) {
        super("the request is only tried", null, false, false);
        this.changes = changes;
    }

    public List<Change> changes() {
        return changes;
    }
}
