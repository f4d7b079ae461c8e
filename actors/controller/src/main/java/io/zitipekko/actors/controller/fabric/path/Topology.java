package io.zitipekko.actors.controller.fabric.path;

import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.controller.status.LinkStatus;
import io.zitipekko.actors.model.id.RouterId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The connected routers and the usable links between them at one moment. Immutable. Computes the cheapest paths once
 * per source and keeps them, so a dial costs two look-ups while the network does not change.
 */
public final class Topology {
    /** A path of this cost or more does not exist (protocol/03 section 8.3). */
    public static final long UNREACHABLE = 1L << 31;

    public static final Topology EMPTY = of(List.of(), List.of(), 0);

    /**
     * @param cost added to each hop that leads to this router
     * @param noTraversal whether the router may only be the first or last node
     */
    public record Node(RouterId id, long cost, boolean noTraversal) {}

    /**
     * A usable link to a neighbor.
     *
     * @param to number of the neighbor
     * @param cost cost of the link and the neighbor
     */
    record Edge(int to, LinkId link, long cost) {}

    /** In the order of their ids, so that all controllers find the same path among equal ones. */
    private final List<Node> nodes;

    private final Map<RouterId, Integer> numbers;
    /** The edges of each node, by its number. */
    private final List<List<Edge>> edges;

    private final Map<Integer, PathFinder.Tree> trees = new ConcurrentHashMap<>();

    private Topology(List<Node> nodes, Map<RouterId, Integer> numbers, List<List<Edge>> edges) {
        this.nodes = nodes;
        this.numbers = numbers;
        this.edges = edges;
    }

    /**
     * @param routers the connected routers
     * @param links all links; only usable ones between two of these routers count
     * @param minRouterCost lowest cost of a hop to a router
     */
    public static Topology of(Collection<Node> routers, Collection<LinkStatus> links, int minRouterCost) {
        List<Node> nodes = routers.stream()
                .map(r -> new Node(r.id(), Math.max(r.cost(), minRouterCost), r.noTraversal()))
                .sorted(Comparator.comparing(r -> r.id().value()))
                .toList();
        Map<RouterId, Integer> numbers = new HashMap<>();
        List<List<Edge>> edges = new ArrayList<>();
        for (Node node : nodes) {
            numbers.put(node.id(), edges.size());
            edges.add(new ArrayList<>());
        }
        for (LinkStatus link : links) {
            Integer source = numbers.get(link.source());
            Integer dest = numbers.get(link.dest());
            if (link.usable() && source != null && dest != null && !source.equals(dest)) {
                edges.get(source)
                        .add(new Edge(
                                dest, link.id(), link.cost() + nodes.get(dest).cost()));
                edges.get(dest)
                        .add(new Edge(
                                source,
                                link.id(),
                                link.cost() + nodes.get(source).cost()));
            }
        }
        return new Topology(nodes, numbers, edges);
    }

    /** The cheapest path. Empty when one end is not connected or cannot be reached. */
    public Optional<Path> shortestPath(RouterId from, RouterId to) {
        Integer source = numbers.get(from);
        Integer target = numbers.get(to);
        return source == null || target == null
                ? Optional.empty()
                : trees.computeIfAbsent(source, s -> PathFinder.from(this, s)).pathTo(target);
    }

    /** The cheapest path that passes through none of these routers. It is computed for each call. */
    public Optional<Path> shortestPathAround(RouterId from, RouterId to, Predicate<RouterId> avoided) {
        List<Node> restricted = nodes.stream()
                .map(node -> new Node(node.id(), node.cost(), node.noTraversal() || avoided.test(node.id())))
                .toList();
        return new Topology(restricted, numbers, edges).shortestPath(from, to);
    }

    /** The present cost of a given path. Empty if one of its links or routers is not usable. */
    public Optional<Long> costOf(Path path, Map<LinkId, LinkStatus> links) {
        long cost = 0;
        if (!contains(path.ingress())) {
            return Optional.empty();
        }
        for (int i = 0; i < path.links().size(); i++) {
            LinkStatus link = links.get(path.links().get(i));
            Integer next = numbers.get(path.nodes().get(i + 1));
            if (link == null || !link.usable() || next == null) {
                return Optional.empty();
            }
            cost += link.cost() + nodes.get(next).cost();
        }
        return Optional.of(cost);
    }

    public boolean contains(RouterId router) {
        return numbers.containsKey(router);
    }

    int size() {
        return nodes.size();
    }

    Node node(int number) {
        return nodes.get(number);
    }

    /** The links of a node. There may be several to the same neighbor. */
    List<Edge> edges(int number) {
        return edges.get(number);
    }
}
