package io.zitipekko.actors.controller.fabric.path;

import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.model.id.RouterId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Finds cheapest paths by Dijkstra's algorithm (protocol/03 section 8.3). A hop costs as much as the cheapest usable
 * link plus the router at its end. A router without traversal can only be the first or the last node.
 */
public final class PathFinder {
    private static final int NONE = -1;

    private PathFinder() {}

    /** The cheapest paths from one router to all others. Nodes have the numbers of the topology. */
    static final class Tree {
        private final Topology topology;
        private final long[] costs;
        /** The node before each node; {@link #NONE} for the source. */
        private final int[] previous;
        /** The link that leads to each node; null for the source. */
        private final @Nullable LinkId[] over;

        private Tree(Topology topology, int source) {
            this.topology = topology;
            this.costs = new long[topology.size()];
            this.previous = new int[topology.size()];
            this.over = new LinkId[topology.size()];
            Arrays.fill(costs, Topology.UNREACHABLE);
            costs[source] = 0;
            previous[source] = NONE;
        }

        /** @return whether this is a cheaper way to the node */
        private boolean offer(int at, Topology.Edge edge) {
            long cost = costs[at] + edge.cost();
            int to = edge.to();
            // Equal links are decided by id, so that all controllers find the same path.
            if (cost < costs[to] || cost == costs[to] && previous[to] == at && isBefore(edge.link(), over[to])) {
                boolean cheaper = cost < costs[to];
                costs[to] = cost;
                previous[to] = at;
                over[to] = edge.link();
                return cheaper;
            }
            return false;
        }

        private static boolean isBefore(LinkId link, @Nullable LinkId other) {
            return other != null && link.value().compareTo(other.value()) < 0;
        }

        Optional<Path> pathTo(int target) {
            if (costs[target] >= Topology.UNREACHABLE) {
                return Optional.empty();
            }
            ArrayDeque<RouterId> nodes = new ArrayDeque<>();
            ArrayDeque<LinkId> links = new ArrayDeque<>();
            for (int at = target; at != NONE; at = previous[at]) {
                nodes.addFirst(topology.node(at).id());
                LinkId link = over[at];
                if (link != null) {
                    links.addFirst(link);
                }
            }
            return Optional.of(new Path(new ArrayList<>(nodes), new ArrayList<>(links), costs[target]));
        }
    }

    static Tree from(Topology topology, int source) {
        Tree tree = new Tree(topology, source);
        boolean[] settled = new boolean[topology.size()];
        // Each entry is a cost with the number of its node below. Costs are less than 2^31.
        PriorityQueue<Long> queue = new PriorityQueue<>();
        queue.add((long) source);
        while (!queue.isEmpty()) {
            int at = (int) (queue.remove() & 0xFFFF_FFFFL);
            if (settled[at] || at != source && topology.node(at).noTraversal()) {
                continue;
            }
            settled[at] = true;
            for (Topology.Edge edge : topology.edges(at)) {
                if (tree.offer(at, edge)) {
                    queue.add(tree.costs[edge.to()] << 32 | edge.to());
                }
            }
        }
        return tree;
    }

    /** The nodes of {@code before} that {@code after} does not use. */
    public static List<RouterId> dropped(Path before, Path after) {
        List<RouterId> gone = new ArrayList<>(before.nodes());
        gone.removeAll(after.nodes());
        return gone;
    }
}
