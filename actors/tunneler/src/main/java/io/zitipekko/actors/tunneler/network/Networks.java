package io.zitipekko.actors.tunneler.network;

import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.IpLiteral;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which network owns each name, on a machine that has joined several. It holds the list of networks and the owner of each name.
 * Its own lock guards both, because the engine, the SSH follower and the tunneler's requests all call it. No method blocks.
 *
 * <ol>
 *   <li>{@link #restore} reads what the last run has stored, and {@link #setIdentities} sorts the identities into networks.
 *   <li>Whenever services change, the engine calls {@link #assignNames}, and builds its dial table from the result.
 * </ol>
 *
 * <p>A name belongs to the first network that offers it, even if only on request, unless a wildcard or range of another network includes
 * it already. The other networks get an alias for it. The owner keeps the name while it is away, has withdrawn the service or refuses the
 * identity, so that no other network can take over the traffic. Only {@link #move} and leaving the network change the owner.
 */
public final class Networks {
    /** How long a network that has never listed its services is awaited, so that the faster login does not decide who gets a name. */
    static final Duration GRACE = Duration.ofSeconds(10);

    /** How many names a network keeps that it no longer offers. Beyond this, it loses the oldest. */
    static final int MAX_WITHDRAWN = 20_000;

    /** A network while the engine runs. */
    private static final class Joined {
        Network network;
        /** Whether it has ever listed its services. Until then, the other networks wait for it. */
        boolean listed;

        /** Its host names that another network owns, and for which it has an alias. */
        final Set<String> aliased;

        /** The names and routes that it has last offered. They stay closed to the local network while it is away. */
        List<Name> offered;

        List<Route> routes;

        @Nullable
        Instant awaitedUntil;

        Joined(Network network) {
            this.network = network;
            this.listed = network.listed();
            this.aliased = new LinkedHashSet<>(network.aliased());
            this.offered = network.offered().stream()
                    .flatMap(text -> Name.ofStored(text).stream())
                    .toList();
            this.routes = network.offered().stream()
                    .flatMap(text -> Route.ofStored(text).stream())
                    .toList();
        }

        String name() {
            return network.name();
        }
    }

    private record Offer(Joined by, Name name, int exactness) {}

    private final InstantSource clock;
    private final List<Joined> joined = new ArrayList<>();
    /** The name of the network that owns each name, the oldest first. */
    private final Map<Name, String> owners = new LinkedHashMap<>();

    /** The identities that have failed, the latest last. */
    private final List<String> demoted = new ArrayList<>();

    /** The SSO providers of the identities whose login has expired, by their keys. */
    private final Map<String, List<HostPort>> providers = new HashMap<>();

    /** The names of the services that each identity may ask for, by its key. */
    private final Map<String, List<Name>> onRequest = new HashMap<>();

    /** See {@link #setQueryingOffers}. */
    private boolean querying;

    private Runnable store = () -> {};
    private Runnable versionListener = () -> {};
    private long version;

    /** The file with the stored owners, if it could not be read. */
    private Optional<String> lostRecord = Optional.empty();

    public Networks(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * Takes up what an earlier run has {@linkplain #all stored}. Call it first.
     *
     * @param store is told whenever there is something new to store. It must not block
     */
    public synchronized void restore(List<Network> stored, Runnable store) {
        for (Network network : stored) {
            joined.add(new Joined(network));
            network.names()
                    .forEach(text -> Name.ofStored(text).ifPresent(name -> owners.putIfAbsent(name, network.name())));
        }
        this.store = store;
    }

    /**
     * Says that the file with the stored owners is unreadable. Nobody knows then which names had an owner. So if there are several
     * networks, no name is assigned until the user calls for {@link #stopWaiting}. Call it before {@link #setIdentities}.
     */
    public synchronized void markRecordLost(String file) {
        lostRecord = Optional.of(file);
    }

    /** While the record is {@linkplain #markRecordLost lost}, its file must not be overwritten. */
    public synchronized boolean isRecordLost() {
        return lostRecord.isPresent();
    }

    /** In the order in which the machine has joined them. */
    public synchronized List<Network> all() {
        Map<String, List<String>> names = owners.entrySet().stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getValue,
                        Collectors.mapping(name -> name.getKey().stored(), Collectors.toList())));
        return joined.stream()
                .map(each -> new Network(
                        each.name(),
                        each.network.identities(),
                        each.network.roots(),
                        each.network.controllers(),
                        each.listed,
                        each.network.older(),
                        names.getOrDefault(each.name(), List.of()),
                        List.copyOf(each.aliased),
                        Stream.concat(
                                        each.offered.stream().map(Name::stored),
                                        each.routes.stream().map(Route::stored))
                                .toList()))
                .toList();
    }

    /** The controllers of all networks, and the SSO providers at which a login is due. Without them, no network could come back. */
    public synchronized Set<HostPort> loginServers() {
        Set<HostPort> servers = new HashSet<>();
        for (Joined each : joined) {
            each.network
                    .controllers()
                    .forEach(address -> HostPort.tryParse(address).ifPresent(servers::add));
            each.network.identities().stream()
                    .flatMap(key -> providers.getOrDefault(key, List.of()).stream())
                    .filter(provider -> mayUncover(each, provider.host()))
                    .forEach(servers::add);
        }
        return servers;
    }

    /** A network names its provider itself, and must not send another network's traffic to the local one. */
    private boolean mayUncover(Joined network, String host) {
        Name name =
                IpLiteral.parse(host).map(ip -> Name.range(AddressRange.of(ip))).orElseGet(() -> Name.host(host));
        return Owners.ownerIn(owners, name).orElse(network.name()).equals(network.name());
    }

    /** Sets the SSO servers at which an identity must log in again. The list is empty unless its login has expired. */
    public synchronized void setLoginProviders(String identity, List<HostPort> servers) {
        providers.compute(identity, (_, _) -> servers.isEmpty() ? null : servers);
    }

    /** The routes of all networks, as each has last offered them. */
    public synchronized List<Route> routes() {
        return joined.stream().flatMap(each -> each.routes.stream()).toList();
    }

    /** @param listener is told whenever {@link #version} grows. It must not block */
    public synchronized void onNewVersion(Runnable listener) {
        versionListener = listener;
    }

    /** An identity that its network refuses keeps its last services. So it must give way to the others of that network. */
    public synchronized void demote(String identity) {
        boolean hasPeers = find(network ->
                        network.identities().size() > 1 && network.identities().contains(identity))
                .isPresent();
        if (hasPeers && (demoted.isEmpty() || !demoted.getLast().equals(identity))) {
            demoted.remove(identity);
            demoted.add(identity);
            version++;
            versionListener.run();
        }
    }

    /** The rank of each demoted identity. Among the identities that may dial a service, the one with the lowest rank dials. */
    public synchronized Map<String, Integer> ranks() {
        return demoted.stream().collect(Collectors.toMap(key -> key, key -> demoted.indexOf(key) + 1));
    }

    /** A number that grows whenever {@link #assignNames} could give another result for the same offers. */
    public synchronized long version() {
        return version;
    }

    /**
     * Sorts these identities into networks, and forgets each network that has none left.
     *
     * @param older whether the new ones among them may have had names that are not recorded
     */
    public synchronized void setIdentities(List<Membership> identities, boolean older) {
        List<Network> before = joined.stream().map(each -> each.network).toList();
        Map<Joined, List<Membership>> members = new HashMap<>();
        for (Membership identity : identities) {
            find(network -> network.keeps(identity))
                    .or(() -> find(network -> network.admits(identity)))
                    .or(() -> identity.isUnreadable() ? Optional.empty() : Optional.of(add(identity, older)))
                    .ifPresent(own ->
                            members.computeIfAbsent(own, _ -> new ArrayList<>()).add(identity));
        }
        List<String> keys = identities.stream().map(Membership::key).toList();
        demoted.retainAll(keys);
        onRequest.keySet().retainAll(keys);
        members.forEach((own, all) -> own.network = withMembers(own.network, all));
        List.copyOf(joined).stream()
                .filter(own -> !members.containsKey(own))
                .forEach(left -> forget(left, members.keySet()));
        lostRecord = lostRecord.filter(_ -> joined.size() > 1);
        if (!before.equals(joined.stream().map(each -> each.network).toList())) {
            changed();
        }
    }

    private Optional<Joined> find(Predicate<Network> wanted) {
        return joined.stream().filter(each -> wanted.test(each.network)).findFirst();
    }

    private Joined add(Membership identity, boolean older) {
        String proposed = identity.proposedName();
        String name = Stream.iterate(1, number -> number + 1)
                .map(number -> number == 1 ? proposed : proposed + "-" + number)
                .filter(free -> find(network -> network.name().equals(free)).isEmpty())
                .findFirst()
                .orElseThrow();
        Joined added = new Joined(new Network(
                name,
                List.of(),
                identity.roots(),
                identity.controllers(),
                false,
                older,
                List.of(),
                List.of(),
                List.of()));
        joined.add(added);
        return added;
    }

    private static Network withMembers(Network network, List<Membership> members) {
        List<Membership> readable =
                members.stream().filter(member -> !member.isUnreadable()).toList();
        return new Network(
                network.name(),
                members.stream().map(Membership::key).toList(),
                readable.isEmpty() ? network.roots() : readable.getLast().roots(),
                readable.isEmpty()
                        ? network.controllers()
                        : readable.stream()
                                .flatMap(member -> member.controllers().stream())
                                .distinct()
                                .toList(),
                network.listed(),
                network.older(),
                network.names(),
                network.aliased(),
                network.offered());
    }

    /** A network that was reinstalled at the same address takes over the place, the name and the names of the former one. */
    private void forget(Joined left, Set<Joined> staying) {
        Optional<Joined> successor = joined.stream()
                .skip(joined.indexOf(left) + 1L)
                .filter(other -> staying.contains(other) && left.network.isAt(other.network.controllers()))
                .findFirst();
        if (successor.isEmpty()) {
            joined.remove(left);
            owners.values().removeIf(left.name()::equals);
            return;
        }
        Joined next = successor.get();
        Network now = next.network;
        owners.replaceAll((_, owner) -> owner.equals(now.name()) ? left.name() : owner);
        next.network = new Network(
                left.name(),
                now.identities(),
                now.roots(),
                now.controllers(),
                now.listed(),
                false,
                List.of(),
                List.of(),
                List.of());
        next.listed |= left.listed;
        next.aliased.addAll(left.aliased);
        joined.remove(next);
        joined.set(joined.indexOf(left), next);
    }

    /**
     * Notes the host names, wildcards and routes of these identities, to withhold them from the local network while theirs is away.
     *
     * @param routes by the same keys
     */
    public synchronized void recordOffers(Map<String, List<Name>> offers, Map<String, List<Route>> routes) {
        for (Joined each : joined) {
            List<Name> names = latest(each, offers.keySet(), offers, each.offered)
                    .filter(Name::isOfDns)
                    .toList();
            List<Route> taken =
                    latest(each, offers.keySet(), routes, each.routes).toList();
            if (!names.equals(each.offered) || !taken.equals(each.routes)) {
                each.offered = names;
                each.routes = taken;
                store.run();
            }
        }
    }

    /** A network's present offers. Its former ones stay among them until all of its identities have listed their services. */
    private static <T> Stream<T> latest(
            Joined network, Set<String> listed, Map<String, List<T>> offers, List<T> known) {
        List<String> identities = network.network.identities();
        return Stream.concat(
                        listed.containsAll(identities) ? Stream.empty() : known.stream(),
                        identities.stream().flatMap(key -> offers.getOrDefault(key, List.of()).stream()))
                .distinct();
    }

    /** Replaces the names of the services that this identity may ask for. They count as offered. */
    public synchronized void offerOnRequest(String identity, List<Name> names) {
        if (!names.equals(onRequest.getOrDefault(identity, List.of()))) {
            onRequest.put(identity, names);
            version++;
            versionListener.run();
        }
    }

    /** While the networks are being asked what they offer on request, no name is assigned, so that the faster answer does not win. */
    public synchronized void setQueryingOffers(boolean now) {
        if (querying && !now && areSeveral()) {
            version++;
        }
        querying = now;
    }

    public synchronized boolean areSeveral() {
        return joined.size() > 1;
    }

    /**
     * Gives each name that has no owner to the network that offers it.
     *
     * @param offers those of each identity that has listed its services, by its key
     */
    public synchronized Owners assignNames(Map<String, List<Name>> offers) {
        Map<Joined, Set<Name>> offered = new LinkedHashMap<>();
        for (Joined each : joined) {
            each.network.identities().stream()
                    .filter(offers::containsKey)
                    .flatMap(key -> Stream.of(offers.get(key), onRequest.getOrDefault(key, List.of())))
                    .forEach(names -> offered.computeIfAbsent(each, _ -> new LinkedHashSet<>())
                            .addAll(names));
        }
        boolean mustStore = offered.keySet().stream().anyMatch(each -> !each.listed);
        offered.keySet().forEach(each -> each.listed = true);
        Map<String, String> awaited = new HashMap<>();
        offered.keySet().forEach(each -> awaitedBy(each).ifPresent(other -> awaited.put(each.name(), other.name())));
        int known = owners.size();
        // Of the names that come together, the more exact one wins, as within a network.
        offered.entrySet().stream()
                .filter(each -> !awaited.containsKey(each.getKey().name()))
                .flatMap(each -> each.getValue().stream()
                        .filter(name -> !owners.containsKey(name))
                        .map(name -> new Offer(each.getKey(), name, name.exactness())))
                .sorted(Comparator.comparing(
                                (Offer offer) -> !offer.by().network.older())
                        .thenComparing(Offer::exactness, Comparator.reverseOrder()))
                .forEachOrdered(offer -> tryAssign(offer.by(), offer.name()));
        mustStore |= owners.size() > known;
        for (Map.Entry<Joined, Set<Name>> each : offered.entrySet()) {
            for (Name name : each.getValue()) {
                mustStore |= tryAssignAlias(each.getKey(), name);
            }
            forgetWithdrawn(each.getKey(), each.getValue());
        }
        if (mustStore) {
            store.run();
        }
        return snapshot(awaited);
    }

    /** Like {@link #assignNames}, for a name that is not among the addresses of a service. Returns whether the identity may use it. */
    public synchronized boolean assignName(String identity, Name name) {
        Optional<Joined> own = find(network -> network.identities().contains(identity));
        if (own.isPresent()
                && !owners.containsKey(name)
                && awaitedBy(own.get()).isEmpty()
                && tryAssign(own.get(), name)) {
            store.run();
        }
        return joined.size() < 2
                || own.filter(its -> its.name().equals(owners.get(name))).isPresent();
    }

    /** Returns the identity's alias for a host name that {@link #assignName} refuses, or has ever refused. */
    public synchronized Optional<String> assignAlias(String identity, String host) {
        return find(network -> network.identities().contains(identity)).flatMap(own -> {
            if (tryAssignAlias(own, Name.host(host))) {
                store.run();
            }
            return Owners.aliasIn(own.name(), host)
                    .filter(alias -> own.aliased.contains(host) && own.name().equals(owners.get(Name.host(alias))));
        });
    }

    /** Returns whether the network has become the owner. It cannot if another network owns the name, or a wildcard or range around it. */
    private boolean tryAssign(Joined to, Name name) {
        boolean free = joined.size() < 2
                || (lostRecord.isEmpty()
                        && Owners.ownerIn(owners, name).orElse(to.name()).equals(to.name()));
        return free && owners.putIfAbsent(name, to.name()) == null;
    }

    /**
     * Gives a network an alias for its host name, if another network owns that name. Returns whether the alias is new. Another network's
     * wildcard for the whole domain of the aliases does not prevent it.
     */
    private boolean tryAssignAlias(Joined to, Name name) {
        Predicate<Name> ofAnother =
                wider -> !owners.getOrDefault(wider, to.name()).equals(to.name());
        if (joined.size() < 2
                || name.kind() != Name.Kind.HOST
                || to.aliased.contains(name.text())
                || Owners.ownerIn(owners, name).orElse(to.name()).equals(to.name())) {
            return false;
        }
        Optional<Name> alias = Owners.aliasIn(to.name(), name.text())
                .map(Name::host)
                .filter(free -> !owners.containsKey(free)
                        && free.andWider()
                                .filter(wider -> !wider.text().equals(Owners.DOMAIN))
                                .noneMatch(ofAnother));
        alias.ifPresent(free -> {
            owners.put(free, to.name());
            to.aliased.add(name.text());
        });
        return alias.isPresent();
    }

    private void forgetWithdrawn(Joined of, Set<Name> offered) {
        if (owners.size() > MAX_WITHDRAWN) {
            List<Name> withdrawn = owners.entrySet().stream()
                    .filter(name -> name.getValue().equals(of.name()) && !offered.contains(name.getKey()))
                    .map(Map.Entry::getKey)
                    .toList();
            withdrawn.subList(0, Math.max(0, withdrawn.size() - MAX_WITHDRAWN)).forEach(owners::remove);
            of.aliased.removeIf(host -> Owners.aliasIn(of.name(), host)
                    .map(Name::host)
                    .filter(owners::containsKey)
                    .isEmpty());
        }
    }

    /**
     * The network for which this one must wait before it gets new names. The wait for a new network ends after {@link #GRACE}. But an
     * earlier network whose names were never recorded may own any name, so the wait for that one has no end.
     */
    private Optional<Joined> awaitedBy(Joined waiting) {
        List<Joined> unknown = joined.stream()
                .filter(other -> !other.listed && !other.equals(waiting))
                .toList();
        unknown.stream()
                .filter(other -> other.awaitedUntil == null)
                .forEach(other -> other.awaitedUntil = clock.instant().plus(GRACE));
        return unknown.stream()
                .filter(other ->
                        isInGrace(other) || (other.network.older() && joined.indexOf(other) < joined.indexOf(waiting)))
                .findFirst()
                .or(() -> joined.stream()
                        .filter(other -> querying && !other.equals(waiting))
                        .findFirst());
    }

    private boolean isInGrace(Joined other) {
        return !other.listed && other.awaitedUntil != null && clock.instant().isBefore(other.awaitedUntil);
    }

    private Owners snapshot(Map<String, String> awaited) {
        Map<String, String> ofIdentities = new HashMap<>();
        joined.forEach(each -> each.network.identities().forEach(key -> ofIdentities.put(key, each.name())));
        return new Owners(
                joined.stream().map(Joined::name).toList(),
                ofIdentities,
                joined.size() < 2 ? Map.of() : new HashMap<>(owners),
                joined.stream().collect(Collectors.toMap(Joined::name, each -> new HashSet<>(each.aliased))),
                awaited,
                !awaited.isEmpty() && joined.stream().anyMatch(this::isInGrace),
                lostRecord,
                withheld());
    }

    /** The names that the machine's own DNS server must not answer. A name outside .ziti may be public, so it counts only while offered. */
    private Set<Name> withheld() {
        return Stream.concat(
                        owners.keySet().stream().filter(Name::isBelowZiti),
                        joined.stream().flatMap(each -> each.offered.stream()))
                .collect(Collectors.toSet());
    }

    /** Gives these names to a network, whoever has them or their wildcard. */
    public synchronized void move(Collection<Name> names, String network) {
        if (find(known -> known.name().equals(network)).isPresent()) {
            names.forEach(name -> owners.put(name, network));
            changed();
        }
    }

    /** Ends the wait for networks that have never listed their services, and for a lost record. */
    public synchronized void stopWaiting() {
        lostRecord = Optional.empty();
        joined.forEach(each -> each.listed = true);
        changed();
    }

    /** The recorded names that a user means by this text. */
    public synchronized List<Name> namesMatching(String text) {
        return owners.keySet().stream()
                .filter(name -> name.toString().equals(text))
                .toList();
    }

    private void changed() {
        version++;
        store.run();
        versionListener.run();
    }
}
