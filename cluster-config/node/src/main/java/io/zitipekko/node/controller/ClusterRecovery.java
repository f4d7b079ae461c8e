package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.raft.RaftSettings.Member;
import io.zitipekko.actors.controller.raft.ratis.SoleMember;
import io.zitipekko.config.ControllerConfig;

/** Makes a stopped controller the only one of its network, after most of the others were lost for good. */
public final class ClusterRecovery {
    private ClusterRecovery() {}

    /** The end of a stopped controller's log. Blocks. */
    public static SoleMember.End end(ControllerConfig file) {
        DataFolder.requireData(file.dataDir());
        DataFolder.requireOwn(file.dataDir());
        return SoleMember.end(
                file.dataDir(), file.settings().trustDomain(), file.settings().nodeId());
    }

    /** Blocks. Fails with one line when the controller has no log, or is running. */
    public static void run(ControllerConfig file) {
        DataFolder.requireData(file.dataDir());
        DataFolder.requireOwn(file.dataDir());
        SoleMember.of(
                file.dataDir(),
                file.settings().trustDomain(),
                new Member(file.settings().nodeId(), file.cluster().address().orElse(Member.NO_ADDRESS)));
    }
}
