package io.zitipekko.actors.model.destination;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.bodies.destination.Addresses;
import io.zitipekko.bodies.destination.Destination;
import io.zitipekko.bodies.destination.DialedAddress;
import io.zitipekko.bodies.destination.ExceptedTargets;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.bodies.destination.Target;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the other services that lead to a service's target in one state. {@link Reach} compares two targets, and this class only saves
 * comparing all of them. Any number of services may have the same target, so no method lists all pairs. Thread-safe.
 */
public final class Overlaps {
    /** Of the services with one and the same target, {@link #of} lists no more. */
    private static final int MAX_EQUAL = 8;

    private static final Comparator<Overlap> SUREST_FIRST = Comparator.comparing(Overlap::doubt)
            .thenComparing(overlap -> overlap.wider().name())
            .thenComparing(overlap -> overlap.narrower().name());

    /**
     * @param hosts null for all hosts
     * @param addresses null for all addresses
     */
    private record Place(
            Reach.@Nullable Hosts hosts, @Nullable Addresses addresses) {}

    /** The targets at one place. */
    private static final class Shelf {
        private final List<Reach> anyPort = new ArrayList<>(0);
        private final Map<Integer, List<Reach>> byPort = new HashMap<>(2);

        void add(Reach reach) {
            (reach.target().hasOnePort() && !reach.isShell()
                            ? byPort.computeIfAbsent(port(reach), _ -> new ArrayList<>(1))
                            : anyPort)
                    .add(reach);
        }

        Stream<Reach> near(Reach reach) {
            return Stream.concat(
                    anyPort.stream(),
                    reach.target().hasOnePort()
                            ? byPort.getOrDefault(port(reach), List.of()).stream()
                            : byPort.values().stream().flatMap(List::stream));
        }

        private static int port(Reach reach) {
            return reach.target().ports().getFirst().low();
        }
    }

    private final Map<ServiceId, List<Reach>> reaches;
    private final Map<Reach.Hosts, List<Service>> withoutTarget;
    private final Map<Place, Shelf> shelves = new HashMap<>();
    private final Shelf ofManyAddresses = new Shelf();
    private final Map<String, List<Reach.Hosts>> hostsByRole = new HashMap<>();
    private final Map<Reach.Hosts, List<Reach.Hosts>> neighbors = new ConcurrentHashMap<>();

    public Overlaps(ModelView view) {
        this(Reaches.of(view));
    }

    /**
     * For a question about one address of a service. If its clients choose the server, only that server is its target, even if it is cut out.
     *
     * @param typed empty for the whole service
     */
    public static Overlaps at(ModelView view, Service service, Optional<Destination> typed) {
        Reaches reaches = Reaches.of(view);
        if (typed.isPresent() && ServiceTargets.isChosenByClients(view, service)) {
            Destination server = ServiceTargets.of(view, service, Optional.empty()).stream()
                    .flatMap(host -> host.destination(DialedAddress.of(typed.get())).stream())
                    .findFirst()
                    .orElse(typed.get());
            Target target = new Target(
                    List.of(server.protocol()), server.host(), List.of(new PortRange(server.port(), server.port())));
            reaches.byService.computeIfPresent(
                    service.id(),
                    (_, whole) -> whole.stream()
                            .map(reach -> new Reach(service, reach.hosts(), target, ExceptedTargets.NONE, ""))
                            .toList());
        }
        return new Overlaps(reaches);
    }

    private Overlaps(Reaches all) {
        reaches = all.byService;
        withoutTarget = all.withoutTarget;
        Stream.concat(everyReach().map(Reach::hosts), withoutTarget.keySet().stream())
                .distinct()
                .forEach(hosts -> hosts.roles.forEach(role -> hostsByRole
                        .computeIfAbsent(role, _ -> new ArrayList<>(1))
                        .add(hosts)));
        everyReach().forEach(reach -> {
            shelve(new Place(reach.hosts(), null), reach);
            shelve(new Place(reach.addresses().isLocal() ? reach.hosts() : null, reach.addresses()), reach);
            if (!reach.addresses().isSingle()) {
                ofManyAddresses.add(reach);
            }
        });
    }

    private void shelve(Place place, Reach reach) {
        shelves.computeIfAbsent(place, _ -> new Shelf()).add(reach);
    }

    private Stream<Reach> everyReach() {
        return reaches.values().stream().flatMap(List::stream);
    }

    private Stream<Reach> reaches(Service service) {
        return reaches.getOrDefault(service.id(), List.of()).stream();
    }

    /** What is worth a warning by itself: one for each service that is likely to reach a target of this one, by name. */
    public List<Overlap> of(Service narrower) {
        return oneForEach(
                Overlap::wider,
                reaches(narrower)
                        .flatMap(narrow -> Stream.concat(
                                enclosing(narrow, MAX_EQUAL)
                                        .flatMap(wide -> wide.over(narrow).stream())
                                        .filter(Overlap::certain),
                                ofManyAddresses
                                        .near(narrow)
                                        .filter(wide -> isNameAndAddress(wide, narrow)
                                                && wide.hosts().meet(narrow.hosts()))
                                        .flatMap(wide -> wide.over(narrow).stream()))));
    }

    private static boolean isNameAndAddress(Reach wide, Reach narrow) {
        return !narrow.addresses().isLocal()
                && (wide.addresses().range() == null) != (narrow.addresses().range() == null);
    }

    /**
     * The surest way to a service's target through another service. Whoever says that somebody cannot reach a service asks this first.
     *
     * @param open the services that count
     */
    public Optional<Overlap> wayTo(Service service, Predicate<Service> open) {
        return wayTo(service, this, open);
    }

    /** The same for the target that the service has in another state, which may be the only one that has the service. */
    public Optional<Overlap> wayTo(Service service, Overlaps state, Predicate<Service> open) {
        return state.reaches(service)
                .flatMap(narrow -> candidates(narrow)
                        .filter(wide -> open.test(wide.service()))
                        .flatMap(wide -> wide.over(narrow).stream()))
                .min(SUREST_FIRST);
    }

    /**
     * An open service without a target at one of this service's hosts, as the rest of a sentence. It is the least likely way.
     *
     * @param open the services that count
     */
    public Optional<String> unknownWayTo(Service service, Predicate<Service> open) {
        return reaches(service)
                .flatMap(reach -> neighbors(reach.hosts()).stream())
                .flatMap(hosts -> withoutTarget.getOrDefault(hosts, List.of()).stream())
                .filter(other -> !other.id().equals(service.id()) && open.test(other))
                .map(Service::name)
                .min(Comparator.naturalOrder())
                .map(name ->
                        "they may dial '" + name + "', whose target a host of '" + service.name() + "' chooses itself");
    }

    /** One for each of these services of whose target this one certainly reaches all or a part, by name. */
    public List<Overlap> within(Service wider, Predicate<Service> among) {
        return oneForEach(
                Overlap::narrower,
                reaches(wider)
                        .flatMap(wide -> (wide.addresses().isSingle()
                                        ? enclosing(wide, Integer.MAX_VALUE)
                                        : everyReach())
                                .filter(narrow -> among.test(narrow.service()))
                                .flatMap(narrow -> wide.over(narrow).stream())
                                .filter(Overlap::certain)));
    }

    private static List<Overlap> oneForEach(Function<Overlap, Service> service, Stream<Overlap> overlaps) {
        Map<String, Overlap> found = new TreeMap<>();
        overlaps.forEach(overlap -> found.merge(
                service.apply(overlap).name(),
                overlap,
                (first, next) -> SUREST_FIRST.compare(first, next) <= 0 ? first : next));
        return List.copyOf(found.values());
    }

    /** All that {@link Reach#over} could accept, some of them twice. */
    private Stream<Reach> candidates(Reach narrow) {
        return Stream.of(
                        enclosing(narrow, Integer.MAX_VALUE),
                        ofManyAddresses.near(narrow),
                        neighbors(narrow.hosts()).stream().flatMap(hosts -> at(new Place(hosts, null), narrow)))
                .flatMap(Function.identity());
    }

    /** @param most of each place. Port ranges come first */
    private Stream<Reach> enclosing(Reach narrow, int most) {
        return narrow.addresses().enclosing().stream()
                .flatMap(addresses -> (addresses.isLocal()
                                ? neighbors(narrow.hosts()).stream()
                                        .flatMap(hosts -> at(new Place(hosts, addresses), narrow))
                                : at(new Place(null, addresses), narrow))
                        .limit(most));
    }

    private Stream<Reach> at(Place place, Reach narrow) {
        Shelf shelf = shelves.get(place);
        return shelf == null ? Stream.empty() : shelf.near(narrow);
    }

    /** The sets of hosts that have a host in common with this one. */
    private List<Reach.Hosts> neighbors(Reach.Hosts hosts) {
        return neighbors.computeIfAbsent(
                hosts,
                _ -> hosts.roles.stream()
                        .flatMap(role -> hostsByRole.getOrDefault(role, List.of()).stream())
                        .distinct()
                        .toList());
    }
}
