package io.zitipekko.actors.controller.raft.artery;

import java.util.Objects;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** Makes Ratis send its messages over Artery. Ratis creates it by its class name. */
public final class ArteryRpcType implements RpcType {
    private static final String PEERS = "ziti.artery.peers";
    private static final String NOTIFIER = "ziti.artery.notifier";

    /** Called by Ratis. */
    public ArteryRpcType() {}

    /** Ratis parameters that hold {@code peers} and {@code notifier} for the RPC that Ratis creates. */
    public static Parameters parameters(ArteryPeers peers, CommitNotifier notifier) {
        Parameters parameters = new Parameters();
        parameters.put(PEERS, peers, ArteryPeers.class);
        parameters.put(NOTIFIER, notifier, CommitNotifier.class);
        return parameters;
    }

    @Override
    public String name() {
        return "ARTERY";
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        ArteryPeers peers = Objects.requireNonNull(parameters.get(PEERS, ArteryPeers.class), PEERS);
        CommitNotifier notifier = Objects.requireNonNull(parameters.get(NOTIFIER, CommitNotifier.class), NOTIFIER);
        return new Factory(peers, notifier);
    }

    private record Factory(ArteryPeers peers, CommitNotifier notifier) implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return new ArteryRpcType();
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            return new ArteryRpc(server, peers, notifier);
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            return notifier.noted(ServerFactory.super.newLogAppender(server, state, follower));
        }
    }
}
